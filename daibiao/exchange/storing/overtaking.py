"""Whether somebody wrote, while an import was judged, what would have made it judge otherwise."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.db.models import Model

from daibiao.audit.queries import written_since
from daibiao.events.models import Event
from daibiao.exchange.drafting.keys import LOOKED_UP, identity_of, keys_in
from daibiao.exchange.storing.prepared import Prepared
from daibiao.households.kinds.households import Household
from daibiao.places.models import Township

# rows that are found by looking them up: what two new ones share when they may be the same
NAMES: dict[type[Model], str] = {Event: "held_on", Household: "head"}
AT_ONCE = 5000


class Overtaken(Exception):
    """Somebody wrote meanwhile what the import would have judged by."""


def demand_first(prepared: Prepared, township: Township, since: int) -> None:
    """Must stand in the transaction that writes. Raises Overtaken."""
    if is_overtaken(prepared, township, since):
        raise Overtaken


def is_overtaken(prepared: Prepared, township: Township, since: int) -> bool:
    """``since`` is the newest entry of the audit log when the import began to judge.

    A clerk who types in another book meanwhile disturbs nothing.
    """
    written: dict[type[Model], set[int]] = defaultdict(set)
    for label, rows in written_since(since, township.pk):
        table: type[Model] = apps.get_model(label)
        if identity_of(table) or table in LOOKED_UP:
            written[table].update(rows)
    return any(
        prepared.changes(table, rows) or _may_be_there(table, rows, prepared)
        for table, rows in written.items()
    )


def _may_be_there(table: type[Model], rows: set[int], prepared: Prepared) -> bool:
    """Whether one of the rows just written may be a fact that the import is about to add."""
    if table in LOOKED_UP:
        name = NAMES.get(table, "name")
        mine = {getattr(row, name) for row in prepared.added(table)}
        return any(value in mine for (value,) in _stored(table, rows, name))
    keys = prepared.marks(table)
    return any(
        key in keys for key, _ in keys_in(table, _stored(table, rows, "pk", *identity_of(table)))
    )


def _stored(table: type[Model], rows: set[int], *names: str) -> Iterator[tuple[Any, ...]]:
    keys = sorted(rows)
    for start in range(0, len(keys), AT_ONCE):
        stored = table._default_manager.filter(pk__in=keys[start : start + AT_ONCE])
        yield from stored.values_list(*names)
