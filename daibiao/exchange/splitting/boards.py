"""All boards of a home in one cell, and which of them was renewed: each board is a line."""

from __future__ import annotations

import datetime as dt
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.table import Table
from daibiao.lib import dates, items
from daibiao.reading.lines import Line, Page
from daibiao.reading.years import to_date_or_month

BOARDS = "wall-boards"
_NAMED = re.compile(r"《([^》]+)》")
_RENEWED = re.compile(r"换(?:了|成|上)?[^，。；]{0,4}新|更新|重做|新的")
_SEPARATOR = re.compile(r"[、，,]")
_A_BOARD = re.compile(r"(?:制度|职责|名单|办法|规则|流程|流程图|简介|公约|权利|义务)$")
MIN_BOARDS = 2


@dataclass(frozen=True)
class BoardLines:
    """The lines of a table, one for each board where a cell lists as many as the line counts."""

    table: Table

    def __iter__(self) -> Iterator[Line]:
        for line in self.table:
            names = _boards_in(str(line.values.get("board") or ""), line.values.get("quantity"))
            if len(names) < MIN_BOARDS:
                yield line
                continue
            what_changed = self._renewal_in(line)
            for at, name in enumerate(names):
                values = line.values | {"board": name, "quantity": 1}
                own = replace(line, values=values, problems=[] if at else line.problems)
                yield from _split_renewal(own, what_changed, self.table.workbook.year)

    def _renewal_in(self, line: Line) -> str:
        row: Sequence[Any] = self.table.sheet.rows[line.row - 1]
        cells = (cell for cell in row if isinstance(cell, str))
        return next((cell for cell in cells if _NAMED.search(cell) and _RENEWED.search(cell)), "")


def _boards_in(text: str, counted: Any) -> Sequence[str]:
    """Split the text if the parts match `counted`, or all sound like boards."""
    if len(named := _NAMED.findall(text)) > 1 and counted in (None, len(named)):
        return named
    for names in (items.split(text), [part.strip() for part in _SEPARATOR.split(text)]):
        if counted == len(names) or (counted is None and all(map(_A_BOARD.search, names))):
            return names
    return [text]


def _split_renewal(line: Line, what_changed: str, year: int) -> Iterator[Line]:
    """The board, and the one that took its place: 取下旧的《代表学习制度》，换了新的."""
    named, written = set(_NAMED.findall(what_changed)), dates.read_text(what_changed).days
    day = to_date_or_month(written[0], written[0].year or year) if written else None
    if named:
        line.values.pop("taken_down_on", None)
    if line.values["board"] not in named or not isinstance(day, dt.date):
        yield line
        return
    line.values["taken_down_on"] = day
    yield line
    values = {name: value for name, value in line.values.items() if name != "taken_down_on"}
    yield replace(line, values=values | {"put_up_on": day}, problems=[])


def split_boards(page: Page, match: Match) -> Page:
    """The page of a table of boards with a line for each."""
    table = page.source
    if match.kind.slug != BOARDS or "board" not in match.columns or not isinstance(table, Table):
        return page
    cells = [str(raw) for _, raw in table.body.cells(match.columns["board"]) if raw]
    if any(_SEPARATOR.search(text) or len(_boards_in(text, None)) > 1 for text in cells):
        page.source = BoardLines(table)
    return page
