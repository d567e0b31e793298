"""Rule N106: a range lost its dash: 26—29日 became 2629日."""

import re
from collections.abc import Iterator
from dataclasses import replace

from daibiao.lib.date_tokens import MONTH, MONTH_AND_DAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.helpers.glued_ranges import find_glued_ranges
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

# unit -> (maximum value, maximum range width, lookbehind)
_UNITS = {
    "日": (31, 30, r"(?<=[月于在])"),
    "号": (31, 30, r"(?<=月)"),
    "月": (12, 11, r"(?<![\d第个])"),
    "分": (100, 5, r"(?<![\d第.])"),
    "岁": (110, 60, r"(?<![\d第.])"),
    "周岁": (110, 60, r"(?<![\d第.])"),
    "%": (100, 60, r"(?<![\d.])"),
    "个工作日": (90, 10, r"(?<![\d第.])"),
    "时": (24, 12, r"(?<![\d第:：小])"),
}
_DIGITS = lazy_re(
    r"(?=\d\d)(?:"
    + "|".join(f"{before}(\\d{{2,4}})(?={unit})" for unit, (_, _, before) in _UNITS.items())
    + ")"
)
_YEARS = lazy_re(r"(?<!\d)((?:19|20)\d\d)((?:19|20)\d\d)(?=年)")
# 每名代表每年提出1-2件 gives 12件: a quota of two neighbours
_QUOTA = lazy_re(
    r"(?:每(?:名|位|个|人|组|站|家|季度?|月|周)[^，。；\d]{0,14}|会期[为约]?)"
    r"(?P<digits>12|23|34|45)(?P<unit>[件条次篇天]|人一组)"
)
# 每次扣3—5分 gives 35分, 公示5—7个工作日 57: nobody sets such a number
_ODD_TERM = lazy_re(
    r"(?:(?:每[次件条项人天篇][^，。；\d]{0,2}|酌情|视[^，。；\d]{1,8})(?:[扣加减]|奖励|扣除)(?=\d\d分)"
    r"|(?<![\d第由从到至])(?=\d\d个工作日)|每天[^，。；\d]{0,4}(?=[3-6]\d小时)|(?:会前|请[^，。；\d]{0,6})用(?=[23]\d天)"
    r"|每(?:次|个[^，。；\d]{1,4})安排(?=[2-6]\d名代表(?:值班|组成|接待))|比应选[^，。；\d]{0,4}多(?=1\d[名人])"
    r"|提前(?=(?:35|57)天)|每(?:人|名代表)发言(?=\d\d分钟)|(?:力争|争取|计划)用(?=[23]\d年)|(?:培训班?|会议)为期(?=23天))"
    r"(?P<digits>1[23]|23|24|35|46|57|58|68)(?P<unit>分钟?|个工作日|小时|[天名人年])"
)
# 每名代表联系选民5—10户 gives 510户
_PER_UNIT = lazy_re(
    r"每(?:名|位|个|人|组|站|村|季度|月|周|次)[^，。；\d]{0,14}(?P<digits>\d{3,4})(?P<unit>[户人件条次名])(?!次)"
)
# 加35分，最高不超过5分
_ABOVE_OWN_LIMIT = lazy_re(
    r"(?<![\d.计共有])(?P<digits>\d{2,3})(?P<unit>[分天次名人件条户])[^，。；\d]{0,8}[，（(](?:[^。；\d]{0,8}\d(?P=unit)[、，])?[^。；\d]{0,10}"
    r"(?:不超过|至多|最[高多长]|上限|封顶|满分)"
    r"[^，。；\d]{0,4}(?P<most>\d{1,2})(?P=unit)"
)
# 每户补助300500元, 一般需要1520天: two round numbers, where one would be far too much
_TWO_ROUND_NUMBERS = lazy_re(
    r"(?:每[人户亩名位月天次年]|亩产|[人户亩]均|一般|为期|名额|控制在|安排|提前|会前|工资在|收入在)[^，。；\d]{0,8}(?P<at>"
    r"(?P<low>[1-9]\d?00(?=[1-9]\d?00(?!\d))|[1-9][05](?=[1-9][05](?:天|分钟|[日名])))(?P<high>[1-9]\d{0,2}[05])"
    r"(?P<unit>公斤|分钟|[元斤天日名]))"
)
# 工期4560天, 少花1520分钟: whoever means so many says it in months or hours
_TOO_LONG = lazy_re(
    r"(?:(?<=工期|周期|期限|时限|需要|大约)|(?<=每)|(?<=每隔)|(?<![\d.计共续达长])(?=\d{4}分钟))"
    r"(?P<at>(?P<low>[1-9][05])(?P<high>[1-9][05])(?P<unit>天|分钟))"
)
# 每隔710天巡查一遍
_INTERVAL = lazy_re(
    r"(?:(?<=每)|(?<=每隔))(?P<at>(?P<low>[5-8])(?P<high>1[025])(?P<unit>[天日]|分钟))"
)
# 每场邀请选民3050人
_PER_EVENT = lazy_re(
    r"每[场次期批组][^，。；\d]{0,8}(?P<at>(?P<low>[1-9][05])(?P<high>[1-9][05])(?P<unit>[人名户]))"
)
# No number starts with a zero. Once one score has surely lost its dash, 得47分 is suspect too.
_LEADING_ZERO = lazy_re(r"(?<=[得扣加计记])0[1-9](?=分)")
_POINTS = lazy_re(r"(?<=[得扣加计记])[1-8][2-9](?=分)")
_DATE = lazy_re(r"13月(?:\d|，(?![^。]*(?:共|累计|先后)))")  # rather one month too many
_HOURS = lazy_re(r"(?<!\d)(\d{1,2}[:：][0-5]\d)(\d{1,2}[:：][0-5]\d)")
# 20%30%, 9月10日10月5日: both ends are whole
_TWO_ENDS = lazy_re(
    rf"(?<![\d.])(\d{{1,2}}%)(\d{{1,3}}%)|(?<![\d年])({MONTH_AND_DAY})({MONTH_AND_DAY})"
    rf"|(?<![\d年])({MONTH})({MONTH})(?=期间|之间|间)"
)
# 每次安排2 3名代表: a space is left of it
_SPACED = lazy_re(r"(?<=[\u4e00-\u9fff])(\d{1,2}) (\d{1,2})(?=[名人个天次件条户分月日]|小时)")
# nobody sits for twelve hours, or 23
_SESSION_HOURS = lazy_re(
    r"(?:每[次天晚场]|值班|学习|授课|[谈聊坐]上?)[^，。；\d]{0,4}(?<!累计)(?<!不少于)(?<!不低于)(?<!达到)(?<!长达)(?<![满共达])"
    r"(?P<digits>23|34|35|45|(?<=每次集中学习|每次安排学习|每次组织学习)12|(?<=每次)12|(?<=每次学习)12|(?<=[谈聊坐]上)12)(?P<unit>个?小时)"
)
_TOTAL_CUE = lazy_re(r"(?:总积?分|共获|合计|累计)[^\n]*$")
_MAX_RANGE_WIDTH = 10
_MIN_LOWER_END = 3
_MAX_RATIO = 3
_CONTEXT_LENGTH = 80
FOUR_DIGITS = 4


