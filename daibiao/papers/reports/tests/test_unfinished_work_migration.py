"""An upgrade drops only unfinished work, and brings the notes of a paper into its tree."""

import pytest
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.utils.timezone import now

from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.models import Report, SecondReading
from daibiao.papers.reports.queries import document_of
from daibiao.papers.reports.tests.test_notes_migration import (
    DRAFT,
    FIRST,
    REWORDED,
    SECOND,
    old_note,
    with_margin,
)
from daibiao.papers.reports.tests.test_sentence_notes import facts_in
from tests.support.builders import a_township
from tests.support.editor_json import tree_of

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
TEXT = [{"kind": "body", "pieces": ["原来的话。"]}]
WITHOUT_NOTES = {"version": 1, "words": "删去一段", "before": TEXT}
KEPT = ({}, WITHOUT_NOTES | {"has_notes": True}, WITHOUT_NOTES | {"before": None})


def test_only_unfinished_work_is_dropped_and_old_notes_are_converted() -> None:
    town = a_township()
    executor = MigrationExecutor(connection)
    old = executor.migrate([("reports", "0040_delete_county_tables")]).apps
    days = {"year": 2026, "first": "2026-01-01", "last": "2026-12-31"}
    for pressed in (WITHOUT_NOTES, *KEPT):
        report = old.get_model("reports", "Report").with_deleted.create(
            township_id=town.pk, paragraphs=TEXT, pressed=pressed, edited_at=now(), **days
        )
    readings = old.get_model("reports", "SecondReading").objects
    readings.create(report=report, sentences=["a"], prompt="请复核", error="没有连上")
    readings.create(report=report, sentences=["a"], remarks={"a": "说得太满"})
    readings.create(report=report, sentences=["b"], remarks={})
    noted = old.get_model("reports", "Report").with_deleted.create(
        township_id=town.pk,
        paragraphs=with_margin(old_note("comment", "c" * 32, "请写具体些")),
        pressed={"version": 1, "has_notes": True, "before": with_margin(REWORDED)},
        edited_at=now(),
        **days,
    )
    kept = {"0123456789ab": "太满", "": "请通读"}
    remarks = {f"{SECOND.identity} opinions.open": "并没有办结", "b" * 10: "这句已删"}
    sentences = [*remarks, FIRST.identity, "0123456789ab"]
    readings.create(report=noted, sentences=sentences, remarks=kept | remarks)

    executor.loader.build_graph()
    executor.migrate(executor.loader.graph.leaf_nodes())

    *pressed, last = Report.objects.order_by("pk").values_list("pressed", flat=True)
    before = tree_of(from_stored(TEXT))
    assert pressed == [{}, {}, KEPT[1] | {"before": before}, KEPT[2]]
    *others, reading = SecondReading.objects.all()
    assert [one.remarks for one in others] == [{"a": "说得太满"}, {}]
    assert (reading.sentences, reading.remarks) == (["0123456789ab"], kept)
    assert [(note.kind, note.text) for note in document_of(reading.report).notes] == [
        ("comment", "请写具体些"),
        ("comment", "第2句的复核意见：并没有办结"),
    ]
    assert facts_in(DRAFT, load_document(last["before"]).notes) == {SECOND.text: []}
