"""Summarise how a table was read, for the user to confirm in the preview, command or JSON."""

from collections import Counter, defaultdict
from collections.abc import Collection, Container, Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from itertools import islice
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.import_defaults import Basis
from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.execute.choices import DONE_UNDATED, NOT_READ, UNFINISHED, cell_text
from daibiao.office.importing.execute.differences import find_consulted
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_facts import FactCollector, TableFact
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.plan.guesses import guess_key
from daibiao.office.importing.plan.model import (
    CROSS,
    EXTRA,
    IGNORE,
    REMARK,
    USES,
    ColumnPlan,
    TablePlan,
)
from daibiao.office.importing.plan.weighty_fields import (
    decisive_fields,
    takes_several_columns,
    weighty_fields,
)
from daibiao.office.parsing.formatting import format_suggestion, format_yuan
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding, RowKind
from daibiao.office.parsing.origins import FROM_ANSWER
from daibiao.office.parsing.schemas import register_schema
from daibiao.office.parsing.undated_steps import step_named
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.catalogue import BY_CODE

CONFIRMED_MARK = "read:"  # begins the marks of headings and words that a user has confirmed
USE_LABELS = {
    EXTRA: "参考内容，并记入备注",
    REMARK: "记入备注",
    IGNORE: "不导入",
    CROSS: "每格一条记录",
}
NOT_STORED = "不保存，只供核对"
ASKED = "待选择"
MAX_WORDS = 80
MAX_LINES_AROUND = 4
MAX_LINE_LENGTH = 120
_WORD_KINDS = (Kind.CHOICE, Kind.YES_NO)
_PROGRESS = "progress"
PROGRESS_EFFECTS = {None: UNFINISHED, 100: "已完工"}
SECRECY_EFFECTS = {True: "保密", False: "公开姓名"}
_WITHOUT_DIGITS = str.maketrans("", "", "0123456789.")
_SOURCES = {Basis.TITLE: "标题", Basis.ANSWER: "您的填写"}


@dataclass
class WordSummary:
    """A status word in a column (已办结), its number of rows and the value it is read as.

    `is_new` means that no user has confirmed or chosen that reading.
    """

    text: str
    rows: int
    effect: str
    is_new: bool


@dataclass
class ColumnSummary:
    """How a column was read: `use` is a field name, or a use such as ignoring; `label` shows it."""

    name: str
    use: str
    label: str
    is_guessed: bool = False
    words: list[WordSummary] = field(default_factory=list)


@dataclass
class FieldSummary:
    """Where a key field's values came from (`source`, "" for nowhere), and in how many rows.

    Key fields affect the statistics, are required but missing, or are amounts. `total` is an
    amount's formatted sum.
    """

    field: str
    label: str
    source: str
    rows: int
    total: str = ""

    def as_text(self) -> str:
        if not self.source:
            return "表里没有"
        total = f"，共{self.total}" if self.total else ""
        return f"取自{self.source}，{self.rows}行{total}"


@dataclass
class TableSummary:
    """How one table was read for one register, as shown to the user for confirmation.

    `is_main` is False for a second register. `new_marks` are the keys of the headings and words not
    yet confirmed; `is_new` says that the headings are among them. `facts` are values that the user
    chooses for the whole table. `event_kinds` has the row, title and type of each activity whose
    type was inferred from its wording.
    """

    register: str
    is_main: bool
    rows: int
    columns: list[ColumnSummary]
    fields: list[FieldSummary]
    above: list[str]
    below: list[str]
    is_new: bool
    new_marks: list[str]
    facts: list[TableFact]
    event_kinds: list[tuple[int, str, str]]


def passed_over(page: ImportPage) -> tuple[str, ...]:
    """Return the headings of the columns that are never stored: signatures, totals, rates."""
    return tuple("".join(column.heading.split()) for column in page.passed_over)


def sets_state(code: str, name: str) -> bool:
    """Whether a word in this field (已办结, 完工) changes how its record is counted."""
    found = register_schema(code).field(name)
    if found is None:
        return False
    if found.kind in _WORD_KINDS:
        return name in weighty_fields(code)
    return name == _PROGRESS or (found.kind is Kind.DATE and name != BY_CODE[code].day)


@dataclass
class _WordColumn:
    """A status column with its row counts by (cell, parsed value, set by the user).

    `cells` is indexed by row.
    """

    index: int
    field: str
    cells: list[Any]
    is_crossed: bool
    counts: Counter[tuple[Any, Any, bool]]


