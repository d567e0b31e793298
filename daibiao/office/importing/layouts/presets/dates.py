"""Complete a table's dates: join their parts, add the year, or take them from meeting names."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts, dates
from daibiao.lib.cell_text import is_ditto
from daibiao.lib.date_tokens import MONTH, MONTH_NUMBER
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at, word_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.layouts.tables.row_kinds import total_kind
from daibiao.office.importing.layouts.tables.sections import split_day
from daibiao.office.parsing.date_cells import is_historic_field
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.spelling import plain
from daibiao.records.money.models.funds import is_carried_over

_YEAR = ("年", "年份", "年度")
_MONTH = ("月", "月份", "年月", "年月份", "年份月份", "月度", "所在月份")
_DAY = ("日", "号", "几号", "日子", "日期", "日份", "哪日", "哪天", "具体日", "几日")
_HEADING = "日期"
_A_YEAR = re.compile(r"(20\d{2})年?度?$")
_DAY_ALONE = ("日", "几号")  # 号 alone is a number
_OTHER_DAYS = ("日期", "时间")
_WITH_YEAR = lazy_re(rf"\s*(?:20)?(\d{{2}})\s*[年./-]\s*({MONTH_NUMBER})\s*月?\s*")
_OF_A_YEAR = re.compile(r"\s*(20\d\d)年")
SAMPLE_ROWS = 50
MAX_MONTH_LENGTH = 31
_INLINE_YEAR = -1

_YEARS = frozenset({"年", "年度", "年份", "所属年度"})
_YEAR_CELL = re.compile(r"(20\d\d)(?:\.0|年度?)?")
_WITHOUT_YEAR = lazy_re(rf"{MONTH}\d{{1,2}}")

MIN_DATES = 2
MIN_DATED_SHARE = 0.8

_ANY_DATE_HEADING = re.compile(r"(?:时间|日期|日子|哪天|何时|什么时候)")
_LATER = re.compile(r"期限|时限|截止|计划|答复|反馈|办结|落实|整改|交办|转交|完成|解决|回复|报告")
_A_MEETING = re.compile(r"会议?(?:上|期间)?$|大会|例会|会议|活动$|培训班?$|视察$|调研$|评议$")
MEETING_SAMPLE_ROWS = 200


# Dates split over year, month and day columns, or displayed without their year.


def join_days(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Join the columns 月 and 日 into one date column; a month is filled down."""
    places = _find_date_columns(header)
    if places is None:
        return sheet, _rename_day_column(header)
    if not _holds_days_of_month(sheet.rows[header.row + header.height : end], places[2]):
        return sheet, header
    year, month, day = places
    default_year = _year_in_parent_heading(header, month)
    rows = list(sheet.rows)
    above: dict[int, int | None] = {}
    for at in range(header.row + header.height, end):
        default_year = _section_year(rows[at]) or default_year
        above |= _read_year_and_month(rows[at], year, month)
        number = above.get(day) if _is_ditto_cell(rows[at], day) else _number(rows[at], day)
        above[day] = number
        if above.get(month) is None:
            continue
        if number is None and not _is_entry_of_a_month(rows[at], month, day):
            continue
        text = f"{above[month]}月" + ("" if number is None else f"{number}日")
        if (
            written := above.get(_INLINE_YEAR)
            or (above.get(year) if year is not None else default_year)
        ) is not None:
            text = f"{written}年{text}"
        rows[at] = [*rows[at]]
        rows[at][month], rows[at][day] = text, ""
    removed = {day, year}
    headings = tuple(
        ColumnHeading(month, _HEADING if default_year else h.parent or _HEADING)
        if h.column == month
        else h
        for h in header.headings
        if h.column not in removed
    )
    return replace(sheet, rows=rows), replace(header, headings=headings)


