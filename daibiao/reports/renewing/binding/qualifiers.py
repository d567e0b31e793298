"""Leave a number open where its sentence takes something from it, adds to it or limits it.

不含, 除…外 and 连同 change nothing by themselves, and what follows them is often known: read word
by word, 不计闭会期间的 would be the very number that it leaves out.

A later comment on the number keeps it open too, unless it only praises it, compares it or
confirms its year.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.prose.lexicon.vocabulary import Names, words_of
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.renewing.binding.examples import KINDS
from daibiao.reports.renewing.binding.own_activities import EXCLUDED_EVENTS
from daibiao.reports.renewing.binding.remarks import (
    NARROWING,
    find_attribution,
    find_note,
    find_remark,
    qualifier_objection,
)
from daibiao.reports.renewing.binding.small_words import function_word_objection
from daibiao.reports.renewing.matching.reasons import Evidence
from daibiao.reports.renewing.matching.result import Binding

_NUMBER = "数(?:[字据目]|(?![量额十百千万次年月]))"
_ITS_SUBJECT = lazy_re(
    rf"[但而]?(?:不过)?(?:(?:[这那][一个些组]|这几个|该|此){_NUMBER}|数据(?=[截统仅只为是])"
    "|(?:[只仅]|暂时?)?统计[到至])"
)
_ITS_PREDICATE = lazy_re(rf"[但而]?(?:不过)?[这那]些?[还都也]?[只仅]?是.*[的计算步]{_NUMBER}$")
# these outweigh praise: 这个数字只反映了一个村
_LIMITS = lazy_re(
    r"本届|[两三四五]年|半年|季度|(?<!1)[02-9]月|(?<!\d)1[01]?月(?!\d*日?[至到])|[不没未](?:有?算|含|包)"
    "|[去上]年|[估预]计|目标|(?<!不)[只仅]|一个[村站组]|片区|来自"
)
_COMPARES = lazy_re("比(?!较)|较[去上往]|超过|最[多高好]|倍|新高|[增翻涨]")
_PRAISES = lazy_re(
    "^这(?:些|一?组|几个)数|背后|告诉|说明|表明|体现|反映|见证|记录|来之不易|凝[聚结]|分量|实打实|实实在在"
    "|了不起|沉甸甸|虽|看似|不算?[多少大小高低]|不满[意足]|不[只仅]|12月|年[底末]|全年|台账|核[对实]过"
)
# a speaker's pause behind the subject ends no clause: 这个数字，来之不易
_CLAUSE = lazy_re("((?:[这那][一个些组]数[字据]?，)?[^，。；：（）—【]+)(。?)")
_MAX_LOOKAHEAD = 200

_WORDS = r"[^，。；：（）\d]"
_EXCLUDING = (
    "不含|[不未]包[括含]|未含|不计入?|未计入|不算(?![高低多少好差小大快慢])|扣除|剔除|除去|去掉"
    "|(?<![^，（])(?:[还尚]?没有?算上?|[抛撇]开|刨[去除]|减去|不连|不带|排除(?=[^，]*的，))"
)
# Words that follow the excluded items.
_NOT_COUNTED = (
    "另计|除外|另算"
    "|(?:不|未|没有?)(?:在(?:其?内|其中|此列)|(?:把[^，。；（）]+)?(?:算|计算?|统计|列入|包[括含])(?:在内|在里面?|进[去来])?)"
    "(?![^，）])"
)
# counted in a way of its own
_OTHER_BASIS = "(?<![^，（])(?:[只单仅][算计]|按[^，]{1,6}口径|按?[^，（）]{0,4}(?:并案|[去剔]重))"
_WITHOUT = re.compile(
    rf"(?:{_EXCLUDING}){_WORDS}+|{_WORDS}+?(?:{_NOT_COUNTED})|{_OTHER_BASIS}{_WORDS}*"
)
_EXCEPT = re.compile(
    rf"(?<![消排清拆根扫破去废免切])(?<!(?<!化)解)除(?:(?P<what>{_WORDS}+?)[以之]?外(?![出来地])"
    rf"|了(?P<too>{_WORDS}+)，)"
)
_ALSO = re.compile("[还又另也]")  # 除了开会，还…
_THE_USUAL = re.compile("例会|例行|常规")
# 按这个速度, 最多的一年: what follows was not counted in this year
_NOT_ACTUAL = re.compile(
    f"(?<![^，])(?:[按照][这此]{_WORDS}*(?:速度|进度|[推测计估]算)|(?:折|推|估)算下来|最[多少]的一年"
    "|(?:原[先来]|起初|[最当]初|[此先]前)(?:上?报|统计|估[计算]|以为)的?(?:数[字据]?)?是?"
    "|两[镇乡](?:加在一起|合计|合起来))(?=[，：])"
)
# 经筛选: the register has them as they came in
_SIFTED = re.compile(
    f"(?<![^，])(?:经过?|同类){_WORDS}{{0,4}}(?:筛[选查]|归并|合并|立案){_WORDS}{{0,4}}(?=，)"
)
# 有5起是从去年带过来的; 38件是去年的两倍 compares
_OF_EARLIER = re.compile(
    rf"^[都还]?[是系属为][从由]?(?:[上去往前]一?年|上届)(?![^，]*[倍半最]){_WORDS}*的(?=，|$)"
)
_WITH = re.compile(rf"(?P<what>(?:连同|加上|算上){_WORDS}+)(?<!在内)，{_WORDS}*$")
# 连同其他方面，全年共…: with the rest it is the whole
_THE_REST = re.compile("..(?:其[他它余]|别的)(?!单位|部门|乡镇|机关|年)")
_CARRIED_OVER = re.compile("结转|遗留|积案")
# the deputies' own ways of hearing people, and no office's
_A_CHANNEL = re.compile("^(?!.*[办所局院委]).*(?:走访|扫码|留言|座谈)")
_CLOSED_CODE = re.compile("settled|concluded")  # these count what was carried over
_UNTIL = re.compile(r"^[\u4e00-\u9fff]{0,6}（(截[至止]到?(?:\d{4}年)?(?:[1-9]|10)月[^（）]{0,4})）")
_PART_CODE = re.compile("@|at_reception|intersession")
_PARTS_IN_WORDS = {"at_reception": "接待", "intersession": "闭会"}
_TIME_FILTERED_CODE = re.compile(r"[\w.]+@in=[\d-]+")
_OF_EACH_TIME = re.compile("(?:半年|季度|月份?)各")
# One field narrows the number, unless the sentence turns to the whole again.
_ONE_FIELD = re.compile(
    "(?:(?:围绕|聚焦|紧扣|针对|在)(?:(?![、和与及等各]|重点)[^，]){2,6}领域"
    "|(?:围绕|聚焦|针对)(?:[^，、和与及等各]{2,6}方面|(?:经济发展|群众利益|社会稳定)(?=开展|组织|听取)))"
    "(?!.*(?:全年|一年来|累计|共))"
)
_PREFIXES_WITH_FIELDS = (
    "inspections.",
    "special_reports.",
    "suggestions.",
    "opinions.",
    "activities.",
)
_CONTEXT_CHARS = 120


# Later comments on the number itself: 这个数字只统计到10月, 那是估计数.


def find_number_comment(text: str, at: int) -> str:
    """Return a limiting comment after `at`, up to the next sentence's first clause, or ""."""
    line = text[at : at + _MAX_LOOKAHEAD].partition("\n")[0]
    sentence_ended = line.startswith("。")
    for match in _CLAUSE.finditer(line):
        clause = match[1].strip()
        if _is_limiting_comment(clause):
            return clause
        if sentence_ended:
            break
        sentence_ended = bool(match[2]) or line.startswith("）。", match.end())
    return ""