class PageSummariser:
    """Builds a TableSummary from a table's parsed records as they stream past.

    `table` is None for the whole-sheet layouts that have no columns.
    """

    def __init__(
        self, source: PreparedSheet, plan: TablePlan, table: ShapedTable | None, page: ImportPage
    ) -> None:
        self._code, self._headings = page.register or "", page.headings
        self._register = BY_CODE[self._code]
        feed = next((feed for feed in plan.feeds if feed.register == self._code), None)
        is_own = plan.register == self._code
        self._columns = list(plan.columns if is_own else feed.columns if feed else ())
        self._plan = plan
        self._event_kinds = [(row, *kind) for row, kind in page.event_kinds.items()]
        self._passed_over = passed_over(page)
        self.above, self._below = _lines_around(source.sheet, plan, page)
        self._facts, self._year = FactCollector(plan, page), source.workbook.year
        self._consulted = find_consulted(source, plan, table) if table and is_own else set()
        self._words = dict(self._word_columns(table)) if table else {}
        amounts = [c.field for c in self._register.columns if c.kind is Kind.MONEY]
        self._amounts = [name for name in amounts if takes_several_columns(self._code, name)]
        self._decisive = decisive_fields(self._code)
        self._totals = defaultdict[str, Decimal](Decimal)
        required = (c.field for c in self._register.columns if c.required)
        self._unmapped = [name for name in required if name not in page.headings]
        watched = (*self._decisive, *self._amounts, *self._unmapped)
        self._sources = {name: Counter[Basis]() for name in watched}
        self._rows = 0

    def _word_columns(self, table: ShapedTable) -> Iterator[tuple[str, _WordColumn]]:
        headings = table.columns(self._plan.blocks)
        in_matrix = Counter[tuple[Any, Any, bool]]()
        for column in self._columns:
            is_crossed = column.use == CROSS
            name = self._register.import_hints.matrix_field if is_crossed else column.use
            if column.name in headings and sets_state(self._code, name):
                index = headings[column.name].column
                # A long table releases its rows while it is read.
                cells = [cell_at(row, index) for row in table.place.sheet.rows]
                counts = in_matrix if is_crossed else Counter()
                yield column.name, _WordColumn(index, name, cells, is_crossed, counts)

    def add(self, line: ImportLine, asked: Container[str], waiting: Container[str]) -> None:
        """Add a parsed record to the counts.

        `asked` holds the fields that the user was asked about, and `waiting` those still
        unanswered.
        """
        if line.kind is not RowKind.DATA:
            return
        values, self._rows = line.values, self._rows + 1
        self._facts.add(line)
        for name, sources in self._sources.items():
            if name in values:
                sources[values.origin(name).basis] += 1
        if line.standing is LineStanding.CONFIRMED:
            for name in self._amounts:
                if isinstance(amount := values.get(name), int | Decimal):
                    self._totals[name] += amount
        if line.shaped_row is None:
            return
        for column in self._words.values():
            name = column.field
            index = line.shaped_column if column.is_crossed else line.shaped_columns.get(name)
            if index == column.index:
                value = ASKED if name in waiting else values.get(name)
                if value is None and line.standing is not LineStanding.CONFIRMED:
                    value = line.standing
                is_given = name in asked or values.origin(name) is FROM_ANSWER
                column.counts[column.cells[line.shaped_row], value, is_given] += 1

    def result(self, confirmed: Container[str]) -> TableSummary:
        """Return the summary; `confirmed` has the keys of readings that users accepted before."""
        is_export = self._is_export()
        marks: dict[str, None] = {}
        columns = []
        for column in self._columns:
            summary = ColumnSummary(column.name, column.use, self._label(column), column.is_guessed)
            for word, own in self._describe_words(column, is_export=is_export):
                new = [mark for mark in own if mark not in confirmed]
                word.is_new, marks = bool(new), marks | dict.fromkeys(new)
                summary.words.append(word)
            columns.append(summary)
        facts = list(self._facts.facts(self.above, self._year))
        for fact in facts:  # known headings say nothing of what another title preselects
            key = CONFIRMED_MARK + guess_key(self._code, fact.name, fact.choice)
            if fact.is_preselected and fact.is_set and not is_export and key not in confirmed:
                marks[key] = None
        # The events over the columns of a matrix are new every month.
        uses = sorted({(c.name, c.use) for c in self._columns if c.use != CROSS})
        mark = CONFIRMED_MARK + guess_key(self._code, self._plan.layout, uses)
        is_new = not is_export and mark not in confirmed
        return TableSummary(
            self._code,
            self._code == self._plan.register,
            self._rows,
            columns,
            list(self._describe_fields()),
            self.above,
            self._below,
            is_new,
            [mark, *marks] if is_new else [*marks],
            facts,
            self._event_kinds,
        )

    def _label(self, column: ColumnPlan) -> str:
        if column.use == EXTRA and column.name not in self._consulted:
            return NOT_STORED if column.name.endswith(self._passed_over) else USE_LABELS[REMARK]
        return USE_LABELS.get(column.use) or self._register.column(column.use).heading

    def _is_export(self) -> bool:
        """Whether the table has the headings of this product's own export of the register."""
        own = {c.field: "".join(c.heading.split()) for c in self._register.columns}
        read = {c.use: c.name for c in self._columns if c.use not in USES}
        is_ours = all(name in (own[use], f"{own[use]}（元）") for use, name in read.items())
        exported = (c for c in self._register.columns if not c.import_hints.import_only)
        return is_ours and all(c.field in read or c.restricted for c in exported)

    def _describe_words(
        self, column: ColumnPlan, *, is_export: bool
    ) -> Iterator[tuple[WordSummary, list[str]]]:
        """Yield a status column's commonest words, each with keys that record its confirmation."""
        if (found := self._words.get(column.name)) is None:
            return
        first_crossed = next(
            (word_column for word_column in self._words.values() if word_column.is_crossed), None
        )
        if found.is_crossed and found is not first_crossed:
            return  # the words of a matrix are listed once
        is_choice = self._register.column(found.field).kind in _WORD_KINDS
        effects = defaultdict[str, Counter[str]](Counter)
        marks = defaultdict[str, list[str]](list)
        for (cell, value, is_given), rows in found.counts.items():
            if not is_choice and not isinstance(cell, str):
                continue
            text = cell_text([cell], 0)
            bare = text.translate(_WITHOUT_DIGITS)
            if not is_choice and (not text or bare != text):
                continue  # a day or a percentage says itself what it is
            effect = self._describe_effect(found.field, value)
            if value is None and (step := step_named(self._code, column.words.get(text, text))):
                effect = next(
                    s.words[0] for s in self._register.import_hints.steps if s.field == step
                )
            effects[text][effect] += rows
            says_nothing = not text and value is None
            is_our_word = is_export and text in (
                "",
                format_suggestion(self._code, found.field, value),
            )
            if not (is_given or says_nothing or is_our_word):
                heading = CROSS if found.is_crossed else column.name
                key = guess_key(self._code, heading, bare or text, effect)
                marks[text].append(CONFIRMED_MARK + key)
        if list(effects) == [""] and list(effects[""]) == [NOT_READ]:
            return
        for text in sorted(effects, key=lambda text: -effects[text].total())[:MAX_WORDS]:
            counted = effects[text].most_common()
            each = "／".join(f"{effect}{rows}行" for effect, rows in counted)
            effect = each if len(counted) > 1 else counted[0][0]
            yield WordSummary(text, effects[text].total(), effect, is_new=False), marks[text]

    def _describe_effect(self, name: str, value: Any) -> str:
        if value == ASKED:
            return ASKED
        if isinstance(value, LineStanding):
            return f"{format_suggestion('', '', value)}，不计数"
        if name == _PROGRESS:
            return PROGRESS_EFFECTS.get(value) or f"{value}%"
        if value is None:
            return NOT_READ
        if name == SECRET:
            return SECRECY_EFFECTS[bool(value)]
        return DONE_UNDATED if is_year_only(value) else format_suggestion(self._code, name, value)

    def _describe_fields(self) -> Iterator[FieldSummary]:
        for name, sources in self._sources.items():
            is_missing = name in self._unmapped and not sources
            if name in self._decisive or is_missing or (name in self._amounts and sources):
                total = format_yuan(self._totals[name]) if name in self._amounts and sources else ""
                label = self._register.column(name).heading
                yield FieldSummary(name, label, self._source(name), sources.total(), total)

    def _source(self, name: str) -> str:
        if columns := [c.name for c in self._columns if c.use == name and not c.block]:
            for step in reversed(self._plan.steps):
                if step.op == "sum_columns" and step.columns[0] in columns:
                    columns += step.columns[1:]
            return "＋".join(f"“{column}”" for column in columns)
        is_crossed = any(column.use == CROSS for column in self._columns)
        if is_crossed and name == self._register.import_hints.matrix_field:
            return "表里各格"
        if heading := "".join(self._headings.get(name, "").split()):
            return f"“{heading}”"
        if not self._sources[name]:
            return ""
        basis = self._sources[name].most_common(1)[0][0]
        return _SOURCES.get(basis, "其他内容的推定")


def _lines_around(sheet: Sheet, plan: TablePlan, page: ImportPage) -> tuple[list[str], list[str]]:
    """Return the titles above a table, and the notes and totals in or below it."""
    wanted = (RowKind.NOTE, RowKind.TOTAL, RowKind.SIGNATURE, RowKind.SECTION)
    notes = [row for row, kind in page.kinds.items() if kind in wanted and row > plan.first_row]
    # A note that ends the table matters more than the titles of its sections.
    notes.sort(key=lambda row: page.kinds[row] is RowKind.SECTION)
    return _texts_of(sheet, range(plan.title_row, plan.first_row)), _texts_of(sheet, notes)


def _texts_of(sheet: Sheet, numbers: Collection[int]) -> list[str]:
    rows = (sheet.rows[number - 1] for number in numbers if number <= len(sheet.rows))
    texts = (" ".join(cell_text(row, at) for at in range(len(row))).split() for row in rows)
    lines = (mask_id_numbers(" ".join(words))[:MAX_LINE_LENGTH] for words in texts if words)
    return list(islice(lines, MAX_LINES_AROUND))