def check(page: Page) -> Iterator[Hit]:
    """Report glued ranges.

    One glued score implicates the others, as a converter drops every dash.
    """
    found = [*_check_numbers(page)]
    found += [_hit(m, (m[0][0], m[0][1]), "分") for m in _LEADING_ZERO.finditer(page.text)]
    taken = {hit.start for hit in found}
    for start, end, corrected in find_glued_ranges(page.text):
        if start not in taken:
            found.append(Hit(start, end, {"quote": page.text[start:end]}, corrected, Level.HINT))
    yield from found
    if any(hit.level is None and page.text[hit.end - 1] == "分" for hit in found):
        reported = {hit.start for hit in found}
        for match in _POINTS.finditer(page.text):
            low, high = match[0][0], match[0][1]
            if low < high and high != "5" and match.start() not in reported:
                yield replace(_hit(match, (low, high), "分"), level=Level.HINT)


def _check_numbers(page: Page) -> Iterator[Hit]:
    for match in _YEARS.finditer(page.text):
        if int(match[1]) < int(match[2]):
            yield _hit(match, (match[1], match[2]), "年")
    for match in _DIGITS.finditer(page.text):
        unit = next(u for u in _UNITS if page.text.startswith(u, match.end()))
        pair = _split_oversized(match[0], unit)
        is_total = unit == "分" and _TOTAL_CUE.search(
            page.text, max(0, match.start() - _CONTEXT_LENGTH), match.start()
        )
        if pair and not (is_total or _DATE.match(page.text, match.start())):
            yield _hit(match, pair, unit)
    yield from _check_by_context(page)
    quotas = [(match, tuple(match["digits"])) for match in _QUOTA.finditer(page.text)]
    quotas += [(match, tuple(match["digits"])) for match in _ODD_TERM.finditer(page.text)]
    quota_starts = {match.start("digits") for match, _ in quotas}
    sittings = (
        m for m in _SESSION_HOURS.finditer(page.text) if m.start("digits") not in quota_starts
    )
    quotas += [(match, tuple(match["digits"])) for match in sittings]
    quotas += [
        (m, pair)
        for m in _PER_UNIT.finditer(page.text)
        if (pair := _split_small_range(m["digits"]))
    ]
    for match, (low, high) in quotas:
        yield Hit.replacing(
            match.start("digits"),
            match.end(),
            {"quote": match["digits"] + match["unit"]},
            f"{low}—{high}{match['unit']}",
            level=Level.HINT,
        )


