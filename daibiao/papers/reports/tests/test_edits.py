"""Edits of a document are made at once, and move its fields, notes and origins exactly."""

from dataclasses import replace
from random import Random

import pytest

from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import CutsAChip, Draft, DraftInset, Paragraph
from daibiao.papers.reports.drafts.edits import Edit, EditedDocument, apply_edits, without_overlaps
from daibiao.papers.reports.drafts.fields import TemplatePlace
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.drafts.tidying import tidied
from daibiao.papers.reports.tests.renewal_helpers import renew
from daibiao.text.documents.parsed_document import Origin
from daibiao.text.prose.normalization.tidy import tidy_text
from tests.support.token_lines import read_line, tokens_of


def document_of(text: str) -> Document:
    lines = enumerate(text.split("\n"))
    paragraphs = (Paragraph("body", read_line(line), origin=Origin("p", n)) for n, line in lines)
    return Document(Draft(tuple(paragraphs)))


def lines_of(document: Document) -> list[tuple[str, tuple[int, ...] | None]]:
    return [(tokens_of(one), one.origin and one.origin[1:]) for one in document.draft.paragraphs]


@pytest.mark.parametrize(
    ("text", "edits", "expected"),
    [
        ("甲乙丙丁", [Edit(1, 3, "子"), Edit(2, 4, "丑")], [("甲子丁", (0, 0))]),
        ("甲乙丙", [Edit(1, 2, ["\n"])], [("甲", (0, 0)), ("丙", (0, 2))]),
        ("甲\n乙\n丙", [Edit(1, 2)], [("甲乙", (0, 0)), ("丙", (2, 0))]),
        ("甲\n乙\n丙", [Edit(0, 4)], [("丙", (2, 0))]),
        ("甲\n1\n丙", [Edit(1, 4, ["\n"])], [("甲", (0, 0)), ("丙", (2, 0))]),
        ("甲【注#】乙【注#】丙", [Edit(1, 3, ["子"])], [("甲【注#】子【注#】", (0, 0))]),
        ("甲【注#】", [Edit(1, 1, ["子", DraftInset()])], [("甲子【注#】", (0, 0))]),
        ("共【3#a.b】件", [Edit(1, 3, "无")], [("共无", (0, 0))]),
    ],
)
def test_paragraphs_are_joined_and_split_with_their_origins(
    text: str, edits: list[Edit], expected: list[object]
) -> None:
    assert lines_of(apply_edits(document_of(text), edits)) == expected


def test_an_edit_inside_a_chip_is_refused() -> None:
    with pytest.raises(CutsAChip):
        apply_edits(document_of("共【13#a.b】件"), [Edit(2, 3, "4")])


def test_fields_tell_like_rows_apart_and_an_edit_brings_its_own() -> None:
    left, note = TemplatePlace(5, 7, is_left=True), MarginNote("comment", "a", 1, "")
    document = replace(document_of("甲XX\n甲XX\n甲XX"), fields=(left,), notes=(note,))
    filled = Edit(9, 11, ["12件"], [TemplatePlace(0, 2, blank="XX")])
    edited = apply_edits(replace(document, scopes={1: ("", "1-6")}), [Edit(0, 4), filled])
    assert edited.places == [replace(left, start=1, end=3), TemplatePlace(5, 7, blank="XX")]
    assert ([one.paragraph for one in edited.notes], [*edited.scopes]) == ([0], [0])
    assert apply_edits(document, [Edit(5, 7, "3")]).fields == ()
    assert apply_edits(document, [filled]).draft.paragraphs[0] is document.draft.paragraphs[0]


@pytest.mark.parametrize("seed", range(60))
def test_any_edits_give_the_spliced_text_and_lead_back(seed: int) -> None:
    random = Random(seed)  # noqa: S311 - seeded
    text = "".join(random.choices("甲乙丙丁\n", k=30))
    starts = (random.randint(0, 30) for _ in range(6))
    edits = [
        Edit(at, min(30, at + random.randint(0, 4)), ["".join(random.choices("子\n", k=at % 3))])
        for at in starts
    ]
    expected = text
    for edit in reversed(without_overlaps(edits)):
        expected = expected[: edit.start] + plain_text(edit.pieces) + expected[edit.end :]
    edited = EditedDocument(document_of(text)).then(edits)
    assert [one.text for one in edited.document.draft.paragraphs] == expected.split("\n")
    for at, sign in enumerate(expected):
        assert sign in "子\n" or text[slice(*edited.back(at, at + 1))] == sign


@pytest.mark.parametrize("seed", range(40))
def test_tidying_gives_the_tidied_text(seed: int) -> None:
    parts = [
        "　　",
        "１２",
        "次,",
        "會議 4 次",
        "\n",
        "**甲**",
        "【12？】",
        "一、标题 ",
        "乙" * 150,
        "。",
    ]
    text = "".join(Random(seed).choices(parts, k=25))  # noqa: S311 - seeded
    assert tidied(plain_document(text)).text == tidy_text(text).text


def test_a_renewed_value_keeps_what_the_template_had() -> None:
    report = renew(
        "\n　　召开主席团会议4次，收到代表建议20件。\n\n排查矛盾纠纷XX起，化解矛盾纠纷XX余起。\n"
    )
    places = [(report.text[o.start : o.end], o.before, o.blank) for o in report.document.places]
    assert places == [("6", "4", ""), ("41", "", "XX"), ("37", "", "XX余")]
