"""The items of the county's sheet: figures, numbers of the county's own, and texts."""

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property, lru_cache

from daibiao.county.cell_values import normalize, parse_number
from daibiao.county.sheet_headings import figure_of_item
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.catalogue.places import UNLISTED
from daibiao.figures.codes import figure_of, subject_of, without_township
from daibiao.figures.comparisons import AGAINST
from daibiao.figures.figure import Figure, Kind
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.values import format_number

OWN = "own."  # before the name of an item that is no figure
MAX_NAME_CHARS = 100
MAX_KEY_CHARS = 190  # with a prefix, it is the code of a stated total
MAX_TEXT_CHARS = 400
# A township reports after all its districts have voted, so then these two are the same.
STAND_INS = {"elections.voters_counted": "elections.voters"}
RATE = re.compile(r"率|%|占比|比例")
AVERAGE = re.compile(r"平均|[人户]均")
IDENTIFIER = re.compile(
    r"[(（]文字[)）]|(电话|手机|传真|号码?|代码|编码|邮编|联系方式|日期|时间|年度|年份|月份"
    r"|届次|备注|姓名|排名|(填表|填报|联系|负责|审核)人)($|[ (（])"
)
_YUAN = {"元": 1, "万元": 10_000}
_MONEY = re.compile(r"([\d,.]+)(万?元)")
_OF_TIMES = frozenset({"人次", "户次"})
_NUMBER_AND_WORD = re.compile(r"[\d,.]+([一-鿿]{1,2})(?<![年月日号届])")
_NAMES_KEPT = 2000
_UNIT = re.compile(r"[（(]([^（）()]{1,4})[）)]$")


@dataclass(frozen=True)
class SheetItem:
    """`key` is a figure's code, or OWN and the name. An own item with a `unit` is a number."""

    key: str
    name: str = field(compare=False)
    unit: str = field(default="", compare=False)
    figure: Figure | None = field(default=None, compare=False)

    @classmethod
    def of_figure(cls, figure: Figure) -> SheetItem:
        return cls(figure.code, figure.name, figure.unit, figure)

    @classmethod
    def own(cls, heading: str) -> SheetItem:
        heading = "".join(heading.split()).replace("(", "（").replace(")", "）")[:MAX_NAME_CHARS]
        unit = _UNIT.search(heading)
        return cls(OWN + heading, _UNIT.sub("", heading) or heading, unit[1] if unit else "")

    @property
    def heading(self) -> str:
        return f"{self.name}（{self.unit}）" if self.unit else self.name

    @cached_property
    def is_number(self) -> bool:
        return self.figure is not None or (bool(self.unit) and not self._is_identifier)

    @property
    def is_rate(self) -> bool:
        """A figure that is worked out from two others, and so is never typed."""
        return self.figure is not None and self.figure.kind is Kind.RATE

    @property
    def is_ratio(self) -> bool:
        """Whether its words name a rate or an average."""
        return bool(RATE.search(self.heading) or AVERAGE.search(self.name))

    @cached_property
    def adds_up(self) -> bool:
        """Whether an own item's numbers may be added: no telephone, rate or average."""
        return not (self._is_identifier or self.is_ratio)

    @property
    def _is_identifier(self) -> bool:
        return IDENTIFIER.search(self.heading) is not None

    def parse(self, typed: str) -> str:
        """Return the value as it is stored; "" for an empty cell. Raises Refused."""
        text = typed.strip()
        if len(text) > MAX_TEXT_CHARS:
            raise Refused(f"一格最多{MAX_TEXT_CHARS}个字。")
        number, measured = self.number_in(text), _NUMBER_AND_WORD.fullmatch(normalize(text))
        if not (text and self.is_number):
            if measured and self.adds_up and number is None:  # it would be missing from the total
                raise Refused("这样写不能合计，请只填一个数。")
            return text
        if measured and number is not None and _counts_otherwise(measured[1], self.unit):
            raise Refused(f"这一栏的单位是{self.unit}，不是{measured[1]}；核对后请只填数字。")
        if number is None or number < 0:
            raise Refused("请只填一个数；确实没有的填0，不知道的空着。")
        if self.figure and self.unit != "元" and number != number.to_integral_value():
            raise Refused("请填整数。")
        return format_number(number)

    def tidy(self, typed: str) -> str:
        """Return the value as it would be stored, or as it is if it cannot be."""
        try:
            return self.parse(typed)
        except Refused:
            return typed

    def number_in(self, text: str) -> Decimal | None:
        """Return 34 for 34 and for 34 with a measure word, but nothing for 34% of a count."""
        money = _MONEY.fullmatch(normalize(text)) if self.unit in _YUAN else None
        if money and (amount := parse_number(money[1])) is not None:
            return amount * _YUAN[money[2]] / _YUAN[self.unit]
        bare = normalize(text).removesuffix(self.unit)
        return None if bare.endswith("%") else parse_number(bare)


@lru_cache(_NAMES_KEPT)
def item_of_key(key: str) -> SheetItem | None:
    if key.startswith(OWN):
        return SheetItem.own(key.removeprefix(OWN)) if key.removeprefix(OWN).strip() else None
    figure = figure_of(key) if len(key) <= MAX_KEY_CHARS else None
    return SheetItem.of_figure(figure) if figure and _is_of_each_township(figure) else None


def _is_of_each_township(figure: Figure) -> bool:
    """Whether it is a number of the sheet's period whose values give the county's."""
    if figure.kind is Kind.NAME:
        return False
    if figure.code in BY_CODE:
        return True
    if figure.kind is Kind.RATE:
        parts = map(item_of_key, (figure.numerator, figure.denominator))
        return figure.from_two is None and all(parts)
    is_of_one = subject_of(figure.code) or without_township(figure.code)[1]
    return not (is_of_one or AGAINST in figure.code or figure.code in UNLISTED)


def rate_among(heading: SheetItem, items: Collection[SheetItem]) -> SheetItem | None:
    """Return the figure of that name that is a rate of two of the items."""
    keys = {item.key for item in items}
    keys |= {code for code, other in STAND_INS.items() if other in keys}
    rates = (f for f in BY_CODE.values() if f.name == heading.name and f.kind is Kind.RATE)
    return next(
        (SheetItem.of_figure(f) for f in rates if {f.numerator, f.denominator} <= keys), None
    )


@lru_cache(_NAMES_KEPT)
def item_of_heading(heading: str) -> SheetItem:
    """Return the figure that a heading clearly names in its own unit, or else an own item.

    A rate that somebody gives is an own item: the sheet's rates come from their parts.
    """
    own = SheetItem.own(heading)
    figure = BY_CODE.get(figure_of_item(heading)) if own.adds_up else None
    if figure is None or figure.kind in {Kind.NAME, Kind.RATE} or "万" in own.unit:
        return own
    return own if _counts_otherwise(own.unit, figure.unit) else SheetItem.of_figure(figure)


def _counts_otherwise(unit: str, other: str) -> bool:
    """Whether just one of two units counts every time: 30户 and 30户次 are different numbers."""
    return bool(unit and other) and unit != other and not _OF_TIMES.isdisjoint({unit, other})
