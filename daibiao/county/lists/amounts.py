"""Read the numbers of a list's columns, in the unit that the county's form asks for."""

from collections.abc import Sequence
from decimal import Decimal

from daibiao.county.cell_values import normalize, parse_number
from daibiao.lib.lazy_regex import lazy_re

NIL = frozenset({"", "无", "/", "-", "—"})
TICKS = frozenset("√✓✔☑")
YUAN = {"元": 1, "万元": 10_000}
_BRACKETED = lazy_re("[（(](?:单位[：:])?([^（()）]+)[）)]")
_MONEY = lazy_re("金额|资金|投资|经费|费用|预算|补[贴助]|收入|支出|投入|款")
_WITH_UNIT = lazy_re("(.*?)(万元?|元)")


def money_unit(headings: Sequence[str], unit_above: str) -> str:
    """Return 元 or 万元 for a column of money, by its brackets or the table's; else ""."""
    if units := _BRACKETED.findall("".join(headings)):
        return str(units[-1]) if units[-1] in YUAN else ""
    return unit_above if _MONEY.search("".join(headings)) else ""


def amount_in(words: str, unit: str, wanted: str) -> Decimal | None:
    """Return a cell's number in the `wanted` unit of money; None if it is no number.

    The cell is in its column's `unit`, unless it names one itself, as 30万元 does.
    """
    if wanted and (match := _WITH_UNIT.fullmatch(normalize(words))):
        words, unit = match[1], "元" if match[2] == "元" else "万元"
    number = None if normalize(words).endswith("%") else parse_number(words)
    if number is None or not (unit and wanted):
        return number
    return number * YUAN[unit] / YUAN[wanted]


def column_total(texts: Sequence[str]) -> Decimal | None:
    """Return the sum of a column's numbers, or how many ticks it has; None if it has neither."""
    filled = [text for text in map(normalize, texts) if text not in NIL]
    if filled and TICKS.issuperset(filled):
        return Decimal(len(filled))
    numbers = [*map(parse_number, filled)]
    known = [number for number in numbers if number is not None]
    return sum(known, Decimal()) if known and known == numbers else None


def as_written(number: Decimal) -> str:
    """Return all digits of a number, without the zeros that would make it a text in Excel."""
    return format(number.normalize(), "f")
