"""The chairperson's Word file, and a revision by a model."""

import argparse
import subprocess
from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.model_service import tasks
from daibiao.core.model_service.actions import TRIAL_WORD
from daibiao.core.places.models import Township
from daibiao.ops.commands import doctor
from daibiao.papers.reports.actions import add_chart, save_text
from daibiao.papers.reports.assistant.revisions.order import POLISH
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import CitableRecord, ReportFacts
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.cited_town import a_cited_report
from daibiao.papers.reports.tests.drafting import an_inspection, drafted, index_of, retype, text_of
from daibiao.papers.reports.tests.word_files import edited_in_word
from tests.support.builders import OPERATOR, some_opinions
from tests.support.chat_server import ChatServer, Reply, error_reply
from tests.support.token_lines import read_line

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def report(town: Township) -> Report:
    inspection = an_inspection(town, "视察农村饮水工程", date(2025, 5, 12), deputies=18, opinions=4)
    some_opinions(town, 1)  # said by 赵金锁
    report = drafted(town)
    title = draft_of_report(report).paragraphs[0]
    key = ReportFacts(ReportScope.of_report(report)).key(CitableRecord("inspection", inspection))
    lines = (
        "一年来，主席团扎实工作，完成了各项任务。",
        (
            "监督要到现场看实情。全年共组织视察【1#record.inspection.count】次。"
            f"组织【18#record.inspection.deputies@id={key}】名代表视察了【农村饮水工程#record.inspection.topic@id={key}】。"
        ),
    )
    draft = Draft((title, *(Paragraph("body", read_line(line)) for line in lines)))
    return save_text(report=report, version=report.version, draft=draft, by=OPERATOR)


def exported(clerk: Client, report: Report) -> bytes:
    return clerk.get(f"/report/{report.pk}/export/docx/?anyway=1").content


def upload(clerk: Client, report: Report, file: bytes) -> Any:
    return clerk.post(
        f"/report/{report.pk}/word/", {"file": SimpleUploadedFile("主席改.docx", file)}
    )


def accept(clerk: Client, report: Report, preview: Any) -> None:
    changes = [change.model_dump_json() for change in preview.context["comparison"].changes]
    fields = {
        "version": report.version,
        "change": changes,
        "sent": preview.context["form"]["sent"].value() or "",
    }
    clerk.post(f"/report/{report.pk}/revise/", fields)
    report.refresh_from_db()


@pytest.mark.parametrize("form", ["presidium", "table", "suggestions"])
def test_an_untouched_file_gives_no_change(clerk: Client, town: Township, form: str) -> None:
    report = drafted(town, form)
    clerk.post(f"/report/{report.pk}/dress/", {"mark": "青山镇人大文件", "printed_by": "人大办"})
    add_chart(report=report, version=1, slug="training", after=0, by=OPERATOR)
    file = exported(clerk, report)
    for _ in ("with the export on record", "exported by an earlier release"):
        assert "正文没有新的改动" in upload(clerk, report, file).text
        report.word_exports.all().delete()


def test_returned_file_shows_only_its_changes_and_keeps_links(
    clerk: Client, report: Report
) -> None:
    file = edited_in_word(
        exported(clerk, report),
        {"扎实工作": "埋头苦干", "组织18名": "组织20名", "工作报告": "工作情况报告"},
    )
    codes = [placed.chip.code for placed in draft_of_report(report).chips]
    retype(report, "看实情", "察实情")
    preview = upload(clerk, report, file)
    assert len(preview.context["revisions"]) == 3
    assert "“18”被改成了“20”" in preview.text
    accept(clerk, report, preview)
    assert all(expected in text_of(report) for expected in ("埋头苦干", "察实情", "组织20名"))
    assert report.name == "青山镇人民代表大会主席团工作情况报告"
    assert [placed.chip.code for placed in draft_of_report(report).chips] == codes
    assert [(s.placed.chip.text, s.now) for s in review_of(report).changed] == [("20", "18")]
    assert (Report.objects.count(), Template.objects.count()) == (1, 0)
    assert "正文没有新的改动" in upload(clerk, report, file).text


@pytest.mark.only_on("sqlite")
@pytest.mark.needs("libreoffice")
def test_a_file_saved_by_another_word_processor_gives_no_change(
    clerk: Client, report: Report, tmp_path: Path
) -> None:
    (tmp_path / "a.docx").write_bytes(exported(clerk, report))
    profile = f"-env:UserInstallation={(tmp_path / 'profile').as_uri()}"
    command = [
        "soffice",
        profile,
        "--headless",
        "--convert-to",
        "docx",
        "--outdir",
        "saved",
        "a.docx",
    ]
    subprocess.run(command, cwd=tmp_path, check=True, capture_output=True)  # noqa: S603
    assert (
        "正文没有新的改动" in upload(clerk, report, (tmp_path / "saved/a.docx").read_bytes()).text
    )


@pytest.mark.parametrize("file", [b"PK\x03\x04broken", "关于放假的通知\n明天放假。".encode()])
def test_another_file_is_refused(clerk: Client, report: Report, file: bytes) -> None:
    assert upload(clerk, report, file).status_code == 422


