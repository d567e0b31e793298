"""Parse an ordinary table: one header, one record per row, and notes between the rows."""

import dataclasses
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import partial
from operator import itemgetter
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import ERRORS, Sheet
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.amount_checks import (
    BalanceCheck,
    MissingAmountCheck,
    RateCheck,
    SignatureCheck,
    find_outliers,
    find_signature_checks,
)
from daibiao.office.importing.layouts.parsers.attendee_rows import AttendeeRowsRule
from daibiao.office.importing.layouts.parsers.chunk_reader import ChunkReader
from daibiao.office.importing.layouts.parsers.column import (
    ColumnParser,
    cells_by_row,
    cells_of,
    columns_of,
    is_added_up,
)
from daibiao.office.importing.layouts.parsers.composite_columns import (
    CompositeColumns,
    ask_signature,
)
from daibiao.office.importing.layouts.parsers.continuations import ContinuationRule
from daibiao.office.importing.layouts.parsers.count_columns import CountColumn, find_tallies
from daibiao.office.importing.layouts.parsers.duplicate_rows import RepeatRule
from daibiao.office.importing.layouts.parsers.empty_cells import BlankAnswers, GapCheck
from daibiao.office.importing.layouts.parsers.ending_columns import is_ending_heading
from daibiao.office.importing.layouts.parsers.evidence import EvidenceCollector
from daibiao.office.importing.layouts.parsers.fill_down import mark_fill_down
from daibiao.office.importing.layouts.parsers.free_text_values import OWN_WORDS
from daibiao.office.importing.layouts.parsers.ledger import LedgerRule, read_opening_balance
from daibiao.office.importing.layouts.parsers.legend import SignLegend
from daibiao.office.importing.layouts.parsers.lone_titles import find_lone_titles, report_lone_cells
from daibiao.office.importing.layouts.parsers.nil_rows import (
    find_empty_entries,
    find_nil_returns,
    find_office_rows,
)
from daibiao.office.importing.layouts.parsers.notice import TableNotice
from daibiao.office.importing.layouts.parsers.row_rules import RowRules
from daibiao.office.importing.layouts.parsers.section_values import (
    SECTION_TITLES_LABEL,
    SectionValues,
)
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.parsers.totals import TotalCheck
from daibiao.office.importing.layouts.parsers.unmapped_columns import (
    UnmappedColumns,
    take_void_remarks,
)
from daibiao.office.importing.layouts.parsers.withdrawals import ELSEWHERE
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing import cells, deadlines
from daibiao.office.parsing.context_guesses import ContextGuesser
from daibiao.office.parsing.date_cells import DateCellReader
from daibiao.office.parsing.extra_words import has_extra_words
from daibiao.office.parsing.lines import (
    POSSIBLY_UNREAD_FACT,
    ImportLine,
    LineStanding,
    RowKind,
    UnreadColumn,
    WorkbookContext,
)
from daibiao.office.parsing.origins import FROM_TITLE, WHOLE_CELL, LineValues, part_of
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.validation import LineValidator, ValueFlaw
from daibiao.office.parsing.whole_cells import is_listed
from daibiao.records.catalogue import BY_CODE

_LEVEL = "level"
_ANOTHER_LEVEL = re.compile(r"^[^县市区州]{0,4}[县市区州].{0,3}(?:级|代表|人大)|^.?[县市区州]$")
_WORDS = re.compile(r"[一-鿿]{2}")  # ticks and formulas may run on below a table
SAMPLE_ROWS = 500
TITLE_ROWS = 4

CHUNK_ROWS = 1000
RETAINED_ROWS = 5000
_HEAD_COUNTS = frozenset({"due", "present", "leave", "absent"})
_Check = CountColumn | SignatureCheck | GapCheck | BalanceCheck | MissingAmountCheck | RateCheck


# Flags rosters whose unread text mentions another level, so that no default is assumed.


