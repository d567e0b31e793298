"""The rows of a list that is typed into: their cells and states, and the words to offer."""

from collections.abc import Container, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from typing import Any

from django.utils import timezone
from django.utils.safestring import SafeString

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.office.entries.edit_conflicts import seal_form
from daibiao.office.entries.form_fields import FormField, InputType, get_form_fields
from daibiao.office.entries.form_texts import format_fields
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.opinion_lines import OPINIONS, ROUTE_BY_WORD, word_for_unit
from daibiao.office.entries.register_row import wrap_row
from daibiao.papers.meetings.opinion_letters import has_slip
from daibiao.records.households.models import Visit
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from daibiao.records.matters.models.opinions import ROUND_FIELDS
from daibiao.records.matters.pending_feedback import awaits_rework
from daibiao.records.matters.round_cells import with_current_cells
from daibiao.records.matters.status import REOPENED
from daibiao.records.matters.steps.disputes import DisputeState, state_of_dispute
from daibiao.records.matters.steps.opinions import OpinionState, state_of_opinion
from daibiao.records.matters.steps.suggestions import SuggestionState, state_of_suggestion
from daibiao.web.desk.registers.cells import format_cell
from daibiao.web.desk.registers.status_columns import STATE, TIME_LEFT, status_columns
from daibiao.web.desk.registers.table_rows import load_rows, render_content, standing_in
from daibiao.web.desk.rows.widgets import build_datalists, widget_options
from daibiao.web.office_wording import worded

REPEATED_INPUTS = frozenset({InputType.PERSON, InputType.HOME})
IN_HAND = frozenset({OpinionState.HANDLED, REOPENED})
_BY_TONE = {
    "is-doing": (
        *(OpinionState.HANDLED, SuggestionState.HANDLED, SuggestionState.REPLIED),
        *(DisputeState.OPEN, DisputeState.AGREED, DisputeState.TRANSFERRED),
    ),
    "is-done": (
        *(OpinionState.CLOSED, OpinionState.EXPLAINED, OpinionState.ANSWERED),
        *(OpinionState.TO_SUGGESTION, OpinionState.TO_TOPIC, OpinionState.REFERRED),
        *(
            OpinionState.MERGED,
            SuggestionState.CONCLUDED,
            DisputeState.VISITED,
            DisputeState.RETURNED,
        ),
    ),
    "is-soon": (  # the office has to act
        *(OpinionState.RECEIVED, OpinionState.ROUTED, OpinionState.ASKED, OpinionState.RESULTED),
        *(SuggestionState.RECEIVED, SuggestionState.REVIEWED, SuggestionState.RATED),
        *(SuggestionState.DISSATISFIED, SuggestionState.AGAIN, SuggestionState.STILL),
        *(REOPENED, DisputeState.FOUND, DisputeState.BROKEN),
    ),
}
TONES: dict[str, str] = {state: tone for tone, states in _BY_TONE.items() for state in states}
LONG_INPUTS = frozenset({InputType.TEXT, InputType.ITEMS})


@dataclass(frozen=True)
class TypedColumn:
    """A column of the list. Without a `form_field` it is only shown."""

    column: Column
    form_field: FormField | None
    is_repeated: bool  # a new row takes it from the one typed before
    is_title: bool

    @property
    def is_long(self) -> bool:
        """Whether its text may have several lines."""
        return bool(self.form_field and self.form_field.how in LONG_INPUTS)

    @property
    def names_its_row(self) -> bool:
        """Whether it tells which row this is, so that a phone needs no heading beside it."""
        return self.is_title or self.is_repeated

    @cached_property
    def look(self) -> str:
        """The class that gives the column its width."""
        is_prose = self.column.kind in {Kind.TEXT, Kind.ITEMS} and self.column.field != "number"
        if self.form_field and (self.is_long or is_prose):
            return "is-main" if self.is_title else "is-prose"
        return "is-number" if self.column.field == "number" else f"is-{self.column.kind}"


@dataclass(frozen=True)
class TypedLine:
    """One stored row as the list shows it. `cells` are pre-rendered, as a template loop is slow."""

    row: int
    title: str
    state: str
    tone: str
    cells: SafeString
    seen: str
    is_void: bool
    files: int
    has_slip: bool
    awaits_summary: bool
    awaits_rework: bool


def book_columns(register: Register) -> tuple[Column, ...]:
    """Return the columns that a writer's list has by default: the line of the paper book."""
    deadline = (column for column in status_columns(register) if column is TIME_LEFT)
    return (*map(register.column, register.typed_fields), *deadline)


@cache
def typed_columns(register: Register, columns: tuple[Column, ...]) -> tuple[TypedColumn, ...]:
    """Return the columns with their inputs, without the state, which has its own place."""
    on_form = {one.name: one for one in get_form_fields(register.slug)}
    typed = []
    for column in (column for column in columns if column is not STATE):
        form_field = on_form.get(column.field)
        # Nearly every suggestion has another deputy than the one before.
        is_usual = register.model is not Suggestion
        is_repeated = bool(is_usual and form_field and form_field.how in REPEATED_INPUTS)
        is_day, is_title = column.field == register.day, column.field == register.title
        typed.append(TypedColumn(column, form_field, is_repeated or is_day, is_title))
    return tuple(typed)


