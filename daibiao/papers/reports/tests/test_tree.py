"""A paper's tree holds its text, tables and fields whole, and its fields follow each edit."""

import json
from dataclasses import replace
from random import Random
from typing import Any

import pytest

from daibiao.lib.nested_texts import joined_texts, map_texts
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.fields import TemplatePlace, ValueLink
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.drafts.recipe import ParagraphRecipe
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.drafts.typed_text import NoDraft, from_page
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from tests.support.editor_json import sent_lines
from tests.support.token_lines import read_line

CLERKS = Link(LinkAuthor.CLERK, (Operand("opinions.received"),), has_filled=True)
MODELS = Link(LinkAuthor.MODEL, (Operand("a.b", "x"), Operand("a.c")), "v0/v1", is_in_bulk=True)
CELLS = ("", "甲", "12", "【3#opinions.open】条", "5【待核】", "【并左#】", "【并上#】", "【注#】")
PICTURE = "【图片#0123456789abcdef/80】"


def draft_of(text: str) -> Draft:
    lines = text.split("\n")
    return Draft(
        tuple(Paragraph("row" if "\t" in one else "body", read_line(one)) for one in lines)
    )


def stored(document: Document) -> Document:
    return load_document(json.loads(json.dumps(dump_document(document))))


def marked(text: str, words: str, **attrs: Any) -> Document:
    """Return a stored document with a place at the first of these words."""
    draft = draft_of(text)
    start = draft.text.index(words)
    return stored(Document(draft, (TemplatePlace(start, start + len(words), **attrs),)))


def marked_words(document: Document) -> list[str]:
    """Return each field with the character before it."""
    return [document.draft.text[max(0, one.start - 1) : one.end] for one in document.fields]


def sent(tree: dict[str, Any]) -> Document:
    return from_page(json.dumps(tree))


@pytest.mark.parametrize("seed", range(40))
def test_any_table_comes_back_with_its_fields_in_their_cells(seed: int) -> None:
    random = Random(seed)  # noqa: S311 - seeded
    rows = ("\t".join(["乙", *random.choices(CELLS, k=random.randint(1, 4))]) for _ in range(5))
    draft = draft_of("\n".join([f"{PICTURE}题目", *rows, "结尾12"]))
    starts = [at for at in range(len(draft.text)) if draft.text.startswith("12", at)]
    fields = {TemplatePlace(at, at + 2, blank="XX") for at in starts}
    fields |= {ValueLink(at, at + 2, str(at), MODELS) for at in starts[::2]}
    tree = dump_document(Document(draft, (*fields,)))
    for back in (load_document(tree), sent(tree)):
        assert (back.draft, {*back.fields}) == (draft, fields)


def test_merged_cells_are_spans_and_a_table_takes_the_widths_that_fit() -> None:
    draft = draft_of("村\t建议\t【并左#】\n【并上#】\t收到\t办结\n注\t无")
    (table,) = dump_document(Document(draft), [[50, 50], [20, 40, 40]])["content"]
    assert table["attrs"] == {"kind": "row", "widths": [20, 40, 40]}
    assert [[cell.get("attrs") for cell in row["content"]] for row in table["content"]] == [
        [{"rowspan": 2}, {"colspan": 2}],
        [None, None],
        [None, {"colspan": 2, "padding": 1}],
    ]


def test_notes_scopes_recipes_and_all_of_a_link_are_stored_on_their_nodes() -> None:
    paragraph = Paragraph("body", ("收到12条。",), ParagraphRecipe(subjects=("opinions",)))
    note = MarginNote("own", "a", 1, "", facts=(("k", "d"),), model="m")
    links = ValueLink(5, 7, "a.2", CLERKS), ValueLink(8, 9, "b.0", MODELS)
    draft = Draft((*draft_of("题目").paragraphs, paragraph))
    document = Document(draft, links, (note,), {1: ("deputy.3", "1-6")})
    back = stored(document)
    assert back == document
    assert (back.links["a.2"].has_filled, back.links["b.0"].is_in_bulk) == (True, True)
    assert sent(dump_document(document)) == Document(draft, links)


