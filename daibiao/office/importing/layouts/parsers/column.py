"""Parse the cells of one column, with a cache of the values already seen."""

import dataclasses
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.sheets import ERRORS
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.legend import SignLegend
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.cells import (
    CellParser,
    ParsedCell,
    as_text,
    cell_parser_for,
    says_nothing,
)
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.extra_words import has_extra_words
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import is_due
from daibiao.records.catalogue import BY_CODE

# (choices, word) → its meaning if another word of the column has the usual one
_SECOND_MEANINGS = {("Topic", "卫生"): "environment"}

# Ballots are handed out once for all units of an appraisal, and hold for each of them.
_NOT_ADDED = ("number", "progress", "issued", "returned", "valid", "void_ballots")

_FOOTNOTE_MARKS = tuple("*＊※#?？√✓✔×✘★☆△▲▽▼○●◎◇◆□■↑↓")
MAX_WORDS = 10_000
FieldValues = tuple[tuple[str, Any], ...]
_AS_LEFT = frozenset({"同左", "同左栏", "同前栏", "同前一栏", "同左边"})


# Interprets a word by the others in its column: 卫生 beside 看病, 赞同 beside 大体赞同.


def with_column_context(
    read: CellParser, field: ImportField, cells: Callable[[], Iterable[Any]]
) -> CellParser:
    """Return a parser that reads an ambiguous word by the other words in its column.

    Beside 看病, the topic 卫生 means sanitation, not health.
    """
    if not field.choices:
        return read
    others = {raw.strip() for raw in {*cells()} if isinstance(raw, str) and raw}
    meanings = _second_meanings(field.choices, others)

    def known(raw: Any) -> ParsedCell:
        code = meanings.get(raw.strip()) if isinstance(raw, str) else None
        return ParsedCell(code) if code else read(raw)

    return known if meanings else read


def _second_meanings(choices: str, others: set[str]) -> Mapping[str, str]:
    """Return word → option code for the ambiguous words that take their rarer meaning here.

    That is so if another word of the column has the usual meaning and none has the rarer one: 卫生
    beside 看病, unless 环境 is there too.
    """
    words = {word: code for (own, word), code in _SECOND_MEANINGS.items() if own == choices}
    taken = {code for word in others - words.keys() for code in match_choice_codes(choices, word)}
    return {
        word: code
        for word, code in words.items()
        if {*match_choice_codes(choices, word)} <= taken and code not in taken
    }


# The column's parser and cache.


@dataclass(slots=True)
class ColumnParser:
    """A column's parser; `clean_values` caches the field values of cells without a flaw."""

    field: ImportField
    index: int
    read: CellParser
    is_date: bool
    carry: bool = False
    kept_blank: frozenset[int] = frozenset()  # rows that `carry` does not fill
    memo: dict[Any, ParsedCell] = dataclasses.field(default_factory=dict)
    clean_values: dict[Any, FieldValues] = dataclasses.field(default_factory=dict)

    def parse(self, raw: Any) -> ParsedCell:
        """Return the parsed cell, from the cache if possible."""
        reading = self.memo.get(raw)
        if reading is None:
            reading = self.read(raw)
            if len(self.memo) >= MAX_WORDS:
                self.memo.clear()
            self.memo[raw] = reading
        return reading

    def learn(self, new: set[Any], chunk: Iterable[Any]) -> None:
        """Parse and cache the `new` cell values; problem cells are left to be parsed row by row."""
        if len(self.clean_values) + len(new) > MAX_WORDS:
            self.clean_values.clear()
            new = {*chunk}
        for raw in new:
            if (values := self._parse_clean(raw)) is not None:
                self.clean_values[raw] = values

    def _parse_clean(self, raw: Any) -> FieldValues | None:
        if raw == "" or raw is None:
            return ()
        if type(raw) is str and (raw in ERRORS or has_extra_words(self.field, raw)):
            return None
        if self.is_date:
            return ((self.field.name, raw),)
        reading = self.read(raw)
        if reading.flaw or reading.is_partial or reading.note:
            return None
        return () if reading.value is None else ((self.field.name, reading.value),)


def columns_of(
    match: RegisterMatch, body: TableBody, legend: SignLegend, unit: str
) -> list[ColumnParser]:
    """Return a parser for each mapped column: the main date first, deadlines last.

    Deadlines may be relative to other dates. `unit` is the default unit of amounts.
    """
    columns = []
    for name, index in match.columns.items():
        if (field := match.kind.field(name)) is None:
            continue
        heading = match.headings[name]
        read = legend.wrap_reader(cell_parser_for(field, heading.text, heading.unit or unit))
        parser = with_column_context(read, field, partial(body.column, index))
        if field.kind in (Kind.NUMBER, Kind.MONEY) or field.name == "number":
            parser = partial(_marking_unread, parser)
        columns.append(ColumnParser(field, index, parser, field.kind in (Kind.DATE, Kind.MONTH)))
    day = match.kind.day or "due"
    return sorted(columns, key=lambda c: (c.field.name != day, is_due(c.field.heading)))


def _marking_unread(read: CellParser, raw: Any) -> ParsedCell:
    """Parse a number, flagging a filled cell that has none or ends in a footnote mark (*)."""
    parsed = read(raw)
    if parsed.flaw or parsed.note or parsed.is_partial:
        return parsed
    if parsed.value is None and not says_nothing(raw):
        return ParsedCell(None, "not_read", as_text(raw))
    if parsed.value and isinstance(raw, str) and raw.strip().endswith(_FOOTNOTE_MARKS):
        return ParsedCell(parsed.value, "marked_number", as_text(raw))
    return parsed


def is_added_up(register: str, field: ImportField) -> bool:
    """Whether the field is an amount or a count, and not a rate, a share or a serial number."""
    factors = BY_CODE[register].import_hints.product_fields[1:]
    return field.kind in (Kind.NUMBER, Kind.MONEY) and field.name not in (*factors, *_NOT_ADDED)


def resolve_cell_reference(
    raw: str, row: Sequence[Any], headings: Mapping[str, ColumnHeading], at: int
) -> Any:
    """Return the cell that a "same as" text refers to, or else `raw`.

    同排班 means the cell under 排班代表, and 同左 the one to the left.
    """
    if raw.strip() in _AS_LEFT:
        return row[at - 1] if 0 < at <= len(row) else raw
    word = raw.strip()[1:]
    named = [h for h in headings.values() if len(word) > 1 and word in h.text]
    if raw[:1] != "同" or len(named) != 1 or named[0].column >= len(row):
        return raw
    return row[named[0].column]


# Not methods of Table: a bound method would keep all its rows alive in a reference cycle.
def cells_of(match: RegisterMatch, body: TableBody, name: str) -> Iterator[Any]:
    """Return the data cells of the column mapped to field `name`."""
    return (cell for _, cell in body.cells(match.columns[name]))


def cells_by_row(match: RegisterMatch, body: TableBody, name: str) -> Iterable[tuple[int, Any]]:
    """Return a field's cells with their row indexes; nothing if it has no column."""
    return body.cells(match.columns[name]) if name in match.columns else ()
