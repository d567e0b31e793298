"""Whether the word that the model expects at a place is what was meant there.

The numbers were chosen on texts with known defects and on clean prose; expect less on others.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any

from daibiao.proofreading.language.names import may_be_a_name
from daibiao.proofreading.second_look.meant import lacking, may_be_meant
from daibiao.proofreading.second_look.pieces import Pieces
from daibiao.proofreading.words import column

HAN = re.compile("[\u3400-\u9fff]+")


@dataclass(frozen=True)
class Bounds:
    """The least likelihood of the other word, and how much likelier than the first it must be."""

    likely: float
    surer: float

    def allow(self, likely: float, surer: float) -> bool:
        return likely >= self.likely and surer >= self.surer


_LACKING = Bounds(-6.0, 7.5)  # 完 for 完成
_WORD = Bounds(-6.0, 3.5)  # 回报 for 汇报
_SIGN = Bounds(-3.7, 7.0)  # 等 for 灯: nearly every character sounds like a few others
_OFFERED = Bounds(-6.0, 7.0)  # 汤 for 烫, which comes to mind at the sight of 汤伤
_IN_A_NAME = Bounds(-0.3, 12.0)  # 路段路等不亮 looks like one, and is none
_LEAST = min(bounds.likely for bounds in (_LACKING, _WORD, _SIGN))


@dataclass(frozen=True, order=True)
class Slip:
    """`end` is exclusive; `surer` tells how much likelier the right word is."""

    start: int
    end: int
    right: str
    surer: float = 0.0


def judged(
    pieces: Pieces, text: str, word: tuple[int, int], weights: Any, offered: frozenset[int]
) -> Slip | None:
    """The likeliest word that may have been meant, where it is far likelier.

    `offered` are the pieces that the model thought of while the word stood there to be seen.
    """
    told = text[slice(*word)]
    own = float(weights[pieces.numbers[told]])
    others = (weights > _LEAST).nonzero()[0]
    for other in sorted(others, key=lambda other: -weights[other]):
        right, likely = pieces.words[other], float(weights[other])
        if may_be_meant(told, right) and not _stands_there(text, word, right):
            surer = likely - own
            # 危小荷: a rare surname is no slip for a common one
            is_offered = other in offered and right not in column("surnames")
            bounds = _bounds(told, right, is_offered=is_offered)
            is_sure = bounds.allow(likely, surer)
            if is_sure and (_IN_A_NAME.allow(likely, surer) or not _may_be_a_name(text, word)):
                return Slip(*word, right, surer)
            return None
    return None


def _bounds(told: str, right: str, *, is_offered: bool) -> Bounds:
    if len(right) > len(told):
        return _LACKING
    if len(told) > 1:
        return _WORD
    return _OFFERED if is_offered else _SIGN


def _stands_there(text: str, word: tuple[int, int], right: str) -> bool:
    """镇政 before 府 lacks nothing: the character that is missed is the next one."""
    start, end = word
    at = lacking(text[start:end], right) if len(right) > end - start else None
    if at is None:
        return False
    is_before = at == 0 and text[:start].endswith(right[0])
    return is_before or (at == len(right) - 1 and text.startswith(right[-1], end))


def _may_be_a_name(text: str, word: tuple[int, int]) -> bool:
    start, end = word
    run = next(run for run in HAN.finditer(text) if run.end() > start)
    return any(may_be_a_name(run[0], at - run.start()) for at in range(start, end))
