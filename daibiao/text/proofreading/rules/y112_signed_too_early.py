"""Rule Y112: a document is dated before the period that it reports on.

For example, the report on 2024 is signed in December 2023.
"""

import re
from collections.abc import Iterator

from daibiao.lib.date_tokens import MONTH, MONTH_OR_DAY, day_group, month_group
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_SIGNED = lazy_re(rf"^(?P<year>20\d\d)年{MONTH_OR_DAY}$")
_QUARTER = lazy_re(r"(?P<quarter>[一二三四]季度)[^。\n]{0,8}(?:简报|总结|小结|报告|情况)$")
_OPENING_QUARTER = lazy_re(r"^(?P<quarter>[一二三四]季度)(?:以来|，|里|中)")
# 2024年总结, and 2023年，在镇党委的领导下
_OPENING_YEAR = lazy_re(
    r"^(?P<year>20\d\d)年(?:以来)?，[^。\n]{0,8}在[^。\n]{2,40}(?:领导|指导|支持)下"
)

_MAX_NOTICE_MONTHS = 9  # months between a notice and its meeting
_NOTICE_TITLE = lazy_re("(?:通知|函|公告|邀请函?|预备通知)$")
_MEETING_DATE = lazy_re(
    rf"(?:定于|拟于|将于|时间[：:])(?P<year>20\d\d)年{month_group()}{day_group()}"
)
_PAST_EVENT = lazy_re(
    rf"(?<=[\n。])(?P<year>20\d\d)年{MONTH}[^。将拟计前\n]{{0,60}}(?:了|组织|召开|开展|到会|听取|举行|参加)"
)
_DUE = lazy_re(
    rf"[于在](?P<at>(?P<year>20\d\d)年{month_group()}{day_group()})[之以]?前(?=[将把向报送交完])"
)
_DATE_LINE = lazy_re(rf"^(?P<year>20\d\d)年{month_group()}{day_group()}$")


def check(page: Page) -> Iterator[Hit]:
    year = page.year
    if year and not year.is_plan:
        for line in page.lines[1:]:
            signed = _SIGNED.search(line.text)
            if signed and int(signed["year"]) < year.work:
                params = {"quote": line.text, "why": f"报告的是{year.work}年"}
                yield Hit(line.start, line.end, params)
    yield from _check_notice_date(page)
    yield from _check_past_events(page)
    yield from _check_deadlines(page)
    opening_year = (
        _OPENING_YEAR.search(page.lines[1].text) if year and len(page.lines) > 1 else None
    )
    if year and opening_year and int(opening_year["year"]) == year.work - 1 and not year.is_plan:
        start = page.lines[1].start
        params = {"quote": f"{opening_year['year']}年", "why": f"报告的是{year.work}年"}
        yield Hit.replacing(start, start + len(params["quote"]), params, f"{year.work}年")
    about = _QUARTER.search(page.title.text) if page.title else None
    opening_quarter = (
        _OPENING_QUARTER.search(page.lines[1].text) if about and len(page.lines) > 1 else None
    )
    if about and opening_quarter and opening_quarter["quarter"] != about["quarter"]:
        start = page.lines[1].start
        params = {"quote": opening_quarter["quarter"], "why": f"标题是{about['quarter']}"}
        yield Hit.replacing(
            start, start + len(opening_quarter["quarter"]), params, about["quarter"]
        )


def _check_notice_date(page: Page) -> Iterator[Hit]:
    """Check that a notice is signed before its meeting, but not long before."""
    held = _MEETING_DATE.search(page.text)
    if held is None or page.title is None or not _NOTICE_TITLE.search(page.title.text):
        return
    for line in page.lines[-3:]:
        signed = _DATE_LINE.search(line.text)
        if signed and _day(signed) > _day(held):
            params = {"quote": line.text, "why": "晚于通知里说的开会日期"}
            yield Hit(line.start, line.end, params)
        elif signed and _months(held) - _months(signed) > _MAX_NOTICE_MONTHS:
            params = {"quote": line.text, "why": "比通知里说的开会日期早了将近一年"}
            yield Hit(line.start, line.end, params)


def _check_deadlines(page: Page) -> Iterator[Hit]:
    """Check that a notice's deadlines are not before its signature date."""
    is_notice = page.title is not None and _NOTICE_TITLE.search(page.title.text)
    signed = _DATE_LINE.search(page.lines[-1].text) if is_notice else None
    if signed:
        for due in _DUE.finditer(page.text):
            if _day(due) < _day(signed):
                yield Hit(*due.span("at"), {"quote": due["at"], "why": f"早于落款的{signed[0]}"})


def _months(match: re.Match[str]) -> int:
    return int(match["year"]) * 12 + int(match["month"])


def _check_past_events(page: Page) -> Iterator[Hit]:
    """Check that no past event is in a later year than the signature."""
    signed = _DATE_LINE.search(page.lines[-1].text) if page.lines else None
    if signed is None:
        return
    done = [*_PAST_EVENT.finditer(page.text)]
    later = next((match for match in done if match["year"] > signed["year"]), None)
    last = page.lines[-1]
    if later and any(match["year"] == signed["year"] for match in done):
        params = {"quote": f"{later['year']}年", "why": f"落款是{signed['year']}年"}
        yield Hit(later.start(), later.end("year") + 1, params)
    elif later:
        params = {"quote": last.text, "why": f"文中说的是{later['year']}年的事"}
        yield Hit(last.start, last.end, params)


def _day(match: re.Match[str]) -> tuple[int, ...]:
    return tuple(int(match[part]) for part in ("year", "month", "day"))


RULE = Rule(
    code="Y112",
    kind="wrong_year",
    name="落款和期间不对",
    level=Level.WARNING,
    message="“{quote}”：{why}",
    why="照着上一期改，落款和开头最容易留下旧的。",
    authority="GB/T 9704-2012：成文日期",
    check=check,
    bad=(
        "镇人大主席团关于2024年工作情况的报告\n以上报告，请予审议。\n2023年12月20日",
        "青石镇2024年人大工作总结\n2023年，在镇党委的领导下，主席团依法履职。",
        "关于召开第五次会议的通知\n会议定于2025年1月9日召开。\n镇人大主席团\n2025年12月25日",
        "三季度工作简报\n二季度以来，各联络站共开展接待18场。",
    ),
    good=(
        "镇人大主席团关于2024年工作情况的报告\n以上报告，请予审议。\n2024年12月20日",
        "2025年工作要点\n一、召开会议。\n2024年12月20日",
        "关于召开第五次会议的通知\n会议定于2025年1月9日召开。\n镇人大主席团\n2024年12月25日",
        "三季度工作简报\n三季度以来，各联络站共开展接待18场。",
    ),
)
