"""Parse when a plan item is due from free text: 11月下旬, 一季度, 3—4月."""

import re

from daibiao.lib.dates import MONTHS, PartialDate, read_text
from daibiao.lib.periods import Period
from daibiao.text.prose.periods import read_period

# A plan is due in December by 年底, where a report would mean the whole year.
_YEAR_END = "年底"
_WHOLE_YEAR = ("全年", "年内")
_DEADLINE = re.compile("(?<=季度|半年)[底末]?[之以]?前")


def parse_time_window(text: str, year: int) -> Period | None:
    """Return the period that the text describes, or None if it names no time in `year`."""
    if _YEAR_END in text:
        return PartialDate(year, MONTHS).period(year)
    if any(word in text for word in _WHOLE_YEAR):
        return Period.year(year)
    # What is due 三季度前 is looked for in that quarter.
    named = read_period(_DEADLINE.sub("", text))
    if named.ends and named.year_from(year) == year:
        return named.part_of(year)
    # A plan may also name one day, or list several months.
    return _parse_dates(text, year)


def _parse_dates(text: str, year: int) -> Period | None:
    written = read_text(text)
    if not written.days or written.impossible:
        return None
    periods = [day.period(year) for day in written.days]
    first, last = min(p.first for p in periods), max(p.last for p in periods)
    return Period(first, last) if first.year == last.year == year else None
