"""The outline of a pattern tells every place at which a match begins, and few others."""

from __future__ import annotations

import re

import pytest

from daibiao.proofreading.searching.holding import Lines
from daibiao.proofreading.searching.literals import LONG
from daibiao.proofreading.searching.outlining import outline_of
from daibiao.proofreading.searching.when_used import lines_with, when_used

_TEXT = "收到建议12件，办结9件。\n\n😀会议会议 a-b\u3000第３页\n12件建议，约1.5万元"


def _starts(pattern: str, *, of_whole_lines: bool = True) -> list[int]:
    outline, bits = outline_of(pattern, of_whole_lines=of_whole_lines), Lines(_TEXT).bits
    assert outline is not None
    return bits.places(outline.before(bits, bits.everywhere)).tolist()


def _real(pattern: str) -> list[int]:
    sought = re.compile(pattern, re.MULTILINE)
    return [at for at in range(len(_TEXT) + 1) if sought.match(_TEXT, at)]


@pytest.mark.parametrize(
    "pattern",
    [
        "建议|办结|😀会",
        r"\d+(?:\.\d+)?万?[件元页]",
        r"(?<=建议)\d{1,2}(?=件，)",
        r"^\d+件|页$",
        r"[^，。\n]*，约",
        r"(?:会议){2}\s[a-c]\-.\u3000",
        r"。\n+[^\W\d]?.会",
        r"[\u4e00-\u9fff]{2,3}?\d",
        r"(?<![\d.])\d+(?![\d件])",
        r"(?P<two>[\u4e00-\u9fff]{2})(?P=two)",
        "收到|建议|办结|会议|万元|件建|结9|到建|议1|没有",
        "[收到建议件办结会第页约没]",
    ],
)
def test_it_tells_where_matches_begin(pattern: str) -> None:
    assert _starts(pattern) == _real(pattern) != []


@pytest.mark.parametrize(
    "pattern",
    [
        r"(?<!建议)\d+件",
        r"[^\n]{0,7}万元",
        r"(?P<once>[会建]议)(?P=once)",
        r"(?P<a>(?<=😀)会)议(?P=a)",
        r"\b\d",
    ],
)
def test_what_it_leaves_out_only_adds_places(pattern: str) -> None:
    assert set(_starts(pattern)) >= set(_real(pattern)) != set()


def test_a_piece_of_a_line_may_end_anywhere() -> None:
    assert _starts("^办结$") == []
    assert _starts("^办结$", of_whole_lines=False) == [_TEXT.index("办结")]


@pytest.mark.parametrize("pattern", ["(?i)a", r"(会议)\1"])
def test_what_cannot_be_told_has_none(pattern: str) -> None:
    assert outline_of(pattern, of_whole_lines=True) is None


def test_a_line_with_the_words_in_another_order_is_passed_over() -> None:
    lines = Lines("\n".join(["办结建议"] * 50 + ["建议办结"]))
    assert lines_with(lines, when_used("建议.*办结")) == [50]


@pytest.mark.parametrize("begin", [(), (9,)])
def test_a_match_across_lines_is_found_in_a_long_text(begin: tuple[int, ...]) -> None:
    text, pattern = _TEXT * (LONG // 20), r"件。\s+😀|建议\s?\d"
    found = [match.span() for match in when_used(pattern).finditer(text, *begin)]
    assert found == [match.span() for match in re.compile(pattern).finditer(text, *begin)]
