"""Views that add, edit, void and restore a row."""

from __future__ import annotations

from dataclasses import replace
from http import HTTPStatus
from urllib.parse import urlencode

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.entries.actions import (
    EditConflict,
    InvalidForm,
    SubmittedForm,
    change_row,
    register_row,
    restore_row,
    void_row,
)
from daibiao.entries.event_standing import is_planned
from daibiao.entries.form_fields import get_form_fields
from daibiao.entries.form_hints import build_similarity_query, find_similar_row, warning_of_form
from daibiao.entries.form_texts import build_form_texts
from daibiao.entries.lookups import TownLookups
from daibiao.entries.prefill import build_prefill
from daibiao.entries.queries import standing_of
from daibiao.entries.register_row import RegisterRow
from daibiao.entries.sealed_numbers import copy_numbers
from daibiao.lib.typed_dates import collect_completed_dates
from daibiao.matters.escalation import raise_to_suggestion
from daibiao.matters.models import Opinion, Suggestion
from daibiao.matters.notifications import notifying_new_holder
from daibiao.matters.similarity import find_similar as same_as
from daibiao.people.models import MandateChange
from daibiao.people.queries import author_of
from daibiao.registers.number_reading import has_mask
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason
from daibiao.web.date_fields import describe_completed
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.rows import defaults
from daibiao.web.desk.rows.access import (
    get_register,
    get_row,
    is_unmasked,
    lookups_for,
    mark_draft_saved,
    must_write,
    store_pasted_list,
    title_of,
)
from daibiao.web.desk.rows.figure_impact import figures_counting, missing_headings, preview_impact
from daibiao.web.desk.rows.forms import (
    USE,
    RowFormState,
    masked_texts,
    merge_concurrent_edit,
    new_ticket,
    parse_form,
    render_form,
    stored_form,
    with_errors,
    with_proposal,
)
from daibiao.web.desk.rows.widgets import FormFeedback, posted_texts

RESTORED = "已恢复，重新计入统计。"
VOIDED = "已作废，不再计入统计。"
NOT_YET = "日子还没到，先记为计划，办过以后再计入统计。"
PREVIEW_BUTTON = "look"
ADD_ANOTHER_BUTTON = "again"
ROLL = "roll"
DRAFT = "draft"


@require_http_methods(["GET", "POST"])
def create_row(request: HttpRequest, slug: str) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    register = get_register(slug)
    known = lookups_for(desk)
    if request.method == "GET":
        texts = _initial_texts(request, desk, slug, known)
        shown = RowFormState(register, texts, ticket=new_ticket())
        return render_form(request, desk, shown, known)
    return _handle_new(request, desk, slug, known)


def _initial_texts(
    request: HttpRequest, desk: Desk, slug: str, known: TownLookups
) -> dict[str, str]:
    """Return the form's defaults, overridden by values in the query string."""
    if "like" in request.GET:
        texts = defaults.copy_last_row(slug, known)
    elif request.GET.get("after", "").isdecimal():
        texts = defaults.next_row_defaults(get_row(desk, slug, int(request.GET["after"])), known)
    else:
        texts = defaults.default_values(slug, known) | _texts_from_source_row(
            request, desk, slug, known
        )
    return texts | posted_texts(slug, request.GET)


def _texts_from_source_row(
    request: HttpRequest, desk: Desk, slug: str, known: TownLookups
) -> dict[str, str]:
    """Return the values copied from the row named like `?from=trainings:12`."""
    register, _, pk = request.GET.get("from", "").partition(":")
    return build_prefill(get_row(desk, register, int(pk)), slug, known) if pk.isdecimal() else {}


