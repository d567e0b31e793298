"""Parse a table's date cells, inferring missing years and reporting flaws."""

import datetime as dt
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.lib.cell_text import is_nothing
from daibiao.lib.date_ranges import Month, Span, YearOnly
from daibiao.lib.date_text import format_day
from daibiao.lib.date_tokens import (
    DATE_CHARACTERS,
    ENGLISH_MONTH,
    MONTH_NUMBER,
    RANGE_MARK,
    DateForms,
)
from daibiao.lib.dates import ParsedDates, PartialDate
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing import cells
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.deadlines import resolve_deadline
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.values import first_of
from daibiao.office.parsing.whole_cells import is_qualified
from daibiao.office.parsing.years import (
    YearGuide,
    infer_following_year,
    to_calendar_date,
    to_date_or_month,
)

_DAY_ALONE = re.compile(r"^(\d{1,2})\s*[日号]?$")
_DAYS_ALONE = re.compile(
    rf"^\d{{1,2}}\s*[日号]?\s*(?:{RANGE_MARK}|[、，,/和])+\s*\d{{1,2}}\s*[日号]$"
)
# Excel saves 1975-10 to a CSV file as Oct-75.
_SAVED_FORM = rf"(?P<month>{ENGLISH_MONTH})-(?P<year>\d\d)"
_SAVED_MONTH = DateForms(_SAVED_FORM)
_HISTORIC_MONTH = DateForms(
    rf"['’]?(?P<year>\d\d)\s*[.年/、-]\s*(?P<month>{MONTH_NUMBER})月?(?:生|出生)?", _SAVED_FORM
)
MAX_YEARS_BACK = 30
MAX_YEARS_AHEAD = 15
MAX_AGE = 105
FIRST_HISTORIC_YEAR = 1949
CONTINUED_FACT = "goes_on"  # line fact: begun in an earlier year, with this year's progress
TICKED = "ticked"  # line fact: date fields that have only a tick
MAX_TICK_LENGTH = 4
MAX_ACTION_LENGTH = 8
_ACTION = re.compile(r"[一-鿿]{3,8}")
_INFORMED = re.compile(r"(?:说|讲|告诉|通知|打过?电话)过?了?$")
_NOT_DONE = re.compile(r"[未没不待无]")
_MONTH = lazy_re(MONTH_NUMBER)
_TIME_SUFFIX = re.compile(r"(?:时间|日期|日)$")
_ACTION_AND_DATE = re.compile(
    r"([一-鿿]{1,6})[:：，,]?\s*((?:\d{4}[年./-]|去年|今年)?(?:\d{1,2}[月./]|元月)\d{1,2}[日号]?)"
)  # 电话回复1.20, 回了，元月20号
_NOT_YET = re.compile(
    r"^\s*(?:还(?:挂|用|在)[着用挂]?|(?:[还尚暂]?[未没]|[^\d，。；]{0,5}[，,]?[还尚][未没]|待(?!定)|正?在)\S{0,8}|[^\d]{0,6}(?:施工|实施|建设|办理)中)\s*$"
)  # 未答复 under 答复时间
_DEADLINE = lazy_re(
    r"(?:要求|必?须|需|应|限|拟|计划|预计|定于|争取|力争|将|打算|准备)(?!已)[^已了]*(?:前|底|内|[报交办完成复落])"
    rf"|(?:拟|计划|预计|争取|力争|打算)[于在]?(?:[今明]年)?\d[{DATE_CHARACTERS}]*(?:份|初|[上中下]旬)?"
)  # 要求2月底前报 under 落实情况报告时间
_OPEN_ENDED = re.compile(r"长期|持续|常年|常态|随时|立行立改|即知即改|[立马随即]即|马上|尽快")
_HISTORIC_FIELDS = frozenset(
    {"birth", "started_on", "since", "opened_on", "bought_on", "founded_on"}
)
_LONG_AGO = re.compile(r"换届|连任|[上前本]一?届|一直|原来|原有|早就|老早|建[站家成]时")
_PREVIOUS_YEAR_FIELDS = frozenset(
    {"collected_on"}
)  # projects are collected before the year that votes


