"""Rule Y104: a date after the cut-off day is reported as past."""

import re
from calendar import monthrange
from collections.abc import Iterator
from datetime import date

from daibiao.lib.date_text import format_month_day
from daibiao.lib.date_tokens import MONTH_OR_DAY, RANGE_MARK, day_group, month_group, read_token
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.facts import Facts
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.prose.spans import Span

_DAY = lazy_re(
    rf"(?:(?P<year>20\d\d)年)?(?<![\d—－–~～-]){month_group()}"
    rf"(?:{day_group()}|份|[上中下]旬|[初底]|(?=[，,])|(?<=年\d月)|(?<=年\d\d月))"
)
# in a sentence that names its period a month needs no more: 9月视察校园
_MONTH = lazy_re(
    _DAY.pattern.replace("|[上中下]旬", "|[上中下]旬|(?=[\u4e00-\u9fff])(?![底初前份])")
)
_FUTURE_CUE = lazy_re(
    r"计划|拟|将(?!前|今|上|本|第|一)|预计|准备|打算|安排在|定于|公示期|起施行|起实施|之?前(?![三两半])|以前|届时|截止|去年|上年|力争|争取|[到至]$"
)
_AS_OF = lazy_re(
    f"(?:截至|截止到|到)(?:今年)?(?:{month_group()}(?:{day_group()}|[底末])|年[底末])"
    r"(?=，?[^。；，]{0,10}(?:已|共|累计))"
)
_NEXT = "下一步|下步|下一?阶段|接下来|今后"
_PLAN_HEADING = lazy_re(
    rf"^[^。；]{{0,16}}(?:打算|{_NEXT}|工作安排|工作计划|明年|季度(?:安排|计划))[^。；]{{0,12}}$"
)
# 四、下半年安排; 下半年，镇人大将组织三次视察，9月看学校
_SECOND_HALF = lazy_re(r"^[^。；，]{0,16}下半年[^。；，]{0,12}$")
_PLANS_START = lazy_re(rf"(?:^|[。；])[^，。；]{{0,4}}(?:{_NEXT})[^。；]{{0,8}}，")
_SECOND_HALF_START = lazy_re(r"(?:^|[。；])[^，。；]{0,4}下半年")
# the day of the session under the title, the day below the signature
_DATE_LINE = lazy_re(
    rf"^(?:[—－–-]{{1,2}}.*|[（(]?[^，。；]{{0,30}}?(?:20\d\d年)?{MONTH_OR_DAY}[^，。；]{{0,4}})$"
)
_PERIODS = (
    (lazy_re(f"上半年|1{RANGE_MARK}6月|二季度"), 6),
    (lazy_re(f"一季度|1{RANGE_MARK}3月"), 3),
    (lazy_re(f"三季度|1{RANGE_MARK}9月"), 9),
)


_REVIEW_TITLE = lazy_re("(?:上半年|季度|月).*(?:审查|检查|视察|调研|评议|督查|督办|审议|初审|测评)")
MONTHS = 12


def check(page: Page) -> Iterator[Hit]:
    cut_off = _find_cut_off(page)
    if cut_off is None:
        yield from _check_sentences(page)
        return
    for line in page.lines[bool(page.title) :]:
        is_half = cut_off.month <= MONTHS // 2
        if _PLAN_HEADING.match(line.text) or (is_half and _SECOND_HALF.match(line.text)):
            return
        if _DATE_LINE.match(line.text):
            continue
        ahead = _PLANS_START.search(line.text) or (is_half and _SECOND_HALF_START.search(line.text))
        until = ahead.start() if ahead else len(line.text)
        if page.facts.cut_off:
            yield from _check_as_of_dates(line, cut_off, until)
        for match in _DAY.finditer(line.text, 0, until):
            if match["year"] and int(match["year"]) - cut_off.year not in {0, 1}:
                continue  # a distant year is a typo, which other rules report
            day = read_token(match).to_date(cut_off.year)
            near = line.text[max(0, match.start() - 12) : match.start()]
            after = line.text[match.end() : match.end() + 16]
            if (
                day
                and day > cut_off
                and not _FUTURE_CUE.search(near)
                and not _FUTURE_CUE.search(after)
            ):
                start = line.start + match.start()
                params = {"quote": match[0], "cut_off": format_month_day(cut_off)}
                yield Hit(start, start + len(match[0]), params)


def _check_as_of_dates(line: Span, cut_off: date, until: int) -> Iterator[Hit]:
    """Report an "as of" date after the cut-off: 截至12月底，已答复15件."""
    for match in _AS_OF.finditer(line.text, 0, until):
        month = int(match["month"] or MONTHS)
        day = _end_of(cut_off.year, month, int(match["day"] or 0))
        if day and day > cut_off:
            params = {"quote": match[0], "cut_off": format_month_day(cut_off)}
            yield Hit(line.start + match.start(), line.start + match.end(), params)


def _check_sentences(page: Page) -> Iterator[Hit]:
    """Report dates later than the period that opens their sentence."""
    for pattern in (_OPENING_PERIOD, _UNTIL, _OPENING_REVIEW):
        for opening in pattern.finditer(page.text):
            groups = opening.groupdict()
            words = groups.get("words")
            last = next((m for w, m in _PERIODS if words and w.search(words)), 0)
            year = int(groups["year"] or date.min.year)
            cut_off = _end_of(
                year, int(groups.get("month") or last or MONTHS), int(groups.get("day") or 0)
            )
            stop = page.text.find("。", opening.end())
            for match in _MONTH.finditer(
                page.text, opening.end(), stop if stop > 0 else len(page.text)
            ):
                day = read_token(match).to_date(year)
                near = page.text[max(0, match.start() - 12) : match.start()]
                after = page.text[match.end() : match.end() + 8]
                is_ahead = _FUTURE_CUE.search(near) or _FUTURE_CUE.search(after)
                if cut_off and day and day > cut_off and not is_ahead:
                    params = {"quote": match[0], "cut_off": format_month_day(cut_off)}
                    yield Hit(*match.span(), params)


