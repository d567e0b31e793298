"""Flag the sentences that are true only of last year, for the clerk to keep, edit or delete.

The review mark is part of the text, like 【待核】, so that no copy of the report loses it.
Sentences about one incident may have no date or number. They are recognised because they name
something specific, and report what happened rather than what is always done.
"""

import re
from bisect import bisect
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from importlib.resources import files

from daibiao.lib.date_tokens import DAY, MONTH, RANGE_MARK
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.uploads.renewing.dated_rows import find_dated_rows
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.uploads.renewing.one_year import (
    CLASSIFIER_CUE,
    CONTINUATION_THRESHOLD,
    COUNTED_CLAUSE_THRESHOLD,
    PLAIN_CLAUSE_THRESHOLD,
    SENTENCE_THRESHOLD,
    find_dated_clause,
    is_dated_sentence,
)
from daibiao.papers.reports.uploads.renewing.proposed_edit import TextEdit
from daibiao.papers.reports.uploads.renewing.source_town import short_name_pattern, source_town_of
from daibiao.papers.reports.uploads.renewing.unconfirmed_names import NameChecker
from daibiao.text.proofreading.names.towns import find_certain_town_names
from daibiao.text.proofreading.rule import Finding
from daibiao.text.proofreading.times.campaigns import find_campaigns
from daibiao.text.proofreading.words import column
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, Names
from daibiao.text.prose.segmentation import SENTENCE
from daibiao.text.prose.subjects import BODIES, mentioned_subjects

_MIN_SENTENCE_CHARS = 14  # 一是盯住“水缸子”。 is a heading
# 岭脚村, 小河口便民桥
_A_PLACE = lazy_re(
    "(?![各全每本该我农乡镇山新进到驻下入走包联个一政然])[\u4e00-\u9fff](?<![政各全每本该我农乡镇山进到驻入走包联个一的在和对到为与把等])"
    "(?:村(?![民干级组里委集容庄务屯寨落社居口头镇入串两规])|[便小大]民?桥|路段|工业区|项目区)"
)
_HAPPENED = lazy_re(
    "[^为除]了(?!解)|已|后[，又]|随后|当即|当年|终于|最终|再也?不|不再|不[必用]再|得[到以]|促[成使]|专门|建成|打通"
    "|反映|发现|针对|担心|投诉|提出|建议[将把镇由]|要求|责成|督促|约请|协调|帮助|推动(?:订立|落实|解决)|面对|期间|结合[^，]*[研查治]，"
)
_ALWAYS = lazy_re(
    "^[^，]{0,8}(?:坚持|实行|始终|严格|一贯|每[年月周季]|定期|充分|积极|切实|不断|进一步|紧紧|通过|引导)|思想为指导"
    "|^针对(?:上述|以上|这些)"
    "|^[我全][镇乡](?:是|地处|位于)|是[我全][镇乡]的"
)
# 又回访了管水员 continues a story.
_NEXT_STEP = lazy_re("^[^，]{0,10}(?:接到[^，]*后|随后|又|还趁)|^[^，]{1,6}后，[^，]{0,4}又")
_AN_ODD_YEAR = lazy_re("不平[常凡]的一年|一年[很极]为?不平[常凡]")
# what is wrong, and what is planned, follow the account
_ACCOUNT_ENDS = lazy_re(
    r"(?:^|\n)[^。，；\n]{0,8}(?:存在的?|主要)(?:主要)?(?:问题|不足|困难)[^。，；\n]{0,12}(?:\n|$)"
    r"|清醒地?(?:认识|看)到|(?:仍|还)(?:存在|有)[^。，]{0,6}(?:差距|不足)"
)

