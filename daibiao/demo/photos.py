"""A few photographs in the story town: drawn, so that nobody real is seen."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from django.db.models import QuerySet

from daibiao.demo.days import on
from daibiao.demo.tale import Tale
from daibiao.events.models import Event, EventKind
from daibiao.files.actions import Brought, attach, describe
from daibiao.matters.models import Opinion
from daibiao.registers.standing import Standing

PICTURES = Path(__file__).parent / "pictures"


def tell_photos(tale: Tale, year: int) -> None:
    whole = (on(year, 1, 1), on(year, 12, 31))
    events = Event.objects.filter(
        township=tale.town, held_on__range=whole, standing=Standing.CONFIRMED
    )
    opinions = Opinion.objects.filter(township=tale.town, received_on__range=whole)
    _attach_to_latest(
        tale,
        events.filter(kind=EventKind.TRAINING, title__contains="果"),
        "orchard",
        "在果园里边看边学",
    )
    _attach_to_latest(
        tale, events.filter(kind=EventKind.ACTIVITY), "meeting", "代表们在代表之家讨论"
    )
    _attach_to_latest(tale, opinions.filter(content__contains="路灯"), "lamps", "新装的路灯亮了")


def _attach_to_latest(tale: Tale, rows: QuerySet[Any], picture: str, caption: str) -> None:
    row = rows.order_by("pk").last()
    if row is None:
        return
    file = Brought(f"{caption}.jpg", (PICTURES / f"{picture}.jpg").read_bytes())
    attachment = attach(row=row, township=tale.town.pk, file=file, by=tale.by)
    describe(attachment=attachment, words=caption, by=tale.by)