def build_lines(
    register: Register,
    columns: Sequence[TypedColumn],
    keys: Sequence[int],
    known: TownLookups,
    year: int | None,
) -> list[TypedLine]:
    """Return the rows with these keys, in a fixed number of queries; days of `year` omit it."""
    loaded = (*(one.column for one in columns), *status_columns(register)[:1])
    rows = load_rows(register, loaded, keys, known.township)
    layout = _Layout(columns)
    return [_line(register, layout, row, known, year) for row in rows]


class _Layout:
    """What the rows of a page share: the fields that can be typed into, and each cell's tag."""

    def __init__(self, columns: Sequence[TypedColumn]) -> None:
        self.columns = columns
        self.fields = [one.form_field for one in columns if one.form_field]
        self.attributes = [_attributes_of(one) for one in columns]

    def open_fields(self, row: Any, standing: Standing) -> list[FormField]:
        """A later round of an opinion is corrected in its form."""
        if standing == Standing.VOID:
            return []
        if isinstance(row, Opinion) and row.related("reworks"):
            return [one for one in self.fields if one.name not in ROUND_FIELDS]
        return self.fields

    def render(self, row: Any, texts: Sequence[str], open_names: Container[str]) -> SafeString:
        """Render the cells; the script gives the open ones an input when the row is entered."""
        cells = []
        for text, typed, (name, heading) in zip(texts, self.columns, self.attributes, strict=True):
            column = typed.column
            css = "title" if typed.is_title else "none" if _is_plain_no(row, column) else typed.look
            inside = f"<span>{render_content(row, text, column)}</span>" if text else ""
            mark = " data-open" if column.field in open_names else ""
            cells.append(f'<td class="{css}"{name}{mark}{heading}>{inside}</td>')
        return SafeString("".join(cells))


def _attributes_of(typed: TypedColumn) -> tuple[str, str]:
    heading = "" if typed.names_its_row else f' data-h="{worded(typed.column.heading)}"'
    return f' data-name="{typed.column.field}"', heading


def _line(
    register: Register, layout: _Layout, row: Any, known: TownLookups, year: int | None
) -> TypedLine:
    standing, columns = standing_in(register, row), layout.columns
    # `load_rows` has given an opinion the whole of its present round.
    shown = row if isinstance(row, Opinion) else with_current_cells(row)
    texts = [_text_of(shown, one.column, year) for one in columns]
    entry = wrap_row(register.slug, shown, known.township, known.year)
    stored = format_fields(entry, layout.open_fields(row, standing), known)
    is_reopened = isinstance(row, Opinion) and row.has_open_rework()
    state = REOPENED if is_reopened and standing == Standing.CONFIRMED else state_of(register, row)
    is_in_hand = isinstance(row, Opinion) and state in IN_HAND
    is_late = is_in_hand and row.due_on and row.due_on < timezone.localdate()
    is_rejected = isinstance(row, Opinion) and awaits_rework(row)
    return TypedLine(
        row=row.pk,
        title=" ".join(text for text, one in zip(texts, columns, strict=True) if one.names_its_row),
        state=worded(state) + ("，已过期限" if is_late else ""),
        tone="is-late" if is_late else "is-soon" if is_rejected else TONES.get(state, ""),
        cells=layout.render(row, texts, stored),
        seen=seal_form(stored, register.slug, row.pk),
        is_void=standing == Standing.VOID,
        files=row.files_there,
        has_slip=is_in_hand and has_slip(row),
        awaits_summary=getattr(row, "awaits_summary", False),
        awaits_rework=is_rejected,
    )


def _text_of(row: Any, column: Column, year: int | None) -> str:
    if isinstance(row, Opinion) and column.kind is Kind.UNIT and (word := word_for_unit(row)):
        return word
    return format_cell(row, column, year)


def _is_plain_no(row: Any, column: Column) -> bool:
    return column.kind is Kind.YES_NO and getattr(row, column.field, None) is False


def state_of(register: Register, row: Any) -> str:
    """Return how far a row has come, or what it was matched to."""
    if (standing := standing_in(register, row)) != Standing.CONFIRMED:
        return register.standing_label(standing)
    if isinstance(row, Opinion):
        return state_of_opinion(row)
    if isinstance(row, Suggestion):
        return state_of_suggestion(row)
    if isinstance(row, Dispute):
        return state_of_dispute(row)
    if isinstance(row, Visit):
        found = "联系户" if row.household_id else "不是联系户"
        return found if row.deputy_id else f"{found}，没有写走访代表"
    return "已登记"


def find_offers(slug: str, known: TownLookups) -> dict[str, list[str]]:
    """Return the words to offer in each cell, by its field. No personal data is among them."""
    names = build_datalists(slug, known)
    routes = [*ROUTE_BY_WORD] if slug == OPINIONS else []
    by_input = {
        InputType.PERSON: names.get("known-persons", []),
        InputType.PERSONS: [*map(known.called, known.persons)],
        InputType.VILLAGE: names.get("known-villages", []),
        InputType.UNIT: [*names.get("known-units", []), *routes],
    }
    return {
        one.name: by_input.get(one.how)
        or [label for value, label in widget_options(one, known) if value]
        for one in get_form_fields(slug)
    }
