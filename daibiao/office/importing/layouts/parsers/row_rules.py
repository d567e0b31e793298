"""Run the row rules on each parsed record, and infer its missing date, year and end date."""

import datetime as dt
import itertools
import re
from collections.abc import Sequence
from operator import attrgetter
from typing import Any, Protocol

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.import_hints import ChoiceEvidence
from daibiao.lib.date_ranges import Month, Span, YearOnly
from daibiao.lib.date_text import format_day
from daibiao.lib.dates import find_day_in_cell
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.cancellations import (
    CancellationRule,
    infer_cancellation,
)
from daibiao.office.importing.layouts.parsers.dated_choices import DatedWordsRule
from daibiao.office.importing.layouts.parsers.dated_steps import DatedStepRule
from daibiao.office.importing.layouts.parsers.derived_fields import (
    HoursBesideDayRule,
    MediatorRule,
    MemberRoleRule,
    PlaceInTitleRule,
    SessionNumberRule,
    UnitRoleRule,
)
from daibiao.office.importing.layouts.parsers.ending_columns import has_dated_outcomes
from daibiao.office.importing.layouts.parsers.event_rows import (
    ALL_DEPUTIES,
    EventKindRule,
    ParticipantsRule,
)
from daibiao.office.importing.layouts.parsers.free_text_values import NarrativeRule
from daibiao.office.importing.layouts.parsers.implied_choices import ImpliedChoiceRule
from daibiao.office.importing.layouts.parsers.ledger import is_opening
from daibiao.office.importing.layouts.parsers.name_columns import columns_of_names
from daibiao.office.importing.layouts.parsers.named_steps import NamedSteps
from daibiao.office.importing.layouts.parsers.progress import ProgressRule
from daibiao.office.importing.layouts.parsers.second_state import SecondStateRule
from daibiao.office.importing.layouts.parsers.several_numbers import (
    SeveralNumbersRule,
)
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.parsers.withdrawals import ELSEWHERE, WithdrawalRule
from daibiao.office.importing.layouts.parsers.written_texts import WrittenTexts
from daibiao.office.parsing import cells
from daibiao.office.parsing.date_cells import (
    CONTINUED_FACT,
    TICKED,
    DateCellReader,
    is_historic_field,
)
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import NAME_COLUMNS_FACT, ImportLine, LineStanding
from daibiao.office.parsing.origins import FROM_TITLE, FROM_UPLOAD, WHOLE_CELL, ValueOrigin, assumed
from daibiao.office.parsing.remarks import ParsedRemark
from daibiao.office.parsing.schemas import UNSURE, ImportField, unsure_words
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.undated_steps import mark_step_done
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.values import first_of
from daibiao.office.parsing.words import plain_cell
from daibiao.records.catalogue import BY_CODE, EVENT_REGISTERS, REGISTERS

_A_YEARS_COLUMN = re.compile(r"(?:所属|项目|实施|立项|计划)?(?:年度|年份|年)")
_YEAR_IN_CELL = re.compile(r"((?:19|20)\d{2})年?(?:度)?(?:结转|转入|续建|跨年|遗留)?(?:项目)?")
_CARRIED = re.compile(
    r"((?:19|20)\d{2})年(?:度)?(?:(?:票决|立项|确定|民生实事)?(?:的)?项目[，,（(]?结转|(?:票决|立项|确定|定下?)的|(?:结转|跨年|续建)(?:的)?项目)"
)


_LAST_YEARS = re.compile(r"(?:去年|上年度?)(?:票决|立项|确定|定下?)的")

_RUNS_ON = re.compile(r"连[上续办开着]|接着[上办讲开]|为期|[两二三四五六七]天(?:一期|的?[班课])")

# by register code: the state field, and what proves that a matter is finished
_ENDS: dict[str, tuple[str, ChoiceEvidence]] = {
    register.code: (column.field, column.import_hints.inference)
    for register in REGISTERS
    for column in register.columns
    if column.import_hints.inference.final_values
}
MIN_ROWS = 20
MIN_FILLED_SHARE = 0.7
_FIELD = attrgetter("field")
_NOTHING = frozenset[str]()
_END_OF_MONTH = re.compile(r"月[底末]")
_BEFORE_END_OF_MONTH = re.compile(r"月(?:份|底|末)?(?:之|以)?前")
_FROM_LAST_YEAR = re.compile(
    r"(?:去年|上一?年度?)(?:结转|遗留|延续|转入|转来|未完|票决|定的|没[干做完])"
)
_YEAR = re.compile(r"((?:19|20)\d{2})年?")


# The year of a line whose table has no column for its day.


