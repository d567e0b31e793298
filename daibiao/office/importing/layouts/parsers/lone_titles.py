"""Tell a record that has only its name from a section title: both are rows of a single cell."""

import re
from collections.abc import Collection, Sequence

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.lib.rows import cell_at
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.notice import TableNotice
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.lines import RowKind
from daibiao.records.catalogue import BY_CODE

ENDING_LENGTH = 2
MAX_COMPARED_TITLES = 200
MAX_LISTED_ROWS = 6
_PERSON_NAME = "person__name"
# A number before it, a count or a colon after it, and a sentence are no name of a record.
_HEADING_OR_NOTE = re.compile(rf"^[（(]?[{ONE_TO_TEN}\d]+[、.．)）]|[：:，,。；]|\d[个名人件条项]")
_SIGNED_BY = ("人大", "主席团", "办公室", "政府", "委员会")
_END_OF_TABLE = re.compile(r"空白|以下|以上|[下此本]页")
_DAY = re.compile(r"\d[年月./-]|年.+月")


def find_lone_titles(match: RegisterMatch, body: TableBody, villages: Collection[str]) -> list[int]:
    """Return the single-cell rows that were classed as section titles but are records.

    Their cell is in the title column and worded like the other titles there.
    """
    register = BY_CODE[match.kind.code]
    index = match.columns.get(register.title)
    sections = [at for at, kind in body.kinds.items() if kind is RowKind.SECTION]
    if index is None or match.matrix or register.is_roll or not sections:
        return []
    cells = {at: remove_spaces(str(raw or "")) for at, raw in body.cells(index)}
    titles = [*dict.fromkeys(filter(None, cells.values()))][:MAX_COMPARED_TITLES]
    if not titles:
        return []
    first, last = min(cells), max(cells)
    found = []
    for at in sections:
        text = _lone_name(body, at, index)
        if not text or text in titles:
            continue
        if register.title == _PERSON_NAME:
            is_alike = may_be_a_name(text) and not any(v.startswith(text[:2]) for v in villages)
        else:
            is_alike = _is_worded_like(text, titles, villages)
        if not is_alike:
            continue
        if at > last:
            found.append(at)
        elif register.is_titled_by_section:
            below = next(row for row in range(at, last + 1) if row in cells)
            if cells[below]:  # else it names the rows below it
                found.append(at)
        elif min(sections) > first:  # a table in sections begins with one
            found.append(at)
    return found


def report_lone_cells(match: RegisterMatch, body: TableBody) -> TableNotice:
    """Return a warning that lists skipped single-cell rows which might be records.

    In a table that begins with a section title, only those below the last record are listed.
    """
    sections = sorted(at for at, kind in body.kinds.items() if kind is RowKind.SECTION)
    if match.matrix or not sections or not match.columns:
        return TableNotice({})
    records = [at for at, _ in body.data()]
    if records and sections[0] < records[0]:
        sections = [at for at in sections if at > records[-1]]
    listed = []
    for at in sections:
        index = next(i for i, cell in enumerate(body.rows[at]) if cell not in ("", None))
        text = _lone_name(body, at, index)
        # Elsewhere a day below the table is the one on which it was signed.
        is_next_day = index == match.columns.get(match.kind.day) and at - 1 not in body.kinds
        if text and not _END_OF_TABLE.search(text) and (is_next_day or not _DAY.search(text)):
            listed.append(f"第{at + 1}行只写了“{text}”")
    if not listed:
        return TableNotice({})
    rows = "，".join(listed[:MAX_LISTED_ROWS])
    if len(listed) > MAX_LISTED_ROWS:
        rows += f"，这样的行共{len(listed)}行"
    title = BY_CODE[match.kind.code].title
    field = title if title in match.columns else next(iter(match.columns))
    message = f"{rows}，没有读作记录。如果是一条记录，请补填其他栏目后重新导入"
    return TableNotice({field: message}, "lone_title")


def _lone_name(body: TableBody, at: int, index: int) -> str:
    """Return the row's only cell if it is in that column and may name a record, else ""."""
    row = body.rows[at]
    text = remove_spaces(str(cell_at(row, index) or ""))
    if not text or sum(cell not in ("", None) for cell in row) > 1:
        return ""
    if _HEADING_OR_NOTE.search(text) or text.endswith(_SIGNED_BY):
        return ""
    is_banner = any(top == at and right > left for top, left, _, right in body.sheet.merged)
    return "" if is_banner else text


def _is_worded_like(text: str, titles: Sequence[str], villages: Collection[str]) -> bool:
    """Whether the text resembles `titles`: the same ending (第三小组), or a leading village."""
    if _begins_with_village(text, villages):
        return any(_begins_with_village(title, villages) for title in titles)
    initials = {title[0] for title in titles}
    beginning = titles[0][0] if len(initials) == 1 < len(titles) else ""
    return (
        len(text) > ENDING_LENGTH
        and text not in villages
        and text.startswith(beginning)  # 农业类建议 is not like 关于修路的建议
        and any(title.endswith(text[-ENDING_LENGTH:]) for title in titles)
    )


def _begins_with_village(text: str, villages: Collection[str]) -> bool:
    return any(
        text.startswith(village) and len(text) >= len(village) + ENDING_LENGTH
        for village in villages
    )
