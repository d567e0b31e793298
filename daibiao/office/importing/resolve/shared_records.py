"""Find rows of one import that describe the same record, and ask where they conflict.

Lines that only add to each other are joined, remarks included.
"""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from numbers import Number
from typing import NamedTuple

from django.db.models import Model

from daibiao.core.registers.registry import register_of
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.drafts.identity_keys import LOOKED_UP
from daibiao.office.importing.merge.line_joining import (
    compare_drafts,
    describe_difference,
    join_drafts,
    unite_lists,
)
from daibiao.office.importing.merge.questions import EARLIER_LINE, LATER_LINE, SEPARATE_RECORDS
from daibiao.office.importing.merge.similarity import have_other_leads
from daibiao.office.importing.plan.guesses import guess_key
from daibiao.office.importing.plan.weighty_fields import weighty_fields
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.line import ExaminedLine, LineExaminer
from daibiao.office.importing.resolve.verdicts import RowState
from daibiao.office.parsing.lines import ImportLine, LineProblem, ProblemSeverity
from daibiao.records.catalogue import BY_CODE
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household

# Of later lines only a hash is kept, so that a large import needs little memory.
MAX_KEPT_RECORDS = 5000
MAX_LISTED_FIELDS = 3


class _Claim(NamedTuple):
    """A row that proposes a record, with its chunk's number; only the newest chunk can change."""

    line: ImportLine
    draft: RowDraft
    chunk: int


@dataclass
class SharedRecords:
    """Finds rows of one import that give the same record, and merges them or asks.

    `count_stored` counts the stored records with a draft's key.
    """

    context: ImportContext
    decisions: RowDecisions
    count_stored: Callable[[RowDraft], int]
    _claims: dict[int, list[_Claim]] = field(default_factory=dict)
    _hashes: dict[type[Model], dict[int, int]] = field(default_factory=lambda: defaultdict(dict))
    _chunk: int = 0
    _kept: list[int] = field(default_factory=list)

    def check(self, examined: ExaminedLine, examiner: LineExaminer) -> None:
        """Merge a row with an earlier one of the same record, keep the two apart, or ask which."""
        taken: list[int | None] = []
        while (met := self._settle(examined)) is not None:
            taken.append(self.context.uid(met))
            examined.drafts = examiner.build_apart(examined, taken)
        for draft in examined.drafts:
            mark = hash((type(draft.row), draft.key))
            if mark not in self._claims:
                self._claims[mark] = []
                self._kept.append(mark)
            self._claims[mark].append(_Claim(examined.line, draft, self._chunk))

    def close_chunk(self) -> None:
        """Note that the drafts so far have been passed on for writing."""
        self._chunk += 1
        for mark in self._kept[MAX_KEPT_RECORDS:]:
            line, draft, _ = self._claims.pop(mark)[0]
            if type(draft.row) is BY_CODE[line.register].model:
                self._hashes[type(draft.row)][mark] = _hash_values(line)
        del self._kept[MAX_KEPT_RECORDS:]

    def _settle(self, examined: ExaminedLine) -> Model | None:
        """Compare the row's drafts with earlier rows', and merge them or add a question.

        Returns the event or household that the row matched but must be kept apart from, or None.
        """
        drafts = examined.drafts
        if BY_CODE[examined.line.register].slug == "receptions":
            # The events come last: their remarks are joined only if the lines are one reception.
            drafts = sorted(drafts, key=lambda draft: type(draft.row) is Event)
        for draft in drafts:
            table = type(draft.row)
            mark = hash((table, draft.key))
            if mark in self._claims:
                answer = self._compare(examined, draft, self._claims[mark])
            elif mark in self._hashes[table]:
                is_equal = self._hashes[table][mark] == _hash_values(examined.line)
                answer = (
                    None
                    if is_equal
                    else self._ask(examined, draft, "前面的一行", "", is_open=False)
                )
            else:
                continue
            if answer == "":
                self._hold(examined)
                return None
            if answer == SEPARATE_RECORDS:
                if holder := _looked_up_record(draft):
                    return holder
                draft.is_separate = True
        return None

    def _compare(self, examined: ExaminedLine, draft: RowDraft, claims: list[_Claim]) -> str | None:
        """Merge the draft with earlier rows' drafts of its record, asking if they conflict.

        Returns the choice made about the conflict, "" while unanswered, or None if there is none.
        """
        table = type(draft.row)
        if table in LOOKED_UP or draft.known is not None:  # a later sheet brings them up to date
            claims = [claim for claim in claims if claim.draft.source[:2] == draft.source[:2]]
        claims = [claim for claim in claims if claim.line is not examined.line]
        if draft.fills or not claims:
            return None
        # Lines that were joined have equal drafts, so the first of each record stands for it.
        firsts = [claims[0], *(claim for claim in claims[1:] if claim.draft.is_separate)]
        compared = [(first, self._differences(first, examined.line, draft)) for first in firsts]
        first, differing = min(compared, key=lambda pair: len(pair[1]))
        is_open = first.chunk == self._chunk
        answer = None
        is_continued = is_open and _continues_rota(examined.line, draft, differing)
        if is_continued:
            unite_lists(self.context, first.draft, draft, differing)
            if "received_by" in first.draft.inferred:  # from those on duty, who are more now
                first.draft.many["received_by"] = first.draft.many["on_duty"]
                draft.inferred += ("received_by",)
        elif differing:
            if self._is_surely_separate(examined, draft, firsts):
                return SEPARATE_RECORDS
            where = _place_of(first.draft.source, draft.source)
            answer = self._ask(
                examined, draft, where, _describe(first.draft, draft, differing), is_open=is_open
            )
            if answer in ("", SEPARATE_RECORDS):
                return answer
        earlier = [first] if firsts[1:] else claims
        drafts = [claim.draft for claim in earlier if claim.chunk == self._chunk]
        is_changed = join_drafts(
            first.draft, draft, drafts, differing, later_wins=answer == LATER_LINE
        )
        if is_changed or is_continued:
            self._note_joined(examined, draft, first)
        return answer

    def _differences(self, first: _Claim, line: ImportLine, draft: RowDraft) -> list[str]:
        """Return the fields in which two drafts cannot be joined."""
        conflicts, additions = compare_drafts(
            self.context, (first.line, first.draft), (line, draft)
        )
        if first.chunk == self._chunk or draft.known is not None:
            return conflicts
        if first.draft.source[:2] == draft.source[:2]:
            return conflicts + additions
        # Two books word one matter differently; only what is counted must agree.
        weighty = weighty_fields(line.register)
        return [name for name in conflicts if name in weighty]

    def _is_surely_separate(
        self, examined: ExaminedLine, draft: RowDraft, firsts: list[_Claim]
    ) -> bool:
        """Whether the row is clearly a different record from earlier rows with the same key.

        It is if its status or lead deputy differs, or more records with that key are stored.
        """
        if _looked_up_record(draft) or not _may_be_separate(examined.line, draft):
            return False
        own = self._paper(draft)
        others = [self._paper(first.draft) for first in firsts]
        return self.count_stored(draft) > len(firsts) or all(
            other["standing"] != own["standing"] or have_other_leads(type(draft.row), other, own)
            for other in others
        )

    def _paper(self, draft: RowDraft) -> dict[str, object]:
        lead = self.context.uid(draft.row._state.fields_cache.get("lead"))
        values = vars(draft.row)
        return {"standing": values.get("standing"), "number": values.get("number"), "lead_id": lead}

    def _ask(
        self, examined: ExaminedLine, draft: RowDraft, where: str, details: str, *, is_open: bool
    ) -> str:
        """Add to the row the question about its conflict with another; return the answer or ""."""
        line, register = examined.line, BY_CODE[examined.line.register]
        names = (register.day, register.title, *register.import_hints.identity)
        identity = [(name, str(line.values.get(name))) for name in names]
        choices = [SEPARATE_RECORDS] if _may_be_separate(line, draft) else []
        choices += [EARLIER_LINE, LATER_LINE] if is_open else [EARLIER_LINE]
        problem = LineProblem(
            ProblemSeverity.DOUBTFUL,
            "lines_differ",
            f"第{line.row}行与{where}像是同一条，但{details or '有的栏目不同'}。",
            cell=line.cell(""),
            choices=tuple(choices),
            key=guess_key("lines_differ", register.code, identity, choices),
        )
        answer = self.decisions.choice(examined.source, problem)
        if all(known.key != problem.key for known, _ in examined.problems):
            examined.problems.append((problem, bool(answer)))
        return answer

    def _hold(self, examined: ExaminedLine) -> None:
        for draft in examined.drafts:
            if draft.known is None:
                self.context.forget(draft.row)
        examined.drafts, examined.state = [], RowState.DOUBTFUL

    def _note_joined(self, examined: ExaminedLine, draft: RowDraft, first: _Claim) -> None:
        register = BY_CODE[examined.line.register]
        if type(draft.row) is register.model and not register.is_titled_by_section:
            draft.is_repeat = draft.is_repeat or first.draft.known is None
            where = _place_of(first.draft.source, draft.source)
            notice = LineProblem(
                ProblemSeverity.REPAIRED, "lines_joined", f"与{where}是同一条，已合并"
            )
            notice.cell = examined.line.cell("")
            examined.problems.append((notice, False))


