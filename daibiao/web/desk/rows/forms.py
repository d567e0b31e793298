"""A row's form: bind its input, and render it with its values, errors and concurrent edits."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from typing import Any, cast

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import render
from django.utils import timezone
from django.utils.crypto import get_random_string

from daibiao.core.registers.masking import mask_value
from daibiao.core.registers.register import Register
from daibiao.core.registers.sealed import ENCRYPTED_LABEL
from daibiao.office.entries.actions import (
    CHANGE_KIND,
    NON_FIELD,
    EditConflict,
    InvalidForm,
    SubmittedForm,
)
from daibiao.office.entries.dating import has_past, headings_of
from daibiao.office.entries.edit_conflicts import find_changed_fields, seal_form
from daibiao.office.entries.event_standing import is_day_reached
from daibiao.office.entries.form_fields import get_form_field, get_form_fields
from daibiao.office.entries.form_parser import FieldError
from daibiao.office.entries.form_texts import build_form_texts
from daibiao.office.entries.history import HistoryEntry, history_of, history_since
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.queries import format_field_text, newest_entry_of
from daibiao.office.entries.record_steps import ALL_WORKFLOWS
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.roll import presences
from daibiao.office.entries.sealed_numbers import unsealed_texts
from daibiao.records.events.models import ON_LEAVE
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.web.browser_drafts import draft_key
from daibiao.web.date_fields import DayField, likely_today
from daibiao.web.desk.access import Desk
from daibiao.web.desk.form_fields import KeyField
from daibiao.web.desk.fund_balance import load_balance
from daibiao.web.desk.rows.access import title_of
from daibiao.web.desk.rows.figure_impact import FigureImpact
from daibiao.web.desk.rows.household_choice import offer_households
from daibiao.web.desk.rows.widgets import (
    TICKED,
    FormFeedback,
    Widget,
    build_datalists,
    register_widgets,
)
from daibiao.web.desk.rows.widgets import EditConflict as Clash
from daibiao.web.form_input import (
    MALFORMED,
    ListField,
    PresenceField,
)
from daibiao.web.handling.spoken_suggestion import SpokenSuggestionForm

COMPOSED_FIELDS = ("title", "content")
MAX_DECIDER_LENGTH = 30
TICKET_LENGTH = 32
CLEAR_MARK = "—"  # typed into a masked field to clear it


@dataclass(frozen=True)
class RowFormState:
    """One form as it is drawn."""

    register: Register
    texts: Mapping[str, str]
    sheet: FormFeedback = field(default_factory=FormFeedback)
    register_row: RegisterRow | None = None
    opened: bool = False
    seen: str = ""
    entry: int = 0
    ticket: str = ""
    meanwhile: tuple[HistoryEntry, ...] = ()
    moves: FigureImpact | None = None
    source: str = ""  # the row that a new one is filled from, like "trainings:12"
    spoken: SpokenSuggestionForm | None = None  # only on a new suggestion
    change: ChangeForm | None = None  # only on an older row with counted cells
    omitted: frozenset[str] = frozenset()  # fields that the page asks for in another way
    decided_by: str = ""  # who signed a correction of what the presidium decided


def new_ticket() -> str:
    return get_random_string(TICKET_LENGTH)


class ColumnInput(forms.Widget):
    """A column's text, after the names ticked for it; None if the column was not sent."""

    def value_from_datadict(self, data: Mapping[str, Any], files: object, name: str) -> str | None:
        ticks = cast(QueryDict, data).getlist(name + TICKED)
        if name not in data and not ticks:
            return None
        typed = data.get(name, "")
        return "、".join([*ticks, *([typed] if typed.strip() else [])])