def _handle_new(request: HttpRequest, desk: Desk, slug: str, known: TownLookups) -> HttpResponse:
    by = author_of(request.user)
    is_draft = DRAFT in request.POST and bool(get_register(slug).draft_label)
    form = replace(parse_form(slug, request.POST), is_draft=is_draft)
    form = replace(form, texts=defaults.with_home(form.texts, slug, known))
    shown = RowFormState(get_register(slug), form.texts, ticket=form.ticket or new_ticket())
    if USE in request.POST:
        return render_form(
            request, desk, replace(shown, texts=with_proposal(form, request.POST)), known
        )
    if PREVIEW_BUTTON in request.POST:
        moves = preview_impact(form=form, known=known, by=by)
        return render_form(request, desk, replace(shown, moves=moves), known)
    try:
        entry = register_row(form=_with_copied_numbers(request, desk, form), known=known, by=by)
    except InvalidForm as error:
        sheet = with_errors(FormFeedback(), error, form)
        return render_form(
            request, desk, replace(shown, sheet=sheet), known, HTTPStatus.UNPROCESSABLE_ENTITY
        )
    _link_to_opinion(request, desk, entry)
    messages.success(request, _success_message(entry, desk))
    mark_draft_saved(request, f"{slug}:new")
    if get_register(slug).event_kind and (ROLL in request.POST or store_pasted_list(request)):
        return redirect("roll", slug=slug, pk=entry.row.pk)
    if ADD_ANOTHER_BUTTON in request.POST:
        return redirect(_address("row-new", slug, after=entry.row.pk))
    return redirect("row", slug=slug, pk=entry.row.pk)


def _with_copied_numbers(request: HttpRequest, desk: Desk, form: SubmittedForm) -> SubmittedForm:
    """Give the masks in the form the numbers of the row that it was filled from."""
    slug, _, pk = request.POST.get("from", "").partition(":")
    if not (pk.isdecimal() and has_mask(dict(form.texts))):
        return form
    return replace(form, texts=copy_numbers(get_row(desk, slug, int(pk)), form.texts))


def _link_to_opinion(request: HttpRequest, desk: Desk, entry: RegisterRow) -> None:
    """Tie the new suggestion to the opinion that it was made from."""
    register, _, pk = request.POST.get("from", "").partition(":")
    if not (register == "opinions" and pk.isdecimal() and isinstance(entry.row, Suggestion)):
        return
    opinion = get_row(desk, register, int(pk)).row
    if isinstance(opinion, Opinion):
        by = author_of(request.user)
        raise_to_suggestion(opinion=opinion, suggestion=entry.row, by=by)


def _success_message(entry: RegisterRow, desk: Desk) -> str:
    if is_planned(entry):
        return f"已登记“{title_of(entry)}”。{NOT_YET}"
    if isinstance(entry.row, MandateChange):
        return f"已登记“{title_of(entry)}”，代表名册和在任代表人数按变动日期相应调整。"
    _, shares = figures_counting(entry, desk)
    if shares:
        return f"已登记“{title_of(entry)}”，计入 {len(shares)} 处统计。"
    lacks = "、".join(f"“{heading}”" for heading in missing_headings(entry))
    why = f"：没有填{lacks}，补上后即计入" if lacks else ""
    return f"已登记“{title_of(entry)}”，暂不计入统计{why}。"


def _address(name: str, slug: str, **params: object) -> str:
    return f"{reverse(name, args=[slug])}?{urlencode(params)}"