def _is_entry_of_a_month(row: Sequence[Any], month: int, day: int) -> bool:
    """Whether the row is a record with its month and an empty day, and no total or balance."""
    texts = [word_at(row, at) for at in range(day + 1, len(row)) if word_at(row, at)]
    has_only_month = _number(row, month) is not None and cell_at(row, day) in ("", None)
    is_summary = any(total_kind(text) or is_carried_over(text) for text in texts)
    return has_only_month and bool(texts) and not is_summary


def _read_year_and_month(row: Sequence[Any], year: int | None, month: int) -> dict[int, int | None]:
    """Return a row's year and month numbers by column index.

    A year written in the month cell (23年12) has the key `_INLINE_YEAR`.
    """
    numbers = {place: _number(row, place) for place in (year, month) if place is not None}
    written: dict[int, int | None] = {
        at: written for at, written in numbers.items() if written is not None
    }
    cell = cell_at(row, month)
    both = _WITH_YEAR.fullmatch(cell) if isinstance(cell, str) else None
    if both:
        return written | {month: int(both[2]), _INLINE_YEAR: 2000 + int(both[1])}
    return written | {_INLINE_YEAR: None} if month in written else written


def _section_year(row: Sequence[Any]) -> int | None:
    """Return the year of a section row such as 2022年结转, or None."""
    cells = [value for value in row if value not in ("", None)]
    match = _OF_A_YEAR.match(str(cells[0])) if len(cells) == 1 else None
    return int(match[1]) if match else None


def _year_in_parent_heading(header: TableHeader, month: int) -> int | None:
    parent = next((h.parent for h in header.headings if h.column == month), "")
    parsed = dates.read_text(parent).days if parent.strip().endswith(("年", "年度")) else ()
    match = _A_YEAR.match(parent.strip())
    return int(match[1]) if match else parsed[0].year if parsed else None  # 二〇二四年


def _rename_day_column(header: TableHeader) -> TableHeader:
    """Rename a lone 日 column to 日期; its months are in section rows."""
    if any(word in heading.text for heading in header.headings for word in _OTHER_DAYS):
        return header
    return replace(
        header,
        headings=tuple(
            replace(h, text=_HEADING) if plain(h.text) in _DAY_ALONE else h for h in header.headings
        ),
    )


def _find_date_columns(header: TableHeader) -> tuple[int | None, int, int] | None:
    """Return the (year or None, month, day) columns; None without adjacent month and day."""
    words = {heading.column: plain(heading.text) for heading in header.headings}
    for month, word in words.items():
        day = next((at for at in (month + 1, month - 1) if words.get(at) in _DAY), None)
        if word in _MONTH and day is not None:
            around = range(min(month, day) - 1, max(month, day) + 2)
            return next((at for at in around if words.get(at) in _YEAR), None), month, day
    return None


def _holds_days_of_month(rows: Sequence[Sequence[Any]], column: int) -> bool:
    """Whether most cells are day numbers (1–31); 日期 beside 月份 may hold full dates."""
    cells = [row[column] for row in rows if cell_at(row, column) not in ("", None)]
    filled = [value for value in cells if not is_ditto(str(value))]
    numbers = [_number([value], 0) for value in filled[:SAMPLE_ROWS]]
    days = sum(number is not None and 0 < number <= MAX_MONTH_LENGTH for number in numbers)
    return days * 2 >= len(numbers)


def _is_ditto_cell(row: Sequence[Any], column: int) -> bool:
    return column < len(row) and isinstance(row[column], str) and is_ditto(row[column])


def _number(row: Sequence[Any], index: int) -> int | None:
    raw = cell_at(row, index)
    if raw in ("", None):
        return None
    value = amounts.read_text(str(raw).removesuffix(".0").strip("年月份日号 ")).value
    return int(value) if value and value > 0 and value == int(value) else None