@dataclass
class DateCellReader:
    """Reads one table's dates; `day` is the field of a line's main date.

    `column` yields all cells of a field, for resolving ambiguous ones.
    """

    day: str
    guide: YearGuide
    column: Callable[[str], Iterator[Any]] = lambda _: iter(())
    likely: dict[int, dt.date] = field(default_factory=dict)
    whole: dict[Any, dt.date] = field(default_factory=dict)  # cache of cells with a year
    bare: dict[Any, PartialDate] = field(default_factory=dict)  # cache of cells without one
    orders: dict[str, bool | None] = field(default_factory=dict)  # is 1/8/2021 in January here?

    def read(
        self, line: ImportLine, column: ImportField, raw: Any, section: dict[str, Any]
    ) -> ValueFlaw | None:
        """Store a cell's date in the line; return its flaw, or None."""
        flaws: list[ValueFlaw] = []
        if not section and raw in self.whole and self.again(line, column.name, raw, flaws):
            return flaws[0] if flaws else None
        if self._is_deadline(column, raw):
            return ValueFlaw(column.name, "still_to_come", raw)
        return self._parse_uncached(line, column, raw, section)

    def _parse_uncached(
        self, line: ImportLine, column: ImportField, raw: Any, section: dict[str, Any]
    ) -> ValueFlaw | None:
        if flaw := self._day_or_year_flaw(column.name, raw):
            return flaw
        written = self._parse_cell(column.name, raw, section)
        if not written.days or written.days[0].month is None:
            return self._handle_non_date(line, column, raw, written)
        if written.impossible or written.turned:
            return self._impossible_date_flaw(line, column, raw, written, section)
        value = as_value(written, self._year(line, column.name, written.days[0], section))
        if value is None:
            return None
        if column.kind is Kind.MONTH and isinstance(value, Month):
            value = value.as_span() or value
        if flaw := self._implausible_date_flaw(column, raw, value):
            return flaw
        is_plain = not is_qualified(written.rest)
        line.values.set(column.name, value, WHOLE_CELL if is_plain else part_of(str(raw)))
        flaw = self._find_flaw(line, column, raw, written, section)
        if flaw is None and is_plain and isinstance(value, dt.date) and self._is_near(value.year):
            if written.days[0].year:
                self.whole[raw] = value
            elif not section and not written.unclear:
                self.bare[raw] = written.days[0]
        return flaw

    def _day_or_year_flaw(self, name: str, raw: Any) -> ValueFlaw | None:
        """Return a flaw for Nov-25, which is 25 November or, as Excel saves it, November 2025."""
        saved = _SAVED_MONTH.fullmatch(raw.strip()) if isinstance(raw, str) else None
        if saved is None or is_historic_field(name):
            return None
        month = Month(saved.year or 0, saved.month or 0)
        is_near = abs(month.year - self.guide.year) <= 1
        return ValueFlaw(name, "day_or_year", raw, month if is_near else None)

    def _is_near(self, year: int) -> bool:
        """Whether any field may have a date of that year."""
        return self.guide.year - MAX_YEARS_BACK <= year <= self.guide.year + MAX_YEARS_AHEAD

    def _implausible_date_flaw(self, column: ImportField, raw: Any, value: Any) -> ValueFlaw | None:
        day = first_of(value)
        if day is None or self._is_near(day.year):
            return None
        is_birth = column.name.endswith("birth")
        earliest = self.guide.year - MAX_AGE if is_birth else FIRST_HISTORIC_YEAR
        if is_historic_field(column.name) and earliest <= day.year <= self.guide.year:
            return None
        flaw = ValueFlaw(
            column.name, "implausible_date", raw if type(raw) is str else format_day(day)
        )
        typed = (day - dates.EPOCH).days  # 2025 in a date cell shows as 17 July 1905
        if column.kind is Kind.DATE and FIRST_HISTORIC_YEAR <= typed <= self.guide.year:
            flaw.likely = YearOnly.of(typed)
        return flaw

    def _is_deadline(self, column: ImportField, raw: Any) -> bool:
        """Return whether an action's date cell holds a deadline, meaning that it is not done."""
        own = column.name == self.day or column.kind is not Kind.DATE or is_due(column.heading)
        return (
            not own and isinstance(raw, str) and _DEADLINE.fullmatch(raw.strip("。 ")) is not None
        )

    def learn(self, name: str, raw: Any) -> None:
        """Cache a cell in advance if it holds one unambiguous day."""
        if raw in self.whole or raw in self.bare or self._day_or_year_flaw(name, raw):
            return
        written = self._parse_cell(name, raw, {})
        if len(written.days) != 1 or written.impossible or written.turned or written.unclear:
            return
        day = written.days[0]
        if day.month is None or day.day is None or is_qualified(written.rest):
            return
        if not day.year:
            self.bare[raw] = day
        elif self._is_near(day.year) and (whole := to_calendar_date(day, day.year)):
            self.whole[raw] = whole

    def again(self, line: ImportLine, name: str, raw: Any, flaws: list[ValueFlaw]) -> bool:
        """Store a cached cell's date in the line; return False if it is not cached.

        Only for lines whose section does not set a month.
        """
        day = self.whole.get(raw)
        if day is None and (bare := self.bare.get(raw)) is not None:
            day = to_calendar_date(bare, self._year(line, name, bare, {}))
        elif day is not None and name == self.day and day.year != self.guide.year:
            flaws += filter(None, [self.typo(line, raw, day)])
        if day is not None:
            line.values.set(name, day, WHOLE_CELL)
        return day is not None

    def _impossible_date_flaw(
        self,
        line: ImportLine,
        column: ImportField,
        raw: Any,
        written: ParsedDates,
        section: dict[str, Any],
    ) -> ValueFlaw:
        """Return the flaw, suggesting the month's end for 9月31日 and the neighbours' month for
        13月6日.
        """
        note, day = cells.as_text(raw), written.days[0]
        if written.turned:
            return ValueFlaw(column.name, "day_or_month", note)
        if is_historic_field(column.name) and not day.year:
            return ValueFlaw(
                column.name, "impossible_date", note
            )  # the import's year is no guess here
        if (month := day.month) and 1 <= month <= dates.MONTHS:
            last = Month(self._year(line, column.name, day._replace(day=1), section), month).last
            return ValueFlaw(
                column.name, "impossible_date", note, last, f"{month}月最后一天是{last.day}日"
            )
        return self.add_line_context(line, ValueFlaw(column.name, "impossible_date", note))

    def add_line_context(self, line: ImportLine, flaw: ValueFlaw) -> ValueFlaw:
        """For the line's main date, add the month of the adjacent rows as the flaw's suggestion."""
        near = self.guide.near(line.row - 1) if flaw.field == self.day else None
        if near is not None:
            flaw.likely, flaw.why = near
        return flaw

    def _parse_cell(self, name: str, raw: Any, section: dict[str, Any]) -> ParsedDates:
        if (month := section.get("_month")) and (alone := _DAY_ALONE.match(cells.as_text(raw))):
            return ParsedDates((PartialDate(month.year, month.month, int(alone[1])),))
        if month and month.month and isinstance(raw, str) and _DAYS_ALONE.match(raw.strip()):
            year = f"{month.year}年" if month.year else ""
            raw = f"{year}{month.month}月{raw.strip()}"  # 15日—16日 below 4月份
        born = _HISTORIC_MONTH.fullmatch(str(raw).strip()) if is_historic_field(name) else None
        if born and born.year:  # 71.9 of a birth
            past_year = born.year - 100 if born.year > self.guide.year else born.year
            return ParsedDates((PartialDate(past_year, born.month),))
        written = dates.read(raw)
        if (
            not written.days
            and isinstance(raw, str)
            and (match := _ACTION_AND_DATE.fullmatch(raw.strip()))
        ):
            written = replace(dates.read_text(match[2]), rest=match[1])
        return self._resolve_day_month_order(name, written) if written.turned else written

    def _resolve_day_month_order(self, name: str, written: ParsedDates) -> ParsedDates:
        """Decide the order of day and month in 1/8/2021 from the column's other cells."""
        if name not in self.orders:
            orders = {
                dates.month_first(cell) for cell in self.column(name) if isinstance(cell, str)
            }
            orders.discard(None)
            self.orders[name] = orders.pop() if len(orders) == 1 else None
        order = self.orders[name]
        if order is None:
            return written
        return replace(written, turned=False) if order else dates.day_first(written)

    def _find_flaw(
        self,
        line: ImportLine,
        column: ImportField,
        raw: Any,
        written: ParsedDates,
        section: dict[str, Any],
    ) -> ValueFlaw | None:
        name = column.name
        value, year = line.values[name], written.days[0].year
        own = name == self.day and isinstance(value, dt.date) and year
        own = own and year != section.get("_year")  # 上年度转来 stands over it
        if own and (typo := self.typo(line, raw, value)):
            return typo
        if not written.unclear:
            return None
        text, first = cells.as_text(raw), written.days[0]
        if first.day is not None:
            return ValueFlaw(name, "date_as_number", text, value, "两种读法都在同一个月里")
        if first.month != 1:  # there is no month 20
            return None
        if column.kind is Kind.MONTH and is_historic_field(name):
            line.values.set(name, str(year), WHOLE_CELL)
            line.values.set(name, Month(year or 0, 10), part_of(text))  # a sheet drops the last 0
            return None
        return ValueFlaw(name, "date_as_number", text)

    def typo(self, line: ImportLine, raw: Any, day: dt.date) -> ValueFlaw | None:
        """Return a flaw if the main date's year differs from its neighbours', else None."""
        likely = self.guide.typo(day, line.row - 1)
        if likely is None or (
            self.day in _PREVIOUS_YEAR_FIELDS and self.guide.begins(line.row - 1)
        ):
            return None
        self.likely[line.row - 1] = likely
        note = cells.as_text(raw) if isinstance(raw, str) else format_day(day)
        return ValueFlaw(self.day, "year_typo", note, likely, f"上下各行都是{likely.year}年")

    def _handle_non_date(
        self, line: ImportLine, column: ImportField, raw: Any, written: ParsedDates
    ) -> ValueFlaw | None:
        if is_nothing(str(raw)) or _NOT_YET.match(str(raw)):
            return None
        if not (written.rest or written.days):
            return self._unread_flaw(column, raw)
        if end := resolve_deadline(column.heading, cells.as_text(raw), line.values):
            line.values.set(column.name, end, WHOLE_CELL)
        elif _is_tick(column, cells.as_text(raw)):
            line.facts[TICKED] = (*line.facts.get(TICKED, ()), column.name)
        elif column.kind is Kind.MONTH:
            year = written.days[0].year if written.days and is_historic_field(column.name) else None
            text = str(year or self._month(column, cells.as_text(raw)))  # 1972年生
            line.values.set(column.name, text, WHOLE_CELL)
        elif len(written.rest) > 1:
            if _OPEN_ENDED.search(str(raw)) or _begins_long_ago(column, str(raw)):
                return ValueFlaw(column.name, "no_fixed_day", cells.as_text(raw))
            return self.add_line_context(
                line, ValueFlaw(column.name, "unreadable_date", cells.as_text(raw))
            )
        else:
            return self._unread_flaw(column, raw)
        return None

    def _unread_flaw(self, column: ImportField, raw: Any) -> ValueFlaw | None:
        """Mark a filled cell that gives no day; a line's own day is asked about as missing."""
        if column.name == self.day or cells.says_nothing(raw):
            return None
        return ValueFlaw(column.name, "not_read", cells.as_text(raw))

    def _month(self, column: ImportField, text: str) -> str:
        """Read 1 under 计划月份 as January of the workbook's year; a birth gets no default year."""
        is_month = _MONTH.fullmatch(text) and not is_historic_field(column.name)
        return f"{self.guide.year}-{int(text):02}" if is_month else text

    def _year(self, line: ImportLine, name: str, day: PartialDate, section: dict[str, Any]) -> int:
        if day.year:
            return day.year
        if name == self.day:
            written = getattr(section.get("_month"), "year", None) or section.get("_year")
            return int(written) if written else self.guide.first(day, line.row - 1)
        if is_historic_field(name) or not self.day or line.facts.get(CONTINUED_FACT):
            return self.guide.year
        first = line.values.get(self.day)
        first = first.first if isinstance(first, Month | Span) else first
        first = self.likely.get(line.row - 1, first)
        return infer_following_year(
            day, first if isinstance(first, dt.date) else None, self.guide.year
        )


