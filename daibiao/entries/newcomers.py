"""Start a new row from a form, reusing a person who is already in the roster."""

from __future__ import annotations

from daibiao.entries.book_row import BookRow, fresh
from daibiao.entries.cleaning import Typed, Wrong
from daibiao.entries.known import Known
from daibiao.people.models import Mandate
from daibiao.reading.known.people import People
from daibiao.registers.standing import Standing

PERSON_PREFIX = "person__"


def begun(slug: str, typed: Typed, known: Known) -> BookRow:
    """Return an unsaved row for the form's values."""
    entry = fresh(slug, known.township, known.year)
    return _reuse_person(entry, typed, known) if slug == "deputies" else entry


def _reuse_person(entry: BookRow, typed: Typed, known: Known) -> BookRow:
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
    return BookRow(entry.slug, entry.row, person, entry.township, entry.year)


def seat_is_taken(book_row: BookRow, typed: Typed) -> Wrong | None:
    """Return an error if the person already holds an open mandate of that level, else None."""
    if book_row.slug != "deputies" or book_row.shared.pk is None:
        return None
    level = typed.values.get("level")
    mandates = Mandate.objects.filter(
        person=book_row.shared, level=level, ended_on=None, standing=Standing.CONFIRMED
    )
    if not mandates.exists():
        return None
    return Wrong(f"名册中已有{book_row.shared}的同级代表资格，不必再登记一次")
