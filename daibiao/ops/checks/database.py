"""Run the database's integrity and foreign key checks."""

from __future__ import annotations

from collections.abc import Iterator

from django.db import IntegrityError, connection

from daibiao.ops.integrity import INTEGRITY_OK
from daibiao.ops.sentences import DAMAGED, one_line


def check_integrity() -> Iterator[str]:
    if damage := _first_integrity_error():
        yield f"{DAMAGED}（{damage}）"
        return
    try:
        connection.check_constraints()
    except IntegrityError as error:
        yield f"有的行指着已经没有的行（{error}）。请从备份恢复。"


def _first_integrity_error() -> str:
    """Return SQLite's first complaint, or ""."""
    if connection.vendor != "sqlite":
        return ""
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA integrity_check(1)")
        (answer,) = cursor.fetchone()
    return "" if answer == INTEGRITY_OK else one_line(answer)
