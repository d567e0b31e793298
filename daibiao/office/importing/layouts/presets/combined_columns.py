"""Split columns that hold two values in each cell."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.names import read_names
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.lib.surnames import may_be_names
from daibiao.office.importing.layouts.tables.headers import TableHeader, is_known
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading, headings_in
from daibiao.office.parsing.schemas import REMARK, register_schemas
from daibiao.office.parsing.spelling import plain

_SEPARATORS = ("\n", "，", ",", "；", ";", "/", "／", " ", "、", "＋", "+")
_ORDINAL = re.compile(r"[（(]?(?:\d{1,2}|[一二三四五六七八九十])[.．、)）](?!\d)|[①-⑳]")
_PADDED = re.compile(r"[一-鿿]\s+[一-鿿]\s")
_DONE_OF_TOTAL_HEADING = re.compile(
    r"([^/／]*(?:落实|完成|办结|做)[^/／]*)[/／](?:总数|总|全部|应.{1,4}|计划.{0,2})"
)
_FRACTION = re.compile(r"\s*(\d+)\s*[/／]\s*\d+\s*")
_SIDE_NOTES = frozenset({"事由", "原因", "理由", "职务"})
_SLASH = re.compile(r"[/／]")
_NUMBERS = re.compile(r"\d+(?:\s*[/／]\s*\d+)+")
_BRACKETED_GROUPS = re.compile(r".*(人数|人次)[（(]([一-鿿]{2,4}(?:[+＋/／、][一-鿿]{2,4})+)[)）]")
_BETWEEN_PARTS = re.compile(r"[+＋/／、]")
_BY_GROUP = re.compile(r"[一-鿿]{2,6}\d+[人名位](?:[、，,；;\s][一-鿿]{2,6}\d+[人名位])+")
MIN_CELLS = 3
MAX_PARTS = 4
SAMPLE_ROWS = 200
MIN_PAIRED_SHARE = 0.8

_PREFIX = re.compile(r"\s*([㐀-鿿]{2,8})\s*[:：]\s*(?=\S)")
_HEADING = "类型"
_KIND_HEADING = re.compile("类|形式|方式|性质")
MIN_PREFIXED_SHARE = 0.8
MIN_PREFIXED_CELLS = 4
MAX_KINDS = 10


def split_combined_columns(
    sheet: Sheet, header: TableHeader, end: int
) -> tuple[Sheet, TableHeader]:
    """Split columns whose heading names several things; new columns go on the right."""
    start = header.row + header.height
    for heading in header.headings:
        words = headings_in(heading.text)
        if not words and not _DONE_OF_TOTAL_HEADING.fullmatch(heading.text.strip()):
            words = _split_numeric_heading(
                heading, sheet.rows[start : min(end, start + SAMPLE_ROWS)]
            )
        if not words and (done := _DONE_OF_TOTAL_HEADING.fullmatch(heading.text.strip())):
            sheet, header = _keep_numerator(sheet, header, end, heading, done[1])
        words = words or _split_bracketed_heading(heading)
        words = words or _split_text_heading(
            heading, sheet.rows[start : min(end, start + SAMPLE_ROWS)]
        )
        if not words:
            continue
        separator = _find_separator(
            _texts(sheet.rows[start : min(end, start + SAMPLE_ROWS)], heading), len(words)
        )
        if separator:
            sheet, header = _split_column(sheet, header, end, heading, words, separator)
        elif {
            plain(word) for word in words[1:]
        } <= REMARK | _SIDE_NOTES:  # 进展情况、说明 is the first
            named = replace(heading, text=words[0])
            new_headings = tuple(named if h is heading else h for h in header.headings)
            header = replace(header, headings=new_headings)
    return sheet, header


def _split_numeric_heading(heading: ColumnHeading, rows: Sequence[Sequence[Any]]) -> list[str]:
    """Return the parts of an unknown heading whose cells match them: 派票/收票 with 65/63."""
    words = [word for word in map(str.strip, _SLASH.split(heading.text)) if word]
    texts = _texts(rows, heading) if 1 < len(words) <= MAX_PARTS else []
    pairs = sum(bool(_NUMBERS.fullmatch(text)) for text in texts)
    alike = sum(len(_SLASH.split(text)) == len(words) for text in texts)
    return (
        words
        if len(texts) >= MIN_CELLS and min(pairs, alike) >= MIN_PAIRED_SHARE * len(texts)
        else []
    )


def _split_text_heading(heading: ColumnHeading, rows: Sequence[Sequence[Any]]) -> list[str]:
    """Return the parts of a partly known heading whose cells match them: 领款人/因何事."""
    words = [word for word in map(str.strip, _SLASH.split(heading.text)) if word]
    if not 1 < len(words) <= MAX_PARTS or not any(map(is_known, words)):
        return []
    texts = _texts(rows, heading)
    alike = sum(len(list(filter(str.strip, _SLASH.split(text)))) == len(words) for text in texts)
    return words if len(texts) >= MIN_CELLS and alike >= MIN_PAIRED_SHARE * len(texts) else []


def _split_bracketed_heading(heading: ColumnHeading) -> list[str]:
    """Return a heading for each group in 听课人数（代表+群众）."""
    match = _BRACKETED_GROUPS.fullmatch(heading.text.strip())
    parts = _BETWEEN_PARTS.split(match[2]) if match else []
    return [f"{part.strip()}{match[1]}" for part in parts if part.strip()] if match else []


def _keep_numerator(
    sheet: Sheet, header: TableHeader, end: int, heading: ColumnHeading, text: str
) -> tuple[Sheet, TableHeader]:
    """Return sheet and header with a column's fractions (done/total) cut to their numerators."""
    rows, column = list(sheet.rows), heading.column
    for at in range(header.row + header.height, min(end, len(rows))):
        cell = cell_at(rows[at], column)
        if isinstance(cell, str) and (parts := _FRACTION.fullmatch(cell)):
            rows[at] = [*rows[at]]
            rows[at][column] = int(parts[1])
    new_headings = tuple(replace(h, text=text) if h is heading else h for h in header.headings)
    return replace(sheet, rows=rows), replace(header, headings=new_headings)


