"""Add up a number that is split over several columns, such as morning and afternoon."""

import re
from collections import Counter
from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.headings import ColumnHeading, is_share
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import MIN_HEADING_SIMILARITY, fields_like, is_due
from daibiao.office.parsing.spelling import plain
from daibiao.records.catalogue import BY_CODE

_TOTAL_HEADING = re.compile(r"^(?:.{0,4}[小合共总]计|总.{1,2}|计)$")
_SUMS = (Kind.NUMBER, Kind.MONEY)
_NOT_DONE = ("未", "没", "待", "尚未")
MIN_PARTS = 2
TEN_THOUSAND = 10_000


class SummedParts:
    """Sums the sub-columns of one heading (上午, 下午 under 来访选民) into its field."""

    def __init__(self, match: RegisterMatch, body: TableBody, unit: str = "") -> None:
        self.myriads = {
            field.name
            for field in match.kind.fields
            if field.kind is Kind.MONEY and field.name in match.headings
            if "万" in (match.headings[field.name].unit or unit)
        }
        self.parts: dict[str, list[int]] = {}
        self.wholes: dict[str, int] = {}
        if not match.matrix:
            for field in match.kind.fields:
                assigned = match.headings.get(field.name)
                if (
                    assigned is None
                    or field.kind not in _SUMS
                    or BY_CODE[match.kind.code].column(field.name).unit == "%"
                    or not _is_a_part(match, field, assigned)
                ):
                    continue
                if _TOTAL_HEADING.match(plain(assigned.text)):
                    continue  # it is read from 合计 itself
                group = [h for h in match.rest if h.parent == assigned.parent and not is_share(h)]
                alone = not any(
                    h.parent == assigned.parent
                    for n, h in match.headings.items()
                    if n != field.name
                )
                wholes = [h.column for h in group if _TOTAL_HEADING.match(plain(h.text))]
                alike = [
                    h for h in group if h.column not in wholes and _stage(h) == _stage(assigned)
                ]
                others = [h for h in alike if _is_a_part(match, field, h)]
                if not alone or not _parent_names_field(match, field, assigned.parent):
                    # 补贴 beside 种 and 养 is other income; 村干部 beside 镇代表 is no deputy
                    wholes, others = [], [h for h in others if _is_alike(match, field, h)]
                if len(twins := _words_and_figures([assigned, *others])) == MIN_PARTS:
                    self.parts[field.name], self.wholes[field.name] = twins[:1], twins[1]
                    continue
                if len(wholes) == 1:
                    self.wholes[field.name] = wholes[0]
                if others and all(_is_numeric_column(body, h.column) for h in others):
                    self.parts[field.name] = [assigned.column, *(h.column for h in others)]
        # what is like several numbers of a line is a part of none: 全年 beside four kinds of income
        wanted = Counter(column for parts in self.parts.values() for column in parts)
        self.parts = {n: p for n, p in self.parts.items() if all(wanted[c] == 1 for c in p)}

    @property
    def columns(self) -> set[int]:
        """The indexes of the part and total columns that this reads."""
        return {*self.wholes.values(), *(c for parts in self.parts.values() for c in parts)}

    @property
    def applies(self) -> bool:
        return bool(self.parts or self.wholes)

    def add(self, line: ImportLine, row: Sequence[Any]) -> None:
        """Store the written total, or else the sum of the parts; ask if they differ."""
        for name in {*self.parts, *self.wholes}:
            scale = TEN_THOUSAND if name in self.myriads else 1
            numbers = [_number(row, column, scale) for column in self.parts.get(name, ())]
            parts = [number for number in numbers if number is not None]
            whole = _number(row, self.wholes[name], scale) if name in self.wholes else None
            if whole is None and not parts:
                continue
            line.values.set(name, sum(parts) if whole is None else whole, WHOLE_CELL)
            if whole is not None and parts and sum(parts) != whole:
                line.doubt(
                    "parts_differ",
                    f"合计写的是{whole}，各项相加是{sum(parts)}，请核对。",
                    field=name,
                    suggestion=whole,
                    evidence="表里写的合计",
                )


def _stage(heading: ColumnHeading) -> tuple[bool, bool]:
    """Return whether a heading is of a planned number, and whether of an unfinished one."""
    word = plain(heading.text)
    return is_due(word) or word.startswith("应"), word.startswith(_NOT_DONE)


def _words_and_figures(headings: Sequence[ColumnHeading]) -> list[int]:
    """Return the indexes of columns that give one amount in words and in digits; never summed."""
    return [h.column for way in ("大写", "小写") for h in headings if way in h.text]


def _parent_names_field(match: RegisterMatch, target: ImportField, parent: str) -> bool:
    """Whether the parent heading resembles this field at least as much as any other."""
    likely = fields_like(plain(parent), match.kind.code)
    return bool(likely) and likely.get(target.name, 0.0) == max(likely.values())


def _is_alike(match: RegisterMatch, target: ImportField, heading: ColumnHeading) -> bool:
    """Whether a heading resembles the field's names: 镇代表 does for deputies, 村干部 not."""
    word = plain(heading.text)
    return (
        word in target.words
        or fields_like(word, match.kind.code).get(target.name, 0.0) >= MIN_HEADING_SIMILARITY
    )


def _is_a_part(match: RegisterMatch, target: ImportField, heading: ColumnHeading) -> bool:
    """Whether a sub-heading may be a part of `target`, naming no other field: 上午 under 来访."""
    word = plain(heading.text)
    if not heading.parent or match_choice_codes(
        "Presence", word
    ):  # 病假 and 事假 are counted as leave
        return False
    return not any(word in field.words for field in match.kind.fields if field is not target)


def _is_numeric_column(body: TableBody, column: int) -> bool:
    cells = [raw for _, raw in body.cells(column) if raw not in ("", None)]
    return bool(cells) and all(amounts.read(raw).value is not None for raw in cells)


def _number(row: Sequence[Any], column: int, scale: int = 1) -> Any:
    amount = amounts.read(cell_at(row, column))
    is_bare = amount.value is not None and not (amount.myriad or amount.unit)
    return amounts.plain(Decimal(amount.value or 0) * scale) if is_bare else amount.value
