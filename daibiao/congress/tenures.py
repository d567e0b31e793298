"""Keeps the register of posts in step with a session's elections."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from daibiao.congress.kinds.agenda import SLATE_POSTS
from daibiao.congress.models import AgendaItem, Candidate, Tenure
from daibiao.congress.results import VoteResult
from daibiao.congress.rules import post_key
from daibiao.congress.timetable import Timetable
from daibiao.events.models import Event
from daibiao.events.queries import CALLED
from daibiao.people.kinds.mandates import Level
from daibiao.people.models import Term
from daibiao.registers.author import Author
from daibiao.registers.related_rows import save_if_changed
from daibiao.registers.standing import Standing


def write_tenures(*, event: Event, results: Sequence[VoteResult], by: Author) -> None:
    """Seat the winners and end their predecessors' tenures; undo what no longer holds."""
    timetable, township = Timetable(event), event.township_id
    stale = {row.candidate_id: row for row in Tenure.objects.filter(candidate__item__event=event)}
    seated = []
    for result in results if event.standing in CALLED else ():
        item = result.item
        for winner in _winners(result):
            row = stale.pop(winner.pk, Tenure(township_id=township, candidate=winner))
            row.name, row.post = winner.name, item.post or SLATE_POSTS[item.topic]
            row.started_on, row.basis = timetable.decided_on(result, winner), event.title
            row.standing = Standing.CONFIRMED
            save_if_changed(row, township, by)
            seated.append((item, row))
    for row in stale.values():
        row.standing = Standing.VOID
        save_if_changed(row, township, by)
    _end_predecessors(event, seated, by)


def _winners(result: VoteResult) -> Sequence[Candidate]:
    if result.item.post:
        return result.elected
    is_adopted = result.passed and result.item.topic in SLATE_POSTS
    return list(result.item.candidates.all()) if is_adopted else ()


def _end_predecessors(
    event: Event, seated: Sequence[tuple[AgendaItem, Tenure]], by: Author
) -> None:
    rows = Tenure.objects.filter(township=event.township_id, standing=Standing.CONFIRMED)
    rows = rows.filter(ended_on=None) | rows.filter(ended_by__event=event)
    first = event.held_on or date.min
    is_new_term = Term.objects.filter(
        township=event.township_id,
        level=Level.TOWNSHIP,
        began_on__range=(first, event.ended_on or first),
    ).exists()
    for old in rows.exclude(pk__in=[row.pk for _, row in seated]):
        old.ended_by, old.ended_on = next(
            (
                (item, new.started_on)
                for item, new in seated
                if _replaces(new, old, is_new_term=is_new_term)
            ),
            (None, None),
        )
        save_if_changed(old, event.township_id, by)


def _replaces(new: Tenure, old: Tenure, *, is_new_term: bool) -> bool:
    """A deputy post has several holders: within a term, a newcomer displaces nobody else."""
    if new.started_on is None or (old.started_on or date.min) >= new.started_on:
        return False
    (body, is_vice), (old_body, was_vice) = post_key(new.post), post_key(old.post)
    if body != old_body:
        return False
    return new.name == old.name or (is_vice == was_vice and (is_new_term or not is_vice))
