"""Find columns that only count the entries of another column, and check those counts."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts
from daibiao.lib.cell_text import is_ditto
from daibiao.lib.names import households_in
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.column import ColumnParser
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.cells import ParsedCell
from daibiao.office.parsing.lines import ImportLine

_LISTS = frozenset({Kind.PERSONS, Kind.NAMES, Kind.ITEMS, Kind.NUMBER})
_COUNTS = re.compile(r"数$|数量$|^共?计$")
MIN_PAIRS = 4
MIN_AGREEING_SHARE = 0.8
Listed = tuple[str, str, int, Callable[[Any], ParsedCell]]  # field, heading, column, its reader


@dataclass(frozen=True, slots=True)
class CountColumn:
    """A column that counts the names or items in another column, which `listed` describes."""

    column: int
    heading: str
    listed: Listed

    def check(self, line: ImportLine, row: Sequence[Any]) -> None:
        """Add a question if the count differs from the list, suggesting the list's length."""
        name, heading, column, read = self.listed
        number, listed_count = _number(row, self.column), _count_listed(row, column, read)
        if number is None or listed_count is None or name not in line.values:
            return
        if number == listed_count:
            self._note_unnamed_households(line, row)
            return
        line.doubt(
            "counted_otherwise",
            f"“{self.heading}”写的是{number}，“{heading}”里列出来的是{listed_count}，请核对",
            field=name,
            suggestion=f"按列出来的{listed_count}登记",
            evidence="列出来的说得清是哪些",
        )

    def _note_unnamed_households(self, line: ImportLine, row: Sequence[Any]) -> None:
        """Add a notice for each entry that gives a number of households without their names."""
        name, heading, column, read = self.listed
        value = read(row[column]).value
        is_several = isinstance(value, tuple) and not hasattr(value, "text")
        all_named = value if is_several else (value,)
        for household in all_named:
            text = getattr(household, "text", "")
            if (number := households_in(text)) > 1:
                words = f"“{text}”只有户数，没有写是哪几户，按{number}户登记"
                line.repair("only_counted", f"“{heading}”里{words}", field=name)


def find_tallies(
    match: RegisterMatch, columns: Sequence[ColumnParser], body: TableBody
) -> Iterator[CountColumn]:
    """Yield the unmapped columns whose number mostly equals the length of a listing cell."""
    lists: list[Listed] = [
        (c.field.name, match.headings[c.field.name].text.strip(), c.index, c.parse)
        for c in columns
        if c.field.kind in _LISTS
    ]
    for heading in match.rest:
        if not _COUNTS.search(heading.spellings[-1]):
            continue
        for listed in lists:
            pairs = [
                (number, listed_count)
                for _, row in body.data()
                if (number := _number(row, heading.column)) is not None
                if (listed_count := _count_listed(row, listed[2], listed[3])) is not None
            ]
            agree = sum(number == listed_count for number, listed_count in pairs)
            if len(pairs) >= MIN_PAIRS and agree >= MIN_AGREEING_SHARE * len(pairs):
                yield CountColumn(heading.column, heading.text.strip(), listed)
                break


def _number(row: Sequence[Any], index: int) -> int | None:
    value = amounts.number_at(row, index)
    return int(value) if value is not None else None


def _count_listed(row: Sequence[Any], index: int, read: Callable[[Any], ParsedCell]) -> int | None:
    """Return the number of entries listed in a cell, or None if it is no list."""
    raw = cell_at(row, index)
    if not isinstance(raw, str) or not raw or is_ditto(raw):
        return None
    reading = read(raw)
    if reading.flaw in ("counted_items", "counted_names"):
        return int(reading.value)
    names = reading.value
    if hasattr(names, "text"):
        return households_in(names.text)
    if not isinstance(names, tuple):
        return None
    return sum(households_in(getattr(household, "text", "")) for household in names)
