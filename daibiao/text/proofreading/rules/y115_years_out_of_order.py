"""Rule Y115: two years are in the wrong order: 2023年决算和2021年预算, 2022年比2024年提高."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from operator import eq, ge, gt, lt

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_FIRST = r"(?<![\d—－–~～-])(?P<first>20\d\d)年度?"
_SECOND = r"(?P<at>(?P<second>20\d\d)年)"
_WORDS = r"[^。\n\d]"
_NO_YEAR = r"(?:(?!20\d\d年)[^。；\n])"


def _is_next_year(second: int, first: int) -> bool:
    return second == first + 1


def _is_previous_year(second: int, first: int) -> bool:
    return second == first - 1


# (pattern with two years, required relation of the second to the first, message suffix)
_ORDERS: tuple[tuple[str, Callable[[int, int], bool], str], ...] = (
    (rf"(?:回顾|回首|告别){_FIRST}[^\n\d]{{0,40}}(?:展望|即将到来的|迎来){_SECOND}", gt, "以后"),
    (
        rf"{_FIRST}(?:已经?|即将)过去[^\n\d]{{0,20}}(?:展望|即将到来的|迎来){_SECOND}",
        _is_next_year,
        "的下一年",
    ),
    (
        rf"{_FIRST}{_WORDS}{{0,8}}决算{_WORDS}{{0,6}}[和及与、]{_SECOND}{_WORDS}{{0,6}}预算(?:草案)?(?!执行|调整)",
        gt,
        "以后",
    ),
    (
        rf"{_FIRST}{_NO_YEAR}{{2,30}}，[比较]{_SECOND}(?:同期|[末底])?(?:提高|增[长加]|上升|下降|减少)",
        lt,
        "以前",
    ),
    (
        (
            rf"{_FIRST}\d{{1,2}}月\d{{1,2}}日(?:(?!20\d\d年|[比较的曾已])[^。\n]){{2,50}}[，；]{_SECOND}"
            r"\d{1,2}月\d{1,2}日前?(?:投票|举行|召开|进行|完成|结束|公布|报送|组织)(?![^，。；]*的)"
        ),
        ge,
        "或者以后",
    ),
    (
        (
            rf"{_FIRST}{_WORDS}{{0,6}}预算草案(?:(?!20\d\d年)[\s\S])"
            rf"{{2,160}}批准{_SECOND}{_WORDS}{{0,6}}预算(?=[。，；])"
        ),
        eq,
        "",
    ),
    (rf"从{_FIRST}的{_NO_YEAR}{{1,12}}[到至]{_SECOND}的", gt, "以后"),
    (rf"自{_FIRST}{_WORDS}{{0,6}}以来，截?至{_SECOND}", ge, "或者以后"),
    (rf"今年是{_FIRST}，(?:去|上)年[即是]{_SECOND}", _is_previous_year, "的上一年"),
    (rf"{_FIRST}{_NO_YEAR}{{0,8}}开幕，于?{_SECOND}{_NO_YEAR}{{0,8}}闭幕", ge, "或者以后"),
    (
        rf"经{_FIRST}{_NO_YEAR}{{2,20}}(?:研究|决定)，{_WORDS}{{0,10}}[定拟将]于{_SECOND}",
        ge,
        "或者以后",
    ),
    (
        rf"{_FIRST}民生实事{_NO_YEAR}{{0,12}}(?:要求|确保|须)[于在]?{_SECOND}{_WORDS}{{0,8}}完[成工]",
        ge,
        "或者以后",
    ),
    (
        rf"一、{_FIRST}(?:主要)?工作(?:回顾|情况|总结)?\n(?:.*\n){{0,60}}?[二三四五]、{_SECOND}(?:主要)?工作(?:安排|打算|计划|思路)",
        ge,
        "的下一年",
    ),
)
_PATTERNS = tuple((lazy_re(words), holds, when) for words, holds, when in _ORDERS)


def check(page: Page) -> Iterator[Hit]:
    for pattern, holds, when in _PATTERNS:
        for match in pattern.finditer(page.text):
            if not holds(int(match["second"]), int(match["first"])):
                params = {"quote": match["at"], "right": f"{match['first']}年{when}"}
                yield Hit(*match.span("at"), params)


RULE = Rule(
    code="Y115",
    kind="wrong_year",
    name="两个年份先后不对",
    level=Level.WARNING,
    message="“{quote}”按这句话的意思应当是{right}，请核对这两个年份",
    why="一句话里有两个年份，照着旧稿改时常常只改了一个。",
    authority="句子自己说的先后",
    check=check,
    bad=(
        "回顾2020年，我们收获颇丰；即将到来的2020年，任务更加艰巨。",
        "2023年已经过去。展望2021年，我们信心满怀。",
        "会议审查了2023年财政决算和2021年财政预算草案。",
        "2022年代表建议办结率为95%，较2024年提高了3个百分点。",
        "活动经费从2022年的3万元增加到2021年的5万元。",
        "自2026年换届以来，至2024年底，共召开会议18次。",
        "今年是2024年，去年即2022年提出的建议已全部办结。",
        "会议于2024年1月15日开幕，2023年1月16日闭幕。",
        "经2025年1月6日主席团会议研究，大会定于2024年1月20日召开。",
        "大会票决产生了2024年民生实事项目，要求于2023年年底前全部完成。",
        "一、2024年主要工作\n依法履职。\n二、2022年工作安排",
    ),
    good=(
        "回顾2020年，我们收获颇丰；展望2021年，任务更加艰巨。",
        "会议审查了2023年财政决算和2024年财政预算草案。",
        "会议审查了2023年财政决算和2023年预算执行情况。",
        "2024年代表建议办结率为95%，较2022年提高了3个百分点。",
        "经2024年12月26日主席团会议研究，大会定于2025年1月20日召开。",
    ),
)
