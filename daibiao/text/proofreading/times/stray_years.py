"""Find years that do not fit a report: transposed digits, a decade off, or left from last year."""

from collections.abc import Iterator

from daibiao.lib.date_tokens import DAY, MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page
from daibiao.text.prose.reported_year import ReportYear

_YEAR = lazy_re(r"(?<![\d—－–~～.-])(?P<year>[12]\d{3})年(?:度)?")
_DATED = lazy_re(rf"(?<!\d)(20\d\d)年{MONTH}")
_TARGET = lazy_re(
    r"(?:到|(?<!截)至|[列纳]入|前|底前|计划|规划|目标|力争|有效期|任期|届满|《[^》]*)$"
)
_URGED = lazy_re("(?:确保|力争|务必|争取|保证|须)[在于]?$")
_TARGET_SUFFIX = lazy_re(r"前|建成|实现|目标|远景|规划|届满|到期|基本|换届")
# Wording of the year's own events rather than of local history.
_CURRENT_YEAR_CUE = lazy_re(
    r"(?:[1-9]|1[0-2])月|是[^，。]{0,9}(?:收官|开局|关键|攻坚)|上半年|下半年|年?[初末底]|，|(?:新建|完成|财政|实施|工作|全[镇乡年]|主要|[镇乡]人大|人大|主席团|共)|(?:\d{1,2}|一)[至—-]"
)
_HISTORY_CUE = lazy_re(r"(?:自|早在|始建于|建于|生于|出生|成立于|回顾|《[^》]*|比|较|与|同|以来)$")
_PLANNED = lazy_re(
    r"(?:^|\n)\s*(?:[（(]?[一二三四五六七八九十\d]{1,2}[）)、.．]|第[一二三四五六七八九十]+[期次批季][^\n\d]{0,4})$"
    r"|(?:计划|拟|定|将)于$"
)
# 做好2022年度经费预算, in the plan for 2023
_PREPARING_VERB = lazy_re("(?:做好|编制|编好|制定|安排好?|拟定)$")
_BUDGET = lazy_re("[^，。；]{0,10}(?:预算|计划|方案)(?!执行|外|收支|完成|落实|的)")
_OUTLOOK_VERB = lazy_re(r"(?:展望|迎接|迈入|踏入|站在|即将到来的)$")
_WE_SHALL = lazy_re(
    r"，(?:我们|[镇乡]人大|主席团|人大主席团)?(?:将|要|决心|争取|力争|有信心)(?:继续|再接再厉|从|以|进一步|着力|重点|努力|按照|围绕|紧紧)"
)
_NEXT_YEAR = lazy_re("(?<![及和与暨])(?:明年|来年)[^，。]{0,6}[。：\n]$")
_HALF = lazy_re(r"(?:上半年|1(?:月)?[至—-]\d月)")
_PLAN_OPENING = lazy_re(
    r"，[\u4e00-\u9fff]{0,8}(?:总体要求|工作思路|总体思路|指导思想|主要任务)是?"
)
_SUMMARY = lazy_re(r"^(?!.*(?:半年|季度|月|计划|打算|要点)).*总结")
_DONE_ON_A_DAY = lazy_re(
    rf"\d{{4}}年[1-9]月(?:{DAY})?，(?:[镇乡]人大|主席团)*(?:组织|召开|开展|听取)(?P<rest>.*)"
)
_SINCE_THEN = lazy_re(r"今年|本年|此后|以来|至今|\d{4}年")
_MIN_YEARS_APART = 8
_CONTEXT_LENGTH = 12


