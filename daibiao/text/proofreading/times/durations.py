"""Check durations and ages against the dates and years beside them."""

import re
from collections.abc import Iterator
from datetime import date

from daibiao.lib.date_tokens import RANGE_MARK, day_group, month_group
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number

_NUMBER = r"(?:\d{1,3}|[一二两三四五六七八九十百]{1,4})"
_DAY = month_group() + day_group()
_LAST_DAY = f"(?:{month_group('end')})?{day_group('last')}"
_DURATION_CUE = (
    "(?:共计?|一共|总共|历时|为期|历经|会期|工期|前后|整整|用时|耗时){1,2}"
    "(?:用了?|花了?|是|有|为|开了)?"
)
_BEGUN = "开工|动工|开始|启动|开幕|受理|交办|进场|出发|开会"
_DONE = "完工|竣工|结束|完成|闭幕|办结|答复|收工|通车|通水|验收|返回"
# 从6月1日到6月15日，共计15天; 3月10日开工，3月25日完工，前后用了16天
_DATES_THEN_DURATION = lazy_re(
    rf"{_DAY}(?:[^，。；\d\n]{{0,6}}{RANGE_MARK}|[^，。；\d\n]{{0,6}}(?:{_BEGUN})，)(?:次年|当月)?{_LAST_DAY}"
    rf"(?:止|[^，。；\d\n]{{0,6}}(?:{_DONE})[^，。；\d\n]{{0,4}})?，(?P<at>{_DURATION_CUE}(?P<long>{_NUMBER})天(?P<half>半)?)"
)
# 会期三天，从11月3日到11月4日
_DURATION_THEN_DATES = lazy_re(
    rf"(?P<at>(?:[会工期示]期|为期|公示|意见期)[为是共]?(?P<long>{_NUMBER})天(?P<half>半)?)，(?:从|自|时间[为是]?)?{_DAY}(?:[^，。；\d\n]{{0,8}}[至到—]|[^，。；\d\n]{{0,4}}(?:{_BEGUN})，(?:到|至)?){_LAST_DAY}"
)
_YEAR = r"(?P<{}>(?:19|20)\d\d)年"
_YEARS_THEN_DURATION = lazy_re(
    rf"{_YEAR.format('then')}[^。；\d\n]{{0,16}}?(?:到|至|今年是|如今是|现在是|如今已是|截至){_YEAR.format('now')}?"
    rf"[^。；\d\n]{{0,10}}?(?P<at>(?:连续|已经?|整整|足足|正好|履职|当|干|任职|从教|入党|共)了?(?:履职|任职|担任|工作|当选)?了?(?P<long>{_NUMBER})年)(?!级|[前代度底中])"
)
_DURATION_THEN_YEARS = lazy_re(
    rf"(?P<at>(?:入党|任职|履职|从教|从医|当兵|工作|参军|执教|退休|守护?了?|干了)(?P<long>{_NUMBER})年)，[^。；\d\n]{{0,6}}{_YEAR.format('then')}[^。；\d\n]{{0,10}}，"
    rf"(?:到?今年|如今|现在|眼下)已?是?{_YEAR.format('now')}"
)
# 今年45岁，三十年前开始当教师，那年她20岁
_AGES_AGO = lazy_re(
    rf"(?:今年|现年|现在|如今)(?P<now>\d{{2,3}})岁[^。；\d\n]{{0,12}}?(?P<long>{_NUMBER})年前[^。；\d\n]{{0,16}}?(?:那年|当时|那时|才|刚)[^。；\d\n]{{0,5}}(?P<at>(?P<then>\d{{1,3}})岁)"
)
FEBRUARY = 2
_OLDEST = lazy_re(r"(?:最大|最老|最年长|年龄?最高)的?[^，。；\d\n]{0,6}(\d{2,3})岁")
_YOUNGEST = lazy_re(r"(?:最小|最年轻|年龄?最低)的?[^，。；\d\n]{0,6}(\d{1,3})岁")
MEAN_AGE = lazy_re(r"平均(?:年龄)?[^，。；\d\n]{0,4}?(\d{1,3}(?:\.\d)?)岁")


def find_wrong_durations(text: str) -> Iterator[tuple[int, int, str]]:
    """Yield (start, end, explanation) for each duration or age that does not add up."""
    for match in (*_DATES_THEN_DURATION.finditer(text), *_DURATION_THEN_DATES.finditer(text)):
        days = _count_days(match)
        duration = _number(match["long"]) + (0.5 if match["half"] else 0)
        # the first day or the last may not count
        if days and not days - 2 < duration <= days + _may_include_leap_day(match):
            yield *match.span("at"), f"首尾都算是{days}天"
    for match in (*_YEARS_THEN_DURATION.finditer(text), *_DURATION_THEN_YEARS.finditer(text)):
        years = int(match["now"]) - int(match["then"]) if match["now"] else None
        if years is not None and abs(years - _number(match["long"])) > 1:
            yield *match.span("at"), f"两个年份相减是{years}年"
    for match in _AGES_AGO.finditer(text):
        age = int(match["now"]) - _number(match["long"])
        if abs(age - int(match["then"])) > 1:
            yield *match.span("at"), f"照前面的岁数算是{age}岁"


def find_impossible_mean_age(text: str, start: int, end: int) -> Iterator[tuple[int, int, str]]:
    """Yield a mean age outside the youngest and oldest of the sentence `text[start:end]`."""
    mean = MEAN_AGE.search(text, start, end)
    if mean is None:
        return
    oldest, youngest = _OLDEST.search(text, start, end), _YOUNGEST.search(text, start, end)
    if oldest and float(mean[1]) >= int(oldest[1]):
        yield *mean.span(), f"最大的才{oldest[1]}岁"
    elif youngest and float(mean[1]) <= int(youngest[1]):
        yield *mean.span(), f"最小的也有{youngest[1]}岁"


def _count_days(match: re.Match[str]) -> int:
    """Return the number of days, both ends included, or 0 if a date is invalid."""
    month, last = int(match["month"]), int(match["end"] or match["month"])
    try:
        begun = date(2023, month, int(match["day"]))
        over = date(2023 + (last < month), last, int(match["last"]))
    except ValueError:
        return 0
    return max(0, (over - begun).days + 1)


def _may_include_leap_day(match: re.Match[str]) -> bool:
    first, last = int(match["month"]), int(match["end"] or match["month"])
    return (FEBRUARY - first) % 12 < (last - first) % 12


def _number(numeral: str) -> int:
    return int(to_number(numeral) or 0)
