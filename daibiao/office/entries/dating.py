"""Date what a form writes: a new row begins on its first day, and a change holds from its day."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.utils import timezone
from django.utils.dateparse import parse_date

from daibiao.core.audit.models import Entry
from daibiao.core.people.models import Mandate, MandateChange
from daibiao.core.places.models import Home, HomeState
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Column
from daibiao.core.registers.dated_changes import (
    change_from_day,
    drop_undone_change,
    insert_change,
    move_change,
)
from daibiao.core.registers.derived_columns import set_aside, text_set_aside
from daibiao.core.registers.former_values import former_values_of, parse_former
from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import Question
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day
from daibiao.office.entries.form_fields import get_form_field
from daibiao.office.entries.form_parser import FieldError, ParsedForm
from daibiao.office.entries.joined_fields import joined_values
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.row_writer import convert_value
from daibiao.office.parsing.values import first_of
from daibiao.records.events.models import Event

SETTING_UP = timedelta(days=30)


def ask_about_first_day(
    register: Register, values: Mapping[str, Any], township: int, today: date
) -> tuple[Question, ...]:
    """A new row without its first day counts in every year.

    That suits a register that is being set up. In one that has a past, it changes that past.
    """
    name = register.begins_on
    is_planned = register.model is Home and values.get("state") == HomeState.PLANNED
    if not name or values.get(name) or is_planned:
        return ()
    if not _is_set_up(register, township, today):
        return ()
    message = (
        f"没有填{headings_of(register.slug, [name])}。选“以前就有”的，以前各年的统计也会算上它"
    )
    day = format_day(today)
    return (Question("no_first_day", message, name, ((day, day),), ("今天新增", "以前就有")),)


def _is_set_up(register: Register, township: int, today: date) -> bool:
    """Whether it has long been kept, or came with an earlier year's records, as by an import."""
    writes = Entry.objects.filter(table=register.model._meta.label, township=township)
    if writes.filter(at__lt=timezone.now() - SETTING_UP).exists():
        return True
    events = Event.objects.counted().filter(township=township, held_on__year__lt=today.year)
    rows = register.model._default_manager.filter(**{register.township: township})
    return events.exists() and rows.exists()


def check_plaque_day(register: Register, typed: ParsedForm) -> None:
    """Refuse a new home that is only planned and yet has the day of its plaque."""
    is_planned = register.model is Home and typed.values.get("state") == HomeState.PLANNED
    if is_planned and typed.values.get("opened_on"):
        typed.wrong["opened_on"] = FieldError("还在筹建的不填挂牌日期；已经挂牌的，请改选状态")


def find_first_end(row: object, before: Mapping[str, Any]) -> MandateChange | None:
    """Return the change that already ends the seat which a new or redirected change would end.

    Two that an earlier release stored for one seat can still be edited.
    """
    if not isinstance(row, MandateChange) or row.standing != Standing.CONFIRMED:
        return None
    is_kept = all(before[name] == vars(row)[name] for name in ("deputy_id", "level", "standing"))
    return None if (row.pk and is_kept) or not row.deputy_id else row.of_the_same_seat().first()


def describe_first_end(first: MandateChange) -> str:
    day = format_day(first.happened_on) if first.happened_on else ""
    return f"{first}已经登记过（{day}，记录号{first.pk}）。要更正或者登记补选，请打开那一条"


def ask_about_second_end(row: object) -> list[Question]:
    """A new end for a deputy who has left would seat them again until its day."""
    if not isinstance(row, MandateChange) or row.pk or not (row.deputy_id and row.happened_on):
        return []
    seats = Mandate.objects.filter(person=row.deputy_id, level=row.level)
    ends = [seat.ended_on for seat in seats.counted()]
    last = max((end or date.max for end in ends), default=date.max)
    if last >= row.happened_on:
        return []
    message = f"{row.deputy}的代表资格已于{format_day(last)}终止，登记后将改为这次填的日期"
    return [Question("second_end", message, "deputy")]


def has_past(entry: RegisterRow, today: date) -> bool:
    """Whether the row has counted cells that may hold for days before today."""
    register = entry.register
    if not register.dated_fields:
        return False
    name = register.begins_on or register.day
    joined = register.joined_fields
    if joined and name in joined.field_names:
        began = joined_values(entry)[name]
    else:
        began = entry.value(name)
    return began is None or began < today


def headings_of(slug: str, names: Iterable[str]) -> str:
    return "".join(f"“{get_form_field(slug, name).column.heading}”" for name in names)


