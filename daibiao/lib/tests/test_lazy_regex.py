"""A lazy pattern means what `re.compile` means, and is compiled only when it is used."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.lib.lazy_regex import MAX_SKIPPED_TEXTS, lazy_re


@pytest.mark.parametrize("pattern", [r"[\u4e00-\u9fff]+", "[一-鿿]+", r"[\u4e00-\u9fff·]"])
def test_han_range_matches_the_same_as_re_compile(pattern: str) -> None:
    text = "代表①Ａé·a1か之家"
    assert lazy_re(pattern).findall(text) == re.compile(pattern).findall(text)


def test_flags_apply() -> None:
    assert lazy_re("xx", re.IGNORECASE).fullmatch("XX")


def test_pattern_is_compiled_on_first_use() -> None:
    unbalanced = lazy_re("(")
    with pytest.raises(re.error):
        unbalanced.match("")


def is_compiled(pattern: re.Pattern[str]) -> bool:
    return "compiled" in vars(pattern)


def test_pattern_waits_for_its_key_words() -> None:
    pattern = lazy_re("(?:点击|扫码)[一-鿿]*关注")
    search = pattern.search
    for text in ("群众关注的事", "扫码反映"):
        assert search(text) is pattern.match(text) is pattern.fullmatch(text) is None
        assert pattern.findall(text) == list(pattern.finditer(text)) == []
        assert (pattern.sub("", text), pattern.split(text)) == (text, [text])
    assert not is_compiled(pattern)
    assert search("请扫码并关注")
    assert pattern.sub("", "请扫码并关注") == "请"


def test_pattern_in_constant_use_stops_waiting() -> None:
    pattern = lazy_re("关注")
    assert not any(pattern.search("代表") for _ in range(MAX_SKIPPED_TEXTS + 1))
    assert is_compiled(pattern)


@pytest.mark.parametrize(
    ("pattern", "text"),
    [
        ("人大代表?", "人大代"),
        ("人大{0,2}", "人"),
        ("人大{,2}", "人"),
        ("人{", "人{"),
        ("人(?:大|)", "人"),
        ("人(?!大)", "人"),
        ("(?<!大)人", "人"),
        ("(大)*人", "人"),
        ("[^大]", "人"),
        ("[一-鿿]", "人"),
        (r"[]|(]人", "(人"),
        (r"[\]大]", "]"),
        (r"\u4eba\x41\101\U00005927", "人AA大"),
        (r"\N{DIGIT ONE}", "1"),
        (r"(?P<a>人)(?P=a)\1", "人人人"),
        (r"(大)?(?(1)会|人)", "人"),
        (r"\(?人\|", "人|"),
        ("(?i)pdf", "PDF"),
        ("(?i:pdf)", "PDF"),
        ("(?x) 人 大", "人大"),
        ("人(?#大)", "人"),
    ],
)
def test_key_words_never_hide_a_match(pattern: str, text: str) -> None:
    assert lazy_re(pattern).fullmatch(text)


REPEATS = st.sampled_from(["", "", "?", "*", "+", "{2}", "{0,1}", "+?"])
ATOMS = st.sampled_from(["人", "大", "人大", "a", ".", r"\.", "[人a]", "[^人]", r"\w", r"\u4eba"])
PATTERNS = st.recursive(
    st.builds("{}{}".format, ATOMS, REPEATS),
    lambda inner: (
        st.builds("{}{}".format, inner, inner)
        | st.builds("{}|{}".format, inner, inner)
        | st.builds("({}{}){}".format, st.sampled_from(["", "?:", "?=", "?!"]), inner, REPEATS)
    ),
    max_leaves=6,
)


@given(PATTERNS, st.text("人大a.", max_size=5))
def test_any_pattern_finds_what_re_finds(pattern: str, text: str) -> None:
    assert lazy_re(pattern).findall(text) == re.findall(pattern, text)
