"""A 简报 and a 视察报告 tell the event, its purpose and its photographs, and nothing else."""

from datetime import date
from io import BytesIO

import docx
import pytest
from django.test import Client
from django.urls import reverse

from daibiao.core.files.actions import IncomingFile, attach, describe
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Role
from daibiao.core.registers.actions import save
from daibiao.lib.periods import Period
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.draft import BODY, Paragraph
from daibiao.papers.reports.drafts.sentences import fingerprint
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.drafting import a_suggestion, an_inspection
from daibiao.papers.reports.writing.sentences.paragraphs import new_recipe
from daibiao.records.supervision.models import Inspection
from daibiao.text.documents.docx import write
from tests.support.builders import OPERATOR, a_township, an_account, some_opinions
from tests.support.editor_json import tree_of

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-12-30"), pytest.mark.slow]
STORY = {
    "note-situation": "代表们查看了服务站的食堂和休息室",
    "note-problems": "卫生间没有扶手",
    "note-proposals": "加装扶手",
    "note-outcome": "民政办答复1月底前装好",
}


@pytest.fixture
def inspection() -> Inspection:
    town = a_township()
    for opinion in some_opinions(town, 2):
        opinion.topic, opinion.content = "welfare", "残疾证年审要跑县城"
        save(row=opinion, township=town.pk, by=OPERATOR)
    a_suggestion(town, "关于提高养老补贴的建议")
    an_inspection(town, "视察养老服务站建设", date(2025, 12, 29), deputies=5)
    return Inspection.objects.get()


@pytest.fixture
def clerk(inspection: Inspection) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, inspection.event.township))
    return client


def paper_on(inspection: Inspection, form: str) -> Report:
    start = ReportStart(
        township=inspection.event.township,
        year=2025,
        period=Period.year(2025),
        form=form,
        book="inspections",
        row=inspection.pk,
    )
    return start_report(start=start, by=OPERATOR)


def tell(clerk: Client, inspection: Inspection, purpose: str) -> None:
    address = reverse("report-note", args=["inspections", inspection.pk])
    assert clerk.post(address, STORY | {"note-purpose": purpose}).status_code == 302


def test_matters_of_the_same_category_stay_out(inspection: Inspection, clerk: Client) -> None:
    tell(clerk, inspection, "")
    for form in ("bulletin", "inspection"):
        text = draft_of_report(paper_on(inspection, form)).text
        assert "卫生间没有扶手" in text
        assert not any(word in text for word in ("社会保障", "残疾证", "养老补贴", "办理情况"))
        assert "民政办答复1月底前装好。" in text


def test_the_purpose_is_asked_for_and_told(inspection: Inspection, clerk: Client) -> None:
    editor = reverse("report-side", args=[paper_on(inspection, "bulletin").pk])
    assert "还可以补充：活动目的" in clerk.get(editor).content.decode()
    for typed, told in (
        ("为了解老人的就餐情况", "开展此次活动，是为了解老人的就餐情况。"),
        ("推动服务站早日投用。", "此次活动的目的是推动服务站早日投用。"),
        ("入冬以来，老人就餐是群众关心的事", "。入冬以来，老人就餐是群众关心的事。"),
    ):
        tell(clerk, inspection, typed)
        for form in ("bulletin", "inspection"):
            assert told in draft_of_report(paper_on(inspection, form)).text


def test_no_heading_stands_over_nothing(inspection: Inspection) -> None:
    paragraphs = draft_of_report(paper_on(inspection, "inspection")).paragraphs
    assert [paragraph.text for paragraph in paragraphs if paragraph.level] == ["一、基本情况"]


def test_photographs_stand_side_by_side_over_one_caption(inspection: Inspection) -> None:
    event = inspection.event
    files = [
        attach(
            row=event,
            township=event.township_id,
            file=IncomingFile(name="IMG_01.jpg", content=a_photo(600, 800, colour)),
            by=OPERATOR,
        )
        for colour in ("teal", "red", "blue")
    ]

    def captions() -> list[str]:
        report = paper_on(inspection, "bulletin")
        draft = draft_of_report(report)
        paper = paper_of(draft, pictures=pictures_of(report, draft))
        (table,) = docx.Document(BytesIO(write(paper))).tables[-1:]
        pictures, below = table.rows
        assert pictures._tr.xml.count("<w:drawing") == 3
        return ["".join(cell.xpath(".//w:t/text()")) for cell in below._tr.tc_lst]

    assert captions() == ["图为视察现场"]
    describe(attachment=files[1], words="查看食堂", by=OPERATOR)
    assert captions() == ["", "查看食堂", ""]


def test_a_stored_draft_with_matters_of_the_category_opens_and_loses_them_on_refresh(
    inspection: Inspection, clerk: Client
) -> None:
    report = paper_on(inspection, "inspection")
    pieces = PatternRenderer(ReportFacts(ReportScope.of_report(report))).render(
        "代表在这方面提出了{related_suggestion:cited*2}。"
    )
    written = (("event_related.suggestions", fingerprint(pieces)),)
    recipe = new_recipe(("event_background", "event_related")).changed(written=written)
    stored = draft_of_report(report).spliced(3, 3, [Paragraph(BODY, pieces, recipe)])
    Report.objects.update(document=tree_of(stored))
    assert "养老补贴" in clerk.get(reverse("report-side", args=[report.pk])).content.decode()
    refresh(report=Report.objects.get(), version=report.version, by=OPERATOR)
    assert "养老补贴" not in draft_of_report(Report.objects.get()).text
