"""Render a row's form with its values, errors and concurrent edits."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render
from django.utils import timezone
from django.utils.crypto import get_random_string

from daibiao.entries.actions import NON_FIELD, ChangedMeanwhile, NotRight, SentForm
from daibiao.entries.blanks import blank_of, blanks_of
from daibiao.entries.book_row import BookRow
from daibiao.entries.cleaning import Wrong
from daibiao.entries.happened import has_come
from daibiao.entries.history import PastAct, history_of, since
from daibiao.entries.known import Known
from daibiao.entries.queries import newest_entry_of, spoken
from daibiao.entries.showing import texts_of
from daibiao.entries.versions import differs, seal
from daibiao.registers.masking import mask_value
from daibiao.registers.register import Register
from daibiao.registers.sealed import ENCRYPTED_LABEL
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rows.asking import draft_written, may_open, title_of
from daibiao.web.desk.rows.counting import Moves
from daibiao.web.desk.rows.widgets import Clash, FormSheet, Widget, lists_of, sent_texts, widgets_of

TICKET_LENGTH = 32
USE = "use"  # the name of the buttons that take a proposed correction
CLEAR_MARK = "—"  # typed into a masked field to clear it


@dataclass(frozen=True)
class ShownForm:
    """One form as it is drawn."""

    book: Register
    texts: Mapping[str, str]
    sheet: FormSheet = field(default_factory=FormSheet)
    book_row: BookRow | None = None
    opened: bool = False
    seen: str = ""
    entry: int = 0
    ticket: str = ""
    meanwhile: tuple[PastAct, ...] = ()
    moves: Moves | None = None
    came_back: bool = False


def new_ticket() -> str:
    return get_random_string(TICKET_LENGTH)


def form_of(slug: str, sent: QueryDict, *, hidden: Mapping[str, str] | None = None) -> SentForm:
    """Parse the posted form; a masked field left empty keeps its stored value."""
    texts = sent_texts(slug, sent)
    for name in hidden or {}:
        if texts.get(name, "").strip() in {"", CLEAR_MARK}:
            text = texts.pop(name, "").strip()
            if text == CLEAR_MARK:
                texts[name] = ""
    return SentForm(
        slug=slug,
        texts=texts,
        today=timezone.localdate(),
        seen=sent.get("seen", ""),
        ticket=sent.get("ticket", ""),
        confirmed=frozenset(sent.getlist("confirmed")),
    )


def with_proposal(form: SentForm, sent: QueryDict) -> dict[str, str]:
    """Return the form's texts with the proposed correction whose button was pressed."""
    name, _, text = sent.get(USE, "").partition("=")
    return {**form.texts, name: text} if name in form.texts else dict(form.texts)


def hidden_of(entry: BookRow, texts: Mapping[str, str], *, opened: bool) -> dict[str, str]:
    """Return the masked text of each hidden field."""
    private = (b for b in blanks_of(entry.slug) if b.column.restricted and texts[b.name])
    closed = (b for b in private if not opened or texts[b.name].startswith(ENCRYPTED_LABEL))
    return {b.name: mask_value(texts[b.name], b.column) for b in closed}


def stored_form(entry: BookRow, known: Known, *, opened: bool) -> ShownForm:
    """The form of a row as it stands."""
    texts = texts_of(entry, known)
    hidden = hidden_of(entry, texts, opened=opened)
    return ShownForm(
        entry.register,
        texts | dict.fromkeys(hidden, ""),
        FormSheet(hidden=hidden),
        entry,
        opened,
        seal(texts),
        newest_entry_of(entry),
    )


def came_back(shown: ShownForm, before: QueryDict) -> ShownForm:
    """Restore the input from an expired session, with the row version that it was based on."""
    texts = {**shown.texts, **sent_texts(shown.book.slug, before)}
    entry = before.get("entry", "")
    return replace(
        shown,
        texts=texts,
        seen=before.get("seen", shown.seen),
        entry=int(entry) if entry.isdecimal() else shown.entry,
        came_back=True,
    )


