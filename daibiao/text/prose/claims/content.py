"""Classify the words near a number: what is counted, whose it is, and what was not understood.

The heuristics here decide which words to skip and which to combine before they are classified.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import pairwise

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.claims.asides import ACTION_VERBS
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.clause import CONTENT_ROLES, Clause, ClausePart
from daibiao.text.prose.claims.scope import ClaimScope
from daibiao.text.prose.lexicon.vocabulary import Names, Role, Word
from daibiao.text.prose.quantities.slots import Slot

_HOLDING_VERBS = ACTION_VERBS | {"办", "办了", "办过", "举办了", "开展了", "组织了"}
_ATTENDANCE_ACTS = frozenset({"参加", "实到"})  # 有19人次代表参加
EXISTENTIALS = frozenset({"有", "已有", "还有", "只有", "仅有", "共有"})

_HINTS = frozenset({"有", "累计", "合计", "安排", "金额", "和", "达到"})
_ROLE_HINTS = {Role.TOWN: "全镇", Role.LIST: "和"}
_OFFICES = lazy_re(r"[^，。；、\d]{0,4}(?:单位|部门)")
# 11个代表之家中, 47人里: all there are
_AMONG = lazy_re(
    "(?:(?:人大)?代表之家|行政村)?[当之]?[中里](?=[，,有已共])"
    "|村[当之]?[中里](?=[^。；]{0,14}代表之家)"
    "|(?:人大)?代表[当之]?[中里][，,]?有?(?:女|妇女|党员|中共|基层|一线|[镇乡县市])"
    # 8个代表之家共接待群众196人次
    "|(?:人大)?(?:代表之家|代表小组)(?:全年|一年来?|今年)?(?:共|累计|一共|总共)|[各三]级(?:人大)?代表(?:活跃|履职|认真|积极)"
)
_ALL = ("全部", "均已", "都已")
_ALREADY = lazy_re("[^，。；、\\d均都]{2,6}已(?!经?(?:全部|有)|[^，。；]*\\d)")
# lines of `idle.txt`
_MEANINGFUL_FILLERS = frozenset(
    {"弄", "过关", "干活", "工作调动", "请求", "做工作", "受益", "班子", "不错", "推动"}
)
_TOTAL_MARKERS = {(Role.WHEN, "year"), (Role.IDLE, "合计"), (Role.IDLE, "累计")}

# A name implies its kind: 周明远 implies 代表.
KIND_WORDS = {
    "person": "代表",
    "group": "小组",
    "home": "代表之家",
    "unit": "单位",
    "matter": "某事",
    "session": "人代会",
}
# For each free-text column, the thing that its values classify: 大专的16名 are 代表.
THING_BY_COLUMN = {
    "teacher": "培训",
    "board": "展板",
    "schooling": "代表",
    "nation": "代表",
    "origin": "查摆",
}


def words_from_verb(text: str, words: Sequence[Word]) -> Sequence[Word]:
    """Return the words from the verb on: 在3个代表之家举办各类培训 counts courses, not homes."""
    doing = (n for n, word in enumerate(words) if text[word.start : word.end] in _HOLDING_VERBS)
    return words[next(doing, len(words)) :]


def selecting_acts(text: str, part: ClausePart) -> frozenset[str]:
    """Return the acts that select a subset: 有3个代表之家接待群众20人次以上."""
    is_some = part.before and text[part.before[-1].start : part.slot.start] in EXISTENTIALS
    words = (*part.after, *part.near)
    if words and text.startswith("是", words[0].start):
        return frozenset()  # 有27件是会上提的
    # 有2条查摆问题: all of them were
    first = next((n for n, word in enumerate(words) if word.role is Role.THING), 0)
    return frozenset(
        w.meaning
        for w in words[first:]
        if is_some and w.role is Role.ACT and w.meaning not in _ATTENDANCE_ACTS
    )


def meanings_of(words: Iterable[Word]) -> frozenset[str]:
    return frozenset(word.meaning for word in words if word.role in CONTENT_ROLES)


def content_of(text: str, words: Iterable[Word]) -> str:
    """Return the content words as written, without names and filler."""
    return "".join(text[word.start : word.end] for word in words if word.role in CONTENT_ROLES)


def kinds_of_names(names: Iterable[str], index: Names) -> Iterator[str]:
    """Yield the word for each name's kind."""
    for name in names:
        yield from (
            KIND_WORDS[named.kind] for named in index.get(name, ()) if named.kind in KIND_WORDS
        )


