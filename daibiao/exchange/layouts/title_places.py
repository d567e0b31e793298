"""The place of a happening where only its name tells it: 在前窑村代表之家教果树剪枝."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.reading.judging import Flaw
from daibiao.reading.lines import Line
from daibiao.reading.values import as_text

_EVENT_TITLE = "event__title"
_PLACES = ("event__place", "event__home")
_LEADING_PLACE = re.compile(
    r"^[在到于](.{2,16}?(?:之家|联络站|工作站|村委会?|村部|会议室|礼堂|广场|活动室|小学|中学|学校|基地|合作社))"
    r"(?=[学教讲办开培宣看听帮座召组举])"
)


class PlaceInTitleRule:
    """Reads the place from the title if it has no column: 在前窑村代表之家教果树剪枝."""

    def __init__(self, match: Match) -> None:
        self.applies = _EVENT_TITLE in match.columns and not any(
            n in match.columns for n in _PLACES
        )

    def read(self, line: Line, row: Sequence[Any], flaws: list[Flaw]) -> None:
        match = _LEADING_PLACE.match(as_text(line.values.get(_EVENT_TITLE)))
        if match:
            line.values.setdefault("event__place", match[1])
