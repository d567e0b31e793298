"""What an account book says twice: a balance that nothing moved, an entry written back in red."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import MONEY_FIELDS, Match
from daibiao.exchange.layouts.body import Body
from daibiao.lib import amounts
from daibiao.money.kinds.funds import is_carried_over
from daibiao.reading.lines import Line, Standing

_OPENING = re.compile(r"(?:[上去]年|年初)[^\d，。；]{0,6}(\d[\d,.]*万?元)")  # 去年结余1860元
_DIGITS = re.compile(r"\d+")


def is_opening(match: Match, row: Sequence[Any]) -> bool:
    """Whether a line of a book of money is what was left when the year began."""
    place = match.columns.get("text", -1) if all(map(match.kind.field, MONEY_FIELDS)) else -1
    return 0 <= place < len(row) and is_carried_over(str(row[place]))


class Ledger:
    """Knows of one table's lines which say nothing of their own; only of a book of money."""

    def __init__(self, match: Match, body: Body) -> None:
        columns = match.columns
        moved = [columns[name] for name in MONEY_FIELDS if name in columns]
        self.back: dict[int, int] = {}  # row → the row that it writes back, and the other way round
        self.less: dict[int, Any] = {}  # row → so much of it was written back
        self.still: set[int] = set()
        self.opening: dict[int, Any] = {}  # row → what its words say was there before the year
        if not all(map(match.kind.field, MONEY_FIELDS)) or not moved:
            return
        balance, day, before = columns.get("balance"), columns.get(match.kind.day), None
        seen: list[tuple[int, int, Any, str]] = []
        for at, row in body.data():
            sums = {c: amounts.read(row[c]).value for c in moved if c < len(row)}
            left = (
                amounts.read(row[balance]).value
                if balance is not None and balance < len(row)
                else None
            )
            if left is not None and left == before and not any(sums.values()):
                self.still.add(at)
            before = left if left is not None else before
            words = (cell for c, cell in enumerate(row) if c != day and isinstance(cell, str))
            text = " ".join(words)
            if not any(sums.values()) and left is None and (over := _OPENING.search(text)):
                self.opening[at] = amounts.read(over[1]).value
            for column, value in sums.items():
                if value and value < 0:
                    self._write_back(at, column, -value, text, seen)
                elif value:
                    seen.append((at, column, value, text))

    @property
    def applies(self) -> bool:
        """Whether any line says nothing of its own."""
        return bool(self.back or self.less or self.still or self.opening)

    def _write_back(self, at: int, column: int, value: Any, text: str, seen: list[Any]) -> None:
        """Note which earlier entry is taken back: the one named, else the last of its sum."""
        same = [
            entry for entry in seen if entry[1:3] == (column, value) and entry[0] not in self.back
        ]
        numbers = set(_DIGITS.findall(text))
        named = [entry for entry in same if numbers & set(_DIGITS.findall(entry[3]))]
        if same:
            first = (named or same)[-1][0]
            self.back |= {at: first, first: at}
        elif more := [entry for entry in seen if entry[1] == column and entry[2] > value]:
            self.less[more[-1][0]], self.back[at] = value, more[-1][0]

    def mark(self, line: Line) -> None:
        """Make a line void that was taken back or repeats another, and say why."""
        at = line.row - 1
        if at in self.less and line.standing is Standing.CONFIRMED:
            name = next(name for name in MONEY_FIELDS if line.values.get(name))
            line.values[name] -= self.less[at]
            line.repair("told_again", f"后来冲减了{self.less[at]}元，按冲减后的数登记", field=name)
            return
        if at in self.opening:
            line.values["income"] = self.opening[at]
            line.repair("told_in_words", f"摘要写明上年结余{self.opening[at]}元", field="income")
            return
        if not (at in self.back or at in self.still) or line.standing is not Standing.CONFIRMED:
            return
        line.standing = Standing.VOID
        line.repair("told_again", self._why(at), field="text")

    def _why(self, at: int) -> str:
        first = self.back.get(at)
        if first is None:
            return "只把结余转下去，不重复计入"
        less = f"冲减第{first + 1}行，已在那一行减去"
        return less if first in self.less else f"与第{first + 1}行相抵，两行都不计入"
