"""Views that add, edit, void and restore a row."""

from __future__ import annotations

from dataclasses import replace
from urllib.parse import urlencode

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.entries.actions import (
    ChangedMeanwhile,
    NotRight,
    change_row,
    register_row,
    restore_row,
    void_row,
)
from daibiao.entries.alike import alike_of, matter_of_form
from daibiao.entries.blanks import blanks_of
from daibiao.entries.book_row import BookRow
from daibiao.entries.carrying import carried
from daibiao.entries.happened import is_planned
from daibiao.entries.known import Known
from daibiao.entries.queries import standing_of
from daibiao.entries.showing import texts_of
from daibiao.entries.warning import warning_of_form
from daibiao.lib.typed_dates import collect_completed_dates
from daibiao.matters.escalation import raise_to_suggestion
from daibiao.matters.models import Opinion, Suggestion
from daibiao.matters.notifications import notifying_new_holder
from daibiao.matters.similarity import find_similar as same_as
from daibiao.people.models import MandateChange
from daibiao.people.queries import author_of
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason
from daibiao.web.days import describe_completed
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.rows import defaults
from daibiao.web.desk.rows.asking import (
    book_of,
    chain_waits,
    is_opened,
    known_to,
    must_write,
    row_of,
    title_of,
    written,
)
from daibiao.web.desk.rows.counting import counted_of, lacked_by, moves_of
from daibiao.web.desk.rows.forms import (
    USE,
    ShownForm,
    asked_again,
    came_back,
    clashing,
    form_of,
    hidden_of,
    new_ticket,
    page,
    stored_form,
    with_proposal,
)
from daibiao.web.desk.rows.widgets import FormSheet, sent_texts
from daibiao.web.kept import typed_before

HTTP_CONFLICT = 409
RESTORED = "已恢复，重新计入统计。"
VOIDED = "已作废，不再计入统计。"
NOT_YET = "日子还没到，先记为计划，办过以后再计入统计。"
HTTP_UNPROCESSABLE = 422
PREVIEW_BUTTON = "look"
ADD_ANOTHER_BUTTON = "again"
ROLL = "roll"
DRAFT = "draft"


@require_http_methods(["GET", "POST"])
def new(request: HttpRequest, slug: str) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    book = book_of(slug)
    known = known_to(desk)
    if request.method == "GET":
        unsaved = typed_before(request)
        texts = sent_texts(slug, unsaved) if unsaved else _initial_texts(request, desk, slug, known)
        shown = ShownForm(book, texts, ticket=new_ticket(), came_back=unsaved is not None)
        return page(request, desk, shown, known)
    return _handle_new(request, desk, slug, known)


def _initial_texts(request: HttpRequest, desk: Desk, slug: str, known: Known) -> dict[str, str]:
    """Return the form's defaults, overridden by values in the query string."""
    if "like" in request.GET:
        texts = defaults.like(slug, known)
    elif request.GET.get("after", "").isdecimal():
        texts = defaults.after(row_of(desk, slug, int(request.GET["after"])), known)
    else:
        texts = defaults.usual(slug, known) | _texts_from_source_row(request, desk, slug, known)
    return texts | sent_texts(slug, request.GET)


def _texts_from_source_row(
    request: HttpRequest, desk: Desk, slug: str, known: Known
) -> dict[str, str]:
    """Return the values copied from the row named like `?from=trainings:12`."""
    book, _, pk = request.GET.get("from", "").partition(":")
    return carried(row_of(desk, book, int(pk)), slug, known) if pk.isdecimal() else {}


def _handle_new(request: HttpRequest, desk: Desk, slug: str, known: Known) -> HttpResponse:
    by = author_of(request.user)
    is_draft = DRAFT in request.POST and bool(book_of(slug).draft)
    form = replace(form_of(slug, request.POST), is_draft=is_draft)
    form = replace(form, texts=defaults.with_home(form.texts, slug, known))
    shown = ShownForm(book_of(slug), form.texts, ticket=form.ticket or new_ticket())
    if USE in request.POST:
        return page(request, desk, replace(shown, texts=with_proposal(form, request.POST)), known)
    if PREVIEW_BUTTON in request.POST:
        moves = moves_of(form=form, known=known, by=by)
        return page(request, desk, replace(shown, moves=moves), known)
    try:
        entry = register_row(form=form, known=known, by=by)
    except NotRight as error:
        sheet = asked_again(FormSheet(), error, form)
        return page(request, desk, replace(shown, sheet=sheet), known, HTTP_UNPROCESSABLE)
    _link_to_opinion(request, desk, entry)
    messages.success(request, _success_message(entry, desk))
    written(request, f"{slug}:new")
    if book_of(slug).happening and (ROLL in request.POST or chain_waits(request)):
        return redirect("roll", slug=slug, pk=entry.row.pk)
    if ADD_ANOTHER_BUTTON in request.POST:
        return redirect(_address("row-new", slug, after=entry.row.pk))
    return redirect("row", slug=slug, pk=entry.row.pk)


