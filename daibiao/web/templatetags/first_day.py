"""Template tags for the onboarding hints of a new office."""

from datetime import date
from typing import Any

from django import template
from django.template.context import Context
from django.utils import timezone

from daibiao.core.registers.personal_data import PersonalData
from daibiao.news.models import ItemState, NewsItem
from daibiao.ops.one_time_urls import is_empty
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.papers.reports.writing.outlines import main_form
from daibiao.records.homes.queries import proposed_items
from daibiao.web.desk.onboarding import HIDDEN_COOKIE, get_progress

register = template.Library()


@register.inclusion_tag("desk/first_day/note.html", takes_context=True)
def first_day_note(context: Context) -> dict[str, Any]:
    """Show the onboarding hint, unless finished, dismissed or the user is read-only."""
    desk, request = context["desk"], context["request"]
    if not desk.may_write or request.COOKIES.get(HIDDEN_COOKIE) == desk.town.code:
        return {"progress": None}
    progress = get_progress(desk.town)
    return {
        "progress": None if progress.is_finished else progress,
        "csrf_token": context.get("csrf_token"),
    }


@register.inclusion_tag("desk/first_day/empty.html")
def empty_office() -> dict[str, bool]:
    """Explain how to reach the setup page while the installation is empty."""
    return {"is_empty": is_empty()}


@register.inclusion_tag("desk/first_day/standard.html", takes_context=True)
def home_standard(context: Context) -> dict[str, Any]:
    """Without a standard no home counts as equipped, and the report would say 0."""
    desk = context["desk"]
    return {
        "items": proposed_items(desk.town) if desk.may_write else [],
        "csrf_token": context.get("csrf_token"),
        "here": context["request"].path,
    }


@register.inclusion_tag("desk/first_day/last_year.html", takes_context=True)
def last_years_report(context: Context) -> dict[str, Any]:
    """While last year is reported on, link to its report or offer to draft it."""
    desk, today = context["desk"], timezone.localdate()
    year = year_reported_on(desk.town.pk, today)
    if year == today.year:
        return {"year": None}
    whole = Report.objects.filter(
        township=desk.town, year=year, last__gt=date(year, 9, 30), first__lt=date(year, 4, 1)
    )
    # A filled template has no form, and may be any paper: a drafted work report goes first.
    report = (
        whole.filter(form__in=("", main_form(desk.town))).order_by("-form", "-edited_at").first()
    )
    return {
        "year": year if report or desk.may_write else None,
        "report": report,
        "is_year_chosen": desk.is_year_chosen,
    }


@register.inclusion_tag("desk/pasting/waiting_note.html", takes_context=True)
def waiting_news(context: Context, *, only_waiting: bool = False) -> dict[str, int]:
    """Lead back to the news items that were uploaded and not yet recorded, or to the files."""
    desk = context["desk"]
    is_hers = desk.may_write and desk.may_see(PersonalData.WORKBOOK)
    states = NewsItem.objects.filter(township=desk.town).values_list("state", flat=True)
    listed = [*states] if is_hers else []
    return {"count": listed.count(ItemState.WAITING), "files": 0 if only_waiting else len(listed)}
