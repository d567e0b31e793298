"""Lines of labels and values in a form, which look like the headings of a table."""

from __future__ import annotations

import itertools
from collections.abc import Sequence
from typing import Any

from daibiao.exchange.tables.fitting import is_date
from daibiao.exchange.tables.headers import Header, is_header, is_known
from daibiao.reading.schemas import EQUIPMENT
from daibiao.reading.spelling import plain

SAMPLE_ROWS = 5


def is_inside_form(rows: Sequence[Sequence[Any]], header: Header) -> bool:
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


def _alternates(header: Header) -> bool:
    """Label, value, label, value: the first is a heading, every second is none."""
    known = [is_known(heading.text) for heading in header.headings]
    return known[0] and sum(known[1::2]) * 2 <= len(known[1::2])  # 产业 is a value and a heading


def _second(row: Sequence[Any]) -> Any:
    return next((value for value in row[1:] if value not in ("", None)), "")
