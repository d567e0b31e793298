"""Reshape columns of money: separate income from expense, and name totals by their unit."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any

from daibiao.lib import amounts
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField, schemas_by_code
from daibiao.office.parsing.spelling import plain
from daibiao.records.money.models.funds import is_carried_over

FUNDS = "G32"
INCOME = "收入金额"
EXPENSE = "支出金额"
_DIRECTION = re.compile(
    r"^(收支|收/支|收入/支出|借贷|进出)(类型|类别|方向|性质|标志|情况)?$|^资金流向$"
)
SUM = re.compile(r"^(收支|发生|交易)?(金额|数额|金额数|额)$")
_OUT = re.compile(r"支|出|付|贷|报销|^-$")
_DIRECTION_WORD = re.compile(
    r"[收入进借支出付贷+\-]|[现本]?(?:收入|收款|收到|拨入|拨款|下拨|转入|转出|进账|入账|出账|支出|支付|支取|付出|付款|开支|列支|报销)"
)
_WORDS = re.compile(r"[一-鿿]{2}")
SAMPLE_ROWS = 200
MAX_WORD_LENGTH = 8
MIN_MATCHING_SHARE = 0.9
MAX_OTHER_WORD_SHARE = 0.1  # 上转 of the first line

BALANCE_SAMPLE_ROWS = 200
MIN_BALANCED_SHARE = 0.8


_SUMS = frozenset({"合计", "小计", "总计", "共计", "累计"})
_HEADING_BY_UNIT = {
    "天": "合计天数",
    "日": "合计天数",
    "元": "合计金额",
    "人": "合计人数",
    "人次": "合计人次",
}


# Splits one amount column into income and expense, by a 收/支 column or by its sign.


def split_by_direction(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Split an amount column into income and expense columns according to a 收/支 column."""
    start = header.row + header.height
    body = sheet.rows[start : min(end, start + SAMPLE_ROWS)]
    direction = next((h for h in header.headings if _is_direction_column(h, body)), None)
    sums = [h for h in header.headings if _is_sum(h, direction.column, body)] if direction else []
    if direction is None or len(sums) != 1:
        return sheet, header
    column, rows = sums[0].column, list(sheet.rows)
    purpose_column = next(
        (h.column for h in header.headings if names_fund_field("text", h)),
        _find_purpose_column(body, direction),
    )
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    for at in range(start, min(end, len(rows))):
        row = [*rows[at], *[""] * (width + 2 - len(rows[at]))]
        word = str(row[direction.column]).strip()
        if not word:
            continue
        row[width + bool(_OUT.search(word))], row[column] = row[column], ""
        if is_carried_over(word):
            row[purpose_column] = f"{word}：{row[purpose_column]}".strip("：")
        row[direction.column] = ""
        rows[at] = row
    unit = f"（{sums[0].unit}）" if sums[0].unit else ""
    new = (ColumnHeading(width, INCOME + unit), ColumnHeading(width + 1, EXPENSE + unit))
    remaining = (h for h in header.headings if h not in (direction, sums[0]))
    moved = (*header.moved, (width, column), (width + 1, column))
    return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)


def _is_direction_column(heading: ColumnHeading, rows: Sequence[Sequence[Any]]) -> bool:
    """Whether nearly all of a column's cells say only that money came in or went out."""
    if _DIRECTION.match(heading.spellings[-1]) or _DIRECTION.match(plain(heading.text)):
        return True
    words = []
    for row in rows:
        cell = cell_at(row, heading.column)
        if cell in ("", None):
            continue
        if not isinstance(cell, str) or len(cell) > MAX_WORD_LENGTH:
            return False  # asked of every column
        words.append(cell.strip())
    directions = [word for word in words if _DIRECTION_WORD.fullmatch(word)]
    others = [
        word for word in words if not (_DIRECTION_WORD.fullmatch(word) or is_carried_over(word))
    ]
    return len({*directions}) > 1 and len(others) <= MAX_OTHER_WORD_SHARE * len(words)


