"""What the page of a row shows: its values, figures, sources and history."""

from dataclasses import replace
from typing import Any

from django import forms
from django.contrib import messages
from django.db.models import prefetch_related_objects
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.core.people.models import MandateChange
from daibiao.core.people.models.mandates import EndReason
from daibiao.core.people.queries import author_of
from daibiao.core.people.visibility import may_see_all
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.lib.laws import cited
from daibiao.news.notices import write_notice
from daibiao.office.dossier.queries import open_objections
from daibiao.office.entries.actions import open_row
from daibiao.office.entries.dating import list_dated_changes
from daibiao.office.entries.decisions import next_register_of
from daibiao.office.entries.event_moves import MOVABLE
from daibiao.office.entries.event_standing import is_planned
from daibiao.office.entries.form_fields import ATTENDEES_COLUMN
from daibiao.office.entries.form_hints import warning_of_row
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.history import history_of
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.namesakes import find_first_seat
from daibiao.office.entries.prefill import follow_up_registers
from daibiao.office.entries.queries import describe_row, standing_of
from daibiao.office.entries.record_merges import may_be_merged
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.sealed_numbers import numbers_of, unsealed_texts
from daibiao.office.importing.queries import find_source_lines
from daibiao.papers.meetings.mandate_announcement import is_announced
from daibiao.papers.meetings.opinion_letters import opinion_letters
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.events.models import Attendance, Event, EventKind, Presence
from daibiao.records.events.queries import CALLED
from daibiao.records.homes.models import Reception
from daibiao.records.matters.additions import additions_for
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.similarity import TABLES as COMPARED
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.rows.access import (
    get_row,
    is_unmasked,
    lookups_for,
    remember_unmasked,
    title_of,
)
from daibiao.web.desk.rows.attachments import list_attachments
from daibiao.web.desk.rows.dispute_documents import dispute_context
from daibiao.web.desk.rows.figure_impact import figures_counting, missing_headings
from daibiao.web.desk.rows.follow_up_card import build_source_card
from daibiao.web.desk.rows.group_members import load_group_records
from daibiao.web.desk.rows.opinion_details import build_opinion_card
from daibiao.web.desk.rows.plan_items import plan_items_for_row
from daibiao.web.desk.rows.progress import build_progress
from daibiao.web.desk.rows.publicity import has_public_side
from daibiao.web.desk.rows.reception_details import reception_details
from daibiao.web.desk.rows.related import related_links
from daibiao.web.desk.rows.replies import replies_context
from daibiao.web.desk.rows.report_note import NoteForm
from daibiao.web.desk.rows.seat_steps import seat_steps
from daibiao.web.desk.rows.sheet import SHEET_TITLES
from daibiao.web.desk.rows.suggestion_details import suggestion_context
from daibiao.web.form_input import (
    describe_errors,
)
from daibiao.web.handling.letters import required_letters
from daibiao.web.readers import current_reader


def row_context(request: HttpRequest, desk: Desk, entry: RegisterRow) -> dict[str, Any]:
    """Return what the cards of a row show, on the general page or on the row's own."""
    slug = entry.slug
    opened = is_unmasked(request, desk, entry)
    known = lookups_for(desk)
    if isinstance(entry.row, Opinion):  # four parts of the page read its rounds
        prefetch_related_objects([entry.row], "reworks")
    if isinstance(entry.row, Reception):
        prefetch_related_objects([entry.row], "on_duty", "received_by")
    texts = build_form_texts(_in_latest_round(entry), known)
    numbers = numbers_of(entry) if desk.may_unmask(entry.register) else []
    shown = unsealed_texts(_in_latest_round(entry), known) if opened and numbers else texts
    cells = describe_row(entry, shown, opened=opened)
    is_hidden = any(cell.hidden for cell in cells) or (bool(numbers) and not opened)
    # the roll has a card of its own
    cells = [cell for cell in cells if cell.blank.name != ATTENDEES_COLUMN.field]
    if slug == "activities" and entry.row.local_kind and entry.row.kind == ActivityKind.OTHER:
        cells = [cell for cell in cells if cell.blank.name != "kind"]  # its own kind says more
    cells = [replace(cell, words=desk.mask_text(cell.words)) for cell in cells]
    period, shares = figures_counting(entry, desk)
    today, history = timezone.localdate(), history_of(entry, with_rounds=True)
    roll, progress = _attendance(entry), build_progress(desk, entry, texts, today)
    return {
        "desk": desk,
        "register": entry.register,
        "row": entry.row,
        "title": desk.mask_text(title_of(entry)),
        "filled": [cell for cell in cells if cell.words],
        "added": additions_for(entry.row, current_reader()) if slug == "opinions" else [],
        "is_movable": slug in MOVABLE,
        "may_be_merged": may_be_merged(entry.register),
        "is_joined": slug == "deputies" and desk.may_write and bool(find_first_seat(entry.row)),
        "may_be_public": has_public_side(entry) and desk.may_unmask(entry.register),
        "masked": is_hidden and desk.may_unmask(entry.register),
        "opened": opened,
        "other_numbers": [n for n in numbers if opened and not any(n in c.words for c in cells)],
        "hidden_numbers": _hidden_numbers(numbers, desk) if opened else [],
        "standing": entry.register.standing_label(standing_of(entry)),
        "counts": standing_of(entry) == Standing.CONFIRMED,
        "is_void": standing_of(entry) == Standing.VOID,
        "period": period,
        "shares": shares,
        "lacks": () if shares else missing_headings(entry),
        "sources": find_source_lines(entry.places),
        "history": history,
        "may_undo": desk.may_write and any(past.is_undoable for past in history),
        "rolls": isinstance(entry.shared, Event) and standing_of(entry) in CALLED,
        **_notice_and_replies(desk, entry, known),
        "roll": [(known.called(row.person), row) for row in roll],
        "next_action": "step" if progress and progress.main_step else _next_for_event(entry, roll),
        "next_books": _offered_registers(entry) if desk.may_write else [],
        "seat_steps": seat_steps(entry.shared, [entry.row])
        if slug == "deputies" and desk.may_write
        else [],
        "files": list_attachments(request, desk, entry),
        "report_note": NoteForm(entry=entry, viewer=desk.author, is_opened=opened)
        if desk.may_write
        else None,
        "plan": plan_items_for_row(entry),
        "ground": _legal_ground(entry),
        "has_announcement": is_announced(entry.row),
        "objections": open_objections(desk.town).filter(register=slug, row=entry.row.pk),
        "follow": build_source_card(entry),
        "kin": related_links(entry),
        "warning": warning_of_row(entry, timezone.localdate()),
        "reception": reception_details(entry, known, today),
        "paper": suggestion_context(entry),
        "way": progress,
        "card": build_opinion_card(request, desk, entry),
        "letters": _letters(entry) if desk.may_write else [],
        "case": dispute_context(entry.row, today) if desk.may_unmask(entry.register) else None,
        "is_compared": slug in COMPARED and standing_of(entry) == Standing.CONFIRMED,
        "today": today,
        "dated_changes": list_dated_changes(entry),
        "has_sheet": slug in SHEET_TITLES and standing_of(entry) == Standing.CONFIRMED,
        "group": load_group_records(entry.row, desk.period) if slug == "groups" else None,
    }


