"""An attendance list of one event, where absentees have no date in 签到时间."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.body import Body
from daibiao.lib import dates
from daibiao.reading.lines import Line
from daibiao.reading.years import to_calendar_date

MIN_CELLS = 2
_TITLE = "event__title"


class SingleEventRule:
    """Gives undated lines the date that all other lines share."""

    def __init__(self, match: Match, body: Body, year: int) -> None:
        self.day = match.kind.day
        self.held_on: dt.date | None = None
        named = match.columns.get(_TITLE, -1)
        if not BY_CODE[match.kind.code].is_roll or match.matrix or self.day not in match.columns:
            return
        if named >= 0 and len({*body.column(named)} - {"", None}) > 1:
            return
        cells = [raw for raw in body.column(match.columns[self.day]) if raw not in ("", None)]
        days = {_day_of(raw, year) for raw in {*cells}}
        if len(days) == 1 and len(cells) >= MIN_CELLS:
            self.held_on = days.pop()

    @property
    def applies(self) -> bool:
        return self.held_on is not None

    def add(self, line: Line, row: Sequence[Any]) -> None:
        line.values.setdefault(self.day, self.held_on)


def _day_of(raw: Any, year: int) -> dt.date | None:
    if isinstance(raw, dt.datetime):
        return raw.date()
    written = dates.read(raw).days
    return to_calendar_date(written[0], written[0].year or year) if len(written) == 1 else None
