"""Joins the stops or sessions of one day's timetable into a single event."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import remove_spaces
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.tables.clock_times import are_hours
from daibiao.office.parsing.cells import counts_items
from daibiao.office.parsing.lines import ImportLine, ImportPage, LineStanding
from daibiao.office.parsing.origins import WHOLE_CELL, LineValues
from daibiao.records.catalogue import BY_CODE, EVENT_REGISTERS

# headings for the stops of a tour
_A_STOP = re.compile(
    r"(?:视察|检查|观摩|参观|调研|停留|考察)?(?:点位?|站点|点名称)|(?:视察|观摩|参观)点.*|第几站|站次"
)
_TOURS = frozenset({"inspections"})
MIN_ROWS = 2
MAX_TEXT_LENGTH = 90
_HOURS = "event__hours"  # not joined: the event starts with its first part


@dataclass(frozen=True)
class TimetableLines:
    """Merges the rows of one day's timetable into a single event, skipping cancelled ones."""

    table: TableParser
    title: str
    place: str
    items: frozenset[str]
    texts: frozenset[str]

    def __iter__(self) -> Iterator[ImportLine]:
        lines = [*self.table]
        parts = [line for line in lines if line.standing is LineStanding.CONFIRMED]
        yield from (line for line in lines if not parts and line)
        if not parts:
            return
        values = LineValues({}, WHOLE_CELL)
        for part in parts:
            for name, value in part.values.items():
                values.set(
                    name, self._merge_value(name, values.get(name), value), part.values.origin(name)
                )
        places = _join_names([str(part.values.get(self.place) or "") for part in parts])
        titles = _join_names([str(part.values.get(self.title) or "") for part in parts])
        values.set(self.title, places or titles, WHOLE_CELL)
        if places:
            values.set(self.place, places, WHOLE_CELL)
        first = parts[0]
        first.repair(
            "one_day",
            f"同一天的{len(parts)}行是一次活动的各个部分，合起来登记为一次",
            field=self.title,
        )
        problems = [problem for part in parts for problem in part.problems]
        remarks = tuple(words for part in parts for words in self._remark_of(part))
        yield replace(first, values=values, problems=problems, unmapped_cells=remarks)

    def _merge_value(self, name: str, before: Any, value: Any) -> Any:
        if name in self.items and name in self.table.match.columns and isinstance(value, int):
            return (before or 0) + value
        if isinstance(before, tuple) and isinstance(value, tuple):
            return tuple(dict.fromkeys((*before, *value)))
        if name in self.texts and before and value and str(value) not in str(before):
            return f"{before}；{value}"
        return value if before is None else before

    def _remark_of(self, part: ImportLine) -> Iterator[str]:
        """Yield a timetable row's text for the remark, since the joined fields may be truncated."""
        texts = (str(part.values.get(name) or "") for name in (self.place, self.title))
        words = "，".join(dict.fromkeys(filter(None, (*part.unmapped_cells, *texts))))
        if words:
            yield words


def join_timetable(page: ImportPage, match: RegisterMatch) -> ImportPage:
    """Return the parsed table as a single event, if it is a timetable or tour under one date."""
    table, register = page.source, BY_CODE[match.kind.code]
    happens = match.kind.slug in EVENT_REGISTERS and not register.is_roll and not match.matrix
    if not happens or not isinstance(table, TableParser) or register.day in match.columns:
        return page
    if register.day not in table.context or len([*table.body.data()]) < MIN_ROWS:
        return page
    headings = [*match.rest, *match.headings.values()]
    timed = any(are_hours(table.body.column(heading.column)) for heading in headings)
    stops = match.kind.slug in _TOURS and any(
        _A_STOP.fullmatch(remove_spaces(heading.text)) for heading in headings
    )
    if timed or stops:
        fields = match.kind.fields
        items = frozenset(f.name for f in fields if counts_items(f) or f.kind is Kind.ITEMS)
        texts = frozenset(f.name for f in fields if f.kind is Kind.TEXT) - {_HOURS}
        place = next((n for n in ("event__place",) if match.kind.field(n)), "")
        page.source = TimetableLines(table, register.title, place, items, texts)
    return page


def _join_names(names: list[str]) -> str:
    """Join names with 、; if too long, keep the first ones and add 等N处."""
    names = [*dict.fromkeys(filter(None, names))]
    text = "、".join(names)
    if len(text) <= MAX_TEXT_LENGTH:
        return text
    shown: list[str] = []
    while names and len("、".join([*shown, names[len(shown)]])) < MAX_TEXT_LENGTH - 10:
        shown.append(names[len(shown)])
    return f"{'、'.join(shown) or names[0][: MAX_TEXT_LENGTH - 10]}等{len(names)}处"
