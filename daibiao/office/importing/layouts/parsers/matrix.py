"""Parse a cross table: deputies or homes along one side, events or equipment along the other."""

import datetime as dt
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.register import Register
from daibiao.lib import amounts, dates
from daibiao.lib.cell_names import cell_name
from daibiao.lib.cell_text import is_nothing
from daibiao.lib.date_tokens import DAY_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.names import read_name
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.parsers.equipment_notes import condition_from_notes
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.tables.sections import split_day
from daibiao.office.parsing import cells, remarks
from daibiao.office.parsing.choice_matching import match_choice_codes, parse_yes_no
from daibiao.office.parsing.evidence import LineEvidence, comments_of
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import FROM_TITLE, WHOLE_CELL, part_of
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.whole_cells import is_tentative, origin_of_choice
from daibiao.office.parsing.years import to_date_or_month
from daibiao.records.catalogue import BY_CODE

_RENEWED = lazy_re(
    rf"\s*({DAY_IN_CELL})\s*[，,；;、]\s*({DAY_IN_CELL})\s*"
    r"(?:换新?|更换|更新|重做|换了新的?)(?:的|了)?\s*"
)
_DATE_WITH_QUANTITY = lazy_re(rf"\s*({DAY_IN_CELL})\s*[（(]\s*(\d{{1,2}})\s*块\s*[)）]\s*")
_RENEWED_ON = "renewed_on"
_QUANTITY = "quantity"

_NO_DEPUTY = re.compile(r"(?:不是|非|未当选|还不是|不在任|未任|没当)[^，。]{0,4}代表|不在任|未在任")
_NUMBER = re.compile(r"^\s*\d+(?:\.\d+)?\s*[台套个块张把组架部件只条]?")
_WORDS = re.compile(r"[^\W\d年月日号]")
MAX_BLANK_SHARE = 0.05
_BROKEN = "broken"
_IS_BROKEN = re.compile(r"坏|故障|损|不能用|用不了")
FROM_MATRIX = "headed"  # key of a line's facts: it comes from an attendance matrix
_UNIT_SUFFIX = re.compile(r"[（(][套个台块张把组件只条部架]+[)）]$")  # 桌椅（套）


# Renewed boards: 2021.7.1，2024.3.26换新 gives an old board and a new one.


def parse_board_cell(raw: Any) -> tuple[Any, dict[str, Any]]:
    """Return the date when the board was put up, and any renewal date or quantity."""
    text = raw if isinstance(raw, str) else ""
    if match := _RENEWED.fullmatch(text):
        return match[1], {_RENEWED_ON: match[2]}
    if match := _DATE_WITH_QUANTITY.fullmatch(text):
        return match[1], {_QUANTITY: int(match[2])}
    return raw, {}


def split_replacement(line: ImportLine) -> Iterator[ImportLine]:
    """Yield the records of a row that lists a notice board on the wall of a deputies' home.

    A row with a date of replacement gives two: the old board, taken down that day, and the new one.
    """
    renewed_on, quantity = line.facts.pop(_RENEWED_ON, None), line.facts.pop(_QUANTITY, None)
    if quantity is not None:
        line.values.set(_QUANTITY, quantity, WHOLE_CELL)
    days = dates.read_text(renewed_on).days if renewed_on else ()
    if not days or not (put_up := line.values.get("put_up_on")):
        yield line
        return
    day = to_date_or_month(days[0], days[0].year or put_up.year)
    yield replace(line, values=line.values.changed({"taken_down_on": day}, WHOLE_CELL))
    yield replace(line, values=line.values.changed({"put_up_on": day}, WHOLE_CELL), problems=[])


# The matrix parser.


@dataclass
class ColumnMeaning:
    """A cross-table column and the field values that its heading gives each of its cells."""

    heading: ColumnHeading
    values: dict[str, Any]


