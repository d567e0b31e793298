"""What is looked up for all places at once is what would be found one by one."""

from __future__ import annotations

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.proofreading.searching.pairs import Pairs
from daibiao.proofreading.searching.phrases import Phrases
from daibiao.proofreading.searching.tables import Table, keys_of


def test_a_table_knows_its_own_words_and_no_others() -> None:
    words = [chr(0x4E00 + n // 300) + chr(0x4E00 + n % 300) for n in range(60_000)]
    values = np.arange(1, 30_001, dtype=np.int32)
    table = Table(keys_of(words[::2]), values)
    assert table[keys_of(words[::2])].tolist() == values.tolist()
    assert not table[keys_of(words[1::2])].any()


def test_a_value_that_does_not_fit_is_refused() -> None:
    with pytest.raises(OverflowError):
        Table(keys_of(["代表"]), np.array([2**19], np.int32))


@given(st.text("代表😀\n", max_size=20))
def test_each_character_and_each_pair_knows_its_places(text: str) -> None:
    pairs = Pairs(text)
    held = {text[at : at + size] for at in range(len(text)) for size in (1, 2)}
    assert pairs.rows.keys() == held
    for told in (*held, "没有"):
        assert pairs.places_with(told) == [n for n in range(len(text)) if text.startswith(told, n)]


@given(
    st.text("甲乙丙", max_size=14), st.sets(st.text("甲乙丙", min_size=4, max_size=7), min_size=1)
)
def test_every_phrase_with_one_other_character_is_found(text: str, phrases: set[str]) -> None:
    near = {
        (at, phrase)
        for phrase in phrases
        for at in range(len(text) - len(phrase) + 1)
        if sum(one != other for one, other in zip(text[at:], phrase, strict=False)) == 1
    }
    assert {*Phrases(sorted(phrases)).but_for_one(text)} == near
