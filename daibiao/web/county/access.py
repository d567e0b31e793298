"""The first line of every view of the county's door: who asks, which county, which days."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from daibiao.lib.periods import Period
from daibiao.people.models import Identity, Role, User
from daibiao.people.queries import TownScope, author_in
from daibiao.places.models import County, Township
from daibiao.places.queries import years_of
from daibiao.registers.author import Author
from daibiao.reports.season import most_reported_year
from daibiao.web.entering import NoDesk, scope_in

NO_COUNTY = "这里是县人大看各乡镇的地方，您现在的身份不是县人大。"
OTHER_DAY = "截至日要在{first}到{last}之间，现在仍按{now}算。"
UNTIL = "county_until"  # where the session holds the chosen cut-off day


@dataclass(frozen=True, kw_only=True)
class CountyOffice:
    """Where a county's officer works: `towns` are all townships of the county, in official order.

    All of them are counted over the same `period`, so that their numbers stand side by side;
    `wrong` says why an asked cut-off day was not taken.
    """

    user: User
    scope: TownScope
    identity: Identity
    county: County
    towns: tuple[Township, ...]
    years: tuple[int, ...]
    year: int
    period: Period
    wrong: str = ""

    @property
    def author(self) -> Author:
        """On whose behalf a view writes: what is the county's own, never a township's books."""
        return author_in(self.user, self.scope)

    @property
    def townships(self) -> QuerySet[Township]:
        return Township.objects.filter(county=self.county)


def county_of(request: HttpRequest) -> CountyOffice:
    """Raises NotLoggedIn or another PermissionDenied. `?year=` and `?until=` are remembered."""
    user, scope = scope_in(request)
    mine = scope.identity
    if mine is None or mine.role != Role.COUNTY or mine.county is None:
        raise (PermissionDenied if scope.reads else NoDesk)(NO_COUNTY)
    today = timezone.localdate()
    years = {today.year: Period.year(today.year)} | years_of(mine.county)
    year = _chosen_year(request, years) or most_reported_year(mine.county, today)
    usual = years[year]
    period, wrong = _period(request, usual)
    return CountyOffice(
        user=user,
        scope=scope,
        identity=mine,
        county=mine.county,
        towns=tuple(Township.objects.filter(county=mine.county).select_related("county")),
        years=tuple(sorted(years, reverse=True)),
        year=year,
        period=period,
        wrong=wrong,
    )


def _chosen_year(request: HttpRequest, known: dict[int, Period]) -> int | None:
    """Return the year that the user chose, if any. A new choice resets the cut-off day."""
    asked = request.GET.get("year", "")
    chosen = request.session.get("year")
    if asked.isdecimal() and int(asked) in known and int(asked) != chosen:
        request.session["year"] = chosen = int(asked)
        request.session.pop(UNTIL, None)
    return chosen if chosen in known else None


def _period(request: HttpRequest, usual: Period) -> tuple[Period, str]:
    """From the usual first day to the chosen day of that year; what is wrong with that day."""
    end = date(usual.first.year, 12, 31)
    asked = request.GET.get("until", "")
    until = _day(asked or request.session.get(UNTIL, ""))
    if until is not None and usual.first <= until <= max(end, usual.last):
        if asked:
            request.session[UNTIL] = asked
        return Period(usual.first, until), ""
    if not asked:
        return usual, ""
    days = {"first": usual.first, "last": max(end, usual.last), "now": usual.last}
    words = {name: f"{day.year}年{day.month}月{day.day}日" for name, day in days.items()}
    return usual, OTHER_DAY.format(**words)


def _day(text: str) -> date | None:
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None
