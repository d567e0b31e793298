"""Format counted values for the text of a report."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal

from daibiao.figures.basis import Basis
from daibiao.figures.rounding import scale_amount
from daibiao.lib.refusal import Refused
from daibiao.text.prose.quantities.blanks import BLANK_DAY
from daibiao.text.prose.quantities.notation import GAP, QUANTITY
from daibiao.text.prose.quantities.slots import Slot

Number = int | Decimal

MULTIPLES = (("亿", 100_000_000), ("万", 10_000))
_NO_COUNT = re.compile(r"^[-−－]\s*\d|^(?![Xx]+$)[A-Za-z][-.\dA-Za-z]*$")
_MAY_BE_NEGATIVE = ("%", "％", "百分点", "元")
_ABOUT = "余多"


@dataclass(frozen=True, kw_only=True)
class FigureValue:
    """A statistic's value for a report; None for a rate whose base is 0.

    `unfilled` says why the value is only a partial count, and not the total.
    """

    code: str
    name: str
    unit: str
    value: Number | None
    unfilled: str = ""


Values = Mapping[str, FigureValue]


def format_for_slot(slot: Slot, counted: FigureValue, per: str = "") -> str | None:
    """Return a statistic's exact value with the blank's measure word; None without a value.

    Any "more than" (多, 余) of the blank is dropped. `per` is the multiple to count in (万, 亿).
    """
    if counted.value is None:
        return None
    unit = "".join(sign for sign in slot.unit if sign not in _ABOUT)
    return (
        format_number(scale_amount(counted.value, dict(MULTIPLES).get(per, factor_of(slot)))) + unit
    )


def with_typed_number(blank: str, typed: str) -> str:
    """Return the blank with the typed number in place of its placeholder: 60 makes XX份 60份.

    Words that bring their own measure word take the place of the whole blank. Raises Refused for
    what no count can be, such as -3 or abc.
    """
    if BLANK_DAY.fullmatch(blank):
        return _typed_day(blank, typed)
    # A gap is a blank only behind a word.
    quantity = QUANTITY.match(blank) or GAP.match(f"共有{blank}", 2)
    if quantity and _NO_COUNT.search(typed) and not blank.endswith(_MAY_BE_NEGATIVE):
        raise Refused(f"“{typed}”不能填在“{blank}”里，没有保存。请填0或正数。")
    if quantity is None or any(match["measure"] for match in QUANTITY.finditer(typed)):
        return typed
    start, end = quantity.span("number")
    before, after = quantity.string[quantity.start() : start], quantity.string[end:]
    if after[:1] in _ABOUT and typed.endswith(after[1:2]) and after[1:2] in dict(MULTIPLES):
        typed = typed[:-1]  # 320万 in XX余万元
    if typed.isdecimal() and not typed.endswith("0"):
        after = after.lstrip(_ABOUT)  # 12多名 would say more than 12
    typed_too = max(size for size in range(len(after) + 1) if typed.endswith(after[:size]))
    return (before if typed[:1].isdecimal() else "") + typed + after[typed_too:]


def _typed_day(blank: str, typed: str) -> str:
    """Return typed numbers as a date: 6.12 as 6月12日. Raises Refused if they don't fit `blank`."""
    if "月" in typed:
        return typed
    numbers, units = re.findall(r"\d+", typed), [unit for unit in "月日" if unit in blank]
    if len(numbers) != len(units):
        raise Refused(f"“{typed}”看不出是几月几日，没有改动。请写成“6月12日”或“6月”。")
    return "".join(f"{int(number)}{unit}" for number, unit in zip(numbers, units, strict=True))


def factor_of(slot: Slot) -> int:
    """Return the multiple that a blank counts in: 10,000 for 万, 100,000,000 for 亿, else 1."""
    return next((times for word, times in MULTIPLES if slot.unit.lstrip(_ABOUT)[:1] == word), 1)


def format_number(value: Number) -> str:
    """Return a number without exponent, separator or trailing zeros: 58, 12.5, 0.3."""
    text = format(Decimal(value).normalize(), "f")
    return text.rstrip("0").rstrip(".") if "." in text else text


def format_value(value: Number | str | list[str] | None) -> str:
    """Return a number, a name or a list of names as text; "" for None."""
    if value is None or isinstance(value, str | list):
        return "、".join(value) if isinstance(value, list) else value or ""
    return format_number(value)


def as_cell(value: Number | str | list[str] | None, basis: Basis) -> Number | str | None:
    """Return a total for a workbook cell; a lower bound is text, so that nobody sums it."""
    if isinstance(value, list) or (basis.prefix and value is not None):
        return basis.prefix + format_value(value)
    return value


def as_json(value: Number | None) -> int | float | None:
    """Return a whole number as int, any other as float, and None as None."""
    if value is None or isinstance(value, int):
        return value
    return int(value) if value == value.to_integral_value() else float(value)
