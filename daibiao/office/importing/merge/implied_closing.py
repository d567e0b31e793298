"""Close an imported suggestion when its satisfaction rating implies that, as the form does."""

from typing import Any

from daibiao.core.registers.actions import values_of
from daibiao.core.registers.derived_columns import FILLED, apply_rules
from daibiao.lib.date_ranges import YearOnly
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.records.matters.models import Round
from daibiao.records.matters.models.implied_days import CLOSING


def follow_rating(draft: RowDraft) -> None:
    """Update a merged suggestion's 办结日期 from its reply and its satisfaction rating.

    A stored suggestion is updated only for what the row changes, and a date that somebody entered
    stays.
    """
    paper: Any = draft.target
    if not draft.leaves_closing_open:
        return
    former = values_of(paper)
    rounds = (dependent.target for dependent in draft.dependents)
    further = next((reply_round for reply_round in rounds if isinstance(reply_round, Round)), None)
    if further is None:
        apply_rules(paper, [CLOSING], CLOSING.sources if draft.known is None else draft.before)
    elif further.replied_on and not paper.concluded_on and paper.is_closed_by_rating(further):
        # The rule cannot see a round that is not stored yet.
        paper.concluded_on = YearOnly.of(further.replied_on.year)
        vars(paper).update(paper.precision_marks())
    if draft.known is not None:
        changed = (name for name, value in values_of(paper).items() if value != former[name])
        draft.before = {name: former[name] for name in changed if name != FILLED} | draft.before
