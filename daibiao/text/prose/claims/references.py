"""Resolve references (该村, 我村, 前者) and find owners that are not in the registers
(柳树沟村).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import pairwise

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.surnames import may_be_a_name
from daibiao.text.prose.claims.clause import Clause, ClausePart
from daibiao.text.prose.lexicon.vocabulary import Names, Role, Word

THAT = "该处"
_KIND_BY_SUFFIX = {
    "村": "village",
    "区": "village",
    "组": "group",
    "家": "home",
    "站": "home",
    "所": "unit",
}
_PLACES = frozenset({"代表之家", "小组"})
_HOME_SUFFIX = "之家"
_HOME = "代表之家"
_HOMES = ("代表之家", "人大代表之家")
_THE_VILLAGE = frozenset({"村", "本村", "村里", "村上", "村里的"})
_VILLAGE = "村"
_OUR_VILLAGE = re.compile("(?:[我咱俺]们?|本|全)(?:村|社区)里?$")
_VILLAGES_DEPUTIES = lazy_re(r"(?<![^，。；：\n])村[里上](?:的|几位|各位)?(?:人大)?代表(?!之家)")
# 青年代表发挥特长, 调解员队伍: what follows is theirs, not the town's
_SOME_PEOPLE = lazy_re(
    "(?:青年|年轻|年长|老|新|连任|退休|优秀|骨干|教师|医生|医卫|律师|驻村|驻站|在外|外出|.{1,3}界别?的?)(?:人大)?代表(?![之建小活联])"
    "|[^全各每代人镇乡个\\W\\d]{2,3}小组(?=活动最|做得|抓得|最)"
    "|(?:镇|村|各村)?(?:人民)?(?:调解|联络|信息|宣讲|监督|志愿|义务|巡逻|服务|工作|先锋|突击)(?:员|者|队|团)"
)
_FORMER_AND_LATTER = ("前者", "后者")
_TITLES = frozenset({"代表", "镇代表", "县代表", "市代表", "党员代表", "女代表"})
# 按居住地编入小组, 围绕“双减”政策落实开展调研
_MANNER_MARKERS = (
    "按",
    "按照",
    "因",
    "因为",
    "由于",
    "凭",
    "靠",
    "围绕",
    "聚焦",
    "针对",
    "紧扣",
    "就",
    "聚力",
)
_OUR = ("我", "咱", "本", "这个")
# 第一组负责3项; not 第一组织生活
_GROUP = lazy_re("第[一二三四五六七八九十]{1,2}(?:[^\\W\\d]{2}小|小)?组(?![织成建])")
_ME = frozenset({"我", "本人"})
_MASKED = frozenset({"某", "某某"})
_NO_NAME = lazy_re("^[受因赶趁把让给]|[前后时]$")
_FULL_NAME_LENGTH = 3
_CONTEXT_LENGTH = 6
_ADVERBS = frozenset("全多常单万方时成来向")  # 全方位, 多角度


def resolve_demonstrative(
    text: str, words: Iterable[Word], owner: tuple[str, ...], names: Names
) -> tuple[str, ...]:
    """Return the owners that a word like 该村 refers to.

    Return the word itself if no owner is of its kind, and () if there is no such word.
    """
    for word in words:
        if word.meaning == THAT:
            phrase = text[word.start : word.end]
            kinds = {named.kind for name in owner for named in names.get(name, ())}
            return owner if _KIND_BY_SUFFIX.get(phrase[-1]) in kinds else (phrase,)
    return ()


def has_several_owners(parts: Sequence[ClausePart]) -> bool:
    """Return whether the parts name several places, so that what follows may be of any: 化解6起."""
    named = [{word.meaning for word in part.own if word.role is Role.NAME} for part in parts]
    return len({frozenset(names) for names in named if names}) > 1 and all(named)


def resolve_first_person(
    text: str, owner: tuple[str, ...], words: list[Word], names: Names
) -> list[Word]:
    """Drop 我 under an owner (代表王建国履职报告); otherwise turn 我村 into a name.

    我村, and 村里 before 代表, mean the last village named, or an unknown one.
    """
    if owner:
        return [word for word in words if word.meaning not in _ME]
    rewritten, village = list[Word](), f"我{_VILLAGE}"
    for word in words:
        if any(named.kind == "village" for named in names.get(word.meaning, ())):
            village = word.meaning
        is_ours = _OUR_VILLAGE.search(text, max(0, word.start - _CONTEXT_LENGTH), word.end)
        is_ours = is_ours if word.role is not Role.NAME else None
        is_one = is_ours or _VILLAGES_DEPUTIES.match(text, word.start)
        rewritten.append(replace(word, role=Role.NAME, meaning=village) if is_one else word)
    return rewritten


def resolve_former_latter(words: list[Word]) -> list[Word]:
    """Replace 前者 and 后者 with the two preceding names, or mark them unknown."""
    named, rewritten = list[str](), list[Word]()
    was_referenced = False
    for word in words:
        if word.meaning in _FORMER_AND_LATTER:
            was_referenced = True
            is_clear = len(named) == len(_FORMER_AND_LATTER)
            role = Role.NAME if is_clear else Role.UNKNOWN
            meaning = named[_FORMER_AND_LATTER.index(word.meaning)] if is_clear else word.meaning
            rewritten.append(replace(word, role=role, meaning=meaning))
            continue
        if word.role is Role.NAME:
            named = [] if was_referenced else [name for name in named if name != word.meaning]
            named.append(word.meaning)
            was_referenced = False
        rewritten.append(word)
    return rewritten


def resolve_village_home(
    text: str, words: list[Word], owner: Sequence[str], names: Names
) -> list[Word]:
    """Replace 村代表之家 with the home of the only village mentioned."""
    places, rewritten = {*owner}, list[Word]()
    for word in words:
        if word.role is Role.NAME:
            places.add(word.meaning)
        last = rewritten[-1] if rewritten else None
        is_short = last is not None and text[last.start : last.end] in _THE_VILLAGE
        is_named = last is not None and last.role is Role.NAME  # 上滩村家站
        near = {last.meaning} if last is not None and is_named else places
        if (is_short or is_named) and last is not None and word.meaning == _HOME and len(near) == 1:
            home = next((p + of for p in near for of in _HOMES if p + of in names), "")
            is_village = any(named.kind == "village" for p in near for named in names.get(p, ()))
            if home and is_village and last.end == word.start:
                rewritten[-1] = Word(last.start, word.end, Role.NAME, home)
                continue
        rewritten.append(word)
    return rewritten


def find_unknown_owners(text: str, clause: Clause, owner: Sequence[str]) -> tuple[str, ...]:
    """Return at most one owner that is not in the registers: 柳树沟村, 代表马建国.

    In a clause with a number, any unknown subject qualifies: 志愿者队伍接待群众12人次，收集意见5条.
    """
    words, is_counted = clause.words, bool(clause.parts)
    if any(word.role is Role.NAME for word in words):
        return ()
    if words and (some := _SOME_PEOPLE.match(text, words[0].start, clause.end)):
        return (some[0],)
    if not owner and (that := _find_demonstrative(text, clause)):
        return (that,)  # 我们这个小组有9名代表，全年活动5次
    first = next((word for word in words if word.role is not Role.IDLE), None)
    if first and text[max(0, first.start - _CONTEXT_LENGTH) : first.start].rstrip("“‘").endswith(
        _MANNER_MARKERS
    ):
        return ()
    names = [
        named
        for word, other in pairwise(words)
        if word.end == other.start and (named := _unknown_name(text, word, other, first))
    ]
    is_acting = is_counted and any(word.role is Role.ACT for word in words)
    is_name = first is not None and first.role is Role.UNKNOWN and len(first.meaning) > 1
    if first and is_name and (is_acting or _is_person(first.meaning)):
        names.append(first.meaning)
    return tuple(names[:1])


def _find_demonstrative(text: str, clause: Clause) -> str:
    """Return 本家 from anywhere in the clause, 该所 or 第一组 from its start, or ""."""
    for word in clause.words:
        phrase = text[word.start : word.end]
        if word.meaning == THAT and (phrase.startswith(_OUR) or word is clause.words[0]):
            return phrase
    group = _GROUP.match(text, clause.words[0].start, clause.end) if clause.words else None
    return group[0] if group else ""


def _unknown_name(text: str, word: Word, other: Word, first: Word | None) -> str:
    """Return the name before 村 or an opening 代表小组, or after a deputy's title; else ""."""
    is_place = other.meaning == "行政村" or (other.meaning in _PLACES and word is first)
    if word.role is Role.UNKNOWN and is_place and len(word.meaning) > 1:  # excludes 乡村
        return text[word.start : other.end]
    if other.role is Role.UNKNOWN and other.meaning.startswith(_HOME_SUFFIX):  # 农机站代表之家
        return text[word.start : other.start + len(_HOME_SUFFIX)]
    if word.meaning not in _TITLES or other.role is not Role.UNKNOWN:
        return ""
    size = next((size for size in (3, 2) if may_be_a_name(other.meaning[:size])), 0)
    return text[word.start : other.start + size] if size else ""


def _is_person(name: str) -> bool:
    """Return whether the text is a person's name, also where it is masked: 张建国, 王某."""
    if name[1:] in _MASKED:
        return True
    return len(name) == _FULL_NAME_LENGTH and name[0] not in _ADVERBS and may_be_a_name(name)


def may_remain_owner(text: str, clause: Clause, unknown_owners: Sequence[str]) -> bool:
    """Return whether the owner may carry into the next sentence: 该家, but not 受政策 or 栽秧前."""
    is_a_name = unknown_owners and clause.begins_sentence and not _NO_NAME.search(unknown_owners[0])
    return bool(is_a_name or _find_demonstrative(text, clause))
