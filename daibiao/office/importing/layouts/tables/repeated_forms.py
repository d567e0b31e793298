"""Handle one form that is filled in many times, on separate sheets or stacked on one.

The text that all copies share is taken for the labels.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.sheets import Sheet

Position = tuple[int, int]  # row and column
MIN_SHEETS = 3
MIN_LABELS = 5
MAX_ROWS = 60
MIN_SHARED_LABEL_SHARE = 0.4
MIN_FORM_SHARE = 0.8
MIN_LINES = 3


def find_form_labels(sheets: Sequence[Sheet]) -> dict[str, frozenset[Position]]:
    """Return, by sheet name, the label positions of sheets that are copies of one form.

    The labels are the texts that all copies share.
    """
    cells = {
        sheet.name: dict(_texts(sheet))
        for sheet in sheets
        if not sheet.hidden and len(sheet.rows) <= MAX_ROWS
    }
    if len(cells) < MIN_SHEETS:
        return {}
    times = Counter(cell for texts in cells.values() for cell in texts.items())
    shared = {cell for cell, seen in times.items() if seen >= MIN_SHEETS}
    alike = {
        name: texts
        for name, texts in cells.items()
        if len(shared & texts.items()) >= max(MIN_LABELS, MIN_SHARED_LABEL_SHARE * len(texts))
    }
    printed = {cell for cell in shared if times[cell] >= MIN_FORM_SHARE * len(alike)}
    places = {place for place, _ in printed}
    labels = frozenset(_labels(places, alike.values()))
    label_cells = {cell for cell in printed if cell[0] in labels}
    forms = [name for name, texts in alike.items() if label_cells <= texts.items()]
    enough = len(forms) >= MIN_SHEETS and len(labels) >= MIN_LABELS
    # 村级站 may be filled in nearly everywhere: a heading stands in all of them
    headings = {cell[0] for cell in printed if all(cell in alike[name].items() for name in forms)}
    is_form = enough and _are_spread(labels) and not _has_table(headings)
    return dict.fromkeys(forms, labels) if is_form else {}


def find_stacked_form_labels(sheet: Sheet) -> frozenset[Position]:
    """Return the label positions in a sheet of stacked copies; empty for other sheets."""
    begins = _first_lines(sheet)
    if len(begins) < MIN_SHEETS or begins[1] - begins[0] < MIN_LINES:
        return frozenset()
    ends = [*begins[1:], len(sheet.rows)]
    parts = {str(a): Sheet(str(a), sheet.rows[a:b]) for a, b in zip(begins, ends, strict=True)}
    labels = find_form_labels([*parts.values()])
    if labels.keys() != parts.keys():
        return frozenset()
    return frozenset((int(a) + row, column) for a in labels for row, column in labels[a])


def _first_lines(sheet: Sheet) -> list[int]:
    """Return the rows that start with the sheet's first label, so begin a copy of the form."""
    lines = [
        (at, row[0])
        for at, row in enumerate(sheet.rows)
        if row and isinstance(row[0], str) and sum(cell not in ("", None) for cell in row) > 1
    ]
    first = next((cell for _, cell in lines if cell), "")
    return [at for at, cell in lines if first and cell == first]


def _has_table(printed: Collection[Position]) -> bool:
    """Whether three shared cells are adjacent in a row, as in a table's header.

    A form with a table in it is read part by part instead.
    """
    return any({(row, column + 1), (row, column + 2)} <= {*printed} for row, column in printed)


def _are_spread(labels: Collection[Position]) -> bool:
    """Whether the labels span several rows, unlike the header of monthly tables."""
    lines = Counter(row for row, _ in labels)
    return len(lines) >= MIN_LINES and max(lines.values()) * 2 <= len(labels)


def _texts(sheet: Sheet) -> Iterator[tuple[Position, str]]:
    for at, row in enumerate(sheet.rows):
        for column, cell in enumerate(row):
            if cell not in ("", None):
                yield (at, column), remove_spaces(str(cell))


def _labels(
    printed: Collection[Position], forms: Collection[dict[Position, str]]
) -> Iterator[Position]:
    """Yield the cells that all copies share, except the title and values that never vary."""
    filled = {place for texts in forms for place in texts} - {*printed}
    for at in sorted({row for row, _ in printed}):
        columns = sorted(column for row, column in printed if row == at)
        written = [column for row, column in filled if row == at]
        label = -1
        for column in columns:
            if label >= 0 and not any(label < other < column for other in written):
                label = -1  # the value of the label before it
                continue
            label = column
            if len(columns) > 1 or written:
                yield at, column
