"""合计（天） and 合计（元） of one table: the unit says which of them is the sum of what."""

from __future__ import annotations

from dataclasses import replace

from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.spelling import plain

_SUMS = frozenset({"合计", "小计", "总计", "共计", "累计"})
_HEADING_BY_UNIT = {
    "天": "合计天数",
    "日": "合计天数",
    "元": "合计金额",
    "人": "合计人数",
    "人次": "合计人次",
}


def rename_totals_by_unit(sheet: Sheet, header: Header, _: int) -> tuple[Sheet, Header]:
    """Rename each 合计 after its unit, if the table has several units."""
    units = {heading.unit for heading in header.headings} - {""}
    if len(units) < 2:
        return sheet, header
    headings = tuple(
        replace(h, text=_HEADING_BY_UNIT[h.unit])
        if plain(h.text) in _SUMS and h.unit in _HEADING_BY_UNIT
        else h
        for h in header.headings
    )
    return sheet, replace(header, headings=headings)
