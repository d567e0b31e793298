"""Fields read from several columns together: one column per option, parts, signatures."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from daibiao.events.models import ON_LEAVE
from daibiao.exchange.columns.match import Match, is_signature_heading
from daibiao.exchange.layouts.body import Body
from daibiao.exchange.layouts.marked_names import MarkedNamesRule
from daibiao.exchange.layouts.one_event import SingleEventRule
from daibiao.exchange.layouts.parts import SummedParts
from daibiao.exchange.layouts.signs import SymbolRule
from daibiao.exchange.layouts.tick_columns import TickColumns
from daibiao.lib import amounts
from daibiao.reading import cells
from daibiao.reading.choice_matching import match_choice_codes
from daibiao.reading.lines import Line
from daibiao.registers.columns import Kind

_CONCURRENT_POST = re.compile(r"兼|还是|还当|另外|同时|也是")


class CompositeColumns:
    """Finds such columns among the unassigned ones, and adds their values to each line."""

    def __init__(self, match: Match, context: dict[str, Any], body: Body, year: int) -> None:
        self.ticked = TickColumns(match, body)
        self.parts = SummedParts(match, body, context.get("_unit", ""))
        rules: dict[
            str, MarkedNamesRule | TickColumns | SummedParts | SingleEventRule | SymbolRule
        ] = {
            "starred": MarkedNamesRule(match, body),
            "ticks": self.ticked,
            "parts": self.parts,
            "one_event": SingleEventRule(match, body, year),
            "signs": SymbolRule(match, body),
        }
        use = match.rules.use
        self.active_rules = [extra for name, extra in rules.items() if extra.applies and use(name)]
        self.signed: int | None = None
        if context.get("_signed") and "presence" not in match.columns:
            signed = (h.column for h in match.rest if is_signature_heading(h) and use("signatures"))
            self.signed = next(signed, None)
        self.leave = [column for column in _extra_leave_columns(match) if use("more_leave")]
        level_heading = match.headings.get("level")  # 兼任 says where else they sit
        default_levels = context.get("level", ("township",))  # a roster of the town's own deputies
        level = match.kind.field("level")
        has_levels = level_heading and level and level.kind is Kind.CHOICES  # a home has one level
        is_concurrent = has_levels and level_heading and _CONCURRENT_POST.search(level_heading.text)
        self.seat = default_levels if is_concurrent and use("also_township") else ()

    @property
    def applies(self) -> bool:
        """Whether there are any."""
        return bool(self.active_rules or self.seat or self.leave or self.signed is not None)

    @property
    def columns(self) -> set[int]:
        """The columns that are read here."""
        used = (extra.columns for extra in (self.ticked, self.parts) if extra in self.active_rules)
        return {*self.leave}.union(*used)

    @property
    def summed(self) -> set[str]:
        """The fields that several columns make up."""
        return {*self.parts.parts, *self.parts.wholes, *(["leave"] if self.leave else [])}

    def add(self, line: Line, row: Sequence[Any], section: Mapping[str, Any]) -> None:
        """Add the values of one row."""
        for extra in self.active_rules:
            extra.add(line, row)
        if self.seat and "level" in line.values:
            seat = section.get("level", self.seat)  # 二、县人大代表 over some of them
            line.values["level"] = tuple(dict.fromkeys((*seat, *line.values["level"])))
        for column in self.leave:
            more = amounts.read(row[column]).value if column < len(row) else None
            if more:
                line.values["leave"] = (line.values.get("leave") or 0) + more
        if self.signed is not None and self.signed < len(row):
            self._read_signature(line, row[self.signed])

    @staticmethod
    def _read_signature(line: Line, raw: Any) -> None:
        if raw not in ("", None):
            codes = match_choice_codes("Presence", cells.as_text(raw))  # 请假 where a name was due
            line.values["presence"] = codes[0] if len(codes) == 1 else "present"


def _extra_leave_columns(match: Match) -> tuple[int, ...]:
    """Further columns that count people on leave: 病假 beside 事假."""
    leave = match.kind.field("leave")
    if leave is None or match.matrix or leave.name not in match.columns:
        return ()
    words = ((h.column, match_choice_codes("Presence", h.spellings[-1])) for h in match.rest)
    return tuple(column for column, codes in words if codes and codes[0] in ON_LEAVE)


def ask_signature(line: Line) -> None:
    """Ask whether somebody came who has not signed a list that everybody signs."""
    if "presence" not in line.values:
        codes = match_choice_codes("Presence", cells.as_text(line.values.get("remark") or ""))
        if len(codes) == 1:
            line.values["presence"] = codes[0]  # 请假 in the remark says why there is none
            return
        line.doubt(
            "not_signed",
            "签到表上没有签名，看不出是否到会。",
            field="presence",
            suggestion="present",
            written="签到表",
        )
