"""Find the words of a sentence that may belong to one town or one year. Nothing is looked up."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from enum import Enum, auto

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import Span
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.lib.surnames import may_be_a_name
from daibiao.papers.reports.stories.name_signs import is_official
from daibiao.text.proofreading.names.towns import find_certain_town_names
from daibiao.text.proofreading.words import column
from daibiao.text.prose.name_tagger.edges import MIN_PROBABILITY
from daibiao.text.prose.name_tagger.names import is_tagger_available, tag_names
from daibiao.text.prose.name_tagger.places import find_places, find_sites

MIN_TOPIC_CHARS = 4  # 教育、医疗 are any town's
MAX_ITEM_CHARS = 14
_QUOTED = lazy_re("“([^“”。！？]{2,24})”")
# Quotes also mark a figure of speech: 当好“连心桥”. A name is run, or is said to be something.
_NAMES_NEXT = lazy_re(
    "(?:开展|创新|打造|推行|实施|探索|建立|围绕|评为|荣获|创建|推进|深化|设立|举办|依托|紧扣)了?$"
)
_NAMES_LAST = lazy_re(
    "[^，。；“]{0,4}(?:活动|行动|工程|标准|机制|制度|模式|品牌|工作法|平台|目标|战略|思路|计划"
    "|项目|主题|教育|试点|称号|整治|治理|建设|议事)"
)
_NATIONAL = lazy_re(
    "^(?:人大)?代表(?:之家|联络站|联络室|小组)$|^十[一二三四五六]五$|^[两三四五]个(?:代表|意识|自信|维护|确立|全面|机关)$"
    "|^(?:回头看|两会|三农|三公|三资|一府两院|两委|双联系?|两个联系|家站|急难愁盼|最后一公里|一肩挑|[六七八九]五)$"
    "|习近平|全过程人民民主|乡村振兴$|^国家宪法日$|[Xx×＿_#]"
)
_TITLE = lazy_re("《([^《》]{2,40})》")
_LAW_OR_REPORT = lazy_re(
    "(?:法|法典|条例|章程|党章|规则|制度|规定|报告|决议)(?:（.*）)?$|习近平|中共中央"
)
_LOCAL_LAW = lazy_re("^[\u4e00-\u9fff]{2,3}[省市县]")
_COUNTY_OFFICE = lazy_re(
    r"(?<![、省市县自治社片选])(?:[县区旗]|市(?=人大[^，。]{0,10}指导))人大(?:常委会)?(?!代表)"
)
_TERM = lazy_re(
    rf"(?<![县市区省国的新上下本每这{ONE_TO_TEN}第])第?([{ONE_TO_TEN}]{{1,3}}届)(?=人大|人民|主席团|.次)"
)
_MAY_HAVE_A_POST = lazy_re("代表|主席|主任|书记|长|同志")
_NO_LOCAL_PERSON = lazy_re(
    "习近平|胡锦涛|江泽民|邓小平|毛泽东|[某Xx×]|代表|主席|主任|书记|[镇乡县]长"
)
_CLAUSE = lazy_re("[^，。；：！？\t]+")
_LIST_END = lazy_re(
    "等(?!等)(?=[^、]{0,20}(?:工程|项目|实事|产业|培训|视察|调研|检查|建议|企业|专项|问题|选题|课题))"
    "|(?:工作|情况)?(?:进行|开展)了?(?:专题|集中)?(?:视察|调研|执法检查)|[两三四五]大(?:主导|支柱)?产业"
)
_DEVELOPS = lazy_re("发展(?:[^、]{2,8}、){2}.*(?:种植|养殖|栽植|加工|旅游)")
_LIST_START = lazy_re(
    ".*(?:围绕|针对|聚焦|解决|推[进动]|发展|督[促办]|建成|完成|实施|听取|审议|视察|调研|组织|开展|涉及|包括"
    "|以?及|[对就了的中在从])"
)
_ITEM_BREAK = lazy_re("、|以?及|和(?![美谐])|与")
_NO_TOPIC = lazy_re(r"[\dXx×“”《》（）不]|代表|制度")


class ParticularKind(Enum):
    NAME = auto()
    PLACE = auto()
    WRITER = auto()  # the town whose paper it was, without its 镇
    SITE = auto()
    PERSON = auto()
    LIST = auto()
    COUNTY = auto()
    TERM = auto()
    CAMPAIGN = auto()
    MONTH = auto()


@dataclass(frozen=True)
class LocalDetail:
    """A span that may be specific to one town or year; `words` are its name or list items."""

    kind: ParticularKind
    start: int
    end: int
    words: tuple[str, ...]


def find_particulars(sentence: str) -> Iterator[LocalDetail]:
    """Yield the names, places, people and lists that may be specific to one town.

    They may overlap. National slogans and laws are skipped.
    """
    for match in _QUOTED.finditer(sentence):
        is_name = _NAMES_NEXT.search(sentence, 0, match.start())
        if (is_name or _NAMES_LAST.match(sentence, match.end())) and not _is_national(match[1]):
            yield _of_group(ParticularKind.NAME, match)
    for match in _TITLE.finditer(sentence):
        if _LOCAL_LAW.match(match[1]) or not _LAW_OR_REPORT.search(match[1]):
            yield _of_group(ParticularKind.NAME, match)
    names = (name.lstrip("了的和与有于及年") for name in find_certain_town_names(sentence))
    towns = ((sentence.index(name), name) for name in names)
    for start, end in (*find_places(sentence), *((at, at + len(name)) for at, name in towns)):
        yield LocalDetail(ParticularKind.PLACE, start, end, (sentence[start:end],))
    yield from (
        _of_group(ParticularKind.COUNTY, match, 0) for match in _COUNTY_OFFICE.finditer(sentence)
    )
    yield from (_of_group(ParticularKind.TERM, match) for match in _TERM.finditer(sentence))
    for clause in _CLAUSE.finditer(sentence):
        yield from _list_in(clause)
    for kind, find in ((ParticularKind.SITE, find_sites), (ParticularKind.PERSON, _officials_in)):
        yield from (LocalDetail(kind, *span, (sentence[slice(*span)],)) for span in find(sentence))


def _officials_in(sentence: str) -> Iterator[Span]:
    """Yield the spans of personal names beside a job title.

    Residents are skipped, since the searched text of the records hides their names.
    """
    has_post = _MAY_HAVE_A_POST.search(sentence) and is_tagger_available()
    for start, _, end, probability in tag_names(sentence) if has_post else ():
        name = sentence[start:end]
        is_name = probability >= MIN_PROBABILITY and may_be_a_name(name)
        is_deputy = sentence.startswith(("代表", "同志"), end) or sentence.endswith(
            "代表", 0, start
        )
        is_titled = is_deputy or is_official(sentence, (start, end))
        if is_name and is_titled and not _NO_LOCAL_PERSON.search(name):
            yield start, end


def _of_group(kind: ParticularKind, match: re.Match[str], group: int = 1) -> LocalDetail:
    return LocalDetail(kind, *match.span(group), (match[group],))


def _is_national(name: str) -> bool:
    """Whether a quoted name is used nationwide, unlike a slogan of one province or county."""
    slogans = dict(zip(column("slogans"), column("slogans", 1), strict=True))
    if name in slogans:
        return not _LOCAL_LAW.match(slogans[name])
    return bool(_NATIONAL.search(name)) or name in column("series") or name in column("phrases")


def _list_in(clause: re.Match[str]) -> Iterator[LocalDetail]:
    """Yield the topics, projects or industries that a clause lists."""
    text = clause[0]
    closing = _LIST_END.search(text)
    end = closing.start() if closing else len(text) if _DEVELOPS.search(text) else 0
    first_break = text.find("、", 0, end)
    if first_break < 0:
        return
    opening = _LIST_START.match(text, 0, first_break)
    start = opening.end() if opening else 0
    if _NO_TOPIC.search(text, start, first_break):  # more than an item, so it must not be replaced
        start = first_break + 1
    items = _ITEM_BREAK.split(text[start:end])
    shortest = 2 if "产业" in text[end:] else MIN_TOPIC_CHARS
    topics = [i for i in items if shortest <= len(i) <= MAX_ITEM_CHARS and not _NO_TOPIC.search(i)]
    if 2 * len(topics) > len(items):
        yield LocalDetail(
            ParticularKind.LIST, clause.start() + start, clause.start() + end, tuple(topics)
        )
