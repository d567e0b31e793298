"""The parsed contents of a workbook, line by line, before any name is resolved.

An `ImportPage` is one register's table in one sheet. A sheet with two registers gives two pages;
an unused sheet gives one with ``register=None`` and ``why``.

An `ImportLine` is one fact as written (or, where a cell holds several, the line they stand on).
``line.values[field]`` is the clean value, ``line.cell(field)`` the cell (``"C5"``), field names are
those of the register's columns. An empty cell has no entry. Every value has an origin (see
``origins.py``). Clean values by kind of column:

======== =============================================================================
date     ``datetime.date``; ``YearOnly``; ``Month`` (no day written); ``Span`` (10日至11日); a
         tuple of dates when one cell holds several events
number   ``int`` or ``Decimal`` (whole numbers are always ``int``); money in yuan
name     ``Name(text, note)``: 杜松（双峪村） → ``Name("杜松", "双峪村")``
names    tuple of ``Name``
choice   the code of the vocabulary, e.g. ``"reception"``; an unknown word has no entry and a
         doubtful problem; ``level`` columns give a tuple of codes
flag     ``True`` / ``False``
items    tuple of texts: numbered items of one cell
text, village, home, id   ``str``; tidied, not resolved
======== =============================================================================

``line.problems`` lists what is doubtful, wrong or repaired: each names its field, its code (the
``reason`` words of the samples' README where one fits), a Chinese sentence, and, when the files
hold evidence, a clean ``suggestion`` (same type as the value) with the ``evidence`` in words. The
value of a doubtful field is what stands there when it can be used (an approximate number: its
number), else missing. ``line.standing`` says whether the line counts; ``line.facts`` what a remark
adds (``ended``, ``by_election``, ``see_suggestion`` …, see ``remarks.py``; days in it are
``dates.Day``, whose year may be open). An attendance section with head counts gives a line of kind
SECTION; where several names stand in a cell for one, the value is a tuple of ``Name``.
"""

import datetime as dt
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from daibiao.lib.cell_names import cell_name
from daibiao.lib.names import Name
from daibiao.office.parsing.codes import CodeTables
from daibiao.office.parsing.origins import LineValues

__all__ = [
    "ImportLine",
    "ImportPage",
    "LineProblem",
    "LineStanding",
    "Name",
    "ProblemSeverity",
    "RowKind",
    "WorkbookContext",
    "cell_name",
]


class ProblemSeverity(StrEnum):
    DOUBTFUL = "doubtful"
    WRONG = "wrong"
    REPAIRED = "repaired"


class LineStanding(StrEnum):
    """A line's status. Any but CONFIRMED is stored but not counted.

    The first five are those of `registers.standing`. RETURNED (a refund), ENDED (a mandate, group
    or pairing) and DRAFT apply only to some registers.
    """

    CONFIRMED = "confirmed"
    PLANNED = "planned"
    POSTPONED = "postponed"
    CANCELLED = "cancelled"
    VOID = "void"
    RETURNED = "returned"
    ENDED = "ended"
    DRAFT = "draft"


class RowKind(StrEnum):
    TITLE = "title"
    FILL_IN = "fillin"
    HEADER = "header"
    REPEATED_HEADER = "repeat_header"
    SECTION = "section"
    DATA = "data"
    NUMBERS = "numbers"  # a row with counts but no names
    EXAMPLE = "template"
    NUMBERED_EMPTY = "seqonly"
    SUBTOTAL = "subtotal"
    TOTAL = "total"
    NOTE = "note"
    SIGNATURE = "signature"
    BLANK = "blank"


@dataclass(slots=True)
class LineProblem:
    """Something doubtful, wrong or repaired in a line.

    `written` is set to the cell's word if one answer applies to every row that has it; problems
    with the same `question` are asked once. Without it the line gets its own question. `text` is
    the cell's content either way.
    """

    kind: ProblemSeverity
    code: str
    message: str
    field: str = ""
    cell: str = ""
    suggestion: Any = None
    evidence: str | None = None
    choices: tuple[str, ...] = ()
    written: str = ""
    text: str = ""
    key: str = ""  # identifies a question that is about a record or a table, not about a word
    group: str = ""  # guesses with the same effect, which are asked together whatever their words
    effect: str = ""  # what the suggestion does, in words

    @property
    def question(self) -> tuple[str, str, str] | None:
        """(field, code, word), which identifies a shared question within a register, or None."""
        return (self.field, self.code, self.written) if self.written else None


@dataclass(frozen=True)
class WorkbookContext:
    """What is known before a workbook is read: its town, year and file name (`called`).

    `others` maps headings to the rows that other sheets have under them. `furniture` is the
    equipment required in each home, `codes` the code tables shared by one import, and `papers` the
    label positions in sheets that repeat one form.
    """

    year: int
    town: str = ""
    villages: tuple[str, ...] = ()
    first: dt.date | None = None
    cutoff: dt.date | None = None
    called: str = ""
    furniture: tuple[str, ...] = ()
    codes: CodeTables = field(default_factory=CodeTables, compare=False)
    others: dict[tuple[str, ...], list[list[Any]]] = field(default_factory=dict, compare=False)
    papers: dict[str, frozenset[tuple[int, int]]] = field(default_factory=dict, compare=False)


POSSIBLY_UNREAD_FACT = "may_be_told"  # fields that may be in cells that were not understood
FILLED_DOWN = "filled_down"  # code of the notice that blanks took the value above them
PROPOSED = "proposed"  # code of the notice that a logged training's title gave its category
NAME_COLUMNS_FACT = "among_names"  # fields whose columns hold only names
ITEM_INDEX_FACT = "nth"  # which of its cell's items the line is


