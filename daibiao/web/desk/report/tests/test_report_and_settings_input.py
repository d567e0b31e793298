"""Invalid input on report and settings pages is named at its field, and the rest is kept."""

from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from daibiao.core.places.models import Township
from daibiao.papers.reports.models import ProofreadingSettings, Report
from tests.support.builders import a_report
from tests.support.url_examples import a_county_table

pytestmark = pytest.mark.django_db
SPAN = {"start": 0, "end": 2}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("path", "sent", "field", "kept"),
    [
        ("keep/", {"identity": "x", "reason": "长" * 201}, "reason", "长" * 201),
        ("word/", {"index": 0, "text": "长" * 60_001}, "text", "长" * 60_001),
        ("chart/", {"words": "代表接待选民", "after": "末尾"}, "after", "代表接待选民"),
        ("chart/", {"words": "长" * 61}, "words", "长" * 61),
    ],
    ids=["keep", "rewrite", "section", "caption"],
)
def test_typed_input_of_a_report_comes_back(
    clerk: Client, town: Township, path: str, sent: dict[str, Any], field: str, kept: str
) -> None:
    report = a_report(town, "工作汇报\n抓好学习。")
    answer = clerk.post(f"/report/{report.pk}/{path}", sent | {"version": report.version})
    assert answer.status_code == 422
    assert f'id="id_{field}_error"' in answer.text
    assert kept in answer.text
    assert Report.objects.get().version == report.version


def test_an_unknown_filter_does_not_bind_the_whole_figure(clerk: Client, town: Township) -> None:
    report = a_report(town, "工作汇报\n抓好学习。")
    sent = {**SPAN, "version": report.version, "code": "opinions.received", "only.colour": "红"}
    answer = clerk.post(f"/report/{report.pk}/bind/", sent, headers={"Accept": "application/json"})
    assert answer.status_code == 422
    assert "不能按所选的条件" in answer.json()["why"]


@pytest.mark.slow
@pytest.mark.parametrize("cell", ["", "B3", "没有的表!B3"])
def test_a_cell_that_the_workbook_lacks_is_not_bound(
    clerk: Client, town: Township, cell: str
) -> None:
    table = a_county_table(town)
    before = table.cells
    answer = clerk.post(f"/report/tables/{table.pk}/", {"cell": cell, "code": "training.sessions"})
    table.refresh_from_db()
    assert (answer.status_code, table.cells) == (422, before)


def test_an_unknown_rule_is_not_dropped_in_silence(clerk: Client) -> None:
    sent = {"seen": 0, "accepted_words": "柳湾", "disabled": ["nothing"]}
    answer = clerk.post("/settings/proofreading/", sent)
    assert answer.status_code == 422
    assert 'id="id_disabled_error"' in answer.text
    assert "柳湾" in answer.text
    assert not ProofreadingSettings.objects.exists()


def test_a_wrong_confirmation_keeps_the_recovery_code(clerk: Client) -> None:
    answer = clerk.post(reverse("settings-restore"), {"said": "好", "code": "123456"})
    assert answer.status_code == 422
    assert 'id="said_error"' in answer.text
    assert 'value="123456"' in answer.text