def flag_unread_levels(match: RegisterMatch, body: TableBody) -> dict[str, tuple[str, ...]]:
    """Return facts that stop a roster's level from defaulting to the township, or {}.

    They are set if the level has no column and unmapped text mentions a county or city.
    """
    is_open = any(field.name == _LEVEL and field.required for field in match.open)
    mentions_level = is_open and any(map(_ANOTHER_LEVEL.search, _unread_texts(match, body)))
    return {POSSIBLY_UNREAD_FACT: (_LEVEL,)} if mentions_level else {}


def _unread_texts(match: RegisterMatch, body: TableBody) -> Iterator[str]:
    yield body.sheet.name
    for heading in match.rest:
        yield heading.text.strip()
        yield from (str(raw).strip() for raw in {*body.column(heading.column)[:SAMPLE_ROWS]})
    between = (body.rows[at] for at, kind in body.kinds.items() if kind is RowKind.SECTION)
    yield from (str(raw).strip() for row in between for raw in row)


# The table parser.


def uncertain_cell_flaws(sheet: Sheet, at: int, fields: Mapping[int, str]) -> Iterator[ValueFlaw]:
    """Yield flaws for uncomputed formulas and unclear photo cells in the mapped `fields`."""
    for spots, code in (sheet.unsolved, "unsolved_formula"), (sheet.unclear, "unclear_picture"):
        for column in (column for row, column in spots if row == at and column in fields):
            yield ValueFlaw(fields[column], code, cells.as_text(sheet.rows[at][column]))


def _may_be_lost(field: ImportField, raw: Any, flaw: ValueFlaw | None) -> bool:
    """Whether part of a cell's text may not be stored, so that the remark should keep it.

    That is extra words beside the value, or an unknown word that another cell may overrule.
    """
    if flaw and flaw.code == "unknown_word" and field.choices:
        return not is_listed(field.choices, flaw.note)
    return has_extra_words(field, raw)


def _keep_unless_shown(line: ImportLine, field: ImportField, text: str) -> None:
    """Put a cell into the remark, unless the line stores its words or a problem quotes them."""
    asked = (p.text or p.written for p in line.problems if p.field == field.name)
    texts = (value for value in line.values.values() if isinstance(value, str))
    if not any(text in cells.as_text(shown) for shown in (*line.unmapped_cells, *texts, *asked)):
        line.unmapped_cells += (f"{field.heading}：{text}",)