@pytest.mark.parametrize(
    ("attrs", "after", "expected"),
    [
        ({"blank": "XX"}, "题目\n全年收到意见12条。另有3件。", ["见12"]),
        ({"blank": "XX"}, "题目\n收到意见123条。另有3件。", ["见123"]),
        ({"blank": "XX"}, "另有3件。\n题目\n别的话\n收到意见12条。", ["见12"]),
        ({"blank": "XX"}, "题目\n收到意见条。另有3件。", []),
        ({"before": "9"}, "题目\n收到意见15条。另有3件。", ["见15"]),
        ({"before": "9"}, f"题目\n收到意见{'1' * 21}条。另有3件。", []),
        ({"is_left": True}, "题目\n收到意见15条。另有3件。", []),
        ({"is_left": True}, "题目\n共收到意见12条。另有3件。", ["见12"]),
    ],
)
def test_a_field_follows_a_text_without_marks(
    attrs: dict[str, Any], after: str, expected: list[str]
) -> None:
    document = marked("题目\n收到意见12条。另有3件。", "12", **attrs)
    assert marked_words(document.with_text(draft_of(after))) == expected


def test_the_editors_marks_tell_like_rows_apart() -> None:
    document = marked("甲\tXX\n甲\tXX", "XX", is_left=True)
    tree = dump_document(document)
    tree["content"][0]["content"].reverse()
    edited = sent(tree)
    assert document.with_text(edited.draft, edited.fields).left_spans == {(7, 9)}


def test_a_field_that_was_cut_and_saved_comes_back_with_its_words() -> None:
    document = marked("题目\n收到12条。", "12", before="9")
    pasted, cut = sent(dump_document(document)), stored(document.with_text(draft_of("题目")))
    assert cut.fields == ()
    assert cut.with_text(pasted.draft, pasted.fields).fields == document.fields


def test_a_stale_mark_changes_no_stored_link() -> None:
    draft = draft_of("收到12条。")
    earlier = stored(Document(draft, (ValueLink(2, 4, "a.2", MODELS),)))
    later = stored(earlier.with_links([ValueLink(2, 4, "a.2", CLERKS)]))
    assert later.with_text(draft, earlier.fields).links == {"a.2": CLERKS}
    forged = [replace(later.linked_values[0], link=MODELS)]
    assert later.with_text(draft, forged).links == {"a.2": CLERKS}
    assert later.with_links([ValueLink(2, 4, "a.2", MODELS)]).links == {"a.2": CLERKS}
    assert later.with_links([ValueLink(2, 4, "a.2", Link(LinkAuthor.PROGRAM))]).fields == ()
    assert later.with_links([ValueLink(2, 4, "b.2", MODELS)]).links == {"b.2": MODELS}


@pytest.mark.parametrize(("node", "text"), [(0, "收到1"), (1, "1"), (1, "123"), (2, "3条。")])
def test_a_mark_whose_number_was_typed_into_is_not_trusted(node: int, text: str) -> None:
    tree = dump_document(marked("收到12条。", "12", blank="XX"))
    tree["content"][0]["content"][node]["text"] = text
    assert sent(tree).fields == ()


@pytest.mark.parametrize(
    ("after", "notes", "scopes"),
    [
        ("新的\n题目\n收到意见很多。都已办结。\n结尾", [2], [2]),
        ("题目\n收到意见很多。\n都已办结。\n结尾", [1], [1, 2]),
        ("题目\n收到的意见很多，也都已办结。\n结尾", [1], [1]),
        ("题目\n结尾", [1], []),
        ("题目", [0], []),
    ],
)
def test_a_note_and_a_scope_follow_their_paragraph(
    after: str, notes: list[int], scopes: list[int]
) -> None:
    draft, note = (
        draft_of("题目\n收到意见很多。都已办结。\n结尾"),
        MarginNote("comment", "a", 1, ""),
    )
    edited = Document(draft, (), (note,), {1: ("", "1-6")}).with_text(draft_of(after))
    assert ([one.paragraph for one in edited.notes], sorted(edited.scopes)) == (notes, scopes)


