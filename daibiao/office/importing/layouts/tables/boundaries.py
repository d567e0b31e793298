"""Find where the tables of a sheet begin and end, one under another or side by side."""

import itertools
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.layouts.tables.header_by_shape import heads_numbered_lines
from daibiao.office.importing.layouts.tables.headers import (
    MAX_HEADER_ROW,
    TableHeader,
    is_header,
    is_known,
    read_header,
)
from daibiao.office.importing.layouts.tables.row_kinds import RowClassifier
from daibiao.office.importing.layouts.tables.second_line import text_of
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import EQUIPMENT
from daibiao.office.parsing.spelling import plain

SAMPLE_ROWS = 5

MAX_BLOCKS = 4
MAX_HEADING_LENGTH = 14
MIN_ENTRIES = 3
MIN_MATCHING_SHARE = 0.8
ROWS_ABOVE = 40
PAIR_SIZE = 2
_A_LABEL = re.compile(r"[:：]\s*\S")
_FIGURE = re.compile(r"\d")
_A_YEAR = re.compile(r"(?:20\d\d|二[〇○零][一二三四五六七八九〇○零]{2})\s*年度?")
_MONTH_AND_DAY = ["月", "日"]  # a year stands over both
_DIRECTIONS = {
    "支出": re.compile(r"支出|报账|报销|开支|花销|付款"),
    "收入": re.compile(r"收入|来款|进账|拨款|到账"),
}
_SUMS = frozenset({"金额", "数额", "额度", "合计金额"})


# Rows of a form that look like a table's header.


def is_inside_form(rows: Sequence[Sequence[Any]], header: TableHeader) -> bool:
    """Whether the apparent header is a row of a form, like the labelled rows below it.

    A form leaves gaps between labels, while headings are adjacent. If values fill the gaps, the
    rows above must look the same. 挂牌 beside a date is a label and its value.
    """
    columns = [heading.column for heading in header.headings]
    start = header.row + header.height
    below = rows[start : start + SAMPLE_ROWS]
    around = [*itertools.takewhile(lambda row: not is_header(row) or _has_gaps(row), below)]
    if columns[-1] - columns[0] + 1 == len(columns):
        if not _alternates(header):
            return False
        around += rows[max(0, header.row - SAMPLE_ROWS) : header.row]
    filled = [row for row in around if any(value not in ("", None) for value in row)]
    if has_day := any(is_date(cell) for c, cell in enumerate(rows[header.row]) if c in columns):
        filled = [row for row in filled if sum(value not in ("", None) for value in row) > 1]
    labels = sum(
        (is_known(row[0]) or (has_day and _is_equipment(row[0])))
        and (not is_known(_second(row)) or _has_gaps(row))
        for row in filled
    )
    return labels > (not has_day) and labels * 2 > len(filled)


def _is_equipment(raw: Any) -> bool:
    """Whether the cell names equipment (桌椅), which is a label in a home's form."""
    return isinstance(raw, str) and plain(raw) in EQUIPMENT


def _has_gaps(row: Sequence[Any]) -> bool:
    """Whether an empty cell follows each filled one, as in a form that nobody has filled in yet."""
    filled = [column for column, value in enumerate(row) if value not in ("", None)]
    return len(filled) > 1 and all(b - a > 1 for a, b in itertools.pairwise(filled))


def _alternates(header: TableHeader) -> bool:
    """Whether a header row reads like label, value, label, value, as a form's row does."""
    known = [is_known(heading.text) for heading in header.headings]
    return known[0] and sum(known[1::2]) * 2 <= len(known[1::2])  # 产业 is a value and a heading


def _second(row: Sequence[Any]) -> Any:
    return next((value for value in row[1:] if value not in ("", None)), "")


# Table boundaries.


def find_headers(rows: Sequence[Sequence[Any]]) -> list[TableHeader]:
    """Return the header of each table in the rows, skipping repeats of the one above."""
    headers: list[TableHeader] = []
    skip = -1
    for at, row in enumerate(rows):
        if at <= skip:
            continue
        if not (is_header(row) or (not headers and heads_numbered_lines(rows, at))):
            continue
        if headers and RowClassifier(headers[-1]).repeats(row):
            skip = at + headers[-1].height - 1
            continue
        if headers and (
            _is_first_line(headers[-1], row, at) or _continues_table(headers[-1], rows, at)
        ):
            continue
        header = read_header(rows, at - 1 if _has_groups_over(rows, at) else at)
        header = with_dates_above(header, rows)
        if is_inside_form(rows, header):
            continue
        headers.append(header)
        skip = at + header.height - 1
    return headers


def with_dates_above(header: TableHeader, rows: Sequence[Sequence[Any]]) -> TableHeader:
    """Return the header with a row of dates above it as the parents of its event columns."""
    over = rows[header.row - 1] if header.row else ()
    days = {c: value for c, value in enumerate(over) if value not in ("", None) and is_date(value)}
    words = [value for c, value in enumerate(over) if value not in ("", None) and c not in days]
    if len(days) < MIN_ENTRIES or len(words) > 1:
        return header
    headings = (
        replace(h, parent=text_of(days[h.column])) if h.column in days and not h.parent else h
        for h in header.headings
    )
    return replace(header, headings=tuple(headings))


