"""Record, review and withdraw consent to publish parts of a row."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.consents.actions import grant_consent, mark_reviewed, withdraw_consent
from daibiao.core.consents.models import Consent, Part
from daibiao.core.consents.queries import consents_of
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import files_of
from daibiao.core.people.models import Person
from daibiao.core.places.models import Home
from daibiao.core.registers.personal_data import PersonalData
from daibiao.office.entries.register_row import RegisterRow
from daibiao.ops.erasure import erase_speakers
from daibiao.ops.text_erasure import ReviewNeeded
from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from daibiao.records.events.models import Event
from daibiao.records.matters.anonymization import anonymize_text
from daibiao.records.matters.models import Opinion
from daibiao.web.date_fields import DayField
from daibiao.web.desk.access import ONLY_READ, Desk, get_desk
from daibiao.web.desk.erasure_form import ErasureForm
from daibiao.web.desk.erasure_outcome import render_review, report_erasure, review_of
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.rows.access import get_register, get_row, title_of
from daibiao.web.desk.rows.attachments import owner_of
from daibiao.web.form_input import (
    describe_errors,
    status_of,
)

SPEAKER = "反映人"


@dataclass(frozen=True)
class PublishablePart:
    """A publishable part of a row, with its current consent."""

    part: Part
    row: Model
    title: str
    consent: Consent | None = None

    @property
    def mark(self) -> str:
        return f"{self.part}-{self.row.pk}"

    @property
    def picture(self) -> int:
        return self.row.pk if self.part == Part.PICTURE else 0

    @property
    def words(self) -> str:
        """The text that is published with it, as it comes to the gate."""
        if isinstance(self.row, Opinion):
            return anonymize_text(self.row, self.row.content)
        return self.row.words if isinstance(self.row, Attachment) else ""


class ButtonForm(forms.Form):
    """The pressed button, and the mark of the part that it is about."""

    act = forms.ChoiceField(
        choices=[("read", "已阅，公开"), ("back", "撤回同意"), ("forget", "删除个人信息")],
        required=False,
        widget=forms.HiddenInput,
    )
    what = forms.CharField(required=False, widget=forms.HiddenInput)


class ConsentForm(forms.Form):
    """A new consent for one of the parts that have none."""

    given_on = DayField(label="哪天同意的", help_text="口头同意也算")
    with_child = forms.BooleanField(label="照片里有不满14岁的孩子", required=False)
    given_by = forms.CharField(
        label="监护人", max_length=40, required=False, help_text="有孩子的才填；要监护人同意"
    )

    def __init__(self, data: QueryDict | None, parts: list[PublishablePart]) -> None:
        super().__init__(data, initial={"given_on": timezone.localdate()})
        self.parts = {part.mark: part for part in parts if part.consent is None}
        self.fields["what"] = forms.ChoiceField(
            label="公开哪一样",
            choices=[("", "请选"), *((mark, part.title) for mark, part in self.parts.items())],
            error_messages=dict.fromkeys(("required", "invalid_choice"), "请选要公开的内容。"),
        )


def has_public_side(entry: RegisterRow) -> bool:
    """Return whether the row is a person, an opinion, a home or a home's event."""
    owner = owner_of(entry)
    return isinstance(owner, Person | Opinion | Home) or (
        isinstance(owner, Event) and bool(owner.home_id)
    )


def publishable_parts(entry: RegisterRow) -> list[PublishablePart]:
    pieces = list(_parts(owner_of(entry)))
    consents = {
        (consent.part, consent.row): consent
        for table in {type(piece.row) for piece in pieces}
        for consent in consents_of(
            table, [piece.row.pk for piece in pieces if type(piece.row) is table]
        )
        if consent.withdrawn_on is None
    }
    return [
        PublishablePart(
            piece.part, piece.row, piece.title, consents.get((piece.part.value, piece.row.pk))
        )
        for piece in pieces
    ]


