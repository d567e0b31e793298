"""Identifies numeric columns by a sum or a running balance, whatever their headings."""

import re
from collections.abc import Iterator, Sequence
from typing import Any

from daibiao.core.registers.rules import Sum
from daibiao.lib import amounts
from daibiao.office.importing.layouts.columns.match import MONEY_FIELDS, RegisterMatch
from daibiao.office.parsing.headings import ColumnHeading, is_auxiliary_heading
from daibiao.records.catalogue import BY_CODE

Row = Sequence[Any]
MIN_ROWS = 3
MIN_MATCHING_SHARE = 0.8
MAX_COLUMNS = 6
TOLERANCE = 0.01
_TOTAL = re.compile(r"[合累小总]\s*计\s*$")  # such a row repeats sums and moves no balance


def assign_by_arithmetic(match: RegisterMatch, rows: Sequence[Row]) -> None:
    """Map unknown numeric columns to the missing part or total of a sum that they satisfy.

    Also swaps income and expense if the running balance requires it.
    """
    _fix_income_and_expense(match, rows)
    free = [h for h in match.unknown_headings if not is_auxiliary_heading(h.spellings[-1])]
    numbers = [h for h in free if _is_numeric_column(rows, h)][:MAX_COLUMNS]
    if not numbers:
        return
    sums = [rule for rule in BY_CODE[match.kind.code].rules if isinstance(rule, Sum)]
    for rule in sums:
        if rule.exactly:
            _assign_by_sum(match, numbers, rows, rule)


def _fix_income_and_expense(match: RegisterMatch, rows: Sequence[Row]) -> None:
    """Swap income and expense if the balance requires it: 借方 may be either."""
    names = (*MONEY_FIELDS, "balance")
    if not all(name in match.columns for name in names):
        return
    income, expense, balance = (match.columns[name] for name in names)
    if _is_running_balance(rows, expense, income, balance) and not _is_running_balance(
        rows, income, expense, balance
    ):
        columns, headings = match.columns, match.headings
        columns |= {MONEY_FIELDS[0]: expense, MONEY_FIELDS[1]: income}
        headings |= {
            MONEY_FIELDS[0]: headings[MONEY_FIELDS[1]],
            MONEY_FIELDS[1]: headings[MONEY_FIELDS[0]],
        }


def _is_running_balance(rows: Sequence[Row], income: int, expense: int, balance: int) -> bool:
    previous, agreeing, seen, moved = None, 0, 0, set()
    for row in rows:
        current = _number(row, balance)
        if current is None or any(isinstance(c, str) and _TOTAL.search(c) for c in row):
            continue
        received, spent = _number(row, income), _number(row, expense)
        if previous is not None and (received or spent):
            seen += 1
            agreeing += abs(previous + (received or 0) - (spent or 0) - current) < TOLERANCE
            moved |= {name for name, value in (("in", received), ("out", spent)) if value}
        previous = current
    return seen >= MIN_ROWS and agreeing >= MIN_MATCHING_SHARE * seen and len(moved) > 1


def _assign_by_sum(
    match: RegisterMatch, numbers: list[ColumnHeading], rows: Sequence[Row], rule: Sum
) -> None:
    """Map the one missing part or total of a sum rule to the column that makes it add up."""
    names = (rule.total, *rule.parts)
    missing = [name for name in names if name not in match.columns]
    field = match.kind.field(missing[0]) if len(missing) == 1 else None
    if not field:
        return
    for heading in [h for h in numbers if h in match.rest]:
        places = [match.columns.get(name, heading.column) for name in names]
        if _adds_up(rows, places):
            match.find(field, heading)
            return


def _adds_up(rows: Sequence[Row], places: Sequence[int]) -> bool:
    lines = [line for line in _numeric_rows(rows, places) if any(line[1:])]
    agreeing = sum(abs(total - sum(parts)) < TOLERANCE for total, *parts in lines)
    return len(lines) >= MIN_ROWS and agreeing >= MIN_MATCHING_SHARE * len(lines)


def _numeric_rows(rows: Sequence[Row], places: Sequence[int]) -> Iterator[list[float]]:
    for row in rows:
        values = [_number(row, place) for place in places]
        if values[0] is not None:
            yield [value or 0 for value in values]


def _is_numeric_column(rows: Sequence[Row], heading: ColumnHeading) -> bool:
    """Whether the column holds only numbers, apart from its heading repeated on each page."""
    column, nothing = heading.column, ("", None, heading.text)
    cells = [row[column] for row in rows if column < len(row) and row[column] not in nothing]
    return bool(cells) and all(amounts.read(raw).value is not None for raw in cells)


def _number(row: Row, column: int) -> float | None:
    value = amounts.number_at(row, column)
    return None if value is None else float(value)


def fix_rate_and_total(match: RegisterMatch, rows: Sequence[Row]) -> None:
    """Swap the daily rate and the total if the number of days requires it."""
    names = BY_CODE[match.kind.code].import_hints.product_fields
    if not names or not all(name in match.columns for name in names):
        return
    total, _, rate = names
    lines = [
        line for line in _numeric_rows(rows, [match.columns[n] for n in names]) if line[1] != 1
    ]
    swapped = sum(abs(whole * days - each) < TOLERANCE for whole, days, each in lines if whole)
    if lines and swapped >= MIN_MATCHING_SHARE * len(lines):
        columns, headings = match.columns, match.headings
        columns |= {total: columns[rate], rate: columns[total]}
        headings |= {total: headings[rate], rate: headings[total]}
