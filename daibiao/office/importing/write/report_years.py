"""Find the years that an import's dates belong to, and create the missing report years."""

import re
from collections import Counter
from collections.abc import Iterable, Sequence

from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.import_hints import Stage
from daibiao.core.registers.register import Register
from daibiao.lib.months import months_after

MONTHS = 12
MIN_SHARE_DIVISOR = 5  # a fifth of all days: a few of them always lie in the year before
_YEAR = re.compile(r"(?<!\d)(20\d\d)(?=\s*[年./·-])")


def sets_year(register: Register) -> bool:
    """Return whether a register's dates show which year an upload belongs to.

    Standing registers (roster, homes, equipment and so on) carry dates of any earlier year.
    """
    if register.import_hints.stage is Stage.PEOPLE_AND_PLACES or register.slug == "village-plans":
        return False
    return bool(register.day) or "year" in register.import_hints.identity


def year_named(tops: Iterable[Sequence[Sequence[str]]]) -> int | None:
    """Return the year that most sheets name in their first rows, or None."""
    found = (Counter(_YEAR.findall(" ".join(c for row in top for c in row))) for top in tops)
    votes = Counter(years.most_common(1)[0][0] for years in found if years)
    best = votes.most_common(1)
    return int(best[0][0]) if best and best[0][1] * 2 > votes.total() else None


def find_main_years(years: Counter[int], asked: int) -> list[int]:
    """Return the years with at least a fifth of an import's dates, oldest first, or `[asked]`."""
    least = years.total() / MIN_SHARE_DIVISOR
    return sorted(year for year, days in years.items() if days >= least) or [asked]


def open_years(township: Township, years: Iterable[int], by: Author) -> None:
    """Create the missing report years, with the start and cut-off days of the newest one."""
    known = {row.year: row for row in ReportYear.objects.filter(township=township)}
    newest = known[max(known)] if known else None
    for year in sorted(set(years) - known.keys()):
        fresh = ReportYear(township=township, year=year)
        if newest is not None:
            ahead = (year - newest.year) * MONTHS
            fresh.first = months_after(newest.first, ahead)
            fresh.cut_off = months_after(newest.cut_off, ahead)
        else:
            period = period_of(township, year)
            fresh.first, fresh.cut_off = period.first, period.last
        set_report_year(report_year=fresh, by=by)