@dataclass
class TableParser:
    """Parses the rows from a header down to `end` into records.

    `context` holds the values taken from the title and the text around the table.
    """

    sheet: Sheet
    header: TableHeader
    match: RegisterMatch
    workbook: WorkbookContext
    end: int
    context: dict[str, Any] = dataclasses.field(default_factory=dict)
    releases_rows: bool = False  # free rows once read, except the first ones

    def __post_init__(self) -> None:
        self.kind = self.match.kind
        self.code = self.kind.code
        self.body = TableBody(self.sheet, self.header, self.end)
        self._find_records()
        year = self.context.get("_year") or self.workbook.year
        guide = self.body.guide(self.match.columns.get(self.kind.day), year)
        self.sections = SectionValues(
            self.match, self.body, self.workbook, guide
        )  # it may free a column
        self.facts = self.context.get("_facts", {}) | flag_unread_levels(self.match, self.body)
        self.legend = SignLegend(self.body)
        self.columns = columns_of(self.match, self.body, self.legend, self.context.get("_unit", ""))
        self.by_index = {column.index: column.field.name for column in self.columns}
        self.content_columns = (*self.by_index, *self.match.content_columns)
        carried = mark_fill_down(self.match, self.columns, self.body)
        self.days = DateCellReader(self.kind.day, guide, partial(cells_of, self.match, self.body))
        named = "_year" in self.context or str(self.workbook.year) in self.workbook.called
        self.row_rules = RowRules(self.match, self.days, self.body, names_year=named)
        self.stated_year = year if named else None
        repeated = {c.index for c in self.columns if not is_added_up(self.code, c.field)}
        self.filled = self.body.filled_down(repeated)
        self.shared_sums = self.body.merged_below(self.by_index.keys() - repeated)
        self.dated = [column.field.name for column in self.columns if column.is_date]
        self._choose_markers(carried)
        self._prepare_defaults()
        self._prepare_other_columns()
        names = {c.field.name: c.field.heading for c in self.columns}
        self.validator = LineValidator(
            self.kind,
            self.workbook,
            names,
            ContextGuesser(self.kind, partial(cells_by_row, self.match, self.body)),
            self._words_around(),
        )

    def _words_around(self) -> str:
        """Return the title and the headings, with the names of the sheet and the file."""
        above = self.sheet.rows[max(self.header.row - TITLE_ROWS, 0) : self.body.start]
        texts = (cell for row in above for cell in row if isinstance(cell, str))
        return " ".join((self.workbook.called, self.sheet.name, *texts))

    def _choose_markers(self, carried: TableNotice) -> None:
        ticked, use = BlankAnswers(self.code, self.columns, self.body), self.match.rules.use
        markers: dict[str, RepeatRule | LedgerRule | TableNotice] = {
            "repeats": RepeatRule(self.code),
            "reversals": LedgerRule(self.match, self.body),
            "blank_is_no": ticked,
        }
        self.markers = [marker for name, marker in markers.items() if marker.applies and use(name)]
        notices = (carried, report_lone_cells(self.match, self.body))
        self.markers += [notice for notice in notices if notice.applies]
        self.blanks = ticked.usual if ticked in self.markers else {}
        self.continuations = ContinuationRule(self.match, self.sheet.rows)
        self.joins = bool(self.continuations.items) and use("continuations")
        self.attendee_rows = AttendeeRowsRule(self.match, self.body)
        self.joins_attendees = self.attendee_rows.applies and use("attendee_rows")
        self.has_opening_balance = any(self._opening_balance()) and use("opening_balance")

    def _opening_balance(self) -> Iterator[ImportLine]:
        unit = self.context.get("_unit", "")
        return read_opening_balance(self.match, self.body, self.days.guide.year, unit)

    def _find_records(self) -> None:
        nil = find_empty_entries(self.match, self.body) | find_office_rows(self.match, self.body)
        nil |= find_nil_returns(self.match, self.body)
        if nil and self.match.rules.use("nil_rows"):
            self.body.kinds |= nil
        for at in find_lone_titles(self.match, self.body, self.workbook.villages):
            del self.body.kinds[at]
        for at in self.match.records:
            self.body.kinds.pop(at, None)

    def _prepare_defaults(self) -> None:
        """Compute cell addresses, amount outliers and the default values of every line."""
        moved = dict(self.header.moved)
        self.places = {n: moved.get(c, c) for n, c in self.match.columns.items()}
        sums = [c.field for c in self.columns if c.field.kind is Kind.MONEY]
        money = {f.name: self.match.headings[f.name] for f in sums if f.name != "balance"}
        self.outliers = find_outliers(money, self.body, self.context.get("_unit", ""))
        register = BY_CODE[self.code]
        blank_is_no = {
            column.field for column in register.columns if column.import_hints.empty_is_no
        }
        unmarked = dict.fromkeys(blank_is_no & self.match.columns.keys(), False) | self.blanks
        # 候选项目 over names says of each that it is a candidate
        title = self.match.headings.get(register.title)
        title_words = {plain(title.text)} if title else set()
        free_fields = [f for f in self.kind.fields if f.name not in self.match.columns]
        listed = [f.name for f in free_fields if f.kind is Kind.YES_NO and title_words & f.words]
        title_values = {
            n: v for n, v in self.context.items() if n[0] != "_" and n not in _HEAD_COUNTS
        }
        # Where a column says which rows took a step, a day above the table is only of those.
        steps = {step.field for step in register.import_hints.steps} & self.match.columns.keys()
        self.step_days = {name: title_values[name] for name in steps & title_values.keys()}
        for name in self.step_days.keys() - self.match.constants.keys():
            del title_values[name]
        usual = dict.fromkeys(listed, True) | unmarked
        self.defaults = [*(usual | title_values).items()]
        self.evidence_collector = EvidenceCollector(
            self.body, self.match, self.by_index, self.workbook.year
        )
        self.is_marked = bool(self.sheet.unsolved or self.sheet.unclear)

    def _prepare_other_columns(self) -> None:
        """Set up the unmapped columns: some check others, the rest go into the remark."""
        self.extras = CompositeColumns(self.match, self.context, self.body)
        self.has_extras = self.extras.applies
        taken = {*self.match.columns.values(), *self.extras.columns}
        unclaimed = self.match.row_headings if self.match.matrix else self.match.rest
        sides = self.match.rest if self.match.matrix else []
        taken |= {side.column for side in sides}
        counting = [] if sides else list(find_tallies(self.match, self.columns, self.body))
        taken |= {tally.column for tally in counting}
        gaps, balance = GapCheck(self.match, self.body), BalanceCheck(self.match, self.body)
        rate = RateCheck(self.match, self.body)
        missing = MissingAmountCheck(self.match)
        self.checks: list[_Check] = [
            *([rate] if rate.rate else []),
            *([gaps] if gaps.by_row else []),
            *([balance] if balance.moved or balance.unmoved or balance.off else []),
            *([missing] if missing.field else []),
            *counting,
            *find_signature_checks(self.code, self.match.rest, self.body),
        ]
        self.unmapped = UnmappedColumns(self.body, unclaimed, taken, self.kind.noted)
        summed = [c for c in self.columns if c.field.name not in self.extras.summed]
        self.total = TotalCheck(self.body, [] if self.match.matrix else summed)
        self.unmapped.read_elsewhere(self.row_rules.headings)
        if self.sections.unread:
            self.unmapped.unread.append(UnreadColumn(SECTION_TITLES_LABEL, self.sections.unread))
        parted = {source for _, source in self.header.moved}  # their answers are columns now
        self.unmapped.read_elsewhere(
            h for h in unclaimed if h.column in parted and "是否" in h.text
        )
        if self.evidence_collector.may_end:
            self.unmapped.read_elsewhere(h for h in unclaimed if is_ending_heading(h.text))
        outside = (
            self.has_extras,
            self.unmapped.columns,
            self.defaults,
            self.outliers,
            self.is_marked,
        )
        self.uses_other_cells = any(outside) or bool(self.sheet.struck)

    @property
    def needs_check(self) -> bool:
        """Whether a user should look over the table: it has totals, undated sums or duplicates."""
        if self.total.totals or self.total.parts:
            return True
        day = self.match.columns.get(self.kind.day)
        has_sums = any(is_added_up(self.code, column.field) for column in self.columns)
        if has_sums and day is not None and self.body.empty(day):
            return True
        places = [*self.match.columns.values()]
        if not places or self.match.matrix:
            return False
        pick, width = itemgetter(*places), max(places) + 1
        rows = [pick(r if len(r) >= width else [*r, *[""] * width]) for _, r in self.body.data()]
        return len(set(rows)) < len(rows)

    def __iter__(self) -> Iterator[ImportLine]:
        return self.total.checked(self.unchecked())

    def unchecked(self) -> Iterator[ImportLine]:
        """Return the parsed records without comparing them with the table's written totals."""
        lines = self._lines()
        if self.joins_attendees:
            lines = self.attendee_rows.joined(lines)
        return self.continuations.joined(lines) if self.joins else lines

    def _lines(self) -> Iterator[ImportLine]:
        month = self.context.get("_month")
        section: dict[str, Any] = {"_month": month} if month else {}
        year_section: dict[str, Any] = {}  # a line with a year alone, and lines of months below it
        chunks = ChunkReader(self.body, self.columns, self.match.headings, self.filled, self.days)
        if self.has_opening_balance:
            yield from self._opening_balance()
        for at in range(self.body.start, self.end):
            if self.releases_rows and at % CHUNK_ROWS == 0 and at > self.body.start + RETAINED_ROWS:
                gone = slice(max(self.body.start + RETAINED_ROWS, at - CHUNK_ROWS), at)
                self.sheet.rows[gone] = [[]] * len(self.sheet.rows[gone])
            kind = self.body.kinds.get(at)
            if kind is None:
                if self._has_content(at):
                    yield self._line(at, section, chunks)
                    year_section = year_section if "_month" in section else {}
            elif kind is RowKind.SECTION:
                section = year_section | self.sections.values[at]
                year_section = {name: section[name] for name in ("_year",) if name in section}
                if "due" in section:
                    values = LineValues(dict(section), FROM_TITLE)
                    yield ImportLine(self.code, at + 1, values, {}, kind=RowKind.SECTION)

    def _has_content(self, at: int) -> bool:
        """Whether a mapped column is filled; ticks and formulas may run on below a table."""
        row = self.sheet.rows[at]
        for place in self.content_columns:  # runs for every row: any() takes twice as long
            if place < len(row) and row[place] not in ("", None):
                return True
        return False

    def _line(self, at: int, section: dict[str, Any], chunks: ChunkReader) -> ImportLine:
        cached = chunks.plain(at)
        line = ImportLine(self.code, at + 1, LineValues(cached or {}, WHOLE_CELL), self.places)
        line.hidden, line.stated_year = at in self.sheet.hidden_rows, self.stated_year
        line.shaped_row, line.shaped_columns = at, self.match.columns
        if self.facts:
            line.facts |= self.facts
        flaws: list[ValueFlaw] = []
        wordy: list[tuple[ImportField, str]] = []
        if cached is None or not self._read_cached_dates(line, section, flaws):
            line.values, flaws = LineValues({}, WHOLE_CELL), []
            for column, raw in chunks.cells(at):
                if flaw := self._cell(line, column, raw, section):
                    flaws.append(flaw)
                if raw not in column.clean_values and _may_be_lost(column.field, raw, flaw):
                    wordy.append((column.field, cells.as_text(raw)))
        self._finish(line, at, section, flaws)
        for field, text in wordy:  # last, so that no rule takes the remark for another cell
            _keep_unless_shown(line, field, text)
        if self.unmapped.columns:
            self._add_rows_below(line, at)
        return line

    def _add_rows_below(self, line: ImportLine, at: int) -> None:
        """Append to the record the text of following rows that fill only unmapped columns."""
        for below in range(at + 1, self.end):
            if below in self.body.kinds or self._has_content(below):
                return
            row = self.sheet.rows[below]
            texts = (str(cell_at(row, index)) for index, _ in self.unmapped.columns)
            if any(map(_WORDS.search, texts)) and not self.sheet.is_struck(below, row):
                line.unmapped_cells += self.unmapped.of(below, row)
                self.row_rules.written_texts.extend_story(line, row)

    def _read_cached_dates(
        self, line: ImportLine, section: dict[str, Any], flaws: list[ValueFlaw]
    ) -> bool:
        """Parse a record's raw dates; return False if its cells must be read one by one."""
        if self.sheet.half_struck:
            return False
        for name in self.dated:
            raw = line.values.get(name)
            if raw is not None and (section or not self.days.again(line, name, raw, flaws)):
                return False
        return True

    def _cell(
        self, line: ImportLine, column: ColumnParser, raw: Any, section: dict[str, Any]
    ) -> ValueFlaw | None:
        """Parse one cell into the line; return its flaw, or None."""
        name = column.field.name
        if isinstance(raw, str) and raw in ERRORS:
            return ValueFlaw(name, "broken_formula", raw)
        if self.sheet.half_struck.get((line.row - 1, column.index)) == raw:
            words = f"“{column.field.heading}”里画了删除线的部分没有读入，读作“{raw}”。"
            line.repair("half_struck", words, field=name)
        if column.is_date:
            return self.row_rules.read_date(line, column.field, raw, section)
        if (cached := column.clean_values.get(raw)) is not None:
            line.values.set_all(dict(cached), WHOLE_CELL)
            return None
        reading = column.parse(raw)
        if reading.is_partial:
            line.values.set(name, reading.value, part_of(cells.as_text(raw)))
            self._keep_words(line, column, cells.as_text(raw))
        elif reading.value is not None:
            line.values.set(name, reading.value, WHOLE_CELL)
        if reading.note and not reading.flaw:
            self._keep_words(line, column, reading.note)
        return ValueFlaw(name, reading.flaw, reading.note) if reading.flaw else None

    def _keep_words(self, line: ImportLine, column: ColumnParser, words: str) -> None:
        """Keep a cell's unparsed text, under its field's heading, for the record's remark."""
        text = f"{column.field.heading}：{words}"
        line.facts[OWN_WORDS] = (*line.facts.get(OWN_WORDS, ()), text)

    def _finish(
        self, line: ImportLine, at: int, section: dict[str, Any], flaws: list[ValueFlaw]
    ) -> None:
        row = self.sheet.rows[at]
        if section or self.uses_other_cells:
            self._apply_other_cells(line, at, section, flaws)
        self.row_rules.fill(line, row, flaws, section)
        for name, day in self.step_days.items():
            if day and is_year_only(line.values.get(name)):
                line.values.set(name, day, FROM_TITLE)
                line.problems = [problem for problem in line.problems if problem.field != name]
        more = take_void_remarks(flaws, self.row_rules.state) if flaws else []
        if self.row_rules.may_be_cancelled or ELSEWHERE in line.facts:
            more += self.row_rules.find_cancellations(line, row)
        evidence = self.evidence_collector.of(line, at, row, more)
        line.unmapped_cells += line.facts.pop(OWN_WORDS, ())
        self.validator.validate(line, flaws, evidence)
        for marker in self.markers:
            marker.mark(line)
        if line.standing is LineStanding.CONFIRMED:
            for check in self.checks:
                check.check(line, row)
        if self.shared_sums:
            self._note_shared_sums(line)
        if at == self.sheet.cut_row:
            line.doubt("cut_off", "文件在这一行的中间断了，最后一格可能不完整，请对照原表核对。")
        if self.context.get("_signed"):
            ask_signature(line)
        if self.match.enforce:
            self.match.enforce(line, self.match.columns)

    def _apply_other_cells(
        self, line: ImportLine, at: int, section: Any, flaws: list[ValueFlaw]
    ) -> None:
        """Add values from composite columns, the section title and the table's defaults."""
        row = self.sheet.rows[at]
        if self.has_extras:
            self.extras.add(line, row, section)
        if self.unmapped.columns:
            line.unmapped_cells = self.unmapped.of(at, row)
        if section:
            self._apply_section(line, section)
            flaws += self.sections.flaws_of(section)
        if self.defaults and (inherited := deadlines.resolve_defaults(self.defaults, line.values)):
            line.values.set_all(inherited, FROM_TITLE)
        if self.sheet.struck:
            line.struck = self.sheet.is_struck(at, row)
        if self.outliers or self.is_marked:
            self._flag_suspect_cells(line, at, flaws)

    def _apply_section(self, line: ImportLine, section: dict[str, Any]) -> None:
        """Fill empty fields from the section title, which takes precedence over defaults."""
        for name, value in section.items():
            if name[0] != "_" and name not in _HEAD_COUNTS:
                line.values.set_if_empty(name, value, FROM_TITLE)

    def _note_shared_sums(self, line: ImportLine) -> None:
        for name, column in self.match.columns.items():
            if (top := self.shared_sums.get((line.row - 1, column))) is not None:
                heading = self.match.headings[name].text.strip()
                words = f"“{heading}”与第{top + 1}行合用一格，只在第{top + 1}行算一次"
                line.repair("merged_sum", words, field=name)

    def _flag_suspect_cells(self, line: ImportLine, at: int, flaws: list[ValueFlaw]) -> None:
        """Add flaws for outlying amounts, uncomputed formulas and unclear cells of a photo."""
        odd = self.outliers.get(at)
        if odd and not any(flaw.field == odd.field for flaw in flaws):
            note = cells.as_text(self.sheet.rows[at][self.match.columns[odd.field]])
            # Evidence lets it be taken in bulk, which a guess that multiplies money never is.
            is_less = odd.likely and abs(odd.likely) < abs(line.values.get(odd.field) or 0)
            why = "换成同列的单位就和其他各行相近" if is_less else ""
            flaws.append(ValueFlaw(odd.field, "unit_suspect", note, odd.likely, why))
        if self.is_marked:
            flaws += uncertain_cell_flaws(self.sheet, at, self.by_index)
