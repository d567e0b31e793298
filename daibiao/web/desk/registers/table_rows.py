"""Choose a register list's columns and render its rows, in a fixed number of queries."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache, lru_cache
from html import escape
from typing import Any

from django.db.models import ManyToManyField, Model, QuerySet
from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from daibiao.core.files.queries import file_count_annotation
from daibiao.core.people.models import Mandate
from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.past_view import rewind, shown_day
from daibiao.core.registers.query_helpers import Keys
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.office.entries.register_row import link_of
from daibiao.office.exports.rounds import in_present_round, load_rounds
from daibiao.web.desk.registers.cells import field_path, format_cell, is_shown
from daibiao.web.desk.registers.status_columns import (
    STATUS_WIDTHS,
    TIME_LEFT,
    attach_statuses,
    status_columns,
    urgency_badge,
)
from daibiao.web.office_wording import worded
from daibiao.web.states import WRITTEN

NUMBERS = {Kind.NUMBER, Kind.MONEY}
SAMPLED_ROWS = 200
YES_OR_NO = {"是", "否", "有", "无"}
MINOR_KINDS = {Kind.PHONE, Kind.ID_NUMBER}
LINE_WIDTH = 78  # characters that stand side by side on a screen of 1440 points
LARGE_PRINT_LINE_WIDTH = 56  # 大字版
COLUMN_GAP = 1.4
MIN_FLEXIBLE_WIDTH = 17  # of the column that takes the remaining width
SENTENCE_WIDTH = 28  # the same, where it holds a resident's words
WIDTH_BY_KIND = {Kind.HOME: 8.0, Kind.UNIT: 6.0, Kind.DATE: 5.0, Kind.MONTH: 5.0, Kind.PERSON: 4.0}
LONG_KINDS = {Kind.TEXT, Kind.ITEMS, Kind.PERSONS, Kind.NAMES, Kind.VILLAGES, Kind.CHOICES}


StyledColumn = tuple[Column, str]


@dataclass(frozen=True)
class ListRow:
    """One row of the list. `before` and `after` are the cells around the title link.

    They are pre-rendered, because a template loop over hundreds of cells is slow. `standing` is set
    only for unconfirmed rows, and `heading` only for a numeric title.
    """

    row: int
    title: str
    look: str
    before: SafeString
    after: SafeString
    standing: str
    is_void: bool
    files: int = 0
    heading: str = ""


def render_content(row: Any, text: str, column: Column) -> str:
    """Render what a cell holds, as plain text or as a state badge."""
    state = WRITTEN.get(text, "") if column.choices else ""
    if column is TIME_LEFT:
        state = urgency_badge(row.list_status)
    text = worded(text) if column.choices else text
    return _render_state(state, text) if state else escape(text)


def _render_cell(row: Any, text: str, column: Column, css: str) -> str:
    needs_label = column.kind in NUMBERS or text in YES_OR_NO  # meaningless without a heading
    heading = f' data-h="{escape(column.heading)}"' if needs_label else ""
    return f'<td class="{css}"{heading}>{render_content(row, text, column)}</td>'


@lru_cache(maxsize=1024)
def _render_state(state: str, label: str) -> str:
    return render_to_string("parts/state.html", {"state": state, "words": label}).strip()


@cache
def shown_columns(register: Register) -> tuple[Column, ...]:
    stored = (column for column in register.columns if is_shown(register.model, column))
    return (*stored, *status_columns(register))


def default_columns(register: Register, town: Township) -> tuple[Column, ...]:
    """Return as many as fit of the columns that the town has filled, or of the usual ones.

    Date, state and title come first. Masked columns other than telephones are left out;
    secondary dates and remarks only take room that is left.
    """
    return _columns_among(register, _filled_fields(register, town))


@lru_cache(maxsize=512)
def _columns_among(register: Register, filled: frozenset[str]) -> tuple[Column, ...]:
    shown = shown_columns(register)
    columns = [column for column in shown if not _is_minor(register, column)] or list(shown)
    if filled:
        computed = (column.field for column in columns if not _stored_at(register, column))
        wanted = {*filled, *computed, register.day, register.title}
        unmasked = (c for c in shown if not c.restricted or c.kind is Kind.PHONE or c in columns)
        columns = [column for column in unmasked if column.field in wanted]
    fitting = list(_fit_columns(register, columns, LINE_WIDTH))
    text = next((c for c in fitting if c.field == register.title and _is_free_text(c)), None)
    if text and fitting.index(text) > 1:
        fitting.remove(text)
        fitting.insert(1, text)  # what a row is about is read first
    return tuple(fitting)


def _filled_fields(register: Register, town: Township) -> frozenset[str]:
    """Return the fields that have a value in one of the town's latest rows, in one query."""
    rows = register.model._default_manager
    latest = rows.filter(**{register.township: town}).order_by("-pk").values("pk")[:SAMPLED_ROWS]
    fields, cells = _stored_cells(register)
    by_field = zip(fields, zip(*cells.filter(pk__in=latest), strict=True), strict=False)
    return frozenset(name for name, values in by_field if {*values} - {None, ""})


