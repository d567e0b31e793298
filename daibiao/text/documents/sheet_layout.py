"""Lay a worksheet out as the lines of a paper: its titles and notes, and the rows of its tables."""

import re
from collections.abc import Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from functools import cached_property
from itertools import count

from daibiao.text.documents.blanks import BLANK, find_blank_cells
from daibiao.text.documents.paper import Join

Spot = tuple[int, int]  # row and column, from 0
_COLONS = ("：", ":")
_NOTE = re.compile(r"[：:。]|^[注附]")
_GAP_BEFORE_UNIT = re.compile(r"\s{2,}(?=(?:[人户场]次|万元|[人名个次件条起户场期份项元%％])\s*$)")


@dataclass(frozen=True)
class SheetLine:
    """The `cells` of one line, and the `columns` of the sheet's `row` that they stand in.

    `joins` has the merged ones by their index. A line whose cells are all merged downwards has
    the `height` of so many rows.
    """

    sheet: str
    row: int
    columns: tuple[int, ...]
    cells: tuple[str, ...]
    joins: Mapping[int, Join] = field(default_factory=dict)
    height: int = 1

    @property
    def text(self) -> str:
        return "\t".join(self.cells)


@dataclass(frozen=True, kw_only=True)
class ShownSheet:
    """What a sheet shows. `texts` has no formula's result, which filling would make stale."""

    name: str
    texts: Mapping[Spot, str]
    formulas: Set[Spot]
    bordered: Set[Spot]
    merged: Sequence[tuple[int, int, int, int]]
    hidden_rows: Set[int]
    hidden_columns: Set[int]

    @cached_property
    def joins(self) -> dict[Spot, Join]:
        """The places that a merged cell covers."""
        return {
            (row, column): Join.LEFT if column > left else Join.UP
            for top, left, bottom, right in self.merged
            for row in range(top, bottom + 1)
            for column in range(left, right + 1)
            if (row, column) != (top, left)
        }

    @cached_property
    def _ends(self) -> dict[Spot, int]:
        return {(top, left): right for top, left, _, right in self.merged}

    @cached_property
    def words(self) -> dict[int, dict[int, str]]:
        """The texts that can be seen, by row and then by column."""
        rows: dict[int, dict[int, str]] = {}
        for (row, column), text in sorted(self.texts.items()):
            is_hidden = row in self.hidden_rows or column in self.hidden_columns
            if text.strip() and not is_hidden and (row, column) not in self.joins:
                rows.setdefault(row, {})[column] = text
        return rows

    def last_column(self, row: int) -> int:
        """Return the column in which a row's last words end, merged or not."""
        return max(self._ends.get((row, column), column) for column in self.words[row])


def lines_of_sheet(sheet: ShownSheet) -> Iterator[SheetLine]:
    """Yield the lines from the top. An empty cell that a heading asks to fill is a blank."""
    worded, done, title_end = sorted(sheet.words), -1, 0
    for row in worded:
        if row <= done:
            continue
        if not _begins_table(sheet, row):
            title_end = max(title_end, sheet.last_column(row))
            yield from _prose_lines(sheet, row)
            continue
        done = _last_row_of_table(sheet, row, worded)
        yield from _table_lines(sheet, range(row, done + 1), title_end)


def _is_boxed(sheet: ShownSheet, row: int) -> bool:
    return any((row, column) in sheet.bordered for column in sheet.words[row])


def _begins_table(sheet: ShownSheet, row: int) -> bool:
    """Whether the row has headings, or labels in boxes; 填报单位： above a table has neither."""
    words = sheet.words[row]
    if len(words) == 1:
        beside = (row, sheet.last_column(row) + 1)
        return _is_boxed(sheet, row) and beside in sheet.bordered
    has_colon = any(colon in text for text in words.values() for colon in _COLONS)
    return _is_boxed(sheet, row) or not has_colon


def _last_row_of_table(sheet: ShownSheet, first: int, worded: Sequence[int]) -> int:
    """A drawn table ends with its borders, and any other before a note or a new title."""
    left, last = min(sheet.words[first]), first
    if _is_boxed(sheet, first):
        columns = range(left, sheet.last_column(first) + 1)
        while last + 1 in sheet.hidden_rows or _continues_box(sheet, last + 1, columns):
            last += 1
        has_gap = any(
            at not in sheet.words[first] and (first, at) not in sheet.joins for at in columns
        )
        if last > first or has_gap or first + 1 in sheet.words:
            return last
    for row in (one for one in worded if one > first):
        words = [*sheet.words[row].values()]
        is_alone = len(words) == 1 and sheet.last_column(row) >= sheet.last_column(first)
        is_title = is_alone and min(sheet.words[row]) <= left and row > last + 1
        if is_title or all(map(_NOTE.search, words)):
            return last if last > first else row - 1
        last = row
    return last if last > first else first + 1  # headings alone ask for rows below them


