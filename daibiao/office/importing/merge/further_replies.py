"""Store a later reply to an answered suggestion as a new round of handling, keeping the first."""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from daibiao.core.registers.number_reading import Unsealer
from daibiao.lib.date_ranges import is_coarser, is_month_only, known_day
from daibiao.lib.date_text import format_day
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.merge.questions import (
    FURTHER_REPLY,
    TAKE_FILE,
    describe_field,
    further_reply_question,
)
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.models import Did
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from daibiao.records.matters.models import Letter, Round, Suggestion
from daibiao.records.matters.models.rounds import FIRST_ROUND
from daibiao.records.matters.models.satisfaction import Satisfaction

# A suggestion holds the days of its first round, but the outcome of its latest.
DAYS = ("handed_over_on", "due_on", "consulted_on", "replied_on")
OUTCOME = ("result_class", "satisfaction", "outcome_line")
_AGAIN = re.compile("[二三23再]次|重新")


@dataclass
class FurtherReplies:
    context: ImportContext
    merge: MergeState

    @cached_property
    def _rounds(self) -> dict[int | None, list[Round]]:
        """The further rounds of handling by suggestion id, stored or added by this import."""
        rounds: dict[int | None, list[Round]] = defaultdict(list)
        for row in Round.objects.filter(suggestion__township=self.context.township):
            rounds[row.suggestion_id].append(row)
        return rounds

    def split_off(self, drafts: Iterable[RowDraft]) -> None:
        """Before merging, move a later reply in a suggestion's draft into a further round."""
        for draft in drafts:
            if isinstance(draft.known, Suggestion) and draft.known.replied_on and not draft.twin:
                self._split(draft, draft.row, draft.known)

    def _split(self, draft: RowDraft, row: Any, paper: Any) -> None:
        rounds, day = self._rounds[self.context.uid(paper)], known_day(row.replied_on)
        replies = [
            reply_round.replied_on for reply_round in (paper, *rounds) if reply_round.replied_on
        ]
        if is_coarser(paper.replied_on, day) and not rounds and not self._says_again():
            return
        if day is None or day <= paper.replied_on or day in replies[:-1]:
            if len(replies) > 1 and _has_earlier_outcome(row, paper, replies):
                _keep_stored(draft, OUTCOME if day not in replies[1:] else (*DAYS, *OUTCOME))
            return
        # A month is too coarse to replace a day, or to date a round.
        answer = "" if is_month_only(day) else self._ask(draft, paper, replies[-1])
        if answer == TAKE_FILE and len(replies) == 1:
            return
        is_further = answer == FURTHER_REPLY and day >= replies[-1]
        if not (is_further or answer == TAKE_FILE):
            _keep_stored(draft, (*DAYS, *OUTCOME))
            return
        if is_further and day > replies[-1]:
            if not rounds or rounds[-1].replied_on:
                number = (rounds[-1].number if rounds else FIRST_ROUND) + 1
                rounds.append(Round(suggestion=paper, number=number, why="表里记有再次答复"))
                draft.dependents = (RowDraft(rounds[-1], (), draft.source),)
            _fill_round(draft, row, paper, rounds[-1])
        else:
            _fill_round(
                draft,
                row,
                paper,
                [reply_round for reply_round in rounds if reply_round.replied_on][-1],
            )
        _leave_out(draft, DAYS)

    def _says_again(self) -> bool:
        return bool(_AGAIN.search(self.context.headings.get("replied_on", "")))

    def _ask(self, draft: RowDraft, paper: Suggestion, latest: Any) -> str:
        """Return the choice made: the row's reply date is a further reply or a correction.

        If the clerk must choose and has not yet, add the question to the draft and return "".
        """
        day, has_rounds = vars(draft.row)["replied_on"], self._rounds[self.context.uid(paper)]
        if day == latest:
            return FURTHER_REPLY
        if not has_rounds:
            if self._says_again():
                return FURTHER_REPLY
            is_rejected = paper.satisfaction == Satisfaction.DISSATISFIED
            is_same_table = self.merge.has_written(draft.source[:2], paper)
            if is_same_table and not is_rejected:
                return TAKE_FILE
        question = further_reply_question(paper, format_day(latest), format_day(day))
        answer = self.merge.ask(draft.source, question)
        if not answer:
            draft.problems += (question,)
        return answer


def _has_earlier_outcome(row: Any, paper: Any, replies: list[Any]) -> bool:
    """Return whether the row gives the outcome of an earlier round than the latest.

    The date alone does not show it: an export has the first reply's day with the latest outcome.
    """
    if row.replied_on in replies[1:]:
        return True
    if row.result_class and row.result_class == paper.first_result_class != paper.result_class:
        return True
    is_rejected = row.satisfaction == Satisfaction.DISSATISFIED != paper.satisfaction
    return bool(is_rejected and row.replied_on == paper.replied_on)


def _fill_round(draft: RowDraft, row: Any, paper: Any, latest: Round) -> None:
    days = {name: known_day(getattr(row, name)) for name in DAYS}
    # Such a table may repeat days of the first round.
    values: dict[str, Any] = {
        name: day
        for name, day in days.items()
        if day
        and day >= paper.replied_on
        and day != getattr(paper, name)
        and not is_month_only(day)
    }
    if row.result_class:
        values["result_class"] = row.result_class
    if latest.replied_on is None:
        row.first_result_class = paper.first_result_class or paper.result_class
    _change(draft, latest, values, str(latest))
    for reply in draft.parts.pop("letters", ()):
        letter = paper.letters.filter(round=latest.number).first() if paper.pk else None
        if letter is None:
            letter = Letter(suggestion=paper, round=latest.number)
            draft.dependents += (RowDraft(letter, (), draft.source),)
        _change(draft, Unsealer().unseal(letter), {"words": vars(reply)["words"]}, str(latest))


def _change(draft: RowDraft, part: Any, values: dict[str, Any], label: str) -> None:
    """Set the values on a round of handling or a reply letter, and list them as changes."""
    before = {
        name: getattr(part, name) for name, new in values.items() if getattr(part, name) != new
    }
    for name, old in before.items():
        field = part._meta.get_field(name)
        was = describe_field(part, field) if old else ""
        setattr(part, name, values[name])
        draft.other_changes += (
            (f"{label}的{field.verbose_name}", was, describe_field(part, field)),
        )
    if before and part.pk:
        draft.dependents += (
            RowDraft(part, (), draft.source, part, did=Did.CHANGED, before=before),
        )


def _keep_stored(draft: RowDraft, names: Iterable[str]) -> None:
    _leave_out(draft, names)
    draft.parts.pop("letters", None)
    if not draft.is_disputed:
        message = "这一行与最近一次答复对不上，答复和评价保留系统里的；要改请到这一条的页面"
        draft.problems += (
            LineProblem(ProblemSeverity.REPAIRED, "edit_kept", message, "replied_on"),
        )


def _leave_out(draft: RowDraft, names: Iterable[str]) -> None:
    for name in names:
        setattr(draft.row, name, None if name in DAYS else "")
        draft.clears -= {name}
