"""A line for each member of a household: one household, and how many live there."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import remove_spaces
from daibiao.reading.headings import Heading
from daibiao.reading.spelling import plain

_KIN = re.compile(r"(?:与|和|同)?(?:户主|家庭)?(?:的)?(?:家庭)?关系|称谓")
_HEAD = re.compile(r"(?:本人|户主)(?:本人)?|(?:本人)?[（(]?户主[)）]?")
_RELATIVE = re.compile(
    r"(?:之|长|次|三|四|大|二|小|继|养|孙|外)*(?:配偶|妻子?|丈?夫|父亲?|母亲?|儿子?|子|女儿?|媳妇?|女?婿"
    r"|祖?父母|兄弟?|弟弟?|姐姐?|妹妹?|哥哥?|孙[子女]?|爷爷?|奶奶?|岳[父母]|公公|婆婆|其他(?:亲属)?|侄[子女儿]?)"
)
_HEAD_HEADING = re.compile(r"(?:联系|结对|帮扶|帮联)?(?:户主|户)(?:姓名|名|名字|名称)?")
_MEMBER_HEADING = re.compile(r"(?:家庭)?(?:成员|人员|人口)?(?:姓名|名字|成员)")
_SIZE_HEADING = re.compile(r"(?:家庭|户籍)?(?:人口|人数|成员)(?:数|总数)?")
_HEAD_LABEL = "户主姓名"
_SIZE_LABEL = "家庭人口"
_MEMBERS_LABEL = "家庭成员"
MIN_KNOWN_SHARE = 0.9
MIN_MEMBERS = 2


def count_members(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Keep the first line of each household, with the names of all its members."""
    body = range(header.row + header.height, min(end, len(sheet.rows)))
    kin = next((h for h in header.headings if _is_relationship_column(sheet.rows, h, body)), None)
    if kin is None:
        return sheet, header
    head = next((h for h in header.headings if _HEAD_HEADING.fullmatch(plain(h.text))), None)
    others = [h for h in header.headings if h not in (head, kin)]
    name = next((h for h in others if _MEMBER_HEADING.fullmatch(plain(h.text))), None)
    if head is None and name is None:
        return sheet, header
    counted = any(_SIZE_HEADING.fullmatch(plain(h.text)) for h in others)
    width = max(*(len(sheet.rows[at]) for at in body), *(h.column + 1 for h in header.headings))
    place = name.column if name and head else width + 1
    rows = list(sheet.rows)
    for first, *more in _families(sheet.rows, body, kin.column, head):
        row = [*rows[first], *[""] * (width + 2 - len(rows[first]))]
        if name is not None:
            row[place] = "、".join(_text(rows[at], name.column) for at in (first, *more))
        row[kin.column], row[width] = "", 1 + len(more)
        rows[first] = row
        for at in more:
            rows[at] = []
    new = [] if counted else [Heading(width, _SIZE_LABEL)]
    headings = [h for h in header.headings if h is not kin]
    if head is None:
        headings = [replace(h, text=_HEAD_LABEL) if h is name else h for h in headings]
        new.append(Heading(width + 1, _MEMBERS_LABEL))
    moved = (*header.moved, *((h.column, kin.column) for h in new))
    parted = replace(header, headings=(*headings, *new), moved=moved)
    return replace(sheet, rows=rows), parted


def _is_relationship_column(rows: Sequence[Sequence[Any]], heading: Heading, body: range) -> bool:
    if not _KIN.fullmatch(plain(heading.text)):
        return False
    cells = [_text(rows[at], heading.column) for at in body]
    relations = [cell for cell in cells if cell]
    known = sum(bool(_HEAD.fullmatch(cell) or _RELATIVE.fullmatch(cell)) for cell in relations)
    heads = sum(bool(_HEAD.fullmatch(cell)) for cell in relations)
    return (
        heads > 0
        and len(relations) >= MIN_MEMBERS
        and known >= MIN_KNOWN_SHARE * len(relations)
        and heads < len(relations)
    )


def _families(
    rows: Sequence[Sequence[Any]], body: range, kin: int, head: Heading | None
) -> list[list[int]]:
    """Return the rows of each household; one starts at a 户主 row or a new head's name."""
    families: list[list[int]] = []
    current_head = ""
    for at in body:
        relation = _text(rows[at], kin)
        if not relation:
            continue  # sums and notes stay where they are
        row_head = _text(rows[at], head.column) if head else ""
        begins = (row_head and row_head != current_head) or (
            not row_head and _HEAD.fullmatch(relation)
        )
        if begins or not families:
            families.append([])
        current_head = row_head or current_head
        families[-1].append(at)
    return families


def _text(row: Sequence[Any], column: int) -> str:
    return remove_spaces(str(row[column])) if column < len(row) and row[column] is not None else ""
