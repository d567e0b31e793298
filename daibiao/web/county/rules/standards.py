"""A county standard for homes, either binding on towns or theirs to adapt."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.homes.actions import drop_standard, save_standard
from daibiao.homes.items import AN_ITEM, lines_of, read_items
from daibiao.homes.kinds.standards import Evidence, HomeStandard
from daibiao.homes.queries import standards_given_by
from daibiao.registers.actions import StillUsed
from daibiao.web.county.access import CountyContext, get_county_context
from daibiao.web.kept import posted_or_saved

BINDING_CHOICES = ((True, "统一执行"), (False, "参照执行"))
STANDARD_IN_USE = "已经有代表之家按“{name}”检查过，不能删。改成“参照执行”，就不再算数。"


class StandardForm(forms.ModelForm[HomeStandard]):
    items = forms.CharField(
        label="条目", widget=forms.Textarea(attrs={"rows": 12}), help_text=AN_ITEM
    )
    is_fixed = forms.TypedChoiceField(
        label="乡镇",
        choices=BINDING_CHOICES,
        coerce=lambda choice: choice == "True",
        widget=forms.RadioSelect,
        help_text="统一执行：各项达标才算“配齐”。参照执行：乡镇修改为本地标准后生效。",
    )

    class Meta:
        model = HomeStandard
        fields = ("name",)
        help_texts = {"name": "如：十有"}

    def clean_items(self) -> dict[str, Evidence]:
        return read_items(self.cleaned_data["items"])


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_standard(request: HttpRequest, pk: int | None = None) -> HttpResponse:
    office = get_county_context(request)
    standards = standards_given_by(office.county)
    stored = get_object_or_404(standards, pk=pk) if pk else HomeStandard(county=office.county)
    initial = {"items": lines_of(stored), "is_fixed": stored.is_fixed} if pk else {"is_fixed": True}
    form = StandardForm(posted_or_saved(request), instance=stored, initial=initial)
    if request.method == "POST" and form.is_valid() and _try_save_standard(office, form):
        messages.success(request, f"“{form.instance}”已保存，各乡镇已看到。")
        return redirect("county-rules")
    status = 422 if form.errors else 200
    context = {"here": office, "form": form, "pk": pk}
    return render(request, "county/rules/standard.html", context, status=status)


def _try_save_standard(office: CountyContext, form: StandardForm) -> bool:
    form.instance.is_fixed = form.cleaned_data["is_fixed"]
    try:
        save_standard(standard=form.instance, wanted=form.cleaned_data["items"], by=office.author)
    except ValidationError as error:
        form.add_error(None, error.messages)
        return False
    return True


@require_POST
def delete_standard(request: HttpRequest, pk: int) -> HttpResponse:
    office = get_county_context(request)
    stored = get_object_or_404(standards_given_by(office.county), pk=pk)
    name = stored.name
    try:
        drop_standard(standard=stored, by=office.author)
    except StillUsed:
        messages.error(request, STANDARD_IN_USE.format(name=name))
        return redirect("county-standard", pk)
    messages.success(request, f"“{name}”已删。")
    return redirect("county-rules")
