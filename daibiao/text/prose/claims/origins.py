"""Ignore places that only say where someone is from: 苓坡村的何槐花, 我是上滩村选出来的代表."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.text.prose.lexicon.vocabulary import Names, Role, Word

_PLACES = frozenset({"village", "home"})
_BOUNDARY_ROLES = frozenset({Role.CLAUSE, Role.SENTENCE})
_LINKING_ROLES = frozenset({Role.THING, Role.IDLE, Role.UNKNOWN, Role.LIST})
_LOCATIVE_PREFIXES = ("到", "在", "赴", "为", "给", "帮")
_MAX_NAME_DISTANCE = 8  # characters between the village and the name
# 魏桐垣，上滩村农资店老板，镇人大代表
_OCCUPATION = re.compile(
    r"[^，。；：！？\n\d]{0,14}(?:代表|村民|社员|农民|选民|居民|党员|干部|老板|支书|书记|主任|组长|能手"
    r"|大户|带头人|医生|教师|老师|人)(?=[，。；、！？\n]|$)"
)


def kinds_of_name(name: str, names: Names) -> frozenset[str]:
    return frozenset(named.kind for named in names.get(name, ()))


def persons_in(named: Sequence[str], names: Names) -> list[str]:
    return [name for name in named if kinds_of_name(name, names) == {"person"}]


def without_origins(
    text: str, words: Sequence[Word], owner: Sequence[str], names: Names
) -> Iterator[Word]:
    """Yield the words, turning places of origin into filler.

    Under 代表罗麦琴述职报告 a village beside a number is where she acted, so both names restrict
    it.
    """
    above = persons_in(owner, names)
    last, is_named = above[:1], False
    for number, word in enumerate(words):
        is_named = is_named and word.role not in _BOUNDARY_ROLES
        if word.role is Role.SENTENCE:
            last = above[:1]
        if word.role is not Role.NAME:
            yield word
            continue
        if persons_in([word.meaning], names):
            last, is_named = [word.meaning], True
        elif _PLACES & kinds_of_name(word.meaning, names):
            if _is_origin(text, words[number:], names) or (
                last and _OCCUPATION.match(text, word.end)
            ):
                yield replace(word, role=Role.IDLE, meaning="")
                continue
            # 代表何槐花在甲村走访8户次，在乙村走访2户次: she in both
            if not is_named and (
                above or (last and text.endswith(_LOCATIVE_PREFIXES, 0, word.start))
            ):
                yield Word(word.start, word.start, Role.NAME, last[0])
        yield word


def _is_origin(text: str, words: Sequence[Word], names: Names) -> bool:
    """Return whether the place only says where somebody is from: 上滩村代表王建国."""
    place, *others = words
    if text.endswith(_LOCATIVE_PREFIXES, 0, place.start):
        return False
    for word in others:
        if word.role is Role.NAME:
            return (
                bool(persons_in([word.meaning], names))
                and word.start - place.end <= _MAX_NAME_DISTANCE
            )
        if word.role in _BOUNDARY_ROLES or word.role not in _LINKING_ROLES:
            return False
    return False
