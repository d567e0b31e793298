"""Map graded words onto a scale: 赞同, 基本赞同, 不赞同 parallel 满意, 基本满意, 不满意."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from functools import lru_cache

from daibiao.reading.schemas import choice_words

_DEGREE = re.compile(r"(很|非常|十分|特别|基本|比较|较为?|不太|不)?([一-鿿]{2,4})")
# 很满意 is as good as 满意 where the register has no better
_EQUIVALENT_DEGREES = dict.fromkeys(("很", "非常", "十分", "特别"), "")
_EQUIVALENT_DEGREES |= dict.fromkeys(("比较", "较", "较为"), "基本") | {"不太": "不"}
_LOWER_DEGREES = ("基本", "不")


def match_by_degree(choices: str, word: str, others: Collection[str]) -> tuple[str, str] | None:
    """Return (the word's code on the scale, a related word as evidence), or None."""
    scale = _scale(choices)
    parts = _DEGREE.fullmatch(word)
    if not scale or parts is None:
        return None
    degree, stem = parts[1] or "", parts[2]
    listed = (
        f"{lower}{stem}" for lower in _LOWER_DEGREES if f"{lower}{stem}" in choice_words(choices)
    )
    related = [other for other in (*others, *listed) if other != word and other.endswith(stem)]
    evidence = next((other for other in related if other.removesuffix(stem) in _LOWER_DEGREES), "")
    if degree not in _LOWER_DEGREES and not evidence:
        return None
    return (
        (scale[_EQUIVALENT_DEGREES.get(degree, degree)], evidence or related[0])
        if related
        else None
    )


@lru_cache(maxsize=64)
def _scale(choices: str) -> Mapping[str, str]:
    """Degree → code, for a choice that has 满意, 基本满意 and 不满意."""
    words = choice_words(choices)
    for word, code in words.items():
        scale = {
            "": code,
            **{degree: words.get(f"{degree}{word}", code) for degree in _LOWER_DEGREES},
        }
        if len({*scale.values()}) == len(scale):
            return scale
    return {}
