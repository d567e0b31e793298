"""The desk's home page: due items, the year's figures and quick entry links."""

from __future__ import annotations

from datetime import datetime

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import NoReverseMatch, reverse
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.ops import network
from daibiao.ops.backup import second_copy
from daibiao.ops.backup.shelf import days_since_backup
from daibiao.ops.id_key import must_be_printed
from daibiao.places.limits import limits_of
from daibiao.places.queries import year_without_holidays
from daibiao.plans.queries import year_plan
from daibiao.registers.due import ActionPage
from daibiao.reminders.queries import dues_of, urged_lately
from daibiao.rollup.queries import unread_by
from daibiao.web.desk.access import get_desk, may_manage_backups
from daibiao.web.desk.home.deciding import pending_decisions
from daibiao.web.desk.home.dues import group_due_items
from daibiao.web.desk.home.year import plan_progress, year_lines
from daibiao.web.desk.leading import row_url

MAX_ALIKE = 20
QUICK_ENTRY_LINKS = (
    ("opinions", "群众意见", "chat"),
    ("activities", "代表活动", "people"),
    ("trainings", "学习培训", "book"),
    ("receptions", "接待记录", "calendar"),
    ("visits", "走访", "visit"),
    ("disputes", "矛盾纠纷", "scales"),
    ("suggestions", "代表建议", "flow"),
)


@require_safe
def show_dashboard(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    today = timezone.localdate()
    plan = year_plan(desk.town, today)
    limits = limits_of(desk.town, today)
    dues = dues_of(desk.town, today, plan, desk.period, limits)
    groups = group_due_items(dues, today, urged_lately(desk.town, today), most=MAX_ALIKE)
    before = desk.period_last_year
    last = request.session.get("last_login")
    context = {
        "desk": desk,
        "today": today,
        "from_county": unread_by(desk.town) if desk.may_write else (),
        "computer": _computer_status() if may_manage_backups(desk) else None,
        "days_without_backup": days_since_backup() if desk.may_write else 0,
        "no_holidays_of": year_without_holidays(today) if desk.may_write else None,
        "groups": groups,
        "decisions": pending_decisions(desk, dues, today)
        if desk.decides and desk.may_write
        else (),
        "main": groups[0].alike[0].shown[0] if groups else None,
        "number": sum(group.number for group in groups),
        "lines": year_lines(desk.town, desk.period.until(today), before),
        "before": before,
        "plan": plan_progress(plan),
        "quick": [
            (row_url(ActionPage.NEW, slug, ""), label, icon)
            for slug, label, icon in QUICK_ENTRY_LINKS
        ],
        "import_url": _import_url(),
        "last_login": datetime.fromisoformat(last) if last else None,
    }
    return render(request, "desk/home/home.html", context)


def _import_url() -> str:
    try:
        return reverse("import")
    except NoReverseMatch:
        return ""


def _computer_status() -> dict[str, object]:
    """What whoever looks after the computer should know each day."""
    age, setting = second_copy.off_disk_age(), network.load_setting()
    return {
        "age": age,
        "is_safe": age is not None and age <= second_copy.MAX_AGE_DAYS,
        "must_print_code": must_be_printed() or second_copy.lacks_sheet(),
        "is_unreachable": bool(setting.address) and (setting.has_moved or network.needs_restart()),
    }
