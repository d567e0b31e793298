"""Create events from uploaded Word bulletins, after the clerk confirms what was extracted."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import asdict
from typing import Any

from django import forms
from django.contrib import messages
from django.core.validators import MaxLengthValidator
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.catalogue import BY_SLUG
from daibiao.documents.parsed_document import describe_omissions
from daibiao.documents.reader import MAX_FILE_BYTES, parse_document
from daibiao.entries.actions import InvalidForm, SubmittedForm, load, register_row
from daibiao.entries.register_row import RegisterRow
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.reports.facts.queries import confirmed
from daibiao.reports.facts.scope import Scope
from daibiao.reports.material import note_of, save_note
from daibiao.reports.uploads.bulletins import EVENT_TYPES, propose_event
from daibiao.web.date_fields import DayField, fix_year
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.rows.access import lookups_for, must_write
from daibiao.web.form_input import (
    ListField,
    describe_errors,
    status_of,
)

MAX_FILES = 30
MAX_CHARACTERS = 10_000
NEW = "new"


class ProposalsForm(forms.Form):
    """`event` holds the prefix of each `EventForm` that is sent with it."""

    event = ListField(forms.SlugField(), required=False, validators=[MaxLengthValidator(MAX_FILES)])


class EventForm(forms.Form):
    is_wanted = forms.BooleanField(label="登记这一件", required=False, initial=True)
    type = forms.ChoiceField(label="种类", choices=[(k, t.name) for k, t in EVENT_TYPES.items()])
    day = DayField(label="日期")
    deputies = forms.IntegerField(
        label="参加代表（名）", required=False, min_value=1, max_value=999
    )
    title = forms.CharField(label="主题", max_length=200)
    place = forms.CharField(label="地点", max_length=100, required=False)
    same = forms.CharField(label="是不是已经登记过", required=False, widget=forms.HiddenInput)
    confirmed = forms.CharField(required=False, widget=forms.HiddenInput)
    file = forms.CharField(widget=forms.HiddenInput)
    text = forms.CharField(widget=forms.HiddenInput, max_length=2 * MAX_CHARACTERS)

    def __init__(self, *args: Any, desk: Desk, **options: Any) -> None:
        super().__init__(*args, **options)
        self.desk = desk
        fix_year(self.fields.values(), desk.year)

    def confirm(self) -> bool:
        """Register the event or add the text to an existing one; return False on form errors."""
        entry = self._entry() if self.is_valid() else None
        if entry is not None:
            note = note_of(entry)
            text = "\n".join(self.cleaned_data["text"].splitlines())
            note.is_starred = True
            note.material = (
                note.material if text in note.material else f"{note.material}\n{text}".strip()
            )
            save_note(note=note, by=self.desk.author)
        return entry is not None

    def _entry(self) -> RegisterRow | None:
        cleaned, known = self.cleaned_data, lookups_for(self.desk)
        slug = EVENT_TYPES[cleaned["type"]].book
        rows = confirmed(slug, Scope(self.desk.town, Period(cleaned["day"], cleaned["day"])))
        recorded = {str(key): title for key, title in rows.values_list("pk", BY_SLUG[slug].title)}
        same = next(
            (k for k, title in recorded.items() if title == cleaned["title"]), cleaned["same"]
        )
        if same in recorded:
            return load(slug, int(same), known)
        if not recorded or same == NEW:
            return self._register()
        choices = [(key, f"就是已登记的“{title}”") for key, title in recorded.items()]
        self.fields["same"].widget = forms.Select(choices=[*choices, (NEW, "是另一件事，新登记")])
        self.add_error("same", "这一天已有同类记录，请选择后再保存。")
        return None

    def _register(self) -> RegisterRow | None:
        cleaned = self.cleaned_data
        kind = EVENT_TYPES[cleaned["type"]]
        texts = {
            "event__title": cleaned["title"],
            "event__held_on": cleaned["day"].isoformat(),
            "event__place": cleaned["place"],
            kind.deputies: str(cleaned["deputies"] or ""),
        } | ({"kind": kind.kind} if kind.kind else {})
        marks = frozenset(cleaned["confirmed"].split())
        sent = SubmittedForm(
            slug=kind.book, texts=texts, today=timezone.localdate(), confirmed=marks
        )
        try:
            return register_row(form=sent, known=lookups_for(self.desk), by=self.desk.author)
        except InvalidForm as error:
            self._show_refusal(error)
            return None

    def _show_refusal(self, error: InvalidForm) -> None:
        for wrong in error.typed.wrong.values():
            self.add_error(None, wrong.message)
        for question in error.typed.questions:
            self.add_error(None, f"{question.message}确认无误请再按一次“保存”。")
        marks = [self.cleaned_data["confirmed"], *(q.mark for q in error.typed.questions)]
        self.data = {**dict(self.data.items()), self.add_prefix("confirmed"): " ".join(marks)}


@require_POST
def import_bulletins(request: HttpRequest) -> HttpResponse:
    """Propose events from uploaded files, or save posted proposals and redisplay failed ones."""
    desk = get_desk(request)
    must_write(desk)
    sent = ProposalsForm(request.POST)
    if not sent.is_valid():
        messages.error(request, describe_errors(sent))
        return redirect("report-material")
    if prefixes := sent.cleaned_data["event"]:
        events = _save(request, desk, prefixes)
    else:
        proposals = enumerate(_proposals(request))
        events = [EventForm(desk=desk, prefix=f"e{n}", initial=values) for n, values in proposals]
    if not events:
        return redirect("report-material")
    context = {"desk": desk, "events": events}
    return render(request, "desk/report/bulletins.html", context, status=status_of(*events))


def _proposals(request: HttpRequest) -> Iterator[dict[str, str]]:
    files = request.FILES.getlist("files")
    if not 0 < len(files) <= MAX_FILES:
        messages.error(request, f"请选择简报文件，一次不超过{MAX_FILES}个。")
        return
    for file in files:
        try:
            document = parse_document(file.read(MAX_FILE_BYTES + 1))
        except Refused as error:
            messages.error(request, f"《{file.name}》没有读入：{error}")
            continue
        text = document.text.strip()
        if document.lacks_text:
            messages.warning(
                request,
                f"《{file.name}》中有{'、'.join(describe_omissions(document.lost))}没有读入。",
            )
        elif document.notice:
            messages.warning(request, f"《{file.name}》：{document.notice}")
        if 0 < len(text) <= MAX_CHARACTERS:
            yield asdict(propose_event(text)) | {"file": str(file.name), "text": text}
        else:
            messages.error(request, f"《{file.name}》没有读入：没有文字，或者超过了1万字。")


@transaction.atomic
def _save(request: HttpRequest, desk: Desk, prefixes: list[str]) -> list[EventForm]:
    event_forms = (EventForm(request.POST, desk=desk, prefix=prefix) for prefix in prefixes)
    wanted = [event for event in event_forms if event["is_wanted"].value()]
    unsaved = [event for event in wanted if not event.confirm()]
    if saved := len(wanted) - len(unsaved):
        messages.success(request, f"已登记{saved}件，并标为写进报告；简报原文已存为素材。")
    return unsaved
