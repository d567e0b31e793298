"""Work out the changes that turn a file's text into a draft's, line by line and cell by cell."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby, takewhile, zip_longest

from rapidfuzz import fuzz

from daibiao.lib.refusal import Refused
from daibiao.lib.word_changes import find_changes, pair_lines, starts_of
from daibiao.papers.reports.drafts.draft import MARGIN, NOTE, Draft, piece_text
from daibiao.papers.reports.drafts.list_rows import (
    code_of_row,
    find_header,
    rows_below,
    split_cells,
)
from daibiao.text.documents.blanks import BLANK, is_example_row, is_spare_row, is_total_row
from daibiao.text.documents.file_changes import AddedLine, ListRows, Replacement, Spans
from daibiao.text.documents.read_back import bare_words
from daibiao.text.prose.normalization.tidy import tidy_text

MIN_MOVED_RATIO = 80  # of a paragraph's likeness to one that left another place
_INDENT = " \u3000\xa0\r"


class CannotCarry(Refused):
    """The edited text cannot be written back into the original Word or Excel file."""

    def __init__(self, what: str) -> None:
        super().__init__(f"{what}，放不回原来的文件，只能按公文版式重新排版。")


@dataclass(frozen=True)
class _List:
    """A file's empty list rows (`lines`), and the draft's `paragraphs` that replace them."""

    lines: range
    paragraphs: range


@dataclass(frozen=True)
class _FileLine:
    """A line of the file's normalised text, at offset `start`; `number` is its original line."""

    number: int
    start: int
    text: str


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


