"""A pattern that asks for its first character before all else matches what it matched."""

from __future__ import annotations

import re

import pytest

from daibiao.proofreading.searching.first_signs import with_first_signs

_TEXT = "约30%的代表，不到三成；-5- a|b ^x\n\u3000第2页 共(3)页"


@pytest.mark.parametrize(
    ("pattern", "signs"),
    [
        (r"(?P<how>不到|约)?(?:\d+%|[一二三]成)", r"\d一三不二约"),
        (r"(?<=[的，])(?!不)代表们?", "代"),
        (r"(?:^|(?<=\n))[ \u3000]*第\d页", r"\ \u3000第"),
        (r"[—-]{1,2}\d|\(\d\)|[|^]", r"\(\-\^\|—"),
        (r"(?:共|)\s{0,2}[a-c]", r"\sa-c共"),
    ],
)
def test_the_first_characters_are_asked_for(pattern: str, signs: str) -> None:
    led = with_first_signs(pattern)
    assert led == f"(?=[{signs}])(?:{pattern})"
    found = [match.span() for match in re.finditer(pattern, _TEXT)]
    assert found
    assert found == [match.span() for match in re.finditer(led, _TEXT)]


@pytest.mark.parametrize(
    "pattern", [r"约?.表", r"[^，]成|页", "[一-鿿]表", r"页|\d*", r"\w表", r"\u3000第"]
)
def test_one_that_may_begin_with_anything_stays_as_it_is(pattern: str) -> None:
    assert with_first_signs(pattern) == pattern
