"""On a record's page: star it for the report, add a line, or draft a paper about it."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST

from daibiao.entries.register_row import RegisterRow
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.reports.facts.details import value_at
from daibiao.reports.facts.scope import Scope
from daibiao.reports.facts.store import Facts
from daibiao.reports.forms import FORMS
from daibiao.reports.material import note_of, save_note
from daibiao.reports.models import RecordNote
from daibiao.reports.text_suggestions import sentences_about
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.rows.access import get_row, must_write


class NoteForm(forms.ModelForm):  # type: ignore[type-arg]
    class Meta:
        model = RecordNote
        fields = ("is_starred", "outcome", "problems", "proposals", "material")
        widgets = {name: forms.Textarea({"rows": 2}) for name in fields[1:]}
        help_texts = {
            "outcome": "一句完整的话，会照原样写进报告；不写群众姓名。",
            "problems": "一行一条，写入这次活动的简报和视察调研报告。",
        }

    def __init__(self, data: Any = None, *, entry: RegisterRow) -> None:
        super().__init__(data, instance=note_of(entry), prefix="note")
        self.papers = [f for f in FORMS if f.scope == "event" and self.instance.book in f.books]
        if self.instance.book != "inspections":
            del self.fields["problems"], self.fields["proposals"]
        if not self.instance.material:
            del self.fields["material"]


@require_POST
def save_report_note(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    form = NoteForm(request.POST, entry=entry)
    try:
        if form.is_valid():
            save_note(note=form.instance, by=desk.author)
            _confirm(request, form.instance, entry)
            return redirect("row", slug, pk)
    except Refused as error:
        form.add_error("outcome", str(error))
    context = {"desk": desk, "register": entry.register, "row": entry.row, "report_note": form}
    context |= {"title": "写进报告", "part": "desk/report/material_card.html"}
    return render(
        request, "desk/report/drawer_page.html", context, status=HTTPStatus.UNPROCESSABLE_ENTITY
    )


def _confirm(request: HttpRequest, note: RecordNote, entry: RegisterRow) -> None:
    """Show what the report will say, so that a star never does nothing in silence."""
    if not note.is_starred:
        messages.success(request, "已保存，这条记录没有标为写进报告。")
        return
    day = value_at(entry.row, entry.register.day) if entry.register.day else None
    facts = Facts(Scope(entry.township, Period.year(day.year if day else note.year)))
    if text := sentences_about(note, facts):
        messages.success(request, f"已标为写进报告，起草或刷新时会写入：{text}")
    else:
        messages.warning(
            request, "已标为写进报告。这条记录还写不成句子，请在“结果或成效”里写一句。"
        )