def test_a_name_that_a_mark_cuts_is_still_found_masked_and_erased() -> None:
    draft = draft_of("有9条，李守仓提了3条。")
    places = (TemplatePlace(at, at + size, blank="XX") for at, size in ((1, 1), (5, 2), (9, 1)))
    tree = dump_document(Document(draft, (*places,)))
    assert "李守仓" in joined_texts(tree)
    starred = load_document(map_texts(lambda text: text.replace("李守仓", "李**"), tree))
    assert marked_words(starred) == ["有9", "李**", "了3"]
    erased = load_document(map_texts(lambda text: text.replace("李守仓", "某某"), tree))
    assert (erased.draft.text, marked_words(erased)) == ("有9条，某某提了3条。", ["有9", "了3"])


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ('"doc"', '"other"'),
        ('"text": "甲"', '"text": 7'),
        ('"opinions.open"', '"<b>"'),
        ('"0123456789abcdef"', '"../../x"'),
        ('"colspan": 2', '"colspan": 0'),
        ('"colspan": 2', '"colspan": 1000000000'),
        ('"kind": "body"', '"recipe": {"length": 9}'),
        ('"【待核】"', '"别的"'),
        ("{", "[" * 100_000),
    ],
    ids=range(9),
)
def test_a_malformed_tree_is_refused(old: str, new: str) -> None:
    lines = [("body", f"{PICTURE}【3#opinions.open】【待核】"), ("row", "甲\t【并左#】")]
    with pytest.raises(NoDraft, match="不完整"):
        from_page(sent_lines(lines).replace(old, new))


def test_spans_that_would_cover_millions_of_places_are_refused() -> None:
    cell = {"type": "table_cell", "attrs": {"colspan": 2000, "rowspan": 2000}}
    rows = [{"type": "table_row", "content": [cell]}] * 2000
    with pytest.raises(NoDraft, match="太长"):
        sent({"type": "doc", "content": [{"type": "table", "content": rows}]})


def test_a_field_spans_a_chip_and_its_unit_but_never_two_cells_or_lines() -> None:
    text = "收到【3#opinions.open】条意见。\n甲\t乙"
    assert marked_words(marked(text, "3条", blank="XX")) == ["到3条"]
    assert (
        marked(text, "。\n甲", blank="XX").fields == marked(text, "甲\t乙", blank="XX").fields == ()
    )
    assert dump_document(Document(draft_of("甲")))["content"][0]["content"] == [
        {"type": "text", "text": "甲"}
    ]


def test_a_field_that_was_pasted_twice_is_two_fields() -> None:
    document = marked("收到12条。", "12", blank="XX")
    tree = dump_document(document)
    tree["content"] *= 2
    edited = sent(tree)
    assert marked_words(document.with_text(edited.draft, edited.fields)) == ["到12", "到12"]


def test_a_field_moves_with_its_line_and_new_places_leave_the_links() -> None:
    document = marked("甲乙丙\n收到12条\n丁戊己\n庚辛壬", "12", is_left=True)
    moved = document.with_text(draft_of("甲乙丙\n丁戊己\n庚辛壬\n收到12条"))
    assert marked_words(moved) == ["到12"]
    held = TemplatePlace(0, 1, is_held=True)
    changed = moved.with_links([ValueLink(14, 16, "a.2", CLERKS)]).with_places([held, held])
    assert (changed.places, changed.held_starts, changed.links) == ([held], {0}, {"a.2": CLERKS})


def test_a_note_on_a_deleted_first_paragraph_stays_at_the_top() -> None:
    document = Document(draft_of("开头的话\n题目\n结尾"), (), (MarginNote("comment", "a", 0, ""),))
    assert document.with_text(draft_of("题目\n结尾")).notes[0].paragraph == 0
