"""Papers in people's own wording are checked and filled alike by commands and pages."""

import json
import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.ops.cli import main
from daibiao.papers.reports.check_results import ProblemLevel, ValueVerdict
from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.verification import VerifiedPaper, verify_paper, verify_text
from daibiao.papers.reports.models import Edition, Report
from daibiao.text.documents.reader import read
from daibiao.text.documents.tests.test_word_comments import commented_words
from tests.support.builders import an_account
from tests.support.chat_server import ChatServer
from tests.support.example_town import load_example_town
from tests.support.link_answers import answer_to
from tests.support.paper_page import PaperPage
from tests.support.renewal import renew_text
from tests.support.shared_samples import SAMPLES

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.slow]
HERE = ("--town", "liuxi", "--year", "2026")
TITLE = "柳溪镇2026年人大工作总结\n"
PAPER = TITLE + "上门找代表的乡亲有86人次。全镇新修公路5公里。\n"
LINKS = ("<代表接待群众66>|66人次", "无")
LABELLED = Path(__file__).parents[1] / "daibiao/papers/reports/tests/labelled_sentences.txt"
Run = Callable[..., tuple[int, Any]]


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    return load_example_town()


@pytest.fixture
def clerk(town: Township, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, town))
    return client


@pytest.fixture
def run(
    town: Township,
    tmp_path: Path,
    settings: Settings,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> Run:
    """Run a command in a folder of its own; return its code, and its JSON or else its message."""
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path, secret_key="k" * 50)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("daibiao.ops.cli.use_utf8", lambda: None)  # pytest listens

    def run(*arguments: str) -> tuple[int, Any]:
        code, printed = main([*arguments, *HERE, "--json"]), capsys.readouterr()
        return code, printed.err if code == 2 else json.loads(printed.out)

    return run


def sample(town: Township, name: str) -> VerifiedPaper:
    return verify_paper(
        SAMPLES / "checking" / name, recent_facts(ReportScope(town, period_of(town, 2026)))
    )


def checked_text(town: Township, text: str) -> VerifiedPaper:
    return verify_text(text, recent_facts(ReportScope(town, period_of(town, 2026))))


def words_with(paper: VerifiedPaper, verdict: ValueVerdict) -> dict[str, str]:
    values = (value for sentence in paper.sentences for value in sentence.values)
    return {v.words: v.correction for v in values if v.verdict is verdict and not v.is_question}


def questions_of(paper: VerifiedPaper) -> set[str]:
    return {value.words for one in paper.sentences for value in one.values if value.is_question}


@pytest.mark.parametrize(
    ("name", "agreeing", "uncompared", "asked"),
    [
        (
            "true-one-day.txt",
            "16人次 2条 3条 46人次",
            "2022年5月 5月6日 林晓梅",
            "104% 102%",
        ),
        ("true-plain.txt", "25% 75% 12.5% 2项 14名 66人", "4.1亿元 7% 19600元 5公里", "85.7%"),
    ],
)
def test_a_true_paper_has_no_error(
    town: Township, name: str, agreeing: str, uncompared: str, asked: str
) -> None:
    paper = sample(town, name)
    assert all(
        one.level != "error" and any(v.is_question for v in one.values) for one in paper.doubted
    )
    assert questions_of(paper) <= set(asked.split())
    assert words_with(paper, ValueVerdict.AGREES).keys() >= set(agreeing.split())
    assert words_with(paper, ValueVerdict.NOT_COMPARED).keys() >= set(uncompared.split())
    comments = "".join(commented_words(paper.word_file()))
    assert all(words in comments for words in uncompared.split())


def test_an_events_number_is_corrected_from_its_record_and_no_neighbours_agrees(
    town: Township,
) -> None:
    paper = sample(town, "wrong-but-agrees.txt")
    assert words_with(paper, ValueVerdict.DIFFERS) == {"14条": "2条", "102人次": "46名"}
    assert words_with(paper, ValueVerdict.NOT_COMPARED).keys() >= {
        "50余人",
        "四次",
        "52人",
        "66人次",
    }
    assert "3月10日" in paper.doubted[0].problems[0].message


@pytest.mark.parametrize(
    ("text", "asked"),
    [
        ("杨坪村老年食堂投资28万元。", {"28万元"}),
        ("杨坪村老年食堂投资18万元。", set()),
        ("杨坪村集体经济收入28万元。", set()),
    ],
)
def test_another_cost_of_a_villages_project_is_asked_about(
    town: Township, text: str, asked: set[str]
) -> None:
    assert questions_of(checked_text(town, TITLE + text)) == asked


