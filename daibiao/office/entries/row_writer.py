"""Build a row from parsed form values, and write its derived values and related rows."""

from collections.abc import Collection, Iterable, Iterator
from datetime import date
from typing import Any

from django.db import connection
from django.db.models import DateField, Field, Model

from daibiao.core.people.models import HandlingUnit, Mandate, Person
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import delete, save, save_new
from daibiao.core.registers.author import Author
from daibiao.core.registers.child_rows import details_of, pair_parts
from daibiao.core.registers.derived_columns import FILLED
from daibiao.core.registers.registry import derived_columns_of
from daibiao.core.registers.related_rows import relink, save_if_changed
from daibiao.core.registers.removed_rows import DROP, find_removed, note_succeeded
from daibiao.core.registers.rules import Question, require_confirmation
from daibiao.core.registers.standing import Row, Standing
from daibiao.lib.date_ranges import Month, is_year_only
from daibiao.lib.date_text import format_day
from daibiao.lib.more_than import MoreThan
from daibiao.office.entries.form_fields import FormField, get_form_fields
from daibiao.office.entries.form_parser import FieldError, ParsedForm
from daibiao.office.entries.general_register import event_kind_of, home_at_place
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.register_row import RegisterRow, build_unsaved_row
from daibiao.office.parsing.lookups.people import DeputyLookup
from daibiao.office.parsing.values import as_month_only, as_text, converter, last_of
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.numbering import check_number_is_free, next_number

PERSON_PREFIX = "person__"


# Setting parsed form values on a row, with the values derived from them.


def own_form_fields(entry: RegisterRow, values: dict[str, Any]) -> list[FormField]:
    """The blanks among the values whose value a single field of the row holds."""
    return [b for b in get_form_fields(entry.slug) if b.name in values and not b.together]


def fill_row(entry: RegisterRow, values: dict[str, Any], known: TownLookups) -> None:
    """Put the values that are fields on the row and on the row it shares; nothing is written."""
    venue = (entry.shared.place, entry.shared.home_id) if isinstance(entry.shared, Event) else None
    for form_field in own_form_fields(entry, values):
        owner, name = entry.owner(form_field.name)
        field = owner._meta.get_field(name)
        if isinstance(field, Field) and not field.many_to_many:
            _set_field(entry, owner, field, values[form_field.name])
    if entry.register.joined_fields:
        for name in entry.register.joined_fields.field_names:
            if name in values and name in {field.name for field in entry.row._meta.concrete_fields}:
                setattr(entry.row, name, "、".join(str(value) for value in values[name] or ()))
    if known.picked_household and hasattr(entry.row, "household_id"):
        entry.row.household = known.picked_household
    if entry.register.link_related:
        entry.register.link_related(entry.row, known)
    if entry.register.auto_numbered:
        _assign_number(entry, is_typed=bool(values.get("number")))
    if venue:
        _fill_event(entry, values)
        _follow_place(entry.shared, *venue, known)


def _set_field(entry: RegisterRow, owner: Any, field: Any, value: Any) -> None:
    if field.is_relation:
        setattr(owner, field.name, value)
        return
    setattr(owner, field.name, convert_value(field, value))
    if not isinstance(field, DateField):
        return
    is_own_day = entry.register.day.endswith(field.name)
    if isinstance(owner, Row):
        if isinstance(value, Month) and not (is_own_day and hasattr(owner, "month_only")):
            setattr(owner, field.name, as_month_only(value, field.name))
        vars(owner).update(owner.precision_marks())
    if is_own_day:
        _set_date_extent(entry, owner, value)


def convert_value(field: Any, value: Any) -> Any:
    if value is None:
        return None if field.null else field.get_default()
    return converter(field)(value)


def _set_date_extent(entry: RegisterRow, owner: Any, value: Any) -> None:
    names = {field.name for field in owner._meta.concrete_fields}
    if "month_only" in names:
        owner.month_only = isinstance(value, Month) or is_year_only(value)
    if "ended_on" in names and owner is entry.shared:
        owner.ended_on = last_of(value)


def write_parts(entry: RegisterRow, values: dict[str, Any], by: Author) -> None:
    """Save the row's related lists: linked persons, topics, resolutions, measures."""
    for form_field in own_form_fields(entry, values):
        owner, name = entry.owner(form_field.name)
        field = owner._meta.get_field(name)
        if field.many_to_many:
            linked = values[form_field.name] or ()
            if name == "companions":  # who leads a visit is not counted again
                linked = [person for person in linked if person != owner.deputy]
            relink(owner, name, linked, entry.township.pk, by)
        elif field.one_to_many:
            _replace_parts(entry, owner, name, values[form_field.name] or (), by)


