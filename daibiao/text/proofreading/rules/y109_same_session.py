"""Rule Y109: two sessions have the same number, such as 五次会议 in both January and July."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.prose.spans import Span

_NUMBER = r"[一二三四五六七八九十]{1,3}|\d{1,2}"
_HELD = lazy_re(
    rf"(?P<month>1[0-2]|[1-9])月(?:\d{{1,2}}日)?(?:至\d{{1,2}}日)?，?[^，。；\n]{{0,10}}(?:召开|举行)[^，。；\n]{{0,12}}?"
    rf"(?:第?(?P<term>{_NUMBER})届[^，。；\n]{{0,8}}?)?第?(?P<at>(?P<number>{_NUMBER})次)(?:会议|全会|全体会议)"
)
# 第三次会议以来的工作报告, 请第三次会议审议
_SINCE = lazy_re(rf"第?(?P<number>{_NUMBER})次会议(?:闭幕)?以来")
_SUBMITTED = lazy_re(
    rf"(?:请|提请|提交)[^，。；\n]{{0,24}}?第?(?P<at>(?P<number>{_NUMBER})次)会议(?:予以)?审议"
)
_REPORTED = lazy_re(rf"向[^，。\n]{{0,16}}?第?(?P<at>(?P<number>{_NUMBER})次)会议(?:作?报告|汇报)")
_WRONG_WORD = lazy_re(
    rf"(?:召开|举行)了?(?P<at>(?:{_NUMBER}|两)届)(?:会议|代表大会|人代会|人大会议|全体会议|主席团会议)"
)

# 三次会议票决的, 在明年召开的二次会议上报告
_NEXT = lazy_re(
    rf"(?P<number>{_NUMBER})次会议[^。\n]{{0,40}}(?:明年|来年|下次|下一次)[^。，\n]{{0,14}}?(?P<at>第?(?P<then>{_NUMBER})次)会议"
)
_LAST_TERM = lazy_re(
    rf"第(?P<number>{_NUMBER})届[^。\n]{{0,24}}?上一?届[^。，\n]{{0,4}}?(?P<at>第(?P<then>{_NUMBER})届)"
)
# 主席团第十二次会议于2月召开，第十一次会议于5月召开
_NUMBER_THEN_MONTH = lazy_re(
    rf"(?P<body>主席团|党委|届人大|人民代表大会)?第?(?P<at>(?P<number>{_NUMBER})次会议)于(?P<month>1[0-2]|[1-9])月"
)
_NO_NUMBER = lazy_re(r"(?:\d|[一二三四五六七八九十])届(?:人大|人民代表大会)(?P<at>次会议)")
_PLENUM = lazy_re(r"(?:二十|十[五六七八九])(?P<at>次)(?=[一二三四五六七]中全会)")
_TERM_FOR_SESSION = lazy_re(
    r"届(?:全国|[\u4e00-\u9fff]{0,4}[省市县区镇乡])?(?:人大|人民代表大会|人代会)第?(?P<at>[一二三四五六七八九十]届)(?=会议)"
)
_ANOTHER_TERM = lazy_re(
    rf"第(?P<term>{_NUMBER})届[^。\n]{{0,24}}主席团的?委托，向[^。，\n]{{0,8}}(?P<at>第(?!(?P=term)届)(?:{_NUMBER})届)"
    r"(?![^，。\n]{0,8}一次会议)"
)
_SIMPLE_PATTERNS = (
    (_ANOTHER_TERM, "主席团向本届代表大会报告工作"),
    (_NO_NUMBER, "漏了是第几次"),
    (_PLENUM, "“二十届三中全会”：中央委员会论届"),
    (_TERM_FOR_SESSION, "会议论次，换届才论届"),
)


def check(page: Page) -> Iterator[Hit]:
    for line in page.lines:
        yield from _check_held_twice(line)
        yield from _check_month_order(line)
        for pattern, why in _SIMPLE_PATTERNS:
            for match in pattern.finditer(line.text):
                yield _hit(match, line.start, why)
        for match in _WRONG_WORD.finditer(line.text):
            yield _hit(match, line.start, "会议论次，换届才论届")
    yield from _check_next_and_previous(page.text)
    since = next(_SINCE.finditer(page.text), None)
    submissions = (*_SUBMITTED.finditer(page.text), *_REPORTED.finditer(page.text)) if since else ()
    for match in submissions:
        if since and to_number(match["number"]) == to_number(since["number"]):
            yield _hit(match, 0, "报告的是这次会议以来的工作，应由下一次会议审议")


def _check_held_twice(line: Span) -> Iterator[Hit]:
    held: dict[tuple[str, object, object], str] = {}
    for match in _HELD.finditer(line.text):
        body = match[0].rpartition("月")[2]
        kind = "主席团" if "主席团" in body else "党委" if "党委" in body else "人大"
        key = (kind, match["term"], to_number(match["number"]))
        if held.setdefault(key, match["month"]) != match["month"]:
            yield _hit(match, line.start, "前面已经开过这一次会议")


def _check_month_order(line: Span) -> Iterator[Hit]:
    """Check that within a year a later meeting has a higher number."""
    last: dict[str, tuple[int, int]] = {}
    body = ""
    for match in sorted(
        (*_NUMBER_THEN_MONTH.finditer(line.text), *_HELD.finditer(line.text)),
        key=lambda m: m.start(),
    ):
        quote = match[0]
        own = next(
            (kind for kind in ("主席团", "党委", "人大", "人民代表大会") if kind in quote), ""
        )
        body = own.replace("人民代表大会", "人大") or body
        number, month = int(to_number(match["number"]) or 0), int(match["month"])
        before = last.get(body)
        if before and month > before[1] and number < before[0]:
            yield _hit(match, line.start, "开得晚，次数反而小")
        last[body] = number, month


def _check_next_and_previous(text: str) -> Iterator[Hit]:
    steps = ((_NEXT, 1, "以后的会议次数更大"), (_LAST_TERM, -1, "上一届应当少一"))
    for pattern, step, why in steps:
        for match in pattern.finditer(text):
            difference = int(to_number(match["then"]) or 0) - int(to_number(match["number"]) or 0)
            if difference != step and not (step > 0 and difference > 0):
                yield _hit(match, 0, why)


def _hit(match: re.Match[str], begin: int, why: str) -> Hit:
    start, end = match.span("at")
    return Hit(begin + start, begin + end, {"quote": match["at"], "why": why})


RULE = Rule(
    code="Y109",
    kind="session_mismatch",
    name="会议次数不对",
    level=Level.WARNING,
    message="“{quote}”：{why}",
    why="一年开两次会，抄下来的次数往往忘了加一。",
    authority="地方组织法第十四条：乡镇人民代表大会会议一般每年举行两次",
    check=check,
    bad=(
        "今年1月召开镇十八届人大五次会议，7月召开镇十八届人大五次会议。",
        "现将第十九届人民代表大会第三次会议以来的工作报告如下。以上报告，请第三次会议审议。",
        "五年来，本届人大共召开六届会议。",
        "三次会议票决了8件实事，结果将在明年召开的镇十九届人大二次会议上报告。",
        "主席团第十二次会议于2月召开，研究年度工作要点；第十一次会议于5月召开。",
        "在镇十八届人大次会议上票决产生。",
        "学习党的二十次三中全会精神。",
        "本届是镇第十八届人大，上一届即第十六届人大移交的建议已经清零。",
    ),
    good=(
        "今年1月召开镇十八届人大五次会议，7月召开镇十八届人大六次会议。",
        "现将第三次会议以来的工作报告如下。以上报告，请第四次会议审议。",
        "1月召开主席团第五次会议，3月召开镇十八届人大五次会议。",
    ),
)
