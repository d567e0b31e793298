"""Complete a number's claim from its neighbours: actor, basis, owners, elided words, labels."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.clause import Clause, ClausePart
from daibiao.text.prose.claims.content import KIND_WORDS, meanings_of
from daibiao.text.prose.claims.occasions import single_occasion
from daibiao.text.prose.claims.scope import Against, ClaimScope, Mood, Time, apply_words
from daibiao.text.prose.lexicon.vocabulary import KNOWN, Names, Role, Word
from daibiao.text.prose.words import families

_WE = ("我们", "我镇", "我乡", "咱", "自己")
_DEPUTIES = frozenset({"代表", "镇代表"})
_TOWN_ACTORS = _DEPUTIES | {"主席团", "主席", "党委", "政府"}
_ELSEWHERE = frozenset({"上级", "邻镇"})
_SITTINGS = frozenset({"会议", "会上", "人代会"})
_DEMONSTRATIVES = frozenset({"该", "这位", "这名", "该名", "此"})
_RATING_WORDS = frozenset({"满意", "基本满意", "不满意", "评价", "满意率"})

_BOUND_SUFFIXES = ("以上", "以下", "以内", "左右", "上下")
_TOTALS = frozenset({"累计", "合计"})
_TRAILING_BASES = {"share": Against.SHARE, "norm": Against.EACH}
_LOOKAHEAD_WORDS = 2
_SUPERLATIVES = ("最多", "最少", "最勤", "最好", "居首", "领先")
_BY_EACH = lazy_re("(?:按|按照|以)每[^，。；、]*$")
_CONTEXT_LENGTH = 16
_WAS_MET = lazy_re(r"[^，。；\d]{0,6}的要求，[^。；\d每]*(?:共|累计)")
_ONLY_ONE = lazy_re("[仅单光][^，。；\\d]{2,10}就")  # 仅英买里村就收集34条
_CATEGORY_UNITS = frozenset("条件起项")  # 反映最多的是道路问题56条: a kind, not one person or place

# 两村, 三个代表之家, 这两名代表
_COLLECTIVE_REFERENCE = lazy_re(
    "(?:这|上述|以上)?[两二三四五六七八九十](?:个|家|名|位)?"
    "(?:代表之家|代表小组|代表|小组|社区|单位|站所|[村组人家站])"
)

_PARALLEL = frozenset({Role.WHEN, Role.NAME, Role.TOWN})
_SESSION_PHASES = frozenset({"会上", "闭会"})
_TOTAL_WORDS = frozenset({"合计", "累计"})

_TOPICS = families("labels")
_KINDS = frozenset(_TOPICS.values())
_ITEM = lazy_re(
    f"(?P<number>[{ONE_TO_TEN}]是|(?:首先|其次|再次|最后|第[{ONE_TO_TEN}]件?|头一[件个桩])(?:就|也|还)?[是数]|[先再]说|[①-⑨])?"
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


# Find who acts in a clause. The actor carries over until another is named.


def apply_actor(
    text: str,
    clause: Clause,
    scope: ClaimScope,
    above: ClaimScope,
    owner_kinds: frozenset[str],
    *,
    follows_context: bool,
) -> ClaimScope:
    """Return the scope updated for the clause's subject.

    `owner_kinds` are the kinds of the current owners; `follows_context` means that the previous
    clause had no number.
    """
    subject = clause.subject
    if clause.words and text.startswith(_WE, clause.words[0].start):
        scope = replace(scope, body=above.body)
    if subject is None:
        return scope
    if subject.role is Role.BODY:
        return replace(scope, body=subject.meaning)
    if _leaves_owner(text, clause, subject, owner_kinds):
        scope = replace(scope, owner=above.owner, is_owner_clear=True)
    # …在年中会上审议。会议应到41名
    if subject.meaning in _SITTINGS and owner_kinds == {KIND_WORDS["session"]}:
        scope = replace(scope, is_owner_clear=True)
    if subject.role is Role.TOWN and scope.mood is Mood.RULE and not follows_context:
        scope = replace(scope, mood=above.mood)  # 要求不低于90%，我镇只有75.4%
    is_own = subject.role in {Role.TOWN, Role.NAME} or subject.meaning in _TOWN_ACTORS
    # 邻镇化解63起，其中代表参与29起: its deputies
    # 全县建成代表之家148个，各级代表接待选民6200人次
    continues = text.startswith("其中", clause.words[0].start)
    continues |= scope.body in _ELSEWHERE and not (follows_context or clause.begins_sentence)
    is_theirs = subject.meaning == "代表" and continues
    return replace(scope, body="") if is_own and not is_theirs else scope


def _leaves_owner(text: str, clause: Clause, subject: Word, owner_kinds: frozenset[str]) -> bool:
    """Return whether the text has left a unit or one deputy: 镇水利站答复3件。代表走访…."""
    if subject.meaning in _TOWN_ACTORS and owner_kinds == {KIND_WORDS["unit"]}:
        return not meanings_of(clause.words) & _RATING_WORDS
    first = text[clause.words[0].start : clause.words[0].end]
    is_general = subject.meaning in _DEPUTIES and first not in _DEMONSTRATIVES
    return clause.begins_sentence and is_general and "代表" in owner_kinds


# Determine a number's basis from nearby words: a rate (每天100元) or a total (共计1.08万元).


def scope_at_number(scope: ClaimScope, part: ClausePart, year: int | None) -> ClaimScope:
    """Return the number's scope. A money total or a percentage ends an earlier "each"."""
    is_sum = part.slot.unit.endswith("元") and any(word.meaning in _TOTALS for word in part.before)
    if scope.against is Against.EACH and (is_sum or part.slot.unit == "%"):
        scope = replace(scope, against=Against.NOTHING)
    scope = apply_words(scope, part.before, year)
    if scope.against is Against.LEAST and _is_comparison_target(part):
        scope = replace(scope, against=Against.NOTHING)
    if part.slot.text.endswith(_BOUND_SUFFIXES):
        scope = replace(scope, against=Against.LEAST)
    trailing = [
        word for word in part.after if word.role is Role.AGAINST and word.meaning == "share"
    ]
    # 按800元的标准安排经费
    trailing += [
        word for word in (*part.after, *part.near)[:_LOOKAHEAD_WORDS] if word.meaning == "norm"
    ]
    # 有6名代表走访不足2户次 counts some of them
    if _is_unnamed_maximum(part, scope) or any(word.meaning == "least" for word in part.near):
        scope = replace(scope, against=Against.SHARE)
    if part.is_conditional:
        scope = replace(scope, against=Against.SHARE)
    if part.is_former:
        scope = replace(scope, time=Time.PAST, months="")
    return replace(scope, against=_TRAILING_BASES[trailing[0].meaning]) if trailing else scope


