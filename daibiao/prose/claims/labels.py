"""The words that say what an item of a list is about: 一是路，意见19条；二是水，意见15条."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.lib.lazy_regex import lazy_re
from daibiao.prose.claims.clause import Clause
from daibiao.prose.claims.content import meanings_of
from daibiao.prose.claims.occasions import single_occasion
from daibiao.prose.lexicon.vocabulary import KNOWN, Role, Word
from daibiao.prose.words import families

_TOPICS = families("labels")
_KINDS = frozenset(_TOPICS.values())
_ITEM = lazy_re(
    "(?P<number>[一二三四五六七八九十]是|(?:首先|其次|再次|最后|第[一二三四五六七八九十]件?|头一[件个桩])(?:就|也|还)?[是数]|[先再]说|[①-⑨])?"
    "(?P<about>[\u4e00-\u9fff]+?)(?:的?问题|的事情?|方面|上|类)?"
)
# 反映最多的是路，意见19条
_TOP_ITEM = lazy_re(
    "(?:最|头一|排第一|第一位|首位)[^，。；]{0,6}(?:是|数|属)"
    "(?P<about>[\u4e00-\u9fff]{1,4}?)(?:的?问题|的事情?|方面)?$"
)
_NEXT_ITEM = lazy_re("[二三四五六七八九十]是|其[二三四五]|再次|最后")
_LIST_OPENERS = ("：", ":", "（")
_MAX_UNKNOWN_LENGTH = 2


def begins_an_item(text: str, clause: Clause) -> bool:
    """Return whether the clause begins a new item of a list: 二是建议办理有拖延."""
    return bool(clause.words and _NEXT_ITEM.match(text, clause.words[0].start))


def label_above(heading: Sequence[Word]) -> frozenset[str]:
    """Return the heading's single topic, if any: under （一）道路交通 all opinions are about
    roads.
    """
    meanings = meanings_of(heading)
    return meanings if meanings <= _KINDS and len(meanings) == 1 else frozenset()


def label_of(text: str, clause: Clause) -> tuple[frozenset[str], tuple[str, ...]]:
    """Return (meanings for all the item's numbers, unknown label words)."""
    if not clause.words:
        return frozenset(), ()
    label = text[clause.words[0].start : clause.end]
    if (most := _TOP_ITEM.search(label)) and most["about"] in _TOPICS:
        return frozenset({_TOPICS[most["about"]]}), ()
    item = _ITEM.fullmatch(label)
    begins = clause.begins_sentence or text.endswith(_LIST_OPENERS, 0, clause.words[0].start)
    if item is None or not (begins or item["number"]):
        return frozenset(), ()
    if item["number"]:
        return _parse_numbered_label(clause, item["about"])
    topic, is_unknown = _TOPICS.get(item["about"]), KNOWN.keys().isdisjoint((item["about"], label))
    is_unknown &= (
        topic is None and len(item["about"]) <= _MAX_UNKNOWN_LENGTH and _has_no_content(clause)
    )
    return frozenset({topic} if topic else ()), (item["about"],) if is_unknown else ()


def _parse_numbered_label(clause: Clause, about: str) -> tuple[frozenset[str], tuple[str, ...]]:
    """Like `label_of`, for a numbered item: 三是娃娃上学，意见6条."""
    topic, role = _TOPICS.get(about), KNOWN.get(about, (None, ""))[0]
    meanings = meanings_of(clause.words)
    if topic or len(meanings & _KINDS) == 1:
        return frozenset({topic}) if topic else meanings & _KINDS, ()
    if role is not None and meanings:
        return meanings if role is Role.THING else single_occasion(meanings), ()
    return frozenset(), (about,) if len(about) <= _MAX_UNKNOWN_LENGTH and _has_no_content(
        clause
    ) else ()


def _has_no_content(clause: Clause) -> bool:
    return all(word.role in {Role.UNKNOWN, Role.IDLE, Role.TOWN} for word in clause.words)
