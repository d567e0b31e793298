"""Holidays and make-up working days: view a year, edit a day, or paste the official notice."""

import calendar as months
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.people.queries import author_of
from daibiao.core.places.holiday_table import (
    READS_ONLY,
    apply_holiday_notice,
    delete_holiday,
    may_add_holiday_year,
    may_edit_holidays,
    require_holiday_editor,
    set_holiday,
)
from daibiao.core.places.models import Holiday
from daibiao.core.places.queries import calendar
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.date_tokens import WEEKDAYS
from daibiao.lib.holiday_notice import Notice, read_notice
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.settings.form_saving import posted_version, save_if_unchanged
from daibiao.web.desk.settings.forms import RowForm
from daibiao.web.desk.settings.history import load_history, version_of
from daibiao.web.form_input import (
    PresenceField,
    cleaned_or_refused,
    posted_data,
    status_of,
)

FIRST_YEAR = 2004
LAST_YEAR = 2100


@dataclass(frozen=True)
class CalendarDay:
    """`kind`: off, on (duty), rest (an ordinary weekend), or nothing."""

    day: date
    kind: str
    name: str


class HolidayForm(RowForm):
    is_off = forms.TypedChoiceField(
        label="这一天",
        choices=[("1", "放假"), ("0", "上班（调休）")],
        coerce=lambda choice: choice == "1",
        widget=forms.RadioSelect,
    )

    class Meta:
        model = Holiday
        fields = ("is_off", "name", "source")
        help_texts = {"name": "如：国庆节", "source": "如：国办发明电〔2025〕7号"}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial["is_off"] = "1" if self.instance.is_off else "0"  # as the choices say it


class DayButtonsForm(forms.Form):
    forget = PresenceField()


class NoticeForm(forms.Form):
    confirm = PresenceField()
    text = forms.CharField(
        label="通知原文",
        widget=forms.Textarea(attrs={"rows": 10}),
        help_text="从“一、元旦：”贴到“七、国庆节：”就够，例如：一、元旦：1月1日（周四）至3日（周六）放假调休，共3天。1月4日（周日）上班。",
    )
    year = forms.IntegerField(label="年度", min_value=FIRST_YEAR, max_value=LAST_YEAR)
    source = forms.CharField(
        label="依据", max_length=120, help_text="文号，如：国办发明电〔2025〕7号"
    )


