"""One column of sums with signs beside a balance that they move: +20000 came, -1200 went."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import Any

from daibiao.exchange.reshaping.money_direction import EXPENSE, INCOME, SUM, names_fund_field
from daibiao.exchange.tables.headers import Header
from daibiao.lib import amounts
from daibiao.lib.sheets import Sheet
from daibiao.reading.headings import Heading

BALANCE_SAMPLE_ROWS = 200
MIN_BALANCED_SHARE = 0.8


def split_by_sign(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Split +20000 and -1200 into income and expense columns, if the balance agrees."""
    sums = [h for h in header.headings if SUM.match(h.spellings[-1])]
    balances = (
        [h for h in header.headings if names_fund_field("balance", h)] if len(sums) == 1 else []
    )
    start = header.row + header.height
    if not balances or not _moves_balance(
        sheet.rows[start : min(end, start + BALANCE_SAMPLE_ROWS)], sums[0], balances[0]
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
    new = (Heading(width, INCOME + unit), Heading(width + 1, EXPENSE + unit))
    remaining = (h for h in header.headings if h is not sums[0])
    moved = (*header.moved, (width, column), (width + 1, column))
    return replace(sheet, rows=rows), replace(header, headings=(*remaining, *new), moved=moved)


def _moves_balance(rows: Sequence[Sequence[Any]], sums: Heading, balance: Heading) -> bool:
    """Whether the balance goes up and down by each sum as its sign says."""
    read = ((_signed(row, sums.column), _signed(row, balance.column)) for row in rows)
    pairs = [pair for pair in read if None not in pair]
    steps = [now - before == change for (_, before), (change, now) in pairwise(pairs)]
    return any(change < 0 for change, _ in pairs[1:]) and sum(steps) >= MIN_BALANCED_SHARE * len(
        steps
    )


def _signed(row: Sequence[Any], column: int) -> Any:
    cell = row[column] if column < len(row) else ""
    amount = amounts.read(cell.lstrip("+＋") if isinstance(cell, str) else cell)
    return None if amount.myriad else amount.value
