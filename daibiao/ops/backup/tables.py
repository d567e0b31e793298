"""Dump and load all tables in a database-independent format."""

import base64
import json
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime, time
from decimal import Decimal
from itertools import islice
from pathlib import Path
from typing import Any
from uuid import UUID

from django.apps import apps
from django.apps.registry import Apps
from django.db import DEFAULT_DB_ALIAS, connection, connections
from django.db.models import Field, Max, Model

from daibiao.core.audit.queries import newest_digest
from daibiao.core.registers.resealing import as_stored
from daibiao.core.registers.sealed import SEALED, SealedText

# After a restore users log in again, and the server requeues unfinished imports when it starts.
EXCLUDED_TABLES = frozenset({"django_session", "django_tasks_database_dbtaskresult"})
# Loading masks the numbers in texts, unless this table already says that they are public.
FIRST_TABLE = "registers_publicnumber"
BATCH_SIZE = 500

Table = type[Model]


def all_models(state: Apps = apps) -> list[Table]:
    """Return all models and link tables in the order of loading. `state` may be historical."""
    known = {
        model._meta.db_table: model
        for model in state.get_models(include_auto_created=True)
        if model._meta.managed and not model._meta.proxy
    }
    names = sorted(known.keys() - EXCLUDED_TABLES, key=lambda name: (name != FIRST_TABLE, name))
    return [known[name] for name in names]


def write_stamp() -> str:
    """Return a cheap value that changes with every write, also one that is not in the audit log."""
    if connection.vendor == "sqlite":
        files = (Path(f"{connection.settings_dict['NAME']}{end}") for end in ("", "-wal"))
        written = [file.stat().st_mtime_ns for file in files if file.exists()]
    else:
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_snapshot_xmax(pg_current_snapshot())::text")
            written = cursor.fetchone()
    return f"{newest_digest()} {written}"


def columns_of(table: Table) -> list[Field[Any, Any]]:
    return list(table._meta.concrete_fields)


def dump_rows(table: Table) -> Iterator[bytes]:
    """One JSON list per row; the first line names the columns. What is sealed stays sealed."""
    fields = columns_of(table)
    yield _line([field.column for field in fields])
    selected = [
        as_stored(field) if isinstance(field, SEALED) else field.attname for field in fields
    ]
    rows = table._default_manager.order_by("pk").values_list(*selected)
    for row in rows.iterator(chunk_size=2000):
        yield _line(row)


def _json_default(value: Any) -> str:
    if isinstance(value, datetime | date | time):
        return value.isoformat()
    if isinstance(value, Decimal | UUID):
        return str(value)
    if isinstance(value, bytes | memoryview):
        return base64.b64encode(bytes(value)).decode()
    raise TypeError(type(value).__name__)


_encode_json = json.JSONEncoder(
    ensure_ascii=False, separators=(",", ":"), default=_json_default
).encode


def _line(values: Sequence[Any]) -> bytes:
    return _encode_json(values).encode() + b"\n"


def load(table: Table, lines: Iterable[bytes]) -> int:
    """Write the rows as they were, keys and times included; return how many.

    Raises ValueError, KeyError or ValidationError where the lines are not of this table.
    """
    stream = iter(lines)
    names = json.loads(next(stream))
    by_column = {field.column: field for field in columns_of(table)}
    fields = [by_column[name] for name in names]
    # Plain SQL, because `bulk_create` would replace the automatic timestamps with the present time.
    quote = connection.ops.quote_name
    columns, marks = ", ".join(map(quote, names)), ", ".join("%s" for _ in names)
    insert = f"INSERT INTO {quote(table._meta.db_table)} ({columns}) VALUES ({marks})"  # noqa: S608 - names of our own
    written = 0
    while chunk := list(islice(stream, BATCH_SIZE)):
        rows = [_prepare_row(table, fields, json.loads(line)) for line in chunk]
        with connection.cursor() as cursor:
            cursor.executemany(insert, rows)
        written += len(rows)
    return written


def _prepare_row(
    table: Table, fields: Sequence[Field[Any, Any]], values: Sequence[Any]
) -> list[Any]:
    """Turn the JSON values of a row into the parameters of its INSERT."""
    if len(values) != len(fields):
        raise ValueError(table._meta.db_table)
    database = connections[DEFAULT_DB_ALIAS]  # the proxy would look it up for every attribute
    return [
        field.get_db_prep_save(_decode_value(field, value), database)
        for field, value in zip(fields, values, strict=True)
    ]


def _decode_value(field: Field[Any, Any], value: Any) -> Any:
    if value is None or isinstance(field, SealedText) or field.get_internal_type() == "JSONField":
        return value
    if field.get_internal_type() == "BinaryField":
        return base64.b64decode(value)
    return field.to_python(value)


def delete_all_rows(all_tables: Iterable[Table]) -> None:
    """Delete the rows that migrations seeded; the backup has its own."""
    with connection.cursor() as cursor:
        for table in all_tables:
            cursor.execute(f"DELETE FROM {connection.ops.quote_name(table._meta.db_table)}")  # noqa: S608 - a name of our own


def reset_sequences(all_tables: Iterable[Table]) -> None:
    """Advance each sequence past the restored primary keys."""
    if connection.vendor != "postgresql":
        return  # SQLite raises its counters with every insert
    with connection.cursor() as cursor:
        for table in all_tables:
            if (key := table._meta.auto_field) is None:
                continue
            # Two statements: Citus would send `setval(…) FROM table` to the worker that holds the
            # table, but the sequence is the coordinator's.
            highest = table._default_manager.aggregate(highest=Max("pk"))["highest"]
            name = connection.ops.quote_name(table._meta.db_table)
            cursor.execute(
                "SELECT setval(pg_get_serial_sequence(%s, %s), %s, %s)",
                [name, key.column, highest or 1, highest is not None],
            )