def keep_former_values(entry: RegisterRow, values: dict[str, Any], on: date, by: Author) -> None:
    """Keep the present values of the dated columns among `values` for the days before `on`.

    A value that a later change has overtaken is stored as a former one, and leaves `values`.
    """
    for path in entry.register.dated_columns:
        if path not in values:
            continue
        row, column = entry.owner(path)
        value = convert_value(row._meta.get_field(column), values[path])
        if isinstance(row, Home) and column == "state":
            _follow_closing(row, value, on, by)
        change = change_from_day if _replaces_later(entry, path, values) else insert_change
        change(row=row, column=column, value=value, on=on, township=entry.township.pk, by=by)
        if getattr(row, column) != value:
            del values[path]


def _replaces_later(entry: RegisterRow, path: str, values: dict[str, Any]) -> bool:
    """A closing or a completion has one day in its row, so it cannot stand between two changes."""
    if isinstance(entry.row, Home):
        return path == "state" and HomeState.CLOSED in {entry.row.state, values[path]}
    completion = entry.register.completion
    return completion is not None and path == completion.state and completion.day in values


def ask_about_replaced_changes(
    entry: RegisterRow, values: dict[str, Any], on: date
) -> list[Question]:
    """Return a question for each later change that `keep_former_values` would remove."""
    replacing = {
        entry.register.column(path).heading: path
        for path in entry.register.dated_columns
        if path in values and _replaces_later(entry, path, values)
    }
    if not replacing:
        return []
    return [
        Question(
            "replaces_change",
            f"已登记“{change}”，保存后将被这次改动取代",
            replacing[change.heading],
        )
        for change in list_dated_changes(entry)
        if change.on > on and change.heading in replacing
    ]


def follow_corrected_day(entry: RegisterRow, values: dict[str, Any], by: Author) -> None:
    """When an opening or a completion gets another day, so does the change that it made."""
    if isinstance(entry.row, Home):
        day, column = "opened_on", "state"
    elif completion := entry.register.completion:
        day, column = completion.day, completion.state
    else:
        return
    old, new = getattr(entry.row, day), first_of(values.get(day))
    if old and new:
        township = entry.township.pk
        move_change(row=entry.row, column=column, old=old, new=new, township=township, by=by)


def drop_undone_changes(entry: RegisterRow, values: dict[str, Any], by: Author) -> None:
    """After `values` were written, forget the dated changes that they took back."""
    for path in entry.register.dated_columns:
        if path in values:
            row, column = entry.owner(path)
            drop_undone_change(row=row, column=column, township=entry.township.pk, by=by)


def _follow_closing(home: Home, state: str, on: date, by: Author) -> None:
    """A home has columns of its own for its closing, which it loses when it opens again."""
    if state == HomeState.CLOSED:
        home.closed_on = on
    elif home.state == HomeState.CLOSED and home.closed_on and home.state_before:
        home.state = home.state_before
        change_from_day(
            row=home,
            column="state",
            value=HomeState.CLOSED,
            on=home.closed_on,
            township=home.township_id,
            by=by,
        )


def correct_closing(row: object, values: Mapping[str, Any]) -> None:
    """A corrected state closes a home on no day, but for the one that a correction took from it."""
    if not isinstance(row, Home) or "state" not in values:
        return
    row.is_state_corrected = True
    if values["state"] == HomeState.CLOSED and row.state != HomeState.CLOSED:
        row.closed_on = parse_date(text_set_aside(row, "closed_on"))
        row.state_before = text_set_aside(row, "state_before")
    elif values["state"] != HomeState.CLOSED and row.state == HomeState.CLOSED:
        set_aside(row, "closed_on", row.closed_on.isoformat() if row.closed_on else "")
        set_aside(row, "state_before", row.state_before)
        row.closed_on, row.state_before = None, ""


@dataclass(frozen=True)
class DatedChange:
    """From `on`, the column `heading` holds `after` instead of `before`."""

    on: date
    heading: str
    before: str
    after: str

    def __str__(self) -> str:
        return f"{format_day(self.on)}起，{self.heading}为{self.after}"


def list_dated_changes(entry: RegisterRow) -> list[DatedChange]:
    """Return the row's dated changes, the latest first."""
    paths = entry.register.dated_columns
    if not paths:
        return []
    row, _ = entry.owner(paths[0])
    by_column = {entry.owner(path)[1]: entry.register.column(path) for path in paths}
    later = {name: getattr(row, name) for name in by_column}
    changes = []
    for former in former_values_of(row).filter(column__in=by_column).reverse():
        column = by_column[former.column]
        before = parse_former(type(row), former.column, former.value)
        texts = (_describe(column, value) for value in (before, later[former.column]))
        changes.append(DatedChange(former.until, column.heading, *texts))
        later[former.column] = before
    return changes


def _describe(column: Column, value: object) -> str:
    if isinstance(value, bool):
        return "是" if value else "否"
    if value is None or value == "":
        return "（空）"
    return f"{column.label(value) or value}{column.unit}"