KIND = "last_years_matter"
MARK = "【去年的事，请核】"
CUT = "删去"
OLD_PICTURE = "图片是以前的报告里的，请保留、换一张或者删除"
GOES_ON = "接着上一句说的"
LEADS_UP = "引出下一句的"
YEAR_MOVED = "年份已顺延"
MAX_CUES = 3
_WHITESPACE = " \u3000\xa0"
_PROSE = lazy_re(r"[。！？][”’」]?$|，")  # excludes headings and signatures
_NOT_PROSE = lazy_re(r"^\s*(?:[—－–]{1,2}|附件)|\t")
# held on the same day each year, where the sentence names the occasion
_EVERY_YEAR = lazy_re("12月4日|6月5日|3月8日|5月1日|10月1日|3月12日|7月1日|6月26日|4月15日|6月16日")
_OCCASION = lazy_re(
    "宪法|环境日|妇女|劳动节|国庆|植树|建党|党的生日|禁毒|国家安全|安全生产|咨询日|宣传日"
)
_UNTIL = lazy_re(r"[至止到](?:\d{4}年)?12月31日")
_DAY = (
    rf"(?<![\d每])(?<!{RANGE_MARK}){MONTH}(?:{DAY}|[上中下]旬)"
    r"|[一二三四五六七八九十]{1,2}月[一二三四五六七八九十]{1,3}日"
)
_MONTH = rf"(?<![\d每个])(?<!{RANGE_MARK}){MONTH}(?!\d|{RANGE_MARK}|[上中下]旬)"
_PRIZE = (
    r"获评|荣获|喜获|被[^，。；]{0,20}(?:授予|评为|评选为|命名为|确定为|列为|表彰|推荐为|称为|称作|誉为)|授予.{0,12}(?:称号|荣誉)|获得?.{0,16}(?:称号|荣誉|表彰|[一二三]等奖)"
    r"|受到.{0,12}(?:表彰|表扬)|评为.{0,10}(?:先进|优秀|示范)|作(?:典型|交流|经验)发言"
)
_DELAYED = (
    r"延[至期]到?|推迟[至到]?|顺延|未能(?:如期|按期|按时)|尚未(?:完工|开工|完成|竣工|启动)|(?:正在|仍在|还在)(?:加紧|抓紧|加快|有序)?(?:建设|施工|实施|推进|修建)"
    r"|(?:延误|滞后|搁置|停工|停滞)|因[^，。]{0,10}(?:影响|不到位|未到位)"
    r"|(?:预计|力争|计划|将于)[^，。]{0,14}(?:完工|竣工|建成|通车|投用|投入使用)"
)
_ELSEWHERE = (
    r"(?:到|赴|前往|与|同|来自)(?!各|全|本|我)[\u4e00-\u9fff、]{2,14}"
    r"(?:考察|参观|观摩|取经|学习交流|交流学习|交流经验)"
)
# "All were settled" states a rate of 100 %, which was last year's. Beside a number of its own
# clause it is checked against the register instead.
_ALL_SETTLED = (
    r"(?<![^，；：])(?:(?!确保|力争|做到|要求|争取)[^，；：\d])*?"
    r"(?P<claim>(?:已经?全部|全部(?:已经?|得到)|[均都]已|均得到)[^，。；\d]{0,6}(?:解决|办结|化解|整改|落实|完[成毕]|答复|办复))"
)
_ANNIVERSARY = r"\d{1,3}周年|[一二三四五六七八九十百]{1,5}周年"
_PERSON = (
    r"(?:(?:代表|主席|书记|[镇乡县市]长|委员|组长|村民|选民|党员|支书|主任|老师|医生|局长|部长)(?P<name>{surname}[\u4e00-\u9fff]{{1,2}}?)"
    r"(?=同志|获|荣|反映|提出|带头|捐|牵头|全年|先后|主动|自[费筹愿]|说|家|等[，、\d]|[，、。（“]|被|到|来|率|把|用|自己|发现|多次|带领|发动|筹集|垫付)"
    r"|(?<![\u4e00-\u9fff])(?P<comrade>{surname}[\u4e00-\u9fff]{{1,2}})(?=同志(?!们)|代表(?:提|反|带|牵|自|主|说|获|荣)))"
)
# surnames that begin common words behind 代表: 代表于会前, 代表向选民
_NO_SURNAMES = frozenset("于向和从全常连同应计时安成明高万方段路施游关权相")
_OF_A_YEAR = lazy_re(r"(20\d\d)年[，,]?是")
# the heading under which the coming year is planned
_OUTLOOK = lazy_re(
    r"^[^。，；\n]{0,24}(?:下一步|下步|明年|安排|打算|计划|思路|设想|工作重点|主要任务)[^。，；\n]{0,10}$",
    re.MULTILINE,
)
_LOOKS_BACK = lazy_re(
    r"^[^。；]{0,12}?(?:当[天晚]|次日|第二天|随[后即]|对此|[事会]后|此[次事举后]|这[份次件]|该(?:项目|工程|建议|村)"
    r"|(?<!其)[他她](?!们|人))|当[面场](?:提出|指出|表态|承诺)|[这那]?几位"
)
_LEADS_UP = lazy_re(r"(?:过去(?!的?[一两三四五几]年)|以前|原先|也是这样)(?!.*\d)")
_LEADERS = lazy_re(r"习近平|毛泽东|邓小平|江泽民|胡锦涛")


