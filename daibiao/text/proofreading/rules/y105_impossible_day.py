"""Rule Y105: a date is impossible: 2月29日 in a common year, a wrong weekday or count of days."""

import re
from collections.abc import Iterator
from datetime import date

from daibiao.lib.date_tokens import (
    DAY,
    RANGE_MARK,
    WEEKDAYS,
    day_group,
    month_group,
    parse_weekday,
    read_token,
)
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.proofreading.times.years import YEAR, year_near

_DAY = lazy_re(
    rf"(?:(?P<year>(?:19|20)\d\d)年)?(?<![\d—－–~～-]){month_group()}{day_group()}"
    f"(?:[（(]?(?:星期|周)(?P<weekday>[{WEEKDAYS}天])[）)]?)?"
)
_LAST_DAY = f"(?:{month_group('other')})?{day_group('last')}"
_DAYS = rf"{month_group()}(?P<first>\d{{1,2}})[日号]?{RANGE_MARK}{_LAST_DAY}"
_SPAN = lazy_re(
    r"(?:(?:为期|历时|会期|用时)(?P<ahead>\d{1,3}|[一二两三四五六七八九十]{1,3})天[^。；\n]{0,10}?)?"
    f"{_DAYS}"
    r"(?:[^。；\n]{0,24}?(?:为期|历时|会期|用时)(?P<long>\d{1,3}|[一二两三四五六七八九十]{1,3})天)?"
)
# 公示期为7天，自5月6日至5月10日
_NOTICE_PERIOD = lazy_re(
    r"(?:公示|公告|报名|征求意见)(?:期限?|时间)(?:为|是|共)?(?P<ahead>\d{1,2}|[一二两三四五六七八九十]{1,2})天[^。；\n]{0,8}?"
    f"{_DAYS}"
)
# 逢周三接待选民，具体为2025年5月14日、21日和29日
_EACH_WEEK = lazy_re(
    rf"(?:逢|每)(?:周|星期)(?P<weekday>[{WEEKDAYS}天])(?![、和及至到—])[^。；\n]{{0,24}}?(?P<year>20\d\d)年{month_group()}"
    f"(?P<days>{DAY}(?:[、和及]{DAY})+)"
)


def check(page: Page) -> Iterator[Hit]:
    year = page.year
    dates = list(_DAY.finditer(page.text))
    nearest_year = year.work if year else None
    for match in dates:
        nearest_year = int(match["year"]) if match["year"] else nearest_year
        line = page.text.rfind("\n", 0, match.start()) + 1
        has_year = bool(match["year"] or re.search(YEAR, page.text[line : match.start()]))
        if has_year:
            nearest_year = year_near(page, match.end("month")) or nearest_year
        why = _explain_wrong_date(nearest_year, match, has_year=has_year) if nearest_year else None
        if why:
            yield Hit(*match.span(), {"quote": match[0], "why": why})
    yield from _check_weekly_dates(page.text)
    for match in (*_SPAN.finditer(page.text), *_NOTICE_PERIOD.finditer(page.text)):
        why = _explain_wrong_duration(match)
        if why:
            yield Hit(*match.span(), {"quote": match[0], "why": why})


def _check_weekly_dates(text: str) -> Iterator[Hit]:
    for match in _EACH_WEEK.finditer(text):
        weekday = parse_weekday(match["weekday"])
        for day_match in re.finditer(day_group(), match["days"]):
            try:
                day = date(int(match["year"]), int(match["month"]), int(day_match[1]))
            except ValueError:
                continue  # invalid dates are not this check's concern
            if day.weekday() != weekday:
                start = match.start("days") + day_match.start()
                params = {"quote": day_match[0], "why": f"这一天是星期{WEEKDAYS[day.weekday()]}"}
                yield Hit(start, start + len(day_match[0]), params)


def _explain_wrong_date(year: int, match: re.Match[str], *, has_year: bool) -> str | None:
    day = read_token(match)._replace(year=year).to_date()
    if day is None:
        # 2月30日 is wrong in any year, and Y101 reports it.
        return f"{year}年2月没有29日" if (match["month"], match["day"]) == ("2", "29") else None
    weekday = (match["weekday"] or "").replace("天", "日")
    right = WEEKDAYS[day.weekday()]
    return f"这一天是星期{right}" if has_year and weekday and weekday != right else None


def _explain_wrong_duration(match: re.Match[str]) -> str | None:
    try:
        first = date(2024, int(match["month"]), int(match["first"]))
        last = date(2024, int(match["other"] or match["month"]), int(match["last"]))
    except ValueError:
        return None
    if last < first:
        return None if match["other"] else "后一天比前一天还早"
    groups = match.groupdict()
    length = to_number(groups.get("long") or groups["ahead"] or "")
    days = (last - first).days
    # the day of arriving may not count
    return f"前后是{days + 1}天" if length and length not in {days, days + 1} else None


RULE = Rule(
    code="Y105",
    kind="wrong_year",
    name="没有这一天",
    level=Level.WARNING,
    message="“{quote}”：{why}",
    why="日期不存在，或者和星期、天数对不上，事情就像没有发生过。",
    authority="公历；GB/T 7408—2005",
    check=check,
    bad=(
        "逢周三接待选民，具体为2025年5月14日、21日和29日。",
        "2023年2月29日，主席团走访了农资供应点。",
        "定于2024年3月6日（星期五）召开会议。",
        "2025年春耕现场会定于3月5日（星期四）召开。",
        "3月1日至5日，组织代表外出学习，为期3天。",
        "3月15日至12日组织视察。",
        "培训班为期3天，自5月8日至5月12日举行。",
        "公示期为7天，自5月6日至5月10日。",
    ),
    good=(
        "2024年2月29日，主席团走访了农资供应点。",
        "定于2024年3月6日（星期三）召开会议。",
        "3月1日至5日，组织代表外出学习，为期5天。",
        "12月28日至1月3日放假。",
    ),
)
