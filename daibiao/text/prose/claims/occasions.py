"""Find a clause's occasion, and detect when the text has moved on from a single event."""

from __future__ import annotations

import re
from collections.abc import Sequence

from daibiao.text.prose.claims.content import meanings_of
from daibiao.text.prose.claims.scope import ClaimScope, Time
from daibiao.text.prose.lexicon.vocabulary import Word
from daibiao.text.prose.quantities.slots import Slot

Words = frozenset[str]
MIN_REPEATED_COUNT = 3
_WAYS = re.compile("等(?:多种)?(?:渠道|方式|形式|途径)")
_FREQUENCY_UNITS = frozenset({"次", "场", "场次", "期", "回"})
# Topics that mark a change of subject.
_TOPICS = frozenset({"评议", "测评票", "民生实事", "述职", "执法检查", "调研", "视察", "培训"})
_TOPICS |= {"补贴", "经费", "纠纷", "代表建议", "专项工作报告"}
# Events that may include any of those topics on one day.
UMBRELLA_EVENTS = frozenset({"会议", "会上", "人代会", "主席团会议", "党委会", "活动", "会议活动"})
UMBRELLA_EVENTS |= {"接待日", "学习"}

# 五次会议期间，代表提出建议21件; 接待日里，收集意见64条
_OCCASIONS = frozenset(
    {"会上", "闭会", "接待日", "走访", "走访慰问", "座谈", "评议", "述职", "培训"}
)
_OCCASIONS |= {"视察", "调研", "执法检查"}


def is_new_topic(scope: ClaimScope, opening: Words, before: Words) -> bool:
    """Return whether a sentence has left the day of the one before:
    6月20日，察看道路。对2个站所开展评议.

    `before` are the words of the sentence before, `opening` those with which this one begins.
    """
    is_over = scope.time in {Time.EVENT, Time.UNCLEAR, Time.OUTSET} and not scope.is_time_clear
    return is_over and bool(opening & _TOPICS - before) and not before & UMBRELLA_EVENTS


def is_too_often(scope: ClaimScope, slot: Slot) -> bool:
    """Return whether the number is too great for the one day that was named: 列席党委会议15次."""
    is_often = isinstance(slot.value, int | float) and slot.value >= MIN_REPEATED_COUNT
    return (
        scope.time is Time.EVENT
        and not scope.is_time_clear
        and slot.unit in _FREQUENCY_UNITS
        and is_often
    )


def single_occasion(words: Words) -> Words:
    """Return the one occasion among the words; none where there are several (通过走访、座谈)."""
    occasions = words & _OCCASIONS
    return occasions if len(occasions) == 1 else frozenset()


def occasion_of(text: str, words: Sequence[Word]) -> Words:
    """Return the occasion of a clause; none where it is one way of many: 通过走访等渠道."""
    is_example = bool(words) and _WAYS.search(text, words[0].start, words[-1].end)
    return frozenset() if is_example else single_occasion(meanings_of(words))
