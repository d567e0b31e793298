"""The desk's home page: due items, the year's figures, plan progress and the menu's badges."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import partial
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.core.audit.versions import versions
from daibiao.core.notifications.queries import unread
from daibiao.core.people.models import Role
from daibiao.core.places.limits import limits_of
from daibiao.core.places.models import Township
from daibiao.core.places.queries import year_without_holidays
from daibiao.core.registers.due import Due, Urgency
from daibiao.county.queries import unread_by
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.measure import Number
from daibiao.figures.series import MonthValue, by_months
from daibiao.lib.periods import Period
from daibiao.office.entries.attendance_counts import event_register_rows, main_register_slug
from daibiao.office.entries.twins import find_twins
from daibiao.office.importing.review.recovery.published_replies import published_by_tick
from daibiao.office.reminders.models import Urging
from daibiao.office.reminders.queries import Clock, dues_of, urged_lately
from daibiao.ops import health, network
from daibiao.ops.backup import second_copy
from daibiao.ops.id_key import must_be_printed
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Suggestion
from daibiao.records.plans.queries import Planned, Progress, year_plan
from daibiao.web.desk.access import Desk, get_desk, may_manage_backups
from daibiao.web.desk.figures.comparison import FigureComparison, compare_figures
from daibiao.web.desk.home.decisions import pending_decisions
from daibiao.web.desk.home.deliverables import (
    describe_inspection,
    list_deliverables,
    year_to_deliver,
)
from daibiao.web.desk.home.due_items import group_of
from daibiao.web.desk.home.week import (
    PLANNED_EVENT,
    ComingSession,
    find_coming_session,
    list_late,
    plan_week,
)
from daibiao.web.desk.report_notices import desk_notices
from daibiao.web.identity import BY_PUBLISHED_PASSWORD
from daibiao.web.write_cache import cached_until_write

# flows that add up by month, with the short words of a narrow table
SHOWN_FIGURES = (
    ("opinions.received", "群众意见"),
    ("opinions.concluded", "已办结"),
    ("suggestions.received", "代表建议"),
    ("training.sessions", "培训"),
    ("reception.visitors", "接待选民"),
    ("visits.household_visits", "走访"),
    ("disputes.settled", "化解纠纷"),
    ("activities.held", "代表活动"),
)
PROGRESS = (
    (Progress.DONE, "完成", "done", "done"),
    (Progress.DOING, "进行中", "doing", "doing"),
    (Progress.TODO, "未到期", "todo", "faint"),
    (Progress.LATE, "逾期", "late", "late"),
)
Points = Sequence[MonthValue]
QUARTERS = ("一季度", "二季度", "三季度", "四季度")

MAX_TWINS = 3
OFFICE_FLAG = "office"  # the parameter by which the chairperson opens the clerk's desk
QUICK_ENTRY_LINKS = (("opinions", "chat"), ("receptions", "calendar"), ("visits", "visit"))


# The sidebar: the year's figures by month, and the plan's progress.


@dataclass(frozen=True)
class YearLine:
    """A total as 统计数据 gives it, with what was counted in each month of both years."""

    name: str
    total: FigureComparison
    now: Sequence[Number]
    then: Sequence[Number]
    months: str

    @property
    def has_numbers(self) -> bool:
        return bool(self.total.now.value or any(self.now) or any(self.then))


def year_lines(town: Township, period: Period, before: Period | None) -> list[YearLine]:
    """Two queries for each source: the totals of both years, and their months."""
    figures = [BY_CODE[code] for code, _ in SHOWN_FIGURES]
    towns = Township.objects.filter(pk=town.pk)
    current, *last = by_months(figures, towns, [period, before] if before else [period])
    previous = last[0] if last else {}
    totals = compare_figures(town, period, before, figures, versions([town.pk]))
    return [
        _line(name, total, current[code], previous.get(code, ()))
        for (code, name), total in zip(SHOWN_FIGURES, totals, strict=True)
    ]


def _line(name: str, total: FigureComparison, current: Points, previous: Points) -> YearLine:
    return YearLine(
        name=name,
        total=total,
        now=[point.value for point in current],
        then=[point.value for point in previous],
        months="，".join(f"{point.month.month}月{point.value}" for point in current),
    )


@dataclass(frozen=True)
class Quarter:
    name: str
    marks: Sequence[tuple[str, str, str]]  # icon, class, words


@dataclass(frozen=True)
class PlanProgress:
    quarters: Sequence[Quarter]
    legend: Sequence[tuple[str, str, str, int]]  # icon, class, words, how many
    total: int


def plan_progress(plan: Sequence[Planned]) -> PlanProgress:
    """Items by the quarter in which they end; those without a time have a column of their own."""
    styles = {progress: (icon, css, label) for progress, label, icon, css in PROGRESS}
    columns: dict[str, list[tuple[str, str, str]]] = {name: [] for name in (*QUARTERS, "未写时间")}
    for planned in plan:
        name = QUARTERS[(planned.when.last.month - 1) // 3] if planned.when else "未写时间"
        icon, css, label = styles[planned.progress]
        columns[name].append((icon, css, f"{planned.item.content}：{label}"))
    counted = Counter(planned.progress for planned in plan)
    quarters = [Quarter(name, marks) for name, marks in columns.items() if marks]
    legend = [(icon, css, label, counted[p]) for p, label, icon, css in PROGRESS if counted[p]]
    return PlanProgress(quarters, legend, len(plan))


# The home page.


@dataclass(frozen=True)
class DeskRecords:
    """What the home page reads from the registers; the same for all users of a town."""

    dues: Sequence[Due]
    urged: Mapping[Clock, Urging]
    session: ComingSession | None
    lines: Sequence[YearLine]
    plan: PlanProgress
    no_holidays_of: int | None
    published: Sequence[Suggestion]
    twins: Sequence[tuple[str, Any, Any]]  # a register's slug, and the two rows in it


def _list_twins(town: Township, period: Period) -> list[tuple[str, Any, Any]]:
    twins = []
    for first, second in find_twins(town, period)[:MAX_TWINS]:
        slug = main_register_slug(first)
        rows = [event_register_rows(event).get(slug) for event in (first, second)]
        if all(rows):
            twins.append((slug, rows[0], rows[1]))
    return twins


def _load_records(desk: Desk, reported: Desk, today: date) -> DeskRecords:
    def load() -> DeskRecords:
        plan = year_plan(desk.town, today)
        return DeskRecords(
            dues=dues_of(desk.town, today, plan, desk.period, limits_of(desk.town, today)),
            urged=urged_lately(desk.town, today),
            session=find_coming_session(desk.town, today),
            lines=year_lines(desk.town, reported.period.until(today), reported.period_last_year),
            plan=plan_progress(plan),
            no_holidays_of=year_without_holidays(today),
            published=[*published_by_tick(desk.town)],
            twins=_list_twins(desk.town, reported.period),
        )

    return cached_until_write(desk.town.pk, ("desk", desk.period, reported.period, today), load)


@require_safe
def show_dashboard(request: HttpRequest) -> HttpResponse:
    """Show the clerk's desk, and the chairperson a shorter page that links to it."""
    desk, today = get_desk(request), timezone.localdate()
    reported = desk.for_reporting()
    due_year = year_to_deliver(desk.town, today) if desk.may_write else None
    if due_year and "inspection" in request.GET:  # asked for after the page, since it is slow
        describe = partial(describe_inspection, desk.town, due_year, today)
        needs = cached_until_write(desk.town.pk, ("inspection", today), describe)
        return render(request, "desk/home/deliverables.html#inspection", {"needs": needs})
    records = _load_records(desk, reported, today)
    decides = desk.decides and desk.may_write
    decisions = pending_decisions(desk, records.dues, today) if decides else []
    shown_above = {one.clock for one in decisions if one.clock}
    shared = {
        "desk": desk,
        "today": today,
        "has_overdue_badges": True,
        "is_demo": BY_PUBLISHED_PASSWORD in request.session,
        "computer": _computer_status(desk),
        "session": records.session,
        "report_notices": desk_notices(desk),
        "lines": [line for line in records.lines if line.has_numbers],
        "reported": reported,
        "before": reported.period_last_year,
    }
    if desk.scope.role == Role.PRESIDIUM and OFFICE_FLAG not in request.GET:
        late = list_late(records.dues, today, shown_above)
        context = shared | {"decisions": decisions, "late": late}
        return render(request, "desk/home/chair.html", context)
    if records.session:
        shown_above.add(("sessions", records.session.row, f"{PLANNED_EVENT}sessions"))
    week = plan_week(records.dues, today, records.urged, shown_above)
    last = request.session.get("last_login")
    context = shared | {
        "from_county": unread_by(desk.town) if desk.may_write else (),
        "no_holidays_of": records.no_holidays_of if desk.may_write else None,
        "published": records.published if desk.may_write else (),
        "deliverables": list_deliverables(desk.town, due_year) if due_year else (),
        "twins": records.twins if desk.may_write else (),
        "week": week,
        "parts": (
            ("今天", "calendar", week.today),
            ("不满意", "alert", week.complaints),
            ("优先办理", "list", week.pressing),
        ),
        "decisions": decisions,
        "main": None if decisions or records.session else next(iter(week.lines), None),
        "plan": records.plan,
        "quick": [(BY_SLUG[slug], icon) for slug, icon in QUICK_ENTRY_LINKS],
        "last_login": datetime.fromisoformat(last) if last else None,
    }
    return render(request, "desk/home/home.html", context)