def _replace_parts(
    entry: RegisterRow, owner: Any, name: str, texts: Iterable[str], by: Author
) -> None:
    """Correct the list's lines in place; a line that is written again gets its noted days back.

    Raises ConfirmationNeeded before a noted day goes or returns.
    """
    stored, town = list(getattr(owner, name).order_by("pk")), entry.township.pk
    make, link = dict(entry.register.child_parsers)[name], owner._meta.get_field(name).field.name
    wanted = [make(as_text(text)) for text in texts]
    returning = _find_returning_lines(owner, name, stored, wanted, town)
    sources = pair_parts(stored, wanted, settled=returning.keys())
    gone = [part for part in stored if part not in sources]
    require_confirmation(_ask_about_days(name, gone, returning.values()), by)
    for former in returning.values():
        note_succeeded(former, town, by)
    kept: list[Model] = []
    for place, (part, old) in enumerate(zip(wanted, sources, strict=True)):
        setattr(part, link, owner)
        vars(part).update(details_of(source) if (source := old or returning.get(place)) else {})
        # Keys give the order, so the lines after a new or a moved one are written anew.
        if old and len(kept) == place and (not kept or kept[-1].pk < old.pk):
            part.pk, part._state.adding = old.pk, False
            kept.append(part)
            save_if_changed(part, town, by)
    delete(rows=gone, township=town, by=by, verb=DROP)
    delete(rows=[part for part in stored if part not in (*kept, *gone)], township=town, by=by)
    save_new(rows=wanted[len(kept) :], township=town, by=by)


def _find_returning_lines(
    owner: Any, name: str, stored: list[Model], wanted: list[Model], township: int
) -> dict[int, Model]:
    """Return by place in `wanted` the deleted lines with noted days that are written again."""
    new = {str(part): place for place, part in enumerate(wanted)}
    for part in stored:
        new.pop(str(part), None)
    relation = owner._meta.get_field(name)
    if not new:
        return {}
    link = {relation.field.attname: owner.pk}
    last = {
        str(one.row): one.row
        for one in find_removed(relation.related_model, township, DROP, **link)
    }
    return {new[text]: line for text, line in last.items() if text in new and details_of(line)}


def _ask_about_days(name: str, gone: list[Model], returning: Iterable[Model]) -> Iterator[Question]:
    for part in filter(details_of, gone):
        message = (
            f"“{part}”将被删去，连同{_describe_days(part)}。只是改写这一行的，请不要同时增减行数"
        )
        yield Question("line_removed", message, name)
    for part in returning:
        message = f"“{part}”删去以前记有{_describe_days(part)}，保存后一并恢复"
        yield Question("line_returns", message, name)


def _describe_days(part: Model) -> str:
    return "、".join(
        f"{field.verbose_name}{format_day(day)}"
        for field in part._meta.concrete_fields
        if isinstance(day := vars(part)[field.attname], date)
    )


def write_new_names(entry: RegisterRow, by: Author) -> None:
    """Save any handling unit or person that the row names for the first time."""
    for field in entry.row._meta.concrete_fields:
        if field.related_model in {HandlingUnit, Person}:
            named = getattr(entry.row, field.name)
            if named is not None and named.pk is None and named is not entry.shared:
                save(row=named, township=entry.township.pk, by=by)
                setattr(entry.row, field.name, named)


def write_own(entry: RegisterRow, typed: Collection[str], by: Author) -> None:
    """Save the shared row and then the row that points to it."""
    row = entry.row
    if entry.shared is not None:
        save_if_changed(entry.shared, entry.township.pk, by)
        # Saving an event may change the row: its leaves are withdrawn, or its category follows.
        names = [one.name for one in derived_columns_of(type(row))]
        names += [name for name, _ in entry.register.attendance_fields]
        if row.pk and names:
            row.refresh_from_db(fields=[FILLED, *(name for name in names if name not in typed)])
    save_if_changed(row, entry.township.pk, by)


