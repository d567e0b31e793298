"""Detects writes made during an import's evaluation that could have changed its result."""

from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.db.models import Model

from daibiao.core.audit.queries import written_since
from daibiao.core.places.models import Township
from daibiao.office.importing.drafts.identity_keys import LOOKED_UP, identity_of, keys_in
from daibiao.office.importing.write.rows.pending_writes import PendingWrites
from daibiao.records.events.models import Event
from daibiao.records.households.models.households import Household

# for looked-up tables, the field that possible duplicates share (default: name)
MATCH_FIELDS: dict[type[Model], str] = {Event: "held_on", Household: "head"}
ROWS_PER_QUERY = 5000


class ConcurrentWrite(Exception):
    """Somebody saved a conflicting change while the import was being evaluated."""


def check_no_conflict(prepared: PendingWrites, township: Township, since: int) -> None:
    """Raise ConcurrentWrite if a write after audit entry `since` affects this import's rows.

    Call within the writing transaction.
    """
    if has_conflict(prepared, township, since):
        raise ConcurrentWrite


def has_conflict(prepared: PendingWrites, township: Township, since: int) -> bool:
    """Whether a write after the audit entry `since` touches this import's rows.

    Writes to unrelated records do not count.
    """
    written: dict[type[Model], set[int]] = defaultdict(set)
    for label, rows in written_since(since, township.pk):
        table: type[Model] = apps.get_model(label)
        if identity_of(table) or table in LOOKED_UP:
            written[table].update(rows)
    return any(
        prepared.changes(table, rows) or _may_duplicate(table, rows, prepared)
        for table, rows in written.items()
    )


def _may_duplicate(table: type[Model], rows: set[int], prepared: PendingWrites) -> bool:
    """Whether a row just written by somebody else may be a record that the import adds."""
    if table in LOOKED_UP:
        name = MATCH_FIELDS.get(table, "name")
        new_values = {getattr(row, name) for row in prepared.added(table)}
        return any(value in new_values for (value,) in _stored(table, rows, name))
    keys = prepared.marks(table)
    return any(
        key in keys for key, _ in keys_in(table, _stored(table, rows, "pk", *identity_of(table)))
    )


def _stored(table: type[Model], rows: set[int], *names: str) -> Iterator[tuple[Any, ...]]:
    keys = sorted(rows)
    for start in range(0, len(keys), ROWS_PER_QUERY):
        stored = table._default_manager.filter(pk__in=keys[start : start + ROWS_PER_QUERY])
        yield from stored.values_list(*names)