def _is_limiting_comment(clause: str) -> bool:
    if not (_ITS_SUBJECT.match(clause) or _ITS_PREDICATE.match(clause)):
        return False
    if _COMPARES.search(clause):
        return False
    return bool(_LIMITS.search(clause) or not _PRAISES.search(clause))


def reject_qualified(text: str, bindings: Iterable[Binding], names: Names) -> Iterator[Binding]:
    """Leave numbers open whose sentence subtracts from them, adds to them or limits them."""
    for binding in bindings:
        if binding.figure and (
            objection := _find_objection(text, binding.slot, binding.figure, names)
        ):
            yield binding.rejected(objection, alternatives=(binding.figure,))
        else:
            yield binding


def _find_objection(text: str, slot: Slot, figure: str, names: Names) -> Evidence | None:
    """Return the objection to a qualified number, or None. Look only up to its neighbours."""
    before = text[max(0, slot.start - _CONTEXT_CHARS) : slot.start]
    after = text[slot.end : slot.end + _CONTEXT_CHARS]
    if figure.startswith("activities."):  # `own_activities.py` has seen to these
        before, after = (EXCLUDED_EVENTS.sub("", words) for words in (before, after))
    before = re.split(r"[。；\n]|\d[^，、。；\n]*", before)[-1]
    after = re.split(r"[。；\n]|[，、][^，。；\n]*\d", after)[0]
    is_whole = not _PART_CODE.search(figure)
    words = (
        _find_exclusion(before)
        or _find_exclusion(after)
        or ("intersession" not in figure and _find_exception(before, names))
        or _find_addition(before, figure)
        or (
            is_whole
            and figure.startswith(_PREFIXES_WITH_FIELDS)
            and "".join(_ONE_FIELD.findall(before))
        )
        or "，".join(_NOT_ACTUAL.findall(before))
        or _limiting_remark(after, figure, names)
        or (is_whole and (find_note(text, slot.end) or find_attribution(text, slot.end)))
        or (is_whole and find_number_comment(text, slot.end))
        or (figure.endswith(".received") and "，".join(_SIFTED.findall(before)))
        or ("carried" not in figure and "".join(_OF_EARLIER.findall(after)))
        or (is_whole and "".join(_UNTIL.findall(text[slot.end : slot.end + _CONTEXT_CHARS])))
    )
    if words:
        return qualifier_objection(words)
    # 上下半年各视察1次 is not of the half named last
    is_of_each = "@in=" in figure and _OF_EACH_TIME.search(before)
    return function_word_objection(text, slot) if is_whole or is_of_each else None


