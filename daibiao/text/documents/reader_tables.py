"""The rows of a Word table as lines in which every value stands in its own column."""

from collections.abc import Callable, Iterable, Iterator, Sequence

from daibiao.text.documents.blanks import BLANK, Source, find_blank_cells
from daibiao.text.documents.ooxml import Node, attribute, child, children, local_name, value
from daibiao.text.documents.paper import Join
from daibiao.text.documents.reader_insets import INSET_MARK, InsetCollector, WordLine
from daibiao.text.documents.reader_runs import HIDDEN

MAX_COLUMNS = 64  # Word has no more
MIN_COLUMN_TWIPS = 170  # three millimetres
MIN_BODY_PARAGRAPHS = 3
MAX_HEADING_CHARS = 30
_WRAPPER_TAGS = {"sdt", "sdtContent", "customXml"}
Span = tuple[Node, int, int]


def rows(
    table: Node, collector: InsetCollector, lines: Callable[[Node], Iterator[str]]
) -> Iterator[str]:
    """One line a row, cells set apart by tabs; lines within a cell are joined.

    A merged cell has its words in its first place, and a mark in each other that it covers.
    """
    all_rows = {row: [*_cell_spans(row)] for row in _unwrapped_children(table, "tr")}
    columns = _columns(table, all_rows.values())
    shown: list[Node] = []
    grid: list[list[str | None]] = []
    empty: dict[tuple[int, int], Source] = {}
    for row, spans in all_rows.items():
        if child(row, "trPr", "hidden") is not None:
            collector.leave_out(row, HIDDEN)
            continue
        cells: list[str | None] = []
        for cell, start, end in spans:
            cells += [""] * (columns[start] - len(cells))
            words = _words_of_cell(cell, [*filter(None, lines(cell))], collector)
            join, place = None if words.strip() else _join_of(cell), (len(grid), len(cells))
            if join:
                words = collector.add_inset(join)
            elif not words.strip():
                empty[place] = Source(next(cell.iter("{*}p"), None), "", is_blank=True)
                collector.sources.append(empty[place])
            cells.append(None if join is Join.LEFT else words)
            for _ in range(len(cells), columns[end]):
                collector.add_inset(Join.LEFT)
                cells.append(None)
        shown.append(row)
        grid.append(cells)
    if collector.with_blanks:
        for number, column in [*find_blank_cells(grid)]:
            if source := empty.get((number, column)):
                grid[number][column] = source.text = BLANK
    for row, cells in zip(shown, grid, strict=True):
        line = "\t".join(INSET_MARK if cell is None else cell for cell in cells).rstrip("\t")
        # its tab keeps a row in the table though only its first cell is filled
        has_cells = cells[1:] and (line or collector.with_blanks)
        for words in (f"{line}\t" if has_cells and "\t" not in line else line).split("\n"):
            yield WordLine(words, next(row.iter("{*}p"), None))


def _words_of_cell(cell: Node, lines: Sequence[str], collector: InsetCollector) -> str:
    """To be filled, a table inside a cell keeps its rows, as lines below the outer row's."""
    if collector.with_blanks and child(cell, "tbl") is not None and "\t" in "".join(lines):
        return "\n" + "\n".join(lines) + "\n"
    return " ".join(lines).replace("\t", " ")


def cells_by_column(table: Node, wanted: Sequence[Node]) -> Iterator[dict[int, Node]]:
    """Yield the cells of some rows, each by the column in which `rows` puts its words."""
    spans = {row: [*_cell_spans(row)] for row in _unwrapped_children(table, "tr")}
    columns = _columns(table, spans.values())
    return ({columns[start]: cell for cell, start, _ in spans[row]} for row in wanted)


def is_frame(table: Node, *, with_blanks: bool = False) -> bool:
    """To fill, one column is a form too if it has a short heading over an empty cell."""
    cells = [list(_unwrapped_children(row, "tc")) for row in _unwrapped_children(table, "tr")]
    if with_blanks and all(len(row) == 1 for row in cells):
        texts = ["".join(text.text or "" for text in row[0].iter("{*}t")).strip() for row in cells]
        if texts and texts[0] and not all(texts) and max(map(len, texts)) <= MAX_HEADING_CHARS:
            return False
    return is_layout(cells)


def is_layout(cells: Sequence[Sequence[Node]]) -> bool:
    """Whether a table of Word or HTML only positions text: it has one column, or holds a body."""
    return all(len(row) <= 1 for row in cells) or any(_is_body(c) for row in cells for c in row)


def _is_body(cell: Node) -> bool:
    paragraphs = ["".join(map(str, p.itertext())).strip() for p in cell.iter("{*}p")]
    has_sections = any(text.startswith("一、") for text in paragraphs)
    return has_sections and sum(text.endswith("。") for text in paragraphs) >= MIN_BODY_PARAGRAPHS


def _unwrapped_children(node: Node, name: str) -> Iterator[Node]:
    """Yield the named children, including those inside content controls."""
    for each in node:
        if local_name(each) == name:
            yield each
        elif local_name(each) in _WRAPPER_TAGS:
            yield from _unwrapped_children(each, name)


def _cell_spans(row: Node) -> Iterator[Span]:
    """Each cell with the lines of Word's grid at which it begins and ends."""
    at = min(_count(value(row, "trPr", "gridBefore")), MAX_COLUMNS)
    for cell in _unwrapped_children(row, "tc"):
        span = min(_count(value(cell, "tcPr", "gridSpan")), MAX_COLUMNS - at)
        start, at = at, at + max(1, span)
        yield cell, start, at


def _columns(table: Node, spans: Iterable[Sequence[Span]]) -> list[int]:
    """For each line of the grid, how many columns lie before it.

    Where the borders of two rows miss each other by a hair, Word keeps a column that nobody sees.
    """
    grid = child(table, "tblGrid")
    widths = [] if grid is None else [attribute(each, "w") for each in children(grid, "gridCol")]
    places = {(start, end) for row in spans for _, start, end in row}
    borders = {line for place in places for line in place}
    columns, wide, last = [0], 0, 0
    for line in range(1, max(borders, default=0) + 1):
        wide += (_count(widths[line - 1]) if line <= len(widths) else 0) or MIN_COLUMN_TWIPS
        is_new = line in borders and (wide >= MIN_COLUMN_TWIPS or (last, line) in places)
        columns.append(columns[-1] + is_new)
        if is_new:
            wide, last = 0, line
    return columns


def _join_of(cell: Node) -> Join | None:
    for name, join in (("hMerge", Join.LEFT), ("vMerge", Join.UP)):
        merge = child(cell, "tcPr", name)
        if merge is not None and attribute(merge, "val") != "restart":
            return join
    return None


def _count(words: str | None) -> int:
    return int(words[:9]) if words and words.isdecimal() else 0
