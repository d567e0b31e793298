"""Rule Y108: a five-year plan or an outlook does not fit the year: 2025年是“十三五”收官之年."""

import re
from collections.abc import Iterator

from daibiao.lib.date_tokens import DAY, RANGE_MARK, month_group
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_PLAN = lazy_re(
    r"(?P<year>20\d\d)年度?(?:，?是|，?作为|，?正值|，?处于)(?P<between>[^。；，\d\n]{0,6}?)"
    r"(?P<at>[“\"]?(?:十(?P<plan>[一二三四五六])五|(?P<law>[六七八九])五[”\"]?普法)[”\"]?)[^。；，\n]{0,8}?"
    r"(?P<which>收官|最后一年|末年|决胜|开局|第一年|首年|起步|中期|关键|承上启下|第[二三四]年|攻坚)"
)
# 2025年是谋划“十五五”的关键之年
# “十五五”时期（2026—2030年）
_FIVE_YEARS = lazy_re(
    rf"十(?P<plan>[一二三四五六])五[”\"]?(?:规划|时期|期间)*[（(，]?(?P<at>(?P<first>20\d\d)年?{RANGE_MARK}+(?P<last>20\d\d)年)"
)
# 刚刚过去的2024年 in a paper signed in January 2026
_PAST_WHEN_SIGNED = lazy_re(
    rf"(?:刚刚过去的|即将过去的|过去的)(?P<at>(?P<gone>20\d\d)年)[\s\S]*?\n\s*(?P<signed>20\d\d)年{month_group()}{DAY}\s*\Z"
)
_LAST_SPRING_MONTH = 3
# 2023年接待210人次，与2023年相比增加20人次
_SELF_COMPARISON = lazy_re(
    r"(?P<year>20\d\d)年[^。\n]{2,60}?(?<=[与比较同])(?P<at>(?P=year)年)(?:同期|全年)?(?:相比|增|减|多|少|上升|下降|提高)"
)
# 2024年1月召开的会议部署了2023年的工作任务
_PLANNED_TOO_LATE = lazy_re(
    r"(?P<year>20\d\d)年[^。\n]{0,60}?(?:部署|安排|谋划)了?(?P<at>(?P<then>20\d\d)年)(?:全年|度)?的?(?:各项|重点)?(?:工作|任务)"
)
_PREPARATION_CUE = lazy_re("谋|编|布局|启|准备|筹|迎|展望|衔接")
_FINAL_YEAR = lazy_re("收官|最后|末年|决胜")
_OPENING_YEAR = lazy_re("开局|第一年|首年|起步")
_PLAN_YEARS = 5
_TENTH_PLAN_START = 2001
_SIXTH_LAW_CAMPAIGN_START = 2011
_REVIEW_THEN_OUTLOOK = lazy_re(
    r"(?:(?P<year>20\d\d)年[^。\d\n]{0,20}(?:已经?(?:结束|过去)|即将过去|圆满收官)|回顾(?P<past>20\d\d)年)"
    r"[^\n]{0,100}?展望(?P<at>(?P<next>20\d\d)年)"
)
# 过去的2025年，在即将到来的2025年；以上是2024年的工作，2024年我们将
_PAST_YEAR_AS_FUTURE = lazy_re(
    r"(?:过去的|走过的|告别|以上是|刚刚过去的)(?P<gone>20\d\d)年[^\n]{0,60}?"
    r"(?:(?:即将到来的|即将迎来的|迎来|迈入|新的)(?P<at>(?P=gone)年)"
    r"|(?<=[，。；])(?P<too>(?P=gone)年)，?(?:我们|镇人大|主席团|我镇)?(?:将(?!近)|要(?!求)|计划))"
)
# 上半年（1月至7月）
_PERIOD_WITH_MONTHS = lazy_re(
    rf"(?P<part>[上下]半年|[第]?[一二三四]季度)[（(](?P<at>(?P<first>\d{{1,2}})月?{RANGE_MARK}{month_group('last')})(?:份)?[）)]"
)
# 上半年工作总结 with 1月至9月
_YEAR_TO_MONTH = lazy_re(rf"(?<!\d)1月份?{RANGE_MARK}+{month_group('last')}")
_HALF_A_YEAR = 6
_MONTHS = {
    "上半年": (1, 6),
    "下半年": (7, 12),
    "一季度": (1, 3),
    "二季度": (4, 6),
    "三季度": (7, 9),
    "四季度": (10, 12),
}


