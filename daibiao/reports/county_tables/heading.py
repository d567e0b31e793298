"""Read what stands above a county's form: the time that it asks about, and who fills it in."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.lib.sheets import Sheet, Workbook
from daibiao.reports.county_tables.grid import column_letters

HEADING_ROWS = 5
_YEAR = re.compile("(?<![0-9〔—-])(20[0-9]{2})年(?![—至-]|[0-9]{1,2}月[0-9])")
_PARTS = {"上半年": "h1", "一季度": "q1", "二季度": "q2", "三季度": "q3", "四季度": "q4"}
_IS_TITLE = re.compile("表|情况|统计|台账|数据")
_UNFILLED_OFFICE = re.compile(r"(填[报表]单位(?:[（(]盖?章[）)])?[：:])([\s_＿]{2,}|\s*$)")


def time_in_title(workbook: Workbook) -> tuple[int | None, str]:
    """Return the year of the first title, if it names exactly one, and the key of its span."""
    for sheet in (sheet for sheet in workbook if not sheet.hidden):
        for row in sheet.rows[:HEADING_ROWS]:
            texts = {str(cell).strip() for cell in row} - {""}
            if len(texts) == 1 and _IS_TITLE.search(title := texts.pop()) and "：" not in title:
                years = {*_YEAR.findall(title)}
                part = next((key for word, key in _PARTS.items() if word in title), "")
                if years or part:
                    return int(years.pop()) if len(years) == 1 else None, part
    return None, ""


def office_cells(sheet: Sheet, office: str) -> Iterator[tuple[str, str]]:
    """Yield the place and new text of each 填报单位： that nothing follows yet."""
    for number, row in enumerate(sheet.rows[:HEADING_ROWS], 1):
        for column, cell in enumerate(row):
            match = _UNFILLED_OFFICE.search(cell) if isinstance(cell, str) else None
            beside = str(row[column + 1]).strip() if column + 1 < len(row) else ""
            if match and (not beside or "：" in beside or match.end() < len(match.string)):
                text = f"{match.string[: match.end(1)]}{office}　　{match.string[match.end() :]}"
                yield f"{column_letters(column)}{number}", text.rstrip()
