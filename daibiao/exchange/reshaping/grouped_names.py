"""Names under the hamlet where they live: 毛坳组：贾松林、邹胜利；磨石组：何家旺 are three."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib.names import read_names
from daibiao.lib.sheets import Sheet
from daibiao.lib.surnames import may_be_a_name

_HAMLET = r"[^：:，,、；;\s]{1,8}(?:组|队|屯|寨|湾|冲|村|社|片)"
_GROUP = re.compile(rf"({_HAMLET})[：:]\s*([^：:；;]+?)(?:[；;\n]\s*|$)")
_HAMLET_WITH_COUNT = re.compile(rf"({_HAMLET})[，,、]?\s*([来到去]了?\s*\d+户)")
SAMPLE_ROWS = 200
MIN_GROUPED_SHARE = 0.6


def ungroup_names(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """List grouped names one by one, each with its hamlet in brackets."""
    start = header.row + header.height
    for column in [heading.column for heading in header.headings]:
        body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
        cells = [row[column] for row in body if column < len(row) and row[column] not in ("", None)]
        if not cells or sum(map(_is_grouped, cells)) < MIN_GROUPED_SHARE * len(cells):
            continue
        rows = list(sheet.rows)
        for at in range(start, min(end, len(rows))):
            if column < len(rows[at]) and isinstance(rows[at][column], str):
                rows[at] = _replace_cell(rows[at], column, _ungroup_cell(rows[at][column]))
        sheet = replace(sheet, rows=rows)
    return sheet, header


def _is_grouped(raw: Any) -> bool:
    if not isinstance(raw, str) or not (groups := _GROUP.findall(raw)):
        return False
    names = [name.text for _, members in groups for name in read_names(members)]
    return not _GROUP.sub("", raw).strip() and all(map(may_be_a_name, names))


def _ungroup_cell(text: str) -> str:
    if _is_grouped(text):
        groups = _GROUP.findall(text)
        return "、".join(
            f"{n.text}（住{where}）" for where, members in groups for n in read_names(members)
        )
    if whole := _HAMLET_WITH_COUNT.fullmatch(text.strip()):
        return f"{whole[1]}（{whole[2]}）"
    return text


def _replace_cell(row: Sequence[Any], column: int, text: str) -> list[Any]:
    return [*row[:column], text, *row[column + 1 :]]