def find_stray_years(page: Page, report_year: ReportYear) -> Iterator[tuple[int, int, int]]:
    """Yield (start, end, correct year) for each."""
    text, work = page.text, report_year.work
    title = page.title.text if page.title else ""
    for match in _YEAR.finditer(text, page.title.end if page.title else 0):
        year = int(match["year"])
        before = text[max(0, match.start() - _CONTEXT_LENGTH) : match.start()]
        after = text[match.end() : match.end() + _CONTEXT_LENGTH]
        if year <= work and _should_be_next_year(before, after, title, report_year, year):
            yield (*match.span(), work + 1)
            continue
        if year > work + 1:
            is_stray = not _TARGET.search(before) and not _TARGET_SUFFIX.search(after[:6])
            # 确保2032年年底前建成, in a paper on 2023
            is_stray |= sorted(str(year)) == sorted(str(work)) and (
                bool(_URGED.search(before)) or before.endswith("截至")
            )
        elif year <= work - _MIN_YEARS_APART:
            is_stray = _is_misspelt(year, work) and bool(_CURRENT_YEAR_CUE.match(after))
            is_stray = is_stray and not _HISTORY_CUE.search(before)
        elif year == work - 1:
            is_preparation = _PREPARING_VERB.search(before) and _BUDGET.match(after)
            plan = report_year.is_plan and (
                _PLANNED.search(before) or _PLAN_OPENING.match(after) or is_preparation
            )
            half = _HALF.search(title) and _HALF.match(after) and not _HISTORY_CUE.search(before)
            is_stray = bool(plan or half) or _is_leftover_event(page, match.start(), report_year)
        else:
            is_stray = bool(report_year.is_plan and _PLANNED.search(before) and year == work + 1)
        if is_stray or _misquotes_title(page, match.span(), work):
            yield (*match.span(), work)


def _misquotes_title(page: Page, span: tuple[int, int], work: int) -> bool:
    """Return True for 2021年财政决算 in the first sentence under the title 2023年财政决算."""
    (start, end), text = span, page.text
    title = page.title.text if page.title else ""
    is_first = "。" not in text[:start] and not _HISTORY_CUE.search(
        text[max(0, start - _CONTEXT_LENGTH) : start]
    )
    is_far = abs(int(text[start : start + 4]) - work) > 1
    return is_first and is_far and f"{work}年{text[end : end + 2]}" in title


def _is_leftover_event(page: Page, at: int, report_year: ReportYear) -> bool:
    """Return True for a paragraph like 2021年5月20日，组织代表检查 in a report on 2022.

    The paragraph must not go on to any later time.
    """
    title = page.title.text if page.title else ""
    if report_year.is_plan or report_year.delivered or f"{report_year.work}年度" not in title:
        return False
    done = _DONE_ON_A_DAY.match(page.text, at) if page.text[at - 1] == "\n" else None
    return done is not None and not _SINCE_THEN.search(done["rest"])


def _should_be_next_year(
    before: str, after: str, title: str, report_year: ReportYear, year: int
) -> bool:
    """Return True for 展望2023年 or 2023年，我们将继续 in the report on 2023."""
    if _OUTLOOK_VERB.search(before):
        return year == report_year.work or not report_year.is_plan
    if _NEXT_YEAR.search(before) and after.startswith("，"):
        return year == report_year.work  # 四、明年工作思路。2015年，乡人大将…
    is_intention = _WE_SHALL.match(after) and _SUMMARY.search(title)
    return bool(is_intention) and year == report_year.work and not report_year.delivered


def find_transposed_years(page: Page) -> Iterator[tuple[int, int, int]]:
    """Yield 2032年财政决算 in a text that has no reported year but has dates in 2023."""
    years = [int(match["year"]) for match in _YEAR.finditer(page.text)]
    dated = [int(year) for year in _DATED.findall(page.text)]
    if page.document.is_regulation or len(years) <= 1:
        return
    evidence = dated if len(set(dated)) == 1 else years
    work = max(
        dict.fromkeys(evidence), key=lambda one: sum(abs(one - year) <= 1 for year in evidence)
    )
    for start, end, _ in find_stray_years(page, ReportYear(work)):
        typed = int(page.text[start : start + 4])
        is_alone = sum(abs(typed - year) < _MIN_YEARS_APART for year in years) == 1
        intended = [
            one for one in (work, work + 1, work - 1) if sorted(str(one)) == sorted(str(typed))
        ]
        if is_alone and intended:
            yield start, end, intended[0]


def _is_misspelt(year: int, work: int) -> bool:
    """Return whether the year is this or last year with one wrong digit or transposed digits."""
    for intended in (work, work - 1):
        typed, right = str(year), str(intended)
        if (
            sorted(typed) == sorted(right)
            or sum(a != b for a, b in zip(typed, right, strict=True)) == 1
        ):
            return True
    return False
