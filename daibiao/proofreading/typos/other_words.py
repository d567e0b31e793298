"""Words that fit nowhere near, where another that is typed alike would: 第四次回忆 for 会议.

Most words stand beside one they are often seen with, and are not looked at any further. A word
that reports hardly ever use, where they often use one that sounds the same, needs less to be
called wrong: 受礼群众来信 for 受理.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import repeat
from math import log1p
from operator import contains

from daibiao.proofreading.language.homophones import KNOWN, PAIR, of_reports, typed_alike
from daibiao.proofreading.language.neighbours import BEGIN, END
from daibiao.proofreading.language.readings import reading
from daibiao.proofreading.language.stretches import all_likely
from daibiao.proofreading.language.word_pairs import rarity_of_words, seen_beside

# how much likelier the words and the characters must become together
SURELY = 12.5
_LEAST_AS_WORDS = 2.0
_SIZES = (2, 1, 3)
LEAST_LIKELIER = 3.0
# learnt from slips in texts that nobody had seen: for the gain as words, its root, the gain as
# characters, how often reports use the word and the other one, how much rarer it is
_WEIGHTS, _LEAST = (0.23, 0.80, 0.26, -1.93, 1.45, -1.66), 6.0


def other_words(run: str, joints: Sequence[int]) -> Iterator[tuple[float, int, str]]:
    """How sure it is, where the word begins, and which was meant."""
    known = rarity_of_words()
    for at in {joint - 1 for joint in joints} | {joint - 1 - PAIR for joint in joints}:
        if at < 0 or known.get(run[at : at + PAIR], KNOWN) >= KNOWN:
            continue
        meant = typed_alike(run[at : at + PAIR])
        if not meant:
            continue
        for right in fitting(run, at, meant):
            score = _gain(run, at, right) - SURELY
            if score > 0:
                yield score, at, right
        yield from _of_reports(run, at, meant)


def is_seen_there(run: str, at: int) -> bool:
    """Whether the word of two characters is often seen beside one of its neighbours."""
    return _is_seen(run[at : at + PAIR], *_neighbours(run, at))


def _is_seen(told: str, ahead: list[str], behind: list[str]) -> bool:
    # behind a single character stands everything
    if any(map(contains, ahead[::2], repeat(told))):
        return True
    return behind != [END] and any(map(seen_beside().get(told, "").__contains__, behind[::2]))


def _neighbours(run: str, at: int) -> tuple[list[str], list[str]]:
    """What is seen behind the words that may end before it, and the words that may follow."""
    beside, end = seen_beside(), at + PAIR
    ahead = [beside.get(run[at - size : at], "") for size in _SIZES if size <= at]
    return ahead, [run[end : end + size] for size in _SIZES] if end < len(run) else [END]


def fitting(run: str, at: int, meant: Sequence[str]) -> Iterator[str]:
    """Those that are seen beside what stands there; none where the word itself is."""
    beside, (ahead, behind) = seen_beside(), _neighbours(run, at)
    if _is_seen(run[at : at + PAIR], ahead, behind):
        return
    before = " ".join(ahead) if ahead else beside[BEGIN]
    for right in meant:
        if right in before or any(map(beside.get(right, "").__contains__, behind)):
            yield right


def _of_reports(run: str, at: int, meant: Sequence[str]) -> Iterator[tuple[float, int, str]]:
    """Those that sound the same, that reports use more often, and that fit far better."""
    used, told = of_reports(), run[at : at + PAIR]
    end, whole = at + PAIR, f"{BEGIN}{run}{END}"
    head, tail = whole[max(0, at - 1) : at + 1], whole[end + 1 : end + 3]
    now = 0.0
    for right in meant:
        if right not in used:
            continue
        now = now or all_likely(head + told + tail, len(head))
        likelier = all_likely(head + right + tail, len(head)) - now
        if likelier < LEAST_LIKELIER:
            continue
        as_words = reading(run).gain(at, end, right, _LEAST_AS_WORDS)
        score = score_in_reports(told, right, as_words, likelier)
        if score > 0:
            yield score, at, right


def score_in_reports(told: str, right: str, as_words: float, likelier: float) -> float:
    """How sure it is that a word of reports was meant, which brings so much."""
    if as_words < _LEAST_AS_WORDS:
        return 0.0
    used, known = of_reports(), rarity_of_words()
    witnesses = (
        as_words,
        as_words**0.5,
        likelier,
        log1p(used.get(told, 0)),
        log1p(used.get(right, 0)),
        known[told] - known[right],
    )
    return sum(map(float.__mul__, _WEIGHTS, witnesses)) - _LEAST


def _gain(run: str, at: int, right: str) -> float:
    """How much likelier the run becomes with the other word, as words and half as characters; less
    than `SURELY` where it is not worth telling.
    """
    end, whole = at + PAIR, f"{BEGIN}{run}{END}"
    head, tail = whole[max(0, at - 1) : at + 1], whole[end + 1 : end + 3]
    now, then = (all_likely(head + word + tail, len(head)) for word in (run[at:end], right))
    if then <= now:
        return 0.0
    as_characters = (then - now) / 2
    least = max(_LEAST_AS_WORDS, SURELY - as_characters)
    as_words = reading(run).gain(at, end, right, least)
    return as_words + as_characters if as_words >= least else 0.0
