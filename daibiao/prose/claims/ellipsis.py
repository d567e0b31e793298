"""Restore words that a number shares with the previous one: 上半年培训980人次，下半年870人次."""

from __future__ import annotations

from collections.abc import Mapping

from daibiao.prose.claims.claim import Claim
from daibiao.prose.claims.clause import ClausePart
from daibiao.prose.lexicon.vocabulary import Names, Role

_PARALLEL = frozenset({Role.WHEN, Role.NAME, Role.TOWN})
_SESSION_PHASES = frozenset({"会上", "闭会"})
_TOTAL_WORDS = frozenset({"合计", "累计"})


def find_parallel_claim(
    part: ClausePart,
    last: Claim | None,
    wholes: Mapping[str, Claim],
    names: Names,
    *,
    is_parallel: bool,
) -> Claim | None:
    """Return the earlier claim that the part repeats with another time or name, or None.

    `wholes` has the latest claim per unit: in 接待日平均9次，每次接待3人次。其中镇机关代表之家15次
    the 15 belongs to what was counted in 次.
    """
    kinds = {named.kind for w in part.own for named in names.get(w.meaning, ())}
    is_parallel = is_parallel or any(word.role in _PARALLEL for word in part.own)
    if not is_parallel or "matter" in kinds:
        return None
    if (
        last
        and last.meanings & _SESSION_PHASES
        and any(word.meaning in _TOTAL_WORDS for word in part.before)
    ):
        return None  # 会上11件，闭会期间7件，全年合计18件
    if last is not None and last.slot.unit == part.slot.unit:
        return last
    return wholes.get(part.slot.unit) if part.is_part and kinds else None


def inherit_list_verb(
    text: str, part: ClausePart, last: Claim | None, meanings: frozenset[str]
) -> frozenset[str]:
    """Return the meanings plus a verb that the list gives once: 走访上滩村20户次、下滩村17户次."""
    if (
        last is None
        or not meanings
        or not meanings < last.meanings
        or last.slot.unit != part.slot.unit
    ):
        return meanings
    is_next = text[last.slot.end : part.own[0].start].strip() == "、" if part.own else False
    return last.meanings if is_next and any(w.role is Role.NAME for w in part.own) else meanings
