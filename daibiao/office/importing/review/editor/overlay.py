"""Prepare a sheet's original cells for display, annotated with how one of its tables is read."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from itertools import islice, takewhile
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_names import cell_name, column_letter
from daibiao.lib.sheets.formats import displayed_text
from daibiao.office.importing.detect.ranking import mapped_columns, rank_alternatives
from daibiao.office.importing.execute.choices import DONE_UNDATED, NOT_READ, cell_text
from daibiao.office.importing.execute.operators import describe_step, name_columns
from daibiao.office.importing.execute.pages import PageBuilder
from daibiao.office.importing.execute.presets import PRESET_LABELS, SPLIT_CLAUSES
from daibiao.office.importing.execute.rewrites import REWRITE_LABELS
from daibiao.office.importing.execute.summary import (
    ASKED,
    PROGRESS_EFFECTS,
    SECRECY_EFFECTS,
    USE_LABELS,
    sets_state,
)
from daibiao.office.importing.execute.table_shape import (
    ShapedTable,
    changed_columns,
    cut_table,
    reshape,
    shape,
    unheaded_columns,
)
from daibiao.office.importing.execute.tables import read_shaped
from daibiao.office.importing.layouts.columns.rules import RULE_LABELS
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.pipeline import PARSER_ERRORS, SheetReading
from daibiao.office.importing.plan.model import (
    CROSS,
    EXTRA,
    IGNORE,
    REMARK,
    ColumnPlan,
    PlanError,
    TablePlan,
)
from daibiao.office.importing.review.editor.effects import Effects
from daibiao.office.importing.review.questions.preview_store import format_cell_value
from daibiao.office.parsing.formatting import format_suggestion, labels_of
from daibiao.office.parsing.lines import ImportLine, RowKind
from daibiao.office.parsing.schemas import SEQ, register_schema
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.catalogue import BY_CODE

MAX_WORDS = 80
MAX_WORDS_OF_TABLE = 380  # each is two inputs of one form, which may send 1,000
MAX_LINES = 2000  # lines read to show what words mean
SAMPLES = 3
MAX_MARKED_COLUMNS = 3  # of one reshaping, which may join twelve months
ROW_LABELS = {
    RowKind.HEADER: "表头",
    RowKind.REPEATED_HEADER: "表头",
    RowKind.SECTION: "小标题",
    RowKind.EXAMPLE: "示例",
    RowKind.SUBTOTAL: "小计",
    RowKind.TOTAL: "合计",
    RowKind.NOTE: "说明",
    RowKind.SIGNATURE: "落款",
}
CONTEXT_LABELS = {
    "_year": "年度",
    "_month": "月份",
    "_unit": "金额单位",
    "_facts": "是否补选",
    "_signed": "是否签到表",
}
_NAMES = (Kind.PERSON, Kind.VILLAGE, Kind.HOME, Kind.UNIT)


@dataclass
class ColumnWord:
    """A distinct text in a column: `meaning` is how it is read, `chosen` a user's choice."""

    text: str
    count: int
    meaning: str
    chosen: str | None
    is_new: bool = False

    @property
    def is_open(self) -> bool:
        return ASKED in self.meaning

    @property
    def is_plain(self) -> bool:
        meant = (self.meaning, self.meaning.partition("（")[0])
        return (self.text or NOT_READ) in meant


@dataclass
class PlanSwitch:
    """A reshaping or rule that can be switched off; `cells` counts its changes, if known."""

    name: str
    label: str
    is_on: bool
    cells: int | None = None

    @property
    def is_listed(self) -> bool:
        return self.cells != 0


