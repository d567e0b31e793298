"""What a word list offers to one press are words for the text, never advice."""

from __future__ import annotations

import gc
import re

import pytest

from daibiao.proofreading.checks.wordlists import entries
from daibiao.proofreading.run import get_ready
from daibiao.proofreading.searching.when_used import when_used

LISTS = (
    "legal",
    "misused",
    "number_forms",
    "official_names",
    "pairings",
    "punctuation",
    "redundant",
    "substitutions",
    "typos",
    "unfinished",
)
ADVICE = re.compile("删去|改为|只留|移到|核对|…|^请(?!$|审阅)|^(?!不忘初心)[\u4e00-\u9fff]+、")


@pytest.mark.parametrize("name", LISTS)
def test_advice_and_choices_say_what_a_press_does(name: str) -> None:
    assert [entry.press for entry in entries(name) if ADVICE.search(entry.press)] == []


@pytest.mark.parametrize("name", LISTS)
def test_signs_are_exchanged_in_pairs(name: str) -> None:
    presses = (re.sub(r"\\g<\w+>", "", entry.press) for entry in entries(name))
    pairs = (pair for press in presses if ">" in press for pair in press.split())
    assert [pair for pair in pairs if not re.fullmatch("[^>]+>[^>]*", pair)] == []


def test_every_pattern_that_waits_for_its_text_can_be_compiled() -> None:
    """A wrong one would first show when a clerk's report happens to hold its words."""
    get_ready()
    for name in LISTS:
        entries(name)
    kind = type(when_used(""))
    waiting = [held for held in gc.get_objects() if type(held) is kind]
    assert len(waiting) > len(entries("typos"))
    for pattern in waiting:
        pattern.match("")
