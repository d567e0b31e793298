"""重新办理: reopen an opinion, then record the result and feedback; one row per round."""

from __future__ import annotations

from datetime import date
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.matters.feedback import (
    ANSWERS,
    Feedback,
    StepRefused,
    finish_rework,
    reassign_rework,
    record_feedback,
    reopen_opinion,
)
from daibiao.matters.kinds.opinion_choices import Result, Route, Told
from daibiao.matters.kinds.satisfaction import Satisfaction
from daibiao.matters.models import Opinion, Rework
from daibiao.people.models import HandlingUnit
from daibiao.registers.author import Author
from daibiao.web.days import DayField
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.opinions.merging import BOOK, opinion_of
from daibiao.web.desk.rows.asking import must_write
from daibiao.web.desk.rows.spoken import call_of

HTTP_UNPROCESSABLE = 422
TEXTAREA_ATTRS = {"rows": 3}


class ReopenForm(forms.Form):
    """退回重新办理"""

    why = forms.CharField(
        label="哪里不满意", widget=forms.Textarea(attrs=TEXTAREA_ATTRS), max_length=500
    )
    on = DayField(label="反映日期")

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del last
        cleaned = self.cleaned_data
        reopen_opinion(opinion=opinion, why=cleaned["why"], on=cleaned["on"], by=by)


class ResultForm(forms.Form):
    """登记重新办理的结果"""

    result = forms.ChoiceField(
        label="结果",
        choices=[(answer.value, answer.label) for answer in ANSWERS],
        initial=Result.CLOSED,
    )
    answer = forms.CharField(
        label="告诉本人的话", widget=forms.Textarea(attrs=TEXTAREA_ATTRS), max_length=500
    )
    on = DayField(label="办结日期")

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del opinion
        if last is not None:
            cleaned = self.cleaned_data
            finish_rework(
                rework=last,
                result=cleaned["result"],
                answer=cleaned["answer"],
                on=cleaned["on"],
                by=by,
            )


class FeedbackForm(forms.Form):
    """登记反馈"""

    told_by = forms.ChoiceField(label="反馈方式", choices=Told)
    on = DayField(label="反馈日期")
    satisfaction = forms.ChoiceField(
        label="本人满意吗", choices=[("", "没有表态"), *Satisfaction.choices], required=False
    )
    why = forms.CharField(
        label="哪里不满意",
        widget=forms.Textarea(attrs=TEXTAREA_ATTRS),
        max_length=500,
        required=False,
        help_text="不满意的要写：退回再办一次",
    )

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del last
        cleaned = self.cleaned_data
        feedback = Feedback(
            on=cleaned["on"],
            by=cleaned["told_by"],
            satisfaction=cleaned["satisfaction"],
            why=cleaned["why"],
        )
        record_feedback(opinion=opinion, feedback=feedback, by=by)


class ReassignForm(forms.Form):
    """改交办理"""

    def __init__(self, data: Any, opinion: Opinion) -> None:
        super().__init__(data)
        units = HandlingUnit.objects.filter(township=opinion.township_id)
        self.units = {str(unit.pk): unit for unit in units}
        routes = [(route.value, route.label) for route in (Route.COUNTY, Route.VILLAGE)]
        self.fields["handler"] = forms.ChoiceField(
            label="改由谁办",
            choices=[("", "请选择"), *routes, *((str(unit.pk), unit.name) for unit in units)],
            help_text="由主席团决定，人大办登记。答复反映人的期限不变。",
        )

    def write(self, opinion: Opinion, last: Rework | None, by: Author) -> None:
        del last
        chosen = self.cleaned_data["handler"]
        unit = self.units.get(chosen)
        route = Route.TOWNSHIP if unit else Route(chosen)
        reassign_rework(opinion=opinion, route=route, unit=unit, on=timezone.localdate(), by=by)


def form_for(last: Rework | None) -> type[ReopenForm | ResultForm | FeedbackForm]:
    if last is None or last.told_on:
        return ReopenForm
    return FeedbackForm if last.resulted_on else ResultForm


@require_http_methods(["GET", "HEAD", "POST"])
def page(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the form for the next step of the rework."""
    desk = desk_of(request)
    must_write(desk)
    opinion = opinion_of(desk, pk)
    last = opinion.reworks.last()
    form = (
        ReassignForm(request.POST or None, opinion)
        if "reassign" in request.GET
        else form_for(last)(request.POST or None, initial=_initial(timezone.localdate()))
    )
    title = type(form).__doc__ or ""
    if request.method == "POST" and form.is_valid():
        try:
            form.write(opinion, last, desk.author)
        except StepRefused as error:
            form.add_error(None, str(error))
        else:
            messages.success(request, f"已{title}。")
            return redirect("row", slug=BOOK, pk=pk)
    context = {"desk": desk, "opinion": opinion, "form": form, "title": title, "last": last}
    context["call"] = call_of(desk, opinion) if isinstance(form, FeedbackForm) else None
    status = HTTP_UNPROCESSABLE if form.errors else 200
    return render(request, "desk/opinions/reopen.html", context, status=status)


def _initial(today: date) -> dict[str, Any]:
    return {"on": today}
