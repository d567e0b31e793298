"""Find particular subjects in a text: a campaign, a field of work, a group or an office.

Much that precedes a number is rhetoric (俯下身子听民声). A named subject may restrict the number
(助力秸秆禁烧), unless it is one example among several.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.lexicon.vocabulary import Role, Word, lengths_of, words_of
from daibiao.text.prose.words import families

BODIES = "bodies"
CHANNELS = "channels"
MATTERS = "matters"
PLACES = "places"
TIMES = "times"
SOME = "some"  # an explicit subset of whatever is counted
_KINDS = {word: kind for word, kind in families("subjects").items() if word != kind}
_LENGTHS = lengths_of(_KINDS)
_CAMPAIGN = lazy_re(
    "“[^“”，。]{2,14}”(?:主题|实践|专项|系列|大)*(?:活动|行动|平台|模式|工程)"
    "|[\u4e00-\u9fff]{0,4}(?:专项(?:行动|整治|治理)|[春夏秋冬]季行动|百日攻坚|攻坚[战行]|大排查|侧记)"
    "|“[^“”，。]{2,10}[月周]”|(?<=活动)期间"
)
# Campaigns that cover all of the deputies' work.
_UMBRELLA_CAMPAIGN = lazy_re(
    "代表之家|联络站|代表在行动|双联|两联|五个一|三抓三促|家站|履职|代表活动|全过程|主题教育|学习教育"
)
# a sentence that sweeps over many things
_SWEEPING = lazy_re(
    "[无不]论|不管|小到|大到|涵盖|涉及[^，。]*[、等]|包括|既[有到看抓听][^。]*也|也有|一并|辅以|缩影|也可以|从一[^，。]{1,6}到一|(?:[我本全][镇乡]|[镇乡]域)(?:是|地处|地域|位于)|处处|样样|哪里|各类|各种|各项|各个|各领域|各渠道"
    "|多种|多渠道|结合起来|相结合|线上线下|线上和线下|线上与线下|的同时|借鉴|从[^，。]{1,10}到[^，。]{1,10}，[^。]*[都从什]|并举|并重"
)
# a clause that names things only as examples or as likenesses
_AS_AN_EXAMPLE = lazy_re(
    "等(?![待候])|像[^，]*[一那]样|以[^，]*为(?:抓手|载体|平台|契机|依托|牵引|突破口|切入点)|[例比]如|会同|其中|不间断|不空岗|[^，]*多[^，]*、[^，]*少|的目标|不再|不只|不仅|不光|尽管|虽然|避开|锚定|^[并还]在|^连同"
)
_MARK = r"[\W\d]*(?:[一二三四五六七八九十]{1,2}[是\W]+)?"
# 南坪选区; a town only after a modifier: 隔河相望的白杨乡
_PLACE = lazy_re(
    rf"{_MARK}(?P<told>[^，]{{0,10}}的)??"
    r"(?P<name>[^\W各全每个的在进我本]{2,3}?(?:村|社区|选区|片区|(?(told)[乡镇]|(?!))))"
    "(?![村镇乡亲])(?<![城下家返侨水山茶]乡)(?<![城集乡村小强大业]镇)(?<![农乡入到行山]村)"
)
# （三）樟溪站, 第二小组: all that a heading says
_HOME = lazy_re(
    rf"{_MARK}(?P<name>(?:第[一二三四五六七八九十]{{1,2}}|(?![各全每建办用管抓]|打造)[^\W的好强实活]{{2,3}}?)"
    "(?:人大)?(?:代表)?(?:中心站|联络站|工作站|站|之家|小组))(?:的?(?:工作|活动|运行|接待|履职)?情况)?$"
)
_SOME_DEPUTIES = lazy_re(
    rf"{_MARK}(?P<who>(?:有的|部分|[几两三]位)代表(?!之家|小组|建议)"
    r"|(?:住|居住|驻|我[镇乡]选出|来自|担任|参加|参与|从事|有|因|当过)[^\W的]{0,14}的\w{0,3}代表(?!之家|小组|建议|活动|履职)"
    r"|[^\W各全每个的人大]{2,4}代表小组(?=工作情况|活动情况|的))"
)
_OWN_OFFICE = "人大办"
_NAME_SUFFIX = lazy_re("镇|乡[人第2]|街道|(?:(?<=族)|[^，。]{0,6}族)[镇乡]|(?<=[牧渔]民)群众")
_IN_A_TITLE = lazy_re(r"镇(?:20\d\d年|人大|人民)")  # 双涧集镇2024年度
_AND = lazy_re("、[^、]+[和及与]")
_MIN_LIST_SEPARATORS = 2  # three items
_CLAUSE = lazy_re("[^，,。；;：:！？\n]+")
_BEFORE_A_BODY = lazy_re(rf"{_MARK}[我本]?[镇乡县区市村各]?[镇乡村]?")


@dataclass(frozen=True, slots=True)
class Subject:
    """A subject and its offset.

    `kind` is the first word of its line in `words/subjects.txt`; `is_a_label` means that it is a
    whole heading.
    """

    words: str
    kind: str
    start: int
    is_a_label: bool = False

    @property
    def end(self) -> int:
        return self.start + len(self.words)


def subjects_in(text: str, start: int, end: int, words: Sequence[Word]) -> list[Subject]:
    """Return the subjects of one sentence or heading, except examples; `words` are its words."""
    is_sweeping = bool(_SWEEPING.search(text, start, end))
    found: list[Subject] = []
    for clause in _CLAUSE.finditer(text, start, end):
        if _AS_AN_EXAMPLE.search(clause[0]):
            continue
        if is_sweeping:  # a campaign that has a clause to itself is no example
            if not _SWEEPING.search(clause[0]):
                found += _campaigns(text, *clause.span())
            continue
        named = [s for s in _find_listed(text, *clause.span()) if _is_a_word(s, words)]
        found += [s for s in named if _is_standalone(text, s, *clause.span())]
        found += _campaigns(text, *clause.span())
        found += _find_other_actors(text, words, *clause.span())
    return found


def mentioned_subjects(sentence: str) -> list[Subject]:
    """Return every listed subject in the sentence, including examples."""
    named = [*_find_listed(sentence, 0, len(sentence))]
    words = words_of(sentence, 0, len(sentence)) if named else ()
    return [subject for subject in named if _is_a_word(subject, words)]


def _find_listed(text: str, start: int, end: int) -> Iterator[Subject]:
    at = start
    while at < end:
        sizes = (size for size in _LENGTHS.get(text[at : at + 2], ()) if at + size <= end)
        size = next((size for size in sizes if text[at : at + size] in _KINDS), 0)
        if size:
            yield Subject(text[at : at + size], _KINDS[text[at : at + size]], at)
        at += size or 1


def _campaigns(text: str, start: int, end: int) -> Iterator[Subject]:
    for match in _CAMPAIGN.finditer(text, start, end):
        if not _UMBRELLA_CAMPAIGN.search(match[0]) or match[0].endswith(("月”", "周”")):
            yield Subject(match[0], MATTERS, match.start())


def _find_other_actors(text: str, words: Sequence[Word], start: int, end: int) -> Iterator[Subject]:
    """Yield actors other than the whole congress: 南坪选区, 市人大, 住在外岛的代表."""
    inside = [word for word in words if start <= word.start < end]
    unknown = {word.start for word in inside if word.role is Role.UNKNOWN}
    if (match := _PLACE.match(text, start, end)) and match.start("name") in unknown:
        yield Subject(match["name"], BODIES, match.start("name"))
    if (match := _HOME.match(text, start, end)) and _is_unknown_name(match, inside):
        yield Subject(match["name"], BODIES, match.start("name"))
    body = next((word for word in inside if word.role is Role.BODY), None)
    is_other = (
        body is not None and body.meaning != _OWN_OFFICE and text[body.end : body.end + 1] != "、"
    )
    if body and is_other and _BEFORE_A_BODY.fullmatch(text, start, body.start):
        yield Subject(text[body.start : body.end], BODIES, body.start)
    is_named = any(word.role is Role.NAME for word in inside)
    if not is_named and (match := _SOME_DEPUTIES.match(text, start, end)):
        yield Subject(match["who"], SOME, match.start("who"))


def _is_unknown_name(match: re.Match[str], words: Sequence[Word]) -> bool:
    """Return whether the name is in neither the registers nor the vocabulary."""
    first = next((word for word in words if word.end > match.start("name")), None)
    is_named = any(word.role is Role.NAME for word in words)
    is_new = match["name"].startswith("第") or (first is not None and first.role is Role.UNKNOWN)
    return is_new and not is_named


def _is_a_word(subject: Subject, words: Sequence[Word]) -> bool:
    """Return whether it is no part of a name or a time, and not the ends of two other words."""
    overlapping = [word for word in words if word.start < subject.end and subject.start < word.end]
    known = [word for word in overlapping if word.role is not Role.UNKNOWN]
    if any(word.role in {Role.NAME, Role.TOWN, Role.WHEN} for word in known):
        return False
    is_inside = len(overlapping) == 1 and overlapping[0].role is not Role.IDLE
    return is_inside or all(subject.start <= w.start and w.end <= subject.end for w in known)


def _is_standalone(text: str, subject: Subject, start: int, end: int) -> bool:
    """Return whether an office is the actor, or another subject is outside any list or name."""
    if subject.kind == BODIES:
        return bool(_BEFORE_A_BODY.fullmatch(text, start, subject.start))
    if _NAME_SUFFIX.match(text, subject.end) or _IN_A_TITLE.match(text, subject.end - 1):
        return False  # 茶园镇, 苗族布依族乡, 牧民群众
    commas = text.count("、", start + len("十一、"), end)
    return commas + bool(commas and _AND.search(text, start, end)) < _MIN_LIST_SEPARATORS
