"""Search attachments; each hit links to the row that owns it."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import cache

from daibiao.catalogue import REGISTERS
from daibiao.events.models import Event
from daibiao.files.models import Attachment
from daibiao.people.models import Mandate, Person
from daibiao.registers.register import Register
from daibiao.web.desk.search.hits import SHOWN, Hit, contains_all, kinds_of_event

Place = tuple[Register, int]  # a register and a row key


def search_attachments(keys: Sequence[int], terms: Sequence[str]) -> list[Hit]:
    """Return hits, newest first, except on rows whose title is masked."""
    files = Attachment.objects.filter(pk__in=keys).order_by("-pk")
    matching = [
        file for file in files if file.table in _row_resolvers() and contains_all(file, terms)
    ][:SHOWN]
    places: dict[tuple[str, int], Place] = {}
    for table in {file.table for file in matching}:
        rows = _row_resolvers()[table]({file.row for file in matching if file.table == table})
        places |= {(table, row): place for row, place in rows.items()}
    placed = [
        (file, *places[file.table, file.row])
        for file in matching
        if (file.table, file.row) in places
    ]
    return [
        Hit(title=str(file), note=f"{file.name} · {register.name}", slug=register.slug, row=row)
        for file, register, row in placed
    ]


@cache
def _row_resolvers() -> dict[str, Callable[[Iterable[int]], dict[int, Place]]]:
    """Return, by model label, a function from owner keys to the register rows that show them."""
    by_table = {
        register.model._meta.label: _direct_resolver(register)
        for register in REGISTERS
        if not _has_masked_title(register)
    }
    return by_table | {Event._meta.label: _resolve_events, Person._meta.label: _resolve_persons}


def _has_masked_title(register: Register) -> bool:
    return any(column.restricted for column in register.columns if column.field == register.title)


def _direct_resolver(register: Register) -> Callable[[Iterable[int]], dict[int, Place]]:
    return lambda rows: {row: (register, row) for row in rows}


def _resolve_events(rows: Iterable[int]) -> dict[int, Place]:
    kinds = kinds_of_event()
    places = {}
    for event in Event.objects.filter(pk__in=rows).select_related(*kinds):
        own = next((name for name in kinds if getattr(event, name, None) is not None), None)
        if own is not None:
            places[event.pk] = kinds[own], getattr(event, own).pk
    return places


def _resolve_persons(rows: Iterable[int]) -> dict[int, Place]:
    """Map each person to their newest mandate."""
    register = next(register for register in REGISTERS if register.model is Mandate)
    mandates = Mandate.objects.filter(person__in=rows).order_by("pk")
    return {mandate.person_id: (register, mandate.pk) for mandate in mandates}