def _parts(owner: Model) -> Iterator[PublishablePart]:
    if isinstance(owner, Opinion):
        if not (owner.secret or owner.is_erased):
            yield PublishablePart(Part.WORDS, owner, "反映的内容（不写姓名和电话）")
        return
    if isinstance(owner, Person) and owner.phone:
        yield PublishablePart(Part.PHONE, owner, "电话号码")
    for file in files_of(owner):
        if file.is_picture:
            yield PublishablePart(Part.PICTURE, file, str(file))


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_consent(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    entry = get_row(desk, slug, pk)
    if not desk.may_unmask(get_register(slug)):
        raise PermissionDenied(ONLY_READ)
    if not has_public_side(entry):
        raise Http404
    parts = publishable_parts(entry)
    try:
        rejected = _handle_post(request, desk, entry, parts) if request.method == "POST" else {}
    except ReviewNeeded as needed:
        return render_review(request, desk, needed.mentions)
    if request.method == "POST" and not rejected:
        return redirect("row-public", slug, pk)
    context = {
        "desk": desk,
        "register": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "showables": parts,
        "gate": PublicGate(desk.town),
        "form": ConsentForm(None, parts),
        "erasure_form": ErasureForm(None, SPEAKER),
        **rejected,
        "is_opinion": isinstance(entry.row, Opinion),
        "may_erase": _may_erase(desk, entry),
    }
    return render(request, "desk/rows/consent.html", context, status=status_of(*rejected.values()))


def _may_erase(desk: Desk, entry: RegisterRow) -> bool:
    """Only the clerk knows who a confidential speaker is, and so who is asking."""
    row = entry.row
    if not isinstance(row, Opinion) or row.is_erased:
        return False
    return not row.secret or desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER)


def _handle_post(
    request: HttpRequest, desk: Desk, entry: RegisterRow, parts: list[PublishablePart]
) -> dict[str, forms.BaseForm]:
    """Return the form that must be shown again by its context name, or nothing."""
    buttons, today = ButtonForm(request.POST), timezone.localdate()
    if not buttons.is_valid():
        messages.error(request, describe_errors(buttons))
        return {}
    act = buttons.cleaned_data["act"]
    part = next((part for part in parts if part.mark == buttons.cleaned_data["what"]), None)
    if act == "forget" and isinstance(entry.row, Opinion):
        erasure = ErasureForm(request.POST, SPEAKER)
        if not erasure.is_valid():
            return {"erasure_form": erasure}
        if entry.row.secret:
            desk.must_see(PersonalData.CONFIDENTIAL_SPEAKER)
        outcome = erase_speakers(
            [entry.row], erasure.cleaned_data["reason"], desk.author, review_of(request, desk)
        )
        done = "这条意见里的姓名、电话、照片和录音已删除，这件事照常办理和统计。"
        report_erasure(request, desk, done, outcome)
    elif part and act == "back":
        withdraw_consent(row=part.row, part=part.part, on=today, by=desk.author)
        messages.success(request, "已撤回，网页上马上看不到了。印在墙上的，请换下来。")
    elif part and part.consent is not None:
        mark_reviewed(consent=part.consent, on=today, by=desk.author)
        messages.success(request, "已公开。办结后显示在代表之家和接待代表的扫码页面上。")
    else:
        form = ConsentForm(request.POST, parts)
        if not write_if_valid(form, lambda cleaned: _record_consent(desk, form, cleaned)):
            return {"form": form}
    return {}


def _record_consent(desk: Desk, form: ConsentForm, cleaned: dict[str, Any]) -> None:
    """Raises ValidationError."""
    part = form.parts[cleaned["what"]]
    consent = Consent(
        township=desk.town,
        part=part.part,
        read_on=timezone.localdate(),
        given_on=cleaned["given_on"],
        with_child=cleaned["with_child"],
        given_by=cleaned["given_by"],
    )
    grant_consent(consent=consent, row=part.row, by=desk.author)
