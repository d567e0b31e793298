"""接待日排班: forms and views to plan a home's reception rota, swap duties and print the notice."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.people.models import Person
from daibiao.core.places.queries import parameter
from daibiao.lib.date_text import format_month, format_month_day
from daibiao.lib.date_tokens import WEEKDAYS
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.lib.typed_dates import Timing
from daibiao.papers.walls.reception_notice import build_reception_notice
from daibiao.records.homes.membership import members_of
from daibiao.records.homes.models import Reception
from daibiao.records.homes.queries import coming_days
from daibiao.records.homes.reception_days import ReceptionDuty, arrange_rota, swap_duty
from daibiao.records.homes.rota import days_of_month, weekdays_of_month
from daibiao.records.homes.rota_proposals import propose_rota
from daibiao.web.date_fields import DayField
from daibiao.web.desk.access import must_write
from daibiao.web.desk.homes.access import get_desk_and_home
from daibiao.web.desk.homes.pdf_responses import pdf_response
from daibiao.web.desk.settings.form_saving import add_form_errors
from daibiao.web.form_input import posted_data, status_of
from daibiao.web.readers import write_for_wall

SPANS = [("1", "一个月"), ("3", "一个季度"), ("6", "半年"), ("12", "一年")]
BY_NUMBER = "0"
ORDINALS = [
    (BY_NUMBER, "每月几日"),
    *[(str(n), f"每月第{'一二三四'[n - 1]}个星期几") for n in range(1, 5)],
]
MAX_ON_DUTY = 4

NOTICE_DAYS = "reception.notice_days"


# Forms: choose the days, assign deputies and swap duties.


class RotaDaysForm(forms.Form):
    """The rule for reception days, starting in this month or one of the next eleven."""

    begin = forms.ChoiceField(label="起始月份")
    months = forms.ChoiceField(label="排多久", choices=SPANS, initial="3")
    rule = forms.ChoiceField(label="哪一天", choices=ORDINALS, initial=BY_NUMBER)
    number = forms.IntegerField(label="几日", min_value=1, max_value=31, initial=15)
    weekday = forms.ChoiceField(
        label="星期几",
        choices=[(str(n), f"星期{name}") for n, name in enumerate(WEEKDAYS)],
        initial="4",
    )
    each = forms.IntegerField(label="每次几位代表", min_value=1, max_value=MAX_ON_DUTY, initial=2)
    hours = forms.CharField(label="时段", max_length=40, initial="9:00—11:30", required=False)

    def __init__(self, *args: Any, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        months = [months_after(today.replace(day=1), n) for n in range(12)]
        begin = self.fields["begin"]
        if isinstance(begin, forms.ChoiceField):
            begin.choices = [(f"{m:%Y-%m}", format_month(m)) for m in months]
        begin.initial = f"{months[1]:%Y-%m}"

    def days(self) -> list[date]:
        cleaned = self.cleaned_data
        first = date.fromisoformat(f"{cleaned['begin']}-01")
        period = Period(first, months_after(first, int(cleaned["months"])) - timedelta(days=1))
        if cleaned["rule"] == BY_NUMBER:
            return days_of_month(period, cleaned["number"])
        return weekdays_of_month(period, int(cleaned["rule"]), int(cleaned["weekday"]))


class RotaForm(forms.Form):
    """One row a day: its date, and a choice for each deputy on duty. An empty date is left out."""

    def __init__(
        self,
        *args: Any,
        rota: Sequence[tuple[date, Sequence[Person]]],
        persons: Sequence[Person],
        **kwargs: Any,
    ) -> None:
        super().__init__(*args, **kwargs)
        self.rota = rota
        self.persons = {str(person.pk): person for person in persons}
        choices = [("", "不排"), *((pk, person.name) for pk, person in self.persons.items())]
        for row, (day, chosen) in enumerate(rota):
            self.fields[f"day-{row}"] = DayField(
                label="日期",
                timing=Timing.FUTURE,
                initial=day,
                required=False,
                help_text=f"星期{WEEKDAYS[day.weekday()]}",
            )
            for place, person in enumerate(chosen):
                self.fields[f"who-{row}-{place}"] = forms.ChoiceField(
                    label=f"{format_month_day(day)}第{place + 1}位代表",
                    choices=choices,
                    initial=str(person.pk),
                    required=False,
                )

    def lines(self) -> Iterator[tuple[forms.BoundField, list[forms.BoundField]]]:
        for row, (_, chosen) in enumerate(self.rota):
            yield self[f"day-{row}"], [self[f"who-{row}-{n}"] for n in range(len(chosen))]

    def clean(self) -> dict[str, Any]:
        cleaned = self.cleaned_data
        for row, (_, chosen) in enumerate(self.rota):
            names = [cleaned.get(f"who-{row}-{n}") for n in range(len(chosen))]
            named = [name for name in names if name]
            if cleaned.get(f"day-{row}") and len(set(named)) < max(1, len(named)):
                self.add_error(f"who-{row}-0", "这一天要有代表值班，同一位不能选两次。")
        return cleaned

    def days(self) -> list[tuple[date, list[Person]]]:
        cleaned, duties = self.cleaned_data, []
        for row, (_, chosen) in enumerate(self.rota):
            names = [cleaned[f"who-{row}-{n}"] for n in range(len(chosen))]
            if day := cleaned[f"day-{row}"]:
                duties.append((day, [self.persons[name] for name in names if name]))
        return duties


class SwapForm(forms.Form):
    one = forms.TypedChoiceField(label="谁的哪一天")
    other = forms.TypedChoiceField(label="和谁的哪一天对调")

    def __init__(self, *args: Any, days: Sequence[Reception], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        duties = {
            f"{day.pk}-{who.pk}": ReceptionDuty(reception=day, person=who)
            for day in days
            for who in day.serving
        }
        choices = [("", "请选")] + [(key, _label(duty)) for key, duty in duties.items()]
        for field in self.fields.values():
            if isinstance(field, forms.TypedChoiceField):
                field.choices, field.coerce = choices, duties.__getitem__


def _label(duty: ReceptionDuty) -> str:
    held_on = duty.reception.event.held_on
    return f"{duty.person}　{format_month_day(held_on) if held_on else ''}"


# Views: propose and correct the rota, save it as planned days, swap duties, print the notice.


@require_http_methods(["GET", "HEAD", "POST"])
def plan_rota(request: HttpRequest, home: int) -> HttpResponse:
    """Choose the days, then the deputies; the first step's answers stay in the URL."""
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    today = timezone.localdate()
    persons = [member.person for member in members_of([home_row], today)[home_row.pk]]
    rule_form = RotaDaysForm(request.GET if "months" in request.GET else None, today=today)
    form, planned = None, []
    if rule_form.is_valid() and persons:
        days = [day for day in rule_form.days() if day > today]
        proposal = propose_rota(home_row, days, rule_form.cleaned_data["each"], today)
        form = RotaForm(posted_data(request), rota=proposal.rota, persons=proposal.persons)
        planned = proposal.planned
        if request.method == "POST" and form.is_valid():
            try:
                hours = rule_form.cleaned_data["hours"]
                new = arrange_rota(home=home_row, days=form.days(), hours=hours, by=desk.author)
            except ValidationError as error:
                add_form_errors(form, error)
            else:
                messages.success(request, f"排好了{len(new)}个接待日，到时候会在工作台提醒。")
                return redirect("one-home", home=home_row.pk)
    context = {"desk": desk, "home": home_row, "wish": rule_form, "form": form, "persons": persons}
    context["planned"] = "、".join(map(format_month_day, planned))
    return render(request, "desk/homes/rota.html", context, status=status_of(form))


