"""Fixed phrases with one character that sounds or looks like the right one: 急难仇盼."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cache
from operator import ne

from daibiao.proofreading.language.homophones import sound_the_same
from daibiao.proofreading.language.lexicon import confusables_of, is_often_mixed_up
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit
from daibiao.proofreading.words import column
from daibiao.prose.segmentation import rarity, unlikelihood

COLLOCATIONS = "collocations"
IDIOMS = "idioms"
_HALF = 2
SHORTEST = 4
_PARTICLES = frozenset("的地得")
_BEFORE_A_WORD = frozenset("向要由在对给把被让和与到从请还都就")
_NUMBERS = frozenset("一二两三四五六七八九十几")


def one_alike(page: Page) -> Iterator[Hit]:
    """The collocations and the idioms that have one such character wrong."""
    for line in page.lines:
        for start, told, phrase, wrong in _found(line.text):
            begin = line.start + start
            says = {"quote": told, "right": phrase, "reason": wrong}
            yield Hit.replacing(begin, begin + len(told), says, phrase)


def _found(text: str) -> Iterator[tuple[int, str, str, str]]:
    for start, phrase in _near_misses(text):
        end = start + len(phrase)
        told, after = text[start:end], text[end : end + _HALF].partition("\n")[0]
        if wrong := _wrong(told, phrase, after):
            yield start, told, phrase, wrong


def _near_misses(text: str) -> Iterator[tuple[int, str]]:
    """Yield the start of each phrase that occurs with exactly one character changed."""
    index = _by_either_end()
    for at in range(len(text) - 1):
        for offset, phrase in index.get(text[at : at + _HALF], ()):
            typed = text[at - offset : at - offset + len(phrase)]
            if len(typed) == len(phrase) and sum(map(ne, typed, phrase)) == 1:
                yield at - offset, phrase


@cache
def _by_either_end() -> Mapping[str, list[tuple[int, str]]]:
    """Index the phrases by their first and last two characters: one pair is always intact."""
    index = defaultdict(list)
    for phrase in sorted(phrase for phrase in _known() if len(phrase) >= SHORTEST):
        index[phrase[:_HALF]].append((0, phrase))
        index[phrase[-_HALF:]].append((len(phrase) - _HALF, phrase))
    return index


@cache
def _idioms() -> frozenset[str]:
    return frozenset(column(IDIOMS))


@cache
def _known() -> frozenset[str]:
    return frozenset(column(COLLOCATIONS)) | _idioms()


def _wrong(told: str, phrase: str, after: str) -> str:
    """What is wrong; empty for 其中视察, which is not 集中视察: it must be the rarer words."""
    wrong, right = next((a, b) for a, b in zip(told, phrase, strict=True) if a != b)
    if wrong not in confusables_of(right) or told in _known():
        return ""  # 实地查看 and 实地察看 are both right
    if {wrong, right} <= _PARTICLES:  # they have a rule of their own
        return ""
    if told[0] == wrong and wrong in _BEFORE_A_WORD and len(phrase) >= SHORTEST:
        return ""  # 向镇人大 is no 乡镇人大
    if told[-1] == wrong and wrong in _NUMBERS:
        return ""  # 给代表建一本账
    if not _is_meant(told, phrase, after):
        return ""
    return "" if _is_another_word(told, wrong, right) else f"“{wrong}”应为“{right}”"


def _is_another_word(told: str, wrong: str, right: str) -> bool:
    """代表活力 is made of words, and nobody types it for 代表活动."""
    is_a_word = any(wrong in word and word in rarity() for word in (told[:_HALF], told[-_HALF:]))
    return is_a_word and not (sound_the_same(wrong, right) or is_often_mixed_up(wrong, right))


def _is_meant(told: str, phrase: str, after: str) -> bool:
    """An idiom is meant even where its own characters are rarer: 各书己见.

    研究人代会 is no 研究人大 with a slip: the words may end further on.
    """
    if phrase in _idioms():
        return told not in rarity()
    return all(
        unlikelihood(told + more, longest) > unlikelihood(phrase + more, longest)
        for more, longest in (("", _HALF), (after, _HALF + 1))
    )
