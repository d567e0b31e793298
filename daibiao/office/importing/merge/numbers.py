"""Warn when an imported suggestion has the serial number of another stored suggestion."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.merge.agreement import agree
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from daibiao.records.matters.models import Suggestion


@dataclass
class SuggestionNumbers:
    context: ImportContext
    merge: MergeState

    @cached_property
    def _holders(self) -> dict[tuple[str, int], list[Suggestion]]:
        """The stored suggestions by number and year."""
        holders = defaultdict(list)
        stored = Suggestion.objects.counted().filter(township=self.context.township)
        numbered = stored.exclude(number="").exclude(received_on=None)
        for pk, number, year, title, in_session in numbered.values_list(
            "pk", "number", "received_on__year", "title", "in_session"
        ):
            holders[number, year].append(Suggestion(pk=pk, title=title, in_session=in_session))
        return holders

    def check(self, drafts: Iterable[RowDraft]) -> None:
        """Warn on each draft whose 建议号 another table already gave to another suggestion.

        A stored suggestion keeps its old number. A new one takes the duplicate, since each session
        may begin at 1.
        """
        for draft in drafts:
            row: Any = draft.row
            holder = self._find_other_holder(draft)
            if holder is None:
                continue
            message = f"建议号{row.number}已用于“{holder.title}”，"
            if draft.known is None:
                message += f"“{row.title}”也按这个号登记；若只是序号，请把这一列改为不导入"
            else:
                message += f"“{row.title}”的建议号不改动"
                row.number = ""
            draft.problems += (
                LineProblem(ProblemSeverity.REPAIRED, "number_taken", message, "number"),
            )

    def _find_other_holder(self, draft: RowDraft) -> Suggestion | None:
        number, paper = vars(draft.row)["number"], vars(draft.target)
        if not number or draft.twin is not None or not paper["received_on"]:
            return None
        if draft.known is not None and paper["number"] == number:
            return None
        for holder in self._holders.get((number, paper["received_on"].year), ()):
            # The rule `number_used_twice` asks about the numbers within one table.
            if agree(holder.in_session, paper["in_session"]) and not self.merge.adding_version(
                draft.source[:2], holder
            ):
                return holder
        return None
