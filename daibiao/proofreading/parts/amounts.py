"""The numbers of a page that can be reckoned with, kind by kind."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import accumulate
from operator import attrgetter
from typing import NamedTuple

from daibiao.proofreading.parts.quantities import Quantity, is_inside_another

REACH = 420  # characters within which a paper reckons with a number
MOST = 12  # numbers that are reckoned with at once
_MYRIAD, _FEW = 10_000, 2
_KINDS = {"名": "人", "位": "人", "张": "票"}
_NEVER = frozenset({"岁", "天", "个月", "小时", "分钟", "个百分点"})
_LEAD = re.compile(r"[^，。；：、\n（）]*")
_FOR_EACH = re.compile(
    r"每(?!年)|[人户亩平]均|单价|标准|扣(?!除)|不足$|低于|[多少]于|最[多高]|上限"
)
_A_BOUND = re.compile(r"[及或]?以[上下内]|[至到—-]\d|之间")
_START = attrgetter("start")
_A_CLAUSE = 24


class Amount(NamedTuple):
    """`lead` is its clause before it, `behind` the rest; `sentence` and `line` are their starts."""

    start: int
    end: int
    value: Decimal
    kind: str
    lead: str
    behind: str
    sentence: int
    line: int
    scale: int  # 10000 where it is told in 万

    def is_near(self, right: Decimal, share: Decimal) -> bool:
        """Whether it is off by no more than that share, or by one or two."""
        few = min(Decimal(_FEW), right / _FEW)
        return 0 < abs(self.value - right) <= max(max(right, self.value) * share, few)

    @property
    def words(self) -> str:
        return f"{self.lead} {self.behind}"


Row = Sequence[Amount]


class Amounts:
    """`prices` are what is said of each: 每人60元."""

    def __init__(self, text: str, quantities: Sequence[Quantity]) -> None:
        self.text = text
        self.all: list[Amount] = []
        self.prices: list[Amount] = []
        self.of_kind: defaultdict[str, list[Amount]] = defaultdict(list)
        for quantity in filter(self._can_be_reckoned_with, quantities):
            amount = self._amount(quantity)
            if _FOR_EACH.search(amount.lead):
                self.prices.append(amount)
            else:
                self.all.append(amount)
                self.of_kind[amount.kind].append(amount)

    def before(self, at: int, kind: str) -> Row:
        return between(self.of_kind[kind], at - REACH, at)[-MOST:]

    def behind(self, at: int, kind: str) -> Row:
        return between(self.of_kind[kind], at, at + REACH)[:MOST]

    def around(self, amount: Amount) -> Row:
        return [*self.before(amount.start, amount.kind), *self.behind(amount.end, amount.kind)]

    def _can_be_reckoned_with(self, quantity: Quantity) -> bool:
        is_plain = quantity.is_exact and self.text[quantity.start].isdigit() and quantity.value
        if not is_plain or quantity.unit in _NEVER or self.text[quantity.start - 1] in "至—-":
            return False
        return not (
            _A_BOUND.match(self.text, quantity.end) or is_inside_another(self.text, quantity)
        )

    def _amount(self, quantity: Quantity) -> Amount:
        text, start, end = self.text, quantity.start, quantity.end
        lead = _LEAD.match(text[max(0, start - _A_CLAUSE) : start].removesuffix("：")[::-1])
        behind = _LEAD.match(text, end, end + _A_CLAUSE)
        line = text.rfind("\n", 0, start) + 1
        return Amount(
            start,
            end,
            quantity.value,
            _KINDS.get(quantity.unit, quantity.unit),
            lead[0][::-1] if lead else "",
            behind[0] if behind else "",
            max(line, text.rfind("。", line, start) + 1),
            line,
            _MYRIAD if "万" in text[start:end] else 1,
        )


def between(row: Row, start: int, end: int) -> Row:
    return row[bisect_left(row, start, key=_START) : bisect_left(row, end, key=_START)]


def total(row: Row) -> Decimal:
    return sum((amount.value for amount in row), Decimal(0))


def sums_in(row: Row) -> Iterator[Decimal]:
    """Of every two or more that follow one another."""
    for first in range(len(row) - 1):
        yield from list(accumulate(amount.value for amount in row[first:]))[1:]


def pairs_in(words: str) -> list[str]:
    """Every two characters side by side: texts that share some speak of one thing."""
    return [words[at : at + 2] for at in range(len(words) - 1)]
