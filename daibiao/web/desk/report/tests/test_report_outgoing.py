"""A resident's words leave only as a chosen case, and a news item only as its cleared text."""

from datetime import date
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import Role
from daibiao.core.registers.actions import save
from daibiao.office.entries.register_row import wrap_row
from daibiao.ops import cli
from daibiao.papers.binder.checklist import Item
from daibiao.papers.binder.news import narrative_of
from daibiao.papers.binder.output import write_record_sheet
from daibiao.papers.binder.platform import platform_fields, title_for_file
from daibiao.papers.binder.tests.test_volume import file_of
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet
from daibiao.papers.reports.assistant.revision_orders import place_order
from daibiao.papers.reports.editing.from_records.case_choice import likely_cases
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.tests.cited_town import (
    a_cited_report,
    answered,
    facts_of,
    link_request_of,
    problems,
)
from daibiao.papers.reports.tests.drafting import a_suggestion, drafted, text_of
from daibiao.papers.reports.tests.test_fact_sheet import a_news_item, request_of
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import Inspection
from tests.support.builders import OPERATOR, a_county, a_township, an_account
from tests.support.forms import open_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PRIVATE = "女娃被继父打伤不敢回家"
NEWS = (
    "镇人大组织15名代表走访慰问困难群众。\n“你们年年都来，我心里暖和。”一位老人说。\n"
    "家住东岭村桥西的贺长庚脸上满是笑容。这次活动共走访62户。"
)


@pytest.fixture
def report() -> Report:
    report = a_cited_report(a_township(county=a_county()))
    reword(PRIVATE)
    return report


@pytest.fixture
def clerk(report: Report, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, report.township))
    return client


def reword(content: str) -> None:
    opinion = Opinion.objects.get()
    opinion.content = content
    save(row=opinion, township=opinion.township_id, by=OPERATOR)


def choose(clerk: Client, report: Report, words: str) -> None:
    request_of(report)
    form = open_form(clerk, reverse("report-sheet", args=[report.pk]), "case")
    marks = form.element.xpath(".//label[contains(., $words)]/input/@value", words=words)
    assert form.send(clerk, do="cases", case=marks).status_code == 302


def test_a_case_is_in_no_request_until_it_is_chosen(clerk: Client, report: Report) -> None:
    request_of(report)
    answered(report, f"群众反映{PRIVATE}。［<继父>］")
    checked = problems(report)

    def leaves() -> list[bool]:
        polish = place_order(
            report=report, instruction=f"有人说{PRIVATE}。", part=None, by=OPERATOR
        )
        requests = (request_of(report), link_request_of(report), polish)
        return ["继父" in request for request in requests]

    assert leaves() == [False] * 3
    choose(clerk, report, PRIVATE)
    assert leaves() == [True] * 3
    assert problems(report) == checked == []
    choose(clerk, report, "没有这件事")
    assert leaves() == [False] * 3


def test_a_choice_lapses_when_the_words_change(clerk: Client, report: Report) -> None:
    choose(clerk, report, PRIVATE)
    reword("有抑郁症，多次想轻生")
    assert "抑郁" not in request_of(report)


def test_an_open_matter_can_be_chosen_despite_a_warning(clerk: Client, report: Report) -> None:
    values = {"speaker": "尚玉兰", "content": "尚玉兰想申请低保", "received_on": date(2025, 9, 1)}
    opinion = Opinion(township=report.township, **values)
    save(row=opinion, township=opinion.township_id, by=OPERATOR)
    assert "低保" not in request_of(report)
    choose(clerk, report, "可能是个人或家庭的私事")
    assert "尚未解决。反映内容：尚某某想申请低保" in request_of(report)


