"""Read cells from the rows of a sheet, which may end before the last column."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any


def cell_at(row: Sequence[Any], index: int) -> Any:
    """Return the cell, or "" past the end of the row. A negative index counts from the end."""
    return row[index] if index < len(row) else ""
