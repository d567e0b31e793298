"""Access check of the desk (the township office's interface), with its selected town and year."""

from dataclasses import dataclass, replace
from datetime import date

from django.core.cache import cache
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from daibiao.core.people.models import Identity, User
from daibiao.core.people.queries import TownScope, author_in
from daibiao.core.people.visibility import may_see, may_unmask, refusal_for
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.places.queries import report_years
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.core.registers.workflow import Step
from daibiao.figures.cut_off import same_days_last_year
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.web.desk.signed_figures import watch_signed_figures
from daibiao.web.desk.usage import usage_key
from daibiao.web.identity import NoDesk, get_user_scope, is_backup_manager
from daibiao.web.masking import mark_read_only
from daibiao.web.office_wording import activate_wording
from daibiao.web.readers import current_reader, set_towns_shown

NO_DESK = "您的账号没有乡镇工作台。需要的话请找系统管理员开通。"
EMPTY_OFFICE = (
    "还没有乡镇：请在这台电脑上运行 "
    "daibiao town 青山镇 --code qingshan --county 云川县，再回来刷新。"
)
OTHER_TOWN = "您无权查看这个乡镇的台账。"
ONLY_READ = "您的账号只能查看，不能登记或修改。请用本乡镇人大干事或主席团的账号。"


@dataclass(frozen=True, kw_only=True)
class Desk:
    """The context of a desk request: the readable `towns`, and the selected `town` and `year`.

    `identity` is the active one of `scope.identities`. `is_year_chosen` says that the user
    picked the year in the header, and `looks_back` that it is last year although the clerk did not.
    """

    user: User
    scope: TownScope
    identity: Identity
    towns: tuple[Township, ...]
    town: Township
    years: tuple[ReportYear, ...]
    year: int
    period: Period
    is_year_chosen: bool = False
    looks_back: bool = False

    def for_reporting(self) -> Desk:
        """Return this desk on the year being reported on, unless the user chose a year."""
        if self.is_year_chosen:
            return self
        year = year_reported_on(self.town.pk, timezone.localdate())
        if year == self.year:
            return self
        return replace(self, year=year, period=self.period_of(year), looks_back=True)

    @property
    def may_write(self) -> bool:
        return self.town.pk in self.scope.writes

    @property
    def frame(self) -> str:
        """The template that the pages of this desk extend."""
        return "desk/base.html"

    @property
    def reports_url(self) -> str:
        """The address of the list of reports."""
        return reverse("report")

    @property
    def decides(self) -> bool:
        """Whether the user may decide for the town's presidium."""
        return self.author.decides(self.town.pk)

    @property
    def shows_current_year(self) -> bool:
        return self.year == timezone.localdate().year

    @property
    def counted_until(self) -> date:
        """The last day of the period that figures cover: today while it is running."""
        return self.period.until(timezone.localdate()).last

    @property
    def period_last_year(self) -> Period | None:
        """The previous year up to the same day, or None if the town has no such report year."""
        before = next((row for row in self.years if row.pk and row.year == self.year - 1), None)
        last = same_days_last_year(self.period).last
        return Period(before.first, last) if before and before.first <= last else None

    def may_take_step(self, step: Step) -> bool:
        """Return whether the user may take this workflow step."""
        return self.may_write and (self.decides or not step.presidium_only)

    @property
    def author(self) -> Author:
        """The author of this request's writes."""
        return author_in(self.user, self.scope)

    def may_see(self, data: PersonalData) -> bool:
        """Return whether the user may see this class of the town's personal data."""
        return may_see(self.author, data, self.town.pk)

    def must_see(self, data: PersonalData) -> None:
        """Raise PermissionDenied unless the user may see this class of personal data."""
        if not self.may_see(data):
            raise PermissionDenied(refusal_for(data))

    def may_unmask(self, register: Register) -> bool:
        """Return whether the user may see the register's restricted columns."""
        return may_unmask(self.author, register, self.town.pk)

    def mask_text(self, text: str) -> str:
        """Return free text without the names and numbers that the user may not see."""
        return current_reader().clear(text)

    def period_of(self, year: int) -> Period:
        """The office's own period of that year, else the calendar year."""
        return _period(year, self.years)


def get_desk(request: HttpRequest) -> Desk:
    """Raises NotLoggedIn or another PermissionDenied. `?town=` and `?year=` are remembered."""
    user, scope = get_user_scope(request)
    towns = _readable_towns(scope)
    if not towns or scope.identity is None:
        raise NoDesk(NO_DESK if Township.objects.exists() else EMPTY_OFFICE)
    town = _selected_town(request, towns)
    activate_wording(town)
    set_towns_shown([town.pk])
    if request.method == "POST":
        cache.delete(usage_key(town))
        if town.pk in scope.writes:
            watch_signed_figures(request, town)
    years = report_years(town, timezone.localdate())
    chosen_year = _chosen_year(request, years)
    year = chosen_year or timezone.localdate().year
    if town.pk not in scope.writes:
        mark_read_only(request)
    return Desk(
        user=user,
        scope=scope,
        identity=scope.identity,
        towns=towns,
        town=town,
        years=years,
        year=year,
        period=_period(year, years),
        is_year_chosen=chosen_year is not None,
    )


def get_reporting_desk(request: HttpRequest) -> Desk:
    """`get_desk` for a page that looks back: reports, figures, the county's tables, dossiers."""
    return get_desk(request).for_reporting()


def must_write(desk: Desk) -> None:
    """Raise PermissionDenied if the user may only read the selected town."""
    if not desk.may_write:
        raise PermissionDenied(ONLY_READ)


def _readable_towns(scope: TownScope) -> tuple[Township, ...]:
    """A clerk's own town was loaded with the identity and needs no query."""
    own = scope.identity.township if scope.identity else None
    if own and scope.reads == {own.pk}:
        return (own,)
    return tuple(Township.objects.filter(pk__in=scope.reads).select_related("county"))


def _selected_town(request: HttpRequest, towns: tuple[Township, ...]) -> Township:
    by_code = {town.code: town for town in towns}
    requested = request.GET.get("town")
    if requested is not None:
        if requested not in by_code:
            raise PermissionDenied(OTHER_TOWN)
        request.session["town"] = requested
    return by_code.get(request.session.get("town", ""), towns[0])


def choose_year(request: HttpRequest, year: int) -> None:
    """Keep the desk on this year for the rest of the login."""
    request.session["year"] = year


def _chosen_year(request: HttpRequest, years: tuple[ReportYear, ...]) -> int | None:
    offered = {row.year for row in years}
    requested = request.GET.get("year", "")
    if requested.isdecimal() and int(requested) in offered:
        choose_year(request, int(requested))
    chosen = request.session.get("year")
    return chosen if chosen in offered else None


def _period(year: int, years: tuple[ReportYear, ...]) -> Period:
    for row in years:
        if row.year == year:
            return Period(row.first, row.cut_off)
    return Period(date(year, 1, 1), date(year, 12, 31))


def may_manage_backups(desk: Desk) -> bool:
    return is_backup_manager(desk.identity)
