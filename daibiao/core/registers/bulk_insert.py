"""Insert many rows of one model in a quarter of the time of `bulk_create`."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from operator import itemgetter
from typing import Any

from django.db import connections, router
from django.db.models import (
    BooleanField,
    CharField,
    DateField,
    Field,
    ForeignKey,
    IntegerField,
    JSONField,
    Model,
    TextField,
)

from daibiao.core.registers.newrows import NewRows
from daibiao.core.registers.number_sealing import mask_columns
from daibiao.core.registers.sealed import SEALED

Column = Sequence[Any]  # the values of one column, row by row
Prepare = Callable[[Column], Column]
MIN_ROWS_TO_INLINE = 100
# Only text of these characters may be inlined in a statement.
SAFE_LITERAL = re.compile(r"[A-Za-z_.{}]*")
UNCONVERTED_FIELDS = (BooleanField, CharField, ForeignKey, IntegerField, TextField)


def insert(rows: Sequence[Model]) -> None:
    """Insert the rows and set their keys, without validation. Call it in a transaction."""
    if not rows:
        return
    table = type(rows[0])
    alias, key = router.db_for_write(table), table._meta.pk.attname
    stamps = timestamp_fields(table)
    for row, number in zip(rows, _allocate_keys(alias, table, len(rows)), strict=True):
        attributes = vars(row)
        attributes[key], state = number, attributes["_state"]
        state.adding, state.db = False, alias
        for field in stamps:
            field.pre_save(row, add=True)
    names = [key, *(field.attname for field in _own(table))]
    _store(table, names, [*zip(*values_in(rows, names), strict=True)])


def append(table: type[Model], names: Sequence[str], values: Iterable[Sequence[Any]]) -> None:
    """Insert rows of values for the columns `names`; the database assigns omitted keys."""
    if columns := [*zip(*values, strict=True)]:
        store(table, names, columns)


def store(table: type[Model], names: Sequence[str], given: Sequence[Column]) -> None:
    """Insert rows from one sequence of values for each of `names`, with numbers masked."""
    masked, _ = mask_columns(NewRows(table, dict(zip(names, given, strict=True))))
    _store(table, names, [*masked.columns.values()])


def _store(table: type[Model], names: Sequence[str], given: Sequence[Column]) -> None:
    alias = router.db_for_write(table)
    into, prepared = _prepare_statement(table, alias, tuple(names))
    columns = [*given]
    for index, prepare in prepared:
        columns[index] = prepare(columns[index])
    # `executemany` needs at least one placeholder
    constants = [None, *map(_constant_literal, columns[1:])]
    placeholders = ", ".join("%s" if literal is None else literal for literal in constants)
    varying = [
        column for column, literal in zip(columns, constants, strict=True) if literal is None
    ]
    with connections[alias].cursor() as cursor:
        cursor.executemany(f"{into} VALUES ({placeholders})", [*zip(*varying, strict=True)])


def _constant_literal(column: Column) -> str | None:
    """Return the SQL literal of a long column that holds one value throughout, or None.

    Half of an opinion's columns are constant, and inlining them saves a quarter of the time.
    """
    value = column[0]
    if (
        len(column) < MIN_ROWS_TO_INLINE
        or column[-1] != value
        or column.count(value) != len(column)
    ):
        return None
    if value is None or isinstance(value, bool):
        return {None: "NULL", True: "TRUE", False: "FALSE"}[value]
    if type(value) is int:
        return str(value)
    return f"'{value}'" if isinstance(value, str) and SAFE_LITERAL.fullmatch(value) else None


def values_in(rows: Iterable[Model], names: Sequence[str]) -> Iterable[tuple[Any, ...]]:
    """The values of each row, by the names of its columns."""
    return map(itemgetter(*names), map(vars, rows))


def _own(table: type[Model]) -> list[Field[Any, Any]]:
    return [field for field in table._meta.concrete_fields if not field.primary_key]


def timestamp_fields(table: type[Model]) -> list[Field[Any, Any]]:
    """Return the model's `auto_now` and `auto_now_add` fields."""
    stamping = ("auto_now", "auto_now_add")
    return [f for f in _own(table) if any(getattr(f, name, False) for name in stamping)]


def _allocate_keys(alias: str, table: type[Model], number: int) -> range | list[int]:
    """Return the next `number` primary keys from the table's sequence."""
    connection = connections[alias]
    name, key = table._meta.db_table, table._meta.pk.column
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            cursor.execute("SELECT seq FROM sqlite_sequence WHERE name = %s", [name])
            counter = cursor.fetchone()
            last = int(counter[0]) if counter else 0
            return range(last + 1, last + 1 + number)
        cursor.execute(
            "SELECT nextval(pg_get_serial_sequence(%s, %s)) FROM generate_series(1, %s)",
            [connection.ops.quote_name(name), key, number],
        )
        return [int(row[0]) for row in cursor.fetchall()]


@lru_cache(maxsize=256)
def _prepare_statement(
    table: type[Model], alias: str, names: tuple[str, ...]
) -> tuple[str, tuple[tuple[int, Prepare], ...]]:
    """Return the INSERT statement up to VALUES, and a converter for each column that needs one."""
    connection = connections[alias]
    by_name = {field.attname: field for field in table._meta.concrete_fields}
    fields = [by_name[name] for name in names]
    quote = connection.ops.quote_name
    columns = ", ".join(quote(str(field.column)) for field in fields)
    return f"INSERT INTO {quote(table._meta.db_table)} ({columns})", tuple(
        (index, _preparer(field, alias))
        for index, field in enumerate(fields)
        if field.primary_key is False
        and (isinstance(field, SEALED) or not isinstance(field, UNCONVERTED_FIELDS))
    )


def _preparer(field: Field[Any, Any], alias: str) -> Prepare:
    if type(field) is DateField and connections[alias].vendor == "sqlite":
        return _format_dates

    def stored_value(value: Any) -> Any:
        return None if value is None else field.get_db_prep_save(value, connections[alias])

    if isinstance(field, JSONField):
        empty = stored_value({})  # the commonest value, so encode it once
        return lambda column: [empty if value == {} else stored_value(value) for value in column]
    return lambda column: [*map(stored_value, column)]


def _format_dates(column: Column) -> Column:
    """Return the dates as ISO text, formatting each distinct date once."""
    texts = {day: None if day is None else str(day) for day in set(column)}
    return [*map(texts.__getitem__, column)]