class ChangeForm(forms.Form):
    """Whether edited counted cells change from a day, or were wrong all along."""

    SINCE, ALL_ALONG = "since", "all_along"

    change_kind = forms.ChoiceField(
        label="改动的原因",
        choices=[(SINCE, "情况有变化"), (ALL_ALONG, "原来登记有误")],
        widget=forms.RadioSelect,
        required=False,
        help_text="情况有变化的，以前的统计不变；原来登错、漏登的，以前各年的统计一并更正。",
    )
    changed_on = DayField(label="从哪天起变化", required=False, initial=likely_today)

    def __init__(self, data: QueryDict | None, register: Register) -> None:
        super().__init__(data, auto_id="%s")
        self.headings = headings_of(register.slug, register.dated_fields)
        for one in self.fields.values():
            vars(one)["one_of_two"] = True  # not labelled as optional

    def clean(self) -> None:
        is_dated = self.cleaned_data.get("changed_on") or "changed_on" in self.errors
        if self.cleaned_data.get("change_kind") == self.SINCE and not is_dated:
            self.add_error("changed_on", "请填从哪天起变化。")

    def applied_to(self, form: SubmittedForm) -> SubmittedForm:
        """Return the input with the answer. It is required only where it was asked."""
        kind = self.cleaned_data["change_kind"]
        return replace(
            form,
            changed_on=self.cleaned_data["changed_on"] if kind == self.SINCE else None,
            is_correction=kind == self.ALL_ALONG,
            must_say_which="changed_on" in self.data,
        )


def change_form(entry: RegisterRow, data: QueryDict | None) -> ChangeForm | None:
    """Return the question for a row whose counted cells hold for past days; otherwise None."""
    return ChangeForm(data, entry.register) if has_past(entry, timezone.localdate()) else None


class RowForm(forms.Form):
    """The buttons, versions and column texts of a row's form, or of a link that fills it.

    The columns stay raw texts here: `entries` validates them, as for the API and imports.
    """

    seen = forms.CharField(required=False, strip=False)
    ticket = forms.CharField(required=False, strip=False)
    confirmed = ListField(forms.CharField(required=False, strip=False), required=False)
    row = KeyField(required=False)
    entry = KeyField(required=False)  # the newest audit entry when the form was drawn
    household = KeyField(required=False)  # picked for a visit or a plan
    decided_by = forms.CharField(required=False, max_length=MAX_DECIDER_LENGTH)
    use = forms.Field(required=False)  # a proposed correction, as "column=text"
    take = forms.CharField(required=False)  # likewise, an answer that fills a blank and saves
    look = PresenceField()
    again = PresenceField()
    roll = PresenceField()
    draft = PresenceField()
    compose = PresenceField()
    compare_roll = PresenceField()

    def __init__(self, data: QueryDict, slug: str) -> None:
        super().__init__(data)
        self.slug = slug
        self.fields["from"] = forms.RegexField(r"^[\w-]+:\d{1,18}$", required=False)
        self.columns = [column.name for column in get_form_fields(slug)]
        self.fields |= {
            name: forms.Field(required=False, widget=ColumnInput) for name in self.columns
        }
        # The columns are read even beside a malformed hidden field, so that they can come back.
        self.full_clean()

    @property
    def texts(self) -> dict[str, str]:
        """The texts of the columns that were sent."""
        cleaned = self.cleaned_data
        return {name: cleaned[name] for name in self.columns if cleaned[name] is not None}

    @property
    def source(self) -> str:
        return str(self.cleaned_data.get("from", ""))

    def submitted(self, hidden: Mapping[str, str] | None = None) -> SubmittedForm:
        """Return the input for the parser; a `hidden` field left empty keeps its stored value."""
        texts = self.texts
        for name in hidden or {}:
            if texts.get(name, "").strip() in {"", CLEAR_MARK}:
                text = texts.pop(name, "").strip()
                if text == CLEAR_MARK:
                    texts[name] = ""
        return SubmittedForm(
            slug=self.slug,
            texts=texts,
            today=timezone.localdate(),
            seen=self.cleaned_data.get("seen", ""),
            ticket=self.cleaned_data.get("ticket", ""),
            confirmed=frozenset(self.cleaned_data.get("confirmed", ())),
            compares_roll=self.cleaned_data["compare_roll"],
        )

    @property
    def taken(self) -> dict[str, str]:
        """The text that the pressed answer gives a column, unless that has been typed since."""
        name, _, text = self.cleaned_data.get("take", "").partition("=")
        return {name: text} if name in self.columns and not self.texts.get(name) else {}

    def with_proposal(self, texts: Mapping[str, str]) -> dict[str, str]:
        """Return the texts with the proposed correction whose button was pressed."""
        name, _, text = self.cleaned_data["use"].partition("=")
        return {**texts, name: text} if name in texts else dict(texts)


