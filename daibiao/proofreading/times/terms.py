"""Check that a short document keeps to one congress term and one presidium meeting."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.proofreading.page import Page

_NUMBER = r"[一二三四五六七八九十]{1,3}|\d{1,2}"
_TERM = lazy_re(
    rf"(?P<at>第(?P<term>{_NUMBER})届)(?=[镇乡]?(?:人民代表大会|人大(?!常)|代表任期|任期))"
)
_OTHER_LEVEL = lazy_re("(?:[县市区省州旗盟]|全国|政协)[^镇乡，。]{0,2}$")
_CAREER = lazy_re(
    r"曾|历[任届]|连[任续]|先后|以来|[从自][^，]{0,8}届|届[^，]{0,12}[至到起]|届[、和]|[上前]一?届|\d{4}年|当年|那"
)
# the term before or the next one is named often; these words say that the same is meant
_CURRENT_TERM_CUE = lazy_re(
    "(?:本次[^，。]{0,4}(?:产生|选出)的|新当选的|补选的代表将出席|至此，)本?[镇乡]?$"
)
_MEETING = lazy_re(
    rf"主席团[^，。\n]{{0,6}}?第(?P<n>{_NUMBER})次会议(?:纪要|简[讯报]|记录|议[题程]|召开)?$"
)
_THIS_MEETING = lazy_re(
    rf"(?:日[^。]{{0,24}}召开(?:了|主席团)*|本次（)(?P<at>第(?P<n>{_NUMBER})次)(?:）|会议)"
)
_MAX_TEXT_LENGTH = 1500
_CONTEXT_LENGTH = 16
_CAREER_CONTEXT_LENGTH = 60


def find_wrong_terms(text: str) -> Iterator[tuple[int, int]]:
    """Yield 第十六届 after 第十九届 when nothing refers to earlier times."""
    mentions = [] if len(text) > _MAX_TEXT_LENGTH else [*_TERM.finditer(text)]
    town_mentions = [
        match for match in mentions if not _OTHER_LEVEL.search(_before(match, _CONTEXT_LENGTH))
    ]
    terms = [int(to_number(match["term"]) or 0) for match in town_mentions]
    if len(set(terms)) != len(("its own", "another")) or _is_career_history(town_mentions[0]):
        return
    for match, term in zip(town_mentions, terms, strict=True):
        is_far = abs(term - terms[0]) > 1 and not _is_career_history(match)
        if is_far or (
            term != terms[0] and _CURRENT_TERM_CUE.search(_before(match, _CONTEXT_LENGTH))
        ):
            yield match.span("at")


def find_wrong_meeting(page: Page) -> Iterator[tuple[int, int]]:
    """Yield 召开第十二次会议 under the title 主席团第十一次会议纪要."""
    titled = _MEETING.search(page.title.text) if page.title else None
    in_body = _THIS_MEETING.search(page.text, page.title.end) if page.title and titled else None
    if titled and in_body and to_number(in_body["n"]) != to_number(titled["n"]):
        is_the_next = re.search(
            "[将拟定]于|决定|下次", _before(in_body, _CONTEXT_LENGTH) + in_body[0]
        )
        yield from () if is_the_next else (in_body.span("at"),)


def _before(match: re.Match[str], reach: int) -> str:
    return re.split("[。\n]", match.string[max(0, match.start() - reach) : match.start()])[-1]


def _is_career_history(match: re.Match[str]) -> bool:
    after = re.split("[。，\n]", match.string[match.start() : match.end() + _CONTEXT_LENGTH])[0]
    return bool(_CAREER.search(_before(match, _CAREER_CONTEXT_LENGTH) + after))
