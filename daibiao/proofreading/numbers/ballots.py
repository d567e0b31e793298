"""Votes and marks that do not make as many as were cast."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.searching.when_used import when_used

_VOTED = when_used(
    r"(?:赞成|同意)票?(\d{1,4})[票张]?[，、](?:反对|不赞成|不同意)票?(\d{1,4})[票张]?[，、]弃权票?(\d{1,4})[票张]?"
)
_VOTED_SO = when_used(r"(?<!\d)(\d{1,4})票赞成[，、](\d{1,4})票反对[，、](\d{1,4})票弃权")
_APPRAISED = when_used(
    r"(?:非常|很)?(?:满意|优秀)票?(\d{1,4})[票张人份][、，]"
    r"(?:(?:基本满意|比较满意|满意|称职|良好|合格)票?(\d{1,4})[票张人份][、，和])"
    r"(?:(?:基本满意|基本称职|一般|基本合格)票?(\d{1,4})[票张人份][、，和])?"
    r"(?:不满意|不称职|较差|不合格|不了解)票?(\d{1,4})[票张人份]"
)
# 对8个项目进行了评议，满意6个，基本满意2个
_EACH_APPRAISED = when_used(
    r"(?<![不本])(?:满意|优秀)的?(?P<best>\d{1,4})(?P<unit>[个件项家条])[、，和]?(?:基本满意|良好)的?(?P<next>\d{1,4})(?P=unit)"
    r"(?:[、，和]?(?P<all>不满意|不够满意|一般|较差)的?(?P<last>\d{1,4})(?P=unit))?"
)
_HOW_MANY = when_used(
    r"(?:收回|有效)(?:测评|评议|选)?(?:票|表)?(\d{1,4})[张票份]"
    r"|(\d{1,4})[名位](?:人大|镇|选民)?(?:代表|选民|群众)(?:参加了?|参与了?|现场|当场|进行了?)[^，。；]{0,6}(?:测评|评议|投票|评价|表决)"
)
_CAME_BACK = when_used(r"(?:收回|有效)(?:选票|表决票|票)?(\d{1,4})[张票]")
_PRESENT = when_used(r"(?:到会|实到|出席会议的?)(?:人大|镇)?(?:代表)?(\d{1,3})[名人位]")
_ELSEWHERE = when_used("无效|废票|另选")
_NOT_CAST = when_used("无效|废票|弃权|未交|未投")
_NONE_SUCH = when_used("(?:没有|无)(?:弃权|废|无效)[^，。]*")
_REACH, _LEAD = 160, 8
# where they stand, what they make, and what they should
Wrong = tuple[int, int, int, str]


def ill_counted(page: Page) -> Iterator[Wrong]:
    yield from _votes(page.text)
    yield from _appraisals(page.text)
    yield from _things_appraised(page)


def _votes(text: str) -> Iterator[Wrong]:
    """赞成52票，反对3票，弃权2票, and 58 ballots came back."""
    for match in (*_VOTED.finditer(text), *_VOTED_SO.finditer(text)):
        near = text[max(0, match.start() - _REACH) : match.end() + _REACH]
        people = [next(filter(None, told)) for told in _HOW_MANY.findall(near)]
        sentence = re.split("[。\n]", text[max(0, match.start() - _REACH) : match.start()])[-1]
        back = _CAME_BACK.findall(sentence)[-1:] or _CAME_BACK.findall(near) or people
        # of several elections each has its own ballots
        near = sentence if _CAME_BACK.search(sentence) else near
        behind = re.split("[。\n]", text[match.end() : match.end() + _REACH])[0]
        total = sum(int(match[n]) for n in (1, 2, 3))
        present = _PRESENT.findall(near[: _REACH + _LEAD])
        if not back and len(present) == 1 and total > int(present[0]):
            back = present
        if len(back) == 1 and int(back[0]) != total and not _ELSEWHERE.search(near + behind):
            yield *match.span(), total, back[0]


def _appraisals(text: str) -> Iterator[Wrong]:
    """45名代表参加了测评，满意36票、基本满意7票、不满意4票."""
    for match in _APPRAISED.finditer(text):
        begin = max(text.rfind("\n", 0, match.start()) + 1, match.start() - _REACH)
        near = text[begin : match.end() + _LEAD].partition("\n")[0]
        people = [next(filter(None, told)) for told in _HOW_MANY.findall(near)]
        total = sum(int(number) for number in match.groups() if number)
        if people and str(total) not in people and not _NOT_CAST.search(_NONE_SUCH.sub("", near)):
            yield *match.span(), total, people[-1]


def _things_appraised(page: Page) -> Iterator[Wrong]:
    """More than were there; or fewer, where those that failed are told, too."""
    for match in _EACH_APPRAISED.finditer(page.text):
        begin = max(page.text.rfind(mark, 0, match.start()) for mark in "。；\n") + 1
        before = page.quantities_in(begin, match.start())
        wholes = [q for q in before if q.unit == match["unit"] and q.is_exact]
        total = sum(int(match[name] or 0) for name in ("best", "next", "last"))
        if wholes and total not in {q.value for q in wholes}:
            said = max(q.value for q in wholes)
            if total > said or (match["all"] and len(wholes) == 1):
                yield *match.span(), total, plain(said)
