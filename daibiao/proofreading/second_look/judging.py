"""Decide whether the model's prediction at a position is the word that was intended.

The thresholds were tuned on texts with known defects and on clean prose; expect worse results on
other texts.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any

from daibiao.proofreading.language.names import may_be_a_name
from daibiao.proofreading.second_look.meant import find_omitted_index, is_plausible_correction
from daibiao.proofreading.second_look.pieces import Tokenizer
from daibiao.proofreading.words import column

HAN = re.compile("[\u3400-\u9fff]+")


@dataclass(frozen=True)
class Thresholds:
    """A candidate's minimum log probability, and its minimum margin over the typed word."""

    log_prob: float
    margin: float

    def allow(self, log_prob: float, margin: float) -> bool:
        return log_prob >= self.log_prob and margin >= self.margin


_MISSING_CHARACTER = Thresholds(-6.0, 7.5)  # 完 for 完成
_WORD = Thresholds(-6.0, 3.5)  # 回报 for 汇报
_CHARACTER = Thresholds(-3.7, 7.0)  # 等 for 灯: nearly every character sounds like a few others
_SUGGESTED = Thresholds(-6.0, 7.0)  # 汤 for 烫, which the model suggests even with 汤伤 unmasked
_IN_A_NAME = Thresholds(-0.3, 12.0)  # 路段路等不亮 only looks like a name
_MIN_LOG_PROB = min(bounds.log_prob for bounds in (_MISSING_CHARACTER, _WORD, _CHARACTER))


@dataclass(frozen=True, order=True)
class Typo:
    """A wrong word; `end` is exclusive, and `margin` is how much likelier `right` is."""

    start: int
    end: int
    right: str
    margin: float = 0.0


def choose_correction(
    tokenizer: Tokenizer,
    text: str,
    word: tuple[int, int],
    log_probs: Any,
    suggested: frozenset[int],
) -> Typo | None:
    """Return the likeliest confusable word if it is far likelier than the typed one, else None.

    `suggested` holds the tokens that the model predicted while the word was unmasked.
    """
    typed = text[slice(*word)]
    typed_log_prob = float(log_probs[tokenizer.ids[typed]])
    others = (log_probs > _MIN_LOG_PROB).nonzero()[0]
    for other in sorted(others, key=lambda other: -log_probs[other]):
        right, log_prob = tokenizer.words[other], float(log_probs[other])
        if is_plausible_correction(typed, right) and not _is_already_adjacent(text, word, right):
            margin = log_prob - typed_log_prob
            # 危小荷: a rare surname is not a typo for a common one
            is_suggested = other in suggested and right not in column("surnames")
            thresholds = _thresholds_for(typed, right, is_suggested=is_suggested)
            is_sure = thresholds.allow(log_prob, margin)
            if is_sure and (_IN_A_NAME.allow(log_prob, margin) or not _may_be_a_name(text, word)):
                return Typo(*word, right, margin)
            return None
    return None


def _thresholds_for(typed: str, right: str, *, is_suggested: bool) -> Thresholds:
    if len(right) > len(typed):
        return _MISSING_CHARACTER
    if len(typed) > 1:
        return _WORD
    return _SUGGESTED if is_suggested else _CHARACTER


def _is_already_adjacent(text: str, word: tuple[int, int], right: str) -> bool:
    """Return whether the supposedly missing character is next to the word: 镇政 before 府."""
    start, end = word
    at = find_omitted_index(text[start:end], right) if len(right) > end - start else None
    if at is None:
        return False
    is_before = at == 0 and text[:start].endswith(right[0])
    return is_before or (at == len(right) - 1 and text.startswith(right[-1], end))


def _may_be_a_name(text: str, word: tuple[int, int]) -> bool:
    start, end = word
    run = next(run for run in HAN.finditer(text) if run.end() > start)
    return any(may_be_a_name(run[0], at - run.start()) for at in range(start, end))
