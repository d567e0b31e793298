"""Deputies marked among other names: 调解人员（人大代表加*）; or called so: 代表汤国富、调解员."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.body import Body
from daibiao.lib.names import read_names
from daibiao.reading.lines import Line
from daibiao.registers.columns import Kind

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


class MarkedNamesRule:
    """Fills the field of deputies that has no column of its own from the marked names."""

    def __init__(self, match: Match, body: Body) -> None:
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
            if sum(bool(_TITLED_NAME.search(str(raw))) for _, raw in body.cells(column))
            >= MIN_CELLS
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

    def add(self, line: Line, row: Sequence[Any]) -> None:
        text = str(row[self.column]) if self.column < len(row) else ""
        marked = [name.strip(_MARKS) for name in _SEPARATOR.split(text) if self.mark in name]
        if marked:
            line.values[self.field] = read_names("、".join(marked))
