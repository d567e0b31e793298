"""How far a matter has come: the marks of its usual way, its clock, what may be done next."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from daibiao.entries.blanks import blank_of
from daibiao.entries.book_row import BookRow
from daibiao.entries.queries import standing_of
from daibiao.matters.models import Dispute, Opinion, Suggestion
from daibiao.matters.status import Terms, status_of
from daibiao.matters.steps import WORKFLOWS
from daibiao.matters.steps.step import Step
from daibiao.registers.standing import Standing
from daibiao.registers.status import Status
from daibiao.web.desk.access import Desk
from daibiao.web.desk.home.dues import DueLine, line


@dataclass(frozen=True)
class ProgressMark:
    """`kind` as the design names it: done, now or next."""

    heading: str
    words: str
    kind: str


@dataclass(frozen=True)
class MatterProgress:
    status: Status
    is_reworked: bool
    has_ended: bool
    marks: Sequence[ProgressMark]
    steps: Sequence[Step]
    rare: Sequence[Step]  # behind a fold
    decided: Sequence[Step]  # left to the presidium
    line: DueLine | None


def way_of(
    desk: Desk, entry: BookRow, texts: Mapping[str, str], today: date
) -> MatterProgress | None:
    """None for a book whose rows take no steps, and for a row that does not count.

    A draft does not count yet, but goes on.
    """
    course = WORKFLOWS.get(entry.slug)
    stands = standing_of(entry)
    is_draft = stands == Standing.PLANNED and bool(entry.register.draft)
    if course is None or not (stands == Standing.CONFIRMED or is_draft):
        return None
    state = course.state_of(entry.row)
    row, terms = entry.row, Terms.load(entry.township, today)
    is_tracked = isinstance(row, Opinion | Suggestion | Dispute)
    status = status_of(row, terms) if is_tracked else Status(state, today)
    due = status.due
    has_ended = state in course.ends and due is None
    is_reworked = isinstance(row, Opinion) and row.latest_round() is not row
    steps = [] if is_reworked else course.next_steps(row)
    usual = [step for step in steps if state not in step.rare]
    return MatterProgress(
        status=status,
        is_reworked=is_reworked,
        has_ended=has_ended,
        marks=_marks(entry.slug, texts, course.marks, has_ended=has_ended),
        steps=[step for step in usual if desk.takes(step)],
        rare=[step for step in steps if state in step.rare and desk.takes(step)],
        decided=[step for step in usual if step.decides and not desk.decides],
        line=line(due, today, terms.days) if due else None,
    )


def _marks(
    slug: str, texts: Mapping[str, str], names: Sequence[str], *, has_ended: bool
) -> list[ProgressMark]:
    """It waits for what follows the last mark that is made; one that was left out is no more now.

    A matter that has ended waits for nothing: what it left out is not shown.
    """
    made = [at for at, name in enumerate(names) if texts[name]]
    now = made[-1] + 1 if made else 0
    return [
        ProgressMark(blank_of(slug, name).column.heading, *_step_words(texts[name], at, now))
        for at, name in enumerate(names)
        if texts[name] or not has_ended
    ]


def _step_words(words: str, at: int, now: int) -> tuple[str, str]:
    if words:
        return words, "done"
    return ("没有登记", "next") if at < now else ("还没有", "now" if at == now else "next")
