"""New rows arranged by column, as bulk inserts and their log entries take them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from operator import itemgetter
from typing import Any

from django.db.models import Model


@dataclass(slots=True)
class NewRows:
    """`columns` maps each attribute name, except the key, to its values in all rows."""

    table: type[Model]
    columns: dict[str, Sequence[Any]]

    @classmethod
    def of(cls, rows: Sequence[Model]) -> NewRows:
        table = type(rows[0])
        names = own_columns(table)
        return cls(table, columns_of(rows, names))

    def __len__(self) -> int:
        return len(next(iter(self.columns.values())))


@cache
def own_columns(table: type[Model]) -> tuple[str, ...]:
    """Return the model's attribute names, without the primary key."""
    return tuple(field.attname for field in table._meta.concrete_fields if not field.primary_key)


def columns_of(rows: Sequence[Model], names: Sequence[str]) -> dict[str, Sequence[Any]]:
    """Return the rows' values by column; `names` must hold at least two."""
    values = zip(*map(itemgetter(*names), map(vars, rows)), strict=True)
    return dict(zip(names, values, strict=True))
