"""Where characters follow one another strangely, and what may have been meant there.

Every character is held against those that sound or look like it, against the next one in its
place, and against nothing where it stands twice; `fallen_out.py` tells what may be lacking.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from daibiao.proofreading.language.homophones import homophones
from daibiao.proofreading.language.lexicon import mixed_up, rarity, taken_in_print
from daibiao.proofreading.language.neighbours import (
    A_NUMBER,
    BEGIN,
    often_before,
    often_behind,
    times_seen,
)
from daibiao.proofreading.language.stretches import PAIR, standing
from daibiao.proofreading.language.word_pairs import STRANGE as STRANGE_WORD
from daibiao.proofreading.language.word_pairs import rarity_of_words
from daibiao.proofreading.typos.fallen_out import lacking
from daibiao.proofreading.typos.odd_places import Odd, is_common, is_odd, is_of_a_word
from daibiao.proofreading.typos.often_right import (
    COUNTED_ONE_BY_ONE,
    LEFT_ALONE,
    OFTEN_SEEN,
    is_of_two_words,
)
from daibiao.proofreading.typos.weights import Kind

STRANGE, NOT_TOO_RARE = 13.0, 14.6
_NOBODY = frozenset[str]()
_LINKS = frozenset("向和与把从")
_EACH = frozenset("一0的")
_NUMERALS = frozenset(f"{A_NUMBER}二两三四五六七八九十百千万几")
COUNTED = frozenset(f"{A_NUMBER}万亿")
# 柳林村村民
OF_A_PLACE = frozenset("镇乡村县区市组路桥")
# 白杨村 is a name: what says so is hardly ever wrong
KEPT = LEFT_ALONE | _LINKS | frozenset("村镇乡县")
_NEVER_MEANT = LEFT_ALONE - {"过"}


def candidates(whole: str, odd: Odd) -> Iterator[tuple[Kind, int, int, str]]:
    """What may have been meant, wherever characters follow one another strangely."""
    for at in (*odd.twice, *odd.places):
        if whole[at] == whole[at + 1] and not _is_of_a_place(whole, at):
            yield from _twice(whole, at)
        elif whole[at] not in KEPT and standing(whole, at) < -STRANGE:
            is_known = is_of_a_word(whole, at)
            if not is_known or at in odd.twice or is_odd(whole, at):
                yield from _instead(whole, at, is_known=is_known)
    for at in odd.joints:
        if may_be_exchanged(whole, at - 1):
            yield Kind.EXCHANGED, at - 1, at + 1, whole[at] + whole[at - 1]
    for at, right in lacking(whole, odd.gaps, odd.rests):
        yield Kind.FALLEN_OUT, at, at, right


def _instead(whole: str, at: int, *, is_known: bool) -> Iterator[tuple[Kind, int, int, str]]:
    if not is_known or whole[at - 1] == A_NUMBER:
        for right in _others(whole, at):
            yield Kind.ANOTHER, at, at + 1, right
    for right in homophones(whole[at : at + 2]):
        yield Kind.WORD, at, at + 2, right


def _twice(whole: str, at: int) -> Iterator[tuple[Kind, int, int, str]]:
    # 前前后后, 一件件, 棵棵挂牌
    is_each = whole[at] in COUNTED_ONE_BY_ONE and whole[at - 1] not in _NUMERALS
    # 今年年以来, 主持人人, 代代表
    is_each = is_each or whole[at - 1] in _EACH
    is_each = is_each and not (
        is_common(whole[at - 1 : at + 1])
        or (at > 1 and is_common(whole[at - PAIR : at + 1]))
        or is_common(whole[at + 1 : at + 1 + PAIR])
    )
    is_said_so = is_each or _is_pair(whole, at - 2) or _is_pair(whole, at + 2)
    if not is_said_so and not is_of_two_words(whole, at):
        yield Kind.TWICE, at, at + 1, ""


def _is_of_a_place(whole: str, at: int) -> bool:
    """柳林村村民, 村村通水, 柳林镇镇直机关; but 镇镇财政, 小组组要."""
    if whole[at] not in OF_A_PLACE:
        return False
    begins = any(whole[at + 1 : at + 1 + size] in rarity() for size in (PAIR, PAIR + 1))
    return begins != (at == 1) or (at > 1 and whole[at] != "组")


def _is_pair(whole: str, at: int) -> bool:
    return at > 0 and at + 1 < len(whole) and whole[at] == whole[at + 1]


def _others(whole: str, at: int) -> set[str]:
    """Characters that sound or look like it, and make a better word with those around it; and
    those that hands mix up with it, where they are seen beside these.
    """
    told, before, behind = whole[at], whole[at - 1], whole[at + 1]
    others = may_be_meant(told)
    often = others & often_behind(before) | others & often_before().get(behind, _NOBODY)
    if not often:
        return set()
    alike, usual = taken_in_print(told), mixed_up().get(told, "")
    known = rarity_of_words()
    now = min(known.get(before + told, STRANGE_WORD), known.get(told + behind, STRANGE_WORD))
    least = min(now, NOT_TOO_RARE)
    better = {right for right in usual if right in often and right != told}
    often &= alike
    better |= {right for right in often if known.get(before + right, least) < least}
    better |= {right for right in often if known.get(right + behind, least) < least}
    if now == STRANGE_WORD:  # 广角境 is no word, and 广角镜 is one
        first, last = whole[max(1, at - PAIR) : at], whole[at + 1 : at + 1 + PAIR]
        if len(first) == PAIR:
            better |= {right for right in often if first + right in known}
        if len(last) == PAIR:
            better |= {right for right in often if right + last in known}
    if before in COUNTED or (before == BEGIN and now == STRANGE_WORD):  # 1200母, 祯供电所
        better |= {right for right in often if times_seen(before, right) >= OFTEN_SEEN}
    return better


@cache
def may_be_meant(told: str) -> frozenset[str]:
    return taken_in_print(told).union(mixed_up().get(told, "")) - _NEVER_MEANT


def may_be_exchanged(whole: str, at: int) -> bool:
    """师教 for 教师, 记无名 for 无记名."""
    one, other = whole[at], whole[at + 1]
    if one in KEPT or other in LEFT_ALONE or one == other:
        return False
    right, known = other + one, rarity()
    if known.keys().isdisjoint((right, whole[at - 1] + right, right + whole[at + 2 : at + 3])):
        return False
    if whole[at - 1 : at + 1] in known and whole[at + 1 : at + 1 + PAIR] in known:
        return False  # 工人农民
    return standing(whole, at) < -STRANGE