def masked_texts(entry: RegisterRow, texts: Mapping[str, str], *, opened: bool) -> dict[str, str]:
    """Return the masked text of each hidden field."""
    private = (b for b in get_form_fields(entry.slug) if b.column.restricted and texts[b.name])
    closed = (b for b in private if not opened or texts[b.name].startswith(ENCRYPTED_LABEL))
    return {b.name: mask_value(texts[b.name], b.column) for b in closed}


def stored_form(entry: RegisterRow, known: TownLookups, *, opened: bool) -> RowFormState:
    """The form of a row as it stands."""
    texts = build_form_texts(entry, known)
    hidden = masked_texts(entry, texts, opened=opened)
    return RowFormState(
        entry.register,
        (unsealed_texts(entry, known) if opened else texts) | dict.fromkeys(hidden, ""),
        FormFeedback(hidden=hidden),
        entry,
        opened,
        seal_form(texts, entry.slug, entry.row.pk),
        newest_entry_of(entry),
    )


def merge_concurrent_edit(
    shown: RowFormState, form: SubmittedForm, error: EditConflict, known: TownLookups
) -> RowFormState:
    """Merge a concurrent edit: untouched fields take the new value; edited ones show both."""
    entry = shown.register_row
    if entry is None:
        return shown
    edited = find_changed_fields(form.seen, form.texts, form.slug, entry.row.pk)
    meanwhile = history_since(history_of(entry), shown.entry)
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
        seen=seal_form(build_form_texts(entry, known), entry.slug, entry.row.pk),
        entry=newest_entry_of(entry),
        meanwhile=tuple(meanwhile),
    )


def _clash(entry: RegisterRow, name: str, text: str, meanwhile: list[HistoryEntry]) -> Clash:
    blank = get_form_field(entry.slug, name)
    label = format_field_text(entry, blank, text) or "（空）"
    if blank.column.restricted:
        label = mask_value(label, blank.column)
    heading = blank.column.heading
    editors = [p.who for p in meanwhile if any(c.heading == heading for c in p.changes)]
    return Clash(label, "" if blank.column.restricted else text, editors[0] if editors else "别人")


def with_errors(sheet: FormFeedback, error: InvalidForm, form: SubmittedForm) -> FormFeedback:
    """Add the errors and questions to confirm, preserving earlier confirmations."""
    typed = error.typed
    return replace(sheet, wrong=typed.wrong, questions=typed.questions, confirmed=form.confirmed)


def render_malformed(
    request: HttpRequest, desk: Desk, shown: RowFormState, known: TownLookups
) -> HttpResponse:
    """Give the input back when one of the form's hidden fields is invalid."""
    sheet = replace(shown.sheet, wrong={NON_FIELD: FieldError(MALFORMED)})
    return render_form(
        request, desk, replace(shown, sheet=sheet), known, HTTPStatus.UNPROCESSABLE_ENTITY
    )


def render_form(
    request: HttpRequest,
    desk: Desk,
    shown: RowFormState,
    known: TownLookups,
    status: int = HTTPStatus.OK,
) -> HttpResponse:
    context = form_context(request, desk, shown, known)
    template, row = "desk/rows/form.html", context["row"]
    if isinstance(row, Opinion) and (reworks := row.related("reworks")):
        template, context["rework"] = "desk/opinions/rework_form.html", reworks[-1]
    return render(request, template, context, status=status)


