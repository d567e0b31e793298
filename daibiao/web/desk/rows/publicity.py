"""Record, review and withdraw consent to publish parts of a row."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from http import HTTPStatus

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.consents.actions import grant_consent, mark_reviewed, withdraw_consent
from daibiao.consents.models import Consent, Part
from daibiao.consents.queries import consents_of
from daibiao.entries.register_row import RegisterRow
from daibiao.events.models import Event
from daibiao.files.queries import files_of
from daibiao.matters.models import Opinion
from daibiao.ops.erasure import erase_speakers
from daibiao.people.models import Person
from daibiao.places.models import Home
from daibiao.registers.masking import ANONYMOUS
from daibiao.registers.voiding import NeedsReason
from daibiao.web.date_fields import DayField
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.rows.access import ONLY_READ, get_register, get_row, title_of
from daibiao.web.desk.rows.attachments import owner_of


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


class ConsentForm(forms.Form):
    given_on = DayField(label="哪天同意的", help_text="口头同意也算")
    with_child = forms.BooleanField(label="照片里有不满14岁的孩子", required=False)
    given_by = forms.CharField(
        label="监护人", max_length=40, required=False, help_text="有孩子的才填；要监护人同意"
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
        if not owner.secret and not owner.speaker.startswith(ANONYMOUS):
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
    form, error_message = (
        ConsentForm(request.POST or None, initial={"given_on": timezone.localdate()}),
        "",
    )
    if request.method == "POST":
        error_message = _handle_post(request, desk, entry, form)
        if not error_message:
            return redirect("row-public", slug, pk)
    parts = publishable_parts(entry)
    context = {
        "desk": desk,
        "register": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "showables": parts,
        "may_add": any(showable.consent is None for showable in parts),
        "form": form,
        "wrong": error_message,
        "is_opinion": isinstance(entry.row, Opinion),
        "is_nobody": getattr(entry.row, "speaker", "").startswith(ANONYMOUS),
    }
    return render(
        request,
        "desk/rows/consent.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if error_message else HTTPStatus.OK,
    )


def _handle_post(request: HttpRequest, desk: Desk, entry: RegisterRow, form: ConsentForm) -> str:
    """Return an error message, or "" on success."""
    if request.POST.get("act") == "forget" and isinstance(entry.row, Opinion):
        try:
            erase_speakers([entry.row], request.POST.get("reason", ""), desk.author)
        except NeedsReason:
            return "请写明提出人和日期，例如：反映人11月18日来电要求。"
        messages.success(request, "姓名、电话、照片和录音已删除，这件事照常办理和统计。")
        return ""
    showable = next(
        (o for o in publishable_parts(entry) if o.mark == request.POST.get("what")), None
    )
    if showable is None:
        return "请选要公开的内容。"
    today = timezone.localdate()
    if request.POST.get("act") == "back":
        withdraw_consent(row=showable.row, part=showable.part, on=today, by=desk.author)
        messages.success(request, "已撤回，网页上马上看不到了。印在墙上的，请换下来。")
        return ""
    if showable.consent is not None:
        mark_reviewed(consent=showable.consent, on=today, by=desk.author)
        messages.success(request, "已公开。办结后显示在代表之家和接待代表的扫码页面上。")
        return ""
    return _record_consent(desk, showable, form)


def _record_consent(desk: Desk, showable: PublishablePart, form: ConsentForm) -> str:
    if not form.is_valid():
        return "同意的日期看不懂，请改正。"
    cleaned = form.cleaned_data
    consent = Consent(
        township=desk.town, part=showable.part, read_on=timezone.localdate(), **cleaned
    )
    try:
        grant_consent(consent=consent, row=showable.row, by=desk.author)
    except ValidationError as error:
        return "；".join(error.messages)
    return ""