def check(page: Page) -> Iterator[Hit]:
    for match in _PAST_YEAR_AS_FUTURE.finditer(page.text):
        group = "at" if match["at"] else "too"
        right = f"{int(match['gone']) + 1}年"
        params = {"quote": match[group], "why": f"这一年已经过去，应为{right}"}
        yield Hit.replacing(*match.span(group), params, right)
    for match in _PERIOD_WITH_MONTHS.finditer(page.text):
        first, last = _MONTHS[match["part"].removeprefix("第")]
        # a report may end before its period does
        if int(match["first"]) < first or int(match["last"]) > last:
            params = {"quote": match["at"], "why": f"{match['part']}是{first}月至{last}月"}
            yield Hit(*match.span("at"), params)
    yield from _check_half_year_title(page)
    yield from _check_years(page.text)
    for match in _PLAN.finditer(page.text):
        if not _PREPARATION_CUE.search(match["between"]) and (
            why := _explain_wrong_plan_year(match)
        ):
            yield Hit(*match.span("at"), {"quote": match["at"], "why": why})
    for match in _REVIEW_THEN_OUTLOOK.finditer(page.text):
        gone = match["year"] or match["past"]
        if match["next"] == gone:
            right = f"{int(gone) + 1}年"
            params = {"quote": match["at"], "why": f"这一年已经过去，应为{right}"}
            yield Hit.replacing(*match.span("at"), params, right)


def _check_half_year_title(page: Page) -> Iterator[Hit]:
    if page.title and "上半年" in page.title.text and "下半年" not in page.title.text:
        for match in _YEAR_TO_MONTH.finditer(page.text):
            if int(match["last"]) > _HALF_A_YEAR:
                yield Hit(*match.span(), {"quote": match[0], "why": "标题说的是上半年"})


def _check_years(text: str) -> Iterator[Hit]:
    for match in _FIVE_YEARS.finditer(text):
        first = _TENTH_PLAN_START + int(to_number(match["plan"]) or 0) * _PLAN_YEARS
        last = first + _PLAN_YEARS - 1
        if (int(match["first"]), int(match["last"])) != (first, last):
            params = {"quote": match["at"], "why": f"这个五年是{first}年至{last}年"}
            yield Hit.replacing(*match.span("at"), params, f"{first}—{last}年")
    for match in _SELF_COMPARISON.finditer(text):
        params = {"quote": match["at"], "why": "和自己比，应为上一年"}
        yield Hit.replacing(*match.span("at"), params, f"{int(match['year']) - 1}年")
    for match in _PLANNED_TOO_LATE.finditer(text):
        if match["then"] < match["year"]:
            params = {"quote": match["at"], "why": "这一年已经过去，不再部署"}
            yield Hit.replacing(*match.span("at"), params, f"{match['year']}年")
    for match in _PAST_WHEN_SIGNED.finditer(text):
        right = int(match["signed"]) - 1
        if int(match["month"]) <= _LAST_SPRING_MONTH and int(match["gone"]) != right:
            params = {
                "quote": match["at"],
                "why": f"落款是{match['signed']}年，过去的一年是{right}年",
            }
            yield Hit.replacing(*match.span("at"), params, f"{right}年")


def _explain_wrong_plan_year(match: re.Match[str]) -> str | None:
    year = int(match["year"])
    if match["law"]:
        first = _SIXTH_LAW_CAMPAIGN_START + (int(to_number(match["law"]) or 0) - 6) * _PLAN_YEARS
    else:
        first = _TENTH_PLAN_START + int(to_number(match["plan"]) or 0) * _PLAN_YEARS
    last = first + _PLAN_YEARS - 1
    is_other = (_FINAL_YEAR.search(match["which"]) and year != last) or (
        _OPENING_YEAR.search(match["which"]) and year != first
    )
    return f"这个五年是{first}年至{last}年" if is_other or not first <= year <= last else None


RULE = Rule(
    code="Y108",
    kind="wrong_year",
    name="规划与年份不符",
    level=Level.WARNING,
    message="“{quote}”与年份不符：{why}",
    why="五年前的稿子改了年份，忘了改规划。",
    authority="国民经济和社会发展五年规划；中央宣传部、司法部五年普法规划",
    check=check,
    bad=(
        "过去的2025年，我们收获了信任；在即将到来的2025年，我们更要脚踏实地。",
        "上半年（1月至7月），各联络站共开展主题接待24场。",
        "2025年是“十三五”规划的收官之年。",
        "2026年是“十五五”收官之年。",
        "2023年接待选民210人次，与2023年相比增加20人次。",
        "2024年1月召开会议，部署了2023年全年的工作任务。",
        "“十五五”时期（2025—2030年），全镇计划修路三十公里。",
        "刚刚过去的2024年，是不平凡的一年。\n2026年1月15日",
        "2025年的工作已经结束。展望2025年，我们信心十足。",
    ),
    good=(
        "2025年是“十四五”规划的收官之年，2026年是“十五五”开局之年。",
        "2025年是谋划“十五五”的关键之年，是“八五”普法的收官之年。",
        "回顾2025年，我们办了三件事。展望2026年，我们信心十足。",
    ),
)