def names_top_performer(text: str, clause: Clause) -> bool:
    """Return whether the clause speaks of whoever has most: 最远的杏峪村走了19户次."""
    is_singled_out = not clause.parts and text.endswith(_SUPERLATIVES, 0, clause.end)
    is_singled_out |= bool(clause.words and _ONLY_ONE.match(text, clause.words[0].start))
    return is_singled_out or any(word.meaning == "top" for word in clause.words)


def scope_after_rate(text: str, scope: ClaimScope, part: ClausePart) -> ClaimScope:
    """Return the scope after a unit rate: in 按每人每天150元发放补贴1.08万元 the sum is a total."""
    if _BY_EACH.search(text, max(0, part.slot.start - _CONTEXT_LENGTH), part.slot.start):
        # 按每名代表联系5户的要求，共走访610户次: what follows was done
        is_met = scope.mood is Mood.RULE and _WAS_MET.match(text, part.slot.end)
        return replace(scope, against=Against.NOTHING, mood=Mood.DONE if is_met else scope.mood)
    return scope


def _is_comparison_target(part: ClausePart) -> bool:
    """Return whether the number belongs to the thing compared with: 55条，超过道路交通的48条."""
    words = part.before
    least = next((n for n, word in enumerate(words) if word.meaning == "least"), len(words))
    is_possessive = (
        len(words) > 1 and words[-1].role is Role.IDLE and words[-1].end == words[-1].start + 1
    )
    is_possessive = is_possessive and words[-1].meaning != "有"  # 接待超过30人次的代表之家有3个
    return is_possessive and any(word.role in {Role.THING, Role.NAME} for word in words[least:])