def things_classified_by(names: Iterable[str], index: Names) -> frozenset[str]:
    """Return the things classified by those names that are values of a free-text column."""
    kinds = {named.kind for name in names for named in index.get(name, ())}
    return frozenset(thing for kind, thing in THING_BY_COLUMN.items() if kind in kinds)


def hints_of(text: str, part: ClausePart) -> Iterator[str]:
    """Yield evidence around the number about its owner and time."""
    yield from (_ROLE_HINTS[word.role] for word in part.before if word.role in _ROLE_HINTS)
    hinting = (*part.before, *(word for word in part.after if word.meaning != "达到"))
    yield from (w.meaning for w in hinting if w.role is Role.IDLE and w.meaning in _HINTS)
    if any(word.role is Role.WHEN and word.meaning == "year" for word in part.before):
        yield "今年"
    if _AMONG.match(text, part.slot.end):
        yield from ("有", "中")


def apply_owners(scope: ClaimScope, words: Sequence[Word], limit: int | None = None) -> ClaimScope:
    """Make the names among the words the owners of the following numbers."""
    names = tuple(word.meaning for word in words if word.role is Role.NAME)[:limit]
    return replace(scope, owner=names, is_owner_clear=True) if names else scope


def unknown_modifiers(words: Sequence[Word]) -> tuple[str, ...]:
    """Return unknown words that modify a content word: 植树活动 is one kind of activity."""
    return tuple(
        word.meaning
        for word, other in pairwise(words)
        if word.role is Role.UNKNOWN
        and other.role is not Role.UNKNOWN
        and other.role in CONTENT_ROLES
    )


def unknown_words(words: Sequence[Word]) -> tuple[str, ...]:
    return tuple(word.meaning for word in words if word.role is Role.UNKNOWN)


def meaningful_fillers(text: str, part: ClausePart) -> tuple[str, ...]:
    """Return filler words that may describe an outcome or select a subset.

    After a subset's number any filler qualifies: 有3个代表之家比较偏远.
    """
    is_subset = bool(part.before) and text[part.before[-1].start : part.slot.start] in EXISTENTIALS
    idle = [
        word
        for word in part.own
        if word.role is Role.IDLE
        and (
            word.meaning in _MEANINGFUL_FILLERS
            or (is_subset and word.start >= part.slot.end and word.end > word.start + 1)
        )
    ]
    return tuple(text[word.start : word.end] for word in idle)


def universal_quantifiers(text: str, part: ClausePart) -> Iterator[str]:
    """Yield the words after the number that mean "all of them": 6件实事已全部完工."""
    words = [text[word.start : word.end] for word in part.after]
    is_done = any(word.role is Role.ACT and word.meaning != "编入" for word in part.after)
    yield from (word[:2] for word in words if is_done and word.startswith(_ALL))
    # 查摆的10个问题已整改到位
    is_of_all = text.endswith("的", 0, part.slot.start) and _ALREADY.match(text, part.slot.end)
    if is_done and is_of_all and any(word.role is Role.ACT for word in part.before):
        yield "均已"


def is_source(text: str, clause: Clause) -> bool:
    """Return whether a body only gave what is counted, and does not act in what follows:
    上级点出的5条.
    """
    if clause.subject is None or clause.subject.role is not Role.BODY or not clause.parts:
        return False
    slot = clause.parts[-1].slot
    return slot.unit.endswith("元") or text.endswith("的", 0, slot.start)


def is_total(part: ClausePart) -> bool:
    """Return whether the number is a total: 全年支出4.1万元, 共收集意见31条."""
    meanings = {(word.role, word.meaning) for word in part.before}
    return bool(meanings & _TOTAL_MARKERS)


def adjacent_claim(text: str, last: Claim | None, slot: Slot) -> Claim | None:
    """Return the previous claim if only 、 separates it and its unit differs: 126人次、15120元."""
    between = text[last.slot.end : slot.start] if last else ""
    return last if last and between in {"、", ""} and last.slot.unit != slot.unit else None


def office_count_marker(text: str, slot: Slot) -> frozenset[str]:
    """Return a marker if the number counts offices, not their work: 交由9个承办单位办理."""
    is_one = slot.unit in {"个", "家"} and _OFFICES.match(text, slot.end)
    return frozenset({"几个单位"}) if is_one else frozenset()
