"""A matrix: one side names deputies or homes, the other events or things, either way round."""

from __future__ import annotations

import datetime as dt
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.layouts.board_renewals import parse_board_cell, split_renewal
from daibiao.exchange.layouts.equipment_notes import condition_from_notes
from daibiao.exchange.layouts.table import Table
from daibiao.exchange.tables.sections import split_day
from daibiao.lib import amounts, dates
from daibiao.lib.names import read_name
from daibiao.lib.tidy import is_nothing
from daibiao.reading import cells, remarks
from daibiao.reading.choosing import choose, yes_no
from daibiao.reading.headings import Heading
from daibiao.reading.judging import Flaw
from daibiao.reading.lines import Line, cell_name
from daibiao.reading.witness import Evidence, comments_of
from daibiao.reading.years import when
from daibiao.registers.columns import Kind
from daibiao.registers.register import Register

_NO_DEPUTY = re.compile(r"(?:不是|非|未当选|还不是|不在任|未任|没当)[^，。]{0,4}代表|不在任|未在任")
_NUMBER = re.compile(r"^\s*\d+(?:\.\d+)?\s*[台套个块张把组架部件只条]?")
_WORDS = re.compile(r"[^\W\d年月日号]")
MAX_BLANK_SHARE = 0.05
_BROKEN = "broken"
_IS_BROKEN = re.compile(r"坏|故障|损|不能用|用不了")
HEADED = "headed"  # of a line: the table names its happenings one by one, each with its day
_COUNTED_IN = re.compile(r"[（(][套个台块张把组件只条部架]+[)）]$")  # 桌椅（套）


@dataclass
class ColumnMeaning:
    """What a wide column stands for: values that hold for every cell of it."""

    heading: Heading
    values: dict[str, Any]