class FilePlan:
    """The edits that turn a Word or Excel file's `text` into the draft's. Raises CannotCarry.

    What was only normalised on reading, such as indents and the width of a comma, is not changed.
    Only a Word file `can_move` a paragraph; a workbook writes it anew.
    """

    def __init__(self, text: str, draft: Draft, highlighted: Spans, *, can_move: bool) -> None:
        self._text, self._draft, self._highlighted = text, draft, sorted(highlighted)
        self._lines, self._tidy = text.split("\n"), tidy_text(text)
        self._starts = starts_of(self._lines)
        self._lists = [*self._find_lists()]
        old, new = [*self._file_lines()], self._own_paragraphs()
        pairs = pair_lines([line.text for line in old], [draft.paragraphs[at].text for at in new])
        self._origins = {
            new[after]: old[before]
            for before, after in pairs.items()
            if ("\t" in old[before].text) == ("\t" in draft.paragraphs[new[after]].text)
        }
        kept = {*self._origins.values()}
        self._gone = [line for line in old if line not in kept]
        self._new = [index for index in new if index not in self._origins]
        self._moved = dict(self._find_moves()) if can_move else {}

    def _find_lists(self) -> Iterator[_List]:
        """Yield each run of empty rows that the draft fills with records or has resized."""
        lines, draft, done = self._lines, self._draft, 0
        for run in _runs_of_spare_rows(lines):
            above = [line.split("\t") for line in reversed(lines[: run.start])]
            others = [*takewhile(lambda row: is_example_row(row) or is_total_row(row), above)]
            header = "\t".join(next(iter(above[len(others) :]), ()))
            has_header = BLANK in lines[run.start] and "\t" in header and BLANK not in header
            if has_header and (found := find_header(draft, header, done)) is not None:
                rows = rows_below(draft, found, has_total_above=any(map(is_total_row, others)))
                rows = self._without_printed_rows(rows, run.stop)
                done = rows.stop
                has_records = any(code_of_row(draft.paragraphs[at]) for at in rows)
                printed = sum(bool(lines[at].strip()) for at in run)
                is_labelled = not is_spare_row(lines[run.start].split("\t"))
                is_resized = len(rows) != printed or not self._has_words(rows)
                if has_records or (is_resized and not is_labelled):
                    yield _List(run, rows)

    def _without_printed_rows(self, rows: range, below: int) -> range:
        """Return a list's paragraph indexes, cut off at the form's fixed rows below the list."""
        printed = takewhile(lambda line: "\t" in line, self._lines[below:])
        labels = {bare_words(line.partition("\t")[0]) for line in printed} - {""}

        def is_of_list(index: int) -> bool:
            row = self._draft.paragraphs[index]
            return bool(code_of_row(row)) or bare_words(row.text.partition("\t")[0]) not in labels

        return rows[: sum(1 for _ in takewhile(is_of_list, rows))]

    def _has_words(self, rows: range) -> bool:
        return not all(is_spare_row(self._draft.paragraphs[at].text.split("\t")) for at in rows)

    def _file_lines(self) -> Iterator[_FileLine]:
        """Yield the lines outside the lists, as a draft of the file would have them."""
        lines = self._tidy.text.split("\n")
        listed = {number for one in self._lists for number in one.lines}
        for start, line in zip(starts_of(lines), lines, strict=True):
            if line.strip() and not self._is_unlisted_example(line):
                end = self._tidy.back(start, start + len(line))[1]
                number = bisect_right(self._starts, end - 1) - 1
                if number not in listed:
                    indent = len(line) - len(line.lstrip(_INDENT))
                    yield _FileLine(number, start + indent, line.strip(_INDENT))

    def _is_unlisted_example(self, line: str) -> bool:
        """Whether the line is a form's sample row, which the draft omits and the file keeps."""
        cells = line.split("\t")
        return len(cells) > 1 and is_example_row(cells) and find_header(self._draft, line) is None

    def _own_paragraphs(self) -> list[int]:
        """Return the indexes of the draft's paragraphs that have text and are in no list."""
        listed = {index for one in self._lists for index in one.paragraphs}
        return [
            index
            for index, paragraph in enumerate(self._draft.paragraphs)
            if index not in listed and paragraph.text.strip() and not paragraph.is_pictured
        ]

    def _find_moves(self) -> Iterator[tuple[int, _FileLine]]:
        """Yield (new paragraph's index, deleted line) for each move, and unlist that deletion."""
        for index in self._new:
            words = self._draft.paragraphs[index].text
            for line in self._gone:
                is_prose = "\t" not in words + line.text
                if is_prose and fuzz.ratio(words, line.text) >= MIN_MOVED_RATIO:
                    self._gone.remove(line)
                    yield index, line
                    break

    def replacements(self) -> list[Replacement]:
        """Return the changes to the file's own lines, in their order."""
        changes = [
            Replacement(*self._tidy.back(one.start, one.start + len(one.text)), "", drops_line=True)
            for one in self._gone
        ]
        for index, line in (self._origins | self._moved).items():
            if line.text != self._draft.paragraphs[index].text:
                changes += self._changes_in_line(line, index)
        return sorted(changes, key=lambda one: one.start)

    def _changes_in_line(self, line: _FileLine, index: int) -> Iterator[Replacement]:
        """Yield a line's replacements cell by cell, so that no value moves to a neighbour."""
        old_cells, new_cells = line.text.split("\t"), self._draft.paragraphs[index].text.split("\t")
        old_at, new_at = line.start, self._draft.starts[index]
        line_start = self._starts[line.number]
        first_column = self._text.count("\t", line_start, self._tidy.back(old_at, old_at)[0])
        for column, (old, new) in enumerate(zip_longest(old_cells, new_cells, fillvalue="")):
            if len(old_cells) > 1 and not old.strip() and new.strip():
                end = min(old_at, line.start + len(line.text))
                start = min(
                    self._tidy.back(end, end)[0], line_start + len(self._lines[line.number])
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
            start, end = self._tidy.back(old_at + change.start, old_at + change.end)
            if change.start == change.end and change.start:  # behind the character before
                start = end = self._tidy.back(old_at + change.start - 1, old_at + change.start)[1]
            is_yellow = self._is_highlighted(new_at + change.new_start, new_at + change.new_end)
            words = new[change.new_start : change.new_end]
            yield Replacement(start, end, words, is_highlighted=is_yellow)

    def _is_highlighted(self, start: int, end: int) -> bool:
        return any(start < last and first < end for first, last in self._highlighted)

    def list_rows(self) -> list[ListRows]:
        """Return the cells to write into each of the file's lists that is not empty."""
        return [self._rows_of(one) for one in self._lists if self._has_words(one.paragraphs)]

    def _rows_of(self, listed: _List) -> ListRows:
        draft, marked = self._draft, set()
        for start, _ in self._highlighted:
            index = bisect_right(draft.starts, start) - 1
            if index in listed.paragraphs:
                column = draft.text.count("\t", draft.starts[index], start)
                marked.add((index - listed.paragraphs.start, column))
        rows = (split_cells(draft.paragraphs[index]) for index in listed.paragraphs)
        cells = [
            ["" if cell == (BLANK,) else "".join(map(piece_text, cell)) for cell in row]
            for row in rows
        ]
        return ListRows(self._text.index(BLANK, self._starts[listed.lines.start]), cells, marked)

    def added_lines(self) -> list[AddedLine]:
        """Return the paragraphs and rows to insert into the file or move in it, in order."""
        numbers = {index: line.number for index, line in self._origins.items()}
        numbers |= {index: one.lines[-1] for one in self._lists for index in one.paragraphs}
        added, after, pictures, new = [], -1, 0, {*self._new}
        for index, paragraph in enumerate(self._draft.paragraphs):
            if index in new:
                added.append(self._added_line(index, after, pictures, numbers))
            after = numbers.get(index, after)
            pictures = pictures + 1 if paragraph.is_pictured else 0
        return added

    def _added_line(
        self, index: int, after: int, pictures: int, numbers: dict[int, int]
    ) -> AddedLine:
        paragraph, start = self._draft.paragraphs[index], self._draft.starts[index]
        if paragraph.kind in {NOTE, MARGIN} or (paragraph.pictures and index not in self._moved):
            raise CannotCarry("正文里加了或挪了脚注、页眉或图片")
        if index in self._moved:
            return AddedLine(after, self._moved[index].number, pictures=pictures, is_moved=True)
        end = start + len(paragraph.text)
        spans = [
            (max(first, start) - start, min(last, end) - start)
            for first, last in self._highlighted
            if first < end and start < last
        ]
        model = numbers[self._model_for(index, [*numbers])]
        return AddedLine(after, model, paragraph.text, spans, pictures)

    def _model_for(self, index: int, in_file: Sequence[int]) -> int:
        """Return the index of the paragraph whose formatting a new one copies. Raises CannotCarry.

        That is the nearest of the same kind; for a row, one of its own table.
        """
        paragraphs = self._draft.paragraphs
        is_row = "\t" in paragraphs[index].text

        def is_of_same_table(other: int) -> bool:
            between = paragraphs[min(index, other) : max(index, other) + 1]
            return all("\t" in paragraph.text for paragraph in between)

        if is_row:
            fitting = [*filter(is_of_same_table, in_file)]
        else:
            fitting = [at for at in in_file if "\t" not in paragraphs[at].text]
            fitting = [at for at in fitting if paragraphs[at].kind not in {NOTE, MARGIN}]
        if not fitting:
            raise CannotCarry("正文里加了表格" if is_row else "原文件里没有可以仿照的段落")
        kind = paragraphs[index].kind
        return min(fitting, key=lambda at: (paragraphs[at].kind != kind, abs(at - index), at))
