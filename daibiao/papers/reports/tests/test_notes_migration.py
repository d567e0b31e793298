"""An upgrade brings the notes beside a paper's text into today's shape."""

from dataclasses import replace
from importlib import import_module
from typing import Any

import pytest

from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.drafts.margin_notes import MarginNote, read_note
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.drafts.signed_text import as_stored, from_stored
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.tests.test_sentence_notes import PIPE, SENTENCES, draft_of, facts_in

migration = import_module("daibiao.papers.reports.migrations.0043_notes_of_sentences")
DRAFT = draft_of("水利站换了老化管道，供水已经正常。其余【2#opinions.open】条也已全部办结。")
FIRST, SECOND = sentences_of(DRAFT)


def old_note(kind: str, identity: str, text: str = "", **more: Any) -> dict[str, Any]:
    return {"kind": kind, "identity": identity, "text": text, "origin": "", **more}


def with_margin(*notes: dict[str, Any]) -> list[dict[str, Any]]:
    return [as_stored(DRAFT)[0] | {"margin": [*notes]}]


def notes_in(paragraphs: list[dict[str, Any]]) -> list[MarginNote]:
    return [read_note(note, 0) for note in paragraphs[0].get("margin", ())]


ORIGINAL = old_note("original", "a" * 10, SENTENCES[1])
REWORDED = old_note("reworded", "a" * 32, "另有2条尚未办结")


def test_a_removed_sentence_becomes_nodes_with_its_chips() -> None:
    to_nodes = import_module("daibiao.papers.reports.migrations.0048_templates_and_notes_as_trees")
    note = MarginNote("original", "a", 0, r"到【1\#站#homes.names】花【2.5#a.b@c=村/万】万元。")
    tree = dump_document(Document(DRAFT, notes=(note,)))
    assert (to_nodes.convert_sentences(tree), to_nodes.convert_sentences(tree)) == (True, False)
    pieces = ("到", Chip("homes.names", "1#站"), "花", Chip("a.b@c=村", "2.5", "万"), "万元。")
    assert load_document(tree).notes == (replace(note, text="", pieces=pieces),)


@pytest.mark.parametrize(
    ("notes", "facts"),
    [
        ([old_note("own", FIRST.identity), ORIGINAL], {FIRST.text: [PIPE]}),
        ([old_note("own", FIRST.identity, facts=[["k", ""]]), ORIGINAL], {FIRST.text: ["k"]}),
        ([old_note("own", "b" * 10)], {}),
        ([REWORDED], {SECOND.text: []}),
        ([REWORDED, old_note("own", SECOND.identity, facts=[["k", ""]])], {SECOND.text: ["k"]}),
        ([old_note("reworded", "a" * 32, "也已全部办结")], {}),
    ],
)
def test_each_sentence_keeps_its_facts(
    notes: list[dict[str, Any]], facts: dict[str, list[str]]
) -> None:
    paragraphs = migration.converted(with_margin(*notes), {})
    assert from_stored(paragraphs) == DRAFT
    assert facts_in(DRAFT, notes_in(paragraphs)) == facts
    assert migration.converted(paragraphs, {}) == paragraphs
