"""Recognises summary tables, which hold totals but no individual records."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib.date_tokens import ANY_MONTH, QUARTER
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.rows import cell_at
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.models.jobs import ONLY_TOTALS
from daibiao.records.catalogue import EVENT_REGISTERS

TOTALS = (
    f"{ONLY_TOTALS}，没有一条一条的记录，没有读入；请导入原来的登记表。"
    "找不到登记表的，写报告时可把数直接填进文中，定稿时写明来源"
)
_HOW_OFTEN = re.compile(r"(?:次数|场次|天数|场数)$")
_MONTH = lazy_re(f"{ANY_MONTH}份?|{QUARTER}")
_COUNT_HEADING = re.compile(r".+(?:[（(](?:次|件|条|场|天|户次?|人次)[)）]|次数|件数|户次|天数)$")
_PLACE = re.compile(r"[^\d\s]{1,12}(?:村|社区|居委会|之家|联络站|小组|选区|片区|[镇乡所站办])")
_NUMBERS = frozenset({"件数", "条数", "次数", "场次", "人数", "户数", "数量", "合计"})
_SERIAL = frozenset({"序号", "编号", "备注"})
SAMPLE_ROWS = 60
MIN_ENTRIES = 3
MIN_NUMBER_SHARE = 0.8


def is_summary_table(rows: Sequence[Sequence[Any]]) -> bool:
    """Whether the rows only give totals by month, by deputy or by village."""
    sample = rows[:SAMPLE_ROWS]
    if _adds_up_by_person(sample) or _adds_up_by_place(sample):
        return True
    for at, row in enumerate(sample):
        months = [column for column, value in enumerate(row) if _is_month(value)]
        if len(months) >= MIN_ENTRIES:
            below = [
                value for line in sample[at + 1 :] for value in line[months[0] : months[-1] + 1]
            ]
            return _are_numbers(below)
    month_rows = [row for row in sample if row and _is_month(row[0])]
    return len(month_rows) >= MIN_ENTRIES and _are_numbers(
        [value for row in month_rows for value in row[1:]]
    )


def is_event_tally(match: RegisterMatch) -> bool:
    """Whether a table says how often events took place, instead of listing them by date."""
    if match.kind.slug not in EVENT_REGISTERS or match.matrix or match.kind.day in match.columns:
        return False
    return any(_HOW_OFTEN.search(heading.spellings[-1]) for heading in match.unknown_headings)


def _adds_up_by_person(sample: Sequence[Sequence[Any]]) -> bool:
    for at, row in enumerate(sample):
        count_columns = [
            c for c, value in enumerate(row) if _COUNT_HEADING.match(str(value).strip())
        ]
        if len(count_columns) >= MIN_ENTRIES:
            below = sample[at + 1 :]
            named = [
                any(may_be_a_name(str(v).strip()) for v in line[: count_columns[0]])
                for line in below
            ]
            numbers = [line[c] for line in below for c in count_columns if c < len(line)]
            return sum(named) * 2 > len(named) and _are_numbers(numbers)
    return False


def _adds_up_by_place(sample: Sequence[Sequence[Any]]) -> bool:
    for at, row in enumerate(sample):
        heads = {c: str(value).strip() for c, value in enumerate(row) if value not in ("", None)}
        count_columns = [
            c for c, text in heads.items() if text in _NUMBERS or _COUNT_HEADING.match(text)
        ]
        others = [c for c, text in heads.items() if c not in count_columns and text not in _SERIAL]
        if count_columns and len(others) > 1:
            others = [c for c in others if not _is_numeric_column(sample[at + 1 :], c)]
        if count_columns and len(others) == 1:
            below = [line for line in sample[at + 1 :] if len(line) > max(heads)]
            places = [line for line in below if _PLACE.fullmatch(str(line[others[0]]).strip())]
            numbers = [line[column] for line in places for column in count_columns]
            return len(places) >= MIN_ENTRIES and _are_numbers(numbers)
    return False


def _is_numeric_column(below: Sequence[Sequence[Any]], column: int) -> bool:
    cells = [row[column] for row in below if cell_at(row, column) not in ("", None)]
    return bool(cells) and all(isinstance(value, int | float) for value in cells)


def _is_month(value: Any) -> bool:
    return isinstance(value, str) and bool(_MONTH.fullmatch(value.strip()))


def _are_numbers(cells: list[Any]) -> bool:
    values = [value for value in cells if value not in ("", None)]
    numbers = sum(isinstance(value, int | float) for value in values)
    return numbers >= MIN_ENTRIES and numbers >= MIN_NUMBER_SHARE * len(values)
