"""Find past years in a document's plans.

Plans are the text under a plan heading, the whole of a planning document, and sentences with 将.
"""

import re
from collections.abc import Iterator

from daibiao.lib.date_tokens import MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.times.years import YEAR, is_a_heading
from daibiao.text.prose.outline import is_plan
from daibiao.text.prose.reported_year import ReportYear
from daibiao.text.prose.spans import Span

_YEAR = lazy_re(YEAR)
# the year is when something will be done, not what it is done about
_DATE_PREFIX = lazy_re(
    r"(?:^|[。；！：\n、）])\s*$|(?:确保|力争|争取|务必|现对|征集|谋划|编制|[在于到])$"
)
_DATE_SUFFIX = lazy_re(
    rf"度?(?:[，,是]|[上下]半年[，的]|[第一二三四]{{1,2}}季度|{MONTH}底?前|年?底前|至20\d\d年|民生实事候选)"
)
_PAST_CUE = lazy_re("[已曾了被获]|以来|原[定计]|遗留|结转|未能?[办完]|决算|回头看|比")
# 将 as "will", not as the object marker in 将代表编入小组
_WILL = lazy_re(
    r"(?:[上下]半年)?[，,][^，。；\d]{0,8}?"
    r"(?:将(?![近其该此]|[^，。；]{1,16}(?:[编纳列并][入为]|[作分改定]为|[分建改]成|交[给由办]))|打算|拟)"
)
_PART_OF_A_YEAR = lazy_re(r"半年|季度|\d月|[前头][三九十]")
_WHOLE_YEAR_CUE = lazy_re("一年来|全年|过去的?一年|新的一年|年度")
_COMING = lazy_re(rf"即将到来的(?P<at>{YEAR})")
_CONTEXT_LENGTH = 8


def find_past_years_in_plans(page: Page, report_year: ReportYear) -> Iterator[tuple[int, int, int]]:
    """Yield (start, end, correct year) for each."""
    heading = next((line for line in page.lines[1:] if _is_plan_heading(line)), None)
    plans_start = 0 if report_year.is_plan else heading.start if heading else len(page.text)
    is_over = _covers_whole_year(page, report_year, plans_start)
    heading_year = _YEAR.search(heading.text) if heading else None
    correct = report_year.work + is_over
    for match in _YEAR.finditer(page.text, page.title.end if page.title else 0):
        year, will = int(match["year"]), _WILL.match(page.text, match.end())
        if heading and heading_year and match.start() == heading.start + heading_year.start():
            is_wrong = is_over and year == report_year.work
        elif will and _has_date_prefix(page.text, match):
            # If the heading has the same year, it is reported there.
            is_wrong = year < correct and not (
                heading_year and heading_year["year"] == match["year"]
            )
        else:
            is_inside = match.start() >= plans_start and _dates_planned_action(page.text, match)
            is_wrong = is_inside and year < report_year.work
        if is_wrong:
            yield *match.span(), correct


def find_ending_year_as_coming(page: Page) -> Iterator[tuple[int, int, int]]:
    """Find cases like 2021年只剩下一个月了。即将到来的2021年…."""
    for match in _COMING.finditer(page.text):
        if re.search(f"{match['at']}(?:只剩|即将过去|就要过去|已)", page.text[: match.start()]):
            yield *match.span("at"), int(match["year"]) + 1


def _is_plan_heading(line: Span) -> bool:
    return is_a_heading(line.text) and is_plan(line.text)


def _covers_whole_year(page: Page, report_year: ReportYear, plans_start: int) -> bool:
    """Return whether the whole year is reported on; some titles give the session's year instead."""
    title, account = page.title.text if page.title else "", page.text[:plans_start]
    if (
        report_year.is_plan
        or report_year.delivered == report_year.work
        or _PART_OF_A_YEAR.search(title)
    ):
        return False
    before = (report_year.work - 1 == int(match["year"]) for match in _YEAR.finditer(account))
    is_whole = re.search(rf"{report_year.work}年度?[^，。\n]{{0,10}}(?:总结|情况|汇报)", title)
    is_covered = (_WHOLE_YEAR_CUE.search(account) and not any(before)) or is_whole
    return bool(is_covered) and "下半年" not in page.text[plans_start:]


def _has_date_prefix(text: str, match: re.Match[str]) -> bool:
    return bool(_DATE_PREFIX.search(text[max(0, match.start() - _CONTEXT_LENGTH) : match.start()]))


def _dates_planned_action(text: str, match: re.Match[str]) -> bool:
    rest = re.split("[。；\n]", text[match.end() : match.end() + 10 * _CONTEXT_LENGTH])[0]
    is_past = _PAST_CUE.search(rest) or text.endswith(("已于", "已在", "曾于"), 0, match.start())
    return (
        _has_date_prefix(text, match)
        and bool(_DATE_SUFFIX.match(text, match.end()))
        and not is_past
    )
