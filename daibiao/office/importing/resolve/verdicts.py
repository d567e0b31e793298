"""The result of an import for every file, sheet and row."""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import asdict, dataclass, field
from enum import StrEnum
from pathlib import PurePath
from typing import Any

from daibiao.lib.sheets.model import GridLines
from daibiao.office.importing.execute.summary import USE_LABELS, TableSummary
from daibiao.office.importing.merge.missing import MissingRecord
from daibiao.office.importing.plan.guesses import TableGuess
from daibiao.office.importing.plan.model import EXTRA, UNWANTED, SheetPlan
from daibiao.office.importing.resolve.effect import ChangeEffect
from daibiao.office.importing.resolve.question_keys import question_of
from daibiao.office.parsing.flaws import EMPTIED_FLAWS, TOTAL_DIFFERS
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.lines import (
    FILLED_DOWN,
    PROPOSED,
    LineProblem,
    ProblemSeverity,
    SheetOverview,
    columns_not_stored,
)
from daibiao.office.parsing.yes_or_no import SECRET

MAX_NOTICES = 3
MAX_WARNINGS = 10
_ASSUMED = frozenset({"read_as", "ticked"})
_CORRECTED_NAMES = frozenset({"deputy_name_typo", "village_typo"})
_WARNINGS = frozenset(
    {
        "only_on_duty",
        "new_namesake",
        "seat_ended",
        "not_read",
        "marked_number",
        "no_amount",
        "lone_title",
        "short_name",
        "number_taken",
    }
)


class RowState(StrEnum):
    """What an import does with a row; a row of several records gets the last-listed state."""

    SAME = "same"
    NEW = "new"
    CHANGED = "changed"
    DOUBTFUL = "doubtful"
    WRONG = "wrong"
    IGNORED = "ignored"


STATE_RANK = {state: rank for rank, state in enumerate(RowState)}


@dataclass(slots=True)
class RowProblem:
    """A question or error in one spreadsheet row; `answered` if the user has decided it."""

    row: int
    column: str
    problem: LineProblem
    answered: bool = False
    register: str = ""

    @property
    def suggestion(self) -> str | None:
        """The suggested value as display text, or None."""
        if self.problem.effect:
            return self.problem.effect
        value = self.problem.suggestion
        return (
            None if value is None else format_suggestion(self.register, self.problem.field, value)
        )

    @property
    def question(self) -> str:
        """The key that all rows with this same question share."""
        return question_of(self.register, self.problem)

    def as_json(self) -> dict[str, Any]:
        return {
            "row": self.row,
            "column": self.column,
            "cell": self.problem.cell,
            "kind": str(self.problem.kind),
            "code": self.problem.code,
            "message": self.problem.message,
            "suggestion": self.suggestion,
            "evidence": self.problem.evidence,
            "question": self.question,
            "choices": list(self.problem.choices),
        }


@dataclass(frozen=True, slots=True)
class UncountedRows:
    """Rows that are written but counted in no figure, and how to fix that."""

    rows: int
    why: str

    def as_json(self) -> dict[str, Any]:
        return {"rows": self.rows, "why": self.why}


