"""Dispatch the editor's one-click edits: map each verb in the URL to its form and handler."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponse
from django.views.decorators.http import require_POST

from daibiao.core.registers.author import Author
from daibiao.papers.reports.models import Report
from daibiao.web.desk.report import (
    edit_forms,
    form_lists,
    paragraphs,
    quick_edits,
    reading,
    revisions,
    value_edits,
)

EDITS: dict[str, tuple[type[forms.Form], Callable[[Any, Report, Author], str]]] = {
    "type": (value_edits.TypedForm, value_edits.type_words),
    "choose": (value_edits.OfferChoiceForm, value_edits.choose_offers),
    "adopt": (value_edits.OfferChoiceForm, value_edits.adopt_recorded_value),
    "correct": (value_edits.PlacesForm, value_edits.correct_value),
    "confirm": (value_edits.PlacesForm, value_edits.confirm_marked),
    "leave": (value_edits.PlacesForm, value_edits.leave_blanks),
    "reopen": (value_edits.PlacesForm, value_edits.reopen_blank),
    "link": (value_edits.LinkForm, value_edits.link_blanks),
    "list": (form_lists.ListChangeForm, form_lists.change_list),
    "rescope": (value_edits.ParagraphScopeForm, value_edits.change_paragraph_scope),
    "instead": (value_edits.OfferChoiceForm, value_edits.replace_borrowed),
    "ours": (edit_forms.NotesForm, value_edits.keep_borrowed),
    "mend": (edit_forms.FixForm, quick_edits.apply_fix),
    "mend-all": (edit_forms.FixesForm, quick_edits.apply_fixes),
    "bind": (edit_forms.FigureForm, quick_edits.bind_figure),
    "unbind": (edit_forms.SpanForm, quick_edits.unbind_figure),
    "refresh": (edit_forms.VersionForm, quick_edits.refresh_figures),
    "undo": (edit_forms.VersionForm, quick_edits.undo_edit),
    "keep": (edit_forms.DismissalForm, quick_edits.dismiss_finding),
    "settle": (edit_forms.NotesForm, quick_edits.settle_notes),
    "heed": (edit_forms.FindingForm, quick_edits.restore_finding),
    "steer": (edit_forms.ParagraphDecisionForm, paragraphs.apply_paragraph_choice),
    "revise": (edit_forms.RevisionForm, revisions.accept_revision),
    "remark": (reading.RemarkForm, reading.add_remark),
    "withdraw": (edit_forms.FindingForm, reading.withdraw_remark),
}


@require_POST
def apply_edit(request: HttpRequest, report: int, verb: str) -> HttpResponse:
    if verb not in EDITS:
        raise Http404
    form, press = EDITS[verb]
    return quick_edits.run_quick_edit(request, report, form, press)
