"""Results that have not been reported to their speakers, and the work items of reworks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date

from django.db import transaction

from daibiao.lib.date_text import format_month_day
from daibiao.matters.kinds import opinions as book
from daibiao.matters.kinds.opinion_choices import Result
from daibiao.matters.kinds.opinions import Opinion
from daibiao.matters.kinds.reworks import Rework
from daibiao.places.models import Township
from daibiao.registers.actions import save
from daibiao.registers.author import Author
from daibiao.registers.due import ActionPage, Due, shorten
from daibiao.registers.standing import Standing

MAX_ROWS = 200


def find_awaiting_feedback(town: Township) -> list[Opinion]:
    """Return opinions with an unreported result, by village, the longest waiting first."""
    rows = Opinion.objects.filter(
        township=town,
        standing=Standing.CONFIRMED,
        result__in=(Result.CLOSED, Result.CANNOT),
        told_on=None,
    ).exclude(resulted_on=None)
    linked = rows.select_related("village", "deputy", "home")
    return list(linked.order_by("village", "resulted_on", "pk")[:MAX_ROWS])


@transaction.atomic
def mark_informed(*, opinions: Iterable[Opinion], method: str, on: date, by: Author) -> None:
    """Record the date and means of feedback on all the opinions. Raises NotAllowed."""
    for row in Opinion.objects.select_for_update().filter(
        pk__in=[opinion.pk for opinion in opinions], told_on=None
    ):
        row.told_on, row.told_by = on, method
        save(row=row, township=row.township_id, by=by, verb="tell")


def find_reworks_due(township: Township, today: date) -> Iterator[Due]:
    """Yield a work item for each rework that awaits its result or feedback; one query."""
    rows = Rework.objects.filter(
        opinion__township=township,
        opinion__standing=Standing.CONFIRMED,
        asked_on__lte=today,
        told_on=None,
    )
    for row in rows.select_related("opinion").order_by("due_on", "pk")[:MAX_ROWS]:
        yield rework_due(row)


def rework_due(row: Rework) -> Due:
    return _feedback_due(row) if row.resulted_on else _result_due(row)


def _result_due(row: Rework) -> Due:
    return Due(
        kind="opinion.anew",
        register=book.REGISTER.slug,
        row=row.opinion_id,
        title=shorten(row.opinion.content),
        detail=f"群众意见 · {format_month_day(row.asked_on)}反映人不满意，{row}，还没有结果",
        authority="意见重新办理期限",
        verb="登记结果",
        address_of=ActionPage.ROW,
        began=row.asked_on if row.due_on else None,
        ends=row.due_on,
        words="重新办理",
    )


def _feedback_due(row: Rework) -> Due:
    return Due(
        kind="opinion.anew_told",
        register=book.REGISTER.slug,
        row=row.opinion_id,
        title=shorten(row.opinion.content),
        detail=f"群众意见 · {row}已有结果，尚未反馈反映人",
        authority="不满意的，重新办理以后也要反馈",
        verb="反馈本人",
        address_of=ActionPage.ROW,
        words="待反馈",
    )