@dataclass
class ColumnView:
    """A sheet's column as the import preview shows it, with its field and distinct words.

    `options` are the possible meanings of its words, with labels; none if any text will do.
    `other_use` names the field that a second register or a sum reads from it.
    """

    plan: ColumnPlan
    index: int
    samples: list[str]
    options: list[tuple[str, str]] = field(default_factory=list)
    words: list[ColumnWord] = field(default_factory=list)
    more_words: int = 0
    has_unsaved_words: bool = False
    sets_state: bool = False
    is_money: bool = False
    other_use: str = ""
    idle_use: str = ""  # what becomes of a column without a field that no rule reads
    reshapings: list[PlanSwitch] = field(default_factory=list)

    @property
    def title(self) -> str:
        return "表里各格" if self.plan.use == CROSS else self.plan.name

    @property
    def option_values(self) -> list[str]:
        return [value for value, _ in self.options]

    @property
    def needs_a_look(self) -> bool:
        """Whether the meaning of one of its values is in question, set by a user, or new."""
        return any(
            word.is_open or word.chosen is not None or (word.is_new and not word.is_plain)
            for word in self.words
        )

    @property
    def is_uncounted(self) -> bool:
        is_idle = self.plan.use in (REMARK, IGNORE) or bool(self.idle_use)
        return is_idle and not self.other_use


@dataclass
class CellView:
    """A sheet's cell as the import preview shows it; `was` is its text before an edit.

    `role` is outside, header, read, remark or ignored.
    """

    column: int
    name: str
    text: str
    role: str
    was: str | None = None
    meaning: str = ""
    asked: bool = False
    records: list[str] = field(default_factory=list)  # where the cell gives several
    shown: str = ""  # as Excel displays it, where that is not `text`


@dataclass
class RowView:
    number: int
    label: str
    mark: str
    cells: list[CellView]
    column: ColumnView | None = None
    questions: list[Any] = field(default_factory=list)
    supplied: list[str] = field(default_factory=list)
    event_kind: tuple[str, str] | None = None  # its title, and the kind that is read from that

    @property
    def has_one_text(self) -> bool:
        """Whether just one cell has text, which may then overflow its cell as a title does."""
        return sum(bool(cell.text) for cell in self.cells) == 1


def _shorten_word_lists(views: Collection[ColumnView]) -> None:
    """Cut the longest lists until the words of all columns fit into the page's form."""
    limit = MAX_WORDS
    while sum(min(len(view.words), limit) for view in views) > MAX_WORDS_OF_TABLE:
        limit -= 1
    for view in views:
        view.words, view.more_words = view.words[:limit], len(view.words[limit:])


def _options_of(code: str, name: str) -> list[tuple[str, str]]:
    """Return what a word under a field can mean, as (text of the plan, label)."""
    kind = BY_CODE[code].column(name).kind
    if name == SECRET:
        return [(format_suggestion("", name, flag), text) for flag, text in SECRECY_EFFECTS.items()]
    texts = [*labels_of(code, name).values()]
    if kind is Kind.YES_NO:
        texts = [format_suggestion("", name, flag) for flag in (True, False)]
    elif sets_state(code, name) and not texts:
        texts = [DONE_UNDATED] if kind is Kind.DATE else [*PROGRESS_EFFECTS.values()]
    if name == BY_CODE[code].state:
        texts += [step.words[0] for step in BY_CODE[code].import_hints.steps]
    return [(text, text) for text in texts]


