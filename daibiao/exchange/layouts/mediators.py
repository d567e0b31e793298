"""Small row rules that derive a field from a name list, a title or a number."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.lib.surnames import may_be_a_name
from daibiao.reading.judging import Flaw
from daibiao.reading.lines import Line, Name

_MEDIATORS = "mediators"
_DEPUTIES = "deputies"
_TITLE = r"(?:[市县区镇乡]级?)?(?:人大)?代表"
_BETWEEN = r"(?:^|[、，,；;/\s])"
# 村民代表 and 当事人代表 sit in no congress
_A_DEPUTY = re.compile(
    rf"{_BETWEEN}(?:{_TITLE}[:：\s]?([一-鿿]{{2,4}})"
    rf"|([一-鿿]{{2,4}}?)(?:{_TITLE}|\s?[（(](?:[^）)]*[、，,])?{_TITLE}(?:[、，,][^）)]*)?[）)]))"
    r"(?=$|[、，,；;/\s])"
)


class MediatorRule:
    """Finds deputies among the mediators by their title: 赵有田（人大代表）、李二梅."""

    def __init__(self, match: Match) -> None:
        self.column = match.columns.get(_MEDIATORS, -1)
        self.applies = self.column >= 0 and match.kind.field(_DEPUTIES) is not None

    def read(self, line: Line, row: Sequence[Any], flaws: list[Flaw]) -> None:
        """Fill in the deputies if the line has none; they remain mediators too."""
        if line.values.get(_DEPUTIES) or self.column >= len(row):
            return
        names = (before or behind for before, behind in _A_DEPUTY.findall(str(row[self.column])))
        if deputies := tuple(Name(name) for name in names if may_be_a_name(name)):
            line.values[_DEPUTIES] = deputies
