"""Rule Y107: an age or a duration does not fit its dates: 1968年出生，到2025年47岁."""

import re
from collections.abc import Iterator

from daibiao.lib.date_tokens import (
    MONTH,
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
from daibiao.text.proofreading.times.durations import find_impossible_mean_age, find_wrong_durations
from daibiao.text.proofreading.words import rows

_YEAR = r"(?:19|20)\d\d"
_ELAPSED_YEARS = lazy_re(
    rf"(?P<then>{_YEAR})年[^。；\d\n]{{0,16}}?(?:到|至)(?P<now>{_YEAR})年[^。；\d\n]{{0,10}}?"
    r"(?:已经?(?:使用|运行|坚持|担任|工作|从教|从医|经营)?了?满?|已有|已达|整整|正好|刚好|刚满|年满|有|了)(?P<at>(?P<long>\d{1,3})(?P<unit>岁|年(?!级|[前代度底]|\d)))"
)
_BORN = lazy_re(
    rf"(?P<then>{_YEAR})年(?:{MONTH})?(?:出生|生)[^。；\d\n]{{0,20}}?(?P<now>20\d\d)年(?:{MONTH})?[^。；\d\n]{{0,10}}?"
    r"(?P<at>(?P<long>\d{1,3})(?P<unit>岁))"
)
_NUMBER = r"(?:\d{1,2}|[一二两三四五六七八九十]{1,3})"
_MONTHS = lazy_re(
    rf"(?P<year>{_YEAR})年{month_group()}[^。；\d\n]{{0,12}}?[至到](?P<at>(?P<to>{_YEAR})年{month_group('end')})(?!前)"
    rf"(?:[^。；\d\n]{{0,10}}?(?P<lasts>(?:历时|为期|工期|用时|前后)(?P<long>{_NUMBER})个月))?"
)
# 2024年5月开工，2024年2月竣工
_START_AND_END_MONTH = lazy_re(
    rf"(?P<year>{_YEAR})年{month_group()}[^，。；\d\n]{{0,8}}(?:开工|动工|启动|立项|开始|交办|受理)[^，。；\d\n]{{0,4}}，[^，。；\d\n]{{0,6}}"
    rf"(?P<at>(?P<to>{_YEAR})年{month_group('end')})[^，。；\d\n]{{0,6}}(?:完工|竣工|验收|结束|建成|投入使用|通水|通车|办结|答复)"
)
# 从2021年10月到2024年10月，整整四年
_WHOLE_YEARS = lazy_re(
    rf"(?P<year>{_YEAR})年{month_group()}[^。；\d\n]{{0,12}}?[至到](?P<to>{_YEAR})年{month_group('end')}"
    rf"[^。；\d\n]{{0,20}}?(?:整整|正好|刚好|历时|满|已经?|共|为期|任期)(?P<at>(?P<long>{_NUMBER})年)(?!级|[前代度底])"
)
_QUARTER = lazy_re(
    rf"第?(?P<quarter>[一二三四])季度(?:，(?:也就是|即)|[（(])(?P<at>(?P<first>\d{{1,2}})月?{RANGE_MARK}{month_group('last')})"
)
_IN_A_QUARTER = lazy_re(f"第?(?P<quarter>[一二三四])季度的(?P<at>{month_group()})")
_FROM_TO = lazy_re(rf"[从自](?P<year>{_YEAR})年[至到](?P<at>(?P<to>{_YEAR})年)(?!前)")
# 上午9时开到8时30分
_HOURS = lazy_re(
    r"(?:上午|早上)(?P<hour>\d{1,2})[时点:：](?:\d{1,2}分?)?[^，。；\d\n]{0,3}[到至](?P<at>(?P<end>\d{1,2})[时点](?:\d{1,2}分)?)"
)
# 4月1日开始，到4月30日结束，历时两个月
_DAYS_AND_MONTHS = lazy_re(
    rf"{month_group()}{day_group()}[^。；\d\n]{{0,12}}[至到—]{month_group('end')}{day_group('last')}"
    rf"[^。；\d\n]{{0,10}}?(?P<at>(?:历时|为期|前后)(?P<long>{_NUMBER})个月)"
)
# 上午9时开始，8时30分结束
_START_AND_END_TIME = lazy_re(
    rf"(?:上午|下午|早上|晚上){clock_group('hour')}[^。；\d\n]{{0,4}}(?:开始|开会|召开|集合)，[^。；\d\n下晚次]{{0,6}}"
    rf"(?P<at>{clock_group('end')})[^。；\d\n]{{0,4}}(?:结束|散会|闭会|完毕)"
)
_LUNAR_FESTIVALS = {
    "春节": "正月初一",
    "元宵节": "正月十五",
    "端午节": "五月初五",
    "中秋节": "八月十五",
    "重阳节": "九月初九",
}
_LUNAR_DATE = lazy_re(
    "农历(?P<day>[正一二三四五六七八九十冬腊]{1,2}月[初十廿二三][一二三四五六七八九十])[^。；\\d]{0,3}?"
    f"(?P<at>{'|'.join(_LUNAR_FESTIVALS)})(?![前后])"
)
_MAX_MEETING_HOURS = 10
_HALF_A_DAY = 12
_MONTHS_PER_YEAR = 12
_MONTHS_PER_QUARTER = 3
_DAYS_PER_MONTH = 30
_MONTH_TOLERANCE = 0.8


def check(page: Page) -> Iterator[Hit]:
    for check_text in (
        _check_years,
        _check_months,
        _check_whole_years,
        _check_month_order,
        _check_months_between_days,
        _check_quarters,
        _check_hours,
        _check_time_order,
        _check_festivals,
        _check_lunar_festivals,
    ):
        yield from check_text(page.text)
    wrong = [*find_wrong_durations(page.text)]
    for sentence in page.document.sentences:
        wrong += find_impossible_mean_age(page.text, sentence.start, sentence.end)
    for start, end, why in wrong:
        yield Hit(start, end, {"quote": page.text[start:end], "why": why})


def _check_years(text: str) -> Iterator[Hit]:
    for match in (*_ELAPSED_YEARS.finditer(text), *_BORN.finditer(text)):
        right = int(match["now"]) - int(match["then"])
        if not right - 1 <= int(match["long"]) <= right + 1:
            yield _hit(match, "at", f"两个年份相减是{right}{match['unit']}")
    for match in _FROM_TO.finditer(text):
        if match["to"] < match["year"]:
            yield _hit(match, "at", "比开始的时候还早")


def _check_months(text: str) -> Iterator[Hit]:
    for match in _MONTHS.finditer(text):
        months = (int(match["to"]) - int(match["year"])) * _MONTHS_PER_YEAR
        months += int(match["end"]) - int(match["month"])
        if months < 0:
            yield _hit(match, "at", "比开始的时候还早")
        elif match["lasts"] and not -1 <= months - int(to_number(match["long"]) or 0) <= 1:
            yield _hit(match, "lasts", f"前后是{months}个月")


def _check_month_order(text: str) -> Iterator[Hit]:
    for match in _START_AND_END_MONTH.finditer(text):
        if (int(match["to"]), int(match["end"])) < (int(match["year"]), int(match["month"])):
            yield _hit(match, "at", "比开始的时候还早")


def _check_whole_years(text: str) -> Iterator[Hit]:
    for match in _WHOLE_YEARS.finditer(text):
        months = (int(match["to"]) - int(match["year"])) * _MONTHS_PER_YEAR
        months += int(match["end"]) - int(match["month"])
        if abs(months - int(to_number(match["long"]) or 0) * _MONTHS_PER_YEAR) >= _MONTHS_PER_YEAR:
            yield _hit(match, "at", f"前后是{months}个月")


def _check_months_between_days(text: str) -> Iterator[Hit]:
    for match in _DAYS_AND_MONTHS.finditer(text):
        months = (int(match["end"]) - int(match["month"])) % _MONTHS_PER_YEAR
        exact = months + (int(match["last"]) - int(match["day"]) + 1) / _DAYS_PER_MONTH
        if abs(exact - int(to_number(match["long"]) or 0)) >= _MONTH_TOLERANCE:
            yield _hit(match, "at", f"前后约{max(1, round(exact))}个月")


def _check_quarters(text: str) -> Iterator[Hit]:
    for match in (*_QUARTER.finditer(text), *_IN_A_QUARTER.finditer(text)):
        last = int(to_number(match["quarter"]) or 0) * _MONTHS_PER_QUARTER
        first = last - _MONTHS_PER_QUARTER + 1
        groups = match.groupdict()
        if "month" in groups:
            is_right = first <= int(groups["month"]) <= last
        else:
            is_right = (int(groups["first"]), int(groups["last"])) == (first, last)
        if not is_right:
            yield _hit(match, "at", f"这个季度是{first}月至{last}月")


def _check_hours(text: str) -> Iterator[Hit]:
    for match in _HOURS.finditer(text):
        begun, end = int(match["hour"]), int(match["end"])
        if end < begun and end + _HALF_A_DAY - begun > _MAX_MEETING_HOURS:
            yield _hit(match, "at", "比开始的时候还早")


def _check_time_order(text: str) -> Iterator[Hit]:
    for match in _START_AND_END_TIME.finditer(text):
        begun, end = read_clock(match, "hour"), read_clock(match, "end")
        # 上午9时开始，5时结束 is over in the afternoon
        if end < begun and begun[0] - end[0] < _HALF_A_DAY - _MAX_MEETING_HOURS + 1:
            yield _hit(match, "at", "比开始的时候还早")


def _check_festivals(text: str) -> Iterator[Hit]:
    """Report cases like 12月14日是国家宪法日."""
    for name, month, day in rows("days"):
        if name in text:
            pattern = lazy_re(
                f"(?P<at>{month_group()}{day_group()})(?:是|恰逢|正值|适逢|，?[（(])"
                rf"[^，。；\d）)]{{0,12}}{name}(?![前期假后来活])"
                rf"|(?P<on>{month_group('in')}{day_group('the')})，?[^，。；\d]{{0,10}}{name}(?:当天|当日|这天)"
            )
            for match in pattern.finditer(text):
                written_day = match["month"] or match["in"], match["day"] or match["the"]
                if written_day != (month, day):
                    yield _hit(match, "at" if match["at"] else "on", f"{name}是{month}月{day}日")


def _check_lunar_festivals(text: str) -> Iterator[Hit]:
    """Report cases like 农历八月十五端午节."""
    for match in _LUNAR_DATE.finditer(text):
        if match["day"] != (right := _LUNAR_FESTIVALS[match["at"]]):
            yield _hit(match, "at", f"{match['at']}是农历{right}")


def _hit(match: re.Match[str], group: str, why: str) -> Hit:
    return Hit(*match.span(group), {"quote": match[group], "why": why})


RULE = Rule(
    code="Y107",
    kind="wrong_year",
    name="年月算错",
    level=Level.WARNING,
    message="“{quote}”：{why}",
    why="年份抄错一位，岁数、工期就对不上。",
    authority="算术；公历",
    check=check,
    bad=(
        "1968年出生的代表老周，到2025年已经47岁。",
        "项目自2024年7月开工，至2024年3月完工。",
        "项目自2024年7月开工，至2025年3月完工，历时十个月。",
        "第三季度（6月至9月）接待群众76人次。",
        "12月14日是国家宪法日。",
        "任期从2021年到2020年，第三季度的4月视察了水库。",
        "会议从上午9时开到8时30分。",
        "会议上午9时开始，8时30分结束。",
        "项目于2024年5月开工，2024年2月竣工验收。",
        "这座桥建于1985年，到2025年已使用50年。",
        "活动从4月1日开始，到4月30日结束，历时两个月。",
        "他1998年参加工作，至2023年工作已满35年。",
        "从2021年10月到2024年10月，我担任主席整整四年。",
        "3月6日，在国际妇女节当天慰问女代表。",
        "农历八月十五端午节当晚，举办联欢会。",
        "整改期从6月1日到6月15日，共计20天。",
        "护林员平均年龄55岁，最大的60岁，最小的58岁。",
    ),
    good=(
        "1968年出生的代表老周，到2025年已经57岁，这口井是1958年打的，到2025年已经用了67年。",
        "项目自2024年7月开工，至2025年3月完工，历时八个月。",
        "工程3月10日开工，3月25日完工，前后用了16天，护林员最小的48岁，平均年龄55岁。",
        "工程2月20日开工，3月5日完工，前后用了15天。",
        "会议从上午9时开到5时，任期从2021年到2026年。",
        "第三季度，也就是7月至9月，接待群众76人次。",
        "从2021年10月到2024年10月，我担任主席整整三年。",
        "农历八月十五中秋节，3月8日妇女节当天，慰问女代表。",
        "12月4日是国家宪法日，10月3日是国庆节假期。",
    ),
)