def form_context(
    request: HttpRequest, desk: Desk, shown: RowFormState, known: TownLookups
) -> dict[str, Any]:
    """Return what `form.html` takes, and with it `form_problems.html` and `form_fields.html`."""
    widgets = register_widgets(shown.register.slug, shown.texts, known, shown.sheet)
    widgets = [w for w in widgets if w.wrong or w.name not in shown.omitted]
    # The office may correct a hand-over as the paper has it, and names who signed that.
    stored = shown.register_row.row if shown.register_row else None
    asks_decider = isinstance(stored, Suggestion) and stored.handed_over_on and not desk.decides
    if not (desk.decides or asks_decider):
        widgets = [w for w in widgets if w.wrong or not w.blank.column.presidium_only]
    focus_field = request.GET.get("at", "")
    if workflow := ALL_WORKFLOWS.get(shown.register.slug):
        unreached = workflow.unreached_fields(_stored_and_typed(shown, known))
        widgets = [
            w for w in widgets if w.name not in unreached or _must_be_visible(w, shown, focus_field)
        ]
    first, rest = _split_widgets(shown, widgets)
    composed = [w for w in first if shown.spoken and w.name in COMPOSED_FIELDS]
    first = [w for w in first if w not in composed]
    invalid = [widget for widget in widgets if widget.wrong]
    # An empty title is composed later; a filled text is brought into view, to be read.
    wanted = [w for w in reversed(composed) if w.text or _must_be_visible(w, shown, focus_field)]
    focusable = [*wanted, *first, *rest]
    row = shown.register_row.row if shown.register_row else None
    if shown.change and (unanswered := shown.sheet.wrong.get(CHANGE_KIND)):
        shown.change.add_error(CHANGE_KIND, unanswered.message)
    return {
        "desk": desk,
        "shown": shown,
        # Posted input takes precedence over the browser's draft.
        "came_back": request.method == "POST",
        "register": shown.register,
        "row": row,
        "is_happening": bool(shown.register.event_kind),
        "has_come": shown.register_row is not None
        and is_day_reached(shown.register_row, timezone.localdate()),
        "first": first,
        "asks_decider": asks_decider,
        "composed": composed,
        "rest": rest,
        "is_folded": bool(shown.register.primary_fields)
        and not any(_must_be_visible(w, shown, focus_field) for w in rest),
        "arises_from": shown.source,
        "households": None
        if shown.source.startswith("households:")
        else offer_households(request, desk, shown.register.slug),
        "on_leave": _names_on_leave(shown.register_row, known),
        "lists": build_datalists(shown.register.slug, known),
        "wrong": invalid,
        "title": title_of(shown.register_row) if shown.register_row else "",
        "focus": "" if shown.sheet.questions else _focus_id(focusable, focus_field),
        "questions": shown.sheet.questions,
        "confirmed": shown.sheet.confirmed,
        "whole": shown.sheet.wrong.get(NON_FIELD, FieldError("")).message,
        "masked": bool(row and shown.sheet.hidden) and desk.may_unmask(shown.register),
        "moves": shown.moves,
        "balance": load_balance(desk) if shown.register.slug == "funds" and not row else None,
        "draft": draft_key(request, shown.register.slug, row.pk if row else None),
    }


def _stored_and_typed(shown: RowFormState, known: TownLookups) -> Mapping[str, str]:
    """A form that comes back keeps the fields that were emptied on it."""
    is_back = shown.sheet.wrong or shown.sheet.questions or shown.moves or shown.meanwhile
    if not (is_back and shown.register_row):
        return shown.texts
    typed = {name: text for name, text in shown.texts.items() if text not in {"", "no"}}
    return build_form_texts(shown.register_row, known) | typed


def _names_on_leave(entry: RegisterRow | None, known: TownLookups) -> set[str]:
    """Return whom the tick of a whole group leaves out at a stored event."""
    if entry is None or not entry.register.attendance_fields:
        return set()
    excused = {person for person, mark in presences(entry.shared).items() if mark in ON_LEAVE}
    return {known.called(person) for person in known.persons if person.pk in excused}


def _split_widgets(shown: RowFormState, widgets: list[Widget]) -> tuple[list[Widget], list[Widget]]:
    """Return (visible, folded) widgets; nothing is folded for a stored row."""
    if shown.register_row is not None:
        return widgets, []
    required = widgets[: last_required(widgets) + 1]
    main_fields = shown.register.primary_fields or [w.name for w in required]
    # The first day decides in which years the row counts, so it must be in sight.
    names = {*main_fields, shown.register.begins_on}
    first = [w for w in widgets if w.name in names or w.blank.required or w.reading]
    return first, [w for w in widgets if w not in first]


def _must_be_visible(widget: Widget, shown: RowFormState, focus_field: str) -> bool:
    """Return whether the field has an error, was linked to, or holds restored input."""
    return bool(widget.wrong) or widget.name == focus_field


def last_required(widgets: list[Widget]) -> int:
    return max((n for n, w in enumerate(widgets) if w.blank.required), default=len(widgets) - 1)


def _focus_id(widgets: list[Widget], focus_field: str) -> str:
    """Return the first invalid field, else the linked one, else the first empty required one."""
    order = [w for w in widgets if w.wrong]
    order += [w for w in widgets if w.name == focus_field]
    order += [w for w in widgets if w.blank.required and not w.text]
    return next((widget.id for widget in (*order, *widgets)), "")
