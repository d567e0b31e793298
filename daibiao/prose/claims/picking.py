"""What the words behind a number do with it: they begin the next matter, or pick some."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.prose.claims.asides import ACTION_VERBS
from daibiao.prose.claims.clause import ClausePart
from daibiao.prose.lexicon.vocabulary import Role, Word

_HOLDING_VERBS = ACTION_VERBS | {"办", "办了", "办过", "举办了", "开展了", "组织了"}
_ATTENDANCE_ACTS = frozenset({"参加", "实到"})  # 有19人次代表参加
EXISTENTIALS = frozenset({"有", "已有", "还有", "只有", "仅有", "共有"})


def words_from_verb(text: str, words: Sequence[Word]) -> Sequence[Word]:
    """Return the words from the verb on: 在3个代表之家举办各类培训 counts courses, not homes."""
    doing = (n for n, word in enumerate(words) if text[word.start : word.end] in _HOLDING_VERBS)
    return words[next(doing, len(words)) :]


def selecting_acts(text: str, part: ClausePart) -> frozenset[str]:
    """Return the acts that select a subset: 有3个代表之家接待群众20人次以上."""
    is_some = part.before and text[part.before[-1].start : part.slot.start] in EXISTENTIALS
    words = (*part.after, *part.near)
    if words and text.startswith("是", words[0].start):
        return frozenset()  # 有27件是会上提的
    # 有2条查摆问题: all of them were
    first = next((n for n, word in enumerate(words) if word.role is Role.THING), 0)
    return frozenset(
        w.meaning
        for w in words[first:]
        if is_some and w.role is Role.ACT and w.meaning not in _ATTENDANCE_ACTS
    )
