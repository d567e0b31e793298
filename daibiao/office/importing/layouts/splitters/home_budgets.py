"""Reads the column 活动经费 of a table of homes as each home's budget for the year."""

import re

from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.equipment_lists import HOMES, ReaddressedLines
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.parsing.lines import ImportPage

BUDGETS = "G42"
PURPOSE = "代表之家活动经费"
_HEADING = re.compile(
    r"(?:(20\d\d)年度?|年度?|全年)?(?:活动|工作)经费(?:预算)?(?:[（(]万?元[）)])?"
)


def build_budget_page(page: ImportPage, matched: RegisterMatch) -> ImportPage | None:
    """Return the yearly budgets parsed from a table of homes with a budget column, or None."""
    homes = page.source
    if matched.kind.code != HOMES or matched.matrix or not isinstance(homes, TableParser):
        return None
    for heading in matched.rest:
        if found := _HEADING.fullmatch(remove_spaces(heading.text)):
            break
    else:
        return None
    homes.unmapped.read_elsewhere([heading])
    page.unread = homes.unmapped.unread
    rows, places = [], []
    for line in homes:
        amount = cell_at(homes.sheet.rows[line.row - 1], heading.column)
        if amount not in ("", None) and not is_nothing(str(amount)):
            year = found[1] or line.stated_year or homes.workbook.year
            rows.append([f"{year}年", str(line.values.get("name", "")), PURPOSE, amount])
            places.append((line.row, heading.column))
    headings = {"approved_on": "批准时间", "home": "预算单位", "purpose": "预算项目"}
    headings["amount"] = heading.text  # it may name the unit
    table = build_table(BUDGETS, headings, rows, homes.sheet.name, homes.workbook)
    return ImportPage(
        homes.sheet.name,
        BUDGETS,
        f"“{heading.text.strip()}”是各家一年的经费，登记到“{table.match.kind.name}”",
        layout=LOG,
        headings=headings,
        source=ReaddressedLines(table, places),
    )
