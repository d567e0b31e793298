"""Match a roster row's mandate with those that its deputy already has at that congress level."""

from copy import copy
from datetime import date

from daibiao.core.people.double_seats import are_of_two_terms
from daibiao.core.people.models.mandates import EndReason, Mandate
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_ranges import is_coarser
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.merge.baseline import Baseline
from daibiao.office.importing.resolve.builders.common import ResolvedLine
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity


def draft_seat(resolved: ResolvedLine, row: Mandate) -> list[RowDraft]:
    """Return a mandate's draft; for a new term of office, also one that ends the old mandate."""
    context = resolved.context
    if row.standing != Standing.CONFIRMED:
        return [resolved.draft(row)]
    held = context.mandates[context.uid(row.person), row.level]
    held[:] = [seat for seat in held if id(seat) not in context.forgotten]
    held.sort(key=lambda seat: seat.started_on or date.min)
    if known := _find_same(resolved, row, held) or _find_corrected(resolved, row, held):
        return [_draft_known(resolved, row, known)]
    drafts, start = [], row.started_on or date.min
    for seat in held:
        if seat.started_on and start < seat.started_on < (row.known_end or date.max):
            row.ended_on, row.end_reason = seat.started_on, EndReason.TERM
        elif (seat.started_on or date.min) < start < (seat.known_end or date.max):
            ended = copy(seat)
            ended.ended_on, ended.end_reason = start, EndReason.TERM
            context.seat(ended)
            drafts.append(resolved.draft(ended, seat))
    held.append(row)
    context.seat(row)
    return [*drafts, resolved.draft(row, may_grow=True)]


def _find_same(resolved: ResolvedLine, row: Mandate, held: list[Mandate]) -> Mandate | None:
    """Return the deputy's mandate that is of the same term of office as `row`, or None.

    For a row without a start date it is the last one begun by the end of the import's year.
    """
    start = row.started_on
    if start is None:
        until = row.ended_on or resolved.context.period.last
        begun = [seat for seat in held if (seat.started_on or date.min) <= until]
        return begun[-1] if begun else next(iter(held), None)
    exact = [s for s in held if s.started_on == start or is_coarser(start, s.started_on)]
    near = [
        seat
        for seat in held
        if not are_of_two_terms(start, seat.started_on)
        and start < (seat.known_end or date.max)
        and (seat.started_on or date.min) < (row.known_end or date.max)
    ]
    return next(iter(exact or near), None)


def _find_corrected(resolved: ResolvedLine, row: Mandate, held: list[Mandate]) -> Mandate | None:
    """Return the stored mandate whose start date the file or a user has corrected, or None.

    A start that was only assumed from its table's date is corrected by an earlier one.
    """
    stored = [seat for seat in held if seat.pk]
    baseline = Baseline(resolved.context.township.pk)
    edits = baseline.edits(Mandate) if stored else {}
    for seat in stored:
        is_within = (
            (row.started_on or date.max)
            < (seat.started_on or date.min)
            < (row.known_end or date.max)
        )
        if is_within and baseline.starts_on_table_day(seat):
            return seat
        imported = edits.get(seat.pk, {}).get("started_on")
        if imported == row.started_on or seat.pk == resolved.corrected(row):
            return seat
    return None


def _draft_known(resolved: ResolvedLine, row: Mandate, known: Mandate) -> RowDraft:
    context, draft = resolved.context, resolved.draft(row, known)
    merged = copy(known)
    merged.ended_on = row.ended_on or known.ended_on
    if row.started_on and not is_coarser(row.started_on, known.started_on):
        merged.started_on = row.started_on
    if known.level == context.level:
        context.seats.pop((context.uid(row.person), known.started_on), None)
        context.seat(merged)
    has_left = known.ended_on and known.ended_on < context.period.first
    if has_left and not (row.started_on or row.ended_on):
        message = f"{row.person}的代表资格已经终止；再次当选的，请补填任职时间"
        draft.problems += (LineProblem(ProblemSeverity.REPAIRED, "seat_ended", message),)
    return draft