@dataclass(slots=True)
class ImportLine:
    """One record as written; `unmapped_cells` stand under headings that match no field.

    `stored_elsewhere` are those of them that another register takes from the same row.
    `stated_year` is the year that the table's title or file name gives. The `shaped_` indexes
    locate the row, its fields and a matrix's cell in the table as it was reshaped for parsing.
    """

    register: str
    row: int
    values: LineValues
    columns: dict[str, int]
    kind: RowKind = RowKind.DATA
    problems: list[LineProblem] = field(default_factory=list)
    standing: LineStanding = LineStanding.CONFIRMED
    facts: dict[str, Any] = field(default_factory=dict)
    cells: dict[str, str] | None = None
    hidden: bool = False
    struck: bool = False
    unmapped_cells: tuple[str, ...] = ()
    stated_year: int | None = None
    stored_elsewhere: tuple[str, ...] = ()
    shaped_row: int | None = None
    shaped_columns: dict[str, int] = field(default_factory=dict)
    shaped_column: int | None = None

    @property
    def remark_cells(self) -> tuple[str, ...]:
        """The unmapped cells that go into the record's remark."""
        if not self.stored_elsewhere:
            return self.unmapped_cells
        return tuple(cell for cell in self.unmapped_cells if cell not in self.stored_elsewhere)

    def cell(self, name: str) -> str:
        """Return a value's cell name, or the row's first cell if the value comes from a title."""
        if self.cells and name in self.cells:
            return self.cells[name]
        return cell_name(self.row, self.columns.get(name, 0))

    def doubt(self, code: str, message: str, **more: Any) -> None:
        self._add(ProblemSeverity.DOUBTFUL, code, message, more)

    def repair(self, code: str, message: str, **more: Any) -> None:
        self._add(ProblemSeverity.REPAIRED, code, message, more)

    def refuse(self, code: str, message: str, **more: Any) -> None:
        self._add(ProblemSeverity.WRONG, code, message, more)

    def _add(self, kind: ProblemSeverity, code: str, message: str, more: dict[str, Any]) -> None:
        more.setdefault("cell", self.cell(more.get("field", "")))
        self.problems.append(LineProblem(kind, code, message, **more))


@dataclass(frozen=True, slots=True)
class UnreadColumn:
    """A heading that no field takes; its cells usually stand in the remarks of their lines.

    If they are a few short words, `words` has each with its number of cells. `label` stands before
    them in a line's `unmapped_cells`.
    """

    heading: str
    cells: int
    words: tuple[tuple[str, int], ...] = field(default=(), compare=False)
    label: str = field(default="", compare=False)

    def __str__(self) -> str:
        return f"{self.heading}（{self.cells}格）"


def columns_not_stored(
    unread: Iterable[tuple[str, int]], in_remark: Collection[str]
) -> list[tuple[str, int]]:
    """Return the unread (heading, cells) that are not among the headings in the remarks.

    There a heading may have lost a suffix (状态名称), or gained the heading above it (验收时间).
    """
    return [
        (heading, cells)
        for heading, cells in unread
        if not any(heading.startswith(kept) or kept.endswith(heading) for kept in in_remark if kept)
    ]


@dataclass(frozen=True, slots=True)
class SheetOverview:
    """What the column-mapping page shows of a sheet."""

    header: int | None = None
    places: dict[str, int] = field(default_factory=dict)
    unread: tuple[UnreadColumn, ...] = ()
    top: tuple[tuple[str, ...], ...] = ()
    layout: str = "table"
    nearest: tuple[str, ...] = ()
    passed_over: tuple[UnreadColumn, ...] = ()


@dataclass
class ImportPage:
    """One register's table in one sheet, with its rows classified; `lines` can be iterated again.

    A page without a register lists the `nearest` register codes for the user to choose from.
    `headings` maps fields to their headings, and `unread` has the unknown ones. `places` maps
    fields to columns and `header` is the first header row; both count from 0 and are set only for
    plain tables. `top` holds the sheet's first rows for display. `passed_over` are signatures,
    totals and rates, of which nothing is kept. `totals` are the table's own, by field; with
    `needs_check` its lines may contradict them or repeat each other. `added_columns` maps a column
    without a field of its own to the field whose sum it joins. `event_kinds` has, by row, the
    title and the kind of each activity whose kind is read from its words.
    """

    sheet: str
    register: str | None
    why: str
    layout: str = "table"
    headings: dict[str, str] = field(default_factory=dict)
    kinds: dict[int, RowKind] = field(default_factory=dict)
    source: Iterable[ImportLine] = ()
    unread: list[UnreadColumn] = field(default_factory=list)
    places: dict[str, int] = field(default_factory=dict)
    header: int | None = None
    top: list[list[str]] = field(default_factory=list)
    nearest: tuple[str, ...] = ()
    passed_over: list[UnreadColumn] = field(default_factory=list)
    totals: dict[str, float] = field(default_factory=dict)
    needs_check: bool = False
    added_columns: dict[int, str] = field(default_factory=dict)
    event_kinds: dict[int, tuple[str, str]] = field(default_factory=dict)

    def shown(self) -> SheetOverview:
        top, passed = tuple(map(tuple, self.top)), tuple(self.passed_over)
        return SheetOverview(
            self.header, self.places, tuple(self.unread), top, self.layout, self.nearest, passed
        )

    @property
    def lines(self) -> Iterator[ImportLine]:
        return iter(self.source)