def _has_groups_over(rows: Sequence[Sequence[Any]], at: int) -> bool:
    """Whether the row above `at` is the upper half of a two-row header, filling its gaps."""
    over, row = (rows[at - 1], rows[at]) if at else ((), rows[at])
    above = {c for c, value in enumerate(over) if value not in ("", None)}
    below = {c for c, value in enumerate(row) if value not in ("", None)}
    if len(above) < PAIR_SIZE or not above - below or not above & below:
        return False
    heads = [over[c] for c in above if c not in below or not is_date(over[c])]  # rounds by days
    if any(isinstance(head, str) and _A_LABEL.search(head) for head in heads):
        return False  # 填报单位：… and 记录：… stand over the table, not over its columns
    return _are_words(heads) and max(above - below) <= max(below) + 1


def _is_first_line(above: TableHeader, row: Sequence[Any], at: int) -> bool:
    """Whether a header-like row right under a fully known header is data (组长, 社区)."""
    words = [heading.text for heading in above.headings]
    cells = [value for value in row if value not in ("", None)]
    is_below = at == above.row + above.height and PAIR_SIZE < len(words) >= len(cells)
    return is_below and all(map(is_known, words)) and not all(map(is_known, cells))


def _continues_table(above: TableHeader, rows: Sequence[Sequence[Any]], at: int) -> bool:
    """Whether a row of known words (办结, 满意) is data, repeating cells of the rows above."""
    body = rows[max(above.row + above.height, at - ROWS_ABOVE) : at]
    filled = [(c, value) for c, value in enumerate(rows[at]) if value not in ("", None)]
    again = sum(any(c < len(row) and row[c] == value for row in body) for c, value in filled)
    return again >= PAIR_SIZE


def end_of(rows: Sequence[Sequence[Any]], headers: list[TableHeader], i: int) -> int:
    """Return the end of table `i`: the first title row above the next header."""
    if i + 1 == len(headers):
        return len(rows)
    end = headers[i + 1].row
    while end > headers[i].row + headers[i].height:
        filled = [value for value in rows[end - 1] if value not in ("", None)]
        is_title = all(
            isinstance(value, str) for value in filled
        )  # 接待制度 and its day are a line
        if len(filled) > PAIR_SIZE or not is_title:
            break
        end -= 1
    return end


def split_blocks(header: TableHeader, rows: Sequence[Sequence[Any]] = ()) -> list[TableHeader]:
    """Return the headers of side-by-side tables: 序号 姓名 签名 | 序号 姓名 签名.

    A caption above each, such as 收入 or 支出, becomes the parent of its headings.
    """
    words = [plain(heading.text) for heading in header.headings]
    for times in range(MAX_BLOCKS, 1, -1):
        width, rest = divmod(len(words), times)
        if not rest and width > 1 and words == words[:width] * times:
            parts = [header.headings[i * width : (i + 1) * width] for i in range(times)]
            return _with_captions(header, parts, rows)
    if sides := _split_income_and_expense(header, rows):
        return sides
    begins = [at for at, word in enumerate(words) if word == words[0]]
    parts = [header.headings[a:b] for a, b in itertools.pairwise([*begins, len(words)])]
    named = _with_captions(header, parts, rows)  # 日期 来源 金额 | 日期 用途 金额 凭证
    is_parted = len(parts) > 1 and all(len(part) >= MIN_ENTRIES for part in parts)
    return named if is_parted and all(part.headings[0].parent for part in named) else [header]


def _split_income_and_expense(
    header: TableHeader, rows: Sequence[Sequence[Any]]
) -> list[TableHeader]:
    """Return two headers if income and expense stand side by side (收入方, 支出方), else []."""
    at = header.row if any(h.parent for h in header.headings) else header.row - 1
    over = {c: str(v) for c, v in enumerate(rows[at] if 0 <= at < len(rows) else ()) if v}
    ways = [way for text in over.values() for way in _directions(text)]
    first, second = [*over, 0, 0][:2]
    if sorted(ways) != sorted(_DIRECTIONS) or len(over) != PAIR_SIZE:
        return []
    parts = [[h for h in header.headings if (h.column >= second) is late] for late in (False, True)]
    if first != header.headings[0].column or any(len(part) < MIN_ENTRIES for part in parts):
        return []
    return [
        replace(header, headings=tuple(replace(h, parent=way) for h in part))
        for way, part in zip(ways, parts, strict=True)
    ]


def _with_captions(
    header: TableHeader, parts: Sequence[tuple[ColumnHeading, ...]], rows: Sequence[Sequence[Any]]
) -> list[TableHeader]:
    over = _captions_above(rows, header.row, [part[0].column for part in parts])
    return [
        replace(header, headings=tuple(replace(h, parent=name or h.parent) for h in part))
        for part, name in zip(parts, over, strict=True)
    ]


