"""交错了、办不完: a unit asks the presidium to take an opinion back, or for more time."""

from __future__ import annotations

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.lib.typed_dates import Timing
from daibiao.matters.assignments import RequestDetails
from daibiao.matters.models import Opinion
from daibiao.matters.opinion_requests import submit_request
from daibiao.matters.steps.step import StepUnavailable
from daibiao.web.days import DayField
from daibiao.web.kept import posted_or_saved
from daibiao.web.unit.access import UnitContext, get_unit_context
from daibiao.web.unit.opinions import get_assigned_opinion

HTTP_UNPROCESSABLE = 422
NAME = "申请退回或延期"
RETURN = "return"
LONGER = "longer"


class UnitRequestForm(forms.Form):
    wish = forms.ChoiceField(
        label="申请",
        choices=((RETURN, "退回，改交其他单位"), (LONGER, "延期")),
        widget=forms.RadioSelect,
    )
    until = DayField(label="延期至", required=False, timing=Timing.FUTURE)
    reason = forms.CharField(label="理由", max_length=300, widget=forms.Textarea({"rows": 3}))

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or {}
        if cleaned.get("wish") == LONGER and not cleaned.get("until"):
            self.add_error("until", "请填写延期后的日期。")
        return cleaned


def _ask(unit_context: UnitContext, opinion: Opinion, values: dict[str, Any]) -> None:
    until = values["until"] if values["wish"] == LONGER else None
    details = RequestDetails(reason=values["reason"], on=unit_context.today, until=until)
    submit_request(opinion=opinion, unit=unit_context.unit, asked=details, by=unit_context.author)


@require_http_methods(["GET", "HEAD", "POST"])
def send_request(request: HttpRequest, pk: int) -> HttpResponse:
    """Send the request to the presidium; the unit continues until it is answered."""
    unit_context = get_unit_context(request)
    opinion = get_assigned_opinion(unit_context, pk)
    form = UnitRequestForm(posted_or_saved(request))
    if request.method == "POST" and form.is_valid():
        try:
            _ask(unit_context, opinion, form.cleaned_data)
        except StepUnavailable as gone:
            messages.info(request, str(gone))
            return redirect("unit-opinion", pk=pk)
        except ValidationError as error:
            form.add_error(None, error.messages)
        else:
            messages.success(request, "已报主席团。答复以前，请照常办理。")
            return redirect("unit-opinion", pk=pk)
    context = {
        "bench": unit_context,
        "here": unit_context,
        "opinion": opinion,
        "name": NAME,
        "form": form,
    }
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "unit/opinion_step.html", context, status=status)