def _next_for_event(entry: RegisterRow, roll: list[Attendance]) -> str:
    """Return which of an event's buttons is the filled one: meeting, notice, roll or none."""
    event = entry.shared
    if not (isinstance(event, Event) and standing_of(entry) in CALLED):
        return ""
    if event.kind in {EventKind.SESSION, EventKind.PRESIDIUM}:
        return "meeting" if is_planned(entry) else ""
    if event.held_on and event.held_on > timezone.localdate():
        return "notice"
    has_names = any(row.presence == Presence.PRESENT for row in roll)
    return "roll" if is_planned(entry) and not has_names else ""


def _offered_registers(entry: RegisterRow) -> list[Register]:
    """The record that a decision names is made by its step, or from the desk's work list."""
    decided = next_register_of(entry.row)
    return [register for register in follow_up_registers(entry.slug) if register.slug != decided]


def _notice_and_replies(desk: Desk, entry: RegisterRow, known: TownLookups) -> dict[str, Any]:
    if not (desk.may_write and is_planned(entry)):
        return {"notice": ""}
    return {"notice": write_notice(entry), "replies": replies_context(entry.shared, known)}


def _hidden_numbers(numbers: list[str], desk: Desk) -> list[str]:
    """Return the numbers that this user may declare not personal."""
    return numbers if may_see_all(desk.author, desk.town.pk) else []


def _in_latest_round(entry: RegisterRow) -> RegisterRow:
    """Return a copy for display in which a reworked opinion has its present result and rating."""
    if not isinstance(entry.row, Opinion):
        return entry
    return replace(entry, row=entry.row.in_present_round())


def _legal_ground(entry: RegisterRow) -> str:
    """Return the article under which a mandate ended, as it was numbered on that day."""
    row = entry.row
    if not isinstance(row, MandateChange) or row.reason in {
        "",
        EndReason.TERM,
        EndReason.OTHER,
        EndReason.DIED,
    }:
        return ""
    articles = cited("代表法第六十二条", row.happened_on or timezone.localdate())
    return "".join(
        f"{row.get_reason_display()}，代表资格终止。依据：{article}。" for article in articles
    )


def _letters(entry: RegisterRow) -> list[tuple[str, str]]:
    if isinstance(entry.row, Opinion):
        return list(opinion_letters(entry.row).items())
    return list(required_letters(entry.row)) if isinstance(entry.row, Suggestion) else []


def _attendance(entry: RegisterRow) -> list[Attendance]:
    """Return the attendance records, or [] if the row is not an event."""
    if entry.shared is None or entry.shared._meta.label != "events.Event":
        return []
    rows = Attendance.objects.filter(event=entry.shared).exclude(standing=Standing.VOID)
    return list(rows.select_related("person__village").order_by("presence", "pk"))


class UnmaskForm(forms.Form):
    """`back` names the page to return to; without it, the row's own."""

    back = forms.ChoiceField(
        choices=[("household", "联系户"), ("edit", "修改")],
        required=False,
        widget=forms.HiddenInput,
    )


@require_POST
def unmask_row(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Unmask the row's personal data, and log who did."""
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    desk.must_see(entry.register.personal_data)
    form = UnmaskForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return redirect("row", slug=slug, pk=pk)
    open_row(entry=entry, by=author_of(request.user))
    remember_unmasked(request, entry)
    messages.info(request, "已显示个人信息，十分钟后自动隐藏。这次查看已记入操作记录。")
    back = form.cleaned_data["back"]
    if back == "household":
        return redirect(back, pk=pk)
    return redirect("row-edit" if back == "edit" else "row", slug=slug, pk=pk)
