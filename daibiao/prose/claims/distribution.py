"""Distribute numbers over previously named owners: 两村分别反映意见15条、11条."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from daibiao.prose.claims.clause import Clause
from daibiao.prose.lexicon.vocabulary import Role

# 两村, 三个代表之家, 这两名代表
_COLLECTIVE_REFERENCE = re.compile(
    "(?:这|上述|以上)?[两二三四五六七八九十](?:个|家|名|位)?"
    "(?:代表之家|代表小组|代表|小组|社区|单位|站所|[村组人家站])"
)


def latest_names(clause: Clause, before: tuple[str, ...]) -> tuple[str, ...]:
    """Return the clause's names, or `before` if it has none."""
    named = tuple(dict.fromkeys(w.meaning for w in clause.words if w.role is Role.NAME))
    return named or before


def distribute(text: str, clause: Clause, owners: Sequence[str]) -> Clause:
    """Give each owner one number; return the clause unchanged if it has names or the counts
    differ.
    """
    has_one_unit = len({part.slot.unit for part in clause.parts}) == 1
    if not (has_one_unit and len(clause.parts) == len(owners) > 1 and clause.left):
        return clause
    if any(word.role is Role.NAME for word in clause.words):
        return clause
    reference = _COLLECTIVE_REFERENCE.search(text, clause.words[0].start, clause.end)
    start, end = reference.span() if reference else (0, 0)
    parts = [
        replace(part, before=tuple(w for w in part.before if not start <= w.start < end))
        for part in clause.parts
    ]
    return replace(clause, parts=parts, left=(), in_turn=tuple(owners))
