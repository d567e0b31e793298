"""闭01 as the number of a paper says more than the title: it came between two sessions."""

from __future__ import annotations

from daibiao.exchange.columns.match import Match
from daibiao.exchange.tables.title_kinds import IN_SESSION
from daibiao.reading.lines import Line
from daibiao.reading.paper_numbers import was_submitted_in_session


class SessionNumberRule:
    """Reads from a number such as 闭01 that the paper was submitted between sessions."""

    def __init__(self, match: Match) -> None:
        self.applies = match.kind.field(IN_SESSION) is not None

    def read(self, line: Line, _row: object, _flaws: object) -> None:
        number = line.values.get("number")
        at_session = None if number is None else was_submitted_in_session(number)
        if at_session is not None:
            line.values[IN_SESSION] = at_session
