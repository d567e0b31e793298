"""Rule Y106: dates are in the wrong order: 9月20日开始，9月10日结束."""

import re
from collections.abc import Iterator

from daibiao.lib.date_tokens import (
    DAY,
    MONTH,
    MONTH_OR_DAY,
    RANGE_MARK,
    clock_group,
    day_group,
    month_group,
    read_clock,
)
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.prose.spans import Span

_DAY = month_group() + day_group()
_LAST_DAY = f"(?:{month_group('to')})?{day_group('end')}"
_FROM_TO = lazy_re(
    rf"{_DAY}(?:开始|启动|起|开幕)?，?[^，。；\d]{{0,8}}?"
    f"(?:持续到|延续到|进行到|[到至])(?P<last>{_LAST_DAY})(?!前)"
)
_DUE = lazy_re(
    rf"(?P<year>20\d\d)年{month_group()}(?:{DAY})?[^。；\d]{{0,8}}(?:交办|转交|下发|印发|收到|召开|提出|开工|动工|启动|部署|立项)"
    rf"(?:(?!\d年|[比较])[^。；\n]){{0,40}}(?P<at>(?P<then>20\d\d)年{month_group('until')}(?:{DAY}|底)?"
    r"(?:[之以]?前(?!的)|(?=[^，。；\d的]{0,6}(?:答复|办结|完[工成]|竣工|建成|验收|闭幕|结束|投入使用|通[车水]|交付)(?!的))))"
)
# 2021年当选，2019年连任
_IN_YEARS = lazy_re(
    rf"(?P<year>20\d\d)年(?:{MONTH})?(?:起|[^，。；\d]{{0,4}}(?:当选|立项|开工|动工|启动)[^，。；\d]{{0,6}})，[到至于]?"
    rf"(?P<at>(?P<then>20\d\d)年)(?:{MONTH}|底)?(?:连任|届满|开工|完[工成]|竣工|建成|结束|止)(?!的)"
)
_WITH_YEARS = lazy_re(
    rf"(?P<year>20\d\d)年{MONTH_OR_DAY}起?{RANGE_MARK}(?P<at>(?P<then>20\d\d)年){MONTH}"
)
# 交办日期：2024年3月12日, and below it 答复期限：2023年6月12日
_IN_A_FORM = lazy_re(
    r"(?:交办|收到|受理|提出)(?:日期|时间)：(?P<year>20\d\d)年[^\n]{0,8}\n(?:答复|办结|办理|完成)(?:期限|时限|日期|时间)：(?P<at>(?P<then>20\d\d)年)"
)
_NEXT_YEAR = lazy_re(
    r"(?P<year>20\d\d)年[^。；\n]{0,30}?[次翌]年[，（]?即(?P<at>(?P<then>20\d\d)年)"
)
_DURATION = lazy_re(
    rf"(?:会期|为期|历时|前后)(?P<long>\d{{1,3}}|[一二两三四五六七八九十]{{1,3}})天(?!半)，[^，。；\d]{{0,6}}"
    f"(?P<at>{_DAY}{RANGE_MARK}{day_group('end')})"
)
# 1月8日上午开幕，1月7日下午闭幕
_OPENS_AND_CLOSES = lazy_re(
    rf"{_DAY}[^。；\d]{{0,8}}(?:开幕|开始|启动|召开|动工|开工|出发|报到)[^。；\d]{{0,8}}"
    rf"(?P<last>{_LAST_DAY})[^。；\d]{{0,6}}(?:闭幕|结束|完工|竣工|返回)"
)
# 7时30分集合，7时发车
_MEETS_AND_LEAVES = lazy_re(
    rf"{clock_group('hour')}[^。；\d]{{0,14}}(?:集合|报到|签到|入场|集中)[^。；\d下晚次]{{0,12}}"
    rf"(?P<at>{clock_group('then')})[^。；\d]{{0,6}}(?:出发|发车|开会|开始|开幕|召开|举行|动身)"
)
# 2024年5月开工，同年3月竣工
_SAME_YEAR = lazy_re(
    rf"{month_group()}[^。；\d]{{0,20}}，(?:同年|当年)(?P<at>{month_group('end')})"
)
# 为期三天，从9月10日开始，到9月15日结束
_DURATION_FROM_TO = lazy_re(
    rf"(?:会期|为期|历时)(?P<long>\d{{1,3}}|[一二两三四五六七八九十]{{1,3}})天，[^，。；\d]{{0,6}}"
    f"{_DAY}(?:开始|开幕|开班|起)?，?[到至]"
    f"(?P<at>(?:(?P=month)月)?{day_group('end')})(?:结束|闭幕|结业|止)"
)
_PARTS_OF_DAY = ("早上", "上午", "中午", "下午", "晚上")
_BEGINS_AND_ENDS = lazy_re(
    rf"(?P<at>(?P<part>{'|'.join(_PARTS_OF_DAY)})\d{{1,2}}[时点](?:半|\d{{1,2}}分)?)[准正]?时?(?:开始|召开|开幕|出发)，"
    rf"(?:当[天日])?(?P<then>{'|'.join(_PARTS_OF_DAY)})\d{{1,2}}[时点](?:半|\d{{1,2}}分)?(?:结束|闭幕|散会|返回)"
)
_FIRST_AUTUMN_MONTH = 9
_LAST_SPRING_MONTH = 4
_MORNING_HOUR = 9
# 时间为19时30分至18时
_OPEN_FROM_TO = lazy_re(f"{clock_group('hour')}{RANGE_MARK}(?P<at>{clock_group('then')})")
# 3月4日提出，2月26日交办，4月15日答复
_STEP = lazy_re(
    f"(?P<at>{_DAY})(?P<done>提出|收到|受理|登记|交办|转办|转交|答复|办结|办理完毕|回访)"
)
# 5月18日交办，承办单位在5月9日作出答复
_LATER_STEP = lazy_re(
    rf"{_DAY}(?:提出|收到|受理|交办|转办|转交)[^。；\d]{{0,20}}[在于](?P<last>{_LAST_DAY})"
    r"(?!前)[^，。；\d]{0,8}(?:答复|办结|回访|回复|办理完毕)"
)
# 12月8日上午开幕，12月9日下午报到
_LATE_CHECK_IN = lazy_re(
    rf"{_DAY}[^。；\d]{{0,8}}(?:开幕|召开|开会|开始)[^。；\d]{{0,24}}"
    rf"(?P<last>{month_group('to')}{day_group('end')})[^，。；\d]{{0,16}}报到"
)
_AFTERNOON = lazy_re(
    rf"(?:下午|晚上)(?P<hour>\d{{1,2}})[时点](?:半|\d{{1,2}}分)?{RANGE_MARK}(?P<at>(?P<then>\d{{1,2}})[时点](?:半|\d{{1,2}}分)?)"
)
_EVENING_HOUR = 6
# 时间：7月16日上午9时 … 会议于上午8时40分结束
_TIME_OF_DAY = f"(?P<part>上午|下午){clock_group('hour')}"
_STARTED_AT = lazy_re(rf"(?:^|(?<=\n))[^\n。]{{0,4}}时间[：:][^\n。]{{0,16}}?{_TIME_OF_DAY}")
_ENDED_AT = lazy_re(
    rf"(?:会议|活动|座谈会|大会)[于在]?(?P<at>{_TIME_OF_DAY})(?:准时)?(?:结束|散会|闭会|闭幕)"
)
_NOON = 12
_STEPS = ("提出", "收到受理登记", "交办转办转交", "答复", "办结办理完毕", "回访")


