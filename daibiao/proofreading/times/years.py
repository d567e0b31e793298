"""The year a report is about, from its title and its first lines."""

from __future__ import annotations

import re
from dataclasses import dataclass

from daibiao.proofreading.page import Page
from daibiao.proofreading.searching.when_used import when_used

YEAR = r"(?<![\d—－–~～-])(?P<year>(?:19|20)\d\d)年"
_ABOUT = when_used(
    rf"{YEAR}度?(?:[\u4e00-\u9fff]{{0,6}}(?:工作)?(?:报告|总结|汇报|回顾|述职|小结|简报|情况"
    rf"|要点|计划|打算|安排))"
)
# 报告2023年的工作和2024年的安排
_BOTH = when_used(
    rf"{YEAR}度?的?(?:主要)?工作(?:情况)?(?:[和及与、]|，并(?:对|提出))(?P<next>20\d\d)年度?的?(?:工作)?(?:安排|打算|计划|任务|提出)"
)
DELIVERED = when_used(r"^[—－–-]{1,2}\s*(?P<year>(?:19|20)\d\d)年(?P<month>\d{1,2})月")
_A_SECTION = when_used("[二三四五六七八九十]、")
_SCHEME = when_used(rf"{YEAR}度?[\u4e00-\u9fff]{{2,14}}方案$")
_YEARLY = when_used("(?:常委会|主席团|政府|人大)工作报告")
_HEAD_LINES, _SPRING = 6, 4


@dataclass(frozen=True)
class ReportYear:
    """`work` is the year reported on, `delivered` the year of the session that hears it."""

    work: int
    delivered: int | None = None
    is_plan: bool = False


def report_year(page: Page) -> ReportYear | None:
    if page.facts.year:
        return ReportYear(page.facts.year)
    head = page.lines[:_HEAD_LINES]
    dates = [m for line in head if (m := DELIVERED.search(line.text))]
    delivered = int(dates[0]["year"]) if dates else None
    for line in head:
        both = _BOTH.search(line.text)
        if both and int(both["next"]) == int(both["year"]) + 1:
            return ReportYear(int(both["year"]), delivered)
        about = _ABOUT.search(line.text)
        if about:
            is_plan = bool(re.search(r"计划|打算|要点|安排|预案|方案", about[0]))
            if is_plan and _A_SECTION.match(line.text):
                continue  # 四、2024年工作打算 is one part of an account
            return ReportYear(int(about["year"]), delivered, is_plan)
    scheme = _SCHEME.search(page.title.text) if page.title else None
    if scheme:
        return ReportYear(int(scheme["year"]), delivered, is_plan=True)
    # a yearly report that is heard in spring tells of the year before
    is_yearly = page.title and _YEARLY.search(page.title.text)
    if delivered and is_yearly and int(dates[0]["month"]) <= _SPRING:
        return ReportYear(delivered - 1, delivered)
    return None


def year_near(page: Page, at: int) -> int | None:
    """The last year told before `at` in its line, or else the year of the report."""
    begin = page.text.rfind("\n", 0, at) + 1
    told = re.findall(YEAR, page.text[begin:at])
    if told:
        return int(told[-1])
    year = report_year(page)
    return year.work if year else None