def polisher(clerk: Client, report: Report) -> Callable[..., Any]:
    asked = {"index": index_of(report, "饮水"), "version": report.version}
    return lambda **more: clerk.post(f"/report/{report.pk}/polish/", asked | more)


def paragraph_in(prompt: str) -> str:
    return prompt.partition("【现稿】\n")[2].partition("\n\n")[0]


def test_without_a_service_nothing_is_sent(clerk: Client, report: Report) -> None:
    polish = polisher(clerk, report)
    assert "没有开通" in polish(shown=polish().context["shown"]).text


def test_a_request_is_shown_first_and_its_hidden_words_come_back(
    clerk: Client, report: Report, chat_server: ChatServer
) -> None:
    retype(report, "看实情。", "看实情。上堡村赵金锁（13800001234）等35户受益。")
    polish = polisher(clerk, report)
    page = polish(instruction="赵金锁的事留着", wish="polish").context
    assert chat_server.requests == []
    assert all(
        words in page["outgoing"] for words in (POLISH, "视察了农村饮水工程。［", "【依据】")
    )
    assert not any(words in page["outgoing"] for words in ("赵", "1234", "扎实工作"))
    reworded = paragraph_in(page["outgoing"]).replace("全年共", "一年来**先后**")
    chat_server.queue(
        f"<think>想想</think>好的，以下是修改后的段落：\n\n{reworded}\n\n如需调整，请告诉我。"
    )
    preview = polish(shown=page["shown"])
    assert chat_server.prompts == [page["outgoing"]]
    expected = text_of(report).replace("全年共", "一年来先后")
    accept(clerk, report, preview)
    assert text_of(report) == expected


@pytest.mark.parametrize(
    ("reply", "status", "message"),
    [
        (error_reply(400, message="Content Exists Risk"), 422, "内容审核"),
        (Reply(paragraph_in, finish_reason="length"), 422, "不完整"),
        (Reply(lambda prompt: paragraph_in(prompt).replace("18名", "28名")), 200, "1处待确认"),
    ],
)
def test_a_bad_answer_is_refused_or_shown_with_its_verdict(
    clerk: Client, report: Report, chat_server: ChatServer, reply: Reply, status: int, message: str
) -> None:
    chat_server.queue(reply)
    polish = polisher(clerk, report)
    answer = polish(shown=polish().context["shown"])
    assert (answer.status_code, message in answer.text) == (status, True)


def test_a_request_is_found_again_and_does_not_undo_a_later_edit(
    clerk: Client, report: Report, chat_server: ChatServer, settings: Any
) -> None:
    def is_told(words: str) -> set[bool]:
        return {
            words in clerk.get(page).text
            for page in ("/", "/report/", f"/report/{report.pk}/side/")
        }

    settings.TASKS = {"default": {"BACKEND": "django_tasks_db.DatabaseBackend"}}
    chat_server.queue(lambda prompt: paragraph_in(prompt).replace("全年共", "一年来先后"))
    polish = polisher(clerk, report)
    shown = polish().context["shown"]
    address = polish(shown=shown)["Location"]
    assert "没有再次发送" in polish(shown=shown).text
    assert is_told("大模型正在修改") == {True}
    tasks.answer.call(clerk.get(address).context["model_request"].pk)
    assert is_told("还没有采用") == {True}
    (change,) = clerk.get(address).context["comparison"].changes
    assert (change.is_ticked, "一年来先后组织视察1次" in change.text) == (True, True)
    retype(report, "看实情", "察实情")
    preview = clerk.get(address)
    assert [change.is_conflict for change in preview.context["comparison"].changes] == [True]
    accept(clerk, report, preview)
    assert is_told("还没有采用") == {False}


@pytest.mark.parametrize("form", ["presidium", "briefing"])
def test_exported_text_comes_back_unchanged(clerk: Client, town: Township, form: str) -> None:
    report = a_cited_report(town, form)
    text = clerk.get(f"/report/{report.pk}/export/txt/?anyway=1").content.decode("utf-8-sig")
    comparison = clerk.post(f"/report/{report.pk}/word/", {"text": text}).context["comparison"]
    assert (comparison.changes, comparison.elsewhere) == ([], [])


def test_doctor_shows_the_services_own_error(
    chat_server: ChatServer, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(doctor, "CHECKS", ())
    doctor.add_arguments(parser := argparse.ArgumentParser())
    assert (doctor.run(parser.parse_args([])), chat_server.requests) == (0, [])
    chat_server.queue("收到", TRIAL_WORD, "收到", "没有口令")
    chat_server.queue(error_reply(401, code="invalid_api_key", message="Bad key sk-test"))
    assert doctor.run(parser.parse_args(["--polish"])) == 0
    assert doctor.run(parser.parse_args(["--polish"])) == doctor.EXIT_PROBLEMS
    assert "读不完一整份依据清单" in capsys.readouterr().out
    assert doctor.run(parser.parse_args(["--polish"])) == doctor.EXIT_PROBLEMS
    assert "401 invalid_api_key Bad key ***" in capsys.readouterr().out
