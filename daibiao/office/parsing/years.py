"""Infer the year of a date written without one, and detect mistyped years."""

import datetime as dt
import itertools
from bisect import bisect_left
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from operator import itemgetter

from daibiao.lib.date_ranges import Month
from daibiao.lib.dates import PartialDate

MAX_DAYS_LATER = 330
_ORDER_TOLERANCE = dt.timedelta(days=31)
_TURN_OF_YEAR = dt.timedelta(days=92)
MIN_DATES = 5
FIRST_AUTUMN_MONTH = 10
LAST_WINTER_MONTH = 2
_NEARLY_A_YEAR = dt.timedelta(days=300)


@dataclass
class YearGuide:
    """The dates with explicit years in a table's first date column, by row."""

    year: int
    rows: list[int] = field(default_factory=list)
    days: list[dt.date] = field(default_factory=list)
    ordered: bool = False
    every: Sequence[tuple[int, dt.date]] = ()

    @classmethod
    def of(
        cls,
        year: int,
        written: Sequence[tuple[int, dt.date]],
        every: Sequence[tuple[int, dt.date]] = (),
    ) -> YearGuide:
        """Build from sorted (row, date) pairs; `every` also includes dates without a written
        year.
        """
        rows = [row for row, _ in written]
        days = [day for _, day in written]
        rising = sum(a <= b for a, b in itertools.pairwise(days))
        return cls(year, rows, days, rising >= 0.75 * (len(days) - 1) - 0.5, every or written)

    @cached_property
    def believed(self) -> YearGuide:
        """This guide with mistyped years corrected."""
        days = [self.typo(day, row) or day for row, day in zip(self.rows, self.days, strict=True)]
        return replace(self, days=days) if days != self.days else self

    def around(self, row: int) -> tuple[dt.date | None, dt.date | None]:
        """Return the nearest written dates above and below a row."""
        at = bisect_left(self.rows, row)
        above = self.days[at - 1] if at else None
        at += at < len(self.rows) and self.rows[at] == row
        return above, self.days[at] if at < len(self.rows) else None

    def near(self, row: int) -> tuple[Month, str] | None:
        """Return (the adjacent rows' month, evidence), or None unless they are in one year.

        Only two neighbours of one month are evidence: a single one could not have disagreed.
        """
        at = bisect_left(self.every, row, key=itemgetter(0))
        above = self.every[at - 1][1] if at else None
        at += at < len(self.every) and self.every[at][0] == row
        below = self.every[at][1] if at < len(self.every) else None
        neighbour = above or below
        if neighbour is None or (below or neighbour).year != neighbour.year:
            return None
        month = Month(neighbour.year, neighbour.month)
        is_enclosed = above is not None and below is not None and above.month == below.month
        return month, f"上下两行都在{month.year}年{month.month}月" if is_enclosed else ""

    def begins(self, row: int) -> bool:
        """Return whether no date is written above the row."""
        return not self.rows or row <= self.rows[0]

    def first(self, day: PartialDate, row: int) -> int:
        """Return the year of the row's main date: the workbook's, unless its neighbours imply
        another.
        """
        if not self.ordered:
            return self.year
        above, below = self.believed.around(row)
        own = to_calendar_date(day, self.year)
        if own and any(near and abs(own - near) <= _ORDER_TOLERANCE for near in (above, below)):
            return self.year  # a few days out of order
        for year in (self.year, self.year - 1, self.year + 1):
            date = to_calendar_date(day, year)
            if date and (above is None or above <= date) and (below is None or date <= below):
                if above is None and below and not _may_open_table(date, below):
                    return self.year
                far = year > self.year and above is not None and date - above > _TURN_OF_YEAR
                return year if (above or below) and not far else self.year
        return self.year

    def typo(self, date: dt.date, row: int) -> dt.date | None:
        """Return the date in its neighbours' year if its own year is an outlier, else None."""
        if not self.ordered or date.year == self.year:
            return None
        above, below = self.around(row)
        if above is None or below is None:
            likely = self._typo_at_the_edge(date, above, below)
            return (
                None if likely and self._is_ordered_only_as_written(date, likely, row) else likely
            )
        if above.year != below.year or above.year == date.year or above <= date <= below:
            return None
        likely = to_calendar_date(PartialDate(above.year, date.month, date.day), above.year)
        fits = likely and above - _ORDER_TOLERANCE <= likely <= below + _ORDER_TOLERANCE
        return likely if fits else None

    def _is_ordered_only_as_written(self, date: dt.date, likely: dt.date, row: int) -> bool:
        """Return whether the next line, which has no year, follows the day only as it is
        written.
        """
        at = bisect_left(self.every, row + 1, key=itemgetter(0))
        following = self.every[at][1] if at < len(self.every) else None
        return following is not None and date <= following < likely - _ORDER_TOLERANCE

    def _typo_at_the_edge(
        self, date: dt.date, above: dt.date | None, below: dt.date | None
    ) -> dt.date | None:
        """Correct a first or last row that is nearly a year from its only neighbour, or return
        None.

        A date that is in order is corrected only to one that is also in order.
        """
        next_to = above or below
        if next_to is None or next_to.year != self.year or abs(next_to - date) < _NEARLY_A_YEAR:
            return None
        likely = to_calendar_date(PartialDate(self.year, date.month, date.day), self.year)
        if likely is None or abs(next_to - likely) > _ORDER_TOLERANCE:
            return None
        better = _in_order(above, likely, below) or not _in_order(above, date, below)
        return likely if better else None


