"""Build the rows of a printed form, each high enough for its text."""

from math import ceil

from daibiao.text.documents.printed_form import SIZE, FormCell, FormRow, cell_capacity, text_width

TEXT_SIZE = 12.0
UNDATED = "　　年　　月　　日"


def form_row(
    *cells: tuple[object, int], lines: int = 1, is_label: bool = False, size: float = TEXT_SIZE
) -> FormRow:
    """Return a form row of (text, width) cells, high enough for the longest text."""
    scale = size / SIZE
    needed = max(
        sum(
            ceil(text_width(part) * scale / cell_capacity(width, 1))
            for part in str(text).split("\n")
        )
        for text, width in cells
    )
    form_cells = tuple(FormCell(str(text), width, is_label, size) for text, width in cells)
    return FormRow(form_cells, max(lines, round(needed * scale * 1.15)))
