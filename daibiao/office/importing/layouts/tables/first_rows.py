"""Give the first rows of a table as text, for the web page on which a user maps columns."""

from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.parsing.cells import as_text

SHOWN_ROWS = 30
SHOWN_COLUMNS = 60
SHOWN_CHARS = 40


def top_of(sheet: Sheet, first: int = 0) -> list[list[str]]:
    rows = [row[:SHOWN_COLUMNS] for row in sheet.rows[first : first + SHOWN_ROWS]]
    return [[_display_text(value)[:SHOWN_CHARS] for value in row] for row in rows]


def _display_text(value: Any) -> str:
    """Return a cell's text as the sheet shows it: the stored 1.0 becomes 1."""
    if value is None:
        return ""
    return as_text(value) if isinstance(value, float) else str(value).strip()
