"""Parts of a suggestion's page: handling history, contact records (沟通和督办记录) and letters."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from http import HTTPStatus

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.people.models import Award
from daibiao.core.registers.actions import delete, save
from daibiao.office.entries.part_steps import PartStep, step_on
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.binder.output import write_sheet
from daibiao.papers.meetings.commendation import build_commendation
from daibiao.papers.meetings.follow_up_letters import URGE
from daibiao.papers.meetings.mandate_announcement import build_mandate_announcement, is_announced
from daibiao.papers.meetings.opinion_letters import build_slip, opinion_letters, write_reminder
from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from daibiao.records.events.models import Event, EventKind
from daibiao.records.events.queries import CALLED
from daibiao.records.matters.models import Commitment, Contact, Handling, Opinion, Suggestion
from daibiao.records.matters.selectors import RoundRecord, load_handlings, load_rounds
from daibiao.text.documents import docx
from daibiao.web.date_fields import DayField, likely_today
from daibiao.web.desk.access import get_desk, must_write
from daibiao.web.desk.rows.access import get_row
from daibiao.web.downloads import download_response
from daibiao.web.form_input import (
    PresenceField,
    cleaned_or_refused,
    posted_data,
)
from daibiao.web.handling.letters import build_letter

# Contact records (沟通和督办记录): add, correct or remove one.


class ContactForm(forms.ModelForm[Contact]):
    held_on = DayField(label="日期")

    class Meta:
        model = Contact
        fields = ("kind", "held_on", "notes", "event")
        widgets = {"notes": forms.Textarea({"rows": 4})}


class ContactRemovalForm(forms.Form):
    remove = PresenceField()


@require_http_methods(["GET", "HEAD", "POST"])
def edit_contact(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    paper = get_row(desk, "suggestions", pk).row
    today = likely_today()
    contact = Contact(suggestion=paper, **({"held_on": today} if today else {}))
    step = step_on("suggestions", pk, PartStep.CONTACT, desk.town.pk, desk.author)
    if key := request.GET.get("contact"):
        contact = get_object_or_404(
            Contact, suggestion=paper, pk=int(key) if key.isdecimal() else 0
        )
        if cleaned_or_refused(ContactRemovalForm(request.POST))["remove"]:
            with step:
                delete(rows=[contact], township=desk.town.pk, by=desk.author, verb="drop")
            return redirect("row", "suggestions", pk)
    form = ContactForm(posted_data(request), instance=contact)
    tours = Event.objects.filter(township=desk.town, kind=EventKind.INSPECTION, standing__in=CALLED)
    form.fields["event"] = forms.ModelChoiceField(
        tours.order_by("-held_on"), label="对应的视察", required=False, empty_label="无"
    )
    if request.method == "POST" and form.is_valid():
        with step:
            save(row=contact, township=desk.town.pk, by=desk.author)
        messages.success(request, f"已登记{contact.get_kind_display()}。")
        return redirect("row", "suggestions", pk)
    context = {"desk": desk, "paper": paper, "form": form}
    return render(
        request,
        "desk/rows/contact.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if form.errors else HTTPStatus.OK,
    )


# The letters of a suggestion, as the office sends them.


@require_safe
def download_letter(request: HttpRequest, slug: str, pk: int, kind: str) -> HttpResponseBase:
    """Download a letter on a matter, the announcement of a mandate's end, or a commendation."""
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    if kind == "announcement" and is_announced(entry.row):
        paper = build_mandate_announcement(entry.row, timezone.localdate()).paper()
        return download_response(f"代表资格终止公告（{entry.row.deputy}）.docx", docx.write(paper))
    if kind == "commendation" and isinstance(entry.row, Award):
        return download_response("表彰决定.docx", docx.write(build_commendation(entry.row).paper()))
    if isinstance(entry.row, Opinion) and (name := opinion_letters(entry.row).get(kind)):
        paper_name = f"群众意见{name}（记录号{pk}）.docx"
        return download_response(paper_name, _opinion_paper(entry.row, kind))
    if not isinstance(entry.row, Suggestion):
        raise Http404
    return build_letter(entry.row, kind, timezone.localdate())


def _opinion_paper(opinion: Opinion, kind: str) -> bytes:
    today = timezone.localdate()
    if kind == URGE:
        return docx.write(write_reminder(opinion, today))
    return write_sheet(build_slip(opinion, today), opinion.township, "docx")


# A suggestion's handlings, rounds and commitments, for its page.


@dataclass(frozen=True)
class SuggestionDetails:
    parts: Sequence[Handling]
    turns: Sequence[RoundRecord]
    promises: Sequence[Commitment]
    row: Suggestion

    @cached_property
    def public_words(self) -> list[str]:
        """The title and the last reply as a visitor reads them, where that is not as written."""
        letters = [turn.letter for turn in self.turns if turn.letter]
        texts = (self.row.title, letters[-1].words) if letters else ()
        gate = PublicGate(self.row.township)
        return [cleared for text in texts if (cleared := gate.clear_notice(text)) != text]


def suggestion_context(entry: RegisterRow) -> SuggestionDetails | None:
    """Return None unless the row is a suggestion."""
    row = entry.row
    if not isinstance(row, Suggestion):
        return None
    return SuggestionDetails(
        load_handlings(row), load_rounds(row), list(row.commitments.all()), row
    )