def test_wrong_shares_and_numbers_in_kindred_words_are_errors(town: Township) -> None:
    wrong = {
        "3件": "2件",
        "52%": "25%",
        "85%": "75%",
        "3项": "2项",
        "24名": "14名",
        "86人": "66人次",
    }
    assert (
        words_with(sample(town, "wrong-plain.txt"), ValueVerdict.DIFFERS).items() >= wrong.items()
    )


@pytest.mark.parametrize(
    ("words", "verdict"),
    [
        ("收到代表建议8件，其中农田水利类2件、其他方面<6件>。", ValueVerdict.AGREES),
        ("收到代表建议8件，其中农田水利类2件、其他方面<7件>。", ValueVerdict.DIFFERS),
        ("收到锦旗9面，其中红色<3面>，占50%。", ValueVerdict.NOT_COMPARED),
        ("3月10日，代表在东岭村代表之家值班。全镇全年收集群众意见<14条>。", ValueVerdict.AGREES),
        ("3月10日，代表在东岭村代表之家值班。收到代表建议<9件>。", ValueVerdict.NOT_COMPARED),
        ("3月11日，开展集中走访。当天收集群众意见建议<14条>。", ValueVerdict.NOT_COMPARED),
        ("镇十九届人大九次会议通过决议<3项>。", ValueVerdict.AGREES),
        ("镇十九届人大十次会议通过决议<1项>。", ValueVerdict.AGREES),
        ("全镇有妇女代表<19名>。", ValueVerdict.DIFFERS),
        ("全年召开主席团会议<5 次>。", ValueVerdict.DIFFERS),
    ],
)
def test_the_paragraph_says_what_a_number_is_of(
    town: Township, words: str, verdict: ValueVerdict
) -> None:
    paper = checked_text(town, TITLE + re.sub("[<>]", "", words))
    assert re.findall("<(.*)>", words)[0].replace(" ", "") in words_with(paper, verdict)


@pytest.mark.parametrize(
    ("words", "asked"), [("现场解决问题5个。", "5个"), ("3名县人大代表参加。", "3名")]
)
def test_other_words_beside_an_events_number_make_only_a_question(
    town: Township, words: str, asked: str
) -> None:
    paper = checked_text(town, f"{TITLE}4月16日，到东岭村视察农村饮水安全。{words}")
    assert questions_of(paper) == {asked}


@pytest.mark.parametrize(
    ("whole", "errors"),
    [("本次会议共收到代表提出的议案、建议、意见8件", []), ("全年收集群众意见建议40条", ["17件"])],
)
def test_the_parts_of_a_total_are_no_error_by_another_register(
    town: Township, whole: str, errors: list[str]
) -> None:
    paper = checked_text(town, f"{TITLE}{whole}。其中：有关道路交通方面的17件。")
    wrong = (value for value in paper.sentences[-1].values if value.verdict is ValueVerdict.DIFFERS)
    assert [value.words for value in wrong if "群众意见" in value.message] == errors


@pytest.mark.parametrize("name", ["done-or-not.txt", "with-tables.docx"])
def test_only_done_said_of_an_open_matter_is_an_error(town: Township, name: str) -> None:
    found = [
        (problem.level, sentence.words_of(problem))
        for sentence in sample(town, name).sentences
        for problem in sentence.problems
        if problem.cause == "unsolved"
    ]
    ((level, words),) = found
    assert (level, words.endswith(("已竣工投入使用", "已完工"))) == (ProblemLevel.ERROR, True)


def test_a_cell_is_read_with_its_heading_and_a_serial_number_is_no_value(town: Township) -> None:
    word = sample(town, "with-tables.docx")
    assert words_with(word, ValueVerdict.DIFFERS)["86"] == "68"
    assert words_with(word, ValueVerdict.AGREES).keys() >= {"96", "54"}
    assert (
        words_with(sample(town, "with-tables.pdf"), ValueVerdict.DIFFERS).keys().isdisjoint("125")
    )


def test_what_the_program_filled_is_never_an_error(town: Township) -> None:
    sentences = [line.partition(" | ")[0] for line in LABELLED.read_text("utf-8").splitlines()[1:]]
    sentences += [f"镇十九届人大{number}次会议通过决议XX项。" for number in "九十"]
    template = TITLE + "\n".join(sentences).replace("柳湾村", "东岭村").replace("上堡村", "茶山村")
    renewed, _ = renew_text(town, 2026, period_of(town, 2026), template)
    lines = [line for line in renewed.text.splitlines() if not (MARKS.search(line) or "XX" in line)]
    filled = [line for line in lines if line not in template]
    assert len(filled) > 20
    paper = checked_text(town, TITLE + "\n".join(filled))
    wrong = (one for one in paper.sentences if any(p.cause == "number" for p in one.problems))
    assert [(one.text, one.problems) for one in wrong] == []


