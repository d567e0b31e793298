"""Write into the rows of a Word table, and add more like them."""

from collections.abc import Iterator, Sequence
from copy import deepcopy
from itertools import count

from daibiao.text.documents.blanks import is_spare_row
from daibiao.text.documents.file_changes import AddedLine, ListRows, NotFillable
from daibiao.text.documents.ooxml import Node, attribute, child, value
from daibiao.text.documents.reader_tables import cells_by_column, is_frame
from daibiao.text.documents.word_runs import stop_numbering, writable_words, write_cell

_MIN_BANDS_WITH_A_MIDDLE = 3
# Each of these has a name or a number that must not stand in the file twice.
_UNIQUE = ("{*}bookmarkStart", "{*}bookmarkEnd", "{*}permStart", "{*}permEnd", "{*}id")
Band = list[Node]  # a row, and those below it that its merged cells cover wholly


def row_around(node: Node) -> Node | None:
    """Return the table row that holds the node, unless that table only positions text."""
    row = next(node.iterancestors("{*}tr"), None)
    return None if row is None or is_frame(table_of(row), with_blanks=True) else row


def table_of(row: Node) -> Node:
    return next(row.iterancestors("{*}tbl"))


def write_in_column(row: Node, column: int, words: str) -> None:
    """Write one cell of a row. Raises NotFillable if the row has no cell there."""
    (cells,) = cells_by_column(table_of(row), [row])
    if column not in cells:
        raise NotFillable
    write_cell(cells[column], words)


def write_list(first: Node, listed: ListRows) -> int:
    """Write the list from the `first` spare row on, and return how many such rows it has used.

    Each record takes a band. The table gets as many more as it lacks.
    """
    spare = [*_spare_bands(first)]
    for band in spare:
        _stop_serial_numbers(band[0])
        _let_grow(band[0])
    bands = _with_more_bands(spare, len(listed.rows))[: len(listed.rows)]
    rows = cells_by_column(table_of(first), [band[0] for band in bands])
    for number, (cells, texts) in enumerate(zip(rows, listed.rows, strict=True)):
        for column, text in enumerate(texts):
            cell = cells.get(column)
            if cell is not None and text != _words_in(cell).strip() and not _is_covered(cell):
                is_yellow = listed.is_highlighted(number, column)
                write_cell(cell, writable_words(text, is_highlighted=is_yellow))
    return sum(map(len, spare[: len(listed.rows)]))


def new_row_like(model: Node, line: AddedLine) -> Node:
    """Return a row like the model with the line's cells. Raises NotFillable if it has too few."""
    row, texts = _as_model(model), line.text.split("\t")
    model.addnext(row)  # its columns are those of its table
    (cells,) = cells_by_column(table_of(model), [row])
    if any(text.strip() and column not in cells for column, text in enumerate(texts)):
        raise NotFillable
    for column, cell in cells.items():
        text = "".join(texts[column : column + 1])
        if (merge := child(cell, "tcPr", "vMerge")) is not None:
            merge.attrib.clear()  # an empty cell continues the merged one above it
            if text.strip():
                next(merge.iterancestors()).remove(merge)
        write_cell(cell, writable_words(text, is_highlighted=line.is_highlighted(column)))
    return row


def renumber_shapes(root: Node) -> None:
    """Give each copied shape an id of its own; Word asks to repair a file where two share one."""
    shapes = [*root.iter("{*}docPr")]
    taken, seen = {shape.get("id") for shape in shapes}, set()
    free = (key for key in map(str, count(1)) if key not in taken)
    for shape in shapes:
        if shape.get("id") in seen:
            shape.set("id", next(free))
        seen.add(shape.get("id"))


def _spare_bands(first: Node) -> Iterator[Band]:
    band = [first]
    for row in first.itersiblings("{*}tr"):
        cells = [*row.iter("{*}tc")]
        if not is_spare_row([*map(_words_in, cells)]):
            break
        if all(map(_is_covered, cells)):
            band.append(row)
        else:
            yield band
            band = [row]
    yield band


def _with_more_bands(spare: Sequence[Band], wanted: int) -> list[Band]:
    # The last row may have the table's thick border, so it stays the last.
    has_middle = len(spare) >= _MIN_BANDS_WITH_A_MIDDLE
    model = [*map(_as_model, spare[-1 - has_middle])]
    added = [[*map(deepcopy, model)] for _ in range(wanted - len(spare))]
    at = len(spare) - has_middle
    for row in reversed([row for band in added for row in band]):
        spare[at - 1][-1].addnext(row)
    return [*spare[:at], *added, *spare[at:]]


def _stop_serial_numbers(row: Node) -> None:
    """The list writes its own serial numbers, and Word would put its automatic ones before them."""
    for paragraph in row.iter("{*}p"):
        if value(paragraph, "pPr", "numPr", "numId") not in {None, "0"}:
            stop_numbering(paragraph)


def _let_grow(row: Node) -> None:
    """A row of an exact height would cut a long text off."""
    for height in row.iterfind("{*}trPr/{*}trHeight"):
        for name in (key for key in height.attrib if str(key).endswith("}hRule")):
            height.set(name, "atLeast")


def _words_in(cell: Node) -> str:
    return "".join(text.text or "" for text in cell.iter("{*}t"))


def _is_covered(cell: Node) -> bool:
    """Return whether the cell continues the merged one above it."""
    merge = cell.find("{*}tcPr/{*}vMerge")
    return merge is not None and attribute(merge, "val") != "restart"


def _as_model(row: Node) -> Node:
    model = deepcopy(row)
    for node in [*model.iter(*_UNIQUE)]:
        next(node.iterancestors()).remove(node)
    for node in model.iter("{*}tr", "{*}p"):
        for name in [key for key in node.attrib if str(key).endswith(("}paraId", "}textId"))]:
            del node.attrib[name]
    return model
