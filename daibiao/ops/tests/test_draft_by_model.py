"""`daibiao draft` with `--sheet`, `--answer` and `--model`."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from daibiao.core.model_service.failures import ModelFailed
from daibiao.lib.refusal import Refused
from daibiao.ops.cli import find_command
from daibiao.ops.commands import draft
from daibiao.ops.input_guard import protecting_inputs
from daibiao.ops.parser import Parser
from daibiao.papers.reports.assistant.fact_sheets import NoSheet
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.tests.cited_town import SPEAKER, a_cited_report, with_numbers
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.writing.sheet.incoming import UnusableAnswer
from tests.support.builders import a_county, a_township
from tests.support.chat_server import ChatServer, Reply, error_reply

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

Run = Callable[..., tuple[int, Any]]
FAITHFUL = "一、主要工作回顾\n代表接待群众298人次。［<298人次>］\n谢谢大家的支持。［无］"
PAPER = Path("报告.txt")


@pytest.fixture(scope="module")
def _stored(module_transaction: None) -> Report:
    return a_cited_report(a_township(county=a_county()))


@pytest.fixture
def report(_stored: Report) -> Report:
    return Report.objects.get(pk=_stored.pk)


@pytest.fixture
def run(
    report: Report,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> Run:
    """Run the command in an empty folder; return its exit code and its JSON."""
    monkeypatch.chdir(tmp_path)
    parser = Parser("daibiao", "")
    draft.add_arguments(parser)

    def command(*flags: str, form: str = "presidium") -> tuple[int, Any]:
        words = [form, "--town", "qingshan", "--year", "2025", "--json", *flags]
        args = parser.parse_args(words)
        with protecting_inputs(find_command("draft", words), args):
            code = draft.run(args)
        return code, json.loads(capsys.readouterr().out)

    return command


def answer(run: Run, report: Report, text: str) -> tuple[int, Any]:
    Path("答复.txt").write_text(with_numbers(report, text), encoding="utf-8")
    return run("--answer", "答复.txt", "-o", str(PAPER))


def test_the_sheet_needs_no_paper_and_lists_its_facts(run: Run) -> None:
    code, document = run("--sheet", "请求.txt")
    request = Path("请求.txt").read_text(encoding="utf-8")
    assert code == 0
    assert len(document["facts"]) > 10
    assert all(f"［{fact['id']}］{fact['text']}\n" in request for fact in document["facts"])
    assert SPEAKER not in request


def test_a_faithful_answer_becomes_the_paper_without_its_marks(run: Run, report: Report) -> None:
    code, document = answer(run, report, FAITHFUL)
    (sentence,) = (one for one in document["sentences"] if one["facts"])
    assert code == 0
    assert (sentence["text"], sentence["problems"]) == ("代表接待群众298人次。", [])
    assert sentence["facts"] == [int(with_numbers(report, "<298人次>"))]
    assert "代表接待群众298人次。\n" in PAPER.read_text(encoding="utf-8")


def test_a_wrong_number_is_reported_and_marked_in_the_paper(run: Run, report: Report) -> None:
    code, document = answer(run, report, FAITHFUL.replace("群众298", "群众289"))
    (problem,) = (one for sentence in document["sentences"] for one in sentence["problems"])
    assert code == 1
    assert (problem["level"], problem["words"]) == ("error", "289人次")
    assert "298" in problem["message"]
    assert f"289人次。{UNCHECKED}" in PAPER.read_text(encoding="utf-8")


@pytest.mark.parametrize("text", ["代表接待群众298人次。", "抱歉，我无法完成这个请求。"])
def test_an_answer_without_marks_gives_no_paper(run: Run, report: Report, text: str) -> None:
    with pytest.raises(UnusableAnswer):
        answer(run, report, text)
    assert not PAPER.exists()


def test_an_answer_needs_the_sheet_of_its_own_paper(run: Run, report: Report) -> None:
    answer(run, report, FAITHFUL)
    with pytest.raises(NoSheet):
        run("--answer", "答复.txt", "-o", "总结.txt", form="summary")
    assert not Path("总结.txt").exists()


@pytest.mark.parametrize(
    "flags",
    ["", "--model", "--answer a.txt", "--answer a.txt --model -o b.txt", "--sheet a.txt -o a.txt"],
)
def test_flags_that_do_not_go_together_are_refused(run: Run, flags: str) -> None:
    Path("a.txt").write_text("原有的文件", encoding="utf-8")
    with pytest.raises(Refused):
        run(*flags.split())
    assert Path("a.txt").read_text(encoding="utf-8") == "原有的文件"


def test_the_service_writes_and_reads_again(
    run: Run, report: Report, chat_server: ChatServer
) -> None:
    chat_server.queue(with_numbers(report, FAITHFUL), "第2句：依据里没有\n复核完毕")
    code, document = run("--model", "-o", str(PAPER))
    (problem,) = (one for sentence in document["sentences"] for one in sentence["problems"])
    assert (code, document["second_reader"], problem["level"]) == (1, True, "look")
    assert "依据里没有" in problem["message"]
    assert "【依据】" in chat_server.prompts[0]


def test_the_paper_is_written_though_the_second_reading_fails(
    run: Run, report: Report, chat_server: ChatServer
) -> None:
    chat_server.queue(with_numbers(report, FAITHFUL), error_reply(403, message="no"))
    code, document = run("--model", "-o", str(PAPER))
    assert (code, document["second_reader"], PAPER.exists()) == (0, False, True)


@pytest.mark.parametrize(
    "reply",
    [
        Reply("代表接待群众298人次。［1］", finish_reason="length"),
        Reply("", finish_reason="content_filter"),
        error_reply(401, message="wrong key"),
    ],
)
def test_a_failure_of_the_service_gives_no_paper(
    run: Run, chat_server: ChatServer, reply: Reply
) -> None:
    chat_server.queue(reply)
    with pytest.raises(ModelFailed):
        run("--model", "-o", str(PAPER))
    assert not PAPER.exists()


def test_no_service_gives_no_paper(run: Run) -> None:
    with pytest.raises(ModelFailed):
        run("--model", "-o", str(PAPER))
    assert not PAPER.exists()
