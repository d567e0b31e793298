"""One-click edits, with their forms, for a paper's blanks, values and text from other offices."""

from typing import Any

from django import forms

from daibiao.core.registers.author import Author
from daibiao.papers.reports.borrowed_sentences import take_alternative
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.filling.borrowed_answers import keep_words
from daibiao.papers.reports.filling.rescoping import rescope_paragraph
from daibiao.papers.reports.filling.value_answers import TableAnswers, adopt_offer, take_answers
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.web.desk.report.edit_forms import NotesForm, VersionForm, hidden_number
from daibiao.web.desk.report.paragraph_scopes import ParagraphScopes
from daibiao.web.form_input import ListField

MAX_TYPED_CHARS = 100
MAX_CHOICE_CHARS = 1000


class PlacesForm(VersionForm):
    """Selects values or blanks in a report by their offsets: `span` is "12-15", or several."""

    span = forms.RegexField(r"^[0-9]+-[0-9]+(?: [0-9]+-[0-9]+)*\Z", widget=forms.HiddenInput)

    @property
    def spans(self) -> list[str]:
        return [*self.cleaned_data["span"].split()]


class TypedForm(PlacesForm):
    words = forms.CharField(
        label="所填的内容",
        max_length=MAX_TYPED_CHARS,
        error_messages={"required": "请选一个数，或者自己填。"},
    )


class LinkForm(PlacesForm):
    link = forms.CharField(max_length=MAX_CHOICE_CHARS, error_messages={"required": "请先选一项。"})


class OfferChoiceForm(VersionForm):
    """The suggestions that the clerk chose, each as "<span> <key of the suggested value>".

    For a replacement of another office's words, a choice is only the replacement's key.
    """

    choice = ListField(forms.CharField(max_length=MAX_CHOICE_CHARS), label="所选的内容")

    @property
    def chosen(self) -> dict[str, str]:
        return dict(choice.partition(" ")[::2] for choice in self.cleaned_data["choice"])


class ParagraphScopeForm(VersionForm):
    index = hidden_number()
    subject = forms.CharField(label="写谁", max_length=40, required=False)
    months = forms.CharField(label="统计期间", max_length=40, required=False)


def _answer(form: VersionForm, report: Report, by: Author, **answers: Any) -> str:
    sent = TableAnswers(version=form.cleaned_data["version"], **answers)
    return f"已办好{take_answers(report=report, answers=sent, by=by)}处。"


def type_words(form: TypedForm, report: Report, by: Author) -> str:
    return _answer(form, report, by, typed={form.spans[0]: form.cleaned_data["words"]})


def choose_offers(form: OfferChoiceForm, report: Report, by: Author) -> str:
    chosen = form.chosen
    return _answer(form, report, by, chosen=chosen, in_bulk=chosen if len(chosen) > 1 else ())


def adopt_recorded_value(form: OfferChoiceForm, report: Report, by: Author) -> str:
    span, key = form.chosen.popitem()
    adopt_offer(report=report, version=form.cleaned_data["version"], span=span, key=key, by=by)
    return "已照台账改好。"


def correct_value(form: PlacesForm, report: Report, by: Author) -> str:
    return _answer(form, report, by, corrected=form.spans[0])


def confirm_marked(form: PlacesForm, report: Report, by: Author) -> str:
    return _answer(form, report, by, kept=form.spans[0])


def leave_blanks(form: PlacesForm, report: Report, by: Author) -> str:
    _answer(form, report, by, left=form.spans)
    return f"{len(form.spans)}处照原样留着；要填的话，再点那一处。"


def reopen_blank(form: PlacesForm, report: Report, by: Author) -> str:
    _answer(form, report, by, reopened=form.spans[0])
    return "这一处重新列为待填。"


def link_blanks(form: LinkForm, report: Report, by: Author) -> str:
    linked = dict.fromkeys(form.spans, form.cleaned_data["link"])
    return _answer(form, report, by, linked=linked)


def change_paragraph_scope(form: ParagraphScopeForm, report: Report, by: Author) -> str:
    cleaned = form.cleaned_data
    if cleaned["version"] != report.version:
        raise DraftConflict(report)
    scope = ParagraphScopes(review_of(report)).chosen(cleaned["subject"], cleaned["months"])
    rescope_paragraph(report=report, index=cleaned["index"], scope=scope, by=by)
    return "这一段已照新的条件重数。"


def replace_borrowed(form: OfferChoiceForm, report: Report, by: Author) -> str:
    take_alternative(report=report, choice=form.cleaned_data["choice"][0], by=by)
    return "已改好。"


def keep_borrowed(form: NotesForm, report: Report, by: Author) -> str:
    keep_words(report=report, identities=form.cleaned_data["identity"], by=by)
    return "已保留原文。"