@dataclass(slots=True)
class SheetVerdict:
    """The result of importing one table.

    `left_out`: a user skipped it this time. `cuts`: the cell boundaries on the photograph that it
    was read from. `guesses` are the assumptions made in reading it, answered or not. `incomplete`
    are the rows written without a value that awaits a reply. `added_to_stored` has the rows that
    only add to a stored record, by what they add.
    """

    sheet: str
    register: str | None
    code: str | None
    why: str
    states: dict[int, RowState] = field(default_factory=dict)
    ignored: int = 0
    problems: list[RowProblem] = field(default_factory=list)
    page: SheetOverview = field(default_factory=SheetOverview)
    remark_cells: Counter[str] = field(default_factory=Counter)  # by heading
    lacking: Counter[str] = field(default_factory=Counter)
    uncounted: UncountedRows | None = None
    left_out: bool = False
    cuts: GridLines | None = None
    table: int = 0  # its place in the sheet's plan
    doubt: str = ""  # why a user must confirm the table
    missing: list[MissingRecord] = field(default_factory=list)
    guesses: list[TableGuess] = field(default_factory=list)
    recalled: Counter[str] = field(default_factory=Counter)  # rows, by the meaning of a word
    unused_replies: list[str] = field(default_factory=list)  # a sentence for each
    incomplete: set[int] = field(default_factory=set)
    summary: TableSummary | None = None
    after_cutoff: int = 0  # rows of the year whose day follows the end of its period
    below_village: int = 0  # rows whose address has a 组, which no field holds
    set_aside: dict[int, str] = field(default_factory=dict)  # by row: 取消, 计划 or the like
    published: int = 0  # rows that get a day from which everybody can read them
    effect: ChangeEffect = field(default_factory=ChangeEffect)
    added_to_stored: defaultdict[str, set[int]] = field(default_factory=lambda: defaultdict(set))

    @property
    def all_notes(self) -> list[str]:
        """Sentences that name unused and remembered replies, and the columns passed over."""
        recalled = [f"按以前的答复，{words}（{rows}行）" for words, rows in self.recalled.items()]
        passed = "、".join(map(str, self.page.passed_over))
        notes = [f"只供核对、不保存的列：{passed}"] if passed else []
        if self.consulted:
            notes.append(f"会改动记录内容的其他列：{'、'.join(self.consulted)}")
        return [*self.unused_replies, *recalled, *notes]

    @property
    def notices(self) -> list[str]:
        """The messages on how the table was read: all important ones, and a few on single cells."""
        alike = [asked for asked in self.problems if asked.problem.code in _ASSUMED]
        repaired = (
            asked for asked in self.problems if asked.problem.kind is ProblemSeverity.REPAIRED
        )
        strangers = [asked for asked in repaired if asked.problem.code == "not_on_the_roster"]
        listed = (*self.emptied, *self.filled_down, *alike, *strangers)
        messages = dict.fromkeys(asked.problem.message for asked in listed)
        more = []
        if len(messages) > MAX_NOTICES:
            more.append(f"另有{len(messages) - MAX_NOTICES}处，见各行")
        if self.incomplete:
            more.append(f"{len(self.incomplete)}行里有存疑的格，这些格答复后才计入数字")
        return [*self.weighty_notices, *[*messages][:MAX_NOTICES], *more, *self.table_notices]

    @property
    def weighty_notices(self) -> list[str]:
        """Messages on each corrected name and each inferred confidentiality, with their rows."""
        rows: defaultdict[str, list[str]] = defaultdict(list)
        for asked in self.problems:
            is_secrecy = asked.problem.code == "usual" and asked.problem.field == SECRET
            if is_secrecy or asked.problem.code in _CORRECTED_NAMES:
                rows[asked.problem.message].append(str(asked.row))
        notices = []
        for message, own in rows.items():
            more = f"等{len(own)}行" if own[MAX_WARNINGS:] else ""
            notices.append(f"第{'、'.join(own[:MAX_WARNINGS])}行{more}：{message}")
        return notices

    @property
    def table_notices(self) -> list[str]:
        """Messages about many rows at once that need no correction, such as rows not counted."""
        notices = []
        if self.after_cutoff:
            notices.append(f"{self.after_cutoff}行的日期在统计截止日之后，不计入这一年的数字")
        if self.set_aside:
            rows = [f"第{row}行（{why}）" for row, why in self.set_aside.items()]
            more = f"等{len(rows)}行" if rows[MAX_WARNINGS:] else ""
            notices.append(f"{'、'.join(rows[:MAX_WARNINGS])}{more}照表登记，不计入数字")
        if proposed := [
            asked.problem.text for asked in self.problems if asked.problem.code == PROPOSED
        ]:
            listed = "；".join(proposed[:MAX_WARNINGS]) + ("等" if proposed[MAX_WARNINGS:] else "")
            notices.append(f"培训类别是按主题推定的，不对的请在写入后修改：{listed}")
        if self.below_village:
            notices.append(f"{self.below_village}行的地址只登记到村，几组不保存")
        return notices

    @property
    def warnings(self) -> list[str]:
        """Messages about rows that, unasked, may duplicate, merge or publish, or lose a cell."""
        problems = (asked.problem for asked in self.problems)
        messages = dict.fromkeys(asked.message for asked in problems if asked.code in _WARNINGS)
        shown = [*messages][:MAX_WARNINGS]
        if len(messages) > len(shown):
            shown.append(f"另有{len(messages) - len(shown)}处，见各行")
        if self.published:
            shown.insert(0, f"{self.published}行填有公开日期，写入后扫码的人都能看到它们的答复")
        return shown

    @property
    def is_unknown(self) -> bool:
        """Whether the sheet has unrecognised content that no user chose to skip."""
        unread = self.register is None and bool(self.page.top)
        return unread and self.why != UNWANTED and not self.left_out

    @property
    def unread(self) -> list[tuple[str, int]]:
        """The (heading, cell count) of each column that was assigned to no field."""
        return [(column.heading, column.cells) for column in self.page.unread]

    @property
    def in_remark(self) -> list[tuple[str, int]]:
        """The (heading, cell count) of each column whose cells are written to the remark."""
        return [*self.remark_cells.items()]

    @property
    def consulted(self) -> list[str]:
        """The names of columns assigned to no field whose cells still affect a record's values."""
        columns = self.summary.columns if self.summary else ()
        return [column.name for column in columns if column.label == USE_LABELS[EXTRA]]

    @property
    def only_in_remark(self) -> list[tuple[str, int]]:
        """The (heading, cell count) of columns that go to the remark and affect nothing else."""
        ends = tuple(self.consulted)
        return [pair for pair in self.in_remark if not "".join(pair[0].split()).endswith(ends)]

    @property
    def unconsulted(self) -> list[tuple[str, int]]:
        """The (heading, cell count) of unassigned columns that affect no value of a record."""
        return [pair for pair in self.unread if pair[0] not in self.consulted]

    @property
    def not_stored(self) -> list[tuple[str, int]]:
        """The unassigned columns of which nothing is written, not even to the remark."""
        return columns_not_stored(self.unread, self.remark_cells)

    def count_remark_cells(self, cells: Iterable[str]) -> None:
        """Count cells that go to the remark, given as "heading：text"."""
        self.remark_cells.update(cell.partition("：")[0] for cell in cells if "：" in cell)

    @property
    def emptied(self) -> list[RowProblem]:
        """The problems of unreadable cells that were left empty in rows that are written."""
        repaired = [
            asked for asked in self.problems if asked.problem.kind is ProblemSeverity.REPAIRED
        ]
        lost = EMPTIED_FLAWS - {"says_nothing"} | {"not_a_number"}
        return [asked for asked in repaired if asked.problem.code in lost]

    @property
    def filled_down(self) -> list[RowProblem]:
        """Notices of columns whose blanks took the value of an earlier record."""
        return [asked for asked in self.problems if asked.problem.code == FILLED_DOWN]

    @property
    def differing(self) -> list[RowProblem]:
        """The problems where a total in the table differs from the sum of the rows read."""
        return [asked for asked in self.problems if asked.problem.code == TOTAL_DIFFERS]

    def state(self, row: int, state: RowState) -> None:
        before = self.states.get(row)
        if before is None or STATE_RANK[state] > STATE_RANK[before]:
            self.states[row] = state

    @property
    def counts(self) -> dict[str, int]:
        counted = Counter(self.states.values())
        counts = {state.value: counted.get(state, 0) for state in RowState}
        counts["ignored"] += self.ignored
        return counts

    def as_json(self) -> dict[str, Any]:
        return {
            "sheet": self.sheet,
            "register": self.register,
            "code": self.code,
            "why": self.why,
            "rows": self.counts,
            "unread": [{"column": heading, "cells": cells} for heading, cells in self.unread],
            "in_remark": [{"column": heading, "cells": cells} for heading, cells in self.in_remark],
            "uncounted": self.uncounted.as_json() if self.uncounted else None,
            "missing": [asdict(record) for record in self.missing],
            "guesses": [guess.as_json() for guess in self.guesses],
            "notes": self.all_notes,
            "incomplete": len(self.incomplete),
            "reading": asdict(self.summary) if self.summary else None,
            "effect": asdict(self.effect),
            "problems": [asked.as_json() for asked in self.problems],
        }


