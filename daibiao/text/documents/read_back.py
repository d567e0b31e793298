"""Work out the cells that a filled file must show, and compare a Word file's with them."""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import accumulate
from unicodedata import normalize

from rapidfuzz.distance import Prefix

from daibiao.lib.word_changes import starts_of
from daibiao.text.documents.file_changes import AddedLine, ReadsOtherwise, Replacement

MAX_QUOTE_CHARS = 12
_NO_WORDS = re.compile(r"[\s_\x00-\x1f\ud800-\udfff\ufdd0\ufdd1\ufffe\uffff]+")
Cells = Sequence[str]


def edited_lines(lines: Sequence[str], replacements: Sequence[Replacement]) -> dict[int, list[str]]:
    """Return the new cells of each line that the replacements touch, by its number."""
    starts, parts = starts_of(lines), defaultdict[int, list[Replacement]](list)
    for replacement in replacements:
        for number, part in _parts_by_line(replacement, lines, starts):
            parts[number].append(part)
    return {number: _edited_cells(lines[number], own) for number, own in parts.items()}


def _parts_by_line(
    replacement: Replacement, lines: Sequence[str], starts: Sequence[int]
) -> Iterator[tuple[int, Replacement]]:
    """Yield what it does to each line, in that line's offsets. Its words go into the first."""
    first = bisect_right(starts, replacement.start) - 1
    last = bisect_right(starts, max(replacement.start, replacement.end - 1)) - 1
    for number in range(first, last + 1):
        start = max(0, replacement.start - starts[number])
        end = min(len(lines[number]), replacement.end - starts[number])
        text = replacement.text if number == first else ""
        yield number, Replacement(start, end, text, column=replacement.column)


def _edited_cells(line: str, replacements: Sequence[Replacement]) -> list[str]:
    in_place = [one for one in replacements if one.column is None]
    for one in sorted(in_place, key=lambda one: (one.start, one.end))[::-1]:
        # Words that are deleted across cells leave those cells where they are.
        tabs = "\t" * (line.count("\t", one.start, one.end) - one.text.count("\t"))
        line = line[: one.start] + one.text + tabs + line[one.end :]
    cells = line.split("\t")
    for one in replacements:
        if one.column is not None:
            cells += [""] * (one.column + 1 - len(cells))
            cells[one.column] = one.text
    return cells


def expected_lines(
    lines: Sequence[str], changed: Mapping[int, Sequence[Cells]], added: Sequence[AddedLine]
) -> Iterator[Cells]:
    """Yield the cells of each line of the filled file. `changed` has what stands for a line."""

    def own(number: int) -> Sequence[Cells]:
        return changed.get(number, [lines[number].split("\t")])

    moved, following = {one.model for one in added if one.is_moved}, defaultdict(list)
    for one in added:
        following[one.after].append(one)
    for number in range(-1, len(lines)):
        if number >= 0 and number not in moved:
            yield from own(number)
        for one in following[number]:
            yield from own(one.model) if one.is_moved else [one.text.split("\t")]


def require_same_cells(expected: Sequence[Cells], text: str) -> None:
    """Raise ReadsOtherwise unless the text has these words, each in the same column.

    Where its paragraphs end is not compared, since a line break may have been typed over.
    """
    places = [
        (cells, column, marked) for cells in expected for column, marked in _marked_cells(cells)
    ]
    wanted = "".join(marked for *_, marked in places)
    rows = (line.split("\t") for line in text.split("\n"))
    found = "".join(marked for cells in rows for _, marked in _marked_cells(cells))
    if wanted == found:
        return
    if not places:
        raise ReadsOtherwise("正文")
    ends = [*accumulate(len(marked) for *_, marked in places)]
    index = min(bisect_right(ends, Prefix.similarity(wanted, found)), len(places) - 1)
    raise ReadsOtherwise(describe_cell(*places[index][:2]))


def _marked_cells(cells: Cells) -> Iterator[tuple[int, str]]:
    """Yield the column and the words of each cell that has any, behind a mark of that column."""
    for column, cell in enumerate(cells):
        if words := bare_words(cell):
            yield column, f"\t{column}\t{words}" if column else words


def bare_words(text: str) -> str:
    """Return the text without spaces and blanks, and with each character in one of its widths."""
    return _NO_WORDS.sub("", normalize("NFKC", text))


def describe_cell(cells: Cells, column: int) -> str:
    """Return how a person finds the cell: “合计”一行的第4格, or “全年开会”一段."""
    label = next((words for words in map(bare_words, cells) if words), "")[:MAX_QUOTE_CHARS]
    return f"“{label}”一行的第{column + 1}格" if cells[1:] else f"“{label}”一段"
