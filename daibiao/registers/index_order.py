"""Reading rows in the order of an index until enough are found."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import connection, transaction


@contextmanager
def prefer_index_order() -> Iterator[None]:
    """Make PostgreSQL scan an index in order instead of sorting, within this block.

    Its planner does not know that a word is frequent, and would sort all matches in a million rows
    although the first few thousand hold enough.
    """
    if connection.vendor != "postgresql":
        yield
        return
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SET LOCAL enable_sort = off")
        yield
        cursor.execute("SET LOCAL enable_sort = on")