def _find_cut_off(page: Page) -> date | None:
    """Return the cut-off from the facts, the text or the title's period, or None."""
    if page.facts.cut_off:
        return page.facts.cut_off if page.facts.year else None
    title, year = page.title, page.year
    if declared := _find_declared_cut_off(page, year.work if year else date.min.year):
        return declared
    last = next((month for words, month in _PERIODS if title and words.search(title.text)), None)
    # 上半年预算执行情况的审查意见: looked into when the half-year was over
    is_review = title and _REVIEW_TITLE.search(title.text)
    if last is None or is_review or (year and year.is_plan):
        return None
    return date(year.work if year else date.min.year, last, 31 if last == _PERIODS[1][1] else 30)


_DECLARED_CUT_OFF = lazy_re(
    r"(?:统计|报告|总结|考核|数据)?(?:时间|期间|口径|范围|截止|区间)[为是：]?[^。；\n]{0,24}?(?:至|到|截至)(?:20\d\d年)?"
    f"{month_group()}(?:{day_group()}|底)"
)
# 2023年第三季度，各小组…; 截至9月30日，已完成…
_OPENING_PERIOD = lazy_re(
    rf"(?:^|[\n。])(?:(?P<year>20\d\d)年|今年)?(?P<words>上半年|第?[一二三]季度|前[两二三]个?季度|1{RANGE_MARK}[369]月)(?:以来|里|中|期间)?，"
)
_UNTIL = lazy_re(
    rf"(?:^|[\n。])(?:截至|截止|到)(?:(?P<year>20\d\d)年|今年|目前)?{month_group()}(?:{day_group()}|底|末)，"
)
_OPENING_REVIEW = lazy_re(r"(?:^|[\n。])(?:回顾|总结)(?P<year>20\d\d)年")
_DECLARED_PERIOD = lazy_re(
    rf"(?:现将|现就|下面|以上是|以上为|本报告|本总结)[^。；\n]{{0,16}}?(?P<words>上半年|[一三]季度|前三季度|1{RANGE_MARK}[369]月)[^。；\n]{{0,24}}(?:如下|汇报|报告|情况|总结|工作)"
)


def _find_declared_cut_off(page: Page, year: int) -> date | None:
    """Find cases like 本报告统计时间为1月1日至10月31日; 现将上半年工作汇报如下."""
    days = next(_DECLARED_CUT_OFF.finditer(page.text), None)
    if days:
        years = re.findall(r"(20\d\d)年", days[0])
        return _end_of(int(years[-1] if years else year), int(days["month"]), int(days["day"] or 0))
    months = next(_DECLARED_PERIOD.finditer(page.text), None)
    month = next((m for words, m in _PERIODS if months and words.search(months["words"])), None)
    return _end_of(year, month) if month else None


def _end_of(year: int, month: int, day: int = 0) -> date | None:
    """Return the date, defaulting to the month's last day, or None if it is invalid."""
    if not (1 <= month <= MONTHS and day <= monthrange(year, month)[1]):
        return None
    return date(year, month, day or monthrange(year, month)[1])


def _example(text: str) -> Page:
    return Page(text, Facts(year=2023, cut_off=date(2023, 11, 20)))


RULE = Rule(
    code="Y104",
    kind="after_cut_off",
    name="日期在截止日之后",
    level=Level.WARNING,
    message="“{quote}”在统计截止日{cut_off}之后，不能写成已经办了",
    why="去年的稿子里十二月的事，今年十一月写报告时还没有发生。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        _example("工作汇报\n截至12月底，已答复15件。"),
        _example("工作汇报\n票决项目6项，到年底已经完工5项。"),
        _example("工作汇报\n12月8日，组织代表视察。"),
        _example("工作汇报\n2023年11月21日开会1次。"),
        "2023年第三季度，第一小组7月6日视察蓄水池，第三小组11月2日座谈。",
        "截至9月30日，3月组织代表培训，10月下旬召开了评议会。",
        "某镇人大2023年上半年工作总结\n11月8日，组织代表视察。",
        "某镇人大一季度工作小结\n5月，组织代表视察。",
        "本报告统计时间为2024年1月1日至10月31日。12月5日登记意见9条。",
        "现将今年上半年人大工作汇报如下。召开会议3次；8月12日，组织代表视察。",
    ),
    good=(
        _example("工作汇报\n截至10月底，已答复15件，其余力争到年底办完。"),
        _example("工作汇报\n11月20日，组织代表视察。"),
        _example("工作汇报\n计划12月8日组织代表视察。"),
        _example("工作汇报\n五、下一步工作打算\n12月8日，组织代表视察。"),
        _example("工作汇报\n组织代表视察。\n某镇人大主席团\n2023年12月20日"),
        "工作汇报\n12月8日，组织代表视察。",
        "某镇人大2023年上半年工作总结\n6月8日，组织代表视察。到10月底全部完工。\n2023年7月2日",
        "某镇人大上半年工作总结\n（2024年7月）\n召开会议2次。下半年组织两次视察，9月看学校。",
        "某镇人大上半年工作总结\n召开会议2次。\n四、下半年安排\n一是7月下旬召开代表大会会议。",
    ),
)
