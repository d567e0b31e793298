"""Parse a Word or Excel file's text once, for all the papers that are written into that file."""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, takewhile

from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.edits import is_empty
from daibiao.papers.reports.drafts.tidying import WHITESPACE, as_written, tidied
from daibiao.text.documents.blanks import BLANK, is_example_row, is_spare_row, is_total_row
from daibiao.text.documents.parsed_document import Origin
from daibiao.text.prose.normalization.tidy import tidy_text


@dataclass(frozen=True)
class FileLine:
    """A paragraph of a Word or Excel file, whose `text` is at offset `start` of the tidied text.

    `number` is the line in which it ends. `is_whole` means that it is exactly one element of the
    file.
    """

    number: int
    start: int
    text: str
    kind: str
    is_whole: bool

    @property
    def is_row(self) -> bool:
        return "\t" in self.text


@dataclass(frozen=True)
class SpareRows:
    """The empty `lines` of a table that can take records, below the heading line `header`."""

    header: int
    lines: range


class SourceFile:
    """A parsed Word or Excel file: its `lines`, paragraphs by position, and empty table rows."""

    def __init__(self, document: Document) -> None:
        self.text, self.draft = document.draft.text, as_written(document)
        self.lines, self.starts = self.text.split("\n"), document.draft.starts
        self.tidy = tidy_text(self.text)
        self.by_origin = dict(self._paragraphs(tidied(document).document.draft))
        self.spare_rows = [*_spare_rows(self.lines)]

    def _paragraphs(self, tidy: Draft) -> Iterator[tuple[Origin, FileLine]]:
        placed = zip(tidy.starts, tidy.paragraphs, strict=True)
        own = [
            (at, line, line.origin)
            for at, line in placed
            if line.origin and not is_empty(line.pieces)
        ]
        sharing = Counter(origin[:2] for *_, origin in own)
        for start, paragraph, origin in own:
            text = paragraph.text
            first, end = self.tidy.back(start, start + len(text))
            top, number = (bisect_right(self.starts, at) - 1 for at in (first, max(first, end - 1)))
            is_whole = top == number and sharing[origin[:2]] == 1
            indent = len(text) - len(text.lstrip(WHITESPACE))
            yield (
                origin,
                FileLine(number, start + indent, text.strip(WHITESPACE), paragraph.kind, is_whole),
            )


def _spare_rows(lines: Sequence[str]) -> Iterator[SpareRows]:
    for run in _runs_of_spare_rows(lines):
        above = (lines[number].split("\t") for number in reversed(range(run.start)))
        others = [*takewhile(lambda row: is_example_row(row) or is_total_row(row), above)]
        header = run.start - len(others) - 1
        has_header = header >= 0 and "\t" in lines[header] and BLANK not in lines[header]
        if has_header and BLANK in lines[run.start]:
            yield SpareRows(header, run)


def _runs_of_spare_rows(lines: Sequence[str]) -> Iterator[range]:
    """Yield the line numbers of each run of empty table rows, with a label-only row above it."""
    rows = [line.split("\t") for line in lines]
    is_spare = [bool(row[1:]) and is_spare_row(row) for row in rows]
    for spare, group in groupby(range(len(lines)), key=is_spare.__getitem__):
        numbers = [*group]
        first = numbers[0]
        if spare:
            has_label = first and not rows[first][0].strip() and _has_only_label(rows[first - 1])
            yield range(first - bool(has_label), numbers[-1] + 1)


def _has_only_label(cells: Sequence[str]) -> bool:
    return BLANK in cells and is_spare_row(["", *cells[1:]]) and not is_total_row(cells)