def _fill_event(entry: RegisterRow, values: dict[str, Any]) -> None:
    """Derive the event's title and kind, as an import does."""
    register, event = entry.register, entry.shared
    if register.default_title:
        event.title = register.default_title(lambda path: getattr(*entry.owner(path), None))
    if entry.row.pk is None:
        event.kind = event_kind_of(entry)  # so that it need not be moved as soon as it is saved
    if register.head_count_field in values:
        count = values[register.head_count_field]
        event.more_than = int(count) if isinstance(count, MoreThan) else None
        setattr(entry.row, register.head_count_field, event.more_than or count)


def _follow_place(event: Event, place: str, home: int | None, known: TownLookups) -> None:
    """Give the event the home that its new place names; `place` and `home` are the former ones.

    A home that was picked with it stays, and a reception's is always picked.
    """
    if event.place != place and event.home_id == home and event.kind != EventKind.RECEPTION:
        event.home = home_at_place(event.place, known)


def _assign_number(entry: RegisterRow, *, is_typed: bool) -> None:
    """Give a new, unnumbered document the next number, unless it is a draft.

    Raises ValidationError if a suggestion's typed number is taken.
    """
    row = entry.row
    if row.pk is None and not row.number and row.received_on and row.standing != Standing.PLANNED:
        row.number = next_number(type(row), entry.township, row.received_on)
    elif row.number and connection.in_atomic_block:
        # Two clerks who type the same number take turns, so that the second learns of it.
        Township.objects.select_for_update(no_key=True).get(pk=entry.township.pk)
    if is_typed and isinstance(row, Suggestion):
        check_number_is_free(row)


# New rows; a person who is already in the roster is reused.


def build_new_row(slug: str, typed: ParsedForm, known: TownLookups) -> RegisterRow:
    """Return an unsaved row for the form's values."""
    entry = build_unsaved_row(slug, known.township, known.year)
    return _reuse_person(entry, typed, known) if slug == "deputies" else entry


def _reuse_person(entry: RegisterRow, typed: ParsedForm, known: TownLookups) -> RegisterRow:
    """Link the row to the matching person, if any: a second seat is only another mandate."""
    details = {
        n.removeprefix(PERSON_PREFIX): v
        for n, v in typed.values.items()
        if n.startswith(PERSON_PREFIX)
    }
    person = DeputyLookup(known.persons).same(
        details.get("name") or "",
        details.get("village"),
        details.get("phone") or "",
        details.get("id_number") or "",
    )
    if person is None:
        return entry
    for name in list(typed.values):
        if name.startswith(PERSON_PREFIX) and typed.values[name] is None:
            typed.values.pop(name)  # an empty field keeps the stored value
    is_identified = any(details.get(name) for name in ("phone", "id_number"))
    if not is_identified and (seats := _describe_seats(person)):
        message = (
            f"名册里已有{seats}{person}，登记后是同一个人兼任。"
            "不是同一个人的，请核对姓名，或填上所在村、电话"
        )
        typed.questions += (Question("joins_person", message, "person__name"),)
    entry.row.person = person
    return RegisterRow(entry.slug, entry.row, person, entry.township, entry.year)


def _describe_seats(person: Person, but: int = 0) -> str:
    seats = Mandate.objects.counted().filter(person=person, ended_on=None).exclude(pk=but)
    return "、".join(f"{seat.get_level_display()}代表" for seat in seats)


def ask_about_renaming(entry: RegisterRow, values: dict[str, Any]) -> list[Question]:
    """Return a question if a new name would also be that of the person's other seats."""
    if entry.slug != "deputies" or entry.row.pk is None or "person__name" not in values:
        return []
    seats = _describe_seats(entry.shared, but=entry.row.pk)
    message = (
        f"{entry.shared}还是{seats}，那一条和名下的记录都会改名。"
        "如果是两个人，请在后登记的那一条点“更多 › 不是同一个人”"
    )
    return [Question("renames_person", message, "person__name")] if seats else []


def find_mandate_conflict(register_row: RegisterRow, typed: ParsedForm) -> FieldError | None:
    """Return an error if the person already holds an open mandate of that level, else None."""
    if register_row.slug != "deputies" or register_row.shared.pk is None:
        return None
    level = typed.values.get("level")
    mandates = Mandate.objects.counted().filter(
        person=register_row.shared, level=level, ended_on=None
    )
    if not mandates.exists():
        return None
    return FieldError(f"名册中已有{register_row.shared}的同级代表资格，不必再登记一次")
