"""The list of homes with their open issues, and the page of one home."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.homes.belonging import members_of
from daibiao.homes.models import Equipment, WallBoard
from daibiao.homes.queries import Checked, coming_days, last_checks, rules_on
from daibiao.ops.network import site_address
from daibiao.people.models import Group
from daibiao.places.models import Home, HomeState
from daibiao.registers.standing import Standing
from daibiao.walls.queries import Stale, stale_boards
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.homes.access import desk_and_home
from daibiao.web.desk.homes.ledger import last_days, ledger_of, quiet_of
from daibiao.web.desk.homes.uses import purse_of, uses_of

WALL = (Standing.CONFIRMED, Standing.PLANNED)  # hanging, and printed to hang


@dataclass(frozen=True)
class HomeLine:
    """A home in the list; `check` None: it was never checked."""

    home: Home
    deputies: int
    last: date | None
    is_idle: bool
    check: Checked | None
    stale: Stale | None


@require_safe
def homes(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    today = timezone.localdate()
    rows = Home.objects.filter(township=desk.town).exclude(standing=Standing.VOID)
    all_homes = list(rows.select_related("township", "village", "merged_into"))
    open_homes = [home for home in all_homes if home.state != HomeState.CLOSED]
    members = members_of(open_homes, today)
    last = last_days(desk.town, today)
    threshold = quiet_of(desk.town, today, desk.period_of(today.year))
    stale = {board.home.pk: board for board in stale_boards(desk.town, today, site_address())}
    checks = last_checks(open_homes, today)
    lines = [
        HomeLine(
            home=home,
            deputies=len(members[home.pk]),
            last=last.get(home.pk),
            is_idle=home.state != HomeState.PLANNED and threshold.is_idle(last.get(home.pk)),
            check=checks.get(home.pk),
            stale=stale.get(home.pk),
        )
        for home in open_homes
    ]
    context = {
        "desk": desk,
        "lines": lines,
        "idle": [line for line in lines if line.is_idle],
        "stale": list(stale.values()),
        "quiet": threshold,
        "closed": [home for home in all_homes if home.state == HomeState.CLOSED],
    }
    return render(request, "desk/homes/list.html", context)


@require_safe
def show_home(request: HttpRequest, home: int) -> HttpResponse:
    desk, home_row = desk_and_home(request, home)
    today = timezone.localdate()
    last = last_days(desk.town, today).get(home_row.pk)
    threshold = quiet_of(desk.town, today, desk.period_of(today.year))
    hanging = WallBoard.objects.filter(home=home_row, taken_down_on=None, standing__in=WALL)
    stale = stale_boards(desk.town, today, site_address())
    context = {
        "desk": desk,
        "home": home_row,
        "is_closed": home_row.state == HomeState.CLOSED,
        "members": members_of([home_row], today)[home_row.pk],
        "groups": Group.objects.filter(
            home=home_row, dissolved_on=None, standing=Standing.CONFIRMED
        ),
        "ledger": ledger_of(home_row, desk.period),
        "uses": uses_of(home_row, desk.period),
        "purse": purse_of(home_row, desk.period),
        "last": last,
        "is_idle": home_row.state != HomeState.PLANNED and threshold.is_idle(last),
        "quiet": threshold,
        "days": coming_days(home_row, today),
        "check": last_checks([home_row], today).get(home_row.pk),
        "equipment": Equipment.objects.filter(home=home_row, standing=Standing.CONFIRMED),
        "boards": hanging.select_related("printed"),
        "stale": next((board for board in stale if board.home == home_row), None),
        "rules": [
            rule for rule in rules_on(desk.town, today) if rule.home_id in (None, home_row.pk)
        ],
        "merged": Home.objects.filter(merged_into=home_row),
    }
    return render(request, "desk/homes/detail.html", context)
