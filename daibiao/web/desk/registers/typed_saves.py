"""The requests of a list that is typed into: offer words, save a row, take that back."""

from dataclasses import replace
from hashlib import sha256
from http import HTTPStatus

from django import forms
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.middleware.csrf import get_token
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_month_day
from daibiao.office.entries.edit_conflicts import digest_fields
from daibiao.office.entries.form_fields import get_form_fields
from daibiao.office.entries.form_hints import warning_of_row
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.models import Ticket
from daibiao.office.entries.queries import standing_of
from daibiao.office.entries.register_row import RegisterRow
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.suggestions import CLASSES_WITH_COMMITMENT, Suggestion
from daibiao.records.matters.pending_feedback import awaits_rework
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.form_fields import KeyField
from daibiao.web.desk.registers.column_choice import columns_named
from daibiao.web.desk.registers.household_names import as_drawn
from daibiao.web.desk.registers.table_rows import shown_columns
from daibiao.web.desk.registers.typed_heads import log_heads_shown, offer_heads
from daibiao.web.desk.registers.typed_rows import (
    book_columns,
    build_lines,
    find_offers,
    typed_columns,
)
from daibiao.web.desk.registers.typed_writing import (
    DECIDER,
    LineWriter,
    Outcome,
    filled,
    refused,
    undo_line,
)
from daibiao.web.desk.rows.access import get_register, get_row, lookups_for
from daibiao.web.desk.rows.edit import NOT_YET
from daibiao.web.desk.rows.figure_impact import missing_headings, year_of
from daibiao.web.desk.rows.forms import TICKET_LENGTH, RowForm
from daibiao.web.desk.rows.reception_details import describe_missing_credit
from daibiao.web.desk.rows.workflow_steps import MAX_NAME_LENGTH
from daibiao.web.form_input import MALFORMED, PresenceField

OTHER_TOWN = "别的窗口里换了乡镇，没有保存。请换回来再按回车"


class VerbForm(forms.Form):
    """The fields by which a post to the list's address says what it wants, if not to save."""

    households_of = forms.CharField(required=False)
    undo = PresenceField()


class TypedRowForm(RowForm):
    """A row's changed cells. `shown` names the list's columns, to draw the row with them."""

    ticket = forms.CharField(max_length=TICKET_LENGTH, required=False)
    town = KeyField()
    decided_by = forms.CharField(max_length=MAX_NAME_LENGTH, required=False)
    act = forms.CharField(max_length=32, required=False)
    households_of = forms.CharField(max_length=100, required=False)
    shown = forms.CharField(required=False)

    def obstacle(self, desk: Desk) -> Outcome | None:
        """Return the refusal of a form that is malformed or was drawn for another town."""
        if not self.is_valid():
            return refused(MALFORMED)
        return None if self.cleaned_data["town"] == desk.town.pk else refused(OTHER_TOWN)


def get_typing_desk(request: HttpRequest, slug: str) -> Desk:
    """Return the desk of one who may write. Raises Http404 if the list takes no typing."""
    desk = get_desk(request)
    must_write(desk)
    if not get_register(slug).typed_fields:
        raise Http404
    return desk


@require_http_methods(["GET", "HEAD", "POST"])
def dispatch_typed_row(request: HttpRequest, slug: str) -> HttpResponse:
    """Hand a request to the view for its verb: the list's script knows one address."""
    if request.method != "POST":
        return list_offers(request, slug)
    verbs = VerbForm(request.POST)
    if verbs["households_of"].data:
        return list_heads(request, slug)
    return (undo_row if verbs["undo"].data else save_row)(request, slug)


@require_safe
def list_offers(request: HttpRequest, slug: str) -> HttpResponse:
    """Answer with the words to offer, and the CSRF token, which a new login has replaced."""
    known = lookups_for(get_typing_desk(request, slug))
    return JsonResponse({"token": get_token(request), "offers": find_offers(slug, known)})


@require_POST
def list_heads(request: HttpRequest, slug: str) -> HttpResponse:
    """Answer with the heads of one deputy's households."""
    desk, posted = get_typing_desk(request, slug), TypedRowForm(request.POST, slug)
    if obstacle := posted.obstacle(desk):
        return _answer(request, desk, posted, None, obstacle)
    deputy = posted.cleaned_data["households_of"]
    return JsonResponse({"heads": offer_heads(request, desk, lookups_for(desk), deputy)})


