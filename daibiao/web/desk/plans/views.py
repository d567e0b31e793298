"""年度计划: what presidium, groups and homes intend, how far it is, what fulfilled it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.catalogue import BY_SLUG
from daibiao.catalogue.planned import match_register
from daibiao.plans.kinds.plan_items import PRESIDIUM, PlanItem
from daibiao.plans.queries import Planned, Progress, year_plan
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.home.year import PROGRESS, QUARTERS

NO_TIME = "未写时间"
WHOLE_YEAR = 12  # months of an item that belongs to no quarter
QUARTER = 3


@dataclass(frozen=True)
class PlanLine:
    """A plan item with its progress style and the name of its register (`register_name`)."""

    item: PlanItem
    icon: str
    look: str
    status_label: str
    is_done: bool
    register_name: str

    @property
    def proof(self) -> tuple[str, int] | None:
        """The row that fulfilled it, if it was done by one."""
        return (self.item.register, self.item.row) if self.item.row else None


@dataclass(frozen=True)
class PlanQuarter:
    name: str
    lines: Sequence[PlanLine]


@require_safe
def show_plan(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    year = requested_year(request, desk)
    today = timezone.localdate()
    plan = year_plan(desk.town, today, year)
    owners = Counter(planned.item.owner for planned in plan)
    whose = request.GET.get("whose", "")
    shown = [planned for planned in plan if whose in {"", planned.item.owner}]
    counted = Counter(planned.progress for planned in shown)
    context = {
        "desk": desk,
        "year": year,
        "years": sorted({*(row.year for row in desk.years), desk.year + 1}, reverse=True),
        "whose": whose,
        "owners": sorted(
            owners.items(), key=lambda owner_and_count: owner_and_count[0] != PRESIDIUM
        ),
        "total": len(plan),
        "shown": len(shown),
        "done": counted[Progress.DONE],
        "legend": [(icon, look, words, counted[p]) for p, words, icon, look in PROGRESS],
        "stretches": _group_by_quarter(shown),
    }
    return render(request, "desk/plans/plan.html", context)


def requested_year(request: HttpRequest, desk: Desk) -> int:
    """Return `?of=` if it is a report year or the next one, else the desk's year."""
    requested = request.GET.get("of", "")
    offered = {row.year for row in desk.years} | {desk.year, desk.year + 1}
    return int(requested) if requested.isdecimal() and int(requested) in offered else desk.year


def _group_by_quarter(plan: Sequence[Planned]) -> list[PlanQuarter]:
    """Group by the quarter in which an item ends; whole-year and undated items come last."""
    names = (*QUARTERS, "全年", NO_TIME)
    by_quarter: dict[str, list[PlanLine]] = {name: [] for name in names}
    for planned in sorted(plan, key=lambda item: item.when.last.toordinal() if item.when else 0):
        by_quarter[_quarter(planned)].append(build_plan_line(planned))
    return [PlanQuarter(name, lines) for name, lines in by_quarter.items() if lines]


def _quarter(planned: Planned) -> str:
    if planned.when is None:
        return NO_TIME
    if planned.when.last.month - planned.when.first.month + 1 == WHOLE_YEAR:
        return "全年"
    return QUARTERS[(planned.when.last.month - 1) // QUARTER]


def build_plan_line(planned: Planned) -> PlanLine:
    styles = {progress: (icon, look, words) for progress, words, icon, look in PROGRESS}
    slug = match_register(planned.item.content)
    register_name = BY_SLUG[slug].name if slug else ""
    return PlanLine(
        planned.item, *styles[planned.progress], planned.progress is Progress.DONE, register_name
    )