@cache
def _stored_cells(register: Register) -> tuple[tuple[str, ...], QuerySet[Any, Any]]:
    """Return the stored fields and the query for their values; cached, as it is slow to build."""
    paths = {c.field: path for c in shown_columns(register) if (path := _stored_at(register, c))}
    return tuple(paths), register.model._default_manager.values_list(*paths.values()).order_by()


def _stored_at(register: Register, column: Column) -> str:
    """Return the path that holds a column's values; "" if it is computed from others."""
    if column.empty_label or column.list_text:
        return ""  # its cell has a text even where nothing is stored
    path = next(iter(column.prefetch), "") if column.is_computed else column.field
    return path if field_path(register.model, path) else ""


@lru_cache(maxsize=512)
def hidden_in_large_print(register: Register, columns: tuple[Column, ...]) -> frozenset[str]:
    """Return those of the default columns that 大字版 hides."""
    fitting = _fit_columns(register, columns, LARGE_PRINT_LINE_WIDTH)
    return frozenset(column.field for column in columns if column not in fitting)


def _fit_columns(register: Register, columns: Sequence[Column], width: float) -> tuple[Column, ...]:
    states = [column.field for column in status_columns(register)] or [register.state]
    essential = {register.day, *states, title_column(register, columns)}
    remaining = width - (SENTENCE_WIDTH if register.title == "content" else MIN_FLEXIBLE_WIDTH)
    included = set()
    asked_first = register.primary_fields

    def rank(column: Column) -> tuple[bool, ...]:
        is_first = column.field in asked_first
        return column.field not in essential, not is_first, _is_minor(register, column)

    for column in sorted(columns, key=rank):
        needed = _width(column)
        if column.field in essential or needed <= remaining:
            included.add(column.field)
            remaining -= needed
    return tuple(column for column in columns if column.field in included)


def _width(column: Column) -> float:
    """Estimate a column's width in characters."""
    if column.field in STATUS_WIDTHS:
        return STATUS_WIDTHS[column.field] + COLUMN_GAP
    longest = column.heading
    if column.choices:
        longest = max([longest, *map(str, column.choices.labels)], key=len)
    usual = WIDTH_BY_KIND.get(column.kind, 6.0 if column.kind in LONG_KINDS else 2.0)
    return max(len(longest), usual) + COLUMN_GAP


def _flexible_column(register: Register, columns: Sequence[Column]) -> str:
    """Return the text field that takes the remaining width, or ""."""
    title = title_column(register, columns)
    long = [c.field for c in columns if c.kind is Kind.ITEMS]
    titled = [c.field for c in columns if c.field == title and _is_free_text(c)]
    return (titled + long + [""])[0]


def _is_free_text(column: Column) -> bool:
    """Names of persons and places do not count."""
    return column.kind in {Kind.TEXT, Kind.ITEMS} and not column.field.endswith("__name")


def _is_minor(register: Register, column: Column) -> bool:
    later = column.kind is Kind.DATE and column.field != register.day and not column.list_text
    masked = column.restricted and column.field != register.title
    is_secondary = (
        column.hidden_in_list or column.kind in MINOR_KINDS or column.field.endswith("remark")
    )
    return later or masked or is_secondary


def title_column(register: Register, columns: Sequence[Column]) -> str:
    """Return the field that links to the row: the title if shown, else the first."""
    fields = [column.field for column in columns]
    named = (register.title, register.title.removesuffix("__name"))
    return next((name for name in named if name in fields), fields[0])


def build_rows(  # noqa: PLR0913 - the last two are optional
    register: Register,
    columns: Sequence[Column],
    keys: Sequence[int],
    year: int | None,
    town: Township,
    day: date | None = None,
    *,
    hidden: frozenset[str] = frozenset(),
) -> list[ListRow]:
    """Render the rows with these keys, as they were on a past `day` if one is given.

    大字版 leaves out the `hidden` fields.
    """
    looks = _styled_columns(register, columns, hidden)
    title = [column.field for column in columns].index(title_column(register, columns))
    rows = load_rows(register, columns, keys, town, day)
    return [_line(register, looks, title, row, year) for row in rows]


