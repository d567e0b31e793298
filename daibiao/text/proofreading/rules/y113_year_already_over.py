"""Rule Y113: a year is too early for its plan or term, such as 2024's tasks due in 2023."""

import re
from collections.abc import Iterator

from daibiao.lib.date_tokens import MONTH, MONTH_AND_DAY, RANGE_MARK
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_YEAR = r"20\d\d"
_PLAN = lazy_re(
    rf"(?P<year>{_YEAR})年(?:度)?[^，。；\d\n]{{0,12}}(?:要点|计划|安排|打算|实施方案|任务清单)"
)
_DUE = lazy_re(
    f"(?P<at>(?P<due>{_YEAR})年)(?:年?底|末|{MONTH}底?|{MONTH_AND_DAY}|[上下]半年)[之以]?前"
)
_PAST_CUE = lazy_re(r"[已了]|未能|原定|原计划|遗留|结转")
# 2023年上半年（2022年1月至6月）
_IN_BRACKETS = lazy_re(
    f"(?P<year>{_YEAR})年(?:[上下]半年|第?[一二三四]季度|{MONTH}份?)[（(](?:即|自|从)?(?P<at>(?P<then>{_YEAR})年){MONTH}"
)
# 于2021年换届产生，任期五年，将于2026年届满
_TERM = lazy_re(
    rf"(?P<year>{_YEAR})年[^。；\d\n]{{0,16}}任期(?:为)?(?P<long>[三四五])年[^。；\d\n]{{0,10}}"
    rf"(?P<at>(?P<then>{_YEAR})年)[^。；\d\n]{{0,6}}(?:届满|期满|结束|换届)"
)
_FROM_TO = lazy_re(
    rf"任期[^。；\d\n]{{0,6}}(?P<year>{_YEAR})年[^。；\d\n]{{0,8}}[至到—](?P<at>(?P<then>{_YEAR})年)"
)
_BACKWARDS = lazy_re(f"(?P<year>{_YEAR})年?{RANGE_MARK}(?P<at>(?P<then>{_YEAR})年)")
# 2021年11月当选。现将2012年当选以来
_SINCE = lazy_re(f"(?P<at>(?P<then>{_YEAR})年)(?:{MONTH})?(?P<what>当选|换届|任职|建站|成立)以来")
# 2025年已经结束，2025年我们将
_OVER = lazy_re(
    rf"(?P<year>{_YEAR})年(?:已经?|即将|就要)?(?:结束|过去|收官)[^。\d\n]{{0,8}}[，。](?:展望)?(?P<at>(?P=year)年)"
    r"[^。；\d\n]{0,8}(?:将|要|计划|打算)"
)


def check(page: Page) -> Iterator[Hit]:
    yield from _check_deadlines(page)
    yield from _check_periods(page)
    for match in _IN_BRACKETS.finditer(page.text):
        if match["then"] != match["year"]:
            yield _hit(match.span("at"), match["at"], f"前面说的是{match['year']}年")
    for match in _TERM.finditer(page.text):
        end = int(match["year"]) + int(to_number(match["long"]) or 0)
        if int(match["then"]) != end:
            yield _hit(match.span("at"), match["at"], f"任期到{end}年")
    for match in _FROM_TO.finditer(page.text):
        if int(match["then"]) <= int(match["year"]):
            yield _hit(match.span("at"), match["at"], "比任期开始的那年还早")
    for match in _OVER.finditer(page.text):
        yield _hit(match.span("at"), match["at"], "前面说这一年已经过去")


def _check_periods(page: Page) -> Iterator[Hit]:
    """Check that "since" names the event's year, and that a range does not run backwards."""
    for since in _SINCE.finditer(page.text):
        years = re.findall(
            f"({_YEAR})年(?:{MONTH})?，?(?:我|本人)?被?{since['what']}(?!以来)", page.text
        )
        if years and since["then"] not in years:
            yield _hit(since.span("at"), since["at"], f"文中说{since['what']}是在{years[0]}年")
    for match in _BACKWARDS.finditer(page.text):
        if match["then"] < match["year"]:
            yield _hit(match.span("at"), match["at"], "比开始的那年还早")


def _check_deadlines(page: Page) -> Iterator[Hit]:
    """Check that a plan's deadlines are in its own year or later."""
    plan = _PLAN.search(page.text)
    if plan is None:
        return
    for match in _DUE.finditer(page.text, plan.end()):
        begin = max(page.text.rfind(stop, 0, match.start()) for stop in "。；\n") + 1
        sentence = page.text[begin : match.end() + 16]
        if match["due"] < plan["year"] and not _PAST_CUE.search(sentence):
            yield _hit(match.span("at"), match["at"], f"这是{plan['year']}年的安排")


def _hit(span: tuple[int, int], quote: str, why: str) -> Hit:
    return Hit(*span, {"quote": quote, "why": why})


RULE = Rule(
    code="Y113",
    kind="wrong_year",
    name="年份倒退",
    level=Level.WARNING,
    message="“{quote}”对不上：{why}",
    why="去年的要点改成今年的，期限里的年份常常忘了改。",
    authority="《地方各级人民代表大会和地方各级人民政府组织法》：乡镇人大每届任期五年",
    check=check,
    bad=(
        "2024年工作要点\n一、2023年年底前新建代表之家两个。",
        "2023年上半年（2022年1月至6月），全镇开展代表活动十二次。",
        "本届人大于2021年换届产生，任期五年，将于2025年任期届满。",
        "本届代表任期从2021年开始，到2019年届满。",
        "2025年已经结束，2025年我们将重点抓好三件事。",
    ),
    good=(
        "2024年工作要点\n一、2024年年底前新建代表之家两个，2023年底前已建成三个。",
        "2023年上半年（2023年1月至6月），全镇开展代表活动十二次。",
        "本届人大于2021年换届产生，任期五年，将于2026年任期届满。",
        "2025年已经结束，2026年我们将重点抓好三件事。",
    ),
)
