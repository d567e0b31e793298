"""Decide whether one word is a plausible mistyping of another."""

from __future__ import annotations

from functools import lru_cache

from daibiao.proofreading.language.homophones import NEAR_SYNONYMS, sound_the_same
from daibiao.proofreading.language.lexicon import common_confusions, confusables_of

_MAX_WRONG_CHARACTERS = 2
# Interchangeable, or covered by another rule.
_IGNORED_GROUPS = ("的地得", "做作", "他她它", "一二两三四五六七八九十百千万亿", "象像", "的之")
_OPTIONAL_CHARACTERS = frozenset("的了着过要也都就还来去是在有和与们")
_IGNORED_PAIRS = frozenset(
    (one, other) for group in _IGNORED_GROUPS for one in group for other in group
)


@lru_cache(300_000)
def is_plausible_correction(typed: str, right: str) -> bool:
    """Return whether `right` has similar characters (回报, 汇报) or one more (完, 完成)."""
    if len(right) == len(typed):
        changed = [pair for pair in zip(typed, right, strict=True) if pair[0] != pair[1]]
        if (typed, right) in NEAR_SYNONYMS or not 0 < len(changed) <= _MAX_WRONG_CHARACTERS:
            return False
        return all(_is_confusable(*pair) for pair in changed)
    at = find_omitted_index(typed, right) if len(right) == len(typed) + 1 else None
    return at is not None and right[at] not in _OPTIONAL_CHARACTERS


def find_omitted_index(typed: str, right: str) -> int | None:
    """Return the index of the character of `right` that `typed` omits, or None."""
    return next((at for at in range(len(right)) if right[:at] + right[at + 1 :] == typed), None)


@lru_cache(100_000)
def _is_confusable(typed: str, right: str) -> bool:
    if (typed, right) in _IGNORED_PAIRS:
        return False
    looks_alike = right in confusables_of(typed) or right in common_confusions().get(typed, "")
    return looks_alike or sound_the_same(typed, right)
