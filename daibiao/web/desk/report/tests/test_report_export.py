"""A report leaves the desk as a file."""

from io import BytesIO

import pytest
from django.test import Client

from daibiao.core.audit.models import Entry
from daibiao.core.places.models import Township
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.drafting import choose_figure
from daibiao.text.documents.reader import read
from daibiao.web.tests.reporting import PAST
from tests.support.builders import a_report

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def report(town: Township) -> Report:
    return a_report(town, PAST)


def at(report: Report, rest: str = "") -> str:
    return f"/report/{report.pk}/{rest}"


def shown(clerk: Client, address: str, **asked: str) -> str:
    answer = clerk.get(address, asked)
    assert answer.status_code == 200
    return answer.content.decode()


def text(report: Report) -> str:
    return draft_of_report(Report.objects.get(pk=report.pk)).text


def test_export_warns_about_open_blanks(clerk: Client, report: Report) -> None:
    page = shown(clerk, at(report, "export/docx/"))
    assert "空着的1处在Word 文档里仍然空着" in page
    assert "XX期" in page
    assert not Entry.objects.filter(verb="export").exists()
    assert clerk.get(at(report, "export/exe/")).status_code == 404


@pytest.mark.parametrize("ending", ["docx", "txt", "html", "pdf"])
def test_exported_file_matches_the_editor_text(clerk: Client, report: Report, ending: str) -> None:
    answer = clerk.get(at(report, f"export/{ending}/"), {"anyway": "1"})
    assert "%E9%9D%92%E5%B1%B1%E9%95%872025" in answer["Content-Disposition"]
    assert Entry.objects.get(verb="export").change["file"].endswith(f".{ending}")
    if ending in {"docx", "txt"}:
        lines = [line for line in read(answer.content).split("\n") if line]
        assert lines == text(report).split("\n")
    elif ending == "html":
        assert "组织培训" in answer.content.decode()
    else:
        assert BytesIO(answer.content).read(5) == b"%PDF-"


def test_a_report_without_open_places_is_exported_at_once(clerk: Client, report: Report) -> None:
    choose_figure(report, "XX期", "training.sessions")
    answer = clerk.get(at(report, "export/txt/"))
    assert "XX" not in answer.content.decode()
