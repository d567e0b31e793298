"""Find, split and join the rows of a draft's table that lists one record in each row."""

from collections.abc import Iterable, Iterator, Sequence

from rapidfuzz import fuzz

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import (
    BODY,
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    merge_text,
    piece_text,
)
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM, COLUMN_SUM_NAME
from daibiao.papers.reports.reader.tables.list_shapes import is_row_of_list
from daibiao.text.documents.blanks import is_example_row, is_total_row
from daibiao.text.documents.parsed_document import Origin
from daibiao.text.prose.cells import is_blank_cell

# A chip of a list holds a cell of one record, or a column's sum.
# `filling/lists/following.py` renews them.
LIST_PREFIX = "list."
LIST_TOTAL = f"{LIST_PREFIX}total"
_TO_CHECK = lazy_re(r"[\d_＿xX×。【]")
MIN_SAME_HEADER_RATIO = 80
CellPieces = tuple[Piece, ...]
MERGED_CELL: CellPieces = (DraftInset(joins="left"),)
COVERED_CELL: CellPieces = (DraftInset(joins="up"),)


def is_list_code(code: str) -> bool:
    return code.startswith(LIST_PREFIX)


def is_of_table(code: str) -> bool:
    """Whether a live value's code stands for a listed record's cell or a column's sum."""
    return code == COLUMN_SUM or is_list_code(code)


def table_chip_name(code: str) -> str:
    return COLUMN_SUM_NAME if code in {COLUMN_SUM, LIST_TOTAL} else "台账里的一条记录"


def row_code(key: int) -> str:
    """Return the code that ties a row's cells to a record; `key` is its pk minus its town's."""
    return f"{LIST_PREFIX}{'r' if key >= 0 else 'm'}{abs(key)}"


def code_of_row(row: Paragraph) -> str:
    """Return the code of the record that a row lists; "" for a row that somebody added."""
    codes = (piece.code for piece in row.pieces if isinstance(piece, Chip))
    return next((code for code in codes if is_list_code(code) and code != LIST_TOTAL), "")


def is_as_listed(row: Paragraph) -> bool:
    """Whether a record's row has no blank or typed number, and so needs no check."""
    typed = (piece for piece in row.pieces if isinstance(piece, str))
    return bool(code_of_row(row)) and not any(map(_TO_CHECK.search, typed))


def split_cells(row: Paragraph) -> list[CellPieces]:
    cells: list[list[Piece]] = [[]]
    for piece in row.pieces:
        first, *others = piece.split("\t") if isinstance(piece, str) else [piece]
        cells[-1].append(first)
        cells += ([words] for words in others)
    return [merge_text(cell) for cell in cells]


def cell_text(cell: CellPieces) -> str:
    return "".join(map(piece_text, cell)).strip()


def is_written(cell: CellPieces) -> bool:
    """Whether a cell has typed text, not only live values (chips), a blank or a trailing %."""
    words = "".join(piece for piece in cell if isinstance(piece, str)).strip().removesuffix("%")
    return bool(words) and not is_blank_cell(words)


def join_cells(cells: Iterable[Sequence[Piece]], origin: Origin | None = None) -> Paragraph:
    pieces = [piece for cell in cells for piece in ("\t", *cell)][1:]
    return Paragraph("row", merge_text(pieces), origin=origin)


def find_headers(draft: Draft, header: str) -> Iterator[int]:
    """Yield the index of each row that is this table header."""
    index = find_header(draft, header)
    while index is not None:
        yield index
        index = find_header(draft, header, index + 1)


def find_header(draft: Draft, header: str, start: int = 0) -> int | None:
    """Return the index of the first row from `start` that equals or resembles `header`, or None."""
    wanted = "".join(header.split())
    rows = {
        index: "".join(paragraph.text.split())
        for index, paragraph in enumerate(draft.paragraphs[start:], start)
        if "\t" in paragraph.text and not code_of_row(paragraph)
    }
    same = (index for index, words in rows.items() if words == wanted)
    alike = (at for at, words in rows.items() if fuzz.ratio(words, wanted) >= MIN_SAME_HEADER_RATIO)
    return next(same, next(alike, None))


def rows_below(draft: Draft, header: int, *, has_total_above: bool = False) -> range:
    """Return the paragraph indexes of a list's rows, without example rows and the total."""
    paragraphs, first = draft.paragraphs, header + 1
    for row in paragraphs[first:]:
        cells = row.text.split("\t")
        if not (is_example_row(cells) or (has_total_above and is_total_row(cells))):
            break
        first += 1
    end = first
    while end < len(paragraphs) and "\t" in paragraphs[end].text:
        row = paragraphs[end]
        if not (code_of_row(row) or _is_added_row(row, paragraphs[header])):
            break
        end += 1
    return range(first, end)


def _is_added_row(row: Paragraph, header: Paragraph) -> bool:
    """Return whether a row without a record belongs to the list, not to a following table part.

    A row that merges the list's columns, or repeats its header, does not.
    """
    pairs = zip(split_cells(row), header.text.split("\t"), strict=False)
    merges_columns = any(cell == MERGED_CELL and heading.strip() for cell, heading in pairs)
    is_next_header = row.text == header.text
    return not (merges_columns or is_next_header) and is_row_of_list(row.text.split("\t"))


def with_blanked_rows(draft: Draft, rows: range) -> Draft:
    """Return the draft with the paragraphs `rows` overwritten by spaces, keeping offsets."""
    spaces = (Paragraph(BODY, (" " * len(draft.paragraphs[index].text),)) for index in rows)
    return draft.spliced(rows.start, rows.stop, spaces)
