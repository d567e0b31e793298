"""Edits are made at once, and a place in the new text is found again in the old one."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.uploads.renewing.edits import TextEdit, apply_edits


def test_a_blank_is_filled_and_its_place_is_remembered() -> None:
    edited = apply_edits(
        "建成XX个代表之家。", [TextEdit(start=2, end=5, text="12个", figure="homes.built")]
    )
    assert edited.text == "建成12个代表之家。"
    assert edited.back(2, 5) == (2, 5)


def test_position_after_a_longer_replacement_maps_to_the_original() -> None:
    edited = apply_edits("XX镇共X人。", [TextEdit(start=0, end=3, text="石磨川镇")])
    start = edited.text.index("共")
    assert edited.back(start, start + 1) == (3, 4)


def test_empty_replacement_removes_the_text() -> None:
    assert apply_edits("人大##x##代表", [TextEdit(start=2, end=7, text="")]).text == "人大代表"


def test_of_two_overlapping_edits_the_first_is_made() -> None:
    edits = [TextEdit(start=1, end=3, text="乙"), TextEdit(start=2, end=4, text="丙")]
    assert apply_edits("甲甲甲甲甲", edits).text == "甲乙甲甲"


def test_no_edit_changes_nothing() -> None:
    edited = apply_edits("原文", [])
    assert edited.text == "原文"
    assert edited.back(0, 2) == (0, 2)


@pytest.mark.slow
@given(st.text(min_size=1, max_size=40), st.data())
def test_every_place_comes_back_inside_the_old_text(text: str, data: st.DataObject) -> None:
    start = data.draw(st.integers(0, len(text)))
    end = data.draw(st.integers(start, len(text)))
    edited = apply_edits(text, [TextEdit(start=start, end=end, text="新字")])
    for place in range(len(edited.text)):
        old = edited.back(place, place + 1)
        assert 0 <= old[0] <= old[1] <= len(text)
