"""Reads a table in chunks, column by column, so that each distinct value is parsed once."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from operator import itemgetter
from typing import Any

from daibiao.lib.cell_text import is_ditto, may_be_ditto
from daibiao.lib.sheets import ERRORS
from daibiao.office.importing.layouts.parsers.column import ColumnParser, resolve_cell_reference
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.date_cells import DateCellReader
from daibiao.office.parsing.headings import ColumnHeading

CHUNK_ROWS = 1000  # rows
EMPTY = ("", None)
_AS_ABOVE = "同上"  # other words with 同 may refer to another column: 同左


class ChunkReader:
    """Makes one pass over the data rows, resolving ditto marks and filled-down blanks."""

    def __init__(
        self,
        body: TableBody,
        columns: Sequence[ColumnParser],
        headings: Mapping[str, ColumnHeading],
        filled: Mapping[tuple[int, int], Any],
        days: DateCellReader,
    ) -> None:
        self.body, self.columns, self.headings, self.filled = body, columns, headings, filled
        self.days = days
        self.half_struck = body.sheet.half_struck
        self.merged = {index for _, index in filled}
        self.last: list[Any] = [""] * len(columns)  # what stands above
        self.width = max((column.index for column in columns), default=0) + 1
        self.begin = self.end = 0
        self.resolved: list[list[Any]] = []
        self.clean_values: list[dict[str, Any] | None] = []

    def plain(self, at: int) -> dict[str, Any] | None:
        """Return the row's values by field, or None if a cell needs individual treatment.

        Dates are still raw. The caller may keep the dict.
        """
        if at >= self.end:
            self._read_chunk(at)
        return self.clean_values[at - self.begin]

    def cells(self, at: int) -> Iterator[tuple[ColumnParser, Any]]:
        """Yield the row's non-empty cells, with references resolved; call `plain` first."""
        for column, resolved in zip(self.columns, self.resolved, strict=True):
            if (raw := resolved[at - self.begin]) not in EMPTY:
                yield column, raw

    def _read_chunk(self, at: int) -> None:
        kinds, blank_row = self.body.kinds, [""] * self.width
        self.begin, self.end = at, min(at + CHUNK_ROWS, self.body.end)
        rows = [
            blank_row if n in kinds else row if len(row) >= self.width else [*row, *blank_row]
            for n, row in enumerate(self.body.rows[at : self.end], at)
        ]
        self.resolved, by_column, all_clean = [], [], True
        for nth, column in enumerate(self.columns):
            raws = [*map(itemgetter(column.index), rows)]
            new = set(raws).difference(column.clean_values)
            markers = {raw for raw in new if is_marker(raw)} if not self.half_struck else {*raws}
            if markers or column.carry or column.index in self.merged:
                self._resolve_column(nth, raws, markers, rows)
                new = set(raws).difference(column.clean_values)
            else:
                entries = (raw for raw in reversed(raws) if raw not in EMPTY)
                self.last[nth] = next(entries, self.last[nth])
            column.learn(new, raws)
            all_clean = all_clean and column.clean_values.keys() >= new
            if column.is_date:
                for raw in new:
                    self.days.learn(column.field.name, raw)
            self.resolved.append(raws)
            by_column.append([*map(column.clean_values.get, raws)])
        lines = zip(*by_column, strict=True) if by_column else [()] * len(rows)
        if all_clean:  # the common case
            self.clean_values = [*map(dict, map(chain.from_iterable, lines))]
        else:
            self.clean_values = [
                None if None in entries else dict(chain(*entries)) for entries in lines
            ]

    def _resolve_column(
        self, nth: int, raws: list[Any], markers: set[Any], rows: Sequence[Sequence[Any]]
    ) -> None:
        """Resolve ditto marks, merged or filled-down blanks and partly struck text in `raws`."""
        column, last, kinds = self.columns[nth], self.last[nth], self.body.kinds
        if not (column.carry or self.half_struck or column.index in self.merged):
            self._resolve_markers(nth, raws, markers, rows)
            return
        for n, raw in enumerate(raws):
            place = self.begin + n, column.index
            value = raw
            if raw in EMPTY:
                if place[0] in kinds:
                    continue
                is_carried = column.carry and place[0] not in column.kept_blank
                value = self.filled.get(place, last if is_carried else "")
            elif raw in markers and isinstance(raw, str):
                if raw in ERRORS:
                    continue
                value = self._resolve_cell(place, raw, rows[n], last)
            raws[n] = value
            if value not in EMPTY:
                last = value
        self.last[nth] = last

    def _resolve_markers(
        self, nth: int, raws: list[Any], markers: set[Any], rows: Sequence[Sequence[Any]]
    ) -> None:
        """Resolve only ditto marks and references (同左) in `raws`, leaving blanks empty."""
        column, before = self.columns[nth], self.last[nth]
        blanks, markers = {*EMPTY, *ERRORS}, markers.difference(ERRORS)
        as_above = {
            raw for raw in markers if (raw[0] != "同" or raw == _AS_ABOVE) and is_ditto(raw)
        }
        for n in [n for n, raw in enumerate(raws) if raw in markers]:
            above = n - 1
            while above >= 0 and raws[above] in blanks:
                above -= 1
            last = raws[above] if above >= 0 else before
            if raws[n] in as_above:
                raws[n] = last
            else:
                raws[n] = self._resolve_cell((self.begin + n, column.index), raws[n], rows[n], last)
        self.last[nth] = next((raw for raw in reversed(raws) if raw not in blanks), before)

    def _resolve_cell(self, place: tuple[int, int], raw: str, row: Sequence[Any], last: Any) -> Any:
        value = resolve_cell_reference(raw, row, self.headings, place[1]) if raw[0] == "同" else raw
        if isinstance(value, str) and is_ditto(value):
            return last
        return self.half_struck.get(place, value)


def is_marker(raw: Any) -> bool:
    """Whether a cell may be a ditto mark or another reference to a cell, or is a formula error."""
    return type(raw) is str and raw != "" and (may_be_ditto(raw) or raw[0] == "同" or raw in ERRORS)