def _is_unnamed_maximum(part: ClausePart, scope: ClaimScope) -> bool:
    """Return whether the number is the greatest of some that nobody names: 走访最多的达36户次."""
    is_named = scope.owner or any(word.role is Role.NAME for word in part.own)
    is_top = any(word.meaning == "top" for word in part.before if word.role is Role.AGAINST)
    return is_top and not is_named and part.slot.unit not in _CATEGORY_UNITS


# Distribute numbers over previously named owners: 两村分别反映意见15条、11条.


def latest_names(clause: Clause, before: tuple[str, ...]) -> tuple[str, ...]:
    """Return the clause's names, or `before` if it has none."""
    named = tuple(dict.fromkeys(w.meaning for w in clause.words if w.role is Role.NAME))
    return named or before


def distribute(text: str, clause: Clause, owners: Sequence[str]) -> Clause:
    """Give each owner one number; return the clause unchanged if it has names or the counts
    differ.
    """
    has_one_unit = len({part.slot.unit for part in clause.parts}) == 1
    if not (has_one_unit and len(clause.parts) == len(owners) > 1 and clause.left):
        return clause
    if any(word.role is Role.NAME for word in clause.words):
        return clause
    reference = _COLLECTIVE_REFERENCE.search(text, clause.words[0].start, clause.end)
    start, end = reference.span() if reference else (0, 0)
    parts = [
        replace(part, before=tuple(w for w in part.before if not start <= w.start < end))
        for part in clause.parts
    ]
    return replace(clause, parts=parts, left=(), in_turn=tuple(owners))


# Restore words that a number shares with the previous one: 上半年培训980人次，下半年870人次.


def find_parallel_claim(
    part: ClausePart,
    last: Claim | None,
    wholes: Mapping[str, Claim],
    names: Names,
    *,
    is_parallel: bool,
) -> Claim | None:
    """Return the earlier claim that the part repeats with another time or name, or None.

    `wholes` has the latest claim per unit: in 接待日平均9次，每次接待3人次。其中镇机关代表之家15次
    the 15 belongs to what was counted in 次.
    """
    kinds = {named.kind for w in part.own for named in names.get(w.meaning, ())}
    is_parallel = is_parallel or any(word.role in _PARALLEL for word in part.own)
    if not is_parallel or "matter" in kinds:
        return None
    if (
        last
        and last.meanings & _SESSION_PHASES
        and any(word.meaning in _TOTAL_WORDS for word in part.before)
    ):
        return None  # 会上11件，闭会期间7件，全年合计18件
    if last is not None and last.slot.unit == part.slot.unit:
        return last
    return wholes.get(part.slot.unit) if part.is_part and kinds else None


def inherit_list_verb(
    text: str, part: ClausePart, last: Claim | None, meanings: frozenset[str]
) -> frozenset[str]:
    """Return the meanings plus a verb that the list gives once: 走访上滩村20户次、下滩村17户次."""
    if (
        last is None
        or not meanings
        or not meanings < last.meanings
        or last.slot.unit != part.slot.unit
    ):
        return meanings
    is_next = text[last.slot.end : part.own[0].start].strip() == "、" if part.own else False
    return last.meanings if is_next and any(w.role is Role.NAME for w in part.own) else meanings


# Labels that give a list item its subject: 一是路，意见19条；二是水，意见15条.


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
