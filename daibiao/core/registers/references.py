"""Check that a row's foreign keys point at existing rows of its own township."""

from collections.abc import Sequence
from itertools import compress, repeat
from operator import is_, itemgetter
from typing import Any

from django.core.exceptions import ValidationError
from django.db import connections, models, router

BATCH_SIZE = 500


def foreign_keys_of(table: type[models.Model]) -> list[models.ForeignKey[Any, Any]]:
    return [field for field in table._meta.concrete_fields if isinstance(field, models.ForeignKey)]


def fill_foreign_keys(rows: Sequence[models.Model]) -> None:
    """Fill in the keys of related objects that were saved after they were assigned."""
    links = foreign_keys_of(type(rows[0]))
    for link, keys in zip(links, _keys_of(rows, links), strict=True):
        if None not in keys:
            continue
        column, key = link.attname, link.target_field.attname
        for row in compress(rows, map(is_, keys, repeat(None))):
            if (linked := link.get_cached_value(row, None)) is not None:
                vars(row)[column] = getattr(linked, key)


def validate_references(rows: Sequence[models.Model], township: int) -> None:
    """Raise ValidationError if a related row is missing or belongs to another township.

    Costs one query for each foreign key and 500 distinct related rows.
    """
    links = foreign_keys_of(type(rows[0]))
    for field, column in zip(links, _keys_of(rows, links), strict=True):
        keys = set(column)
        if None in keys and not field.null:
            raise ValidationError({field.name: f"{field.verbose_name}不能为空"})
        linked = sorted(keys - {None})
        townships = _townships_of(field.related_model, linked)
        if len(townships) < len(linked):
            raise ValidationError({field.name: f"{field.verbose_name}没有登记过，请先登记"})
        if not set(townships.values()) <= {None, township}:
            raise ValidationError({field.name: f"{field.verbose_name}属于另一个乡镇"})


def _keys_of(
    rows: Sequence[models.Model], links: Sequence[models.ForeignKey[Any, Any]]
) -> list[tuple[Any, ...]]:
    """Return, for each foreign key, its values in all rows."""
    names = [link.attname for link in links]
    return [tuple(map(itemgetter(name), map(vars, rows))) for name in names]


def _townships_of(table: Any, keys: Sequence[int]) -> dict[int, int | None]:
    """Return each row's township by primary key; None if the model has no township."""
    if not keys:
        return {}
    has_township = any(field.attname == "township_id" for field in table._meta.concrete_fields)
    connection = connections[router.db_for_write(table)]
    key, name = map(connection.ops.quote_name, (table._meta.pk.column, table._meta.db_table))
    townships: dict[int, int | None] = {}
    with connection.cursor() as cursor:
        # Raw SQL, because this runs for every foreign key in every chunk of an import.
        for start in range(0, len(keys), BATCH_SIZE):
            batch = keys[start : start + BATCH_SIZE]
            placeholders = ", ".join(["%s"] * len(batch))
            column = "township_id" if has_township else "NULL"
            sql = f"SELECT {key}, {column} FROM {name} WHERE {key} IN "  # noqa: S608 - our own names
            cursor.execute(f"{sql}({placeholders})", batch)
            townships |= dict(cursor.fetchall())
    return townships
