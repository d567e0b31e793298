"""Record and answer a deputy's objection to a row of their dossier."""

from __future__ import annotations

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.dossier.actions import answer, object_to
from daibiao.dossier.models import Objection, Outcome
from daibiao.dossier.parts import Deed
from daibiao.lib.periods import Period
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.dossier.access import DossierAccess, asked_for
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.kept import typed_before

HTTP_UNPROCESSABLE = 422


class ObjectionForm(forms.Form):
    said = forms.CharField(
        label="代表怎么说",
        max_length=1000,
        widget=forms.Textarea(attrs={"rows": 4}),
        help_text="照本人的话写，例如：这次培训我去了，签到表上有名字。",
    )


class AnswerForm(forms.Form):
    outcome = forms.ChoiceField(
        label="核实的结果",
        choices=[(o.value, o.label) for o in (Outcome.CORRECTED, Outcome.KEPT)],
        widget=forms.RadioSelect,
        help_text="要更正的，先到原台账里改好，再来答复。",
    )
    answer = forms.CharField(
        label="答复", max_length=1000, widget=forms.Textarea(attrs={"rows": 4})
    )


@require_http_methods(["GET", "HEAD", "POST"])
def new(request: HttpRequest, person: int, slug: str, row: int) -> HttpResponse:
    """Record the deputy's objection to one row."""
    access = asked_for(request, person)
    must_write(access.desk)
    deed = _deed(access, slug, row)
    form = ObjectionForm(request.POST or typed_before(request))
    if request.method == "POST" and form.is_valid():
        objection = Objection(
            township=access.desk.town,
            deputy=access.person,
            register=slug,
            row=row,
            about=f"{deed.day or '未定日期'} {deed.kind}：{deed.title}"[:300],
            said=form.cleaned_data["said"],
            said_on=timezone.localdate(),
        )
        try:
            object_to(objection=objection, by=access.desk.author)
        except ValidationError as error:
            form.add_error("said", error.messages)
        else:
            messages.success(request, f"已记下{access.person}代表的异议，核实后请答复。")
            return redirect(f"{reverse('dossier', args=[person])}#objections")
    context: dict[str, Any] = {"desk": access.desk, "asked": access, "deed": deed, "form": form}
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "desk/dossier/record_objection.html", context, status=status)


def _deed(access: DossierAccess, slug: str, row: int) -> Deed:
    """The row as the dossier shows it, whatever its year. Raises Http404 where it is not theirs."""
    whole = Period(min(access.period.first, access.held.term.first), timezone.localdate())
    dossier = DossierAccess(access.desk, access.person, access.held, whole, is_term=True).dossier()
    chosen = next((deed for deed in dossier.deeds if deed.key == (slug, row)), None)
    if chosen is None:
        raise Http404("这位代表的履职档案里没有这一条。")
    return chosen


@require_http_methods(["GET", "HEAD", "POST"])
def reply(request: HttpRequest, pk: int) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    objection = get_object_or_404(
        Objection.objects.select_related("deputy"), pk=pk, township=desk.town
    )
    form = AnswerForm(request.POST or typed_before(request))
    if request.method == "POST" and form.is_valid():
        cleaned = form.cleaned_data
        try:
            answer(
                objection=objection,
                outcome=cleaned["outcome"],
                words=cleaned["answer"],
                on=timezone.localdate(),
                by=desk.author,
            )
        except ValidationError as error:
            form.add_error("answer", error.messages)
        else:
            messages.success(request, "已答复，答复留在这一条旁边。")
            return redirect(f"{reverse('dossier', args=[objection.deputy_id])}#objections")
    context = {"desk": desk, "objection": objection, "form": form}
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "desk/dossier/answer_objection.html", context, status=status)