def _begins_long_ago(column: ImportField, text: str) -> bool:
    """Return whether a start date only means "long ago": 2021年换届 under 任职时间."""
    return (
        column.name in _HISTORIC_FIELDS
        and column.kind is Kind.DATE
        and bool(_LONG_AGO.search(text))
    )


def _is_tick(column: ImportField, text: str) -> bool:
    """Return whether a date cell only confirms the action: √, 已面商, or 见 under 见面没有."""
    if column.kind is Kind.MONTH or len(text) > MAX_ACTION_LENGTH or _NOT_DONE.search(text):
        return False
    if column.publishes or is_qualified(text):
        return False
    actions = (_TIME_SUFFIX.sub("", word) for word in column.words)
    if _ACTION.fullmatch(text) and any(
        len(action) > 1 and text.endswith(action) for action in actions
    ):
        return True  # 微信回复 under 反馈情况
    if _INFORMED.search(text) and any(
        "告知" in action or "反馈" in action for action in column.words
    ):
        return True  # 当面说了
    if len(text) > MAX_TICK_LENGTH:
        return False
    return parse_yes_no(text) is True or any(word.startswith(text) for word in column.words)


@cache
def is_historic_field(name: str) -> bool:
    """Return whether the field's dates may be years back, like a birth or taking office."""
    return name.rsplit("__", 1)[-1] in _HISTORIC_FIELDS


def as_value(written: ParsedDates, year: int) -> Any:
    """Return a date, a month, a span, a tuple of dates, or None if the date does not exist."""
    if len(written.days) == 1:
        return to_date_or_month(written.days[0], year)
    whens = [to_date_or_month(day, day.year or year) for day in written.days]
    first, last = whens[0], whens[-1]
    if first is None:
        return first
    if written.span and isinstance(first, dt.date) and isinstance(last, dt.date):
        if last < first:
            last = to_calendar_date(PartialDate(None, last.month, last.day), last.year + 1) or last
        return Span(first, last)
    days = tuple(day for day in whens if isinstance(day, dt.date))
    return days if len(days) == len(whens) else first