# Detect sentences about one case that have no date or number: 通往卫生院的翻浆路段也已修复.


def end_of_account(text: str, outlook: int) -> int:
    """Return the offset where the review of past work ends and problems or future plans begin."""
    match = _ACCOUNT_ENDS.search(text, 0, outlook)
    return max(text.rfind(stop, 0, match.start() + 1) for stop in "。\n") if match else outlook


def find_case(sentence: str) -> str:
    """Return the words that show a sentence without numbers to be about one incident, or ""."""
    if odd := _AN_ODD_YEAR.search(sentence):
        return odd[0]
    if len(sentence) < _MIN_SENTENCE_CHARS or re.search(r"\d(?!\d{0,3}年)|[xX×]", sentence):
        return ""
    if not _HAPPENED.search(sentence) or _ALWAYS.search(sentence):
        return ""
    named = [subject.words for subject in mentioned_subjects(sentence) if subject.kind != BODIES]
    if not named and (place := _A_PLACE.search(sentence)):
        return sentence[max(0, place.start() - 1) : place.end()]
    if named:
        return named[0]
    return "接着前面的事说的" if _NEXT_STEP.search(sentence) else ""


@dataclass(frozen=True)
class DatedSentence:
    """A sentence that holds for one year only, with the words that show it (`named`).

    A month or a person alone does not make it `is_sure`: such a sentence is not flagged if its
    numbers were recounted.
    """

    start: int
    end: int
    text: str
    named: tuple[str, ...]
    is_sure: bool


@cache
def _patterns() -> tuple[tuple[re.Pattern[str], bool], ...]:
    surnames = "|".join(name for name in column("surnames") if name not in _NO_SURNAMES)
    person = _PERSON.format(surname=f"(?:{surnames})")
    sure = (_DAY, _PRIZE, _DELAYED, _ELSEWHERE, _ANNIVERSARY, _ALL_SETTLED)
    return tuple((re.compile(p), p in sure) for p in (*sure, _MONTH, person))


@cache
def _matters_of_a_year() -> tuple[tuple[re.Pattern[str], frozenset[str], str], ...]:
    lines = files(__package__).joinpath("last_years.tsv").read_text("utf-8").splitlines()
    rows = (line.split("\t") for line in lines if line and not line.startswith("#"))
    return tuple((re.compile(p), frozenset(years.split()), name) for p, years, name in rows)


def find_dated_sentences(
    text: str,
    year: int,
    town: str,
    edits: Sequence[TextEdit],
    names: Names = NO_NAMES,
    moved_years: Sequence[TextEdit] = (),
) -> Iterator[DatedSentence]:
    """Yield the sentences and rows of a past report that may not hold for `year`.

    `edits` are what is changed in it already, `names` those of the town's places and people. A
    sentence with one of the `moved_years` is always yielded.
    """
    writer = source_town_of(text, town)
    own, short = {town, writer}, short_name_pattern(writer, town)
    outlook = _outlook_start(text)
    checker, account = NameChecker(names, edits), end_of_account(text, outlook)
    counted = sorted(edit.start for edit in edits if edit.figure not in {None, TOWN_FIGURE})
    marked_starts: dict[int, int] = {}  # where the marked sentences begin, by where they end
    unmarked: dict[int, tuple[int, str]] = {}  # the others, by where they end
    for start, sentence, match in _prose_sentences(text):
        local_names = [*checker.in_sentence(start, sentence)]
        if short:
            local_names += [(name, True) for name in short.findall(sentence)]
        dated = _detect_by_cues(start, sentence, year + (start > outlook), own, local_names)
        goes_on = match.start() in marked_starts
        dated = dated or (_detect_continuation(start, sentence) if goes_on else None)
        dated = dated or (_detect_case(start, sentence) if start < account else None)
        dated = dated or _detect_by_weights(start, sentence, goes_on=goes_on)
        is_counted = bisect(counted, start) < bisect(counted, start + len(sentence))
        if dated is None or (is_counted and not dated.is_sure):
            dated = _detect_by_clause(start, sentence, checker, is_counted=is_counted)
        end = start + len(sentence)
        if dated is None and any(start <= edit.start < end for edit in moved_years):
            yield DatedSentence(start, end, sentence, (YEAR_MOVED,), is_sure=True)
        elif dated:
            marked_starts[match.end()] = start
            yield from _detect_lead_in(*unmarked.get(match.start(), (0, "")))
            yield dated
        else:
            unmarked[match.end()] = start, sentence
    yield from _dated_rows(
        (*find_dated_rows(text), *checker.works_in_tables(text)), {*marked_starts.values()}
    )


