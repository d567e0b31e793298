"""Rule S102: two statements contradict each other: 村村都有, then 还有3个村没有."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator
from functools import cache
from itertools import pairwise
from operator import attrgetter

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.proofreading.words import rows
from daibiao.text.prose.segmentation import rarity
from daibiao.text.prose.spans import Span

_NUMBER = r"(?:\d+|[一二两三四五六七八九十百]+)"
_ALL = lazy_re(
    r"(?<!不)(?:都|(?<!平)均|全部|全都|全(?![体镇乡县市村年程面国省力员]))(?:已经?|建|实现)*(?P<what>[\u4e00-\u9fff]{2,14})|(?P<whole>全覆盖|百分之百)"
)
_EXCEPTION = lazy_re(
    rf"(?:(?:还|尚|仍|另)(?:有|剩|余)(?:下)?|(?<=[，。；但])(?:但|不过|只)?有){_NUMBER}[个件名条户处起项][^，。；]{{0,12}}?(?:没有|没|未|尚未|无|不)(?P<what>[\u4e00-\u9fff]{{2,12}})"
)
_INCIDENTS = "请假|缺席|迟到|早退|投诉|事故|上访|逾期|超期|反对|违纪|越级上访|返工|差错"
_NONE = lazy_re(
    rf"(?:没有|从未|从不|从没|未|无)(?:[\u4e00-\u9fff]{{0,4}}?)(?P<what>{_INCIDENTS}|请过[一1]?[次天]?假)|零(?P<zero>{_INCIDENTS})"
)
_SOME = lazy_re(
    rf"{_NUMBER}[次起件名人](?P<what>{_INCIDENTS})|(?P<thing>{_INCIDENTS})了?{_NUMBER}[次起件名人]"
)
_OTHER_PERIOD = lazy_re("去年|上年|往年|以前|过去|原来|此前|当时|年初|曾")
_CLAIM_PREFILTER = lazy_re("[都均全没未零不]")
MAX_SENTENCES_AHEAD = 2


# 没有召开过主席团会议, and later 召开的4次会议
_NEVER = lazy_re(
    r"(?:没有|从未|未曾|未|没)(?P<act>召开|举办|开展|组织|收到|接待|发生|出现|参加)过?(?P<what>[\u4e00-\u9fff]{2,10})"
)


_DONE = lazy_re(
    r"(?:已(?:经|于[^，。；]{1,10})?)?(?:全部|全面|全线)(?:完工|竣工|建成|通车|投用|办结|完成|到会|出席)"
)
_ONGOING = lazy_re(
    r"(?:目前|现在)?(?:仍在|尚在|还在)(?:施工|建设|办理)|(?:请假|缺席)\d+[名人]"
    r"|\d+[件个名起条][\u4e00-\u9fff]{0,4}?(?:正在|尚在|还在)(?:办理|施工|建设|推进)|预计[^，。；]{0,12}(?:完工|竣工|建成|通车|办结)"
)
_PROGRESS = lazy_re("[完竣开施]工|建成")
_OWN_SUBJECT = lazy_re("[^，；该这]{6}")
_OTHER_ITEMS = lazy_re(
    "其他|其余|另|二期|剩余|今年|本年|个别|部分|有的|在[^，。]{1,6}(?:村|社区)，"
)


def check(page: Page) -> Iterator[Hit]:
    # Look for the contradiction only within the claim's paragraph.
    for sentence in page.document.sentences:
        if _CLAIM_PREFILTER.search(sentence.text) or _listed_claim().search(sentence.text):
            number = bisect_left(page.document.sentences, sentence.start, key=attrgetter("start"))
            stop = page.text.find("\n", sentence.start)
            near = page.document.sentences[number : number + 1 + MAX_SENTENCES_AHEAD]
            following = [later for later in near if stop < 0 or later.start < stop]
            for check_claims in (
                _check_all_claims,
                _check_none_claims,
                _check_never_claims,
                _check_done_claims,
                _check_listed_pairs,
            ):
                yield from check_claims(sentence, following)


def _check_all_claims(sentence: Span, following: list[Span]) -> Iterator[Hit]:
    """Report cases like 全镇12个村都建起了代表之家。还有3个村没有代表之家."""
    for claim in _ALL.finditer(sentence.text):
        for later in following:
            offset = claim.end() if later is sentence else 0
            contrary = _EXCEPTION.search(later.text, offset)
            if contrary and _share_a_word(claim["what"] or "", contrary["what"]):
                yield _hit(later, contrary, sentence.text[claim.start() : claim.end()])
                return


def _check_none_claims(sentence: Span, following: list[Span]) -> Iterator[Hit]:
    for claim in _NONE.finditer(sentence.text):
        thing = claim["what"] or claim["zero"]
        thing = "请假" if thing.startswith("请过") else thing
        for later in following:
            some = _SOME.search(later.text, claim.end() if later is sentence else 0)
            is_other = _OTHER_PERIOD.search(later.text[: some.start()] if some else "")
            if some and not is_other and thing == (some["what"] or some["thing"]):
                yield _hit(later, some, sentence.text[claim.start() : claim.end()])
                return


def _check_done_claims(sentence: Span, following: list[Span]) -> Iterator[Hit]:
    """Report cases like 已于6月完工，目前仍在施工."""
    for claim in _DONE.finditer(sentence.text):
        for later in following[:MAX_SENTENCES_AHEAD]:
            begin = claim.end() if later is sentence else 0
            ongoing = _ONGOING.search(later.text, begin)
            if ongoing and not _OTHER_ITEMS.search(later.text[begin : ongoing.start()]):
                yield _hit(later, ongoing, sentence.text[claim.start() : claim.end()])
                return


@cache
def _listed_claim() -> re.Pattern[str]:
    return lazy_re("|".join(claim for claim, _ in rows("contradictions")))


@cache
def _pairs() -> list[tuple[re.Pattern[str], re.Pattern[str]]]:
    return [(lazy_re(claim), lazy_re(contrary)) for claim, contrary in rows("contradictions")]


def _check_listed_pairs(sentence: Span, following: list[Span]) -> Iterator[Hit]:
    """Report listed phrases that exclude each other: 晴空万里 and 冒着大雨."""
    for pattern, contrary in _pairs():
        claim = pattern.search(sentence.text)
        # 对已完工的项目抓紧验收，对尚未开工的项目查明原因
        if not claim or sentence.text.startswith("的", claim.end()):
            continue
        for later in following:
            match = contrary.search(later.text, claim.end() if later is sentence else 0)
            lead = later.text[: match.start()] if match else ""
            if match and _PROGRESS.search(match[0]) and _OWN_SUBJECT.search(lead):
                continue  # another project
            if match and not _OTHER_PERIOD.search(lead) and not _OTHER_ITEMS.search(lead):
                yield _hit(later, match, claim[0])
                return


def _check_never_claims(sentence: Span, following: list[Span]) -> Iterator[Hit]:
    for claim in _NEVER.finditer(sentence.text):
        things = r"(?P<{}>[\u4e00-\u9fff]{{2,8}}?)"
        some = lazy_re(
            rf"{claim['act']}(?:了|的)?(?:{_NUMBER}[次场起件名条]{things.format('what')}(?![\u4e00-\u9fff])"
            rf"|{things.format('thing')}{_NUMBER}[次场起件名条])"
        )
        for later in following[1:]:
            match = some.search(later.text)
            is_other = _OTHER_PERIOD.search(later.text[: match.start()] if match else "")
            if match and not is_other and (match["what"] or match["thing"])[:2] in claim["what"]:
                yield _hit(later, match, sentence.text[claim.start() : claim.end()])
                return


def _hit(span: Span, match: re.Match[str], claim: str) -> Hit:
    start = span.start + match.start()
    return Hit(start, span.start + match.end(), {"claim": claim})


def _share_a_word(one: str, other: str) -> bool:
    pairs = {a + b for a, b in pairwise(one)} & {a + b for a, b in pairwise(other)}
    return any(pair in rarity() for pair in pairs)


RULE = Rule(
    code="S102",
    kind="contradiction",
    name="前后矛盾",
    level=Level.WARNING,
    message="前面说“{claim}”，这里又不是，请核对",
    why="两句话单看都通顺，连起来念就互相否定。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        "全镇12个行政村都建起了代表之家。目前，还有3个村没有代表之家。",
        "代表何素珍今年没有请过一次假。除两次请假外，她参加了每一次活动。",
        "收到的建议已全部办结，还有2件没有办结。",
        "今年没有召开过主席团会议。主席团召开的4次会议均形成了纪要。",
        "今年没有发生一起信访事件。全年共发生信访事件3起。",
        "该工程已于6月全部完工，目前仍在施工。",
        "视察那天晴空万里，代表们冒着大雨走完了全程。",
        "决议全票通过，反对2票。",
    ),
    good=(
        "6个项目中，已完工3个，未开工1个。未开工的是养老食堂。",
        "全镇12个行政村都建起了代表之家。还有3个村没有活动经费。",
        "17件建议已全部交办，还有2件没有办结。",
        "代表何素珍今年没有请过一次假，去年请假两次。",
        "对已完工的项目，抓紧组织验收；对尚未开工的项目，查明原因。",
    ),
)
