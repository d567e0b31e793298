"""Open a county's report in the editor, and break its statistics down by township."""

from collections.abc import Iterator
from dataclasses import dataclass, fields
from urllib.parse import urlencode

from django.core.exceptions import PermissionDenied
from django.urls import reverse

from daibiao.core.people.models import Role
from daibiao.core.places.models import County
from daibiao.figures.count import Value
from daibiao.figures.figure import Figure, Kind
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import period_of
from daibiao.papers.reports.totals.counting import values_by_town
from daibiao.web.desk.access import Desk
from daibiao.web.readers import set_towns_shown

NOT_YOURS = "这是县人大的报告，请用县人大的账号查看。"


@dataclass(frozen=True, kw_only=True)
class CountyDesk(Desk):
    """A county officer's desk for a report on all towns; `town` is only the one viewed last."""

    county: County

    @property
    def may_write(self) -> bool:
        return True

    @property
    def frame(self) -> str:
        return "desk/report/county_base.html"

    @property
    def reports_url(self) -> str:
        return reverse("county-report")


def get_county_desk(desk: Desk, report: Report) -> CountyDesk:
    """Return the desk for a county report. Raises PermissionDenied except for its officer."""
    identity = desk.identity
    if (
        identity.role != Role.COUNTY
        or identity.county is None
        or identity.county_id != report.county_id
    ):
        raise PermissionDenied(NOT_YOURS)
    set_towns_shown(desk.scope.reads)
    values = {field.name: getattr(desk, field.name) for field in fields(desk)}
    return CountyDesk(**values, county=identity.county)


@dataclass(frozen=True)
class TownValue:
    """One township's share of a county statistic; `page` is its URL for that township."""

    name: str
    value: Value
    page: str


def town_shares(report: Report, figure: Figure) -> Iterator[TownValue]:
    """Yield each township's share of a county figure; nothing for figures that are names."""
    if report.county is None or figure.kind is Kind.NAME:
        return
    period = period_of(report)
    days = {"year": report.year, "from": period.first, "until": period.last}
    for town, value in values_by_town(report.county, period, figure):
        page = f"{reverse('figure', args=[figure.code])}?{urlencode({'town': town.code, **days})}"
        yield TownValue(town.name, value, page)