class Matrix(Table):
    """One line per filled crossing; a stroke or an empty cell says nothing and gives none."""

    def __iter__(self) -> Iterator[Line]:
        sides = [ColumnMeaning(heading, self._side(heading)) for heading in self.match.rest]
        for plain in super().__iter__():
            for side in sides:
                line = self._crossing(plain, side)
                if line is not None:
                    yield from split_renewal(line) if self.by_days else (line,)

    @cached_property
    def register(self) -> Register:
        return BY_CODE[self.code]

    @cached_property
    def by_days(self) -> bool:
        """Whether the crossings say when: the day on which each board was put up."""
        return self.register.column(self.register.crossed).kind is Kind.DATE

    def _side(self, heading: Heading) -> dict[str, Any]:
        if not self.register.is_roll:
            text = _COUNTED_IN.sub("", cells.as_text(heading.text))
            thing = self.register.title or "item"
            return {thing if "home" in self.match.columns else "home": text}
        if "event__title" in self.match.columns:
            return {"person": read_name(heading.text)}
        return self._event(heading)

    def _event(self, heading: Heading) -> dict[str, Any]:
        """An event from its heading and the line under or over it; either may be the day."""
        only = dates.read_text(heading.text)  # in any notation: 2024、1、18
        is_a_day = only.days and only.days[0].day and not _WORDS.search(heading.text)
        title, days = ("", only.days) if is_a_day else split_day(heading.text)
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
            values["event__held_on"] = when(days[0], days[0].year or self.days.guide.year)
        return values

    def _crossing(self, plain: Line, side: ColumnMeaning) -> Line | None:
        at, column = plain.row - 1, side.heading.column
        row = self.sheet.rows[at]
        raw = row[column] if column < len(row) else ""
        if not plain.values or (raw in ("", None) and not self._left_out(row, side)):
            return None
        line = Line(
            self.code,
            plain.row,
            {**plain.values, **side.values},
            self.match.columns,
            facts=plain.facts | ({HEADED: True} if self.register.is_roll else {}),
            hidden=plain.hidden,
            struck=plain.struck,
            standing=plain.standing,
        )
        if isinstance(item := line.values.get("item"), str):
            line.values["item"] = _COUNTED_IN.sub("", item)  # 桌椅（套）
        crossed = self.register.column(self.register.crossed)
        line.cells = {key: cell_name(plain.row, column) for key in (crossed.field, *side.values)}
        flaw = self._entry(line, side, raw) if raw not in ("", None) else self._unmarked(column)
        if flaw is None:
            return None
        if (at, column) in self.sheet.struck:
            line.struck = True
        named, loose = comments_of(
            {c: t for (r, c), t in self.sheet.comments.items() if (r, c) == (at, column)}, {}
        )
        if flaw.code:
            self.judge.names.setdefault(flaw.field, crossed.heading)
            self.judge.judge(line, [flaw], Evidence(remarks.SILENT, named, loose))
        return line

    def _left_out(self, row: Sequence[Any], side: ColumnMeaning) -> bool:
        """An empty crossing in a roll that is nearly full, between two that are filled.

        Before the first and after the last somebody was no deputy.
        """
        if not self.register.is_roll:
            return False
        columns = [heading.column for heading in self.match.rest]
        filled = [c for c in columns if c < len(row) and row[c] not in ("", None)]
        between = bool(filled) and filled[0] < side.heading.column < filled[-1]
        return between and self.usual.get(side.heading.column, "") != ""

    @cached_property
    def usual(self) -> dict[int, str]:
        """What most cells of each wide column say, where hardly one of them is empty."""
        usual: dict[int, str] = {}
        for column in (heading.column for heading in self.match.rest):
            texts = [cells.as_text(raw) for _, raw in self.body.cells(column)]
            if texts.count("") <= MAX_BLANK_SHARE * len(texts):
                word, times = Counter(texts).most_common(1)[0]
                if times * 2 > len(texts):
                    usual[column] = word
        return usual

    def _entry(self, line: Line, side: ColumnMeaning, raw: Any) -> Flaw | None:
        """Put the crossing's own value into the line; None when it says that there is nothing."""
        if self.register.is_roll:
            return self._presence(line, raw)
        text = cells.as_text(raw)
        if is_nothing(text) or yes_no(text) is False:
            return None
        if self.by_days:
            return self._hung(line, raw)
        amount = amounts.read(raw)
        if amount.value is not None:
            line.values["quantity"] = amount.value
            more = _NUMBER.sub("", text).strip("（）()，, ")  # 1（坏，待修）
            if state := _state(more or _noted(line, side)):
                line.values["condition"] = state
            return Flaw("", "") if amount.value else None
        return self._condition(line, text)

    def _hung(self, line: Line, raw: Any) -> Flaw:
        """Read since when a board hangs, and what came of it: 2021.7.1，2024.3.26换新."""
        day, more = parse_board_cell(raw)
        line.facts |= more
        crossed = self.match.kind.field(self.register.crossed)
        flaw = self.days.read(line, crossed, day, {}) if crossed else None
        return flaw or Flaw("", "")

    def _condition(self, line: Line, text: str) -> Flaw | None:
        codes = choose("Condition", text) or ((_BROKEN,) if _IS_BROKEN.search(text) else ())
        if codes[:1] == ("missing",):
            return None
        if codes:
            line.values["condition"] = codes[0]
        elif not yes_no(text):  # 有 says that it is there
            return Flaw("quantity", "not_a_number", text)
        line.values["quantity"] = 1
        return Flaw("", "")

    def _unmarked(self, column: int) -> Flaw:
        likely = choose("Presence", cells.as_text(self.legend.word_for(self.usual[column])))
        if len(likely) != 1:
            return Flaw("presence", "not_marked")
        return Flaw(
            "presence", "not_marked", "", likely[0], f"这一次多数人写的是“{self.usual[column]}”"
        )

    def _presence(self, line: Line, raw: Any) -> Flaw | None:
        text = cells.as_text(self.legend.word_for(raw))
        codes = choose("Presence", text)
        if codes:
            line.values["presence"] = codes[0]
            return Flaw("", "")
        if is_nothing(text) or isinstance(raw, dt.date) or _NO_DEPUTY.search(text):
            return None
        return Flaw("presence", "unknown_word", text)


def _noted(line: Line, side: ColumnMeaning) -> str:
    """What the remark of a home says of the thing in this column: 电脑坏了，还没修."""
    thing = side.values.get("item")
    return (
        condition_from_notes(_COUNTED_IN.sub("", thing), (line.values.get("remark"),))
        if thing
        else ""
    )


def _state(text: str) -> str:
    """How a thing is, of several clauses by the first that says it: 主板坏，未修."""
    for clause in (text, *re.split(r"[，,；;]", text)):
        if len(codes := choose("Condition", clause)) == 1:
            return codes[0]
    return _BROKEN if _IS_BROKEN.search(text) else ""
