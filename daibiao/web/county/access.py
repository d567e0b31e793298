"""The access check of every county view, and the year and period that it shows."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from daibiao.core.people.models import Identity, Role, User
from daibiao.core.people.queries import TownScope, author_in
from daibiao.core.places.models import County, FigureSource, Township
from daibiao.core.places.queries import years_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.status import Holder, Party
from daibiao.county.models import Circular
from daibiao.county.queries import collections_of
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.papers.reports.periods import ReportSpan, month_spans, spans_of
from daibiao.papers.reports.totals.reporting_year import most_reported_year
from daibiao.web.identity import NoDesk, get_user_scope

NO_COUNTY = "这里是县人大看各乡镇的地方，您现在的身份不是县人大。"
CUT_OFF_OUT_OF_RANGE = "截至日要在{first}到{last}之间，现在仍按{now}算。"
UNTIL = "county_until"  # where the session holds the chosen cut-off day
FIRST = "county_first"  # and the first day, if that was chosen too


@dataclass(frozen=True, kw_only=True)
class CountyContext:
    """The context of a county request. `towns` are all its townships, in official order.

    All are counted over the same `period`, so that they compare. `spans` are the periods on
    offer. `wrong` explains a rejected cut-off day.
    """

    user: User
    scope: TownScope
    identity: Identity
    county: County
    towns: tuple[Township, ...]
    years: tuple[int, ...]
    year: int
    period: Period
    spans: tuple[ReportSpan, ...] = ()
    wrong: str = ""

    @property
    def towns_here(self) -> list[Township]:
        """Those that keep their records in this database."""
        return [town for town in self.towns if town.figure_source == FigureSource.HERE]

    @cached_property
    def collections(self) -> list[Circular]:
        return [*collections_of(self.county).defer("words")]

    @property
    def span(self) -> ReportSpan | None:
        return next((span for span in self.spans if span.period == self.period), None)

    @property
    def holder(self) -> Holder:
        """This reader as the holder of a matter."""
        return Holder(Party.COUNTY)

    @property
    def author(self) -> Author:
        """The author for writes to the county's own data, never to a township's registers."""
        return author_in(self.user, self.scope)

    @property
    def townships(self) -> QuerySet[Township]:
        return Township.objects.filter(county=self.county)


def get_county_context(request: HttpRequest) -> CountyContext:
    """Raises NotLoggedIn or another PermissionDenied.

    `?year=`, `?span=`, `?first=` and `?until=` are remembered.
    """
    user, scope = get_user_scope(request)
    identity = scope.identity
    if identity is None or identity.role != Role.COUNTY or identity.county is None:
        raise (PermissionDenied if scope.reads else NoDesk)(NO_COUNTY)
    today = timezone.localdate()
    # A county whose townships keep no records here still collects last year's figures.
    years = {n: Period.year(n) for n in (today.year, today.year - 1)} | years_of(identity.county)
    year = _chosen_year(request, years) or most_reported_year(identity.county, today)
    spans = (*spans_of(year, years[year], ()), *month_spans(year))
    period, error = _chosen_period(request, _chosen_span(request, spans, years[year]))
    return CountyContext(
        user=user,
        scope=scope,
        identity=identity,
        county=identity.county,
        towns=tuple(Township.objects.filter(county=identity.county).select_related("county")),
        years=tuple(sorted(years, reverse=True)),
        year=year,
        period=period,
        spans=spans,
        wrong=error,
    )


def _chosen_year(request: HttpRequest, periods: dict[int, Period]) -> int | None:
    """Return the year that the user chose, if any. A new choice resets the days."""
    requested = request.GET.get("year", "")
    chosen = request.session.get("year")
    if requested.isdecimal() and int(requested) in periods and int(requested) != chosen:
        request.session["year"] = chosen = int(requested)
        request.session.pop(UNTIL, None)
        request.session.pop(FIRST, None)
    return chosen if chosen in periods else None


def _chosen_span(request: HttpRequest, spans: Sequence[ReportSpan], usual: Period) -> Period:
    """Return the period from the chosen first day on. A chosen span also sets the cut-off day."""
    # The calendar year is listed only where it is not the usual period.
    by_key = {"year": spans[0]} | {one.key: one for one in spans}
    if span := by_key.get(request.GET.get("span", "")):
        request.session[FIRST] = span.period.first.isoformat()
        request.session[UNTIL] = span.period.last.isoformat()
    elif _parse_day(request.GET.get("first", "")):
        request.session[FIRST] = request.GET["first"]
    first, year = _parse_day(request.session.get(FIRST, "")), Period.year(usual.last.year)
    if first is None or not (first in usual or first in year):
        return usual
    return Period(first, usual.last if first in usual else year.last)


def _chosen_period(request: HttpRequest, usual: Period) -> tuple[Period, str]:
    """Return the period up to the chosen cut-off day, and an error message or ""."""
    end = date(usual.first.year, 12, 31)
    requested = request.GET.get("until", "")
    until = _parse_day(requested or request.session.get(UNTIL, ""))
    if until is not None and usual.first <= until <= max(end, usual.last):
        if requested:
            request.session[UNTIL] = requested
        return Period(usual.first, until), ""
    if not requested:
        return usual, ""
    days = {"first": usual.first, "last": max(end, usual.last), "now": usual.last}
    labels = {name: format_day(day) for name, day in days.items()}
    return usual, CUT_OFF_OUT_OF_RANGE.format(**labels)


def _parse_day(text: str) -> date | None:
    try:
        return date.fromisoformat(text)
    except ValueError:
        return None
