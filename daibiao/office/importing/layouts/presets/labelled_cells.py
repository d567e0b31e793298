"""Split cells that hold several "label：value" parts into a column for each label."""

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import TableHeader, is_known
from daibiao.office.parsing.headings import ColumnHeading

_LABEL = re.compile(r"(?:^|(?<=[\s；;，,。]))([㐀-鿿]{2,8})\s*[:：]\s*")
# 组　长： is as wide as 副组长： in the line below it
_WIDENED = re.compile(r"(?:(?<=[\s；;，,。])|^)([㐀-鿿](?:[ \u3000\xa0]+[㐀-鿿]){1,3})(?=\s*[:：])")
_NTH = re.compile(rf"[{ONE_TO_TEN}]+$")
SAMPLE_ROWS = 200
MIN_LABELLED_SHARE = 0.6
MIN_LABELS = 2


def split_labelled_cells(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Split cells such as 组长：张三；组员：李四 into new columns (`TableHeader.moved`)."""
    start = header.row + header.height
    for heading in header.headings:
        body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
        cells = [row[heading.column] for row in body if heading.column < len(row)]
        labels = _labels([raw for raw in cells if raw not in ("", None)])
        if labels:
            sheet, header = _split_column(sheet, header, end, heading, labels)
    return sheet, header


def unpad_labels(text: str) -> str:
    """Return the text without the spaces that pad the characters of its labels."""
    return _WIDENED.sub(lambda label: remove_spaces(label[1]), text)


def _labels(cells: Sequence[Any]) -> list[str]:
    """Return the labels (组长, 组员) in a column's cells, in order; [] unless most have several.

    A single such cell may be the signature line below the table.
    """
    pairs_of_each = [dict(_pairs(raw)) if isinstance(raw, str) else {} for raw in cells]
    several = sum(len(pairs) >= MIN_LABELS for pairs in pairs_of_each)
    if several < max(MIN_LABELS, MIN_LABELLED_SHARE * len(cells)):
        return []
    labels = dict.fromkeys(label for pairs in pairs_of_each for label in pairs)
    if len({_NTH.sub("", label) for label in labels}) < len(labels):
        return []  # 议题一 and 议题二 are items of one list
    return list(labels) if all(map(is_known, labels)) else []


def _pairs(text: str) -> list[tuple[str, str]]:
    text = unpad_labels(text)
    labels = list(_LABEL.finditer(text))
    ends = [match.start() for match in labels[1:]] + [len(text)]
    if not labels or text[: labels[0].start()].strip():
        return []
    return [
        (match[1], text[match.end() : stop].strip(" \n；;，,。"))
        for match, stop in zip(labels, ends, strict=True)
    ]


def _split_column(
    sheet: Sheet, header: TableHeader, end: int, heading: ColumnHeading, labels: list[str]
) -> tuple[Sheet, TableHeader]:
    start, column = header.row + header.height, heading.column
    rows: list[list[Any]] = list(sheet.rows)
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    for at in range(start, min(end, len(rows))):
        cell = cell_at(rows[at], column)
        pairs = dict(_pairs(cell)) if isinstance(cell, str) else {}
        if pairs:
            row = [*rows[at], *[""] * (width - len(rows[at]))]
            row[column] = ""
            rows[at] = [*row, *(pairs.get(label, "") for label in labels)]
    new = [ColumnHeading(width + i, label) for i, label in enumerate(labels)]
    remaining = (h for h in header.headings if h is not heading)
    moved = (*header.moved, *((h.column, column) for h in new))
    return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)
