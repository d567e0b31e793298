"""Read the headings of a sheet that a county asks with: its period, and the figure of an item."""

import re
from collections.abc import Iterator

from daibiao.figures.everyday import figure_with_own_name
from daibiao.lib.sheets import Sheet
from daibiao.papers.reports.reader.figure_search import match_figures
from daibiao.papers.reports.reader.tables.headings import figure_for_headings
from daibiao.papers.reports.reader.tables.time_headings import period_lines
from daibiao.text.prose.periods import NamedPeriod

HEADING_ROWS = 5
_NOT_COUNTED = re.compile(r"备注|说明|签|日期|合计|小计")


def times_above(sheet: Sheet) -> list[NamedPeriod]:
    """Return each time that the lines above a form name."""
    return [*period_lines(_lines_of(sheet))]


def _lines_of(sheet: Sheet) -> Iterator[str]:
    for row in sheet.rows[:HEADING_ROWS]:
        yield "\t".join(dict.fromkeys(text for cell in row if (text := str(cell).strip())))


def figure_of_item(name: str) -> str:
    """Return the code of the figure that an item's whole name describes, or ""."""
    if _NOT_COUNTED.search(name) and figure_with_own_name(name) is None:
        return ""
    match = match_figures(name)
    return match.figures[0].code if match.is_sure else figure_for_headings([name])[0]
