"""Who leads a group where only the list of its members tells it: 计缜清（组长）."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.reading.choosing import match_choice_codes
from daibiao.reading.judging import Flaw
from daibiao.reading.lines import Line, Name

_MEMBERS = "members"
_LEADER = "leader"
_VICE = "vice"


class MemberRoleRule:
    """Reads a group's leaders from its member list if they have no column: 计缜清（组长）."""

    def __init__(self, match: Match) -> None:
        role_columns = {_LEADER, _VICE} & match.columns.keys()
        self.applies = (
            _MEMBERS in match.columns and match.kind.field(_LEADER) is not None and not role_columns
        )

    def read(self, line: Line, row: Sequence[Any], flaws: list[Flaw]) -> None:
        """Fill in the leader and vice leaders; they remain members too."""
        names = line.values.get(_MEMBERS)
        parts: dict[str, list[Name]] = {_LEADER: [], _VICE: []}
        for name in names if isinstance(names, tuple) else ():
            codes = (
                match_choice_codes("GroupPart", name.note)
                if isinstance(name, Name) and name.note
                else ()
            )
            if len(codes) == 1 and codes[0] in parts:
                parts[codes[0]].append(Name(name.text))
        if len(parts[_LEADER]) == 1:
            line.values[_LEADER] = parts[_LEADER][0]
        if parts[_VICE]:
            line.values[_VICE] = tuple(parts[_VICE])
