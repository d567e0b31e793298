import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.drafts.draft import (
    KINDS,
    Chip,
    CutsAChip,
    Draft,
    Paragraph,
    Piece,
    chip,
    merge_text,
)
from daibiao.papers.reports.drafts.signed_text import as_stored, from_stored
from daibiao.papers.reports.drafts.typed_text import NoDraft, as_lines, from_lines, from_page
from tests.support.editor_json import sent_draft, sent_lines
from tests.support.token_lines import read_line

TRAINING = Chip("training.sessions", "14")
WORDS = st.text(
    st.characters(
        exclude_categories=("Cs", "Cc", "Zl", "Zp"), exclude_characters="\ufeff\u200b【】#"
    ),
    max_size=12,
).filter(lambda text: text not in {"\ufffe", "\uffff"} and "\ufffe" not in text)
CHIPS = st.builds(
    Chip,
    st.sampled_from(["training.sessions", "funds.spent", "homes.names"]),
    st.sampled_from(["14", "2.5", "东坡村、上河村", "0"]),
    st.sampled_from(["", "万", "亿"]),
)
PIECES = st.lists(WORDS | CHIPS, min_size=1, max_size=6).map(merge_text)
PARAGRAPHS = st.builds(Paragraph, st.sampled_from(sorted(KINDS)), PIECES)
DRAFTS = st.lists(PARAGRAPHS, max_size=5).map(lambda made: Draft(tuple(made)))


def body(*pieces: str | Chip) -> Draft:
    return Draft((Paragraph("body", pieces),))


def chips(draft: Draft) -> list[Chip]:
    return [placed.chip for placed in draft.chips]


@given(DRAFTS)
def test_draft_round_trips_through_storage(draft: Draft) -> None:
    assert from_stored(json.loads(json.dumps(as_stored(draft)))) == draft


@given(DRAFTS)
def test_draft_round_trips_through_the_editor(draft: Draft) -> None:
    """But for blanks at the ends of a line and lines without a word."""
    once = from_page(sent_draft(draft)).draft
    again = from_page(sent_draft(once)).draft
    assert again == once
    assert chips(once) == chips(draft)
    assert from_lines(as_lines(once).replace("\n", "\r\n"), once) == once


@given(DRAFTS, st.data())
def test_no_change_of_the_words_breaks_a_chip(draft: Draft, data: st.DataObject) -> None:
    length = len(draft.text)
    start = data.draw(st.integers(0, length))
    end = data.draw(st.integers(start, length))
    if not draft.paragraphs:
        return
    try:
        changed = draft.changed(start, end, ("新的字",))
    except CutsAChip:
        return
    outside = [p.chip for p in draft.chips if p.end <= start or p.start >= end]
    assert chips(changed) == outside
    assert changed.text == draft.text[:start] + "新的字" + draft.text[end:]


def test_words_beside_a_chip_are_replaced_and_the_chip_stays() -> None:
    draft = body("组织培训", TRAINING, "场，再接再励")
    assert draft.changed(9, 12, ("再接再厉",)).text == "组织培训14场，再再接再厉"
    assert chips(draft.changed(0, 4, ())) == [TRAINING]


@pytest.mark.parametrize(("start", "end"), [(5, 6), (4, 5), (0, 5), (5, 8)])
def test_a_chip_is_never_cut(start: int, end: int) -> None:
    with pytest.raises(CutsAChip):
        body("组织培训", TRAINING, "场次").changed(start, end, ("x",))


def test_a_change_over_two_paragraphs_is_refused() -> None:
    draft = Draft((Paragraph("body", ("一",)), Paragraph("body", ("二",))))
    with pytest.raises(CutsAChip):
        draft.changed(0, 3, ("三",))


def test_a_paragraph_that_becomes_empty_goes() -> None:
    draft = Draft((Paragraph("body", ("一二",)), Paragraph("body", ("三",))))
    assert draft.changed(0, 2, ()).text == "三"


@pytest.mark.parametrize(
    "words", ["甲【一】#村、乙 村", "1#2#换热站", "A\\B\\", "【7#homes.built】"]
)
def test_a_chip_keeps_any_signs_through_the_text_box(words: str) -> None:
    named = chip("homes.names", words)
    assert named.text == words
    known = Draft((Paragraph("body", ("到", named, "看")),))
    assert from_lines(f"又{as_lines(known)}", known).paragraphs[0].pieces == ("又到", named, "看")


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("全年培训14场。/（图片）/合计||3", "全年培训N场。/P/合计|J|3"),
        ("（图片）/合计||3/培训14场。", "P/合计|J|3/培训N场。"),
        ("培训15场。/合计||3", "培训15场。/合计|J|3"),
        ("培训141场。/（图片）", "培训141场。/P"),
    ],
)
def test_the_text_box_keeps_what_was_not_typed_over(typed: str, expected: str) -> None:
    signs = {"N": "【14#a.b】", "P": "【图片#0123456789abcdef/80】", "J": "【并左#】", "|": "\t"}

    def lines(sketch: str) -> list[tuple[Piece, ...]]:
        return [read_line(line.translate(str.maketrans(signs))) for line in sketch.split("/")]

    known = Draft(tuple(Paragraph("body", pieces) for pieces in lines("培训N场。/P/合计|J|3")))
    saved = from_lines(typed.replace("/", "\n").replace("|", "\t"), known)
    assert [paragraph.pieces for paragraph in saved.paragraphs] == lines(expected)


def test_the_text_box_makes_no_chip_of_any_words() -> None:
    typed = "培训【14#training.sessions】场【注#】"
    assert from_lines(typed, Draft(())).paragraphs[0].pieces == (typed,)


def test_html_from_the_editor_is_treated_as_text() -> None:
    sent = sent_lines([["body", "<script>alert(1)</script>【14#training.sessions】场"]])
    assert from_page(sent).draft.text == "<script>alert(1)</script>14场"


def test_unknown_paragraph_kind_becomes_plain_text() -> None:
    assert from_page(sent_lines([["style", "字"]])).draft.paragraphs[0].kind == "body"


def test_oversized_text_is_refused() -> None:
    with pytest.raises(NoDraft):
        from_page(sent_lines([["body", "字" * 500_000]]))


def test_a_line_break_within_a_paragraph_begins_another() -> None:
    draft = from_page(
        sent_draft(Draft((Paragraph("heading1", ("一、开头\r\n  下面\n\n",)),)))
    ).draft
    assert [p.text for p in draft.paragraphs] == ["一、开头", "下面"]


def test_lines_keep_their_kind_and_new_ones_are_classified_by_numbering() -> None:
    known = Draft((Paragraph("title", ("题目",)), Paragraph("body", ("一、不是标题",))))
    read = from_lines("题目\n一、不是标题\n二、新的标题\n\n", known)
    assert [p.kind for p in read.paragraphs] == ["title", "body", "heading1"]


def test_trailing_empty_cell_is_preserved() -> None:
    assert from_page(sent_lines([["row", "\t甲\t"]])).draft.paragraphs[0].text == "\t甲\t"