def _link_to_opinion(request: HttpRequest, desk: Desk, entry: BookRow) -> None:
    """Tie the new suggestion to the opinion that it was made from."""
    book, _, pk = request.POST.get("from", "").partition(":")
    if not (book == "opinions" and pk.isdecimal() and isinstance(entry.row, Suggestion)):
        return
    opinion = row_of(desk, book, int(pk)).row
    if isinstance(opinion, Opinion):
        by = author_of(request.user)
        raise_to_suggestion(opinion=opinion, suggestion=entry.row, by=by)


def _success_message(entry: BookRow, desk: Desk) -> str:
    if is_planned(entry):
        return f"已登记“{title_of(entry)}”。{NOT_YET}"
    if isinstance(entry.row, MandateChange):
        return f"已登记“{title_of(entry)}”，代表名册和在任代表人数按变动日期相应调整。"
    _, shares = counted_of(entry, desk)
    if shares:
        return f"已登记“{title_of(entry)}”，计入 {len(shares)} 处统计。"
    lacks = "、".join(f"“{heading}”" for heading in lacked_by(entry))
    why = f"：没有填{lacks}，补上后即计入" if lacks else ""
    return f"已登记“{title_of(entry)}”，暂不计入统计{why}。"


def _address(name: str, slug: str, **params: object) -> str:
    return f"{reverse(name, args=[slug])}?{urlencode(params)}"


@require_http_methods(["GET", "POST"])
def edit(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    entry = row_of(desk, slug, pk)
    known = known_to(desk)
    shown = stored_form(entry, known, opened=is_opened(request, desk, entry))
    if request.method == "GET":
        unsaved = typed_before(request)
        return page(request, desk, came_back(shown, unsaved) if unsaved else shown, known)
    return _handle_edit(request, desk, shown, known)


def _handle_edit(request: HttpRequest, desk: Desk, shown: ShownForm, known: Known) -> HttpResponse:
    stored, by = shown.book_row, author_of(request.user)
    assert stored is not None  # noqa: S101 - the form of a stored row
    form = form_of(stored.slug, request.POST, hidden=shown.sheet.hidden)
    entry = request.POST.get("entry", "")
    texts = {**shown.texts, **form.texts}
    shown = replace(
        shown, texts=texts, seen=form.seen, entry=int(entry) if entry.isdecimal() else 0
    )
    if USE in request.POST:
        used = replace(shown, texts={**texts, **with_proposal(form, request.POST)})
        return page(request, desk, used, known)
    if PREVIEW_BUTTON in request.POST:
        moves = moves_of(form=form, known=known, by=by, entry=stored)
        return page(request, desk, replace(shown, moves=moves), known)
    try:
        with notifying_new_holder(stored.row, by):
            changed = change_row(entry=stored, form=form, known=known, by=by)
    except NotRight as error:
        sheet = asked_again(shown.sheet, error, form)
        return page(request, desk, replace(shown, sheet=sheet), known, HTTP_UNPROCESSABLE)
    except ChangedMeanwhile as error:
        return page(request, desk, clashing(shown, form, error, known), known, HTTP_CONFLICT)
    columns = [b.column.heading for b in blanks_of(stored.slug) if b.name in changed]
    message = f"已改：{'、'.join(columns)}。原来的写法在下面的历史里。" if columns else "没有改动。"
    now = standing_of(row_of(desk, stored.slug, stored.row.pk))
    if now != standing_of(stored):
        message += "办过了，计入统计。" if now == Standing.CONFIRMED else NOT_YET
    messages.success(request, message)
    written(request, f"{stored.slug}:{stored.row.pk}")
    return redirect("row", slug=stored.slug, pk=stored.row.pk)


@require_POST
def counts(request: HttpRequest, slug: str) -> HttpResponse:
    """The side note of a form: what the row as typed would change."""
    desk = desk_of(request)
    must_write(desk)
    book = book_of(slug)
    known = known_to(desk)
    row = request.POST.get("row", "")
    entry = row_of(desk, slug, int(row)) if row.isdecimal() else None
    opened = entry is not None and is_opened(request, desk, entry)
    hidden = hidden_of(entry, texts_of(entry, known), opened=opened) if entry else {}
    form = form_of(slug, request.POST, hidden=hidden)
    with collect_completed_dates() as completed:
        moves = moves_of(form=form, known=known, by=author_of(request.user), entry=entry)
    alike = alike_of(form, known) if entry is None else None
    warning = warning_of_form(form, known)
    matter = matter_of_form(form, known)
    if matter and entry:
        matter = replace(matter, register=slug, row=entry.row.pk)
    context = {
        "desk": desk,
        "book": book,
        "moves": moves,
        "alike": alike,
        "warning": warning,
        "dates": describe_completed(completed),
        "same": same_as(matter) if matter else [],
    }
    return render(request, "desk/rows/figure_preview.html", context)


@require_http_methods(["GET", "POST"])
def void(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Void or restore a row; both require a reason."""
    desk = desk_of(request)
    must_write(desk)
    entry = row_of(desk, slug, pk)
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
    _, shares = counted_of(entry, desk)
    context = {
        "desk": desk,
        "book": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "is_void": is_void,
        "wrong": error_message,
        "shares": shares,
        "today": timezone.localdate(),
    }
    return render(
        request, "desk/rows/void.html", context, status=HTTP_UNPROCESSABLE if error_message else 200
    )
