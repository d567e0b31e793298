"""Find years that disagree with the tense of the text or with its signature date.

In 2024年，我分管联络……2015年，我将重点做好两件事 the plan is left from an old draft, or a digit is
wrong.
"""

from collections.abc import Iterator

from daibiao.lib.date_tokens import MONTH_OR_DAY
from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.page import Page

_YEAR = lazy_re(r"(?<![\d~～.-])(?<![^—\n]—)(?P<year>20\d\d)年")
_OPENING_YEAR = r"(?:^|(?<=[。；！\n ：\u3000]))(?P<at>(?P<year>20\d\d)年)度?"
# 将 as "will", not as the object marker in 将老屋改成联络站
_WE_SHALL = lazy_re(
    rf"{_OPENING_YEAR}，?(?:我们?|本[镇乡村组站]|[镇乡]?人大(?:主席团)?|主席团|常委会|联络站|小组)?"
    r"(?:将|要|打算|计划|准备)(?:继续|重点|着力|进一步|做好|抓好|办好|努力|围绕|主动|认真|坚持|再接再厉)"
)
_TERM_YEAR = lazy_re(
    rf"{_OPENING_YEAR}是(?:新一届|换届之年|换届年|本届[^，。；\n]{{0,8}}(?:开局|第一|最后))[^。\n]{{0,24}}"
)
_TO_DO = lazy_re(
    r"(?:做好|抓好|完成|谋划)(?P<at>(?P<year>20\d\d)年)度?的?(?:各项|全年)?(?:工作|目标|任务)"
)
_NO_PAST = lazy_re(r"\d{4}年|[到至]|前|《[^》]*$|(?:规划|目标|力争)")
_DISTANT_YEARS = 8
_DECADE = 10

_SIGNED = lazy_re(rf"(?P<year>20\d\d)年{MONTH_OR_DAY}$")
_DATED_YEAR = lazy_re(r"(?<!\d)20\d\d(?=年)")
_INTENDED = lazy_re(
    r"(?<![原曾初])(?:确保|力争|争取|务必|[定拟将]于|预计|计划)[在于到]?(?P<at>(?P<year>20\d\d)年)"
)
_PAST_CUE = lazy_re("原|曾|当[时初年]|已|了|但|未能|没能|如期")
_PRESENT_CUE = lazy_re("今年|本年度|截至|目前|现将|年度")
_LAST_LINES = 3
_MIN_YEARS_APART = 3
_CONTEXT_LENGTH = 30


def find_past_years_as_future(page: Page) -> Iterator[tuple[int, int, int]]:
    """Yield (start, end, correct year) for each."""
    found = [(match, False) for match in _WE_SHALL.finditer(page.text)]
    found += [
        (match, True) for pattern in (_TERM_YEAR, _TO_DO) for match in pattern.finditer(page.text)
    ]
    for match, may_be_past in found:
        year, start = int(match["year"]), match.start("at")
        now = _infer_current_year(page, start)
        if now is None or _is_quoted(page.text, start):
            continue
        # Wording that can describe any year is reported only for a mistyped digit.
        is_typo = _one_digit_off(year, now + 1) and abs(now - year) >= _DISTANT_YEARS
        if (
            may_be_past
            and now - year == _DECADE
            and not page.text.startswith("是", match.end("at"))
        ):
            yield *match.span("at"), now
        elif is_typo or (not may_be_past and not now <= year <= now + _DISTANT_YEARS):
            yield *match.span("at"), now + 1


def _infer_current_year(page: Page, excluded: int) -> int | None:
    """Return the latest year that comes first or recurs, ignoring targets; None if there is
    none.
    """
    years = [
        int(match["year"])
        for match in _YEAR.finditer(page.text)
        if match.start() != excluded
        and not _NO_PAST.search(page.text[max(0, match.start() - 4) : match.start()])
    ]
    return max((year for year in years if years.count(year) > 1 or year == years[0]), default=None)


def _is_quoted(text: str, at: int) -> bool:
    begin = text.rfind("\n", 0, at) + 1
    return text.count("“", begin, at) > text.count("”", begin, at)


def _one_digit_off(year: int, meant: int) -> bool:
    return sum(a != b for a, b in zip(str(year), str(meant), strict=True)) == 1


def find_signature_conflicts(page: Page) -> Iterator[tuple[int, int, int]]:
    """Yield (start, end, correct year) for each impossible year."""
    lines = [line for line in page.lines[1:][-_LAST_LINES:] if _SIGNED.match(line.text)]
    if not lines or page.document.is_regulation:
        return
    body, signed = page.text[: lines[-1].start], int(lines[-1].text[:4])
    years = [int(year) for year in _DATED_YEAR.findall(body)]
    if years and signed - max(years) >= _MIN_YEARS_APART and _is_typo(signed, max(years), body):
        yield lines[-1].start, lines[-1].start + len("2024年"), max(years)
        return
    for match in _INTENDED.finditer(body):
        begin = max(body.rfind(mark, 0, match.start()) for mark in "。\n") + 1
        sentence = body[begin : match.end() + _CONTEXT_LENGTH].split("。")[0]
        if int(match["year"]) < signed and signed in years and not _PAST_CUE.search(sentence):
            yield *match.span("at"), signed


def _is_typo(signed: int, last: int, body: str) -> bool:
    """Return whether the digits are transposed, or the title gives the other year as current."""
    is_titled = f"{last}年" in body.partition("\n")[0] and bool(_PRESENT_CUE.search(body))
    return is_titled or sorted(str(signed)) == sorted(str(last))
