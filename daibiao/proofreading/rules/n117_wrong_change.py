"""N117 增减算错：由8个增加到13个，新增4个；减少到500户，去年是420户。"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from daibiao.lib.numerals import to_number
from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.numbers.changes import is_of_another
from daibiao.proofreading.numbers.grown import ill_grown
from daibiao.proofreading.numbers.wrong_changes import wrong_changes
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import A_DIGIT, when_used

# 由150人次增加到300人次，增长了两倍: it is twice as many, but once more
_TIMES_MORE = when_used(
    r"(?:由|从)[^，。；\d]{0,12}(?P<then>\d{1,9}(?:\.\d+)?)[^，。；\d]{1,12}(?P<now>\d{1,9}(?:\.\d+)?)[^，。；\d]{1,6}，"
    r"[^，。；\d]{0,4}(?P<at>(?:增长|增加|提高|扩大|上升|多)了?(?P<by>\d{1,3}(?:\.\d+)?|[一二两三四五六七八九十]{1,3})倍)"
)
# 翻了一番，由20户增加到40户
_DOUBLED = when_used(
    r"(?P<at>翻了?(?P<by>[一两二三1-3])番)[^。；\d]{0,8}?(?:由|从)[^，。；\d]{0,12}(?P<then>\d{1,9}(?:\.\d+)?)(?P<unit>[\u4e00-\u9fff]{1,3})"
    r"[^，。；\d]{0,10}?(?:到|至)(?P<now>\d{1,9}(?:\.\d+)?)(?P=unit)"
    r"|(?:由|从)(?:20\d\d年)?[^，。；\d]{0,12}(?P<old>\d{1,9}(?:\.\d+)?)(?P<same>[\u4e00-\u9fff]{1,3})"
    r"[^，。；\d]{0,10}?(?:到|至)(?:20\d\d年的?)?(?P<new>\d{1,9}(?:\.\d+)?)(?P=same)"
    r"，[^，。；\d]{0,6}?(?P<too>翻了?(?P<times>[一两二三1-3])番)"
)
# 由8万元增加到12万元，增长50%
_GROWN = when_used(
    r"(?:由|从)[^，。；\d]{0,14}(?P<then>\d{1,9}(?:\.\d+)?)(?P<unit>[\u4e00-\u9fff]{1,3}?)(?:增加|增长|提高|上升|扩大|发展|提升"
    r"|减少|下降|降低|压缩)[到至]了?(?:今年的?|现在的?|目前的?)?(?P<now>\d{1,9}(?:\.\d+)?)(?P=unit)，[^，。；\d]{0,6}"
    r"(?P<at>(?:增长|增加|增幅|提高|上升|提升|减少|下降|降幅|降低)(?:了|达到?|为)?(?P<by>\d{1,4}(?:\.(?P<places>\d{1,2}))?)(?:[%％]|(?P<times>倍)(?![多以左])))"
)
# 420件次，比上年的480件次增长12.5%
_THAN_LAST_YEAR = when_used(
    r"(?<![\d.])(?P<now>\d{1,9}(?:\.\d+)?)(?P<unit>[\u4e00-\u9fff]{1,3})，[比较](?:去年|上年|上届|20\d\d年)(?:同期)?的?"
    r"(?!(?P=now)\D)(?P<then>\d{1,9}(?:\.\d+)?)(?P=unit)"
    r"(?P<at>(?:(?P<up>增长|增加|上升|提高)|下降|减少|降低)了?\d{1,3}(?:\.\d+)?[%％])"
)
_EACH_YEAR = when_used("年均|平均|每年|分别")
# 今年18次，是去年9次的3倍
_TIMES_LAST_YEAR = when_used(
    r"(?P<now>\d{1,9}(?:\.\d+)?)(?P<unit>[\u4e00-\u9fff]{1,3})，[^，。；\d]{0,4}?(?:是|为|相当于)(?:去年|上年|上届|同期)[^，。；\d]{0,4}"
    r"(?P<then>\d{1,9}(?:\.\d+)?)(?P=unit)的(?P<at>(?P<by>\d{1,3}(?:\.\d+)?|[两二三四五六七八九十])倍)"
)
_ROUGHLY = Decimal("0.08")


def check(page: Page) -> Iterator[Hit]:
    """Each change is told once."""
    found = [*_told(page)]
    yield from found
    found += [hit for hit, _ in wrong_changes(page.text)]
    for wrong in ill_grown(page.text):
        if not any(hit.start < wrong.end and wrong.start < hit.end for hit in found):
            right = f"{plain(round(wrong.share * 100, 1))}%"
            says = {"quote": page.text[wrong.start : wrong.end], "why": f"按前后两个数算是{right}"}
            yield Hit(wrong.start, wrong.end, says)


def _told(page: Page) -> Iterator[Hit]:
    yield from (hit for hit, is_a_count in wrong_changes(page.text) if not is_a_count)
    for match in _TIMES_MORE.finditer(page.text):
        then, now, told = (Decimal(str(to_number(match[n]) or 0)) for n in ("then", "now", "by"))
        if then and now / then == told:
            right = plain(round(told - 1, 2))
            says = {"quote": match["at"], "why": f"{match['then']}到{match['now']}是增长{right}倍"}
            yield Hit(*match.span("at"), says)
    yield from _doubled(page.text)
    yield from _wrong_way(page.text)
    yield from _times_last_year(page.text)
    for match in _GROWN.finditer(page.text):
        then, now, told = (Decimal(match[name]) for name in ("then", "now", "by"))
        whole, unit = (1, "倍") if match["times"] else (100, "%")
        grown = abs(now - then) * whole / then if then else told
        is_another = is_of_another(page.text, match.start(), match.start("at"))
        # 增长了两倍, where it is twice as many, is told above
        is_told = bool(match["times"]) and then * told == now
        if not (is_another or is_told or _EACH_YEAR.search(match[0])) and abs(
            grown - told
        ) > Decimal(1).scaleb(-len(match["places"] or "")):
            right = f"{plain(round(grown, 1))}{unit}"
            says = {"quote": match["at"], "why": f"按前后两个数算，应为“{right}”"}
            yield Hit(*match.span("at"), says)


def _wrong_way(text: str) -> Iterator[Hit]:
    for match in _THAN_LAST_YEAR.finditer(text):
        if (Decimal(match["now"]) > Decimal(match["then"])) != bool(match["up"]):
            says = {"quote": match["at"], "why": "前后两个数说的是相反的方向"}
            yield Hit(*match.span("at"), says)


def _times_last_year(text: str) -> Iterator[Hit]:
    for match in _TIMES_LAST_YEAR.finditer(text):
        then, now, told = (Decimal(str(to_number(match[n]) or 0)) for n in ("then", "now", "by"))
        if then and abs(now / then - told) > told * _ROUGHLY:
            right = f"{plain(round(now / then, 1))}倍"
            says = {"quote": match["at"], "why": f"按前后两个数算，应为“{right}”"}
            yield Hit(*match.span("at"), says)


def _doubled(text: str) -> Iterator[Hit]:
    for match in _DOUBLED.finditer(text):
        then, now = (Decimal(match[a] or match[b]) for a, b in (("then", "old"), ("now", "new")))
        right = then * 2 ** int(to_number(match["by"] or match["times"]) or 1)
        if then and abs(now - right) > right * _ROUGHLY:
            says = {"quote": match["at"] or match["too"], "why": f"应当是{plain(right)}"}
            yield Hit(*match.span(), says)


RULE = Rule(
    code="N117",
    kind="percent_mismatch",
    name="增减算错",
    level=Level.WARNING,
    message="“{quote}”：{why}",
    why="原来多少、现在多少、差多少写在一起，代表心算就能对上；两个百分数相减，差的是百分点。",
    authority="国家统计局《统计用语》：百分点",
    check=by_line(check, A_DIGIT),
    bad=(
        "村集体收入由8万元增加到12万元，增长33.3%。",
        "民宿由8户发展到20户，增长1.2倍。",
        "接待选民由上年的150人次增加到300人次，增长了两倍。",
        "联系户翻了一番，由20户增加到60户。",
        "联系户由20户增加到60户，翻了一番。",
        "办结率由82%提高到90%，提高了8%。",
        "满意率由82%上升到90%，上升9个百分点。",
        "满意率比上年提高5个百分点，由93%降到88%。",
        "养蜂户去年15户，今年45户，增长了三倍。",
        "今年计划栽杆150根，实际栽了180根，完成计划的130%。",
    ),
    good=(
        "办结率由82%提高到90%，提高了8个百分点。",
        "办结率由80%提高到90%，增长12.5%。",
        "接待选民由上年的150人次增加到300人次，增长了一倍。",
        "联系户翻了一番，由20户增加到40户。",
        "企业由20家增加到52家，用工增长35%。",
    ),
)
