"""Link the columns and cells of a form that the county sends, once for all its towns."""

from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Kind
from daibiao.papers.reports.filling.county_links import CountyTemplate
from daibiao.papers.reports.filling.lists.choices import ChoiceGone
from daibiao.papers.reports.models import towns_of
from daibiao.papers.reports.queries import templates_given_by
from daibiao.web.county.access import get_county_context
from daibiao.web.form_input import describe_errors

_CODES = {f"{one.name}（{one.unit}）": one.code for one in FIGURES if one.kind is not Kind.NAME}
_NAMES = {code: name for name, code in _CODES.items()}


class LinksForm(forms.Form):
    """The name of a figure for each open cell, and a link for each column of a list."""

    def __init__(self, *args: Any, linked: CountyTemplate) -> None:
        super().__init__(*args)
        names = [f"cell-{at}" for at in range(len(linked.cells))]
        for name in (*names, *(f"column-{column.key}" for column in linked.columns)):
            self.fields[name] = forms.CharField(label="对应的内容", required=False)

    def values_of(self, prefix: str) -> list[str]:
        return [(field.value() or "").strip() for field in self if field.name.startswith(prefix)]


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def link_form(request: HttpRequest, pk: int) -> HttpResponse:
    office = get_county_context(request)
    template = get_object_or_404(templates_given_by(office.county).defer(None), pk=pk)
    town = get_object_or_404(towns_of(office.county)[:1])
    form, why = CountyTemplate(template, town, office.year, office.author), ""
    names = [_NAMES.get(cell.code, "") for cell in form.cells]
    links = [column.link for column in form.columns]
    if request.method == "POST":
        sent = LinksForm(request.POST, linked=form)
        names, links = sent.values_of("cell-"), sent.values_of("column-")
        why = _save(form, links, names) if sent.is_valid() else describe_errors(sent)
        if not why:
            messages.success(
                request, f"已保存《{template.name}》的对应，各乡镇填这张表时照此填写。"
            )
            return redirect("county-rules")
    context = {
        "here": office,
        "template": template,
        "columns": [*zip(form.columns, links, strict=True)],
        "cells": [*zip(form.cells, names, strict=True)],
        "figure_names": _CODES,
        "why": why,
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if why else HTTPStatus.OK
    return render(request, "county/rules/form_links.html", context, status=status)


def _save(form: CountyTemplate, links: list[str], names: list[str]) -> str:
    """Store the choices, or return why they were not stored."""
    if unknown := [name for name in names if name and name not in _CODES]:
        return f"未保存：没有“{unknown[0]}”这个指标。请从列表里选一个，已填内容仍保留。"
    try:
        form.store(
            {column.key: link for column, link in zip(form.columns, links, strict=True)},
            {cell.key: _CODES.get(name, "") for cell, name in zip(form.cells, names, strict=True)},
        )
    except ChoiceGone as error:
        return str(error)
    return ""