def use_displayed_dates(sheet: Sheet, match: RegisterMatch, year: int) -> Sheet:
    """Return the sheet with dates as displayed, where the stored value differs.

    A date shown without a year belongs to `year`, even if typed the next January. The stored year
    counts only if it is far from `year` or the field is historical.
    """
    if not sheet.shown:
        return sheet
    date_fields = {
        index: field.name
        for name, index in match.columns.items()
        if (field := match.kind.field(name)) and field.kind in (Kind.DATE, Kind.MONTH)
    }
    rows = list(sheet.rows)
    for (at, index), text in sheet.shown.items():
        if index not in date_fields or at >= len(rows) or index >= len(rows[at]):
            continue
        stored_year = getattr(rows[at][index], "year", None)
        if stored_year is not None and (
            is_historic_field(date_fields[index]) or abs(stored_year - year) > 1
        ):
            continue
        rows[at] = [*rows[at]]
        rows[at][index] = text
    return replace(sheet, rows=rows)


def add_years(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Prefix each row's first date (3月9日) with its 年度 cell; a year is filled down."""
    columns = [heading.column for heading in header.headings if plain(heading.text) in _YEARS]
    if len(columns) != 1:
        return sheet, header
    rows, year = list(sheet.rows), ""
    for at in range(header.row + header.height, min(end, len(rows))):
        text = str(cell_at(rows[at], columns[0])).strip()
        if text:
            year = match[1] if (match := _YEAR_CELL.fullmatch(text)) else ""
        if year and (first := _first_day(rows[at])) is not None:
            rows[at] = [*rows[at]]
            rows[at][first] = f"{year}年{rows[at][first].strip()}"
    return replace(sheet, rows=rows), header


def _first_day(row: Sequence[Any]) -> int | None:
    texts = ((at, cell.strip()) for at, cell in enumerate(row) if isinstance(cell, str))
    return next((at for at, text in texts if _WITHOUT_YEAR.match(text)), None)


# Extracts a row's only date from a meeting's name: 第2次主席团会议（3月14日）.


def extract_meeting_date(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Add a date column from meeting names (第2次会议（3月14日）) if the table has none."""
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + MEETING_SAMPLE_ROWS)]
    if any(_is_own_day(body, heading) for heading in header.headings):
        return sheet, header
    candidates = [heading for heading in header.headings if _holds_dated_meetings(body, heading)]
    if len(candidates) != 1:
        return sheet, header
    column, rows = candidates[0].column, list(sheet.rows)
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    for at in range(start, min(end, len(rows))):
        if day := _day_in(rows[at], column):
            rows[at] = [*rows[at], *[""] * (width - len(rows[at])), day]
        elif column < len(rows[at]) and is_ditto(str(rows[at][column])):
            rows[at] = [*rows[at], *[""] * (width - len(rows[at])), rows[at][column]]
    headings = (*header.headings, ColumnHeading(width, _HEADING))
    moved = (*header.moved, (width, column))
    return replace(sheet, rows=rows), replace(header, headings=headings, moved=moved)


def _is_own_day(body: Sequence[Sequence[Any]], heading: ColumnHeading) -> bool:
    """Whether the column may be the row's own date, not that of a later step."""
    if _LATER.search(heading.text):
        return False
    cells = [row[heading.column] for row in body if heading.column < len(row)]
    return bool(_ANY_DATE_HEADING.search(heading.text)) or any(map(is_date, cells))


def _holds_dated_meetings(body: Sequence[Sequence[Any]], heading: ColumnHeading) -> bool:
    cells = [row[heading.column] for row in body if heading.column < len(row)]
    filled = [cell for cell in cells if cell not in ("", None) and not is_ditto(str(cell))]
    days = sum(bool(_day_in([cell], 0)) for cell in filled)
    return days >= max(MIN_DATES, MIN_DATED_SHARE * len(filled)) and not _LATER.search(heading.text)


def _day_in(row: Sequence[Any], column: int) -> str:
    """Return the date beside a meeting's name in the cell, or ""."""
    text = cell_at(row, column)
    if not isinstance(text, str):
        return ""
    words, days = split_day(text)
    if not days or not words or not _A_MEETING.search(words) or not (days[0].month and days[0].day):
        return ""
    return days[0].in_words
