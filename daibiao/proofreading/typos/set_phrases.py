"""Set phrases that lack one character, where hardly anybody says what is left: 会[议]认为."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.language.neighbours import A_NUMBER
from daibiao.proofreading.language.readings import reading
from daibiao.proofreading.language.stretches import PAIR, all_likely
from daibiao.proofreading.typos.odd_places import is_common
from daibiao.proofreading.typos.often_right import lacks_nothing, may_be_right
from daibiao.proofreading.typos.weights import Kind
from daibiao.proofreading.words import set_phrases

# how much likelier it must become as words, and half as much as characters
SURELY = 10.3
# 镇党委 and 党委, 公益性岗位 and 公益岗位 are both said
_MAY_LACK = frozenset("性镇乡县市省区村副小大新老全我本各该已都也均")


def lost(whole: str, rests: Sequence[int]) -> Iterator[tuple[float, int, str]]:
    """How sure it is, where, and what; `rests` are where such three characters begin."""
    for at, sign in may_have_lost(whole, rests):
        score = _gain(whole, at, sign) - SURELY
        if score > 0:
            yield score, at, sign


def may_have_lost(whole: str, rests: Sequence[int]) -> Iterator[tuple[int, str]]:
    """Where, and what."""
    phrases = set_phrases()
    found = {
        (begin + int(told[at]), told[at + 1])
        for begin in rests
        if (told := phrases.get(whole[begin : begin + 3], ""))
        for at in range(0, len(told), 2)
    }
    for at, sign in found:
        before, behind = whole[at - 1 : at], whole[at : at + 1]
        if may_be_right(whole, Kind.FALLEN_OUT, at) or lacks_nothing(whole, at):  # 代表提的建议
            continue
        if at > PAIR and is_common(whole[at - PAIR : at]) and whole[at : at + PAIR] in rarity():
            continue  # 个体商户: two whole words lack nothing between them
        if before and behind and sign not in _MAY_LACK and not {before, behind} & {A_NUMBER, sign}:
            yield at, sign


def _gain(whole: str, at: int, sign: str) -> float:
    first = max(0, at - 2)
    head, tail = whole[first:at], whole[at : at + 2]
    now, then = (all_likely(head + told + tail, at - first) for told in ("", sign))
    if then <= now:
        return 0.0
    least = max(0.0, SURELY - (then - now) / 2)
    as_words = reading(whole[1:-1]).gain(at - 1, at - 1, sign, least)
    return as_words + (then - now) / 2 if as_words > 0 else 0.0