def _texts(rows: Sequence[Sequence[Any]], heading: ColumnHeading) -> list[str]:
    cells = (row[heading.column] for row in rows if heading.column < len(row))
    return [cell.strip() for cell in cells if isinstance(cell, str) and cell.strip()]


def _find_separator(texts: Sequence[str], parts: int) -> str:
    """Return the separator that splits most cells into `parts`, or "".

    Numbered items such as 1. 听取报告 are never split.
    """
    if sum(_ORDINAL.match(text) is not None for text in texts) * 2 > len(texts):
        return ""
    if sum(map(bool, map(_BY_GROUP.fullmatch, texts))) * 2 > len(texts):
        return ""  # 代表22人、村民48人 under 参训对象及人数
    if sum(map(_are_several_people, texts)) * 2 > len(texts):
        return ""  # 周国相病假、李勇事假 under 请假人员及事由
    if any(map(_PADDED.match, texts)):
        return ""  # a space that pads a name parts nothing
    for separator in _SEPARATORS:
        if texts and sum(
            text.count(separator) >= parts - 1 for text in texts
        ) >= MIN_PAIRED_SHARE * len(texts):
            return separator
    return ""


def _are_several_people(text: str) -> bool:
    names = [name.text for name in read_names(text)]
    return len(names) > 1 and may_be_names(names)


def _split_column(
    sheet: Sheet,
    header: TableHeader,
    end: int,
    heading: ColumnHeading,
    words: list[str],
    separator: str,
) -> tuple[Sheet, TableHeader]:
    start, column = header.row + header.height, heading.column
    rows = list(sheet.rows)
    width = max(map(len, rows[start:end]), default=0)
    width = max(width, *(h.column + 1 for h in header.headings))
    for at in range(start, min(end, len(rows))):
        cell = cell_at(rows[at], column)
        if isinstance(cell, str) and separator in cell.strip():
            first, *others = cell.strip().split(separator, len(words) - 1)
            row = [*rows[at], *[""] * (width - len(rows[at]))]
            row[column] = first
            rows[at] = [*row, *(other.strip() for other in others)]
    new = [ColumnHeading(width + i, word, heading.parent) for i, word in enumerate(words[1:])]
    first_one = replace(heading, text=words[0])
    headings = (first_one if h is heading else h for h in header.headings)
    moved = (*header.moved, *((h.column, column) for h in new))
    return replace(sheet, rows=rows), replace(header, headings=(*headings, *new), moved=moved)


# Cells with a kind before the title: 走访慰问：看望五保户.


def split_kind_prefix(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Move a type prefix (走访慰问：看望五保户) to a new column, unless a type column exists."""
    if any(_KIND_HEADING.search(heading.text) for heading in header.headings):
        return sheet, header
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    for heading in header.headings:
        if _have_kind_prefixes([row[heading.column] for row in body if heading.column < len(row)]):
            return _split_prefixed_column(sheet, header, end, heading)
    return sheet, header


def _have_kind_prefixes(cells: Sequence[Any]) -> bool:
    filled = [raw for raw in cells if raw not in ("", None)]
    prefixes = [match[1] for raw in filled if (match := _PREFIX.match(str(raw)))]
    words = set(prefixes)
    if (
        len(prefixes) < max(MIN_PREFIXED_CELLS, MIN_PREFIXED_SHARE * len(filled))
        or not 1 < len(words) <= MAX_KINDS
    ):
        return False
    return sum(map(_is_kind, words)) > MIN_PREFIXED_SHARE * len(words) - 1


@cache
def _is_kind(word: str) -> bool:
    """Whether the word is an option of any register's `kind` field, such as 走访慰问."""
    return any(
        match_choice_codes(field.choices, word)
        for kind in register_schemas()
        for field in kind.fields
        if field.kind is Kind.CHOICE and field.name == "kind"
    )


def _split_prefixed_column(
    sheet: Sheet, header: TableHeader, end: int, heading: ColumnHeading
) -> tuple[Sheet, TableHeader]:
    start, column = header.row + header.height, heading.column
    rows: list[list[Any]] = list(sheet.rows)
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    for at in range(start, min(end, len(rows))):
        cell = cell_at(rows[at], column)
        if isinstance(cell, str) and (match := _PREFIX.match(cell)):
            row = [*rows[at], *[""] * (width - len(rows[at]))]
            row[column] = cell[match.end() :]
            rows[at] = [*row, remove_spaces(match[1])]
    headings = (*header.headings, ColumnHeading(width, _HEADING))
    return replace(sheet, rows=rows), replace(
        header, headings=headings, moved=(*header.moved, (width, column))
    )
