"""What an event gives back: its record sheet, and its fields for the province's platform."""

from io import BytesIO

from django import forms
from django.contrib import messages
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.standing import Standing
from daibiao.lib.file_names import safe_file_name
from daibiao.lib.refusal import Refused
from daibiao.office.entries.queries import standing_of
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.binder.actions import mark_reported
from daibiao.papers.binder.output import WRITERS, write_record_sheet, write_sheet
from daibiao.papers.binder.platform import (
    TEXT,
    pack_photos,
    photos_of,
    platform_fields,
    title_for_file,
)
from daibiao.papers.binder.queries import platform_mark_of
from daibiao.papers.reports.facts.material import note_of
from daibiao.papers.reports.writing.sheet.doubts import MaskingDoubts
from daibiao.text.prose.name_tagger.names import TaggerUnavailable
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.roll_call.access import get_event_row
from daibiao.web.desk.rows.access import get_row, lookups_for, title_of
from daibiao.web.desk.rows.sheet import SHEET_TITLES, build_row_sheet
from daibiao.web.form_input import cleaned_or_refused


class MarkForm(forms.Form):
    reported = forms.ChoiceField(
        choices=[("yes", "已报"), ("no", "撤回")], widget=forms.HiddenInput
    )


def _held_event(desk: Desk, slug: str, pk: int) -> RegisterRow:
    """Raises Http404 unless the event has taken place: a plan gets no record."""
    entry = get_event_row(desk, slug, pk)
    if standing_of(entry) != Standing.CONFIRMED:
        raise Http404
    return entry


def _has_doubts(entry: RegisterRow) -> bool:
    note = note_of(entry)
    return note.is_released and bool(MaskingDoubts(entry.township, [note]))


@never_cache
@require_safe
def download_sheet(
    request: HttpRequest, slug: str, pk: int, ending: str
) -> FileResponse | HttpResponse:
    desk = get_desk(request)
    entry = get_row(desk, slug, pk) if slug in SHEET_TITLES else _held_event(desk, slug, pk)
    if ending not in WRITERS or standing_of(entry) != Standing.CONFIRMED:
        raise Http404
    try:
        if slug in SHEET_TITLES:
            sheet = build_row_sheet(entry, lookups_for(desk), timezone.localdate())
            content, title = write_sheet(sheet, desk.town, ending), title_of(entry)
        else:
            content = write_record_sheet(entry, ending, desk.author)
            title = title_for_file(entry.shared)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("row", slug, pk)
    name = f"记录表 {safe_file_name(title)}.{ending}"
    return FileResponse(BytesIO(content), as_attachment=ending != "pdf", filename=name)


@never_cache
@require_safe
def download_photos(request: HttpRequest, slug: str, pk: int) -> FileResponse:
    event = _held_event(get_desk(request), slug, pk).shared
    name = f"照片 {safe_file_name(title_for_file(event))}.zip"
    return FileResponse(BytesIO(pack_photos(event)), as_attachment=True, filename=name)


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def show_platform_fields(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """The panel as a page, from which the event's page takes it. POST sets or clears 已报."""
    desk = get_desk(request)
    must_write(desk)
    entry = _held_event(desk, slug, pk)
    if request.method == "POST":
        is_reported = cleaned_or_refused(MarkForm(request.POST))["reported"] == "yes"
        today = timezone.localdate()
        mark_reported(event=entry.shared, is_reported=is_reported, on=today, by=desk.author)
        messages.success(request, "已标为“已报”。" if is_reported else "“已报”已撤回。")
        return redirect("row", slug, pk)
    try:
        fields = platform_fields(entry, desk.author)
        has_doubts, refusal = desk.may_see(PersonalData.WORKBOOK) and _has_doubts(entry), ""
    except TaggerUnavailable as error:  # the record's page loads this panel, and must still open
        fields, has_doubts, refusal = {}, False, str(error)
    context = {
        "desk": desk,
        "register": entry.register,
        "row": entry.row,
        "fields": fields.items(),
        "has_text": TEXT in fields,
        "has_doubts": has_doubts,
        "refusal": refusal,
        "photos": len(photos_of(entry.shared)),
        "mark": platform_mark_of(entry.shared),
        "is_folded": "HX-Request" in request.headers,
    }
    return render(request, "desk/binder/platform.html", context)