class RowYears:
    """Finds the year of an undated row, from a 年度 column or from its text."""

    def __init__(self, match: RegisterMatch, body: TableBody, year: int) -> None:
        headings = [h for h in match.rest if _A_YEARS_COLUMN.fullmatch(h.spellings[-1])]
        self.column = headings[0].column if len(headings) == 1 and not match.matrix else -1
        self.body, self.year = body, year

    def of(self, row: int) -> int | None:
        """Return the year in the 年度 column of a row (counted from 1), or None."""
        cells = self.body.rows[row - 1] if self.column >= 0 else ()
        match = (
            _YEAR_IN_CELL.fullmatch(str(cells[self.column]).removesuffix(".0")) if cells else None
        )
        return int(match[1]) if match else None

    def carried(self, row: int) -> int | None:
        """Return the year of a carried-over project (2024年票决项目，结转, 去年票决的), or None."""
        cells = [cell for cell in self.body.rows[row - 1] if isinstance(cell, str)]
        match = next(filter(None, map(_CARRIED.search, cells)), None)
        if match is None and any(map(_LAST_YEARS.search, cells)):
            return self.year - 1
        return int(match[1]) if match else None


# Running the row rules.


def merge_consecutive_days(days: tuple[Any, ...], row: Sequence[Any]) -> Span | tuple[Any, ...]:
    """Return consecutive days as one span if the row calls the event continuous; else `days`."""
    if not days or not all(isinstance(day, dt.date) for day in days):
        return days
    consecutive = all(b - a == dt.timedelta(1) for a, b in itertools.pairwise(days))
    if consecutive and any(_RUNS_ON.search(cell) for cell in row if isinstance(cell, str)):
        return Span(days[0], days[-1])
    return days


class RowRule(Protocol):
    """A rule that derives values from a row beyond its plainly mapped cells."""

    @property
    def applies(self) -> bool:
        """Whether the rule can affect any row of the table."""

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        """Update the parsed record `line` and its parse problems from the row's cells."""


