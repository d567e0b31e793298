"""Compare years with the signature date: plans must not precede it, and events must be near it."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.proofreading.page import Page

_SIGNED = lazy_re(r"(?P<year>20\d\d)年\d{1,2}月(?:\d{1,2}日)?$")
_YEAR = lazy_re(r"(?<!\d)20\d\d(?=年)")
_INTENDED = lazy_re(
    r"(?<![原曾初])(?:确保|力争|争取|务必|[定拟将]于|预计|计划)[在于到]?(?P<at>(?P<year>20\d\d)年)"
)
_PAST_CUE = lazy_re("原|曾|当[时初年]|已|了|但|未能|没能|如期")
_PRESENT_CUE = lazy_re("今年|本年度|截至|目前|现将|年度")
_LAST_LINES = 3
_MIN_YEARS_APART = 3
_CONTEXT_LENGTH = 30


def find_signature_conflicts(page: Page) -> Iterator[tuple[int, int, int]]:
    """Yield (start, end, correct year) for each impossible year."""
    lines = [line for line in page.lines[1:][-_LAST_LINES:] if _SIGNED.match(line.text)]
    if not lines or page.document.is_regulation:
        return
    body, signed = page.text[: lines[-1].start], int(lines[-1].text[:4])
    years = [int(year) for year in _YEAR.findall(body)]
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