@pytest.mark.usefixtures("report")
def test_the_command_sends_proposed_cases_only_when_told(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(cli, "require_database", lambda: None)  # the tests' has no file
    sheet = tmp_path / "sheet.txt"
    command = ["draft", "presidium", "--town", "qingshan", "--year", "2025", "--sheet", str(sheet)]
    cli.dispatch([*command, "--with-cases"])
    assert PRIVATE in sheet.read_text("utf-8")
    cli.dispatch(command)
    assert PRIVATE not in sheet.read_text("utf-8")
    assert f"没有发出  问题：{PRIVATE}" in capsys.readouterr().err


def test_sheet_and_volume_have_the_text_that_she_cleared(clerk: Client, report: Report) -> None:
    row = Inspection.objects.get()
    a_news_item(row, NEWS, is_cleared=True)

    def texts() -> list[str]:
        entry = wrap_row("inspections", row, row.event.township, 2025)
        return [request_of(report), "".join(narrative_of(entry).news)]

    for text in texts():
        assert "（略）。家住东岭村桥西的贺某某脸上满是笑容。这次活动共走访62户" in text
    assert "可能是人名" in clerk.get(reverse("report-sheet", args=[report.pk])).text
    entries = CurrentFactSheet.of_report(report).entries
    form = open_form(clerk, reverse("row-cleared-news", args=["inspections", row.pk]), "more")
    assert "原文里没有“桥东”" in form.send(clerk, more="桥东").text
    form.send(clerk, more="东岭村桥西", kept=[0, 1, 2, 3])
    for text in texts():
        assert "我心里暖和。”一位老人说。家住某某的贺某某脸上满是笑容。（略）" in text
    assert (
        CurrentFactSheet.of_report(report).entries == entries
    )  # no sentence learns of a changed record
    assert RecordNote.objects.get(book="inspections").material == NEWS


def test_what_an_earlier_release_cut_off_does_not_leave_unread(report: Report) -> None:
    note = a_news_item(Inspection.objects.get(), NEWS, is_cleared=False)
    note.cleared_digest = note.material_digest
    note.save()
    assert "桥西" not in request_of(report)
    assert CurrentFactSheet.of_report(report).uncleared_news(OPERATOR) == [note]


def test_masked_words_do_not_leave_in_the_events_title_or_place(clerk: Client) -> None:
    row = Inspection.objects.get()
    event = row.event
    event.title, event.place = "为贺长庚修路到桥西", "东岭村桥西"
    event.save()
    a_news_item(row, NEWS, is_cleared=True)
    form = open_form(clerk, reverse("row-cleared-news", args=["inspections", row.pk]), "more")
    form.send(clerk, more="桥西，笑容")
    entry = wrap_row("inspections", row, event.township, 2025)
    volume = file_of(event.township, [Item("监督", "视察", ("inspections",))], "docx")
    texts = [str(platform_fields(entry, OPERATOR)), title_for_file(event)]
    for file in (volume, write_record_sheet(entry, "docx")):
        with ZipFile(BytesIO(file)) as parts:
            texts.append("".join(parts.read(n).decode() for n in parts.namelist() if ".xml" in n))
    for text in texts:
        assert "为贺某某修路" in text
        assert "长庚" not in text
        assert "桥西" not in text


DENUNCIATION = "村会计把三组的退耕还林款打到自己亲戚卡上"


@pytest.mark.parametrize("column", ["content", "title", "outcome_line"])
def test_a_copy_of_a_confidential_opinion_is_neither_sent_nor_proposed(
    report: Report, column: str
) -> None:
    town = report.township
    values = {"title": "关于核查补助款的建议", "outcome_line": "款项已追回", column: DENUNCIATION}
    a_suggestion(town, **values)
    before = drafted(town)
    assert DENUNCIATION in text_of(before)
    opinion = Opinion(township=town, content=DENUNCIATION, received_on=date(2024, 3, 4))
    opinion.speaker, opinion.secret = "漆万仓", True
    save(row=opinion, township=town.pk, by=OPERATOR)
    cases = likely_cases(ReportFacts(ReportScope.of_report(before)))
    texts = [
        *facts_of(before).values(),
        request_of(before),
        place_order(report=before, instruction="写短一些", part=None, by=OPERATOR),
        text_of(drafted(town)),
        *(str((case.sources, case.story)) for case in cases),
    ]
    assert [text for text in texts if "亲戚" in text] == []


def test_a_suggestion_gets_no_own_words_of_a_confidential_opinion(clerk: Client) -> None:
    opinion = Opinion.objects.get()
    address = f"/registers/suggestions/new/?from=opinions:{opinion.pk}"
    assert opinion.content in clerk.get(address).text
    opinion.secret = True
    save(row=opinion, township=opinion.township_id, by=OPERATOR)
    assert opinion.own_words not in clerk.get(address).text
