"""What is typed or uploaded for a paper is kept, or refused with its reason."""

from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.papers.reports.export.word_files import word_file_of
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.queries import templates_of
from daibiao.papers.reports.signing.sign_off import SignOff, sign_off
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import (
    TITLE,
    YEAR,
    recorded_town,
    template,
    town,
)
from daibiao.papers.reports.tests.word_files import add_table, document_of
from daibiao.papers.reports.writing.outlines import BY_SLUG
from tests.support.builders import OPERATOR, an_account
from tests.support.paper_page import PaperPage
from tests.support.word_templates import canonical

__all__ = ["recorded_town", "town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def clerk(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def test_a_checked_word_file_comes_back_as_it_was(clerk: Client) -> None:
    document, file = document_of(TITLE.strip(), "全年共收到代表建议4件。"), BytesIO()
    add_table(document, "项目|数量|备注\n代表建议（件）|4|")
    document.save(file)
    sent = {"file": SimpleUploadedFile("总结.docx", file.getvalue()), "source": "file"}
    address = clerk.post("/report/new/?year=2025", sent)["Location"]
    given, exported = file.getvalue(), clerk.get(f"{address}export/docx/").content
    for part in ("word/document.xml", "word/styles.xml"):
        assert canonical(exported)[part] == canonical(given)[part]


def test_a_checked_file_never_loses_its_header_unannounced(clerk: Client) -> None:
    document, file = document_of(TITLE.strip(), "全年共收到代表建议4件。"), BytesIO()
    document.sections[0].header.paragraphs[0].text = "2025年会议材料"
    document.save(file)
    sent = {"file": SimpleUploadedFile("总结.docx", file.getvalue()), "source": "file"}
    assert "版式不能保留" in clerk.post("/report/new/?year=2025", sent, follow=True).text
    assert word_file_of(Report.objects.get()) is None


def signed(clerk: Client, report: Report, why: str = "") -> None:
    caveats = clerk.get(f"/report/{report.pk}/sign-off/").context["caveats"]
    report.refresh_from_db()
    wish = SignOff(version=report.version, accepted=[one.identity for one in caveats], why=why)
    sign_off(report=report, wish=wish, by=OPERATOR)


def test_a_signed_edition_keeps_its_letterhead(clerk: Client, town: Township) -> None:
    report = template(ReportScope(town, YEAR), f"{TITLE}全年共收到代表建议XX件。")
    address = f"/report/{report.pk}/"
    for number in (1, 2):
        clerk.post(f"{address}dress/", {"mark": "镇人大文件", "number": f"青人〔2025〕{number}号"})
        signed(clerk, report, "改了文号")
    for number in (1, 2):
        assert f"〕{number}号" in clerk.get(f"{address}editions/{number}/export/html/").text


def test_a_draft_is_deleted_and_restored_but_a_signed_paper_stays(
    clerk: Client, town: Township
) -> None:
    report = template(ReportScope(town, YEAR), f"{TITLE}全年共收到代表建议XX件。")
    address = f"/report/{report.pk}/"
    listed = clerk.post(f"{address}delete/?year=2025", follow=True).context
    assert ([*listed["reports"]], listed["deleted"]) == ([], [("report-delete", report)])
    assert clerk.get(address).status_code == 404
    clerk.post(f"{address}delete/", {"restore": ""})
    signed(clerk, report)
    assert "不能删除" in clerk.post(f"{address}delete/", follow=True).text
    assert clerk.get(address).status_code == 200


def test_a_new_name_outlasts_an_edit(clerk: Client, town: Township) -> None:
    report = template(ReportScope(town, YEAR), f"{TITLE}全年栽树XX棵。")
    assert clerk.post(f"/report/{report.pk}/name/", {"name": " "}).status_code == 422
    clerk.post(f"/report/{report.pk}/name/", {"name": "给县里的"})
    PaperPage(clerk, report).type("XX棵", "12")
    report.refresh_from_db()
    assert (report.name, text_of(report)) == ("给县里的", f"{TITLE}全年栽树12棵。")


def test_a_deleted_template_comes_back_by_a_press_or_by_its_upload(
    clerk: Client, town: Township
) -> None:
    sent = {"source": "file", "text": f"{TITLE}代表XX名，建议XX件。"}
    clerk.post("/report/new/?year=2025", sent)
    assert clerk.get("/report/new/?year=2025").context["form"]["source"].value() in BY_SLUG
    address = f"/report/templates/{Template.objects.get().pk}/delete/"
    for again in ((address, {"restore": ""}), ("/report/new/?year=2025", sent)):
        clerk.post(address)
        assert not templates_of(town)
        clerk.post(*again)
        assert len(templates_of(town)) == 1


def test_a_paper_is_filled_again_for_another_period_in_her_own_file(clerk: Client) -> None:
    file = BytesIO()
    document_of("青山镇2025年上半年人大工作小结", "共收到代表建议XX件，栽树XX棵。").save(file)
    first = PaperPage.start(clerk, file=SimpleUploadedFile("小结.docx", file.getvalue()))
    first.type("XX棵", "12")
    assert "建议3件，栽树12棵" in first.text
    sent = {"source": f"report-{first.key}", "span": "h2"}
    clerk.post("/report/new/?year=2025", sent)
    again = PaperPage(clerk, Report.objects.latest("pk"))
    assert again.row("上半年").is_marked
    assert "建议1件" in again.text
    assert again.row("12棵").is_marked
    assert word_file_of(again.report) is not None
    assert "建议3件，栽树12棵" in first.text


def test_what_was_typed_for_one_period_is_asked_again_for_another(
    clerk: Client, town: Township
) -> None:
    page = PaperPage(clerk, template(ReportScope(town, YEAR), "总结\n栽树XX棵。"))
    page.type("XX棵", "12")
    clerk.post(
        f"{page.url}scope/", {"version": page.report.version, "subject": "town", "span": "h1"}
    )
    assert page.row("12棵").is_marked
