"""Find the dates of running text that name at least a year and a month."""

from collections.abc import Iterator
from typing import NamedTuple

from daibiao.lib.date_tokens import ANY_NUMBER, YEAR_NUMBER, parse_numeral
from daibiao.lib.lazy_regex import lazy_re

# Unlike a cell, running text needs the words 年 and 月: 2025.3 may be an amount.
_DATE = lazy_re(rf"(?<!\d)({YEAR_NUMBER}) ?年 ?({ANY_NUMBER}|元) ?月(?: ?{ANY_NUMBER} ?[日号])?")


class Date(NamedTuple):
    start: int
    end: int
    year: int
    month: int


def find_dates(text: str) -> Iterator[Date]:
    for match in _DATE.finditer(text):
        yield Date(*match.span(), parse_numeral(match[1]), parse_numeral(match[2]))
