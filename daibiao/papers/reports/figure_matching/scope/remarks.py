"""Remarks after a number that change what it counts: （线上）, 这是年初的目标."""

from __future__ import annotations

import re
from bisect import bisect
from functools import lru_cache

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.text.prose.lexicon.vocabulary import Names, Role, words_of

_BRACKET = lazy_re(r"(?P<thing>[\u4e00-\u9fff]{0,6})（(?P<what>(?:20\d\d年)?[^（）\d]*)）")
_LIMITS = lazy_re("^[仅只限]|预计|计划|目标|..(?:村|社区)$")
NARROWING = frozenset({Role.NAME, Role.WHEN})
_ALL_YEAR = frozenset({"year", "sofar"})
# A cross-reference, a synonym, a list of the items, or the outcome of all of them.
_NEUTRAL_REMARK = lazy_re(
    "^(?:详?见|附|下同|以下|名单|均|都|全部|已|[次件条个名人位项场期份起]$|社区$|(?:联络)?[站室点]$|待核)|、|^$"
)
_INCLUDING = lazy_re("含|包括|其中")
# no register of the year has these among its rows
_OF_ELSEWHERE = lazy_re(
    "[上去往]年|上届|结转|遗留|议案|邻[镇乡]|已故|[县市区](?:里|人大)?[举交主]办"
)
_THAT_IS = lazy_re(
    "[^，。；：（）\\d]*，(?P<what>这[只仅]?是[^，。；\\d]+的数字?|[仅只][指限][^，。；\\d]+"
    "|[这那都]?是[^，。；\\d代]{1,8}(?:[所局院]|政府)(?:的(?:成绩|功劳|数字?)|[做办报]的)(?![^，）]))"
    "|，(?P<too>(?:[这那][只仅]?是|此数|都是|均[为是由]|全部?[是由]|全部来自)"
    "(?![^，。；]*(?:[最倍比按]|贯彻|落实|支持|指导|关心|肯定))[^，。；\\d]*?"
    "(?:目标|任务|指标|平均|一个[村人站组家]|半年|季度|那年|[去上]年|上届|遗留|第.{1,3}(?:小组|选区)"
    "|[县市区](?:里|政府|人大))[^，。；\\d]*)"
)
_MAX_LOOKAHEAD = 600
_TO_ITS_NOTES = lazy_re(".*(?:\n（?(?:备?注|说明|以上|上述).*)?")
_A_NOTE = lazy_re(
    "(?<=[，。；（\n—])(?:(?:以上|上述|这[只仅]?是)(?=[^，。；]*(?:数[据字]|[累合]计|数(?![^，。；）])))"
    "|(?:备?注|说明)：)[^。；）\n]*"
)
# a line of its own on the numbers above it, or on those of the whole text
_A_WIDE_NOTE = lazy_re(
    r"^[^\S\n]*（?(?P<note>(?:(?:备?注|说明)：)?(?:以上|上述|(?P<all>本文|本?报告|文中|全文))"
    r"(?=[^，。；\n]{0,12}(?:数[据字]|[累合]计数))[^。；）\n]{1,40})[。）]*[^\S\n]*$",
    re.MULTILINE,
)
_A_CHAPTER = lazy_re(rf"^[^\S\n]*[{ONE_TO_TEN}]+、", re.MULTILINE)
_OF_ANOTHER_TIME = lazy_re(
    "本届|[两三四五]年|半年|季度|[去上]年(?!同期)|不含|不包|一个[村站]|预计|[至止到](?:[1-9]|10)月"
)
# An attribution that follows the end of the sentence.
_ATTRIBUTION = lazy_re(
    "[^。\n]*?(?:。|——)(?P<what>(?:这些?|以上|上述)[还都]?[只仅就]?是(?![^，。；\n]*(?:各|全[镇乡体部]|所有|每))"
    r"[^，。；\d\n]*?(?:小组|[^家]站|之家|[^乡农]村|[社选片园]区|[所局院]|半年|季度)(?:今年|一年来|全年)?"
    "(?:交出|取得)?的(?:年度)?(?:成绩|答卷|情况|数[字据]|工作量))"
)
_OF_THE_TOWN = lazy_re("[全我][镇乡]")


def find_attribution(text: str, at: int) -> str:
    """Return later words that credit the number to a part (这是河西小组交出的答卷), or ""."""
    match = _ATTRIBUTION.match(text, at, at + _MAX_LOOKAHEAD)
    if match is None:
        return ""
    sentence = max(text.rfind(stop, 0, at) for stop in "。\n") + 1
    return "" if _OF_THE_TOWN.search(text, sentence, at) else match["what"]


def find_remark(after: str, names: Names, *, includes_carried: bool, has_time_filter: bool) -> str:
    """Return the remark in `after` that puts the number in doubt, or "".

    Set `includes_carried` if the figure counts carried-over items, and `has_time_filter` if it may
    have taken its period from these brackets.
    """
    if match := _THAT_IS.match(after):
        return match["what"] or match["too"]
    match = _BRACKET.match(after)
    if match is None:
        return ""
    remark = match["what"]
    if _INCLUDING.match(remark):
        return remark if _OF_ELSEWHERE.search(remark) and not includes_carried else ""
    words = [
        word for word in words_of(remark, 0, len(remark), names) if word.meaning not in _ALL_YEAR
    ]
    words = [word for word in words if not (has_time_filter and word.role is Role.WHEN)]
    if _LIMITS.search(remark) or any(word.role in NARROWING for word in words):
        return remark
    has_content = any(word.role is not Role.TOWN for word in words)
    return remark if has_content and not (match["thing"] or _NEUTRAL_REMARK.search(remark)) else ""


def find_note(text: str, at: int) -> str:
    """Return a note that limits this number among others (以上均为本届累计数), or ""."""
    rest = _TO_ITS_NOTES.match(text, at, at + _MAX_LOOKAHEAD)
    notes = (note[0] for note in _A_NOTE.finditer(rest[0] if rest else ""))
    near = next((note for note in notes if _OF_ANOTHER_TIME.search(note)), "")
    return near or next((note for reach, note in _wide_notes(text) if at in reach), "")


@lru_cache(maxsize=2)
def _wide_notes(text: str) -> tuple[tuple[range, str], ...]:
    """以上 reaches back to its chapter's heading; behind the last chapter it may mean all."""
    notes = [note for note in _A_WIDE_NOTE.finditer(text) if _OF_ANOTHER_TIME.search(note["note"])]
    chapters = [0, *(heading.start() for heading in _A_CHAPTER.finditer(text))] if notes else []
    reaches = []
    for note in notes:
        following = bisect(chapters, note.start())
        begin = 0 if note["all"] or following == len(chapters) else chapters[following - 1]
        reaches.append((range(begin, len(text) + 1 if note["all"] else note.start()), note["note"]))
    return tuple(reaches)


def qualifier_objection(words: str) -> Evidence:
    return Evidence(Reason.QUALIFIED, f"有“{words}”，台账里的数未必是这个口径")
