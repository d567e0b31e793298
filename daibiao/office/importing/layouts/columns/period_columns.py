"""Split columns that repeat for each period: two rounds of votes, or a date for each year."""

import itertools
import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib import dates
from daibiao.lib.date_tokens import ANY_MONTH, DAY_WITHOUT_YEAR
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.layouts.tables.time_headings import text_after_period
from daibiao.office.importing.layouts.tables.title_dates import day_in
from daibiao.office.parsing.cells import as_text
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.spelling import plain

_YEAR = re.compile(r"(20\d{2})年")
_PERIOD = lazy_re(
    rf"20\d{{2}}年|{DAY_WITHOUT_YEAR}|{ANY_MONTH}|季度|[上下]半年|"
    r"第[一二三四五六\d]+[轮次批期回]|[首初复][评次轮测]"
)
_DAY = "日期"
MIN_BLOCKS = 2
MIN_DATED_SHARE = 0.8
SAMPLE_ROWS = 400
_HOUSEHOLD_HEADING = re.compile(r"户主|农户|联系户")  # their days are visits


def is_dated(match: RegisterMatch | None) -> bool:
    return match is not None and not match.matrix and bool(match.kind.day)


def split_timed_blocks(
    header: TableHeader, rows: Sequence[Sequence[Any]], end: int
) -> list[TableHeader]:
    """Split a header whose columns repeat per round or year into one header for each.

    The fullest comes first. Columns that do not repeat are in every header.
    """
    body = rows[header.row + header.height : min(end, header.row + SAMPLE_ROWS)]
    groups = _group_by_round(header.headings) or _group_by_year(header.headings, body)
    if len(groups) < MIN_BLOCKS:
        return [header]
    within = {heading.column for _, group in groups for heading in group}
    shared = [heading for heading in header.headings if heading.column not in within]
    parts = [
        replace(
            header,
            headings=tuple(sorted([*shared, *group], key=lambda heading: heading.column)),
            time=time,
            own=tuple(heading.column for heading in group),
            apart=frozenset(within - {heading.column for heading in group}),
        )
        for time, group in groups
    ]
    return sorted(parts, key=lambda part: -sum(has_value_in(row, part.own) for row in body))


def _group_by_round(headings: Sequence[ColumnHeading]) -> list[tuple[str, list[ColumnHeading]]]:
    """Return (period, columns) for each repeat of the same columns under 第一轮, 2024年 etc."""
    runs = [
        (parent, [replace(h, parent="") for h in group])
        for parent, group in itertools.groupby(headings, lambda h: h.parent)
    ]
    timed = [
        (parent, group)
        for parent, group in runs
        if _PERIOD.search(parent) and len(group) >= MIN_BLOCKS
    ]
    words = [{plain(heading.text) for heading in group} for _, group in timed]
    most = max(words, key=len, default=set())
    same = all(group <= most for group in words) and len({parent for parent, _ in timed}) == len(
        timed
    )
    return timed if same else []


def _group_by_year(
    headings: Sequence[ColumnHeading], body: Sequence[Sequence[Any]]
) -> list[tuple[str, list[ColumnHeading]]]:
    """Return (period, [date column]) for columns of dates or check marks headed by a period.

    For example 2024年 and 2025年, or 第一次 and 第二次. Empty if the table has none.
    """
    times = [(h, done) for h in headings if (done := text_after_period(h.text)) is not None]
    cells = [[as_text(row[h.column]) for row in body if h.column < len(row)] for h, _ in times]
    texts = [text for column in cells for text in column if text]
    days = [text for text in texts if re.search(r"\d", text)]
    if len({done for _, done in times}) != 1 or any(
        _HOUSEHOLD_HEADING.search(h.text) for h in headings
    ):
        return []
    dated = sum(bool(dates.read(text).days) for text in days) >= MIN_DATED_SHARE * len(days)
    if not texts or not (dated if days else all(map(parse_yes_no, texts))):
        return []
    return [(h.text, [replace(h, text=_DAY, parent="")]) for h, _ in times]


def has_value_in(row: Sequence[Any], columns: Iterable[int]) -> bool:
    """Whether the row fills any of the columns."""
    return any(cell_at(row, column) not in ("", None) for column in columns)


def parse_block_time(header: TableHeader, matched: RegisterMatch, year: int) -> dict[str, Any]:
    """Return the field values, year and date, that the period over a block of columns gives."""
    values: dict[str, Any] = {}
    if match := _YEAR.search(f"{header.time.strip().removesuffix('年')}年"):
        values["_year"] = year = int(match[1])
    day = matched.kind.day
    if day and day not in matched.columns and (when := day_in(header.time, year)):
        values[day] = when
    return values
