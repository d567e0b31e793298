"""The page 记一次活动, and the two earlier addresses that lead to it."""

from dataclasses import replace

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.news.drops import MAX_FILES, names_an_item
from daibiao.news.event_types import DISPUTE
from daibiao.news.file_kinds import PICTURE_ENDINGS
from daibiao.news.news_items import mark_pasted
from daibiao.office.entries.lookups import TownLookups
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.pasting.folders import take_folder, year_of_news
from daibiao.web.desk.pasting.forms import PasteForm, TextForm, WaitingTextForm
from daibiao.web.desk.pasting.outcome import describe_recorded, dispute_address
from daibiao.web.desk.pasting.pasted_event import PastedEvent
from daibiao.web.desk.pasting.recording import record_pasted
from daibiao.web.desk.pasting.uploads import is_folder, sort_uploads
from daibiao.web.desk.rows.access import lookups_for
from daibiao.web.form_input import posted_data, status_of


@require_http_methods(["GET", "POST"])
def paste_event(request: HttpRequest) -> HttpResponse:
    """Show the paste form, propose events from its text and files, or save confirmed events."""
    desk = get_desk(request)
    must_write(desk)
    initial = {"text": request.GET.get("text", "")}
    form = PasteForm(posted_data(request), request.FILES or None, initial=initial)
    if not form.is_valid():
        return _render_box(request, desk, form)
    data = form.cleaned_data
    if data["event"]:
        return _record(request, desk, form)
    if not (
        data["has_news"] or is_folder(data["text"], data["files"]) or _are_of_items(desk, form)
    ):
        return _propose(request, desk, form)
    try:
        if not desk.may_see(PersonalData.WORKBOOK):
            raise Refused("成批的文件请交给本乡镇人大干事；您可以一次放一份。")
        if data["text"]:
            raise Refused("文字和成批的文件请分两次放进来。")
        return take_folder(
            request, desk, data["files"], year_of_news(desk), has_news=data["has_news"]
        )
    except Refused as error:
        form.add_error("files", str(error))
        return _render_box(request, desk, form)


def _are_of_items(desk: Desk, form: PasteForm) -> bool:
    """Whether only photographs were uploaded, and one is named after a news item."""
    names = [file.name or "" for file in form.cleaned_data["files"]]
    if form.cleaned_data["text"] or not desk.may_see(PersonalData.WORKBOOK):
        return False
    are_photos = all(name.lower().endswith(PICTURE_ENDINGS) for name in names)
    return are_photos and names_an_item(names, TownLookups(desk.town, year_of_news(desk)))


def _render_box(request: HttpRequest, desk: Desk, form: PasteForm) -> HttpResponse:
    context = {"desk": desk, "form": form, "max_files": MAX_FILES}
    return render(request, "desk/pasting/box.html", context, status=status_of(form))


def _propose(request: HttpRequest, desk: Desk, form: PasteForm) -> HttpResponse:
    uploads = sort_uploads(form.cleaned_data["text"], form.cleaned_data["files"])
    if not uploads.texts:
        form.add_error("files", uploads.warnings)
        return _render_box(request, desk, form)
    for warning in uploads.warnings:
        messages.warning(request, warning)
    known = lookups_for(desk)
    events = [
        PastedEvent.proposed(pasted, known, f"e{number}")
        for number, pasted in enumerate(uploads.texts)
    ]
    return _render_events(request, desk, events)


def _render_events(request: HttpRequest, desk: Desk, events: list[PastedEvent]) -> HttpResponse:
    """Show the first event; the texts of the others wait in hidden fields."""
    context = events[0].context(request, desk) | {"waiting": [one.form for one in events[1:]]}
    return render(request, "desk/pasting/confirm.html", context, status=events[0].status)


def _record(request: HttpRequest, desk: Desk, box: PasteForm) -> HttpResponse:
    """Save each valid event; show an invalid one again, or else the next waiting text."""
    known = lookups_for(desk)
    sent = [
        PastedEvent.posted(TextForm(request.POST, prefix=prefix, known=known))
        for prefix in box.cleaned_data["event"]
    ]
    wanted = [one for one in sent if one.form["is_wanted"].value() or not one.form.is_bound]
    outcomes = [(event, record_pasted(event, desk.author)) for event in wanted]
    saved = [(event, entry) for event, entry in outcomes if entry]
    for event, entry in saved:
        mark_pasted(text=event.form.pasted.text, entry=entry, by=desk.author)
        messages.success(request, describe_recorded(event, entry))
    unsaved = [event for event, entry in outcomes if entry is None]
    if len(saved) == 1 and not unsaved and box.cleaned_data["further"]:
        first = saved[0][0].form
        again = replace(first.pasted, is_further=True)
        unsaved.append(PastedEvent.proposed(again, known, str(first.prefix)))
    unsaved += [
        PastedEvent.proposed(WaitingTextForm(request.POST, prefix=prefix).pasted(), known, prefix)
        for prefix in box.cleaned_data["waiting"]
    ]
    if unsaved:
        return _render_events(request, desk, unsaved)
    if len(saved) == 1 and saved[0][0].kind == DISPUTE:
        return redirect(dispute_address(saved[0][1]))
    if len(saved) == 1:
        return redirect("row", slug=saved[0][1].slug, pk=saved[0][1].row.pk)
    if not saved:
        messages.info(request, "没有勾选要登记的，什么也没有写入。")
    return redirect("paste")
