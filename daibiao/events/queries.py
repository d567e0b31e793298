"""The code of a sign-in sheet; what was announced and is near, or past and not written up."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from django.utils import timezone
from django.utils.crypto import constant_time_compare, salted_hmac

from daibiao.events.models import Event, EventKind
from daibiao.places.models import Township
from daibiao.registers.due import MAX_ITEMS_PER_KIND, SOON, Due, format_month_day
from daibiao.registers.register import Register
from daibiao.registers.standing import Standing

CODE = "daibiao.events.check_in"
CODE_LENGTH = 12
HOURS = range(6, 22)
CALLED = (Standing.CONFIRMED, Standing.PLANNED)
PLANNED = "台账里登记为“计划”的"
TO_WRITE = timedelta(days=3)  # a notice is spoken of so long before it must be out


def code_of(event: Event) -> str:
    """What stands behind the code on the happening's sign-in sheet; it moves with its day."""
    return f"{event.pk}-{salted_hmac(CODE, str(event.pk)).hexdigest()[:CODE_LENGTH]}"


def event_by_code(code: str) -> Event | None:
    """None for a code that we did not make."""
    key = code.partition("-")[0]
    known = key.isascii() and key.isdecimal()
    event = Event.objects.filter(pk=key).first() if known else None
    return event if event and constant_time_compare(code_of(event), code) else None


def may_check_in(event: Event, at: datetime) -> bool:
    """On the happening's days, from early morning to late evening; a reception has its rota."""
    at = timezone.localtime(at)
    first = None if event.month_only or event.kind == EventKind.RECEPTION else event.held_on
    if first is None or event.standing not in CALLED:
        return False
    return first <= at.date() <= (event.ended_on or first) and at.hour in HOURS


@dataclass(frozen=True)
class Announced:
    """How the planned rows of one register are spoken of."""

    register: Register
    what: str
    verb: str
    notice_days: int = 0
    notice_source: str = ""


def announced(township: Township, today: date, books: Sequence[Announced]) -> list[Due]:
    """One query a book."""
    return [due for book in books for due in _of_book(book, township, today)]


def _of_book(book: Announced, township: Township, today: date) -> Iterator[Due]:
    near = max(SOON, timedelta(days=book.notice_days) + TO_WRITE)
    rows = book.register.model._default_manager.filter(
        event__township=township,
        event__standing=Standing.PLANNED,
        event__held_on__lte=today + near,
    )
    for row in rows.select_related("event__home").order_by("event__held_on", "pk")[
        :MAX_ITEMS_PER_KIND
    ]:
        yield _due(book, row.pk, row.event.held_on, row.event.title, today)  # type: ignore[attr-defined]


def _due(book: Announced, row: int, held_on: date, title: str, today: date) -> Due:
    past = held_on < today
    notice = held_on - timedelta(days=book.notice_days)
    say = (
        f"应在{format_month_day(notice)}前公告（提前{book.notice_days}天）"
        if book.notice_days
        else "已安排"
    )
    return Due(
        kind=f"announced.{book.register.slug}",
        register=book.register.slug,
        row=row,
        title=f"{title}，日子过了还没有登记" if past else title,
        detail=f"{book.what} · {format_month_day(held_on)}" + ("" if past else f" · {say}"),
        authority=PLANNED if past else book.notice_source or PLANNED,
        verb=book.verb,
        began=notice if book.notice_days else None,
        ends=held_on,
    )