def check(page: Page) -> Iterator[Hit]:
    yield from _check_days(page.text)
    yield from _check_clock_times(page.text)
    yield from _check_years_and_months(page.text)
    for sentence in page.document.sentences:
        yield from _check_steps(sentence)
    for match in _DUE.finditer(page.text):
        begun = int(match["year"]), int(match["month"])
        if (int(match["then"]), int(match["until"])) < begun:
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "比前面说的那天还早"})
    for match in (*_DURATION.finditer(page.text), *_DURATION_FROM_TO.finditer(page.text)):
        days = int(match["end"]) - int(match["day"]) + 1
        if days > 0 and to_number(match["long"]) != days:
            yield Hit(*match.span(), {"quote": match[0], "why": f"前后是{days}天"})


def _check_days(text: str) -> Iterator[Hit]:
    """Report an end before its start, and a check-in after the opening."""
    for match in (m for p in (_FROM_TO, _OPENS_AND_CLOSES, _LATER_STEP) for m in p.finditer(text)):
        if _is_backwards(match):
            yield Hit(*match.span("last"), {"quote": match["last"], "why": "比开始的那天还早"})
    for match in _LATE_CHECK_IN.finditer(text):
        if (int(match["to"]), int(match["end"])) > (int(match["month"]), int(match["day"])):
            yield Hit(*match.span("last"), {"quote": match["last"], "why": "会已经开始了"})


def _check_years_and_months(text: str) -> Iterator[Hit]:
    for match in _NEXT_YEAR.finditer(text):
        if int(match["then"]) != int(match["year"]) + 1:
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "不是前面那一年的次年"})
    for match in (
        m for pattern in (_IN_YEARS, _WITH_YEARS, _IN_A_FORM) for m in pattern.finditer(text)
    ):
        if match["then"] < match["year"] and not _DUE.match(text, match.start()):
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "比前面说的那一年还早"})
    for match in _SAME_YEAR.finditer(text):
        if int(match["end"]) < int(match["month"]):
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "比前面说的那个月还早"})