@require_http_methods(["GET", "POST"])
def edit_row(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    known = lookups_for(desk)
    shown = stored_form(entry, known, opened=is_unmasked(request, desk, entry))
    if request.method == "GET":
        return render_form(request, desk, shown, known)
    return _handle_edit(request, desk, shown, known)


def _handle_edit(
    request: HttpRequest, desk: Desk, shown: RowFormState, known: TownLookups
) -> HttpResponse:
    stored, by = shown.register_row, author_of(request.user)
    assert stored is not None  # noqa: S101 - the form of a stored row
    form = parse_form(stored.slug, request.POST, hidden=shown.sheet.hidden)
    entry = request.POST.get("entry", "")
    texts = {**shown.texts, **form.texts}
    shown = replace(
        shown, texts=texts, seen=form.seen, entry=int(entry) if entry.isdecimal() else 0
    )
    if USE in request.POST:
        used = replace(shown, texts={**texts, **with_proposal(form, request.POST)})
        return render_form(request, desk, used, known)
    if PREVIEW_BUTTON in request.POST:
        moves = preview_impact(form=form, known=known, by=by, entry=stored)
        return render_form(request, desk, replace(shown, moves=moves), known)
    try:
        with notifying_new_holder(stored.row, by):
            changed = change_row(entry=stored, form=form, known=known, by=by)
    except InvalidForm as error:
        sheet = with_errors(shown.sheet, error, form)
        return render_form(
            request, desk, replace(shown, sheet=sheet), known, HTTPStatus.UNPROCESSABLE_ENTITY
        )
    except EditConflict as error:
        return render_form(
            request,
            desk,
            merge_concurrent_edit(shown, form, error, known),
            known,
            HTTPStatus.CONFLICT,
        )
    columns = [b.column.heading for b in get_form_fields(stored.slug) if b.name in changed]
    message = f"已改：{'、'.join(columns)}。原来的写法在下面的历史里。" if columns else "没有改动。"
    now = standing_of(get_row(desk, stored.slug, stored.row.pk))
    if now != standing_of(stored):
        message += "办过了，计入统计。" if now == Standing.CONFIRMED else NOT_YET
    messages.success(request, message)
    mark_draft_saved(request, f"{stored.slug}:{stored.row.pk}")
    return redirect("row", slug=stored.slug, pk=stored.row.pk)


@require_POST
def show_figure_impact(request: HttpRequest, slug: str) -> HttpResponse:
    """The side note of a form: what the row as typed would change."""
    desk = get_desk(request)
    must_write(desk)
    register = get_register(slug)
    known = lookups_for(desk)
    row = request.POST.get("row", "")
    entry = get_row(desk, slug, int(row)) if row.isdecimal() else None
    opened = entry is not None and is_unmasked(request, desk, entry)
    hidden = masked_texts(entry, build_form_texts(entry, known), opened=opened) if entry else {}
    form = parse_form(slug, request.POST, hidden=hidden)
    with collect_completed_dates() as completed:
        moves = preview_impact(form=form, known=known, by=author_of(request.user), entry=entry)
    alike = find_similar_row(form, known) if entry is None else None
    warning = warning_of_form(form, known)
    matter = build_similarity_query(form, known)
    if matter and entry:
        matter = replace(matter, register=slug, row=entry.row.pk)
    context = {
        "desk": desk,
        "register": register,
        "moves": moves,
        "alike": alike,
        "warning": warning,
        "dates": describe_completed(completed),
        "same": same_as(matter) if matter else [],
    }
    return render(request, "desk/rows/figure_preview.html", context)


@require_http_methods(["GET", "POST"])
def void_or_restore_row(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Void or restore a row; both require a reason."""
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    is_void = standing_of(entry) == Standing.VOID
    error_message = ""
    if request.method == "POST":
        is_restore = request.POST.get("do") == "restore"
        try:
            act = restore_row if is_restore else void_row
            act(entry=entry, reason=request.POST.get("reason", ""), by=author_of(request.user))
        except NeedsReason as error:
            error_message = str(error)
        except ValidationError as error:  # the row predates a rule that it breaks
            error_message = "；".join(error.messages)
        else:
            messages.success(request, RESTORED if is_restore else VOIDED)
            return redirect("row", slug=slug, pk=pk)
    _, shares = figures_counting(entry, desk)
    context = {
        "desk": desk,
        "register": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "is_void": is_void,
        "wrong": error_message,
        "shares": shares,
        "today": timezone.localdate(),
    }
    return render(
        request,
        "desk/rows/void.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if error_message else HTTPStatus.OK,
    )