def stacked_ranges(rows: Sequence[Sequence[Any]]) -> list[tuple[int, int]]:
    """Return the row ranges of stacked blocks with the same first-column labels.

    Without such repeats, all rows are one range.
    """
    labels = {
        at: plain(str(row[0]))
        for at, row in enumerate(rows)
        if row and row[0] not in ("", None) and sum(v not in ("", None) for v in row) > 1
    }
    first = next(iter(labels.values()), "")
    begins = [at for at, label in labels.items() if label == first]
    blocks = [[label for at, label in labels.items() if at >= begin] for begin in begins]
    height = len(labels) // len(begins) if begins else 0
    if (
        len(begins) < PAIR_SIZE
        or height < MIN_ENTRIES
        or any(block[:height] != blocks[0][:height] for block in blocks)
    ):
        return [(0, len(rows))]
    starts = [_start_with_title(rows, at) for at in begins]
    return list(zip(starts, [*starts[1:], len(rows)], strict=True))


def _start_with_title(rows: Sequence[Sequence[Any]], at: int) -> int:
    """Return row index `at`, moved up past the single-cell title rows directly above it."""
    while at > 0 and sum(value not in ("", None) for value in rows[at - 1]) == 1:
        at -= 1
    return at


def infer_money_direction(header: TableHeader, title: str, subtitle: str = "") -> TableHeader:
    """Mark a bare 金额 as income or expense from the title (支出明细); `subtitle` comes first."""
    named = _directions(subtitle) or ([] if "收支" in title else _directions(title))
    if len(named) != 1:
        return header
    headings = (
        replace(h, parent=named[0]) if plain(h.text) in _SUMS and not h.parent else h
        for h in header.headings
    )
    return replace(header, headings=tuple(headings))


def _directions(text: str) -> list[str]:
    return [word for word, pattern in _DIRECTIONS.items() if pattern.search(text)]


def _captions_above(rows: Sequence[Sequence[Any]], below: int, columns: list[int]) -> list[str]:
    """Return the caption above each side-by-side table; all "" unless each has exactly one."""
    row = rows[below - 1] if 0 < below <= len(rows) else ()
    names = {column: str(value) for column, value in enumerate(row) if value not in ("", None)}
    return [names[column] for column in columns] if [*names] == columns else [""] * len(columns)


def likely_header(rows: Sequence[Sequence[Any]]) -> TableHeader | None:
    """Return the first widest row of distinct short words above data, or None.

    This finds the exports of other systems, whose headings may all be unknown.
    """
    widest = 0
    for at, row in enumerate(rows[:MAX_HEADER_ROW]):
        filled = [value for value in row if value not in ("", None)]
        words = filled[1:] if filled and _A_YEAR.fullmatch(str(filled[0]).strip()) else filled
        if len(filled) > max(widest, MIN_ENTRIES - 1) and _are_words(words):
            # a month or a village may stand between, in a line of its own
            under = (cells for cells in _filled(rows, at + 1) if len(cells) > 1)
            below = next((cells for cells in under if cells != _MONTH_AND_DAY), [])
            if len(below) * 2 >= len(filled) and not _are_words(below):
                return read_header(rows, at)
        widest = max(widest, len(filled))
    return None


def diary_header(rows: Sequence[Sequence[Any]]) -> TableHeader | None:
    """Return the header of a two-column diary of dates and events (时间, 什么事), or None."""
    for at, row in enumerate(rows[:MAX_HEADER_ROW]):
        filled = [value for value in row if value not in ("", None)]
        if len(filled) != PAIR_SIZE or not _are_words(filled) or not all(map(is_known, filled)):
            continue
        below = list(_filled(rows, at + 1))
        dated = [len(cells) == PAIR_SIZE and is_date(cells[0]) for cells in below]
        if sum(dated) >= MIN_ENTRIES and sum(dated) >= MIN_MATCHING_SHARE * len(below):
            return read_header(rows, at)
    return None


def list_header(rows: Sequence[Sequence[Any]]) -> TableHeader | None:
    """Return a header with known headings above a first column of distinct names, or None."""
    for at, row in enumerate(rows[:MAX_HEADER_ROW]):
        filled = [value for value in row if value not in ("", None)]
        if len(filled) < PAIR_SIZE:
            continue
        known = sum(map(is_known, filled))
        if (
            row[0] in ("", None)
            or not _are_words(filled)
            or not is_known(filled[0])
            or known < PAIR_SIZE
        ):
            return None
        names = [str(cells[0]).strip() for cells in _filled(rows, at + 1)]
        is_list = len({*names}) == len(names) > 0
        return read_header(rows, at) if is_list and not any(map(is_known, names)) else None
    return None


def _filled(rows: Sequence[Sequence[Any]], start: int) -> Iterator[list[Any]]:
    for row in rows[start:]:
        if cells := [value for value in row if value not in ("", None)]:
            yield cells


def _are_words(cells: list[Any]) -> bool:
    if not all(isinstance(cell, str) for cell in cells):
        return False
    words = {plain(cell) for cell in cells}
    short = all(len(word) <= MAX_HEADING_LENGTH and not _FIGURE.search(word) for word in words)
    return short and len(words) == len(cells)