@require_http_methods(["GET", "HEAD", "POST"])
def swap_duties(request: HttpRequest, home: int) -> HttpResponse:
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    form = SwapForm(posted_data(request), days=coming_days(home_row, timezone.localdate()))
    if request.method == "POST" and form.is_valid():
        first, other = form.cleaned_data["one"], form.cleaned_data["other"]
        try:
            swap_duty(first=first, other=other, by=desk.author)
        except ValidationError as error:
            add_form_errors(form, error)
        else:
            messages.success(request, f"{first.person}和{other.person}的接待日已对调。")
            return redirect("one-home", home=home_row.pk)
    context = {"desk": desk, "home": home_row, "form": form}
    return render(request, "desk/homes/swap.html", context, status=status_of(form))


@require_safe
def download_rota_notice(request: HttpRequest, home: int) -> HttpResponseBase:
    """Download the 公告, to be posted the configured number of days ahead."""
    desk, home_row = get_desk_and_home(request, home)
    days = coming_days(home_row, timezone.localdate())
    if not days:
        messages.warning(request, "还没有排接待日，排好以后才能出公告。")
        return redirect("one-home", home=home_row.pk)
    ahead = parameter(NOTICE_DAYS, desk.town, _first(days[0].event.held_on)).value or 0
    write_for_wall(home_row.township_id)
    return pdf_response(build_reception_notice(home_row, days, ahead), f"{home_row}接待日公告")


def _first(day: date | None) -> date:
    return day or date.max