class MatrixParser(TableParser):
    """Parses a cross table into one record per filled cell; dashes and blanks give none."""

    def __iter__(self) -> Iterator[ImportLine]:
        sides = [
            ColumnMeaning(heading, self._column_values(heading)) for heading in self.match.rest
        ]
        for row_line in super().__iter__():
            for side in sides:
                line = self._cell_line(row_line, side)
                if line is not None:
                    yield from split_replacement(line) if self.holds_dates else (line,)

    @cached_property
    def register(self) -> Register:
        return BY_CODE[self.code]

    @cached_property
    def holds_dates(self) -> bool:
        """Whether the cells hold dates: when each board was put up."""
        return self.register.column(self.register.import_hints.matrix_field).kind is Kind.DATE

    def _column_values(self, heading: ColumnHeading) -> dict[str, Any]:
        if not self.register.is_roll:
            text = _UNIT_SUFFIX.sub("", cells.as_text(heading.text))
            thing = self.register.title or "item"
            return {thing if "home" in self.match.columns else "home": text}
        if "event__title" in self.match.columns:
            return {"person": read_name(heading.text)}
        return self._event(heading)

    def _event(self, heading: ColumnHeading) -> dict[str, Any]:
        """Return an event's title and date from a column heading and the cells above and below."""
        parsed = dates.read_text(heading.text)  # in any notation: 2024、1、18
        is_a_day = parsed.days and parsed.days[0].day and not _WORDS.search(heading.text)
        title, days = ("", parsed.days) if is_a_day else split_day(heading.text)
        for other in (heading.parent, heading.below):
            if other in ("", None):
                continue
            if other_days := dates.read(other).days:
                days = days or other_days
            elif isinstance(other, str) and not title:
                title = other
        if not title and heading.parent:
            title = heading.parent
        values: dict[str, Any] = {"event__title": title}
        if days:
            values["event__held_on"] = to_date_or_month(
                days[0], days[0].year or self.days.guide.year
            )
        return values

    def _cell_line(self, row_line: ImportLine, side: ColumnMeaning) -> ImportLine | None:
        at, column = row_line.row - 1, side.heading.column
        row = self.sheet.rows[at]
        raw = cell_at(row, column)
        if not row_line.values or (raw in ("", None) and not self._is_unmarked(row, side)):
            return None
        line = ImportLine(
            self.code,
            row_line.row,
            row_line.values.changed(side.values, FROM_TITLE),
            self.match.columns,
            facts=row_line.facts | ({FROM_MATRIX: True} if self.register.is_roll else {}),
            hidden=row_line.hidden,
            struck=row_line.struck,
            standing=row_line.standing,
            shaped_row=at,
            shaped_columns=self.match.columns,
            shaped_column=column,
        )
        if isinstance(item := line.values.get("item"), str):
            line.values.set("item", _UNIT_SUFFIX.sub("", item), FROM_TITLE)  # 桌椅（套）
        crossed = self.register.column(self.register.import_hints.matrix_field)
        line.cells = {key: cell_name(row_line.row, column) for key in (crossed.field, *side.values)}
        flaw = (
            self._read_cell(line, side, raw)
            if raw not in ("", None)
            else self._unmarked_flaw(column)
        )
        if flaw is None:
            return None
        if (at, column) in self.sheet.struck:
            line.struck = True
        named, loose = comments_of(
            {c: t for (r, c), t in self.sheet.comments.items() if (r, c) == (at, column)}, {}
        )
        if flaw.code:
            self.validator.names.setdefault(flaw.field, crossed.heading)
            self.validator.validate(line, [flaw], LineEvidence(remarks.EMPTY_REMARK, named, loose))
        return line

    def _is_unmarked(self, row: Sequence[Any], side: ColumnMeaning) -> bool:
        """Whether an empty cell lies between filled ones in a nearly full attendance matrix.

        Before the first filled cell and after the last, the person was not in office.
        """
        if not self.register.is_roll:
            return False
        columns = [heading.column for heading in self.match.rest]
        filled = [c for c in columns if cell_at(row, c) not in ("", None)]
        between = bool(filled) and filled[0] < side.heading.column < filled[-1]
        return between and self.usual.get(side.heading.column, "") != ""

    @cached_property
    def usual(self) -> dict[int, str]:
        """Return, by column index, the majority value of each almost completely filled column."""
        usual: dict[int, str] = {}
        for column in (heading.column for heading in self.match.rest):
            texts = [cells.as_text(raw) for _, raw in self.body.cells(column)]
            if texts.count("") <= MAX_BLANK_SHARE * len(texts):
                word, times = Counter(texts).most_common(1)[0]
                if times * 2 > len(texts):
                    usual[column] = word
        return usual

    def _read_cell(self, line: ImportLine, side: ColumnMeaning, raw: Any) -> ValueFlaw | None:
        """Set a cell's value on the record; return its problem (empty if none), or None to skip."""
        if self.register.is_roll:
            return self._read_presence(line, raw)
        text = cells.as_text(raw)
        if is_nothing(text) or parse_yes_no(text) is False:
            return None
        if self.holds_dates:
            return self._read_board_date(line, raw)
        amount = amounts.read(raw)
        if amount.value is not None:
            line.values.set("quantity", amount.value, WHOLE_CELL)
            more = _NUMBER.sub("", text).strip("（）()，, ")  # 1（坏，待修）
            if state := _parse_condition(more or _condition_in_remark(line, side)):
                line.values.set(
                    "condition", state, part_of(text) if is_tentative(text) else WHOLE_CELL
                )
            return ValueFlaw("", "") if amount.value else None
        return self._read_condition(line, text)

    def _read_board_date(self, line: ImportLine, raw: Any) -> ValueFlaw:
        """Read from a cell the dates when a wall board was put up and replaced."""
        day, more = parse_board_cell(raw)
        line.facts |= more
        crossed = self.match.kind.field(self.register.import_hints.matrix_field)
        flaw = self.days.read(line, crossed, day, {}) if crossed else None
        return flaw or ValueFlaw("", "")

    def _read_condition(self, line: ImportLine, text: str) -> ValueFlaw | None:
        codes = match_choice_codes("Condition", text) or (
            (_BROKEN,) if _IS_BROKEN.search(text) else ()
        )
        if codes[:1] == ("missing",):
            return None
        if codes:
            line.values.set("condition", codes[0], origin_of_choice("Condition", text))
        elif not parse_yes_no(text):  # 有 says that it is there
            return ValueFlaw("quantity", "not_a_number", text)
        line.values.set("quantity", 1, WHOLE_CELL)
        return ValueFlaw("", "")

    def _unmarked_flaw(self, column: int) -> ValueFlaw:
        likely = match_choice_codes(
            "Presence", cells.as_text(self.legend.word_for(self.usual[column]))
        )
        if len(likely) != 1:
            return ValueFlaw("presence", "not_marked")
        return ValueFlaw(
            "presence", "not_marked", "", likely[0], f"这一次多数人写的是“{self.usual[column]}”"
        )

    def _read_presence(self, line: ImportLine, raw: Any) -> ValueFlaw | None:
        text = cells.as_text(self.legend.word_for(raw))
        codes = match_choice_codes("Presence", text)
        if codes:
            line.values.set("presence", codes[0], origin_of_choice("Presence", text))
            return ValueFlaw("", "")
        if is_nothing(text) or isinstance(raw, dt.date) or _NO_DEPUTY.search(text):
            return None
        return ValueFlaw("presence", "unknown_word", text)


def _condition_in_remark(line: ImportLine, side: ColumnMeaning) -> str:
    """Return the condition that the row's remark gives this column's item (电脑坏了), or ""."""
    thing = side.values.get("item")
    return (
        condition_from_notes(_UNIT_SUFFIX.sub("", thing), (line.values.get("remark"),))
        if thing
        else ""
    )


def _parse_condition(text: str) -> str:
    """Return the condition from the first clause that has one (主板坏，未修), or ""."""
    for clause in (text, *re.split(r"[，,；;]", text)):
        if len(codes := match_choice_codes("Condition", clause)) == 1:
            return codes[0]
    return _BROKEN if _IS_BROKEN.search(text) else ""
