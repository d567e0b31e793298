"""全县规定: the numbers, standards and report templates that the county gives to its towns."""

from __future__ import annotations

from pathlib import PurePath
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.documents.reading import MAX_FILE_BYTES
from daibiao.homes.queries import standards_given_by
from daibiao.lib.refusal import Refused
from daibiao.places.parameters import PARAMETERS
from daibiao.places.queries import set_by
from daibiao.reports.queries import templates_given_by
from daibiao.reports.templates import save_county_template, withdraw_template
from daibiao.reports.uploads.reader import read_uploaded_report
from daibiao.web.county.access import CountyOffice, county_of


class TemplateForm(forms.Form):
    """After `is_valid` it holds the text of the file."""

    file = forms.FileField(
        label="加一份模板",
        help_text="Word、PDF 或文本。乡镇从它写起，年份、名称和数字换成自己的。",
        widget=forms.FileInput(attrs={"accept": ".docx,.doc,.wps,.pdf,.txt"}),
        error_messages={"required": "还没有选文件。", "empty": "这个文件是空的，请重新选。"},
    )

    def clean_file(self) -> Any:
        file = self.cleaned_data["file"]
        data = file.read(MAX_FILE_BYTES + 1)
        try:
            self.past = read_uploaded_report(data)
        except Refused as error:
            raise forms.ValidationError(str(error)) from error
        return file


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def rules(request: HttpRequest) -> HttpResponse:
    """By POST a report template is added."""
    office = county_of(request)
    form = TemplateForm(request.POST or None, request.FILES or None)
    if request.method == "POST" and form.is_valid():
        messages.success(
            request, f"《{_save_template(office, form)}》已给各乡镇，写报告时可以选它。"
        )
        return redirect("county-rules")
    county_values = set_by(office.county, timezone.localdate())
    context = {
        "here": office,
        "form": form,
        "numbers": [
            (parameter, county_values[parameter.code])
            for parameter in PARAMETERS
            if parameter.code in county_values
        ],
        "others": [parameter for parameter in PARAMETERS if parameter.code not in county_values],
        "standards": standards_given_by(office.county).prefetch_related("items"),
        "templates": templates_given_by(office.county),
    }
    status = 422 if form.errors else 200
    return render(request, "county/rules/overview.html", context, status=status)


def _save_template(office: CountyOffice, form: TemplateForm) -> str:
    name = PurePath(form.cleaned_data["file"].name).stem[:100] or "报告模板"
    template = save_county_template(
        county=office.county, name=name, past=form.past, by=office.author
    )
    return template.name


@require_POST
def drop(request: HttpRequest, pk: int) -> HttpResponse:
    office = county_of(request)
    template = get_object_or_404(templates_given_by(office.county), pk=pk)
    name = template.name
    withdraw_template(template=template, by=office.author)
    messages.success(request, f"《{name}》已收回。已经用它写起的报告不受影响。")
    return redirect("county-rules")