def _prose_sentences(text: str) -> Iterator[tuple[int, str, re.Match[str]]]:
    """Yield (start, stripped text, match) for each sentence of running text."""
    for match in SENTENCE.finditer(text):
        sentence = match[0].strip()
        if sentence and _PROSE.search(sentence) and not _NOT_PROSE.search(match[0]):
            yield match.start() + match[0].index(sentence), sentence, match


def _outlook_start(text: str) -> int:
    """Return the offset of the section on next year's plans, or the text's length if none."""
    outlook = _OUTLOOK.search(text, text.find("\n") + 1)
    return outlook.start() if outlook else len(text)


def _dated_rows(
    rows: Iterable[tuple[int, str, str]], marked_starts: Container[int]
) -> Iterator[DatedSentence]:
    """Yield each table row once as a dated sentence, unless it starts at one of `marked_starts`."""
    for start, row, named in {row[0]: row for row in rows}.values():
        if start not in marked_starts:
            yield DatedSentence(start, start + len(row), row, (named,), is_sure=True)


def _detect_by_cues(
    start: int,
    sentence: str,
    year: int,
    own: Container[str | None],
    local_names: Iterable[tuple[str, bool]] = (),
) -> DatedSentence | None:
    """Return the sentence as dated if it names a day, prize, person, campaign or place.

    Otherwise None. `year` is the one that it is about, and `local_names` are the town's names in
    it.
    """
    named: dict[str, bool] = {}
    for pattern, is_sure in _patterns():
        for match in pattern.finditer(sentence):
            name = next((name for name in match.groupdict().values() if name), match[0]).strip()
            is_yearly = _EVERY_YEAR.fullmatch(name) and _OCCASION.search(sentence)
            is_its_end = name == "12月31日" and _UNTIL.search(sentence)
            if not (_LEADERS.match(name) or is_yearly or is_its_end):
                named[name] = is_sure
    named_year = _OF_A_YEAR.match(sentence)
    about = int(named_year[1]) + 1 if named_year else year  # 2025年是收官之年 would be said of 2026
    for pattern, years, name in _matters_of_a_year():
        if str(about) not in years and pattern.search(sentence):
            named[name] = True
    campaigns = find_campaigns(sentence, with_sequels=True)
    named |= {campaign.name: True for _, campaign in campaigns if about > campaign.first.year}
    named |= {name: True for name in find_certain_town_names(sentence) if name not in own}
    named = dict(local_names) | named
    if not named:
        return None
    names = tuple(n for n in named if not any(n != other and n in other for other in named))
    return DatedSentence(
        start, start + len(sentence), sentence, names[:MAX_CUES], any(named.values())
    )


def has_dated_cue(words: str, year: int, town: str) -> bool:
    """Whether the words name a day, a prize, a person, or a campaign that is not of `year`."""
    return _detect_by_cues(0, words, year, {town}) is not None


def _detect_continuation(start: int, sentence: str) -> DatedSentence | None:
    """Return the sentence as dated if it refers to the one before (群众对此有意见), or None."""
    if not _LOOKS_BACK.search(sentence):
        return None
    return DatedSentence(start, start + len(sentence), sentence, (GOES_ON,), is_sure=False)


