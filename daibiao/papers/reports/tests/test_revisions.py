"""Edited text comes back word for word, with the links that can be known."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.assistant.revisions.comparison import ParagraphChange, compare, lines_of
from daibiao.papers.reports.assistant.revisions.revised_paragraphs import (
    RevisedParagraph,
    apply_revisions,
    relink,
)
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from tests.support.token_lines import read_line

LINES = (
    "一、主要工作",
    "全年组织视察【2#a.tours】次，开展调研【3#a.studies】次。代表们到【柳湾村#record.a.place@id=1】看了水厂。",
    "举办培训【14#b.sessions】场次【注#】，参训【430#b.people】人次。",
    "以上报告，请予审议。",
)
DRAFT = Draft(tuple(Paragraph("body", read_line(line)) for line in LINES))


def returned(text: str, draft: Draft = DRAFT) -> tuple[Draft, list[RevisedParagraph]]:
    revisions = relink(draft, compare(lines_of(DRAFT.text), lines_of(text), draft).changes)
    return apply_revisions(draft, revisions), revisions


def chips(draft: Draft) -> dict[str, str]:
    return {placed.chip.code: placed.chip.text for placed in draft.chips}


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("全年组织", "一年来，我们认真组织"),
        ("次。代表们", "次。\n代表们"),
        ("一、主要工作", "一、主要工作\n（一）监督"),
    ],
)
def test_reworded_and_split_text_keeps_every_link(old: str, new: str) -> None:
    draft, _ = returned(DRAFT.text.replace(old, new))
    assert draft.text == DRAFT.text.replace(old, new)
    assert chips(draft) == chips(DRAFT)


def test_a_moved_paragraph_keeps_its_links() -> None:
    first, second, third, last = lines_of(DRAFT.text)
    draft, _ = returned(f"{first}\n{third}\n{last}\n{second}")
    assert draft.paragraphs[-1] == DRAFT.paragraphs[1]


@pytest.mark.parametrize(("old", "new"), [("14", "140"), ("430", "500多"), ("2", "三"), ("2", "3")])
def test_another_number_between_the_same_words_keeps_its_link(old: str, new: str) -> None:
    draft, _ = returned(DRAFT.text.replace(old, new))
    assert chips(draft) == {
        code: new if text == old else text for code, text in chips(DRAFT).items()
    }


def test_numbers_that_traded_places_keep_the_links_of_their_places() -> None:
    draft, _ = returned(DRAFT.text.replace("视察2次，开展调研3次", "视察3次，开展调研2次"))
    assert (chips(draft)["a.tours"], chips(draft)["a.studies"]) == ("3", "2")


@pytest.mark.parametrize("new", ["上堡村", "柳湾、上堡等村"])
def test_the_link_of_a_name_is_never_put_on_other_words(new: str) -> None:
    draft, _ = returned(DRAFT.text.replace("柳湾村", new))
    assert "record.a.place@id=1" not in chips(draft)


def test_the_kind_of_a_changed_paragraph_is_read_from_its_new_words() -> None:
    run_in = Paragraph("heading2", read_line("（一）依法开展监督。全年组织视察【2#a.tours】次。"))
    draft = Draft((Paragraph("title", ("工作报告",)), run_in))
    text = "人大工作报告\n（一）依法开展监督\n全年组织视察2次。"
    changes = compare(lines_of(draft.text), lines_of(text), draft).changes
    revised = apply_revisions(draft, relink(draft, changes))
    assert [paragraph.kind for paragraph in revised.paragraphs] == ["title", "heading2", "body"]
    assert chips(revised) == {"a.tours": "2"}


def test_the_clerks_later_edits_stay_and_a_clash_is_marked() -> None:
    hers, _ = returned(DRAFT.text.replace("看了水厂", "查看了新水厂").replace("请予审议", "请审议"))
    merged, revisions = returned(
        DRAFT.text.replace("全年", "去年").replace("请予审议", "请大会审议"), hers
    )
    assert merged.paragraphs[1].text == hers.paragraphs[1].text.replace("全年", "去年")
    assert [revision.change.is_conflict for revision in revisions] == [False, True]


@given(
    st.lists(
        st.tuples(
            st.integers(0, len(DRAFT.text)), st.integers(0, 8), st.text("的了5，。\n", max_size=4)
        ),
        max_size=4,
    )
)
def test_any_edit_arrives_word_for_word_and_only_once(edits: list[tuple[int, int, str]]) -> None:
    text = DRAFT.text
    for at, cut, new in edits:
        text = text[:at] + new + text[at + cut :]
    draft, _ = returned(text)
    assert lines_of(draft.text) == lines_of(text)
    assert returned(text, draft)[1] == []


def test_user_sentence_follows_a_move_and_conflicts_with_a_deletion() -> None:
    first, second, third, last = lines_of(DRAFT.text)
    hers, _ = returned(DRAFT.text.replace("水厂。", "水厂。水很清。"))
    his = f"{first}\n{third}\n{last}\n{second}"
    moved, _ = returned(his, hers)
    assert moved.text == f"{his}水很清。"
    assert returned(his, moved)[1] == []
    _, (deleted,) = returned(f"{first}\n{third}\n{last}", hers)
    assert deleted.change.is_conflict


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("举办培训14场次，参训400多人次。", "400多"),
        ("举办培训十四场次，参训400余人次。", "400余"),
    ],
)
def test_a_true_form_of_a_number_is_no_change(text: str, said: str) -> None:
    (revision,) = relink(DRAFT, [ParagraphChange(index=2, text=text)])
    assert chips(Draft((revision.paragraph,)))["b.people"] == said
