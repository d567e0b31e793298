"""An upgrade brings the notes beside a paper's text into today's shape."""

from importlib import import_module
from typing import Any

import pytest
from django.apps import apps
from django.utils.timezone import now

from daibiao.papers.reports.drafts.margin_notes import NoteKind, stored_notes
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.drafts.serialization import as_stored, from_stored
from daibiao.papers.reports.models import Report, SecondReading
from daibiao.papers.reports.tests.test_sentence_notes import PIPE, SENTENCES, draft_of, facts_in
from tests.support.builders import a_township

migration = import_module("daibiao.papers.reports.migrations.0043_notes_of_sentences")
DRAFT = draft_of("水利站换了老化管道，供水已经正常。其余【2#opinions.open】条也已全部办结。")
FIRST, SECOND = sentences_of(DRAFT)


def old_note(kind: str, identity: str, text: str = "", **more: Any) -> dict[str, Any]:
    return {"kind": kind, "identity": identity, "text": text, "origin": "", **more}


def with_margin(*notes: dict[str, Any]) -> list[dict[str, Any]]:
    return [as_stored(DRAFT)[0] | {"margin": [*notes]}]


ORIGINAL = old_note("original", "a" * 10, SENTENCES[1])
REWORDED = old_note("reworded", "a" * 32, "另有2条尚未办结")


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
    assert facts_in(DRAFT, stored_notes(paragraphs)) == facts
    assert migration.converted(paragraphs, {}) == paragraphs


@pytest.mark.django_db
def test_an_old_remark_becomes_a_comment_and_the_step_before_is_converted_too() -> None:
    comment = old_note("comment", "c" * 32, "请写具体些")
    report = Report.objects.create(
        township=a_township(),
        year=2026,
        edited_at=now(),
        first="2026-01-01",
        last="2026-12-31",
        paragraphs=with_margin(comment),
        pressed={"version": 1, "before": with_margin(REWORDED)},
    )
    kept = {"0123456789ab": "太满", "": "请通读"}
    old = {f"{SECOND.identity} opinions.open": "并没有办结", "b" * 10: "这句已删"}
    sentences = [*old, FIRST.identity, "0123456789ab"]
    reading = SecondReading.objects.create(report=report, sentences=sentences, remarks=kept | old)

    migration.convert_notes(apps, None)

    report.refresh_from_db()
    reading.refresh_from_db()
    assert [(note.kind, note.text) for note in stored_notes(report.paragraphs)] == [
        (NoteKind.COMMENT, "请写具体些"),
        (NoteKind.COMMENT, "第2句的复核意见：并没有办结"),
    ]
    assert (reading.sentences, reading.remarks) == (["0123456789ab"], kept)
    assert facts_in(DRAFT, stored_notes(report.pressed["before"])) == {SECOND.text: []}
