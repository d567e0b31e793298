"""Set one parameter for the county, and whether towns may override it."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.lib.typed_dates import Timing
from daibiao.places.local import Wanted, set_parameter, withdraw_parameter
from daibiao.places.models import LocalValue
from daibiao.places.parameters import BY_CODE, Parameter
from daibiao.places.queries import held_in
from daibiao.web.county.access import CountyOffice, county_of
from daibiao.web.days import DayField
from daibiao.web.kept import sent_or_typed
from daibiao.web.local_value import value_field

OPEN = "open"
FIXED = "fixed"
OVERRIDE_CHOICES = ((FIXED, "都按这个数"), (OPEN, "乡镇可以另定"))


class NumberForm(forms.Form):
    value = forms.IntegerField(label="数值")
    since = DayField(
        label="生效日期", timing=Timing.EITHER, help_text="这一天以前的期限仍按原来的数"
    )
    source = forms.CharField(
        label="依据文件", max_length=120, help_text="文件名和文号，如：云人发〔2025〕3号第五条"
    )
    may = forms.ChoiceField(label="乡镇", choices=OVERRIDE_CHOICES, widget=forms.RadioSelect)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def number(request: HttpRequest, parameter: str) -> HttpResponse:
    office, declared = county_of(request), BY_CODE.get(parameter)
    if declared is None:
        raise Http404
    local_values = list(held_in(office.county, declared.code))
    if request.method == "POST" and "withdraw" in request.POST:
        county_values = {str(row.pk): row for row in local_values if row.county_id}
        return _withdraw(request, office, declared, county_values.get(request.POST["withdraw"]))
    initial = {"since": timezone.localdate(), "may": FIXED}
    form = NumberForm(sent_or_typed(request), initial=initial)
    form.fields["value"] = value_field(declared)
    if request.method == "POST" and form.is_valid() and _try_save(office, declared, form):
        messages.success(request, f"{declared.name}：各乡镇已看到。")
        return redirect("county-rules")
    context = {
        "here": office,
        "parameter": declared,
        "form": form,
        "held": [row for row in local_values if row.county_id],
        "towns": [row for row in local_values if row.township_id],
    }
    status = 422 if form.errors else 200
    return render(request, "county/rules/parameter.html", context, status=status)


def _try_save(office: CountyOffice, declared: Parameter, form: NumberForm) -> bool:
    cleaned = form.cleaned_data
    wanted = Wanted(
        code=declared.code,
        value=cleaned["value"],
        source=cleaned["source"],
        since=cleaned["since"],
        is_fixed=cleaned["may"] == FIXED,
    )
    try:
        set_parameter(place=office.county, wanted=wanted, by=office.author)
    except ValidationError as error:
        form.add_error(None, error)
        return False
    return True


def _withdraw(
    request: HttpRequest, office: CountyOffice, declared: Parameter, row: LocalValue | None
) -> HttpResponse:
    if row is None:
        messages.info(request, "这个数已经撤回。")
    else:
        withdraw_parameter(row=row, by=office.author)
        messages.success(request, f"{declared.name}：{declared.in_words(row.value)}已撤回。")
    return redirect("county-number", declared.code)
