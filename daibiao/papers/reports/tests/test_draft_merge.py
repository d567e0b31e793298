"""Two edits of one draft merge unless they change the same paragraph."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.assistant.revisions.draft_merge import (
    MergeClash,
    MergeSide,
    merge_drafts,
)
from daibiao.papers.reports.drafts.draft import Draft, Paragraph

BASE = "学习 视察 建议"


def draft(words: str) -> Draft:
    return Draft(tuple(Paragraph("body", (word,)) for word in words.split()))


@pytest.mark.parametrize(
    ("theirs", "ours", "merged"),
    [
        ("学习好 视察 建议", "学习 视察 建议多", "学习好 视察 建议多"),
        ("学习好 视察 建议", "学习 视察多 建议", "学习好 视察多 建议"),
        ("开头 学习 视察 建议", "学习 视察多 建议 结尾", "开头 学习 视察多 建议 结尾"),
        ("学习 建议", "学习 视察 建议多", "学习 建议多"),
        ("学习 视察 建议 甲", "学习 视察 建议 乙", "学习 视察 建议 甲 乙"),
        ("学习好 建议 甲", "学习好 建议 甲", "学习好 建议 甲"),
        ("建议 学习 视察", "学习好 视察 建议", "建议 学习好 视察"),
    ],
)
def test_changes_to_different_paragraphs_merge(theirs: str, ours: str, merged: str) -> None:
    for one, other in ((theirs, ours), (ours, theirs)):
        assert not merge_drafts(draft(BASE), draft(one), draft(other)).clashes
    assert merge_drafts(draft(BASE), draft(theirs), draft(ours)).settled() == draft(merged)


@pytest.mark.parametrize(
    ("theirs", "ours", "clash"),
    [
        ("学习 视察甲 建议", "学习 视察乙 建议", ("视察甲", "视察乙")),
        ("学习 建议", "学习 视察乙 建议", ("", "视察乙")),
        ("学习 甲 丙 建议", "学习 乙 丁 建议", ("甲", "乙")),
    ],
)
def test_changes_to_one_paragraph_clash(theirs: str, ours: str, clash: tuple[str, str]) -> None:
    merged = merge_drafts(draft(BASE), draft(theirs), draft(ours))
    assert merged.clashes == [MergeClash(*(draft(side).paragraphs for side in clash))]


@pytest.mark.parametrize(
    ("keep", "kept"), [(MergeSide.OURS, "乙"), (MergeSide.THEIRS, "甲"), (MergeSide.BOTH, "甲 乙")]
)
def test_a_choice_settles_only_its_paragraph(keep: MergeSide, kept: str) -> None:
    merged = merge_drafts(draft(BASE), draft("学习好 甲 建议"), draft("学习 乙 建议多"))
    assert merged.settled([keep]) == draft(f"学习好 {kept} 建议多")


DRAFTS = st.lists(st.text("甲乙丙", min_size=1, max_size=3), max_size=6).map(" ".join).map(draft)


@given(DRAFTS, DRAFTS, DRAFTS)
def test_no_new_paragraph_is_lost(base: Draft, theirs: Draft, ours: Draft) -> None:
    merged = merge_drafts(base, theirs, ours)
    kept = merged.settled([MergeSide.BOTH] * len(merged.clashes)).paragraphs
    assert {*theirs.paragraphs, *ours.paragraphs} - {*base.paragraphs} <= {*kept}
    assert merge_drafts(base, base, ours).settled() == ours
    assert merge_drafts(base, theirs, base).settled() == theirs