class PlanOverlay:
    """Display data for the import preview: a sheet's cells, marked with how a table is read.

    `summaries` are the stored `TableSummary` of each register that gets rows from the table.
    """

    def __init__(
        self, reading: SheetReading, table: int, summaries: Sequence[Mapping[str, Any]] = ()
    ) -> None:
        self._summaries = summaries
        self.reading, self.plan = reading, reading.plan.tables[table]
        self.sideways = self.plan.layout == "sideways"
        self.register = BY_CODE.get(self.plan.register or "")
        self._rule_values: dict[str, Any] = {}
        self.shaped: ShapedTable | None = None
        self._pages, self._lines = reading.pages[table], list[ImportLine]()
        if self.plan.status == "read" and self.plan.has_columns:
            with suppress(PlanError, *PARSER_ERRORS):  # the table's page already says what is wrong
                self.shaped = shape(reading.source, self.plan)
                builder = PageBuilder(reading.source, self.plan, self.shaped)
                pages, self._rule_values = read_shaped(builder), builder.rules.applied
                own = (page for page in pages if page.register == self.plan.register)
                self._lines = [line for page in own for line in islice(page.lines, MAX_LINES)]

    @cached_property
    def width(self) -> int:
        return max(map(len, self.reading.original.rows), default=0)

    @cached_property
    def fields(self) -> list[tuple[str, str]]:
        return [(c.field, c.heading) for c in self.register.columns] if self.register else []

    @cached_property
    def uses(self) -> list[tuple[str, str]]:
        has_matrix = self.register and self.register.import_hints.matrix_field
        others = [(use, label) for use, label in USE_LABELS.items() if has_matrix or use != CROSS]
        return [*others, *self.fields]

    @cached_property
    def constants(self) -> list[tuple[str, str, str, str]]:
        """Each field with a fixed text, as (field, heading, text, its rows as "第4行的" or "")."""
        texts, rows = self.plan.constants, self.plan.constant_rows
        where = {name: f"第{'、'.join(map(str, numbers))}行的" for name, numbers in rows.items()}
        return [(n, label, texts[n], where.get(n, "")) for n, label in self.fields if n in texts]

    @property
    def steps(self) -> list[str]:
        return [describe_step(step) for step in self.plan.steps]

    @property
    def step_columns(self) -> list[str]:
        """The names of the columns to which the user can apply another reshaping step."""
        if self.shaped is None:
            return []
        place = cut_table(self.reading.source, self.plan).place
        return list(name_columns([*place.header.headings, *unheaded_columns(place)]))

    @cached_property
    def switches(self) -> list[PlanSwitch]:
        """The built-in reshapings and the row rules that concern the table."""
        sheet, table = self.reading.plan, self.plan
        effects = Effects(self.reading.source, table, self.shaped)
        off, on = {*sheet.disabled, *table.disabled}, {*sheet.rewrites, *(table.presets or ())}
        switches = [
            PlanSwitch(name, label, name not in off)
            for name, label in (REWRITE_LABELS | PRESET_LABELS).items()
            if name in on | off
        ]
        for switch in switches:
            if switch.is_on and switch.name in PRESET_LABELS:
                # A plan names only the presets that reshaped something, so each is listed.
                switch.cells = effects.of_preset(switch.name) or None
        names = dict.fromkeys([*(table.rules or ()), *table.disabled])
        for rule, label in RULE_LABELS.items():
            for name in (name for name in names if name.partition(":")[0] == rule):
                is_on = name not in table.disabled
                cells = effects.of_rule(name) if is_on else None
                switches.append(
                    PlanSwitch(name, label.format(self._rule_subject(name)), is_on, cells)
                )
        return switches

    def _rule_subject(self, rule: str) -> str:
        subject, value = rule.partition(":")[2], self._rule_values.get(rule)
        if subject in BY_CODE:
            return BY_CODE[subject].name
        for code in (self.plan.register, *(feed.register for feed in self.plan.feeds)):
            if code and (own := register_schema(code).field(subject)):
                shown = "" if value is None else f"（{format_cell_value(code, subject, value)}）"
                return f"“{own.heading}”{shown}"
        shown = f"（{value}）" if type(value) in (int, str) else ""
        return CONTEXT_LABELS.get(subject, "其他内容") + shown

    @cached_property
    def alternatives(self) -> list[tuple[TablePlan, str, int]]:
        """The next best ways to read the table, each with its register and number of columns."""
        with suppress(*PARSER_ERRORS):  # a suggestion must not cost the user the editor
            plans = rank_alternatives(self.reading.source, self.plan)
            return [(p, BY_CODE[p.register or ""].name, mapped_columns(p)) for p in plans]
        return []

    @cached_property
    def columns(self) -> dict[int, ColumnView]:
        if self.shaped is None:
            return {}
        place, views = self.shaped.place, {}
        rows = dict(TableBody(place.sheet, place.header, place.end).data())
        for name, heading in self.shaped.columns(self.plan.blocks).items():
            if column := self.plan.column(name):
                texts = (cell_text(row, heading.column) for row in rows.values())
                view = ColumnView(column, heading.column, [*islice(filter(None, texts), SAMPLES)])
                self._add_states(view)
                if not view.sets_state:
                    self._add_words(view, rows)
                views[heading.column] = view
        _shorten_word_lists(views.values())
        for name, changed in self._reshaped_columns.items():
            for at in [at for at in changed if at in views][:MAX_MARKED_COLUMNS]:
                views[at].reshapings.append(PlanSwitch(name, PRESET_LABELS[name], is_on=True))
        return views

    @cached_property
    def _reshaped_columns(self) -> dict[str, list[int]]:
        """The indexes of the columns that each applied built-in reshaping changes, by its name."""
        if self.shaped is None or not self.shaped.presets:
            return {}
        source, found = self.reading.source, {}
        table = cut_table(source, self.plan)
        for name in self.shaped.presets:
            after = self.shaped
            if name != SPLIT_CLAUSES:
                after = reshape(table, source.workbook, [name])
            found[name], table = changed_columns(table, after), after
        return found

    @property
    def reshapings(self) -> list[PlanSwitch]:
        """The applied reshapings that are not already shown beside a column."""
        beside = {switch.name for view in self.columns.values() for switch in view.reshapings}
        names = (REWRITE_LABELS | PRESET_LABELS).keys() - beside
        return [switch for switch in self.switches if switch.is_on and switch.name in names]

    def _add_states(self, view: ColumnView) -> None:
        """Fill in a column's status words, and any use of it by a sum or a second register."""
        plan = view.plan
        own = register_schema(self.plan.register or "").field(plan.use)
        view.is_money = own is not None and own.kind is Kind.MONEY
        if plan.use == EXTRA:
            main = (
                c for summary in self._summaries if summary["is_main"] for c in summary["columns"]
            )
            labels = (c["label"] for c in main if (c["name"], c["use"]) == (plan.name, EXTRA))
            label = next(labels, USE_LABELS[REMARK])
            view.idle_use = "" if label == USE_LABELS[EXTRA] else label
        if view.index in self._added_to:
            view.other_use = f"计入{self._added_to[view.index]}"
        for feed in self.plan.feeds if view.is_uncounted else ():
            kind = register_schema(feed.register)
            for column in feed.columns:
                if column.name == plan.name and (other := kind.field(column.use)):
                    view.other_use = f"{kind.name}：{other.heading}"
        for summary in self._summaries:
            code = summary["register"]
            for column in summary["columns"]:
                if column["name"] != plan.name or not column["words"] or view.words:
                    continue
                is_crossed = column["use"] == CROSS
                name = BY_CODE[code].import_hints.matrix_field if is_crossed else column["use"]
                view.options, view.sets_state = _options_of(code, name), True
                view.words = [
                    ColumnWord(
                        w["text"], w["rows"], w["effect"], plan.words.get(w["text"]), w["is_new"]
                    )
                    for w in column["words"]
                ]

    @property
    def state_columns(self) -> list[ColumnView]:
        return [view for view in self.columns.values() if view.sets_state]

    @property
    def guessed(self) -> list[str]:
        """A phrase for each column whose field was guessed: “到会”读作实到."""
        labels, plans = dict(self.fields), (view.plan for view in self.columns.values())
        guessed = (c for c in plans if c.is_guessed and c.use in labels and not c.block)
        return [f"“{column.name}”读作{labels[column.use]}" for column in guessed]

    @property
    def other_counted(self) -> list[str]:
        """A phrase for each number column added to a sum, or read as a field of another name."""
        schema = register_schema(self.plan.register or "") if self.columns else None
        named = {
            field_summary["field"]
            for summary in self._summaries
            for field_summary in summary["fields"]
        }
        texts = []
        for view in self.columns.values():
            column = view.plan
            own = schema.field(column.use) if schema else None
            if view.index in self._added_to:
                texts.append(f"“{column.name}”{view.other_use}")
            elif column.is_guessed or column.block or column.use in named:
                continue
            elif own and own.kind is Kind.NUMBER and own.heading != column.name:
                texts.append(f"“{column.name}”读作{own.heading}")
        return texts

    @cached_property
    def _added_to(self) -> dict[int, str]:
        """By index of an unassigned column, the heading of the field to which it is added."""
        own = (page for page in self._pages if page.register == self.plan.register)
        labels = dict(self.fields)
        return {at: labels[name] for page in own for at, name in page.added_columns.items()}

    @property
    def uncounted(self) -> list[str]:
        """The names of the non-empty columns that are assigned to no field."""
        views = (view for view in self.columns.values() if view.is_uncounted and view.samples)
        return [v.plan.name for v in views if not v.plan.block and plain(v.plan.name) not in SEQ]

    def _add_words(self, view: ColumnView, rows: dict[int, Any]) -> None:
        register, use = self.register, view.plan.use
        name = register.import_hints.matrix_field if register and use == CROSS else use
        if register is None or name not in dict(self.fields):
            return
        if sets_state(register.code, name):
            return  # such words come with the summary
        kind, view.options = register.column(name).kind, _options_of(register.code, name)
        meanings = defaultdict[str, dict[str, None]](dict)
        for line in self._lines:
            if use != CROSS or line.cell(name) == cell_name(line.row, view.index):
                value = line.values.get(name)
                meaning = (
                    "未读出" if value is None else format_cell_value(register.code, name, value)
                )
                meanings[cell_text(rows.get(line.row - 1, ()), view.index)][meaning] = None
        counts = Counter(cell_text(row, view.index) for row in rows.values())
        view.words = [
            ColumnWord(text, count, "／".join(meanings[text]), view.plan.words.get(text))
            for text, count in counts.most_common()
            if view.options
            or text in view.plan.words
            or (text and (kind in _NAMES or "未读出" in meanings[text]))
        ]

    @property
    def heads(self) -> list[tuple[str, ColumnView | None]]:
        """Each column's letter and its `ColumnView`, which is None in a sideways table."""
        return [
            (column_letter(at), None if self.sideways else self._in_sheet.get(at))
            for at in range(self.width)
        ]

    @cached_property
    def _in_sheet(self) -> dict[int, ColumnView]:
        if self.plan.layout == "forms":
            return {}
        moved = dict(self.shaped.place.header.moved) if self.shaped else {}
        size = len(self.reading.original.rows) if self.sideways else self.width
        return {at: view for at, view in self.columns.items() if at < size and at not in moved}

    @cached_property
    def _in_forms(self) -> dict[tuple[int, int], ColumnView | None]:
        """By row number and column index, the table column that each form value was put in."""
        if self.shaped is None:
            return {}
        index = {plain(h.text): h.column for h in self.shaped.before_presets.headings}
        return {
            (row + 1, label.column): self.columns.get(index.get(plain(label.text), -1))
            for form in self.shaped.forms
            for label, row, _ in form.cells
        }

    @property
    def derived(self) -> list[ColumnView]:
        """The columns that were added by reshaping the table."""
        return [view for at, view in self.columns.items() if at not in self._in_sheet]

    @cached_property
    def event_kinds(self) -> dict[int, tuple[str, str]]:
        pages = self._pages if self.plan.layout == "table" else ()
        return {row: kind for page in pages for row, kind in page.event_kinds.items()}

    def rows(self, stretch: slice) -> Iterator[RowView]:
        edits = self.reading.plan.edits
        marks = {edit.row: edit.action for edit in edits if edit.action != "replace"}
        texts = {(e.row, e.column): e.text for e in edits if e.action == "replace"}
        for number, row in enumerate(self.reading.original.rows[stretch], stretch.start + 1):
            label = "不导入" if marks.get(number) == "skip" else self._label(number)
            cells = [
                self._cell(number, at, cell_text(row, at), texts, label) for at in range(self.width)
            ]
            for at, cell in enumerate(cells):
                if cell.was is None:
                    cell.shown = displayed_text(self.reading.original, (number - 1, at))
            column = self._in_sheet.get(number - 1) if self.sideways else None
            view = RowView(number, label if any(row) else "", marks.get(number, ""), cells, column)
            view.event_kind = self.event_kinds.get(number)
            yield view

    def supply(self, rows: list[RowView]) -> list[str]:
        """Add to the preview's rows the imported values that no cell of theirs shows.

        The value read for an empty cell becomes the cell's `meaning`; other values go in added
        columns, whose headings are returned.
        """
        page = next((page for page in self._pages if page.register == self.plan.register), None)
        if not rows or page is None or page.layout != "table" or self.plan.layout != "table":
            return []
        texts: dict[int, dict[str, str]] = {row.number: {} for row in rows}
        records = defaultdict[int, list[str]](list)
        title = self.register.title if self.register else ""
        for line in takewhile(lambda line: line.row <= rows[-1].number, page.lines):
            if line.row in texts:
                for name, value in line.values.items():
                    texts[line.row].setdefault(name, format_cell_value(line.register, name, value))
                records[line.row].append(
                    format_cell_value(line.register, title, line.values.get(title))
                )
        added = [
            (name, heading)
            for name, heading in self.fields
            if name not in page.headings and any(values.get(name) for values in texts.values())
            if not (self.event_kinds and name in ("kind", "local_kind"))
        ]
        uses = Counter(column.plan.use for column in self._in_sheet.values())
        for row in rows:
            row.supplied = [texts[row.number].get(name, "") for name, _ in added]
            for at, column in self._in_sheet.items():
                if column.plan.use == title and len(made := records[row.number]) > 1:
                    row.cells[at].records = made
                # The amount of an added column stands in the other one.
                if not row.cells[at].text and not (column.is_money and uses[column.plan.use] > 1):
                    row.cells[at].meaning = texts[row.number].get(column.plan.use, "")
        return [heading for _, heading in added]

    def _label(self, number: int) -> str:
        if self.plan.status != "read":
            return "未读"
        if not self.plan.covers(number):
            return "标题" if self.plan.title_row <= number < self.plan.first_row else "范围外"
        kind = next((page.kinds[number] for page in self._pages if number in page.kinds), None)
        return "" if kind is None else ROW_LABELS.get(kind, "不单独登记")

    @cached_property
    def _matrix_words(self) -> list[ColumnWord]:
        return [w for view in self.columns.values() if view.plan.use == CROSS for w in view.words]

    def _cell(
        self, number: int, at: int, text: str, edited: dict[tuple[int, int], str], label: str
    ) -> CellView:
        plan, column = self.plan, self._in_sheet.get(number - 1 if self.sideways else at)
        column = column or self._in_forms.get((number, at))
        cell = CellView(at + 1, cell_name(number, at), edited.get((number, at + 1), text), "read")
        cell.was = text if cell.text != text else None
        depth = at + 1 - plan.first_column if self.sideways else number - plan.first_row
        inside = plan.covers(number) and plan.first_column <= at + 1 <= (plan.last_column or at + 1)
        is_header = not (column or label) and text if self._in_forms else depth < plan.header_size
        if inside and self.shaped and is_header:
            cell.role = "header"
        elif label or not inside:
            cell.role = "outside"
        elif column:
            if column.is_uncounted:
                cell.role = "ignored" if column.plan.use == IGNORE else "remark"
            words = self._matrix_words if column.plan.use == CROSS else column.words
            meanings = (word.meaning for word in words if word.text and word.text == cell.text)
            cell.meaning = next((meaning for meaning in meanings if meaning != cell.text), "")
        return cell