@dataclass(slots=True)
class FileVerdict:
    """The result of importing one file; `why` is the reason if it could not be read at all."""

    path: str
    sheets: list[SheetVerdict] = field(default_factory=list)
    why: str = ""
    plans: list[SheetPlan] = field(default_factory=list)

    def leave(self, why: str) -> None:
        """Mark the whole file as unread."""
        self.why = why
        self.sheets = [SheetVerdict(PurePath(self.path).stem, None, None, why)]

    @property
    def left(self) -> list[tuple[str, str, int]]:
        """The doubtful and wrong rows, as (sheet, register, row)."""
        return [
            (sheet.sheet, sheet.register or "", row)
            for sheet in self.sheets
            for row, state in sheet.states.items()
            if state in (RowState.DOUBTFUL, RowState.WRONG)
        ]

    @property
    def incomplete(self) -> list[tuple[str, str, int]]:
        """The rows that are written with a value unknown, as (sheet, register, row)."""
        return [
            (sheet.sheet, sheet.register or "", row)
            for sheet in self.sheets
            for row in sorted(sheet.incomplete)
            if sheet.states.get(row) not in (RowState.DOUBTFUL, RowState.WRONG)
        ]

    @property
    def unknown(self) -> list[str]:
        """The names of the unrecognised sheets."""
        return [sheet.sheet for sheet in self.sheets if sheet.is_unknown]

    @property
    def is_left(self) -> bool:
        return bool(self.left or self.incomplete or self.unknown)

    def as_json(self) -> dict[str, Any]:
        return {"path": self.path, "sheets": [sheet.as_json() for sheet in self.sheets]}


