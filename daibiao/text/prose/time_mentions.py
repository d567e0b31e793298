"""Find the times that running text names: 3月24日, 去年8月, 上半年, 2025年.

Parts of a year are read by `periods.py`.
"""

import re
from calendar import monthrange
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date

from daibiao.lib.date_tokens import ANY_NUMBER, RANGE_MARK, YEAR_NUMBER, parse_numeral
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.lib.typed_dates import RELATIVE_YEARS
from daibiao.text.prose.periods import read_period

_RELATIVE = "|".join(RELATIVE_YEARS)
_ROUGH_PARTS = {"初": "一季度", "底": "11至12月", "末": "11至12月"}
_TIME = lazy_re(
    rf"(?<![\d.])(?:(?P<year>{YEAR_NUMBER})年度?|(?P<relative>{_RELATIVE})的?)?"
    f"(?:(?P<months>[上下]半年|[第前]?[一二三四1-4]季度|{ANY_NUMBER}(?:{RANGE_MARK}{ANY_NUMBER}月|月[上中下]旬))"
    f"|(?P<month>{ANY_NUMBER}|元)(?:月|(?=(?:[、和]{ANY_NUMBER}){{1,6}}月))"
    f"(?:(?P<day>{ANY_NUMBER})(?:[日号]?{RANGE_MARK}(?P<last_day>{ANY_NUMBER}))?[日号])?)"
    rf"|(?<![\d.])(?P<only_year>{YEAR_NUMBER})(?:年度?|(?={RANGE_MARK}{YEAR_NUMBER}年))"
    f"|(?:(?P<rough_year>{_RELATIVE})年?|(?<![一全半当每])年)(?P<rough>[初底末])(?!以来)"
)


@dataclass(frozen=True)
class TimeMention:
    """`days` is None for a time that no calendar has. Those of 年初 are only a guess: it
    `is_rough`.
    """

    start: int
    end: int
    days: Period | None
    is_rough: bool = False

    @property
    def is_year(self) -> bool:
        return self.days is not None and self.days == Period.year(self.days.first.year)

    @property
    def is_within_month(self) -> bool:
        return self.days is not None and self.days.first.month == self.days.last.month

    def covers(self, other: TimeMention) -> bool:
        """Whether it is a true way to say the other: 8月 for 8月14日, but not the reverse."""
        if self.days is None or other.days is None:
            return False
        return self.days.first <= other.days.first and other.days.last <= self.days.last


def find_time_mentions(text: str, this_year: int) -> Iterator[TimeMention]:
    """Yield the times in order. One without a year is of `this_year`, which is also 今年."""
    for match in _TIME.finditer(text):
        year = this_year + RELATIVE_YEARS.get(match["relative"] or match["rough_year"], 0)
        if written := match["year"] or match["only_year"]:
            year = parse_numeral(written)
        try:
            days = _days_of(match, year)
        except ValueError:  # 13月, 2月30日
            days = None
        yield TimeMention(*match.span(), days, is_rough=bool(match["rough"]))


def _days_of(match: re.Match[str], year: int) -> Period | None:
    if match["only_year"]:
        return Period.year(year)
    if part := match["months"] or _ROUGH_PARTS.get(match["rough"]):
        return read_period(part).part_of(year)
    month = parse_numeral(match["month"])
    first, last = 1, monthrange(year, month)[1]
    if match["day"]:
        first = parse_numeral(match["day"])
        last = parse_numeral(match["last_day"] or match["day"])
    if last < first:
        return None
    return Period(date(year, month, first), date(year, month, last))
