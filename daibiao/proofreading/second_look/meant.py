"""Whether a word may be what a hand meant when it typed another."""

from __future__ import annotations

from functools import lru_cache

from daibiao.proofreading.language.homophones import NEAR_SYNONYMS, sound_the_same
from daibiao.proofreading.language.lexicon import common_confusions, confusables_of

_MOST_WRONG = 2  # characters of one word
# one may stand for the other, or another rule speaks of them
_NEVER = ("的地得", "做作", "他她它", "一二两三四五六七八九十百千万亿", "象像", "的之")
# a sentence does as well without them
_SPARED = frozenset("的了着过要也都就还来去是在有和与们")
_SAME = frozenset((one, other) for group in _NEVER for one in group for other in group)


@lru_cache(300_000)
def may_be_meant(told: str, right: str) -> bool:
    """汇报 for 回报, 完成 for 完: as many characters that sound or look alike, or one more."""
    if len(right) == len(told):
        changed = [pair for pair in zip(told, right, strict=True) if pair[0] != pair[1]]
        if (told, right) in NEAR_SYNONYMS or not 0 < len(changed) <= _MOST_WRONG:
            return False
        return all(_is_taken_for(*pair) for pair in changed)
    at = lacking(told, right) if len(right) == len(told) + 1 else None
    return at is not None and right[at] not in _SPARED


def lacking(told: str, right: str) -> int | None:
    """Which character of the right word has fallen out."""
    return next((at for at in range(len(right)) if right[:at] + right[at + 1 :] == told), None)


@lru_cache(100_000)
def _is_taken_for(told: str, right: str) -> bool:
    if (told, right) in _SAME:
        return False
    looks_alike = right in confusables_of(told) or right in common_confusions().get(told, "")
    return looks_alike or sound_the_same(told, right)
