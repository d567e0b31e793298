"""The position of a table in its sheet."""

from dataclasses import dataclass
from typing import Any

from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.layouts.tables.row_kinds import are_signatures
from daibiao.office.importing.layouts.tables.titles import title_text

SAMPLE_ROWS = 400
MIN_ROWS = 1
MIN_CELLS = 3


@dataclass(frozen=True)
class TableRegion:
    """A table's place in its sheet: its title rows start at `above`; it ends before `end`."""

    sheet: Sheet
    header: TableHeader
    above: int
    end: int
    tab: str

    @property
    def title(self) -> str:
        return title_text(self.sheet.rows, self.above, self.header.row)

    @property
    def subtitle(self) -> str:
        """The row directly above the header, which is more specific than the title."""
        return title_text(self.sheet.rows, max(self.above, self.header.row - 1), self.header.row)

    @property
    def body(self) -> list[list[Any]]:
        """A sample of the rows, with signature rows emptied."""
        start = self.header.row + self.header.height
        rows = self.sheet.rows[start : min(self.end, self.header.row + SAMPLE_ROWS)]
        return [[] if are_signatures(row) else row for row in rows]

    @property
    def has_content(self) -> bool:
        """Whether the table holds so much that the user must be told if it is skipped."""
        filled = (sum(value not in ("", None) for value in row) for row in self.body)
        return sum(cells >= MIN_CELLS for cells in filled) >= MIN_ROWS
