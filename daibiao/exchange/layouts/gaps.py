"""Single cells that nobody filled, in a column that every other line fills."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.body import Body
from daibiao.reading.lines import Line
from daibiao.registers.columns import Kind

MIN_CELLS_PER_GAP = 8
MAX_GAPS = 2
_CHECKED_KINDS = (Kind.CHOICE, Kind.YES_NO, Kind.NUMBER, Kind.PERSON, Kind.DATE)


class GapCheck:
    """By row, counted from 1, the fields whose cell is such a gap."""

    def __init__(self, match: Match, body: Body) -> None:
        self.by_row: dict[int, list[str]] = {}
        self.headings = {name: heading.text.strip() for name, heading in match.headings.items()}
        for field in [] if match.matrix else match.kind.fields:
            if field.kind not in _CHECKED_KINDS or field.name not in match.columns:
                continue
            if not 0 < body.empty(match.columns[field.name]) <= MAX_GAPS:
                continue  # as most columns: none at all, or many
            column = list(body.cells(match.columns[field.name]))
            gaps = [at for at, raw in column if raw in ("", None)]
            if len(column) >= MIN_CELLS_PER_GAP * len(gaps):
                for at in gaps:
                    self.by_row.setdefault(at + 1, []).append(field.name)

    def check(self, line: Line, _: Sequence[Any]) -> None:
        """Add a notice for each gap in the line; the line is still written."""
        asked = {problem.field for problem in line.problems}
        for name in self.by_row.get(line.row, ()):
            if name not in line.values and name not in asked:
                line.repair("left_empty", f"“{self.headings[name]}”没有填，先空着", field=name)
