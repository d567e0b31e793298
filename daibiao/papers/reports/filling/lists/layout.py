"""Detect a form table's layout: continuation pages, a merged side label, and its money unit."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.filling.lists.titles import title_among
from daibiao.papers.reports.reader.tables.list_shapes import ListShape
from daibiao.text.documents.blanks import is_spare_row

_NEXT_PAGE = lazy_re(r"续|第\s*\d+\s*页")
_FILLED_LABEL = lazy_re(r"(?![^：:]{0,4}(?:注|说明)[：:])[^：:]{1,12}[：:]\s*[^\s_][^：:]*")
_MONEY_UNIT = lazy_re(r"单位\s*[：:][^：:]{0,12}?(万?元)")


def continues(shape: ListShape, last_page: ListShape, text: str) -> bool:
    """Return whether a table is the next page of a list, and no list of its own.

    A next page has the same headings, and no other title or line such as 单位：柳湾村 above it.
    """
    if shape.is_typed or last_page.is_typed or shape.headings != last_page.headings:
        return False
    between = [line.strip() for line in text[last_page.end : shape.start].split("\n")]
    new = [line for line in reversed(between) if line and line not in last_page.above]
    title = title_among(new)
    has_own_title = title and not _NEXT_PAGE.search(title)
    return not (has_own_title or any(map(_FILLED_LABEL.fullmatch, new)))


def without_side_label(shape: ListShape, joins: Mapping[int, str]) -> tuple[ListShape, str]:
    """Return (the table as empty rows, its label) if a label is merged down its first column.

    Any other shape is returned as it is, with "". `joins` are the merged cells by their offsets.
    """
    label, *others = (cell.text for cell in shape.rows[0])
    is_merged = shape.spare_below and all(
        joins.get(row[0].start) == "up" for row in shape.spare_below
    )
    if not (is_merged and len(shape.rows) == 1 and is_spare_row(["", *others])):
        return shape, ""
    rows = (*shape.rows, *shape.spare_below)
    return replace(shape, rows=rows, spare_below=(), is_typed=False), label


def money_unit_above(lines: Sequence[str]) -> str:
    """Return the money unit (万元 or 元) that the nearest line above a table states, or ""."""
    matches = (_MONEY_UNIT.search(line) for line in lines)
    return next((match[1] for match in matches if match), "")
