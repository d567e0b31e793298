"""Find and move the cell references of a formula."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace

from daibiao.lib.cell_names import column_letter
from daibiao.lib.sheets.formulas import column_of

_SHEET = r"(?:'(?:[^']|'')+'|[\w.]+)!"
_CORNER = r"(\$?)([A-Z]{1,3})(\$?)(\d{1,7})"
# A quoted text is matched too, so that nothing inside it is taken for a reference.
_TOKEN = re.compile(
    rf'"(?:[^"]|"")*"|(?<![\w.$])(?P<sheet>{_SHEET})?'
    rf"(?P<cells>{_CORNER}(?::{_CORNER})?|\$\d{{1,7}}:\$\d{{1,7}})(?![\w(])"
)
_ONE_CORNER = re.compile(r"(?:(\$?)([A-Z]{1,3}))?(\$?)(\d+)")


@dataclass(frozen=True)
class RangeCorner:
    """One end of a range. `row` counts from 1 and `column` from 0; whole rows have no column."""

    row: int
    column: int | None
    is_row_fixed: bool = False
    is_column_fixed: bool = False

    def __str__(self) -> str:
        letters = "" if self.column is None else column_letter(self.column)
        return f"{'$' * self.is_column_fixed}{letters}{'$' * self.is_row_fixed}{self.row}"

    def copied(self, down: int, across: int) -> RangeCorner:
        """Return it as a copy of its formula has it, so many cells further on."""
        stays = self.column is None or self.is_column_fixed
        return replace(
            self,
            row=self.row if self.is_row_fixed else max(1, self.row + down),
            column=self.column if stays else max(0, (self.column or 0) + across),
        )


@dataclass(frozen=True)
class CellReference:
    """A cell or a range. `sheet` is empty for the formula's own sheet."""

    sheet: str
    corners: tuple[RangeCorner, ...]


def references_in(formula: str) -> Iterator[CellReference]:
    return (_reference(match) for match in _TOKEN.finditer(formula) if match["cells"])


def with_references(formula: str, move: Callable[[CellReference], tuple[RangeCorner, ...]]) -> str:
    """Return the formula with the corners that `move` gives for each reference."""

    def moved(match: re.Match[str]) -> str:
        if not match["cells"]:
            return match[0]
        return (match["sheet"] or "") + ":".join(map(str, move(_reference(match))))

    return _TOKEN.sub(moved, formula)


def copied_formula(formula: str, down: int, across: int = 0) -> str:
    """Return the formula as a spreadsheet copies it into another cell."""
    return with_references(
        formula, lambda found: tuple(corner.copied(down, across) for corner in found.corners)
    )


def _reference(match: re.Match[str]) -> CellReference:
    sheet = (match["sheet"] or "").removesuffix("!")
    corners = tuple(
        RangeCorner(
            int(row), column_of(letters) if letters else None, bool(fixed), bool(fixed_column)
        )
        for fixed_column, letters, fixed, row in _ONE_CORNER.findall(match["cells"])
    )
    return CellReference(sheet[1:-1].replace("''", "'") if sheet[:1] == "'" else sheet, corners)
