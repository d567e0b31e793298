"""A borrowed template's sentences are places to settle, and the command says the same."""

import argparse
import io
import json
from pathlib import Path
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.ops.commands import report as command
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet
from daibiao.papers.reports.assistant.returned_texts import adopt_answer
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.review.stored import review_of
from daibiao.text.documents.reader import read
from daibiao.web.desk.report.tests.test_place_cards import clerk, recorded_town
from tests.support.builders import OPERATOR
from tests.support.paper_page import PaperPage

__all__ = ["clerk", "recorded_town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LINES = (
    "XXX镇人大工作汇报",
    "一、联系群众",
    "镇人大开展“夜访百家”活动。新装路灯XX盏。",
    "二、下一步工作打算",
    "结合党史学习教育，加强监督。",
    "##paidend##",
)


def word_file() -> bytes:
    document, file = docx.Document(), io.BytesIO()
    for line in LINES:
        document.add_paragraph(line)
    document.save(file)
    return file.getvalue()


def start(clerk: Client, address: str = "?year=2025", **fields: Any) -> Report:
    sent = {"source": "file", "file": SimpleUploadedFile("借.docx", word_file()), "span": "office"}
    assert clerk.post(f"/report/new/{address}", sent | fields).status_code == 302
    return Report.objects.latest("pk")


def test_each_sentence_takes_an_answer_and_her_file_follows(clerk: Client) -> None:
    report = start(clerk)
    page = PaperPage(clerk, report)
    assert "台账里没有“夜访百家”" in page.part("sign-off/").text
    page.type("XX盏", "20")
    page.press(page.todos[-1], "删去")
    assert not page.can_be_signed
    ended = page.todos[-1]
    alternative = page.card(ended).context["card"].actions[1]
    page.press(ended, alternative.label)
    assert page.edit("instead", **alternative.fields).status_code == 422
    page.press(None, "都确有其事")
    assert page.can_be_signed
    text = read(clerk.get(f"/report/{report.pk}/export/docx/").content)
    assert "“夜访百家”" in text
    assert text.strip().endswith("二、下一步工作打算\n加强监督。")


def test_signing_tells_what_came_with_the_template(clerk: Client) -> None:
    document, file = docx.Document(), io.BytesIO()
    document.add_paragraph("双河镇人大工作汇报")
    document.add_paragraph("代表们为修桥捐款10万元。")
    document.save(file)
    report = start(clerk, file=SimpleUploadedFile("借.docx", file.getvalue()))
    paper = PaperPage(clerk, report)
    paper.press("10万元", "保留原文")
    paper.settle_all()
    report.refresh_from_db()
    url = f"/report/{report.pk}/sign-off/"
    page = clerk.get(url)
    assert (page.context["typed_count"], page.context["lent_count"]) == (0, 1)
    sent = {"version": report.version, "accepted": [c.identity for c in page.context["caveats"]]}
    assert "模板里原有的数，请改掉" in clerk.post(url, sent | {"source": "财政所"}).text
    clerk.post(url, sent | {"own": "捐款收据"})
    assert report.editions.get().typed[0]["source"] == "模板里原有的数：捐款收据"


def test_a_mostly_borrowed_paper_offers_the_towns_own(clerk: Client) -> None:
    report = start(clerk)
    offer = clerk.get(f"/report/{report.pk}/side/").context["own_paper"]
    sent = {"source": offer["form"].slug, "first": "2025-01-01", "last": "2025-12-31"}
    clerk.post("/report/new/?year=2025", sent)
    own = Report.objects.latest("pk")
    assert (own.form, review_of(own).borrowed) == ("briefing", [])
    clerk.post("/report/new/?year=2025", sent | {"pattern": offer["template"]})
    sheet = CurrentFactSheet.of_report(Report.objects.latest("pk"))
    assert sheet.past_report
    assert sheet.past_report.text == "一、联系群众\n二、下一步工作打算"
    assert "不是本单位的事" in sheet.past_report.heading


def test_she_says_whose_text_it_is(clerk: Client) -> None:
    report = start(clerk)
    sent = {"version": report.version, "subject": "town", "span": "office", "whose": "own"}
    clerk.post(f"/report/{report.pk}/scope/", sent)
    assert clerk.get(f"/report/{report.pk}/side/").context["own_paper"] is None
    assert Template.objects.get().is_borrowed is False


def test_a_models_answer_gets_the_same_look_up(clerk: Client) -> None:
    report = start(clerk, "?year=2025", by_model="")
    assert report.form == "briefing"
    answer = "\n".join(
        [*LINES[:2], "镇人大开展“夜访百家”活动。" + "依法履职，联系群众。" * 20, *LINES[3:5]]
    ).replace("XXX", "青山")
    adopt_answer(report=report, version=report.version, text=answer, model="某模型", by=OPERATOR)
    report.refresh_from_db()
    assert [one.finding.quote for one in review_of(report).borrowed] == ["夜访百家", "党史学习教育"]


@pytest.mark.usefixtures("clerk")
def test_the_command_says_the_same(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    given, out, parser = tmp_path / "借.docx", tmp_path / "出.docx", argparse.ArgumentParser()
    given.write_bytes(word_file())
    command.add_arguments(parser)
    words = [str(given), "--town", "qingshan", "--year", "2025", "-o", str(out)]
    command.run(parser.parse_args([*words, "--json", "--comments"]))
    said = json.loads(capsys.readouterr().out)
    assert [one["words"] for one in said["borrowed"]] == [["夜访百家"], ["党史学习教育"]]
    assert all(read(given)[one["start"] : one["end"]] == one["quote"] for one in said["borrowed"])
    assert said["copied_share"] == 1
    comments = [comment.text for comment in docx.Document(str(out)).comments]
    for told, comment in zip(("夜访百家", "待填", "已经结束", "应删去"), comments, strict=True):
        assert told in comment
