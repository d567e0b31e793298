"""Rule T104: the title is incomplete: --镇人大主席述职报告, 关于加强的实施意见."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_DASH = "-—－–―─"
_KIND = "报告|总结|意见|方案|通知|决定|决议|办法|汇报|讲话|计划|要点|建议|议案|说明"
_BROKEN = lazy_re(
    rf"^(?P<dash>[{_DASH}]{{1,4}})(?=[\u4e00-\u9fff])"
    r"|^(?P<begin>的|年(?=[镇乡人工]|主席团)|届(?=人大|人民)|镇乡|第次|次会议)"
    rf"|(?P<lost>关于(?:对|在|进一步)?的(?=(?:实施|若干|工作|审议|调研|视察|检查)?(?:{_KIND}))"
    rf"|(?:关于|进一步)(?:加强|推进|开展|落实|做好|完善|召开|印发|审议|组织)(?:情况)?的(?=(?:实施|若干|工作|情况)?(?:{_KIND})))"
    rf"|人大(?:主席团)?(?P<did>开展|落实|推进|加强)(?=情况的(?:{_KIND}))"
)
_TITLE_LINES = 1


def check(page: Page) -> Iterator[Hit]:
    title = page.title
    if title is None or len(page.lines) <= _TITLE_LINES:
        return
    for match in _BROKEN.finditer(title.text):
        start, end = match.span(match.lastgroup or 0)
        params = {"quote": title.text[start:end]}
        yield Hit(title.start + start, title.start + end, params)


RULE = Rule(
    code="T104",
    kind="missing_word",
    name="标题不完整",
    level=Level.WARNING,
    message="标题里“{quote}”的地方少了字",
    why="去掉了别处的地名、人名或年份，却没有写上自己的。",
    authority="GB/T 9704—2012：标题由发文机关名称、事由和文种组成",
    check=check,
    bad=(
        "--镇人大主席述职报告\n各位代表：",
        "关于加强的实施意见\n各村：",
        "年镇人大工作总结\n今年以来，镇人大依法履职。",
    ),
    good=(
        "镇人大主席述职报告\n——在第三次会议上\n各位代表：",
        "关于加强代表工作的实施意见\n各村：",
        "年终总结\n今年以来，镇人大依法履职。",
    ),
)
