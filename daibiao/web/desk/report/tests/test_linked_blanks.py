"""A blank or a form's column is linked once, and a template gives a paper for each deputy."""

from datetime import date
from io import BytesIO
from typing import Any
from zipfile import ZipFile

import pytest
from django.contrib.messages import get_messages
from django.test import Client

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.signing.editions import is_seal_intact
from daibiao.papers.reports.tests.small_town import (
    YEAR,
    of_deputy,
    recorded_town,
    tabbed,
    template,
    town,
)
from daibiao.records.matters.models import Suggestion
from daibiao.text.documents.reader import read
from tests.support.builders import OPERATOR, an_account
from tests.support.paper_page import PaperPage

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db


@pytest.fixture
def clerk(town: Township, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, town))
    return client


def post(clerk: Client, report: Report, page: str, **fields: Any) -> list[str]:
    """Send a dialog's form that must be accepted, and return its messages."""
    answer = clerk.post(f"/report/{report.pk}/{page}/", {"version": report.version, **fields})
    assert answer.status_code == 302
    report.refresh_from_db()
    clerk.cookies.pop("messages", None)
    return [str(one) for one in get_messages(answer.wsgi_request)]


def files_of(page: PaperPage, path: str) -> dict[str, str]:
    with ZipFile(BytesIO(page.client.get(page.url + path).getvalue())) as archive:
        return {name: read(archive.read(name)) for name in archive.namelist()}


@pytest.mark.slow
def test_a_column_is_linked_at_once_and_the_other_cells_are_left(
    clerk: Client, town: Township
) -> None:
    form = "统计表/小组|甲项|乙项|丙项/第一代表小组|{}|{}|__/第二代表小组|{}|__|__"
    page = PaperPage(
        clerk, template(ReportScope(town, YEAR), tabbed(form.format("__", "__", "__")))
    )
    assert len(page.todos) == 3
    for index in (1, 2, 3):
        page.edit("list", index=0, change="link", column=index, value="hand")
    (column,) = page.card("__").context["link_selects"]
    assert (column.label, column.choices[-1][1]) == ("整列改用", "清空，自己填")
    page.press("__", "确定", link="figure:suggestions.received")
    page.type("__", "7")
    assert page.text == tabbed(form.format(3, 7, 1))
    page.press("__", "表里空着的3格都留空")
    assert page.todos == []


@pytest.mark.slow
def test_a_cards_blank_is_linked_to_a_column_and_each_deputy_gets_a_file(
    clerk: Client, town: Township
) -> None:
    page = PaperPage(clerk, template(of_deputy(town, "周林"), tabbed("登记卡/姓名|__|生于|__")))
    page.press("__", "确定", link="column:birth")
    post(clerk, page.report, "each", kind="deputy")
    listed = page.part("each/").context
    still_open = {paper.file_name: words for paper, words in listed["papers"]}
    assert (still_open, listed["unfinished"]) == ({"周林": [], "吴梅": [], "郑兰": ["生于"]}, 1)
    files = files_of(page, "export/zip/")
    assert [*files] == ["01 周林.docx", "02 吴梅.docx", "03 郑兰（空1处）.docx"]
    assert "姓名\t吴梅\t生于\t1982年11月" in files["02 吴梅.docx"]


@pytest.mark.slow
def test_a_template_without_a_name_asks_whose_it_is_and_any_copy_can_be_read(
    clerk: Client, town: Township
) -> None:
    sent = {
        "source": "file",
        "text": "述职报告\n述职人：XXX，性别X。我家住XXX村，编在第XXX代表小组。",
    }
    asking = clerk.post("/report/new/?year=2025", sent)["Location"]
    page = PaperPage(clerk, Report.objects.get())
    assert asking == f"{page.url}each/"
    post(clerk, page.report, "each", kind="deputy")
    page.press("XXX", "柳湾村")
    page.press("XXX", "第一代表小组")
    assert page.text.endswith("述职人：周林，性别男。我家住柳湾村，编在第一代表小组。")
    other = page.part("each/", row=of_deputy(town, "郑兰").row).context["shown"]
    assert other.draft.text.endswith("述职人：郑兰，性别女。我家住上堡村，编在第二代表小组。")
    assert "改了每一份都会变" in clerk.get(page.url).text


@pytest.mark.slow
def test_signed_copies_stay_whole(clerk: Client, town: Township) -> None:
    page = PaperPage(clerk, template(of_deputy(town, "周林"), "述职报告\n本人提出建议XX件。"))
    post(clerk, page.report, "each", kind="deputy")
    page.sign()
    signed = files_of(page, "editions/1/export/zip/")
    lead = Person.objects.get(township=town, name="吴梅")
    late = Suggestion(township=town, title="修水塔", lead=lead, received_on=date(2025, 6, 1))
    save(row=late, township=town.pk, by=OPERATOR)
    assert files_of(page, "export/zip/")["02 吴梅.docx"] != signed["02 吴梅.docx"]
    assert files_of(page, "editions/1/export/zip/") == signed
    edition = page.report.editions.get()
    assert is_seal_intact(edition)
    edition.copies.pop()
    assert not is_seal_intact(edition)


def test_the_towns_paper_has_no_copies(clerk: Client, town: Township) -> None:
    report = template(ReportScope(town, YEAR), "总结\n收到代表建议XX件。")
    assert clerk.get(f"/report/{report.pk}/export/zip/").status_code == 404
