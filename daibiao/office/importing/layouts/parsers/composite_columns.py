"""Read fields that are spread over several columns or marked inside another column."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts
from daibiao.lib.names import read_names
from daibiao.lib.rows import cell_at
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch, is_signature_heading
from daibiao.office.importing.layouts.parsers.summed_columns import SummedParts
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.parsers.tick_columns import TickColumns
from daibiao.office.parsing import cells
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import FROM_TITLE, WHOLE_CELL
from daibiao.office.parsing.whole_cells import origin_of_choice
from daibiao.records.events.models import ON_LEAVE

_MARKS = "*＊★☆△▲●○◎※#＃"
_MARKED = re.compile(
    rf"代表[^，。；]{{0,6}}?(?:加|带|标|打|画|注|有)[^，。；]{{0,3}}?([{_MARKS}])"
    rf"|([{_MARKS}])[^，。；]{{0,6}}?(?:是|为|表示|的)[^，。；]{{0,4}}?代表"
)
_TITLED_NAME = re.compile(
    r"(?:^|[、,，;；\s])(?:[县区市镇乡]级?)?(?:人大)?(?:代表[:：]?[一-鿿·]{2,4}|[一-鿿·]{2,4}代表)(?=$|[、,，;；\s（(])"
)
MIN_CELLS = 2
_SEPARATOR = re.compile(r"[、,，;；\s]+")


_CONCURRENT_POST = re.compile(r"兼|还是|还当|另外|同时|也是")


# Deputies marked among other names: 调解人员（人大代表加*）, or 代表汤国富、调解员.


def _names_a_deputy(text: str) -> bool:
    """Whether the text has a personal name with the title "deputy" (代表) attached."""
    names = (name for found in _TITLED_NAME.findall(text) for name in read_names(found))
    return any(may_be_a_name(name.text) for name in names)


class MarkedNamesRule:
    """Fills an unmapped deputies field from names marked with * or 代表 in another column."""

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        free_fields = [
            field.name
            for field in match.kind.inferable
            if field.kind is Kind.PERSONS
            and "代表" in field.heading
            and field.name not in match.columns
        ]
        headings = [*match.headings.values(), *match.rest]
        marks = [(h.column, mark) for h in headings if (mark := _MARKED.search(h.text))]
        named = [
            column
            for name, column in match.columns.items()
            if (assigned := match.kind.field(name)) and assigned.kind is Kind.NAMES
        ]
        likely = [*named, *(h.column for h in match.rest)] if len(free_fields) == 1 else []
        titled = [
            column
            for column in likely
            if sum(_names_a_deputy(str(raw)) for _, raw in body.cells(column)) >= MIN_CELLS
        ]
        self.field = free_fields[0] if len(free_fields) == 1 and len(marks or titled) == 1 else ""
        if self.field and marks:
            self.column, mark = marks[0]
            self.mark = mark[1] or mark[2]
        elif self.field:
            self.column, self.mark = titled[0], "代表"

    @property
    def applies(self) -> bool:
        return bool(self.field)

    def add(self, line: ImportLine, row: Sequence[Any]) -> None:
        text = str(cell_at(row, self.column))
        marked = [name.strip(_MARKS) for name in _SEPARATOR.split(text) if self.mark in name]
        if marked:
            line.values.set(self.field, read_names("、".join(marked)), WHOLE_CELL)


# Fields read from several columns together: one column per option, parts, signatures.


class CompositeColumns:
    """Reads fields spread over several columns: check marks, summed parts, signatures."""

    def __init__(self, match: RegisterMatch, context: dict[str, Any], body: TableBody) -> None:
        self.ticked = TickColumns(match, body)
        self.parts = SummedParts(match, body, context.get("_unit", ""))
        rules: dict[str, MarkedNamesRule | TickColumns | SummedParts] = {
            "starred": MarkedNamesRule(match, body),
            "ticks": self.ticked,
            "parts": self.parts,
        }
        use = match.rules.use
        self.active_rules = [extra for name, extra in rules.items() if extra.applies and use(name)]
        sums = self.parts.parts if self.parts in self.active_rules else {}
        self.added_columns = {at: name for name, columns in sums.items() for at in columns[1:]}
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
        """Whether the table has any field that is spread over several columns."""
        return bool(self.active_rules or self.seat or self.leave or self.signed is not None)

    @property
    def columns(self) -> set[int]:
        """The indexes of the check-mark, partial-sum and extra leave columns that this reads."""
        used = (extra.columns for extra in (self.ticked, self.parts) if extra in self.active_rules)
        return {*self.leave}.union(*used)

    @property
    def summed(self) -> set[str]:
        """The names of the fields whose value is a sum of several columns."""
        return {*self.parts.parts, *self.parts.wholes, *(["leave"] if self.leave else [])}

    def add(self, line: ImportLine, row: Sequence[Any], section: Mapping[str, Any]) -> None:
        """Set those fields of a parsed record whose value is spread over several cells."""
        for extra in self.active_rules:
            extra.add(line, row)
        if self.seat and "level" in line.values:
            seat = section.get("level", self.seat)  # 二、县人大代表 over some of them
            line.values.set(
                "level", tuple(dict.fromkeys((*seat, *line.values["level"]))), FROM_TITLE
            )
        for column in self.leave:
            more = amounts.number_at(row, column)
            if more:
                line.values.set("leave", (line.values.get("leave") or 0) + more, WHOLE_CELL)
        if self.signed is not None and self.signed < len(row):
            self._read_signature(line, row[self.signed])

    @staticmethod
    def _read_signature(line: ImportLine, raw: Any) -> None:
        if raw not in ("", None):
            codes = match_choice_codes("Presence", cells.as_text(raw))  # 请假 where a name was due
            line.values.set("presence", codes[0] if len(codes) == 1 else "present", WHOLE_CELL)


def _extra_leave_columns(match: RegisterMatch) -> tuple[int, ...]:
    """Return the unmapped columns that also count people on leave: 病假 beside 事假."""
    leave = match.kind.field("leave")
    if leave is None or match.matrix or leave.name not in match.columns:
        return ()
    words = ((h.column, match_choice_codes("Presence", h.spellings[-1])) for h in match.rest)
    return tuple(column for column, codes in words if codes and codes[0] in ON_LEAVE)


def ask_signature(line: ImportLine) -> None:
    """Add a question about presence to a sign-in record that has no signature.

    If the remark explains it (请假), the presence is set from there instead.
    """
    if "presence" not in line.values:
        codes = match_choice_codes("Presence", cells.as_text(line.values.get("remark") or ""))
        if len(codes) == 1:
            line.values.set(
                "presence",
                codes[0],
                origin_of_choice("Presence", cells.as_text(line.values["remark"])),
            )  # 请假 in the remark says why there is none
            return
        line.doubt(
            "not_signed",
            "签到表上没有签名，看不出是否到会。",
            field="presence",
            suggestion="present",
            written="签到表",
        )