@dataclass(slots=True)
class ImportVerdict:
    """The result of a whole import.

    `along` holds the earlier workbooks read again for their waiting rows; `years` counts the rows'
    dates by year. `earlier_years` has, by register, a sentence for each earlier year whose
    statistics change.
    """

    files: list[FileVerdict] = field(default_factory=list)
    along: list[FileVerdict] = field(default_factory=list)
    committed: bool = False
    batch: int | None = None
    years: Counter[int] = field(default_factory=Counter)
    earlier_years: dict[str, list[str]] = field(default_factory=dict)

    def as_json(self) -> dict[str, Any]:
        return {
            "files": [file.as_json() for file in self.files],
            "read_along": [file.as_json() for file in self.along],
            "committed": self.committed,
            "batch": self.batch,
            "earlier_years": [text for texts in self.earlier_years.values() for text in texts],
        }

    @property
    def counts(self) -> Counter[str]:
        total: Counter[str] = Counter()
        for file in self.files:
            for sheet in file.sheets:
                total.update(sheet.counts)
        return total

    @property
    def codes(self) -> set[str]:
        """The codes of the registers for which tables were read."""
        sheets = (sheet for file in (*self.files, *self.along) for sheet in file.sheets)
        return {sheet.code for sheet in sheets if sheet.code}

    @property
    def wrote_along(self) -> set[int]:
        """The indexes of the reread earlier workbooks (`along`) that added or changed rows."""
        written = (RowState.NEW.value, RowState.CHANGED.value)
        return {
            place
            for place, file in enumerate(self.along)
            if any(sheet.counts[state] for sheet in file.sheets for state in written)
        }

    @property
    def to_look_at(self) -> bool:
        """Whether the user should review the result: anything unread, unwritten or warned of."""
        sheets = [sheet for file in self.files for sheet in file.sheets]
        if self.counts["doubtful"] or self.counts["wrong"] or any(f.why for f in self.files):
            return True
        return any(
            sheet.is_unknown
            or sheet.unread
            or sheet.uncounted
            or sheet.incomplete
            or sheet.emptied
            or sheet.warnings
            or sheet.differing
            or any(not guess.answer for guess in sheet.guesses)
            or any(not record.void for record in sheet.missing)
            for sheet in sheets
        )
