"""Leave a number open where its sentence takes something from it, adds to it or limits it.

不含, 除…外 and 连同 change nothing by themselves, and what follows them is often known: read word
by word, 不计闭会期间的 would be the very number that it leaves out.
"""

from __future__ import annotations

import re
from collections.abc import Callable

from daibiao.figures.codes import parts_of
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.figure_words import FILTER_KINDS
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.own_activities import EXCLUDED_EVENTS
from daibiao.papers.reports.figure_matching.scope.position import Case, Judge, NumberInPlace
from daibiao.papers.reports.figure_matching.scope.remarks import (
    NARROWING,
    find_remark,
    qualifier_objection,
)
from daibiao.text.prose.lexicon.vocabulary import words_of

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
_WITHOUT = lazy_re(
    rf"(?:{_EXCLUDING}){_WORDS}+|{_WORDS}+?(?:{_NOT_COUNTED})|{_OTHER_BASIS}{_WORDS}*"
)
_EXCEPT = lazy_re(
    rf"(?<![消排清拆根扫破去废免切])(?<!(?<!化)解)除(?:(?P<what>{_WORDS}+?)[以之]?外(?![出来地])"
    rf"|了(?P<too>{_WORDS}+)，)"
)
_ALSO = lazy_re("[还又另也]")  # 除了开会，还…
_THE_USUAL = lazy_re("例会|例行|常规")
# 按这个速度, 最多的一年: what follows was not counted in this year
_NOT_ACTUAL = lazy_re(
    f"(?<![^，])(?:[按照][这此]{_WORDS}*(?:速度|进度|[推测计估]算)|(?:折|推|估)算下来|最[多少]的一年"
    "|(?:原[先来]|起初|[最当]初|[此先]前)(?:上?报|统计|估[计算]|以为)的?(?:数[字据]?)?是?"
    "|两[镇乡](?:加在一起|合计|合起来))(?=[，：])"
)
# 经筛选: the register has them as they came in
_SIFTED = lazy_re(
    f"(?<![^，])(?:经过?|同类){_WORDS}{{0,4}}(?:筛[选查]|归并|合并|立案){_WORDS}{{0,4}}(?=，)"
)
# 有5起是从去年带过来的; 38件是去年的两倍 compares
_OF_EARLIER = lazy_re(
    rf"^[都还]?[是系属为][从由]?(?:[上去往前]一?年|上届)(?![^，]*[倍半最]){_WORDS}*的(?=，|$)"
)
_WITH = lazy_re(rf"(?P<what>(?:连同|加上|算上){_WORDS}+)(?<!在内)，{_WORDS}*$")
# 连同其他方面，全年共…: with the rest it is the whole
_THE_REST = lazy_re("..(?:其[他它余]|别的)(?!单位|部门|乡镇|机关|年)")
_CARRIED_OVER = lazy_re("结转|遗留|积案")
# the deputies' own ways of hearing people, and no office's
_A_CHANNEL = lazy_re("^(?!.*[办所局院委]).*(?:走访|扫码|留言|座谈)")
_CLOSED_CODE = lazy_re("settled|concluded")  # these count what was carried over
_UNTIL = lazy_re(r"^[\u4e00-\u9fff]{0,6}（(截[至止]到?(?:\d{4}年)?(?:[1-9]|10)月[^（）]{0,4})）")
_PART_CODE = lazy_re("@|at_reception|intersession")
_TIME_FILTERED_CODE = lazy_re(r"[\w.]+@in=[\d-]+")
_OF_EACH_TIME = lazy_re("(?:半年|季度|月份?)各")
# One field narrows the number, unless the sentence turns to the whole again.
_ONE_FIELD = lazy_re(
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
Finder = Callable[[NumberInPlace], str]
_CONTEXT_CHARS = 120
_TWO_SENTENCES_CHARS = 160

# 各小组均, 上下半年各: the number is of each
_OF_EACH = lazy_re(
    r"各[^，；：、\d]{1,6}?(?:均(?![已按衡])|都(?!已)|分别)|^都|人人|村村|组组|家家(?!户)|站站|场场|次次"
    "|(?:年[中末初底]|半年|[春夏秋冬][季天]?|季度|月份?|[两三][次场期])各(?![级类项种村代承]|组(?!织))"
)
# 视察、调研各2次: the same words, behind the figures that would be added up
_OF_EACH_ADDEND = lazy_re("(?:各(?![级类项种])|均|都|分别)(?=.{0,2}$)")
_SUPPOSED = (
    "即使|即便|只有[^，]*达到|哪怕|就算|只要|(?<!到期)应当|(?<![主重需])要是|如果|假如|倘若|一旦"
    "|(?<![倘假般])若(?!干)"
)
_SINGLED_OUT = (
    "^其中，[^，各]{2,4}站(?!所)|单就|的[县市区]人大代表|^一次[^，]{2,8}，就|排在?(?:第.|前.位?)的"
    "|(?:垫底|靠[前后]|[那某]一?[个几])的?(?:那个)?(?:小组|村|站|单位|联络站)|至于那些|回过头"
    "|^(?!对)[^，]{2,14}的(?:培训|视察|意见|建议|纠纷)，我们"
)
# 有一个站设在集市。此举方便群众，接待128人次
_THAT_ONE = (
    "(?:有[一几两三][个位名]|不少代表|部分代表|了一[次场])[^。]*。"
    "[可但]?(?:它|他们?|她们?|此举)(?![^。]*全[镇乡])"
)
# the number's own clause may take it back: 只要有事就上门，全年走访200户
_IN_ALL = lazy_re("全年(?!只)|今年|本年|年内|一年[下来]|共|(?<![年期])累计")


def qualified_by(find: Finder) -> Judge:
    """Return a judge that rejects a number, quoting the words that `find` returns for it."""

    def judge(place: NumberInPlace) -> Binding | None:
        words = find(place)
        return place.reject(qualifier_objection(words)) if words else None

    return judge


def find_exclusion(place: NumberInPlace) -> str:
    match = _WITHOUT.search(_before(place)) or _WITHOUT.search(_after(place))
    return match[0] if match else ""


def find_exception(place: NumberInPlace) -> str:
    """Return a 除…外 that limits the number. 除开好人代会外，还组织视察4次 does not."""
    before = _before(place)
    match = _EXCEPT.search(before)
    if match is None or "intersession" in place.figure:
        return ""
    what = match["what"] or match["too"]
    words = words_of(what, 0, len(what), place.names)
    is_a_part = _THE_USUAL.search(what) or any(
        word.role in NARROWING or word.meaning in FILTER_KINDS for word in words
    )
    return match[0].rstrip("，") if is_a_part or not _ALSO.search(before, match.end()) else ""


def find_addition(place: NumberInPlace) -> str:
    match = _WITH.search(_before(place))
    if match is None or _THE_REST.match(match["what"]):
        return ""
    if _CARRIED_OVER.search(match[0]) and _CLOSED_CODE.search(place.figure):
        return ""
    if place.figure == "opinions.received" and _A_CHANNEL.search(match["what"]):
        return ""  # it counts those of all channels
    return match["what"]


def find_one_field(place: NumberInPlace) -> str:
    has_fields = _is_whole(place) and place.figure.startswith(_PREFIXES_WITH_FIELDS)
    return "".join(_ONE_FIELD.findall(_before(place))) if has_fields else ""


def find_estimate(place: NumberInPlace) -> str:
    return "，".join(_NOT_ACTUAL.findall(_before(place)))


def find_sifting(place: NumberInPlace) -> str:
    return "，".join(_SIFTED.findall(_before(place))) if place.figure.endswith(".received") else ""


def find_earlier_origin(place: NumberInPlace) -> str:
    return "" if "carried" in place.figure else "".join(_OF_EARLIER.findall(_after(place)))


def find_limiting_remark(place: NumberInPlace) -> str:
    return find_remark(
        _after(place),
        place.names,
        includes_carried=bool(_CLOSED_CODE.search(place.figure)),
        has_time_filter=bool(_TIME_FILTERED_CODE.fullmatch(place.figure)),
    )


def behind_a_whole(find: Callable[[str, int], str]) -> Finder:
    """Return `find` applied to the text behind a number, unless its figure is a part already."""
    return lambda place: find(place.text, place.binding.slot.end) if _is_whole(place) else ""


def find_cut_off(text: str, at: int) -> str:
    return "".join(_UNTIL.findall(text[at : at + _CONTEXT_CHARS]))


def reject_count_of_each(place: NumberInPlace) -> Binding | None:
    """Reject a number that holds for each; 上下半年各视察1次 is not of the half named last."""
    clause = _own_clause(place)
    if len(parts_of(place.figure)) > 1 and (match := _OF_EACH_ADDEND.search(clause)):
        return place.reject(_of_each(match[0]))
    match = _OF_EACH.search(clause)
    is_of_times = "@in=" in place.figure and _OF_EACH_TIME.search(_before(place))
    if not match or _IN_ALL.search(clause) or not (_is_whole(place) or is_of_times):
        return None
    return place.reject(_of_each(match[0]))


def _of_each(words: str) -> Evidence:
    return Evidence(Reason.QUALIFIED, f"有“{words}”，说的是每一个或每一回的数")


def _two_sentences(place: NumberInPlace) -> str:
    start = place.binding.slot.start
    line = place.text[max(0, start - _TWO_SENTENCES_CHARS) : start].rpartition("\n")[2]
    return "。".join(line.split("。")[-2:])


def _is_whole(place: NumberInPlace) -> bool:
    return not _PART_CODE.search(place.figure)


def _own_clause(place: NumberInPlace) -> str:
    return re.split("[，：、]", _before(place))[-1]


def _before(place: NumberInPlace) -> str:
    """Return the words of its statement from the previous number up to this one."""
    start = place.binding.slot.start
    words = _stretch(place, max(0, start - _CONTEXT_CHARS), start)
    return re.split(r"[。；！？\n]|\d[^，、。；\n]*", words)[-1]


def _after(place: NumberInPlace) -> str:
    """Return the words of its statement up to the clause of the next number."""
    end = place.binding.slot.end
    words = _stretch(place, end, end + _CONTEXT_CHARS)
    return re.split(r"[。；\n]|[，、][^，。；\n]*\d", words)[0]


def _stretch(place: NumberInPlace, start: int, end: int) -> str:
    words = place.text[start:end]
    # `own_activities.py` has seen to these
    return EXCLUDED_EVENTS.sub("", words) if place.figure.startswith("activities.") else words


def _cued(pattern: str, meaning: str, within: Finder = _own_clause) -> Judge:
    """Return a judge that rejects a whole if `pattern` is in the words `within` gives."""
    words = lazy_re(pattern)

    def judge(place: NumberInPlace) -> Binding | None:
        match = words.search(within(place)) if _is_whole(place) else None
        # 全年 takes back any cue but that only the deputies of a higher level are meant
        if not match or (_IN_ALL.search(_own_clause(place)) and not match[0].endswith("人大代表")):
            return None
        return place.reject(Evidence(Reason.QUALIFIED, f"有“{match[0][-8:]}”，{meaning}"))

    return judge


CUES = (
    Case("supposed", _cued(_SUPPOSED, "是假设的数", _before)),
    Case(
        "usually",
        _cued(
            "天天|月月|按[月季]度?(?![看分统])|逐月|通常|一般(?![性公户])|往往|一年才|有时|常常|[多少]则",
            "说的是每一回的数",
        ),
    ),
    Case("added later", _cued("^.{0,6}(?:再(?![次接创])|又)", "说的是后来增加的")),
    Case(
        "still to do",
        _cued(
            "[尚还仍]需|(?<![认许不尽])(?:可以?(?![见喜观靠贵用还是])|[还就才]能)",
            "说的是可以做、还要做的",
        ),
    ),
    Case("one project", _cued("^[该这此][一个项]{0,2}(?:项目|工程)", "只是一个项目的")),
    Case(
        "one time",
        _cued(
            "^(?:第?一次(?!性)|第二次|首次|一口气)|当天|头一[回次]|顺[带便]|最后$", "说的是其中一次"
        ),
    ),
    Case(
        "formerly", _cued("^(?:[以之]前|过去(?!的?一年))|多年累计|长期累计|头一年", "说的不是本年")
    ),
    Case(
        "a few",
        _cued(
            "^(?:[一几两三]人(?![民大均])|[几两三]个(?:村|小组|站)(?!民)|一些代表|班子成员|[多少]的)",
            "只是一部分人的",
        ),
    ),
    Case("singled out", _cued(_SINGLED_OUT, "只是其中一部分", _before)),
    Case("of the sentence before", _cued(_THAT_ONE, "说的是前一句里的那一个", _two_sentences)),
)