def _continues_rota(line: ImportLine, draft: RowDraft, differing: list[str]) -> bool:
    """Whether the line only names more deputies for a reception day, and counts nothing itself."""
    if BY_CODE[line.register].slug != "receptions" or not differing:
        return False
    has_counts = any(isinstance(value, Number) for value in line.values.values())
    return not has_counts and all(name in draft.many for name in differing)


def _hash_values(line: ImportLine) -> int:
    return hash(tuple(line.values.items()))


def _looked_up_record(draft: RowDraft) -> Model | None:
    """Return the event or household that a builder found for the draft, or None."""
    if type(draft.row) in LOOKED_UP:
        return draft.target
    register = register_of(type(draft.row))
    return draft.row._state.fields_cache.get("event") if register and register.event_kind else None


def _may_be_separate(line: ImportLine, draft: RowDraft) -> bool:
    """Whether the draft's table may hold two records with the same identifying values."""
    register, table = BY_CODE[line.register], type(draft.row)
    if register.event_kind and table in (Event, register.model):
        return True
    if table in LOOKED_UP:
        return table is Household
    return table is register.model and not table._meta.total_unique_constraints


def _place_of(earlier: LineAddress, own: LineAddress) -> str:
    return f"第{earlier.line}行" if earlier[:2] == own[:2] else str(earlier)


def _describe(first: RowDraft, later: RowDraft, names: list[str]) -> str:
    return "，".join(describe_difference(first, later, name) for name in names[:MAX_LISTED_FIELDS])
