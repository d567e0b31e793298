"""A long text is searched only in lines that hold what a pattern needs, and nothing is missed."""

from __future__ import annotations

import re

import pytest

from daibiao.proofreading.searching.holding import Lines, lines_of, may_hold
from daibiao.proofreading.searching.literals import LONG, needs_of
from daibiao.proofreading.searching.repeats import lines_saying_twice
from daibiao.proofreading.searching.starts import reading
from daibiao.proofreading.searching.when_used import lines_matching, when_used

_LINES = (
    "全年收到建议12件。",
    "",
    "3月召开会议",
    "😀会议会议开得好",
    "<BR>页脚",
    "答复建议9件，办结率100%",
)
_TEXT = "\n".join(_LINES * (LONG // 30))


@pytest.mark.parametrize(
    ("pattern", "flags"),
    [
        (r"\d+件", 0),
        (r"建议\d+件(?=[，。]|$)", 0),
        (r"(?:^|(?<=\n))[ ]*\d月", 0),
        (r"(?:^|[\n。])答复", 0),
        (r"会议(?=\n|$)|办结率\d+%$", 0),
        (r"</?br>|版权所有", re.IGNORECASE),
        (r"(?P<once>[\u4e00-\u9fff]{2})(?P=once)", 0),
        (r"没有这样的话", 0),
        (r"召开[^。]{0,9}开得好", 0),
        (r"召开.*?页脚", re.DOTALL),
        (r"(?<![\d\s])\d+(?![\s月])", 0),
    ],
)
def test_a_long_text_is_found_the_same_in(pattern: str, flags: int) -> None:
    assert len(_TEXT) > LONG
    found = [match.span() for match in when_used(pattern, flags).finditer(_TEXT)]
    assert found == [match.span() for match in re.finditer(pattern, _TEXT, flags)]


@pytest.mark.parametrize(
    "pattern", [r"^\d月|页脚$", r"(?<!\s)[3答]", r"[议脚](?![\s\d])", r"\d*件", "没有这样的话"]
)
def test_a_line_of_a_long_text_is_found_the_same_in(pattern: str) -> None:
    text = "\n".join(f"{line}{'又' * n}" for n in range(90) for line in _LINES)
    assert len(text) > LONG
    sought, lines = when_used(pattern), [*reversed(text.split("\n")), "不在其中的3件"]
    with reading(lines_of(text)):
        found = [[match.span() for match in sought.finditer(line)] for line in lines]
    assert found == [[match.span() for match in re.finditer(pattern, line)] for line in lines]


def test_a_line_that_lacks_one_of_two_words_is_passed_over() -> None:
    lines = Lines("\n".join(_LINES))
    assert [*lines.holding(needs_of("建议.*办结"))] == [5]
    assert [*lines.holding(needs_of("建议|会议"))] == [0, 2, 3, 5]
    assert [*lines_matching(when_used(r"会议$|^全年"), lines)] == [0, 2]
    assert may_hold(_LINES[0], needs_of("收到.*建议"))
    assert not may_hold(_LINES[0], needs_of("收到.*意见"))


def test_what_is_said_twice_in_a_row_is_seen_whatever_stands_before_it() -> None:
    assert lines_saying_twice(lines_of("\n".join(_LINES)), range(2, 5)) == {3}
    assert lines_saying_twice(lines_of("会议\n会议"), range(2, 5)) == set()