def _limiting_remark(after: str, figure: str, names: Names) -> str:
    """Return the remark after the number, unless the figure is already filtered by it."""
    is_of_a_time, is_done_with = (
        bool(_TIME_FILTERED_CODE.fullmatch(figure)),
        bool(_CLOSED_CODE.search(figure)),
    )
    words = find_remark(after, names, includes_carried=is_done_with, has_time_filter=is_of_a_time)
    return "" if words and _is_the_part(words, figure) else words


def _is_the_part(words: str, figure: str) -> bool:
    named = re.findall("=([^@&]+)", figure)
    named += [word for part, word in _PARTS_IN_WORDS.items() if part in figure]
    return any(words in part or words in (f"{part}期间", f"{part}日") for part in named)


def _find_exclusion(words: str) -> str:
    match = _WITHOUT.search(words)
    return match[0] if match else ""


def _find_exception(before: str, names: Names) -> str:
    """Return a 除…外 that limits the number. 除开好人代会外，还组织视察4次 does not."""
    match = _EXCEPT.search(before)
    if match is None:
        return ""
    what = match["what"] or match["too"]
    words = words_of(what, 0, len(what), names)
    is_a_part = _THE_USUAL.search(what) or any(
        w.role in NARROWING or w.meaning in KINDS for w in words
    )
    return match[0].rstrip("，") if is_a_part or not _ALSO.search(before, match.end()) else ""


def _find_addition(before: str, figure: str) -> str:
    match = _WITH.search(before)
    if match is None or _THE_REST.match(match["what"]):
        return ""
    if _CARRIED_OVER.search(match[0]) and _CLOSED_CODE.search(figure):
        return ""
    if figure == "opinions.received" and _A_CHANNEL.search(match["what"]):
        return ""  # it counts those of all channels
    return match["what"]