def load_rows(
    register: Register,
    columns: Sequence[Column],
    keys: Sequence[int],
    town: Township,
    day: date | None = None,
) -> list[Any]:
    """Return the rows in the order of their keys, with all that these columns read."""
    found = _base_queryset(register, tuple(columns)).filter(pk__in=Keys(keys))
    stored = rewind(register.past_view, found, day)
    by_key = {row.pk: in_present_round(row) for row in load_rounds(register, town, stored, keys)}
    if any(column in columns for column in status_columns(register)):
        attach_statuses(list(by_key.values()), town)
    return [by_key[key] for key in keys if key in by_key]


def standing_in(register: Register, row: object) -> Standing:
    """Return the standing of a row, which may be its event's."""
    standing = row
    for name in register.standing.split("__"):
        standing = getattr(standing, name, Standing.CONFIRMED)
    return Standing(str(standing))


@cache
def _base_queryset(register: Register, columns: tuple[Column, ...]) -> QuerySet[Any]:
    """Return all rows with the relations that the cells need; cached, as it is slow to build."""
    rows: QuerySet[Any] = register.model._default_manager.order_by()
    rows = rows.annotate(files_there=file_count_annotation(*_attachment_owner(register)))
    if register.list_annotations:
        rows = rows.annotate(**register.list_annotations())
    rows = rows.select_related(*(set(_select_related_paths(register, columns)) or [None]))
    return rows.prefetch_related(*_prefetch_paths(register, columns))


def _styled_columns(
    register: Register, columns: Sequence[Column], hidden: frozenset[str]
) -> list[StyledColumn]:
    """Pair each column with the CSS class of its cells."""
    flexible = _flexible_column(register, columns)
    styled = []
    for column in columns:
        css = "n" if column.kind in NUMBERS else "d" if column.kind is Kind.DATE else "cut"
        css = "clip" if column.field == flexible else css
        styled.append((column, f"{css} std-only" if column.field in hidden else css))
    return styled


def _line(
    register: Register, looks: Sequence[StyledColumn], title: int, row: Any, year: int | None
) -> ListRow:
    """`title` is the index of the column that links to the row."""
    standing = standing_in(register, row)
    label = "" if standing == Standing.CONFIRMED else register.standing_label(standing)
    if isinstance(row, Mandate) and row.is_over(shown_day(row)) and standing != Standing.VOID:
        label = "" if _has_running_seat(row) else "已离任"
    texts = [format_cell(row, column, year) for column, _ in looks]
    cells = [_render_cell(row, text, *look) for text, look in zip(texts, looks, strict=True)]
    return ListRow(
        row=row.pk,
        title=texts[title],
        look=looks[title][1],
        before=SafeString("".join(cells[:title])),
        after=SafeString("".join(cells[title + 1 :])),
        standing=label,
        is_void=standing == Standing.VOID,
        files=row.files_there,
        heading=looks[title][0].heading if looks[title][0].kind in NUMBERS else "",
    )


def _has_running_seat(seat: Mandate) -> bool:
    return any(other.holds_on(shown_day(seat)) for other in seat.person.mandates.all())


def _attachment_owner(register: Register) -> tuple[type[Model], str]:
    """Return the model that owns the attachments, and the row's lookup of its key."""
    link = link_of(register.slug)
    field: Any = register.model._meta.get_field(link) if link else None
    return (field.related_model, f"{link}_id") if field else (register.model, "pk")


def _select_related_paths(register: Register, columns: Iterable[Column]) -> Iterator[str]:
    if "__" in register.standing:
        yield register.standing.rpartition("__")[0]
    for column in columns:
        names = column.field.split("__")
        path = field_path(register.model, column.field)
        for depth, field in enumerate(path, start=1):
            if field.many_to_one or field.one_to_one:
                yield "__".join(names[:depth])


def _prefetch_paths(register: Register, columns: Iterable[Column]) -> Iterator[str]:
    for column in columns:
        yield from column.prefetch
        if column.is_computed:
            continue
        path = field_path(register.model, column.field)
        if path and (isinstance(path[-1], ManyToManyField) or path[-1].one_to_many):
            yield column.field
