"""Work out the changes that make the original Word or Excel file read like the edited draft."""

from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby, zip_longest

from rapidfuzz.distance import LCSseq

from daibiao.lib.refusal import Refused
from daibiao.lib.word_changes import find_changes
from daibiao.papers.reports.drafts.draft import BODY, MARGIN, NOTE, Draft
from daibiao.papers.reports.drafts.list_rows import code_of_row, split_cells
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.export.source_file import FileLine, SourceFile
from daibiao.text.documents.blanks import BLANK, is_example_row, is_spare_row
from daibiao.text.documents.file_changes import AddedLine, ListRows, Replacement, Spans

_APART = frozenset({NOTE, MARGIN})  # kinds that stand outside the file's body


class CannotCarry(Refused):
    """The edited text cannot be written back into the original Word or Excel file."""

    def __init__(self, what: str) -> None:
        super().__init__(f"{what}，放不回原来的文件，只能按公文版式重新排版。")


@dataclass(frozen=True)
class _List:
    """The empty rows of a file's table (`lines`), and the draft's `paragraphs` that fill them."""

    lines: range
    paragraphs: range


class FilePlan:
    """The changes that turn a Word or Excel `file` into the draft. Raises CannotCarry.

    A paragraph is written where it was read from, and any other is added. New rows under a header
    take its empty rows. What was only tidied on reading, such as indents and the width of a comma,
    is not changed. Only a Word file `can_move` or split a paragraph; a workbook writes it anew.
    """

    def __init__(
        self, file: SourceFile, draft: Draft, highlighted: Spans, *, can_move: bool
    ) -> None:
        self._file, self._draft, self._highlighted = file, draft, sorted(highlighted)
        self._placed = dict(self._find_origins())
        self._lists = [*self._find_lists()]
        listed = {index for table in self._lists for index in table.paragraphs}
        taken = {number for table in self._lists for number in table.lines}
        self._placed = {at: line for at, line in self._placed.items() if line.number not in taken}
        if not can_move:
            self._keep_rows_in_place()
        in_order = _longest_rising({at: line.start for at, line in self._placed.items()})
        moved = {at for at in self._placed if at not in in_order}
        self._moved = {at for at in moved if can_move and self._placed[at].is_whole}
        for index in moved - self._moved:
            del self._placed[index]
        self._new = {
            index
            for index, paragraph in enumerate(draft.paragraphs)
            if index not in listed and index not in self._placed
            if paragraph.text.strip() or paragraph.pictures
        }
        self._last_parts = dict(self._find_splits()) if can_move else {}
        for first, last in self._last_parts.items():
            self._new -= {*range(first + 1, last + 1)}
        if not can_move:
            self._reuse_deleted_lines()

    def _find_origins(self) -> Iterator[tuple[int, FileLine]]:
        """Yield each paragraph's index with the file line it came from, if still of that type."""
        unused = dict(self._file.by_origin)
        for index, paragraph in enumerate(self._draft.paragraphs):
            line = unused.pop(paragraph.origin, None) if paragraph.origin else None
            if line and line.is_row == ("\t" in paragraph.text):
                kinds = {line.kind, paragraph.kind}
                if len(kinds) == 1 or kinds.isdisjoint(_APART):
                    yield index, line

    def _find_lists(self) -> Iterator[_List]:
        """Yield each run of empty table rows that the draft fills with records or other rows."""
        paragraphs, placed = self._draft.paragraphs, self._placed
        indexes = {line.number: index for index, line in placed.items()}
        for spare in self._file.spare_rows:
            above = [
                indexes[number]
                for number in range(spare.header, spare.lines.start)
                if number in indexes
            ]
            if not above:
                continue
            first = end = max(above) + 1
            while end < len(paragraphs) and "\t" in paragraphs[end].text:
                if end in placed and placed[end].number not in spare.lines:
                    break
                end += 1
            rows = range(first, end)
            printed = [line for line in self._file.by_origin.values() if line.number in spare.lines]
            is_as_printed = [*map(placed.get, rows)] == printed[: len(rows)]
            if not is_as_printed or any(code_of_row(paragraphs[index]) for index in rows):
                yield _List(spare.lines, rows)

    def _find_splits(self) -> Iterator[tuple[int, int]]:
        """Yield the first and last index of draft paragraphs that were one paragraph in the file.

        A new paragraph counts as split off if at least half of its text comes from that one.
        """
        paragraphs = self._draft.paragraphs
        for first, line in self._placed.items():
            if first + 1 not in self._new or line.is_row or line.kind in _APART:
                continue
            joined, index, last = paragraphs[first].text, first + 1, first
            while index in self._new and len(joined) < 2 * len(line.text):
                part = paragraphs[index]
                # Body text may run in behind a heading's full stop.
                is_alike = part.kind == line.kind or (part.kind == BODY and "。" in line.text)
                if not is_alike or part.pictures or "\t" in part.text:
                    break
                shared = LCSseq.similarity(line.text, joined)
                joined += part.text
                if 2 * (LCSseq.similarity(line.text, joined) - shared) >= len(part.text):
                    last = index
                index += 1
            if last > first:
                yield first, last

    def _text_of(self, index: int) -> str:
        """Return the new text of a paragraph's line, with a line feed where it was split."""
        parts = self._draft.paragraphs[index : self._last_parts.get(index, index) + 1]
        return "\n".join(part.text for part in parts)

    def _keep_rows_in_place(self) -> None:
        """Assign a table's reordered rows to its file lines in order, leaving none empty."""
        paragraphs = self._draft.paragraphs
        for is_row, group in groupby(
            range(len(paragraphs)), lambda at: "\t" in paragraphs[at].text
        ):
            own = [index for index in group if is_row and index in self._placed]
            lines = sorted((self._placed[index] for index in own), key=lambda line: line.start)
            self._placed |= zip(own, lines, strict=True)

    def _reuse_deleted_lines(self) -> None:
        """Assign new paragraphs to lines deleted at that spot, which Excel would leave empty."""
        lines, deleted = [*self._file.by_origin.values()], {*self._deleted()}
        following = dict(zip([None, *lines], lines, strict=False))
        for index in sorted(self._new):
            line = following.get(self._placed.get(index - 1))
            is_next = index == 0 or index - 1 in self._placed
            is_row = "\t" in self._draft.paragraphs[index].text
            if is_next and line and line in deleted and line.is_row == is_row:
                self._placed[index] = line
                self._new.remove(index)

    def replacements(self) -> list[Replacement]:
        """Return the text replacements in the file's existing lines, in order."""
        changes = [
            Replacement(
                *self._file.tidy.back(deleted.start, deleted.start + len(deleted.text)),
                "",
                drops_line=True,
            )
            for deleted in self._deleted()
        ]
        for index, line in self._placed.items():
            paragraph = self._draft.paragraphs[index]
            is_only_marked = paragraph.is_pictured and not line.text.strip()
            if line.text != self._text_of(index) and not is_only_marked:
                changes += self._changes_in_line(line, index)
        return sorted(changes, key=lambda change: change.start)

    def _deleted(self) -> Iterator[FileLine]:
        """Yield the file's lines that the draft lacks, except a form's empty and sample rows."""
        kept = {*self._placed.values()}
        listed = {number for table in self._lists for number in table.lines}
        spare = {number for rows in self._file.spare_rows for number in rows.lines}
        for line in self._file.by_origin.values():
            if line in kept or line.number in listed or not line.text.strip():
                continue
            cells = line.text.split("\t")
            is_spare = line.number in spare and is_spare_row(cells)
            if not (is_spare or (line.is_row and is_example_row(cells))):
                yield line

    def _changes_in_line(self, line: FileLine, index: int) -> Iterator[Replacement]:
        """Yield a line's replacements cell by cell, so that no value moves to a neighbour."""
        old_cells, new_cells = line.text.split("\t"), self._text_of(index).split("\t")
        old_at, new_at = line.start, self._draft.starts[index]
        line_start = self._file.starts[line.number]
        first_column = self._file.text.count(
            "\t", line_start, self._file.tidy.back(old_at, old_at)[0]
        )
        for column, (old, new) in enumerate(zip_longest(old_cells, new_cells, fillvalue="")):
            if len(old_cells) > 1 and not old.strip() and new.strip():
                end = min(old_at, line.start + len(line.text))
                start = min(
                    self._file.tidy.back(end, end)[0],
                    line_start + len(self._file.lines[line.number]),
                )
                is_yellow = self._is_highlighted(new_at, new_at + len(new))
                own_column = first_column + column
                yield Replacement(start, start, new, is_highlighted=is_yellow, column=own_column)
            else:
                yield from self._changes_in_cell(old, old_at, new, new_at)
            old_at, new_at = old_at + len(old) + 1, new_at + len(new) + 1

    def _changes_in_cell(
        self, old: str, old_at: int, new: str, new_at: int
    ) -> Iterator[Replacement]:
        for change in find_changes(old, new) if old.strip() or new.strip() else ():
            start, end = self._file.tidy.back(old_at + change.start, old_at + change.end)
            if change.start == change.end and change.start:  # behind the character before
                start = end = self._file.tidy.back(
                    old_at + change.start - 1, old_at + change.start
                )[1]
            is_yellow = self._is_highlighted(new_at + change.new_start, new_at + change.new_end)
            words = new[change.new_start : change.new_end]
            yield Replacement(start, end, words, is_highlighted=is_yellow)

    def _is_highlighted(self, start: int, end: int) -> bool:
        return any(start < last and first < end for first, last in self._highlighted)

    def list_rows(self) -> list[ListRows]:
        """Return the cells to write into each of the file's tables of records that has content."""
        return [self._rows_of(one) for one in self._lists if self._has_words(one.paragraphs)]

    def _has_words(self, rows: range) -> bool:
        return not all(is_spare_row(self._draft.paragraphs[at].text.split("\t")) for at in rows)

    def _rows_of(self, listed: _List) -> ListRows:
        draft, marked = self._draft, set()
        for start, _ in self._highlighted:
            index = draft.paragraph_at(start)
            if index in listed.paragraphs:
                column = draft.text.count("\t", draft.starts[index], start)
                marked.add((index - listed.paragraphs.start, column))
        rows = (split_cells(draft.paragraphs[index]) for index in listed.paragraphs)
        cells = [["" if cell == (BLANK,) else plain_text(cell) for cell in row] for row in rows]
        start = self._file.text.index(BLANK, self._file.starts[listed.lines.start])
        return ListRows(start, cells, marked)

    def added_lines(self) -> list[AddedLine]:
        """Return the paragraphs and rows to insert into the file or move in it, in order."""
        numbers = {at: line.number for at, line in self._placed.items() if at not in self._moved}
        numbers |= {index: table.lines[-1] for table in self._lists for index in table.paragraphs}
        added, after = [], -1
        for index in range(len(self._draft.paragraphs)):
            if index in self._new or index in self._moved:
                added.append(self._added_line(index, after, numbers))
            after = numbers.get(index, after)
        return added

    def _added_line(self, index: int, after: int, numbers: dict[int, int]) -> AddedLine:
        paragraph, start = self._draft.paragraphs[index], self._draft.starts[index]
        if paragraph.kind in _APART or (paragraph.pictures and index not in self._moved):
            raise CannotCarry("正文里加了或挪了脚注、页眉或图片")
        if index in self._moved:
            return AddedLine(after, self._placed[index].number, paragraph.text, is_moved=True)
        end = start + len(paragraph.text)
        spans = [
            (max(first, start) - start, min(last, end) - start)
            for first, last in self._highlighted
            if first < end and start < last
        ]
        return AddedLine(after, self._model_for(index, numbers), paragraph.text, spans)

    def _model_for(self, index: int, numbers: dict[int, int]) -> int:
        """Return the line whose formatting a new paragraph copies. Raises CannotCarry.

        That is the nearest of the same kind, or else a deleted one; for a row, one of its table.
        """
        paragraphs = self._draft.paragraphs
        is_row = "\t" in paragraphs[index].text

        def fits(other: int) -> bool:
            if is_row:
                between = paragraphs[min(index, other) : max(index, other) + 1]
                return all("\t" in paragraph.text for paragraph in between)
            model = paragraphs[other]
            return not ("\t" in model.text or model.kind in _APART or model.is_pictured)

        kind = paragraphs[index].kind
        nearest = sorted(numbers, key=lambda at: (paragraphs[at].kind != kind, abs(at - index), at))
        if (model := next(filter(fits, nearest), None)) is not None:
            return numbers[model]
        for line in self._deleted():
            if not (is_row or line.is_row or line.kind in _APART):
                return line.number
        raise CannotCarry("正文里加了表格" if is_row else "原文件里没有可以仿照的段落")


def _longest_rising(values: dict[int, int]) -> set[int]:
    """Return the keys of a longest increasing subsequence of the dictionary's values."""
    ends: list[int] = []  # for each length, the key that ends such a run on the lowest value
    previous: dict[int, int | None] = {}
    for key, value in values.items():
        length = bisect_left(ends, value, key=values.__getitem__)
        previous[key] = ends[length - 1] if length else None
        ends[length : length + 1] = [key]
    kept, last = set(), ends[-1] if ends else None
    while last is not None:
        kept.add(last)
        last = previous[last]
    return kept