class RowRules:
    """Runs a table's row rules, which derive missing values and flag doubtful ones."""

    def __init__(
        self, match: RegisterMatch, days: DateCellReader, body: TableBody, *, names_year: bool
    ) -> None:
        self.match, self.days = match, days
        self.second = SecondStateRule(match)
        self.steps = DatedStepRule(match, self.second.headings, days)
        self.participants = ParticipantsRule(match)
        parts: dict[str, RowRule] = {
            "several_numbers": SeveralNumbersRule(match),
            "second_state": self.second,
            "withdrawals": WithdrawalRule(match),
            "implied_choice": ImpliedChoiceRule(match),
            "dated_words": DatedWordsRule(match, body, days.guide.year),
            "counts_in_words": NarrativeRule(match, body),
            "progress": ProgressRule(match, body, days.guide.year),
            "dated_steps": self.steps,
            "event_kinds": EventKindRule(match),
            "participants": self.participants,
            "place_in_title": PlaceInTitleRule(match),
            "reception_hours": HoursBesideDayRule(match, body),
            "member_roles": MemberRoleRule(match),
            "unit_roles": UnitRoleRule(match),
            "mediating_deputies": MediatorRule(match),
            "between_sessions": SessionNumberRule(match),
        }
        self.active_rules = [p for name, p in parts.items() if p.applies and match.rules.use(name)]
        states = self.second.headings if self.second in self.active_rules else []
        self.named_steps = NamedSteps(match, states, body)
        self.written_texts = WrittenTexts(match)
        self.names, self.day = columns_of_names(match, body), match.kind.day
        self.state, proof = _ENDS.get(match.kind.code, ("", ChoiceEvidence()))
        self.over, self.ended, self.needs_its_day = (
            proof.final_values,
            proof.end_date_field,
            proof.requires_end_date,
        )
        self.lacks_one_state = self._lacks_one_state(body)
        self.has_end_dates = self.ended in match.columns or has_dated_outcomes(
            body, match, self.state
        )
        self.headcount_fields, self.not_held = (
            self._find_headcount_fields(body),
            CancellationRule(match, body),
        )
        self.may_be_cancelled = bool(
            self.headcount_fields or self.not_held.applies
        ) and match.rules.use("not_held")
        self.notice_rows: dict[str, int] = {}
        dates = [f for f in match.kind.fields if f.kind is Kind.DATE and f.name in match.columns]
        self.step_dates, dated = [f.name for f in dates if not is_due(f.heading)], bool(dates)
        self.step_dates = self.step_dates or [field.name for field in dates]
        alone = not dated and not match.matrix and not BY_CODE[match.kind.code].is_roll
        self.years = RowYears(match, body, days.guide.year)
        self.names_year = names_year and not match.matrix
        self.is_of_its_year = names_year and alone and not is_historic_field(self.day)

    @property
    def headings(self) -> list[ColumnHeading]:
        """The unmapped columns that the active row rules read."""
        states = self.second.read_from if self.second in self.active_rules else []
        steps = self.steps.headings if self.steps in self.active_rules else []
        people = self.participants.heading if self.participants in self.active_rules else None
        return [*states, *steps, *([people] if people else [])]

    def _lacks_one_state(self, body: TableBody) -> bool:
        """Whether exactly one row of a long table leaves the status column blank."""
        if self.state not in self.match.columns:
            return False
        column = body.column(self.match.columns[self.state])
        return len(column) >= MIN_ROWS and column.count("") + column.count(None) == 1

    def fill(
        self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw], section: Any
    ) -> None:
        if self.names:
            line.facts[NAME_COLUMNS_FACT] = self.names
        for part in self.active_rules:
            part.read(line, row, flaws)
        self.named_steps.read(line, row, flaws)
        self.written_texts.read(line, row, flaws)
        values = line.values
        if type(days := values.get(self.day)) is tuple:
            values.set(self.day, merge_consecutive_days(days, row), values.origin(self.day))
        asked = frozenset(map(_FIELD, flaws)) if flaws else _NOTHING
        if self.day not in line.values:
            self._fill_date(line, row, flaws, section)
        for name in line.facts.pop(TICKED, ()):
            mark_step_done(line, name, self.days.guide.year)
        ends = line.values.get(self.state) in self.over or (
            flaws and self._is_likely_finished(flaws, row)
        )
        if ends and self.ended not in line.values:
            self._fill_end_date(line, row, flaws, asked)
        elif self.lacks_one_state and self.state not in line.values and self.state not in asked:
            heading = self.match.headings[self.state].text.strip()
            line.repair("state_missing", f"没有写“{heading}”，先按还没有结果登记", field=self.state)

    def _fill_date(
        self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw], section_values: Any
    ) -> None:
        if self.day in self.match.columns:
            if all(flaw.field != self.day for flaw in flaws):
                flaws += self._handle_blank_date(line, row, section_values)
        elif self.day:
            self._infer_date(line)

    def _is_likely_finished(self, flaws: list[ValueFlaw], row: Sequence[Any]) -> bool:
        """Whether a status cell that was not understood suggests that the matter has ended."""
        field = self.match.kind.field(self.state)
        asked = [flaw for flaw in flaws if flaw.field == self.state]
        if any(flaw.likely in self.over for flaw in asked) and find_day_in_cell(
            self._state_text(row)
        ):
            return True  # 好了 2026/1/8
        notes = [flaw.note for flaw in asked]
        likely = unsure_words(field.choices) if field and field.choices and notes else {}
        return any(likely.get(plain_cell(note), "").rstrip(UNSURE) in self.over for note in notes)

    def _state_text(self, row: Sequence[Any]) -> str:
        place = self.match.columns.get(self.state, -1)
        return str(row[place]).replace("元月", "1月") if 0 <= place < len(row) else ""

    def read_date(
        self, line: ImportLine, field: ImportField, raw: Any, section: dict[str, Any]
    ) -> ValueFlaw | None:
        """Parse a date cell into the line and return any flaw; some fields accept a bare 2016年."""
        year = None
        if field.kind is Kind.DATE and not isinstance(raw, dt.date):
            if is_historic_field(field.name):
                year = _YEAR.fullmatch(cells.as_text(raw))
            elif isinstance(raw, str) and raw.endswith("年") and not is_due(field.heading):
                year = _YEAR.fullmatch(raw)  # as an export writes it
        if year is None:
            flaw = self.days.read(line, field, raw, section)
            month = line.values.get(field.name)
            due = field.kind is Kind.DATE and is_due(field.heading)
            text = cells.as_text(raw)
            # What took place at 10月底 has no exact day, and only a row's own day can say so.
            is_at_end = field.name != self.days.day and _END_OF_MONTH.search(text)
            by_its_end = due or is_at_end or _BEFORE_END_OF_MONTH.search(text)
            if isinstance(month, Month) and by_its_end:
                # 12月底前 is a day, and so is 限12月
                line.values.set(field.name, month.last, line.values.origin(field.name))
            return flaw
        line.values.set(field.name, YearOnly.of(int(year[1])), WHOLE_CELL)
        heading = self.match.headings[field.name].text.strip()
        line.repair("year_only", f"“{heading}”只写了{year[1]}年，只登记年份", field=field.name)
        return None

    def find_cancellations(self, line: ImportLine, row: Sequence[Any]) -> list[ParsedRemark]:
        """Return remarks that exclude a record: it was not held, or belongs to another register."""
        if ELSEWHERE in line.facts and (text := line.facts.pop(ELSEWHERE)):
            line.repair("elsewhere", f"写明“{text}”，不在这本台账里计数")
            return [ParsedRemark(text=text, standing=LineStanding.VOID)]
        if self.not_held.applies and (taken_back := self.not_held.of(line, row)):
            return taken_back
        nobody = self.headcount_fields and not any(
            name in line.values for name in self.headcount_fields
        )
        nobody = nobody and not any(ALL_DEPUTIES.fullmatch(str(cell)) for cell in row)
        return infer_cancellation(line, self.day) if nobody else []

    def _find_headcount_fields(self, body: TableBody) -> list[str]:
        """Return an event's headcount fields, if one of them is filled in most rows."""
        columns, fields = self.match.columns, self.match.kind.fields
        if self.match.kind.slug not in EVENT_REGISTERS or self.day not in columns:
            return []
        names = [f.name for f in fields if f.kind is Kind.NUMBER and f.name in columns]
        names = [name for name in names if name != "number"]  # 第4次 is given beforehand
        for name in names:
            filled = [raw not in ("", None) for _, raw in body.cells(columns[name])]
            if sum(filled) >= MIN_FILLED_SHARE * len(filled):
                return names
        return []

    def _infer_date(self, line: ImportLine) -> None:
        """Set a year-only date for a table without a date column, if one is stated or likely."""
        register, own = BY_CODE[self.match.kind.code], self.match.kind.field(self.day)
        lack = f"表里没有“{own.heading if own else ''}”"
        year = self.days.guide.year
        if (written := self.years.of(line.row) or self.years.carried(line.row)) is not None:
            line.facts[CONTINUED_FACT] = written < year
            self._set_year(line, written, WHOLE_CELL, f"{lack}，只记写明的年度")
            return
        is_matter = self.match.kind.slug not in EVENT_REGISTERS and bool(register.state)
        steps = (*register.import_hints.fallback_dates, *(self.step_dates if is_matter else ()))
        days = {name: day for name in steps if (day := first_of(line.values.get(name)))}
        first = min(days, key=lambda name: days[name], default="")
        takes_year = register.import_hints.use_workbook_year or is_matter
        is_stated = self.is_of_its_year or (self.names_year and (takes_year or bool(first)))
        if is_stated and (not first or days[first].year >= year):
            self._set_year(line, year, FROM_TITLE, f"{lack}，只记表名写明的年度")
        elif takes_year and (not first or days[first].year == year):
            self._set_year(line, year, FROM_UPLOAD, f"{lack}，各行只记作{year}年，不计入哪个月")
        elif first:
            sentence = f"{lack}，各行只记其他日期所在的年度，不计入哪个月"
            evidence = f"{register.column(first).heading}：{format_day(days[first])}"
            self._set_year(line, days[first].year, assumed(sentence, evidence), sentence)

    def _set_year(self, line: ImportLine, year: int, origin: ValueOrigin, notice: str) -> None:
        line.values.set(self.day, YearOnly.of(year), origin)
        # once for the whole table, however often it is walked
        if self.notice_rows.setdefault(notice, line.row) == line.row:
            line.repair("usual", notice, field=self.day)

    def _handle_blank_date(
        self, line: ImportLine, row: Sequence[Any], section: dict[str, Any]
    ) -> list[ValueFlaw]:
        """Fill a blank date of a carried-over entry (去年结转), or else return a flaw.

        The flaw suggests the month of the row's section or the date of its neighbours.
        """
        register = BY_CODE[self.match.kind.code]
        if is_opening(self.match, row):
            line.values.set(self.day, dt.date(self.days.guide.year, 1, 1), WHOLE_CELL)
            return []
        goes_on = register.state or register.import_hints.use_workbook_year
        if goes_on and (year := self.years.carried(line.row)) is not None:
            line.values.set(self.day, YearOnly.of(year), WHOLE_CELL)  # 2023年定的，今年6月收尾
            return []
        texts = (cell for cell in row if isinstance(cell, str)) if goes_on else ()
        if any(map(_FROM_LAST_YEAR.search, texts)):
            line.values.set(self.day, YearOnly.of(self.days.guide.year - 1), WHOLE_CELL)
            heading = self.match.headings[self.day].text.strip()
            words = f"“{heading}”没有填，写明是上年结转的，按上一年登记"
            line.repair("usual", words, field=self.day)
            return []
        month = section.get("_month")
        if month is None:
            return [self.days.add_line_context(line, ValueFlaw(self.day, "missing_date"))]
        likely = Month(month.year or self.days.guide.year, month.month)
        return [ValueFlaw(self.day, "missing_date", "", likely, f"这一行在{month.month}月的一段里")]

    def _fill_end_date(
        self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw], asked: Any
    ) -> None:
        """Set the end date from the status cell (已完成（7月7日）), or flag it if it is needed."""
        field = self.match.kind.field(self.ended)
        text = self._state_text(row)
        if field is not None and (day := find_day_in_cell(text)):
            if flaw := self.days.read(line, field, day, {}):
                flaws.append(flaw)
        elif self.needs_its_day and self.has_end_dates and self.ended not in asked:
            flaws.append(ValueFlaw(self.ended, "missing_date"))
