"""Find the spare rows of a list in a Word table, and add more like them."""

from collections.abc import Iterator
from copy import deepcopy

from daibiao.text.documents.blanks import is_spare_row
from daibiao.text.documents.ooxml import Node, attribute, child
from daibiao.text.documents.reader_tables import cells_by_column

_MIN_ROWS_WITH_A_MIDDLE = 3
# Each of these has a name or a number that must not stand in the file twice.
_UNIQUE = ("{*}bookmarkStart", "{*}bookmarkEnd", "{*}permStart", "{*}permEnd", "{*}id")


def rows_for_list(first: Node, count: int) -> Iterator[dict[int, Node]]:
    """Yield the cells, by column, of `count` rows from the `first` spare one; add what lacks."""
    run = [first]
    for row in first.itersiblings("{*}tr"):
        if not is_spare_row([words_in(cell) for cell in row.iter("{*}tc")]):
            break
        run.append(row)
    # The last row may have the table's thick border, so it stays the last.
    has_middle = len(run) >= _MIN_ROWS_WITH_A_MIDDLE
    model = _as_model(run[-1 - has_middle])
    added = [deepcopy(model) for _ in range(count - len(run))]
    at = len(run) - has_middle
    for row in reversed(added):
        run[at - 1].addnext(row)
    rows = [*run[:at], *added, *run[at:]][:count]
    yield from cells_by_column(next(first.iterancestors("{*}tbl")), rows)


def words_in(cell: Node) -> str:
    return "".join(text.text or "" for text in cell.iter("{*}t"))


def is_covered(cell: Node) -> bool:
    """Whether the cell continues the merged one above it."""
    merge = child(cell, "tcPr", "vMerge")
    return merge is not None and attribute(merge, "val") != "restart"


def _as_model(row: Node) -> Node:
    model = deepcopy(row)
    for node in [*model.iter(*_UNIQUE)]:
        next(node.iterancestors()).remove(node)
    for node in model.iter("{*}tr", "{*}p"):
        for name in [key for key in node.attrib if str(key).endswith(("}paraId", "}textId"))]:
            del node.attrib[name]
    return model
