"""Edit the equipment standards of deputies' homes (十有, 八有 …)."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.http import url_has_allowed_host_and_scheme
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import Author
from daibiao.records.homes.actions import demand_equipment, save_standard
from daibiao.records.homes.models.standards import Evidence, HomeStandard
from daibiao.records.homes.queries import offered_to, proposed_items, standards_for
from daibiao.records.homes.standard_items import AN_ITEM, as_lines, lines_of, read_items
from daibiao.records.homes.standard_templates import BY_NAME, TEMPLATES
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.settings.form_saving import posted_version, save_if_unchanged
from daibiao.web.desk.settings.forms import RowForm
from daibiao.web.desk.settings.history import load_history, version_of
from daibiao.web.form_input import (
    posted_data,
    status_of,
)


class StandardForm(RowForm):
    items = forms.CharField(
        label="条目", widget=forms.Textarea(attrs={"rows": 12}), help_text=AN_ITEM
    )

    class Meta:
        model = HomeStandard
        fields = ("name",)
        help_texts = {"name": "如：十有"}

    def clean_items(self) -> dict[str, Evidence]:
        return read_items(self.cleaned_data["items"])


class ReturnForm(forms.Form):
    """`next` is the page of this site on which the button was pressed."""

    next = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, host: str) -> None:
        super().__init__(*args)
        self.host = host

    def clean_next(self) -> str:
        url: str = self.cleaned_data["next"]
        if not url_has_allowed_host_and_scheme(url, {self.host}):
            raise forms.ValidationError("不是本系统的页面。")
        return url


@require_safe
def list_standards(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    context = {
        "desk": desk,
        "standards": standards_for(desk.town).prefetch_related("items"),
        "offered": offered_to(desk.town).prefetch_related("items"),
        "templates": TEMPLATES,
    }
    return render(request, "desk/settings/standards.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def show_standard(request: HttpRequest, pk: int | None = None) -> HttpResponse:
    desk = get_desk(request)
    own = HomeStandard.objects.filter(township=desk.town)
    stored = get_object_or_404(own, pk=pk) if pk else HomeStandard(township=desk.town)
    if pk is None or request.method == "POST":
        must_write(desk)
    form = StandardForm(
        posted_data(request),
        instance=stored,
        initial=_initial(stored, desk, request.GET.get("from", "")),
    )
    if request.method == "POST":
        by = author_of(request.user)
        if save_if_unchanged(form, posted_version(request), lambda: _save(form, by)):
            messages.success(request, f"建设标准“{form.instance.name}”已保存。")
            return redirect("settings-standards")
    context = {
        "desk": desk,
        "form": form,
        "pk": pk,
        "seen": version_of(stored),
        "past": load_history(stored),
    }
    return render(request, "desk/settings/standard.html", context, status=status_of(form))


@require_POST
def adopt_proposed_standard(request: HttpRequest) -> HttpResponse:
    """Make the equipment that nearly all homes have the town's standard."""
    desk = get_desk(request)
    must_write(desk)
    if items := proposed_items(desk.town):
        demand_equipment(township=desk.town, items=items, by=author_of(request.user))
        messages.success(request, f"代表之家的配备标准：{'、'.join(items)}。以后在“设置”里改。")
    back = ReturnForm(request.POST, host=request.get_host())
    return redirect(back.cleaned_data["next"] if back.is_valid() else "settings-standards")


def _initial(stored: HomeStandard, desk: Desk, template: str) -> dict[str, Any]:
    """Return a stored standard's items, or those of a built-in or county template."""
    if stored.pk:
        return {"items": lines_of(stored)}
    if preset := BY_NAME.get(template):
        return {"name": preset.name, "items": as_lines(preset.items)}
    offered = offered_to(desk.town).filter(name=template).first()
    return {"name": offered.name, "items": lines_of(offered)} if offered else {}


def _save(form: StandardForm, by: Author) -> HomeStandard:
    return save_standard(standard=form.instance, wanted=form.cleaned_data["items"], by=by)