@require_POST
def save_row(request: HttpRequest, slug: str) -> HttpResponse:
    """Save a row's cells, and answer with the row as it is stored and what came of it."""
    desk, posted = get_typing_desk(request, slug), TypedRowForm(request.POST, slug)
    if obstacle := posted.obstacle(desk):
        return _answer(request, desk, posted, None, obstacle)
    known, form = lookups_for(desk), posted.submitted()
    entry, is_made = _find_row(desk, posted)
    if (
        entry and is_made and not form.seen
    ):  # its first answer was lost, and typing may have gone on
        seen = digest_fields(build_form_texts(entry, known))
        form = replace(form, seen=seen, texts=filled(form.texts))
    act = "" if posted.cleaned_data["row"] else _act_of_ticket(posted)
    writer = LineWriter(desk, known, posted.cleaned_data[DECIDER])
    outcome = writer.write(form, entry, act)
    if outcome.near_heads:
        log_heads_shown(request, desk)
    if saved := outcome.entry:
        notice = outcome.notice + _notice(saved, entry, desk)
        return _answer(request, desk, posted, saved, replace(outcome, notice=notice))
    return _answer(request, desk, posted, entry, outcome)


@require_POST
def undo_row(request: HttpRequest, slug: str) -> HttpResponse:
    """Take back the posted act, or what the posted ticket did."""
    desk, posted = get_typing_desk(request, slug), TypedRowForm(request.POST, slug)
    if obstacle := posted.obstacle(desk):
        return _answer(request, desk, posted, None, obstacle)
    entry, _ = _find_row(desk, posted)
    act = posted.cleaned_data["act"] or _act_of_ticket(posted)
    outcome = undo_line(entry, act, desk.author) if entry else Outcome(HTTPStatus.OK)
    return _answer(request, desk, posted, entry, outcome)


def _answer(
    request: HttpRequest,
    desk: Desk,
    posted: TypedRowForm,
    entry: RegisterRow | None,
    outcome: Outcome,
) -> HttpResponse:
    register = get_register(posted.slug)
    shown = columns_named(register, posted.cleaned_data.get("shown", "")) or book_columns(register)
    # A cell that was asked for beside the row is sealed with it, for the next send.
    asked = [
        one for one in shown_columns(register) if one.field in outcome.wrong and one not in shown
    ]
    columns = typed_columns(register, as_drawn(request, desk, register, [*shown, *asked]))
    keys = [entry.row.pk] if entry else []
    lines = build_lines(register, columns, keys, lookups_for(desk), desk.year)
    headings = {one.name: one.column.heading for one in get_form_fields(posted.slug)}
    headings[DECIDER] = "批示人"
    in_sight = {column.field for column in shown}
    context = {
        "register": register,
        "line": lines[0] if lines else None,
        "outcome": outcome,
        # A cell that must be filled, but has no column in this list, is asked for beside its row.
        "lacking": [
            (name, headings[name]) for name in outcome.wrong if name in headings.keys() - in_sight
        ],
    }
    return render(request, "desk/registers/typed_answer.html", context, status=outcome.status)


def _find_row(desk: Desk, posted: TypedRowForm) -> tuple[RegisterRow | None, bool]:
    """Return the stored row, if there is one, and whether the posted ticket made it."""
    ticket = posted.cleaned_data["ticket"]
    made = Ticket.objects.filter(number=ticket, register=posted.slug).first() if ticket else None
    key = made.row if made else posted.cleaned_data["row"]
    return None if key is None else get_row(desk, posted.slug, key), made is not None


def _act_of_ticket(posted: TypedRowForm) -> str:
    """Return the token that all sends of one new row share; "" without a ticket."""
    ticket = posted.cleaned_data["ticket"]
    return ticket and sha256(f"{posted.slug} {ticket}".encode()).hexdigest()[:32]


def _notice(entry: RegisterRow, before: RegisterRow | None, desk: Desk) -> str:
    """Return what followed from saving, beyond what the row's cells and state show."""
    lacks = "、".join(f"“{heading}”" for heading in missing_headings(entry))
    is_moved = before is None or year_of(before) != year_of(entry)
    notices = (
        f"记在{year_of(entry)}年。" if is_moved and year_of(entry) != desk.year else "",
        NOT_YET if standing_of(entry) == Standing.PLANNED else "",
        lacks and f"没有填{lacks}，暂不计入统计。",
        describe_missing_credit(entry),
        _describe_promise(entry.row),
        _describe_complaint(entry.row),
        _describe_deadline(entry.row, before.row if before else None),
        warning_of_row(entry, timezone.localdate()),
    )
    return "".join(notices)


def _describe_promise(row: object) -> str:
    is_promised = isinstance(row, Suggestion) and row.result_class in CLASSES_WITH_COMMITMENT
    return "承诺待跟踪。" if is_promised else ""


def _describe_complaint(row: object) -> str:
    is_open = isinstance(row, Opinion) and awaits_rework(row)
    return "反映人不满意，需要重新办理的请点“重新办理”。" if is_open else ""


def _describe_deadline(row: object, before: object) -> str:
    """Say which deadline a hand-over has set; the list has no column for it."""
    if not isinstance(row, Opinion) or row.resulted_on or not row.due_on:
        return ""
    is_new = row.due_on != getattr(before, "due_on", None)
    return f"要求{format_month_day(row.due_on)}前办结。" if is_new else ""
