"""Start a new row from a form, reusing a person who is already in the roster."""

from __future__ import annotations

from daibiao.entries.book_row import RegisterRow, build_unsaved_row
from daibiao.entries.cleaning import FieldError, ParsedForm
from daibiao.entries.known import TownLookups
from daibiao.people.models import Mandate
from daibiao.reading.known.people import People
from daibiao.registers.standing import Standing

PERSON_PREFIX = "person__"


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
    person = People(known.persons).same(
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
    entry.row.person = person
    return RegisterRow(entry.slug, entry.row, person, entry.township, entry.year)


def find_mandate_conflict(register_row: RegisterRow, typed: ParsedForm) -> FieldError | None:
    """Return an error if the person already holds an open mandate of that level, else None."""
    if register_row.slug != "deputies" or register_row.shared.pk is None:
        return None
    level = typed.values.get("level")
    mandates = Mandate.objects.filter(
        person=register_row.shared, level=level, ended_on=None, standing=Standing.CONFIRMED
    )
    if not mandates.exists():
        return None
    return FieldError(f"名册中已有{register_row.shared}的同级代表资格，不必再登记一次")