def _find_purpose_column(rows: Sequence[Sequence[Any]], direction: ColumnHeading) -> int:
    """Return the column with text in most rows, whatever its heading."""
    texts = Counter(
        column
        for row in rows
        for column, cell in enumerate(row)
        if column != direction.column and isinstance(cell, str) and _WORDS.search(cell)
    )
    return max(texts, key=lambda column: texts[column], default=direction.column)


def _is_sum(heading: ColumnHeading, direction: int, rows: Sequence[Sequence[Any]]) -> bool:
    """Whether the column has an amount wherever a direction is given, and is no balance."""
    if not (SUM.match(heading.spellings[-1]) or "元" in heading.unit) or names_fund_field(
        "balance", heading
    ):
        return False
    directed_rows = [row for row in rows if cell_at(row, direction) not in ("", None)]
    cells = [row[heading.column] for row in directed_rows if heading.column < len(row)]
    sums = sum(amounts.read(cell).value is not None for cell in cells)
    return bool(directed_rows) and sums >= MIN_MATCHING_SHARE * len(directed_rows)


def names_fund_field(name: str, heading: ColumnHeading) -> bool:
    """Whether the heading is a word for this field of an account book."""
    field: ImportField | None = schemas_by_code()[FUNDS].field(name)
    return field is not None and heading.spellings[-1] in field.words


def split_by_sign(sheet: Sheet, header: TableHeader, end: int) -> tuple[Sheet, TableHeader]:
    """Split +20000 and -1200 into income and expense columns, if the balance agrees."""
    sums = [h for h in header.headings if SUM.match(h.spellings[-1])]
    start = header.row + header.height
    sample = sheet.rows[start : min(end, start + BALANCE_SAMPLE_ROWS)]
    # The arithmetic shows which column is the balance, whatever its heading.
    if len(sums) != 1 or not any(
        _moves_balance(sample, sums[0], other) for other in header.headings if other is not sums[0]
    ):
        return sheet, header
    column, rows = sums[0].column, list(sheet.rows)
    width = max([h.column + 1 for h in header.headings] + [len(row) for row in rows[start:end]])
    for at in range(start, min(end, len(rows))):
        row = [*rows[at], *[""] * (width + 2 - len(rows[at]))]
        if row[column] not in ("", None):
            value = _signed(row, column)
            is_expense = value is not None and value < 0
            row[width + is_expense] = row[column] if value is None else float(abs(value))
            row[column], rows[at] = "", row
    unit = f"（{sums[0].unit}）" if sums[0].unit else ""
    new = (ColumnHeading(width, INCOME + unit), ColumnHeading(width + 1, EXPENSE + unit))
    remaining = (h for h in header.headings if h is not sums[0])
    moved = (*header.moved, (width, column), (width + 1, column))
    return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)


def _moves_balance(
    rows: Sequence[Sequence[Any]], sums: ColumnHeading, balance: ColumnHeading
) -> bool:
    """Whether the balance goes up and down by each sum as its sign says."""
    read = ((_signed(row, sums.column), _signed(row, balance.column)) for row in rows)
    pairs = [pair for pair in read if None not in pair]
    steps = [now - before == change for (_, before), (change, now) in pairwise(pairs)]
    return any(change < 0 for change, _ in pairs[1:]) and sum(steps) >= MIN_BALANCED_SHARE * len(
        steps
    )


def _signed(row: Sequence[Any], column: int) -> Any:
    cell = cell_at(row, column)
    amount = amounts.read(cell.lstrip("+＋") if isinstance(cell, str) else cell)
    return None if amount.myriad else amount.value


# Totals that only their unit distinguishes: 合计（天） and 合计（元）.


def rename_totals_by_unit(sheet: Sheet, header: TableHeader, _: int) -> tuple[Sheet, TableHeader]:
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