def verdicts(document: Any) -> list[tuple[str, str, str]]:
    values = (value for sentence in document["sentences"][1:] for value in sentence["values"])
    return [(value["words"], value["verdict"], value["linked_by"]) for value in values]


def test_verify_does_not_pass_a_paper_with_blanks(run: Run) -> None:
    Path("paper.txt").write_text(f"{TITLE}收到代表建议XX件。", "utf-8")
    code, document = run("verify", "paper.txt")
    assert (code, document["notices"]) == (1, ["稿子里还有1处空着"])


def test_verify_takes_an_answer_from_a_file_or_from_the_service(
    run: Run, chat_server: ChatServer
) -> None:
    Path("paper.txt").write_text(PAPER, "utf-8")
    assert run("verify", "paper.txt")[0] == 1  # not compared
    code, written = run("verify", "paper.txt", "--sheet", "request.txt")
    request = Path("request.txt").read_text("utf-8")
    assert (code, written["blanks"], "86人次" in request) == (0, 2, False)
    Path("answer.txt").write_text(answer_to(request, *LINKS), "utf-8")
    chat_server.queue(answer_to(request, *LINKS))
    for way in (("--answer", "answer.txt"), ("--model",)):
        code, document = run("verify", "paper.txt", *way)
        assert verdicts(document) == [
            ("86人次", "differs", "model"),
            ("5公里", "not_compared", "model"),
        ]
    assert chat_server.prompts == [request]
    Path("paper.txt").write_text(PAPER.replace("上门找代表", "受到慰问"), "utf-8")
    code, message = run("verify", "paper.txt", "--answer", "answer.txt")
    assert (code, "另一份稿子" in message) == (2, True)
    assert not Report.objects.exists()


@pytest.mark.parametrize(
    "template",
    [re.sub(r"86|5(?=公里)", "XX", PAPER), PAPER.replace("2026", "2025")],
    ids=["blanks", "last year"],
)
def test_report_fills_from_an_answer(run: Run, template: str) -> None:
    Path("old.txt").write_text(template, "utf-8")
    assert run("report", "old.txt", "--sheet", "request.txt")[0] == 0
    Path("answer.txt").write_text(
        answer_to(Path("request.txt").read_text("utf-8"), *LINKS), "utf-8"
    )
    code, document = run("report", "old.txt", "--answer", "answer.txt", "-o", "new.docx")
    assert "上门找代表的乡亲有66人次。" in read(Path("new.docx"))
    (bound,), (left,) = document["bound"], document["open"]
    assert (bound["figure"], bound["value"]) == ("reception.visitors", 66)
    assert [template[one["start"] : one["end"]][-2:] for one in (bound, left)] == ["人次", "公里"]
    assert code == 1


def test_a_paper_is_linked_through_the_service_corrected_and_signed(
    clerk: Client, chat_server: ChatServer
) -> None:
    page = PaperPage.start(clerk, PAPER, year=2026)
    address = f"{page.url}second-reading/"
    asked = clerk.get(address).context
    assert "没有发送" in clerk.post(address, {"send": "", "shown": "other"}).text
    assert chat_server.prompts == []
    chat_server.queue(answer_to(asked["outgoing"], *LINKS))
    clerk.post(address, {"send": "", "shown": asked["shown"]})
    assert chat_server.prompts == [asked["outgoing"]]
    page.press("86人次", "改为66人次")
    page.settle_all()
    unticked = {"version": page.report.version}
    assert clerk.post(f"{page.url}sign-off/", unticked).status_code == 422
    page.sign()
    assert any("“5公里”没能核对" in one["message"] for one in Edition.objects.get().findings)


def test_the_mistakes_are_shown_and_nothing_true_is(town: Township) -> None:
    paper = checked_text(
        town,
        f"{TITLE}先后组织代表开展专题调研2次、集中视察1次、专题视察1次。\n代表共提出建议9件。\n"
        "票决的4件民生实事已完成3件，石桥村漫水桥改建工程已完成70%。茶山村硬化产业路4.2公里。",
    )
    assert words_with(paper, ValueVerdict.DIFFERS) == {"9件": "8件"}
    assert questions_of(paper) == {"4.2公里"}
    assert sum(len(sentence.problems) for sentence in paper.sentences) == 2


def test_a_share_that_contradicts_the_numbers_beside_it_is_an_error(town: Township) -> None:
    paper = checked_text(town, f"{TITLE}全镇修路16条，其中产业路5条，占27.8%。")
    assert [*words_with(paper, ValueVerdict.DIFFERS)] == ["27.8%"]
