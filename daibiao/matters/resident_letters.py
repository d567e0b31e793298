"""A deputy answers what a resident wrote to them, or passes it on to the office."""

from __future__ import annotations

from datetime import date

from django.db import transaction

from daibiao.matters.feedback import StepRefused, finish_rework
from daibiao.matters.history import date_changes
from daibiao.matters.kinds.opinion_choices import Result, Route
from daibiao.matters.models import Opinion
from daibiao.matters.notifications import notify_holder
from daibiao.matters.status import DeadlineContext, status_of
from daibiao.registers.actions import save, save_new
from daibiao.registers.author import Author
from daibiao.registers.status import Party


@transaction.atomic
def answer_letter(*, opinion: Opinion, answer: str, on: date, by: Author) -> None:
    """Store the answer, which the resident reads on the slip. Raises StepRefused."""
    row = _held_by_deputy(opinion, on)
    if not answer:
        raise StepRefused("请填写答复内容。")
    if (latest := row.latest_round()) is not row:
        finish_rework(rework=latest, result=Result.CLOSED, answer=answer, on=on, by=by)
        return
    save_new(rows=date_changes(row, {"route": Route.ON_SPOT}, on), township=row.township_id, by=by)
    row.route, row.result, row.resulted_on, row.answer = Route.ON_SPOT, Result.ANSWERED, on, answer
    save(row=row, township=row.township_id, by=by)


@transaction.atomic
def pass_letter_on(*, opinion: Opinion, on: date, by: Author) -> None:
    """Make the office the holder. Raises StepRefused."""
    row = _held_by_deputy(opinion, on)
    row.passed_on = on
    save(row=row, township=row.township_id, by=by)
    notify_holder(row, by)


def _held_by_deputy(opinion: Opinion, on: date) -> Opinion:
    row = Opinion.objects.select_for_update().get(pk=opinion.pk)
    if not status_of(row, DeadlineContext.load(row.township, on)).is_with(
        Party.DEPUTY, row.deputy_id
    ):
        raise StepRefused("这条留言已经答复或转交。")
    return row
