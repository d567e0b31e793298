"""Reads the unit, year, level and home from a table's title, tab and file name."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import ANY_MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.layouts.tables.row_kinds import is_fill_in
from daibiao.office.parsing.choice_matching import parse_congress_levels
from daibiao.office.parsing.lines import RowKind, WorkbookContext
from daibiao.office.parsing.schemas import RegisterSchema
from daibiao.office.parsing.spelling import plain

# whose paper it is: 镇人大主席团办公室 over a list says nothing of meetings
_AN_OFFICE = re.compile(r"[一-鿿]{2,20}(?:办公室|办)")
_LEVEL = re.compile(
    r"(镇|乡|县|区|市|州)(?:级)?(?:第?[一二三四五六七八九十\d]+届)?(?:人大|人民代表大会)代表"
    r"|(镇|乡|县|区|市|州)(?:级)?代表(?!之家)"
)
_AN_AREA = re.compile(r"[辖片社选]区")  # none of them has a congress
# all of a tab or a line, or in brackets behind a title that names the town's own congress
_LEVEL_ALONE = re.compile(
    r"(?:^|[（(])本?([镇乡县区市州])(?:[一本]?级)?(?:人大)?(?:$|[）)]|[（(].级[）)]$)"
)
_PLAIN_TAB = re.compile(r"^(sheet|工作表|表|table)?\s*[\d一二三四五六七八九十]*$", re.IGNORECASE)
_TAB_YEAR = re.compile(r"^(20\d{2})年?(度|全年)?$")
# 各村意见2025; not 2021-2026届
_FILE_YEAR = re.compile(r"(?<![\d.—~至到-])(20\d\d)(?!\d|年?届|年?[—~至到-]\d)")
_BEFORE_A_YEAR = re.compile(r"(?<=\d)\s+(?=20\d\d年)")  # 表5-2 2025年培训
_TITLE_YEAR = re.compile(r"(?<!\d)(20\d{2})年度?(?!\d)")  # 2025年5月8日 is a day
# 台账（含2024年末） is not that of 2024
_ANOTHER_YEAR = re.compile(
    r"(?:包?含|包括|[另并]?附|连同|补[入记录]?|加上?|以及|及|和)20\d\d年[^，,）)]*"
)
_PLACE = re.compile(
    r"^(?:.*?[镇乡])?(.{1,12}?(?:村|社区|机关|合作社|之家|联络站|园区|公司|片区|站|产业园|基地|居委会))(?:20\d{2}年?度?|人大|代表|选民|群众|收集|意见|社情|接待|登记|$)"
)
_NUMBERED = re.compile(r"^(?:附?[件表])?[\d\W_]+")
_A_HOME = re.compile(r"(?:人大)?(?:代表)?(?:之家|联络站)")
_IS_A_HOME = re.compile(r"(?:人大)?代表(?:之家|家)?$")
_PERIOD = lazy_re(
    rf"[一二三四\d]+季度|[上下]半年|全年|{ANY_MONTH}|旧表|汇总|总表|明细|台账|登记|名册|名单|名额|统计|意见|计划"
)


def title_kinds(rows: Sequence[Sequence[Any]], start: int, end: int) -> dict[int, RowKind]:
    """Classify the rows above a header as title, fill-in line or blank, by row index."""
    kinds = {}
    for at in range(start, end):
        texts = [value for value in rows[at] if value not in ("", None)]
        if not texts or not any(str(text).strip() for text in texts):
            kinds[at] = RowKind.BLANK
        elif any(isinstance(text, str) and is_fill_in(text) for text in texts):
            kinds[at] = RowKind.FILL_IN
        else:
            kinds[at] = RowKind.TITLE
    return kinds


def title_text(rows: Sequence[Sequence[Any]], start: int, end: int) -> str:
    """Return the text of the rows above a header as one string, without office names."""
    cells = (value for at in range(start, end) for value in rows[at])
    texts = (_BEFORE_A_YEAR.sub("，", str(value)) for value in cells if value not in ("", None))
    words = map(remove_spaces, texts)
    return " ".join(text for text in words if not _AN_OFFICE.fullmatch(text))


def parse_title(
    kind: RegisterSchema, title: str, tab: str, workbook: WorkbookContext
) -> dict[str, Any]:
    """Return what the title, tab and file name say about all rows of a table, by field name.

    That is the congress level and the deputies' home (代表之家). The extra keys `_year` and `_unit`
    hold the table's year and the unit of its money.
    """
    values: dict[str, Any] = {}
    tab, title = remove_spaces(tab), _ANOTHER_YEAR.sub("", title)
    if re.search(r"(?:金额)?单位[:：]?[（(]?万元", title):
        values["_unit"] = "万元"
    if year := _TAB_YEAR.match(tab):
        values["_year"] = int(year[1])
    elif (
        len(years := set(_TITLE_YEAR.findall(title))) == 1
        or len(years := set(_FILE_YEAR.findall(workbook.called))) == 1
    ):
        values["_year"] = int(years.pop())
    if requires_level(kind) and (
        named := level_named(tab) or level_named(title) or level_named(workbook.called)
    ):
        values["level"] = named
    file_name = _NUMBERED.sub("", workbook.called)
    if place := _home_in_title(kind, title, tab, workbook) or _home_of_a_file(
        kind, file_name, workbook
    ):
        values[next(field.name for field in kind.fields if field.kind is Kind.HOME)] = place
    return values


def _home_of_a_file(kind: RegisterSchema, file_name: str, workbook: WorkbookContext) -> str:
    """Return the deputies' home that a file's name begins with, or ""."""
    bare = file_name.removeprefix(workbook.town)
    if not bare.startswith(workbook.villages) or not (
        place := _home_in_title(kind, bare, "", workbook)
    ):
        return ""
    whole = _A_HOME.match(bare, len(place))
    return place + (whole[0] if whole else "")


def requires_level(kind: RegisterSchema) -> bool:
    """Whether the register requires a congress level, which a title may give all rows."""
    field = kind.field("level")
    return field is not None and field.required


def level_named(text: str) -> tuple[str, ...]:
    """Return the congress levels that the text names (县第十八届人大代表 → county), or ()."""
    if re.search(r"三级|各级|两级|市县镇|镇县市", text):
        return ()
    bare = _AN_AREA.sub("", text).replace("苏木", "乡")
    names = [a or b for a, b in _LEVEL.findall(bare)]
    if short := _LEVEL_ALONE.search(text):
        names = [short[1]]
    return parse_congress_levels(names[-1]) if names else ()


def _home_in_title(kind: RegisterSchema, title: str, tab: str, workbook: WorkbookContext) -> str:
    """Return the home that the title or tab names, or ""."""
    if not any(field.kind is Kind.HOME for field in kind.inferable):
        return ""
    bare = re.sub(r"20\d{2}年?度?", "", title.split(" ", maxsplit=1)[0] if title else "")
    bare = bare.removeprefix(workbook.town) if workbook.town else bare
    match = _PLACE.match(bare)
    if match and not re.search(r"人大|代表|群众|选民|意见", match[1].removesuffix("之家")):
        return match[1]
    if _PLAIN_TAB.match(tab) or _PERIOD.search(tab) or len(tab) > 12:
        return ""
    bare = _IS_A_HOME.sub("", plain(tab))  # 镇机关人大代表之家 names one, 代表之家 all
    if not bare or any(bare in word or word in bare for word in kind.titles | {"设施配备"}):
        return ""
    known = any(village.startswith(tab[:2]) for village in workbook.villages)
    return tab if known or re.search(r"村|社区|机关|合作社|家$|站$|园|公司", tab) else ""