def _check_steps(sentence: Span) -> Iterator[Hit]:
    """Check that later steps have later dates, allowing for the turn of the year."""
    before: tuple[int, int, int] | None = None
    for match in _STEP.finditer(sentence.text):
        step = next(number for number, verbs in enumerate(_STEPS) if match["done"] in verbs)
        now = step, int(match["month"]), int(match["day"])
        is_earlier = before is not None and before[0] < step and now[1:] < before[1:]
        if (
            before
            and is_earlier
            and not (before[1] >= _FIRST_AUTUMN_MONTH and now[1] <= _LAST_SPRING_MONTH)
        ):
            params = {"quote": match["at"], "why": "比前一步的那天还早"}
            start, end = match.span("at")
            yield Hit(sentence.start + start, sentence.start + end, params)
        before = now


def _check_parts_of_day(text: str) -> Iterator[Hit]:
    """Report cases like 下午8时开始，中午12时结束."""
    for match in _BEGINS_AND_ENDS.finditer(text):
        begin, end = (_PARTS_OF_DAY.index(match[name]) for name in ("part", "then"))
        if end < begin:
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "比结束的时间还晚"})


def _check_clock_times(text: str) -> Iterator[Hit]:
    yield from _check_parts_of_day(text)
    yield from _check_meeting_times(text)
    for match in _OPEN_FROM_TO.finditer(text):
        begin, end = int(match["hour"]), int(match["then"])
        if _MORNING_HOUR <= end < begin:  # 22时至2时 is a night
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "比开始的时间还早"})
    for match in _AFTERNOON.finditer(text):
        if int(match["then"]) < int(match["hour"]) < _EVENING_HOUR:
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "比开始的时间还早"})
    for match in _MEETS_AND_LEAVES.finditer(text):
        if read_clock(match, "then") < read_clock(match, "hour"):
            yield Hit(*match.span("at"), {"quote": match["at"], "why": "比集合的时间还早"})


def _check_meeting_times(text: str) -> Iterator[Hit]:
    """Compare the start time in the header of the minutes with their closing time."""
    starts = [*_STARTED_AT.finditer(text)]
    if len(starts) == 1:
        for match in _ENDED_AT.finditer(text):
            if _minutes_since_midnight(match) <= _minutes_since_midnight(starts[0]):
                yield Hit(*match.span("at"), {"quote": match["at"], "why": "比开始的时间还早"})


def _minutes_since_midnight(match: re.Match[str]) -> int:
    hour, minute = read_clock(match, "hour")
    return (hour % _NOON + (_NOON if match["part"] == "下午" else 0)) * 60 + minute


def _is_backwards(match: re.Match[str]) -> bool:
    """Return whether the end precedes the start; autumn to spring crosses the new year."""
    begin = int(match["month"]), int(match["day"])
    end = int(match["to"] or match["month"]), int(match["end"])
    return end < begin and not (begin[0] >= _FIRST_AUTUMN_MONTH and end[0] <= _LAST_SPRING_MONTH)


RULE = Rule(
    code="Y106",
    kind="wrong_year",
    name="日期倒置",
    level=Level.WARNING,
    message="“{quote}”：{why}",
    why="开始晚于结束、交办晚于期限，多半是抄错了月份或年份。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        "会议于下午8时开始，中午12时结束，会期半天。",
        "时间：7月16日上午9时\n议题一：防汛。\n会议于上午8时40分结束。",
        "第7号建议3月4日提出，2月26日交办，4月15日答复。",
        "夜间接待时间为19时30分至18时。",
        "培训时间为下午3时至2时30分。",
        "建议于5月18日交办，承办单位在5月9日作出书面答复。",
        "大会12月8日上午开幕，代表于12月9日下午报到。",
        "镇人代会会期两天，1月8日上午开幕，1月7日下午闭幕。",
        "当天7时30分在镇政府门口集合，7时准时发车前往水库。",
        "走访活动从9月20日开始，到9月10日结束。",
        "走访活动从9月20号开始，到9月10号结束。",
        "建议于2024年3月15日交办，要求承办单位在2023年6月15日前答复。",
        "会期两天，1月9日至11日在镇政府举行。",
        "便民桥于2024年5月开工建设，同年3月竣工通车。",
        "培训班为期三天，从9月10日开始，到9月15日结束。",
    ),
    good=(
        "会议于上午8时开始，中午12时结束。",
        "3月15日，代表到2号楼走访。",
        "走访活动从9月10日开始，到9月20日结束。",
        "接待活动从12月25日持续到1月5日。",
        "会期两天，1月9日至10日在镇政府举行。",
        "建议于2024年3月15日交办，要求承办单位在2024年6月15日前答复。",
    ),
)