def with_turn_of_year(days: list[tuple[int, dt.date]], year: int) -> list[tuple[int, dt.date]]:
    """Adjust the years of yearless dates that cross New Year.

    In 12月4日, 12月28日, 1月3日 … 11月2日 the longer part belongs to the workbook's year.
    """
    drops = [
        at
        for at, ((_, above), (_, below)) in enumerate(itertools.pairwise(days), 1)
        if above - below > _ORDER_TOLERANCE
    ]
    if len(drops) != 1 or len(days) < MIN_DATES:
        return days
    (at,) = drops
    if days[at - 1][1].month < FIRST_AUTUMN_MONTH or days[at][1].month > LAST_WINTER_MONTH:
        return days
    before, after = days[:at], days[at:]
    if len(before) > len(after):
        return before + _in_year(after, year + 1)
    is_last_year = all(day.month >= FIRST_AUTUMN_MONTH for _, day in before)
    return (_in_year(before, year - 1) if is_last_year else before) + after


def with_written_autumn(
    days: list[tuple[int, dt.date]], bare_rows: Collection[int], year: int
) -> list[tuple[int, dt.date]]:
    """Return the days with last year's for those that lead from its written autumn to New Year.

    In 2025年11月20日, 12月18日, 1月9日 the second day is in 2025. `bare_rows` have no written year.
    """
    opening: list[tuple[int, dt.date]] = []
    for row, day in days:
        if day.month < FIRST_AUTUMN_MONTH:
            return opening + days[len(opening) :] if day.year == year else days
        if row in bare_rows and opening:
            opening += _in_year([(row, day)], year - 1)
        elif day.year == year - 1:
            opening.append((row, day))
        else:
            break
    return days


def _may_open_table(date: dt.date, below: dt.date) -> bool:
    """Whether a first row may have this date: 8月 above 6月 is out of order, not last year's."""
    if date.year == below.year or below - date <= _TURN_OF_YEAR:
        return True
    return date.month >= FIRST_AUTUMN_MONTH and below.month <= LAST_WINTER_MONTH


def _in_year(days: list[tuple[int, dt.date]], year: int) -> list[tuple[int, dt.date]]:
    return [
        (row, to_calendar_date(PartialDate(year, day.month, day.day), year) or day)
        for row, day in days
    ]


def _in_order(above: dt.date | None, date: dt.date, below: dt.date | None) -> bool:
    return (above or date) <= date <= (below or date)


def infer_following_year(
    day: PartialDate, after: dt.date | None, year: int, *, carried: bool = False
) -> int:
    """Return the year of a date that follows `after`, preferring the workbook's if it fits."""
    if after is None:
        return year
    own = to_calendar_date(day, year)
    soon = own is not None and 0 <= (own - after).days <= MAX_DAYS_LATER
    is_same_year = own is not None and after.year == year and own >= after
    if own and (carried or soon or is_same_year):
        return year
    return min(
        (y for y in (after.year, after.year + 1, after.year - 1) if to_calendar_date(day, y)),
        key=lambda y: _distance(to_calendar_date(day, y), after),
        default=year,
    )


def _distance(date: dt.date | None, after: dt.date) -> int:
    delta = (date - after).days if date else 10_000
    return delta if delta >= 0 else -3 * delta


def to_calendar_date(day: PartialDate, year: int) -> dt.date | None:
    """Return the calendar day, or None when it does not exist."""
    try:
        return dt.date(day.year or year, day.month or 1, day.day or 1)
    except ValueError:
        return None


def to_date_or_month(day: PartialDate, year: int) -> dt.date | Month | None:
    """Return the day, or the month where no day is written; None for what does not exist."""
    if day.month is None:
        return None
    if day.day is None:
        return Month(day.year or year, day.month, day.part) if 1 <= day.month <= 12 else None
    return to_calendar_date(day, year)
