"""Two edits of one text merge alike in a form, in a draft and in the minutes."""

import pytest

from daibiao.papers.meetings.minutes import merge_edits
from daibiao.papers.reports.assistant.revisions.draft_merge import merge_drafts
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.web.form_safety.merging import merge_text
from daibiao.web.form_safety.versions import digest
from tests.support.token_lines import tokens_of

BASE = ["学习", "视察", "建议"]


def in_a_form(theirs: list[str], ours: list[str]) -> list[str] | None:
    passages = merge_text([*map(digest, BASE)], "\n".join(ours), "\n".join(theirs))
    if any(passage.mine != passage.theirs for passage in passages):
        return None
    return [line for passage in passages for line in passage.mine]


def in_a_draft(theirs: list[str], ours: list[str]) -> list[str] | None:
    drafts = (
        Draft(tuple(Paragraph("body", (line,)) for line in lines)) for lines in (BASE, theirs, ours)
    )
    merged = merge_drafts(*drafts)
    return None if merged.clashes else [tokens_of(one) for one in merged.settled().paragraphs]


def in_the_minutes(theirs: list[str], ours: list[str]) -> list[str] | None:
    merged = merge_edits("\n".join(BASE), "\n".join(ours), "\n".join(theirs))
    return None if merged.lapsed else merged.text.splitlines()


@pytest.mark.parametrize(
    ("theirs", "ours", "merged"),
    [
        ("学习好 视察 建议", "学习 视察 建议多", "学习好 视察 建议多"),
        ("学习好 视察 建议", "学习 视察多 建议", "学习好 视察多 建议"),
        ("学习 建议", "学习 视察 建议多", "学习 建议多"),
        ("开头 学习 视察 建议", "学习 视察 建议 结尾", "开头 学习 视察 建议 结尾"),
        ("学习 视察 建议 甲", "学习 视察 建议 乙", "学习 视察 建议 甲 乙"),
        ("学习 视察 建议 甲", "学习 视察 建议 甲", "学习 视察 建议 甲"),
        ("学习 调研 建议", "学习 调研 建议", "学习 调研 建议"),
        ("学习 调研 建议", "学习 检查 建议", None),
        ("学习 建议", "学习 检查 建议", None),
    ],
)
def test_every_merge_gives_the_same_text_or_a_conflict(
    theirs: str, ours: str, merged: str | None
) -> None:
    for merge in (in_a_form, in_a_draft, in_the_minutes):
        assert merge(theirs.split(), ours.split()) == (merged.split() if merged else None)
