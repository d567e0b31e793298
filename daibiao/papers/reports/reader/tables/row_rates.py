"""Find the numerator and denominator columns of a table's rate, and compute the rate."""

from collections.abc import Sequence
from decimal import Decimal

from daibiao.figures.count import rate
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.tables.form_cells import bare_label
from daibiao.papers.reports.values import format_number

_NUMBER = lazy_re(r"[0-9]{1,12}(?:\.[0-9]{1,4})?")
_RATE = lazy_re("(?P<part>.*?)(?:率|所?占比例?|比[例重]|百分比)")
_COUNT = lazy_re("(?:其中[：:]?)?已?(?P<words>.*?)(?:[人件条次户个]?数量?)?")
_WHOLE = lazy_re(".*(?:总|[合总小]计|提出|收到|收集|受理|交办|应到|排查).{0,2}")
Headings = Sequence[str]  # those over one column, from the top


def rate_columns(columns: Sequence[Headings]) -> dict[int, tuple[int, int]]:
    """Map each rate column's index to the indexes of its numerator and denominator, if certain.

    办结率 is 办结 divided by the only total in its group of columns; for 占比 the numerator is the
    column to its left.
    """
    labels = [_counted(headings) for headings in columns]
    rates = {}
    for at, label in enumerate(labels):
        if named := _RATE.fullmatch(label):
            before = [column for column in range(at) if not _RATE.fullmatch(labels[column])]
            group = [column for column in before if columns[column][:-1] == columns[at][:-1]]
            parts = [column for column in group if labels[column] == named["part"]]
            if not named["part"]:
                parts = [column for column in group if column == at - 1]
            wholes = [
                column
                for column in group
                if column not in parts and _WHOLE.fullmatch(labels[column])
            ]
            if len(parts) == len(wholes) == 1:
                rates[at] = parts[0], wholes[0]
    return rates


def _counted(headings: Headings) -> str:
    """Return what a column counts: its last heading without affixes (办结 for 已办结数（件）)."""
    match = _COUNT.fullmatch(bare_label("".join(headings[-1:])))
    return match["words"] if match else ""


def rate_words(part: str, whole: str, heading: str) -> str:
    """Return `part` / `whole` as a percentage, with % unless `heading` has it; "" if unknown."""
    is_known = _NUMBER.fullmatch(part) and _NUMBER.fullmatch(whole)
    value = rate(Decimal(part), Decimal(whole)) if is_known else None
    sign = "" if {"%", "％"} & {*heading} else "%"
    return "" if value is None else format_number(value) + sign