def clashing(shown: ShownForm, form: SentForm, error: ChangedMeanwhile, known: Known) -> ShownForm:
    """Merge a concurrent edit: untouched fields take the new value; edited ones show both."""
    entry = shown.book_row
    if entry is None:
        return shown
    edited = differs(form.seen, form.texts)
    meanwhile = since(history_of(entry), shown.entry)
    texts = dict(form.texts)
    clashes = {}
    for name in error.theirs:
        if name in edited:
            clashes[name] = _clash(entry, name, error.now[name], meanwhile)
        else:
            texts[name] = error.now[name]
    sheet = replace(shown.sheet, clashes=clashes)
    return replace(
        shown,
        texts=texts,
        sheet=sheet,
        seen=seal(texts_of(entry, known)),
        entry=newest_entry_of(entry),
        meanwhile=tuple(meanwhile),
    )


def _clash(entry: BookRow, name: str, text: str, meanwhile: list[PastAct]) -> Clash:
    blank = blank_of(entry.slug, name)
    label = spoken(entry, blank, text) or "（空）"
    if blank.column.restricted:
        label = mask_value(label, blank.column)
    heading = blank.column.heading
    editors = [p.who for p in meanwhile if any(c.heading == heading for c in p.changes)]
    return Clash(label, "" if blank.column.restricted else text, editors[0] if editors else "别人")


def asked_again(sheet: FormSheet, error: NotRight, form: SentForm) -> FormSheet:
    """Add the errors and questions to confirm, preserving earlier confirmations."""
    typed = error.typed
    return replace(sheet, wrong=typed.wrong, questions=typed.questions, confirmed=form.confirmed)


def page(
    request: HttpRequest, desk: Desk, shown: ShownForm, known: Known, status: int = 200
) -> HttpResponse:
    widgets = widgets_of(shown.book.slug, shown.texts, known, shown.sheet)
    if not desk.decides:
        widgets = [w for w in widgets if w.wrong or not w.blank.column.decided]
    first, rest = _split_widgets(shown, widgets)
    invalid = [widget for widget in widgets if widget.wrong]
    focus_field = request.GET.get("at", "")
    context: dict[str, Any] = {
        "desk": desk,
        "shown": shown,
        # Posted input takes precedence over the browser's draft.
        "came_back": shown.came_back or request.method == "POST",
        "book": shown.book,
        "row": shown.book_row.row if shown.book_row else None,
        "is_happening": bool(shown.book.happening),
        "has_come": shown.book_row is not None and has_come(shown.book_row, timezone.localdate()),
        "first": first,
        "rest": rest,
        "is_folded": bool(shown.book.asked)
        and not any(_must_be_visible(w, shown, focus_field) for w in rest),
        "arises_from": request.POST.get("from") or request.GET.get("from", ""),
        "lists": lists_of(shown.book.slug, known),
        "wrong": invalid,
        "title": title_of(shown.book_row) if shown.book_row else "",
        "focus": "" if shown.sheet.questions else _focus_id([*first, *rest], focus_field),
        "questions": shown.sheet.questions,
        "confirmed": shown.sheet.confirmed,
        "whole": shown.sheet.wrong.get(NON_FIELD, Wrong("")).message,
        "masked": bool(shown.sheet.hidden) and may_open(desk, shown.book.slug),
        "moves": shown.moves,
        "draft_written": draft_written(request),
    }
    return render(request, "desk/rows/form.html", context, status=status)


def _split_widgets(shown: ShownForm, widgets: list[Widget]) -> tuple[list[Widget], list[Widget]]:
    """Return (visible, folded) widgets; nothing is folded for a stored row."""
    if shown.book_row is not None:
        return widgets, []
    if main_fields := shown.book.asked:
        first = [w for w in widgets if w.name in main_fields]
        return first, [w for w in widgets if w not in first]
    split = last_required(widgets) + 1
    return widgets[:split], widgets[split:]


def _must_be_visible(widget: Widget, shown: ShownForm, focus_field: str) -> bool:
    """Return whether the field has an error, was linked to, or holds restored input."""
    return (
        bool(widget.wrong) or widget.name == focus_field or (shown.came_back and bool(widget.text))
    )


def last_required(widgets: list[Widget]) -> int:
    return max((n for n, w in enumerate(widgets) if w.blank.required), default=len(widgets) - 1)


def _focus_id(widgets: list[Widget], focus_field: str) -> str:
    """Return the first invalid field, else the linked one, else the first empty required one."""
    order = [w for w in widgets if w.wrong]
    order += [w for w in widgets if w.name == focus_field]
    order += [w for w in widgets if w.blank.required and not w.text]
    return next((widget.id for widget in (*order, *widgets)), "")