def _computer_status(desk: Desk) -> dict[str, object]:
    """What whoever looks after the computer should know; other writers see the worst."""
    if not may_manage_backups(desk):
        findings = [*health.disk_findings(), *health.backup_findings()] if desk.may_write else []
        return {"urgent": findings}
    findings, setting = health.all_findings(), network.load_setting()
    return {
        "may_remedy": True,
        "urgent": [finding for finding in findings if finding.level is health.Level.URGENT],
        "warnings": [finding for finding in findings if finding.level is health.Level.WARNING],
        "good": [finding for finding in findings if finding.level is health.Level.GOOD],
        "must_print_code": must_be_printed() or second_copy.lacks_sheet(),
        "is_unreachable": bool(setting.address) and (setting.has_moved or network.needs_restart()),
    }


# The menu's overdue and unread badges, loaded after the page.


@require_safe
def get_menu_badges(request: HttpRequest) -> HttpResponse:
    """Return badge texts by URL.

    Counting what is overdue takes the whole work list. The home page has that at hand; every other
    page asks with `only=unread`.
    """
    desk = get_desk(request)
    badges = {} if request.GET.get("only") == "unread" else _overdue_badges(desk)
    if new := unread(desk.user):
        badges[reverse("notices")] = f"{new} 新"
    return JsonResponse(badges)


def _overdue_badges(desk: Desk) -> dict[str, str]:
    today = timezone.localdate()
    dues = _load_records(desk, desk.for_reporting(), today).dues
    counts = Counter(due.register for due in dues if group_of(due, today) is Urgency.LATE)
    badges = {reverse("register", args=[slug]): f"{n} 逾期" for slug, n in counts.items()}
    if counts:
        badges[reverse("dues")] = f"{counts.total()} 逾期"
    return badges
