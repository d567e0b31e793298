"""Find the records dated near a row's date, since tables often give dates inexactly."""

from collections import defaultdict
from datetime import date, timedelta

from daibiao.lib.date_ranges import is_coarser, is_month_only, is_year_only
from daibiao.office.importing.merge.similarity import WEEK

MAX_NEARBY = 200  # of more records only those of the day itself are compared, to stay linear
_WHOLE_YEAR = 0


class NearbyDays[Record]:
    """An index of records by their date, which may be only a month or a year."""

    def __init__(self) -> None:
        self._by_month: dict[tuple[int, int], list[tuple[date, Record]]] = defaultdict(list)
        self._by_day: dict[date, list[tuple[date, Record]]] = defaultdict(list)

    def add(self, day: date, record: Record) -> None:
        month = _WHOLE_YEAR if is_year_only(day) else day.month
        self._by_month[day.year, month].append((day, record))
        self._by_day[day].append((day, record))

    def near(self, day: date) -> list[tuple[date, Record]]:
        """Return (day, record) of the same month or less than a week away, the nearest first."""
        months = {(day.year, _WHOLE_YEAR), (day.year, day.month)}
        if is_year_only(day):
            months |= {(day.year, month) for month in range(1, 13)}
        elif not is_month_only(day):
            ends = (day + timedelta(days=sign * WEEK) for sign in (-1, 1))
            months |= {(end.year, end.month) for end in ends}
        lists = [self._by_month.get(month, []) for month in sorted(months)]
        if sum(map(len, lists)) > MAX_NEARBY:
            return self._by_day.get(day, [])[:MAX_NEARBY]
        found = [entry for entries in lists for entry in entries if _is_near(day, entry[0])]
        return sorted(found, key=lambda entry: abs(entry[0] - day))


def is_same_day(one: date | None, other: date | None) -> bool:
    """Whether both dates are exact to the day, and equal."""
    if one is None:
        return False
    return one == other and not any(is_year_only(d) or is_month_only(d) for d in (one, other))


def _is_near(one: date, other: date) -> bool:
    if (one.year, one.month) == (other.year, other.month):
        return True
    if is_coarser(one, other) or is_coarser(other, one):
        return True
    return not is_month_only(other) and abs((one - other).days) < WEEK
