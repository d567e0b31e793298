"""The notation of queries for a model: 条数(代表建议办理台账; 领域=道路交通/农田水利).

A parsed query holds only registers, columns and values that were offered. Its words are looked up,
and never run.
"""

import re
import unicodedata
from collections.abc import Mapping, Sequence
from datetime import date

from daibiao.figures.measure import Aggregation
from daibiao.figures.register_queries.columns import UNTIL, ChoiceColumn, DayColumn, SessionColumn
from daibiao.figures.register_queries.offers import OfferedColumn, RegisterOffer
from daibiao.figures.register_queries.query import ANY_BUT, EMPTY, Query, query_figure
from daibiao.figures.register_queries.roster import AgeColumn, parse_age_range
from daibiao.figures.subperiods import YEARS, parse_iso_day
from daibiao.lib.date_ranges import Month
from daibiao.lib.dates import ParsedDates, read_text
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period

MAX_QUERY_CHARS = 300
EARLIEST = "最早"
FUNCTIONS = {
    "条数": Aggregation.COUNT,
    "合计": Aggregation.SUM,
    "种数": Aggregation.DISTINCT,
    EARLIEST: Aggregation.COUNT,
}
# The label of a choice may have brackets of its own: A类(已解决).
QUERY = lazy_re(rf"({'|'.join(FUNCTIONS)}) *\(((?:[^()]|\([^()]*\))*+)\)")
LAST_MONTH = 12
_CONDITION = lazy_re("([^=≠!<]+)(=|≠|!=|<>)(.+)")
_EMPTY_WORDS = frozenset({"空", "空白", "未填"})
_LAST_YEAR = frozenset({"年度=上年", "年度=去年"})


class UnknownQuery(ValueError):
    """It names a register, a column or a value that was not offered, or is beyond a limit."""


def describe_offer(offer: RegisterOffer) -> str:
    """Return one line with the register's columns and their values."""
    parts = [
        f"{one.column.heading}：{'、'.join(one.labels.values())}"
        if one.labels
        else f"{one.column.heading}（日期）"
        for one in offer.columns
    ]
    parts += [f"{column.heading}（数）" for column in offer.summed]
    persons = (one for one in offer.distinct if one.field not in offer.register.columns)
    parts += [f"{column.heading}（只能数种数）" for column in persons]
    return f"{offer.register.name}｜{'；'.join(parts)}"


def parse_query(text: str, offers: Sequence[RegisterOffer], period: Period) -> Query:
    """Return the query that the text is, in a paper on that period. Raises UnknownQuery."""
    match = QUERY.fullmatch(_plain(text)) if len(text) <= MAX_QUERY_CHARS else None
    if match is None:
        raise UnknownQuery(text)
    name, *parts = re.split("[;,]", match[2].rstrip(";,"))
    offer = _look_up(name, {offer.register.name: offer for offer in offers})
    how, field, earliest = FUNCTIONS[match[1]], "", ""
    if match[1] == EARLIEST:
        days = (one.column for one in offer.columns if isinstance(one.column, DayColumn))
        earliest = _look_up(parts.pop(0) if parts else "", {c.heading: c.key for c in days})
    elif how is not Aggregation.COUNT:
        measured = offer.summed if how is Aggregation.SUM else offer.distinct
        field = _look_up(parts.pop(0) if parts else "", {c.heading: c.field for c in measured})
    narrowing = [part for part in parts if part not in _LAST_YEAR]
    conditions = {}
    for heading, sign, values in map(_split_condition, narrowing):
        offered = _look_up(heading, {one.column.heading: one for one in offer.columns})
        accepted = _parse_values(values, offered, period.book_year)
        conditions[offered.column.key] = accepted if sign == "=" else [ANY_BUT, *accepted]
    own_days = conditions.get(offer.register.source.day, [])
    is_of_last_year = narrowing != parts or _lie_in_year_before(own_days, period)
    query = Query(offer.register, conditions, how, field, is_of_last_year, earliest=earliest)
    if len(conditions) != len(narrowing) or query_figure(query.own_code) is None:
        raise UnknownQuery(text)
    return query


def _split_condition(part: str) -> tuple[str, str, str]:
    match = _CONDITION.fullmatch(part)
    if match is None:
        raise UnknownQuery(part)
    return match[1], match[2], match[3]


def _lie_in_year_before(ranges: Sequence[str], period: Period) -> bool:
    ends = [parse_iso_day(end) for one in ranges for end in one.split(UNTIL)]
    earlier = period.a_year_earlier
    return bool(ends) and all(day and day in earlier and day not in period for day in ends)


def _parse_days(text: str, year: int) -> list[str]:
    """Return the ranges of days that the text names, in the form of a code."""
    for pieces in ([text], text.split("/")):  # 2026/4/1 is one day
        ranges = [days_written(read_text(piece), year) for piece in pieces]
        if all(ranges):
            return [f"{one.first}{UNTIL}{one.last}" for own in ranges for one in own]
    raise UnknownQuery(text)


def days_written(parsed: ParsedDates, year: int) -> list[Period]:
    """Return the days of each date, month or range; none if any part was not understood."""
    if parsed.rest or parsed.unclear or parsed.turned or parsed.serial or parsed.impossible:
        return []
    periods = []
    for one in parsed.days:
        year = one.year or year
        if year not in YEARS or one.part:
            return []
        first = date(year, one.month or 1, one.day or 1)
        last = first if one.day else Month(year, one.month or LAST_MONTH).last
        periods.append(Period(first, last))
    if not parsed.span:
        return periods
    first, last = periods[0].first, periods[-1].last
    return [Period(first, last)] if first <= last else []


def _parse_values(text: str, offered: OfferedColumn, year: int) -> list[str]:
    column = offered.column
    if text in _EMPTY_WORDS:
        return [EMPTY]
    if isinstance(column, DayColumn):
        return _parse_days(text, year)
    if isinstance(column, AgeColumn):
        return [parse_age_range(one) for one in text.split("/")]
    by_label = {label: value for value, label in offered.labels.items()}
    if isinstance(column, SessionColumn) and text not in by_label:
        days = (one.partition(UNTIL)[0] for one in _parse_days(text, year))
        return [_look_up(day, by_label) for day in days]
    if isinstance(column, ChoiceColumn):  # a choice that no row has is a true 0
        for value, option in column.options.items():
            by_label[option.label] = value
            by_label.setdefault(option.label.partition("（")[0], value)
    is_one = any(_plain(label) == text for label in by_label)
    return [_look_up(one, by_label) for one in ([text] if is_one else re.split("[/、]", text))]


def _look_up[Found](words: str, known: Mapping[str, Found]) -> Found:
    for name, found in known.items():
        if _plain(name) == words:
            return found
    raise UnknownQuery(words)


def _plain(text: str) -> str:
    return "".join(unicodedata.normalize("NFKC", text).split())
