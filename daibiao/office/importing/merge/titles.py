"""Decide whether two differently worded titles name the same record."""

import re
from collections import Counter

from daibiao.lib.numbered_items import without_number
from daibiao.lib.numerals import to_number
from daibiao.office.importing.merge.candidates import TITLE_FRAME
from daibiao.office.importing.merge.similarity import MIN_PHRASE, NUMERALS, Similarity, compare_text
from daibiao.office.parsing.lookups.events import gist
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.office.parsing.lookups.villages import VillageLookup, core

NAMED_ONCE_A_YEAR = ("suggestions", "livelihood-projects")
MIN_SHARED_CHARACTERS = 0.5  # of the shorter text
_YEAR = re.compile(r"20\d\d年?度?")
_PARTICLES = re.compile("[在为给对的]")
_GENERIC_ENDING = re.compile("(?<=..)(?:建设|工程|项目){1,3}$")


def title_core(title: str) -> str:
    """Return a title without the words that any title may have: 关于…的建议, …工程."""
    return _GENERIC_ENDING.sub("", TITLE_FRAME.sub("", plain(without_number(title))))


def adds_nothing(title: str, other: str) -> bool:
    """Whether `title` only repeats words of `other`, in any order."""
    return Counter(title_core(title)) <= Counter(title_core(other))


def is_shortened(short: str, whole: str) -> bool:
    """Whether the title `short` is `whole` with up to half of it left out, in any order."""
    if NUMERALS.findall(short) != NUMERALS.findall(whole):
        return False
    kept, every = (Counter(_PARTICLES.sub("", core)) for core in (short, whole))
    return kept <= every and kept.total() >= max(MIN_PHRASE, every.total() / 2)


def is_reworded(one: str, other: str) -> bool:
    """Whether two titles, stripped by `title_core`, may name one matter; 一期 and 二期 do not."""
    short, long = sorted((one, other), key=len)
    if len(short) < MIN_PHRASE:
        return short == long
    if NUMERALS.findall(short) not in ([], NUMERALS.findall(long)):
        return False
    return adds_nothing(short, long) or compare_text(short, long) is Similarity.LIKELY


def are_alike(one: str, other: str, villages: VillageLookup) -> bool:
    """Whether two titles may be about the same thing; different villages in them rule it out."""
    named = [villages.named_in(text) for text in (one, other)]
    if all(named) and set(named[0]).isdisjoint(named[1]):
        return False
    first, second = (gist(title_core(text)) for text in (one, other))
    for village in (*named[0], *named[1]):
        for name in (village.name, core(village.name)):
            first, second = (text.replace(name, "") or text for text in (first, second))
    return share_characters(first, second) and not is_renumbered(first, second)


def share_characters(one: str, other: str) -> bool:
    """Whether most characters of the shorter text are in the other."""
    first, second = set(plain(one)), set(plain(other))
    return len(first & second) > MIN_SHARED_CHARACTERS * min(len(first), len(second))


def is_renumbered(one: str, other: str) -> bool:
    """Whether both texts contain numbers, years aside, and those numbers differ."""
    first, second = (
        [to_number(word) or word for word in NUMERALS.findall(_YEAR.sub("", text))]
        for text in (one, other)
    )
    return bool(first and second) and first != second