def _detect_lead_in(start: int, sentence: str) -> Iterator[DatedSentence]:
    """Yield the sentence if it describes earlier times, as a lead-in to the dated one after it."""
    if _LEADS_UP.search(sentence):
        yield DatedSentence(start, start + len(sentence), sentence, (LEADS_UP,), is_sure=False)


def _detect_case(start: int, sentence: str) -> DatedSentence | None:
    named = find_case(sentence)
    end = start + len(sentence)
    return DatedSentence(start, end, sentence, (named,), is_sure=False) if named else None


def _detect_by_weights(start: int, sentence: str, *, goes_on: bool = False) -> DatedSentence | None:
    if not is_dated_sentence(sentence, CONTINUATION_THRESHOLD if goes_on else SENTENCE_THRESHOLD):
        return None
    return DatedSentence(start, start + len(sentence), sentence, (CLASSIFIER_CUE,), is_sure=False)


def _detect_by_clause(
    start: int, sentence: str, checker: NameChecker, *, is_counted: bool = True
) -> DatedSentence | None:
    masked, threshold = sentence, COUNTED_CLAUSE_THRESHOLD if is_counted else PLAIN_CLAUSE_THRESHOLD
    if _OCCASION.search(sentence):
        masked = _EVERY_YEAR.sub(lambda day: "□" * len(day[0]), sentence)
    named = find_dated_clause(masked, checker.confirmation_test(start, sentence), threshold)
    end = start + len(sentence)
    return DatedSentence(start, end, sentence, (named,), is_sure=False) if named else None


def mark_edits(sentences: Iterable[DatedSentence]) -> Iterator[TextEdit]:
    """Yield an edit that inserts the "last year's" mark before each sentence's full stop.

    Behind the stop it could collide with an edit that begins the next sentence.
    """
    for dated in sentences:
        sentence = dated.text.rstrip("。！？")
        # 他说：“一切顺利。” ends inside its quotation, 评为“示范家”。 behind it
        end = dated.start + len(
            sentence.rstrip("。！？”’」") if sentence == dated.text else sentence
        )
        yield TextEdit(start=end, end=end, text=MARK)


def dated_findings(sentences: Iterable[DatedSentence]) -> Iterator[Finding]:
    for dated in sentences:
        named = f"（{'、'.join(dated.named)}）"
        yield _finding(dated.start, dated.end, dated.text, named)


def remaining_mark_findings(
    text: str, year: int, town: str, names: Names = NO_NAMES
) -> Iterator[Finding]:
    """Yield an error finding for each sentence or picture that is still marked as last year's."""
    checker = NameChecker(names if MARK in text else NO_NAMES, ())
    outlook = _outlook_start(text)
    if MARK not in text:
        return
    for match in SENTENCE.finditer(text):
        if MARK in match[0]:
            start = match.start() + len(match[0]) - len(match[0].lstrip(_WHITESPACE))
            sentence = text[start : match.end()]
            if not sentence.replace(MARK, "").strip():
                yield _as_deletion(replace(old_picture_finding(start), end=match.end()))
                continue
            unmarked = sentence.replace(MARK, "")
            dated = _detect_by_cues(start, unmarked, year + (start > outlook), {town})
            dated = dated or _detect_by_cues(
                start, unmarked, year, {town}, checker.in_sentence(start, unmarked)
            )
            dated = dated or _detect_continuation(start, unmarked) or _detect_case(start, unmarked)
            dated = dated or _detect_by_clause(start, unmarked, checker)
            dated = dated or _detect_by_weights(start, unmarked)
            named = f"（{'、'.join(dated.named)}）" if dated else ""
            yield _as_deletion(_finding(start, match.end(), sentence, named))


def _as_deletion(finding: Finding) -> Finding:
    return replace(finding, level="error", suggestion=CUT, replacement="")


def old_picture_finding(place: int) -> Finding:
    """Return the warning that the picture at offset `place` comes from an earlier report."""
    return Finding(place, place, KIND, "R002", "warning", "图片", OLD_PICTURE, None)


def _finding(start: int, end: int, quote: str, named: str) -> Finding:
    message = f"可能是去年的事{named}，请保留、修改或者删除"
    return Finding(start, end, KIND, "R002", "warning", quote, message)