def _continues_box(sheet: ShownSheet, row: int, columns: range) -> bool:
    return any(
        (row, at) in sheet.bordered or sheet.joins.get((row, at)) is Join.UP for at in columns
    )


def _prose_lines(sheet: ShownSheet, row: int) -> Iterator[SheetLine]:
    """Each cell is a line, but a label stays with the value beside it: 姓名：⇥王建国."""
    waiting = [*sheet.words[row].items()]
    while waiting:
        cells = [waiting.pop(0)]
        is_label = cells[0][1].rstrip().endswith(_COLONS)
        if is_label and waiting and not any(colon in waiting[0][1] for colon in _COLONS):
            cells.append(waiting.pop(0))
        columns, texts = zip(*cells, strict=True)
        yield SheetLine(sheet.name, row, columns, texts)


def _table_lines(sheet: ShownSheet, span: range, title_end: int) -> Iterator[SheetLine]:
    rows = [row for row in span if row not in sheet.hidden_rows]
    columns = _columns_of_table(sheet, rows, title_end)
    covered = {row for row in rows[1:] if _is_covered(sheet, row, columns)}
    rows = [row for row in rows if row not in covered]
    grid = [[_cell_text(sheet, (row, column)) for column in columns] for row in rows]
    asked = [[_as_taken(sheet, (row, column)) for column in columns] for row in rows]
    for number, at in [*find_blank_cells(asked)]:
        spot = rows[number], columns[at]
        if spot not in sheet.formulas and spot not in sheet.joins:
            grid[number][at] = BLANK
    for row, cells in zip(rows, grid, strict=True):
        spots = enumerate((row, column) for column in columns)
        joins = {at: sheet.joins[spot] for at, spot in spots if spot in sheet.joins}
        texts = tuple(cell or "" for cell in cells)
        height = next(size for size in count(1) if row + size not in covered)
        shows_joins = any(texts) or joins.get(0) is Join.UP
        yield SheetLine(sheet.name, row, columns, texts, joins if shows_joins else {}, height)


def _is_covered(sheet: ShownSheet, row: int, columns: Sequence[int]) -> bool:
    """Return whether every cell of the row is part of a merged one above it."""
    return all((row, column) in sheet.joins for column in columns)


def _columns_of_table(sheet: ShownSheet, rows: Sequence[int], title_end: int) -> tuple[int, ...]:
    """A card's last label has its cell behind it, inside the borders or under the title."""
    worded = [row for row in rows if row in sheet.words]
    left = min(min(sheet.words[row]) for row in worded)
    right = max(map(sheet.last_column, worded))
    ending_there = [row for row in worded if sheet.last_column(row) == right]
    has_gap = any(len(sheet.words[row]) <= right - left for row in ending_there)
    is_card = right == left or (has_gap and len(ending_there) > 1)
    is_drawn = _is_boxed(sheet, worded[0])
    is_last_box = is_drawn and (worded[0], right + 2) not in sheet.bordered
    has_box = (worded[0], right + 1) in sheet.bordered and (is_card or is_last_box)
    if has_box or (is_card and not is_drawn and title_end > right):
        right += 1
    return tuple(at for at in range(left, right + 1) if at not in sheet.hidden_columns)


def _as_taken(sheet: ShownSheet, spot: Spot) -> str | None:
    """Return a cell's text; in a row with words, a stand-in where a formula or a merge fills it."""
    if spot[0] in sheet.words and spot in sheet.formulas:
        return "0"
    is_covered = spot[0] in sheet.words and sheet.joins.get(spot) is Join.UP
    return "同上" if is_covered else _cell_text(sheet, spot)


def _cell_text(sheet: ShownSheet, spot: Spot) -> str | None:
    """None stands for a place that a cell to its left covers."""
    if sheet.joins.get(spot) is Join.LEFT:
        return None
    text = sheet.words.get(spot[0], {}).get(spot[1], "")
    gap = _GAP_BEFORE_UNIT.match(text)
    return BLANK + text[gap.end() :] if gap else text