def _check_by_context(page: Page) -> Iterator[Hit]:
    """Report numbers that are plausible alone but not in their context."""
    for match in _ABOVE_OWN_LIMIT.finditer(page.text):
        low, high = match["digits"][0], match["digits"][1:]
        if int(low) < int(high) <= int(match["most"]) < int(match["digits"]):
            params = {"quote": match["digits"] + match["unit"]}
            yield Hit.replacing(
                match.start(), match.end("unit"), params, f"{low}—{high}{match['unit']}"
            )
    rounds = (
        m
        for pattern in (_TWO_ROUND_NUMBERS, _TOO_LONG, _INTERVAL, _PER_EVENT)
        for m in pattern.finditer(page.text)
    )
    for match in {match.span("at"): match for match in rounds}.values():
        if int(match["low"]) < int(match["high"]) <= int(match["low"]) * _MAX_RATIO:
            params = {"quote": match["at"]}
            yield Hit.replacing(
                *match.span("at"), params, f"{match['low']}—{match['high']}{match['unit']}"
            )
    spaced = (
        m for m in _SPACED.finditer(page.text) if 0 < int(m[2]) - int(m[1]) <= _MAX_RANGE_WIDTH
    )
    for match in (*spaced, *_HOURS.finditer(page.text), *_TWO_ENDS.finditer(page.text)):
        low, high = filter(None, match.groups())
        yield _hit(match, (low, high), "")


def _split_small_range(digits: str) -> tuple[str, str] | None:
    for cut in (1, 2):
        low, high = digits[:cut], digits[cut:]
        if high[0] != "0" and _MIN_LOWER_END <= int(low) < int(high) <= int(low) + _MAX_RANGE_WIDTH:
            return low, high
    return None


def _hit(match: re.Match[str], pair: tuple[str, str], unit: str) -> Hit:
    return Hit.replacing(
        match.start(),
        match.end() + len(unit),
        {"quote": match[0] + unit},
        f"{pair[0]}—{pair[1]}{unit}",
    )


def _split_oversized(digits: str, unit: str) -> tuple[str, str] | None:
    """Return the two ends if the number is too large for its unit and splits well, else None."""
    greatest, step, _ = _UNITS[unit]
    if len(digits) == FOUR_DIGITS and unit == "分":
        step = greatest
    # three digits of a percentage, an age or an hour may be one plain number
    if int(digits) <= greatest or (unit in {"岁", "周岁", "%"} and len(digits) != FOUR_DIGITS):
        return None
    for cut in range(1, len(digits)):
        low, high = digits[:cut], digits[cut:]
        if (
            "0" not in {low[0], high[0]}
            and 0 < int(high) - int(low) <= step
            and int(high) <= greatest
        ):
            return low, high
    return None


RULE = Rule(
    code="N106",
    kind="range_separator_lost",
    name="起止号丢失",
    level=Level.WARNING,
    message="“{quote}”可能丢了起止号",
    why="转换时短横线会丢，两个数粘成一个大数。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        "9月2629日组织视察。",
        "每项得810分。",
        "优秀为8595分。",
        "20212023年组织培训。",
        "2024年46月开展调研。",
        "3050岁代表。",
        "每名代表每年提出12件建议。",
        "每名代表联系选民510户。",
    ),
    good=(
        "9月26—29日组织视察。",
        "办理时限90天，最长180日。",
        "履职积分120分，满分150分。",
        "12月8日，10月底，36个月。",
        "2023年11月12日",
        "每年开展活动12次，每村23户，每名代表联系12名选民，每名代表联系120户。",
    ),
)
