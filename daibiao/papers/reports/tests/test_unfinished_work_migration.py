"""An upgrade drops unanswered second readings and undo steps without notes, and nothing else."""

import pytest
from django.db import connection
from django.db.migrations.executor import MigrationExecutor
from django.utils.timezone import now

from daibiao.papers.reports.models import Report, SecondReading
from tests.support.builders import a_township

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]
TEXT = [{"kind": "body", "pieces": ["原来的话。"]}]
WITHOUT_NOTES = {"version": 1, "words": "删去一段", "before": TEXT}
KEPT = ({}, WITHOUT_NOTES | {"has_notes": True}, WITHOUT_NOTES | {"before": None})


def test_only_unfinished_work_is_dropped() -> None:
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

    executor.loader.build_graph()
    executor.migrate(executor.loader.graph.leaf_nodes())

    assert [*Report.objects.order_by("pk").values_list("pressed", flat=True)] == [{}, *KEPT]
    assert [*SecondReading.objects.values_list("remarks", flat=True)] == [{"a": "说得太满"}, {}]
