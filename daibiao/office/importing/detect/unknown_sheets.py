"""Explains why a sheet or table was not recognised, and names the nearest registers."""

import re

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.detect.scoring.matching import RegisterChoice, choose
from daibiao.office.importing.detect.totals import TOTALS, is_summary_table
from daibiao.office.importing.layouts.tables.first_rows import top_of
from daibiao.office.importing.layouts.tables.headers import MAX_HEADER_ROW, read_header
from daibiao.office.importing.layouts.tables.region import TableRegion
from daibiao.office.importing.layouts.tables.titles import title_text
from daibiao.office.parsing.lines import ImportPage

EMPTY = "空表，没有内容"
HIDDEN = "隐藏的工作表，按旧表处理，没有读入"
LETTER = "写的是说明，没有登记的行"
OPTIONS = "下拉框的选项，没有登记的行"
_SENTENCE_END = re.compile(r"[。！？：:；;]$")
_OPTION_SHEET_NAME = re.compile(
    r"(?:下拉)?(?:选项|菜单|列表)(?:表|值|源)?|下拉|数据(?:有效性|验证|字典|源)|字典表?"
)
MAX_OPTION_LENGTH = 16
MIN_SENTENCE_SHARE = 0.5
MIN_ROW_CELLS = 2  # cells in a row
UNKNOWN = "看不出是哪一种台账，没有读入"
AMBIGUOUS = "既像“{}”，也像“{}”，没有读入；请说明是哪一种台账"


def explain_non_table(sheet: Sheet) -> str:
    """Return the reason to skip a sheet of notes or drop-down options, or ""."""
    filled = [[value for value in row if value not in ("", None)] for row in sheet.rows]
    texts = [str(value).strip() for row in filled for value in row]
    sentences = sum(bool(_SENTENCE_END.search(text)) for text in texts)
    if all(len(row) < MIN_ROW_CELLS for row in filled) and sentences > MIN_SENTENCE_SHARE * len(
        texts
    ):
        return LETTER
    is_short = all(len(text) <= MAX_OPTION_LENGTH and not text.isdigit() for text in texts)
    return OPTIONS if _OPTION_SHEET_NAME.fullmatch(sheet.name.strip()) and is_short else ""


def describe_unknown_sheet(sheet: Sheet, tab: str) -> ImportPage:
    """Return a result without records that says why a sheet with no known header is not read.

    It names the nearest registers, found by trying the widest row as the header.
    """
    if why := explain_non_table(sheet):
        return ImportPage(sheet.name, None, why)
    rows = sheet.rows[:MAX_HEADER_ROW]
    widest = max(range(len(rows)), key=lambda at: sum(v not in ("", None) for v in rows[at]))
    header = read_header(sheet.rows, widest)
    title = f"{title_text(sheet.rows, 0, widest)} {tab or sheet.name}"
    nearest = choose(header.headings, rows[widest + 1 :], title).nearest
    codes = tuple(kind.code for kind in nearest)
    why = TOTALS if is_summary_table(rows) else UNKNOWN
    return ImportPage(sheet.name, None, why, top=top_of(sheet), nearest=codes)


def unread_page(place: TableRegion, choice: RegisterChoice) -> ImportPage:
    """Return a result without records that says why the table is unknown, ambiguous or totals."""
    names = [kind.name for kind in choice.nearest[:2]]
    adds_up = choice.match or is_summary_table(place.sheet.rows[place.above : place.end])
    return ImportPage(
        place.sheet.name,
        None,
        AMBIGUOUS.format(*names) if choice.even else TOTALS if adds_up else UNKNOWN,
        top=top_of(place.sheet, place.above),
        header=place.header.row - place.above,
        nearest=tuple(kind.code for kind in choice.nearest),
    )