@require_safe
def show_year(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    requested = request.GET.get("of", "")
    today = timezone.localdate()
    shown_year = (
        int(requested) if requested.isdecimal() and len(requested) == len("2026") else today.year
    )
    shown_year = min(max(shown_year, FIRST_YEAR), LAST_YEAR)
    known = calendar()
    context = {
        "desk": desk,
        "year": shown_year,
        "months": _months(shown_year),
        "knows": known.knows(shown_year),
        "next_missing": today.year + 1 if not known.knows(today.year + 1) else None,
        "sources": Holiday.objects.filter(day__year=shown_year)
        .order_by("source")
        .values_list("source")
        .distinct(),
        "may": may_edit_holidays(desk.author),
        "may_add": may_add_holiday_year(desk.author),
    }
    return render(request, "desk/settings/holidays.html", context)


def _months(shown_year: int) -> list[tuple[int, list[list[CalendarDay | None]]]]:
    moved = {row.day: row for row in Holiday.objects.filter(day__year=shown_year)}
    weeks = months.Calendar().monthdatescalendar
    return [
        (m, [[_day(d, moved) if d.month == m else None for d in w] for w in weeks(shown_year, m)])
        for m in range(1, 13)
    ]


def _day(day: date, moved: dict[date, Holiday]) -> CalendarDay:
    row = moved.get(day)
    if row is not None:
        return CalendarDay(day, "off" if row.is_off else "on", row.name)
    return CalendarDay(day, "rest" if day.weekday() >= months.SATURDAY else "", "")


@require_http_methods(["GET", "HEAD", "POST"])
def edit_day(request: HttpRequest, day: str) -> HttpResponse:
    desk = get_desk(request)
    chosen_day = _parse_day_or_404(day)
    stored = Holiday.objects.filter(day=chosen_day).first()
    blank = Holiday(day=chosen_day, is_off=chosen_day.weekday() < months.SATURDAY)
    form = HolidayForm(posted_data(request), instance=stored or blank)
    if request.method == "POST":
        by = author_of(request.user)
        try:
            require_holiday_editor(by)
        except NotAllowed as error:
            raise PermissionDenied(str(error)) from error
        if cleaned_or_refused(DayButtonsForm(request.POST))["forget"] and stored:
            delete_holiday(holiday=stored, by=by)
            messages.success(request, f"{format_month_day(chosen_day)}改回平常的日子。")
            return _redirect_to_year(chosen_day)
        seen = posted_version(request)
        if save_if_unchanged(form, seen, lambda: set_holiday(holiday=form.instance, by=by)):
            what = "放假" if form.instance.is_off else "上班"
            messages.success(request, f"{format_day(chosen_day)}：{what}。")
            return _redirect_to_year(chosen_day)
    stored = Holiday.objects.filter(day=chosen_day).first()
    context: dict[str, Any] = {
        "desk": desk,
        "day": chosen_day,
        "weekday": WEEKDAYS[chosen_day.weekday()],
        "form": form,
        "stored": stored,
        "seen": version_of(stored) if stored else 0,
        "past": load_history(stored) if stored else [],
        "may": may_edit_holidays(author_of(request.user)),
    }
    return render(request, "desk/settings/holiday.html", context, status=status_of(form))


def _redirect_to_year(chosen_day: date) -> HttpResponse:
    response = redirect("settings-holidays")
    response["Location"] += f"?of={chosen_day.year}"
    return response


def _parse_day_or_404(text: str) -> date:
    try:
        chosen_day = date.fromisoformat(text)
    except ValueError as error:
        raise Http404 from error
    if not FIRST_YEAR <= chosen_day.year <= LAST_YEAR:
        raise Http404
    return chosen_day


@require_http_methods(["GET", "HEAD", "POST"])
def import_holiday_notice(request: HttpRequest) -> HttpResponse:
    """Preview the days parsed from a notice, and save them once confirmed."""
    desk = get_desk(request)
    by = author_of(request.user)
    initial = {"year": timezone.localdate().year + 1}
    form = NoticeForm(posted_data(request), initial=initial)
    parsed: Notice | None = None
    if request.method == "POST":
        if not may_add_holiday_year(by):
            raise PermissionDenied(READS_ONLY)
        if form.is_valid():
            parsed = read_notice(form.cleaned_data["text"], form.cleaned_data["year"])
            if form.cleaned_data["confirm"] and parsed.days and _apply(request, form, parsed, by):
                return _redirect_to_year(date(parsed.year, 1, 1))
    context = {
        "desk": desk,
        "form": form,
        "read": parsed,
        "lines": _consecutive_runs(parsed) if parsed else [],
        "may": may_add_holiday_year(by),
    }
    return render(request, "desk/settings/holiday_notice.html", context, status=status_of(form))


def _apply(request: HttpRequest, form: NoticeForm, parsed: Notice, by: Author) -> bool:
    """Save the notice's days; return False with the refusal on the form."""
    days = [(day.day, day.name, day.is_off) for day in parsed.days]
    try:
        changed = apply_holiday_notice(days=days, source=form.cleaned_data["source"], by=by)
    except NotAllowed as error:
        form.add_error("text", str(error))
        return False
    messages.success(request, f"{parsed.year}年的放假安排已录入，改动 {changed} 天。")
    return True


def _consecutive_runs(parsed: Notice) -> list[tuple[str, str, date, date, int]]:
    """Group consecutive days of one holiday as (name, kind, first, last, count)."""
    runs: list[tuple[str, str, date, date, int]] = []
    for day in parsed.days:
        kind = "放假" if day.is_off else "上班"
        if runs and runs[-1][:2] == (day.name, kind):
            name, _, first, last, count = runs[-1]
            if day.day - last == timedelta(days=1):
                runs[-1] = (name, kind, first, day.day, count + 1)
                continue
        runs.append((day.name, kind, day.day, day.day, 1))
    return runs
