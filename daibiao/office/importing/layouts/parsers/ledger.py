"""Ledger rows that are not ordinary entries: opening and carried balances, and reversals."""

import datetime as dt
import re
from collections.abc import Iterator, Sequence
from typing import Any

from daibiao.lib import amounts
from daibiao.lib.bigrams import tokens
from daibiao.office.importing.layouts.columns.match import MONEY_FIELDS, RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing import cells
from daibiao.office.parsing.lines import ImportLine, LineStanding
from daibiao.office.parsing.origins import FROM_TITLE, WHOLE_CELL, LineValues
from daibiao.records.money.models.funds import is_carried_over

_OPENING = re.compile(r"(?:[上去]年|年初)[^\d，。；]{0,6}(\d[\d,.]*万?元)")  # 去年结余1860元
_DIGITS = re.compile(r"\d+")

_LABELLED_AMOUNT = re.compile(r"([一-鿿\d]{2,10}?)\s*[:：]?\s*([\d,.]+\s*万?元?)(?![年\d])")
ROWS_ABOVE = 3  # lines


def is_opening(match: RegisterMatch, row: Sequence[Any]) -> bool:
    """Whether a ledger row is the balance carried over from last year."""
    place = match.columns.get("text", -1) if all(map(match.kind.field, MONEY_FIELDS)) else -1
    return 0 <= place < len(row) and is_carried_over(str(row[place]))


class LedgerRule:
    """Finds a ledger's reversals and carried balances; does nothing for other tables."""

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        columns = match.columns
        money_columns = [columns[name] for name in MONEY_FIELDS if name in columns]
        self.reversals: dict[int, int] = {}  # row → the row it reverses, and vice versa
        self.reductions: dict[int, Any] = {}  # row → the amount reversed
        self.carried_rows: set[int] = set()
        self.opening: dict[int, Any] = {}  # row → the opening balance given in its text
        if not all(map(match.kind.field, MONEY_FIELDS)) or not money_columns:
            return
        balance, day, before = columns.get("balance"), columns.get(match.kind.day), None
        seen: list[tuple[int, int, Any, str]] = []
        for at, row in body.data():
            sums = {c: amounts.read(row[c]).value for c in money_columns if c < len(row)}
            current_balance = (
                amounts.read(row[balance]).value
                if balance is not None and balance < len(row)
                else None
            )
            if current_balance is not None and current_balance == before and not any(sums.values()):
                self.carried_rows.add(at)
            before = current_balance if current_balance is not None else before
            words = (cell for c, cell in enumerate(row) if c != day and isinstance(cell, str))
            text = " ".join(words)
            if (
                not any(sums.values())
                and current_balance is None
                and (carry_over := _OPENING.search(text))
            ):
                self.opening[at] = amounts.read(carry_over[1]).value
            for column, value in sums.items():
                if value and value < 0:
                    self._record_reversal(at, column, -value, text, seen)
                elif value:
                    seen.append((at, column, value, text))

    @property
    def applies(self) -> bool:
        return bool(self.reversals or self.reductions or self.carried_rows or self.opening)

    def _record_reversal(
        self, at: int, column: int, value: Any, text: str, seen: list[Any]
    ) -> None:
        """Link a reversal to its entry: the one it names, else the last of that amount."""
        same = [
            entry
            for entry in seen
            if entry[1:3] == (column, value) and entry[0] not in self.reversals
        ]
        numbers = set(_DIGITS.findall(text))
        named = [entry for entry in same if numbers & set(_DIGITS.findall(entry[3]))]
        if same:
            first = (named or same)[-1][0]
            self.reversals |= {at: first, first: at}
        elif more := [entry for entry in seen if entry[1] == column and entry[2] > value]:
            # 退回多付租车费 belongs to 视察租车; among equally like ones, to the last.
            words = tokens([text]).keys()
            reduced = max(reversed(more), key=lambda entry: len(words & tokens([entry[3]])))[0]
            self.reductions[reduced] = self.reductions.get(reduced, 0) + value
            self.reversals[at] = reduced

    def mark(self, line: ImportLine) -> None:
        """Apply a reversal or carried balance: void the entry or set its amount, with a notice."""
        at = line.row - 1
        if at in self.reductions and line.standing is LineStanding.CONFIRMED:
            name = next(name for name in MONEY_FIELDS if line.values.get(name))
            line.values.set(name, line.values[name] - self.reductions[at], line.values.origin(name))
            line.repair(
                "told_again", f"后来冲减了{self.reductions[at]}元，按冲减后的数登记", field=name
            )
            return
        if at in self.opening:
            line.values.set("income", self.opening[at], WHOLE_CELL)
            line.repair("told_in_words", f"摘要写明上年结余{self.opening[at]}元", field="income")
            return
        if (
            not (at in self.reversals or at in self.carried_rows)
            or line.standing is not LineStanding.CONFIRMED
        ):
            return
        line.standing = LineStanding.VOID
        line.repair("told_again", self._void_reason(at), field="text")

    def _void_reason(self, at: int) -> str:
        first = self.reversals.get(at)
        if first is None:
            return "只把结余转下去，不重复计入"
        less = f"冲减第{first + 1}行，已在那一行减去"
        return less if first in self.reductions else f"与第{first + 1}行相抵，两行都不计入"


def read_opening_balance(
    match: RegisterMatch, body: TableBody, year: int, unit: str
) -> Iterator[ImportLine]:
    """Yield the opening balance written above a ledger as a record, unless a row has it."""
    income = match.kind.field(MONEY_FIELDS[0])
    if income is None or any(is_opening(match, row) for _, row in body.data()):
        return
    for at in range(max(body.header.row - ROWS_ABOVE, 0), body.header.row):
        words = " ".join(cells.as_text(cell) for cell in body.rows[at] if cell not in ("", None))
        for label, amount in _LABELLED_AMOUNT.findall(words):
            parsed = cells.cell_parser_for(income, unit=unit)(amount)
            if is_carried_over(label) and parsed.value and not parsed.flaw:
                values = {"text": label, income.name: parsed.value}
                yield ImportLine(
                    match.kind.code,
                    at + 1,
                    LineValues(values | {match.kind.day: dt.date(year, 1, 1)}, FROM_TITLE),
                    {},
                )
                return
