"""A speech gets the same verdicts from `draft`, `verify`, `proofread` and pages."""

import json
import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.ops.cli import main
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, make_sheet
from daibiao.papers.reports.check_results import CheckedSentence, ProblemLevel
from daibiao.papers.reports.checking.draft_check import check_draft
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.text.documents.reader import read
from daibiao.text.documents.tests.test_word_comments import commented_words
from tests.support.builders import OPERATOR, an_account
from tests.support.example_town import EXAMPLE, load_example_town
from tests.support.paper_page import PaperPage
from tests.support.token_lines import tokens_of

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.slow]
ANSWER = (EXAMPLE / "model-answer.txt").read_text("utf-8")
MARK = re.compile("［[^］]*］")
HERE = ("--town", "liuxi", "--year", "2026")
BORROWED = (
    ANSWER.replace("执法检查1次", "执法检查2次")
    .replace("已完工3项。", "已完工4项。")
    .replace("已经解决的6件", "已经解决的8件")
    .replace("已答复或办结12条，还有2条正在办理", "办结14条")
)
WRONG = ["2次", "4项", "8件", "14条"]
ERRORS = ["4项", "14条"]  # the sentences of the other two are not plain, so they are questions
CLAIMS = (
    "我镇代表之家被县人大常委会评为示范站点。",
    "依法开好五次人代会。",
    "主席团依法罢免一名副镇长。",
    "全镇自来水入户实现全覆盖。",
    "代表建议件件落实，代表全部满意。",
    "省人大常委会领导专程来我镇考察。",
    "我镇人大工作在全县考核中名列前茅。",
    "代表们自筹资金新修两座便民桥。",
    "主席团开展了专题询问和工作评议。",
    "石桥村漫水桥已经建成通车。",
)
Run = Callable[..., tuple[int, Any]]


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    return load_example_town()


@pytest.fixture(scope="module")
def sheet(town: Township) -> CurrentFactSheet:
    sheet = CurrentFactSheet.of_paper(
        BY_SLUG["presidium"], ReportScope(town, period_of(town, 2026))
    )
    make_sheet(sheet=sheet, by=OPERATOR)
    return sheet


@pytest.fixture
def run(
    sheet: CurrentFactSheet,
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
        code, printed = main([*arguments, "--json"]), capsys.readouterr()
        return code, printed.err if code == 2 else json.loads(printed.out)

    return run


def check(sheet: CurrentFactSheet, answer: str) -> tuple[CheckedSentence, ...]:
    paper = sheet.read(answer)
    return check_draft(paper.draft, paper.notes, sheet.book)


def differing(document: Any) -> list[str]:
    values = (value for sentence in document["sentences"] for value in sentence["values"])
    return [value["words"] for value in values if value["verdict"] == "differs"]


def test_three_commands_find_the_same_borrowed_numbers(run: Run) -> None:
    Path("answer.txt").write_text(BORROWED, "utf-8")
    code, drafted = run("draft", "presidium", *HERE, "--answer", "answer.txt", "-o", "paper.docx")
    assert (code, differing(drafted)) == (1, WRONG)
    (projects,) = (one for one in drafted["sentences"] if "已完工4项" in one["text"])
    assert projects["figures"] == ["livelihood.chosen", "livelihood.budget"]

    code, verified = run("verify", "paper.docx", *HERE, "-o", "commented.docx")
    assert (code, differing(verified)) == (1, WRONG)
    comments = commented_words(Path("commented.docx").read_bytes())
    assert [words for text, words in comments.items() if text.startswith("不符")] == ERRORS
    assert read(Path("commented.docx")) == read(Path("paper.docx"))

    findings = run("proofread", "paper.docx", *HERE)[1]["findings"]
    mismatches = [(f["quote"], f["suggestion"]) for f in findings if f["code"] == "N101"]
    assert mismatches == [*zip(WRONG, [None, "3项", None, "12条"], strict=True)]
    assert not Report.objects.exists()


@pytest.mark.parametrize(
    ("content", "year", "message"),
    [
        (b"", "2026", "是空的"),
        (b"PK\x03\x04broken", "2026", "损坏"),
        ("代表辛苦了。\n".encode() * 8000, "2026", "超过5万字"),
        (ANSWER.encode(), "2025", "2025年还没有台账记录"),
    ],
    ids=range(4),
)
def test_what_cannot_be_checked_gets_one_line(
    run: Run, content: bytes, year: str, message: str
) -> None:
    Path("paper").write_bytes(content)
    code, printed = run("verify", "paper", "--town", "liuxi", "--year", year, "-o", "out.docx")
    assert (code, message in printed, printed.count("\n")) == (2, True, 1)
    assert not Path("out.docx").exists()


def gathered(line: str) -> str:
    return MARK.sub("", line) + "".join(MARK.findall(line))


@pytest.mark.parametrize(
    "answer",
    [
        MARK.sub("", ANSWER),
        re.sub(r"([\d.%]+)(?![\d,]*］)", r" \1 ", ANSWER),
        "\n".join(map(gathered, ANSWER.splitlines())),
        ANSWER.replace("［", "\\[").replace("］", "\\]"),
        MARK.sub(lambda m: "".join(f"[^{n}^]" for n in re.findall(r"\d+", m[0])), ANSWER),
        MARK.sub(lambda m: "".join(f"[citation:{n}]" for n in re.findall(r"\d+", m[0])), ANSWER),
    ],
    ids=["unmarked", "spaced", "gathered", "escaped", "footnotes", "citations"],
)
def test_the_true_speech_has_no_error_in_any_shape(sheet: CurrentFactSheet, answer: str) -> None:
    checked = check(sheet, answer)
    assert [one.text for one in checked if one.text not in MARK.sub("", ANSWER)] == []
    assert [one.problems for one in checked if one.level is ProblemLevel.ERROR] == []
    assert sum(one.level is ProblemLevel.LOOK for one in checked) <= 5


@pytest.mark.parametrize(
    ("before", "joint"),
    [("二、存在的不足", "［无］\n"), ("3月新建东岭村", ""), ("3月新建东岭村", "［75］")],
)
def test_every_invented_claim_is_shown_and_the_thanks_are_not(
    sheet: CurrentFactSheet, before: str, joint: str
) -> None:
    checked = check(sheet, ANSWER.replace(before, joint.join([*CLAIMS, before])))
    shown = [one.text for one in checked if one.problems or one.uncompared]
    assert [claim for claim in CLAIMS if claim not in shown] == []
    assert not any("感谢" in text or "离不开" in text for text in shown)


def test_a_paper_is_checked_taken_in_and_corrected_by_one_press_each(
    town: Township, client: Client
) -> None:
    client.force_login(an_account(Role.CLERK, town))
    text = MARK.sub("", BORROWED).strip().replace("66人次", "66人次，发出联系卡90张")
    page = PaperPage.start(client, year=2026, file=SimpleUploadedFile("报告.txt", text.encode()))
    counts = review_of(page.report).counts
    assert (counts.differing, counts.questions, page.text) == (2, 2, text)
    commented = client.get(f"{page.url}export/docx/?copy=commented").getvalue()
    assert set(WRONG) <= {*commented_words(commented).values()}
    for words in ERRORS:
        page.press(words, "改为")
    review = review_of(Report.objects.get())
    assert review.errors == []
    assert "已完工【3#livelihood.completed】项" in "".join(
        tokens_of(p) for p in review.draft.paragraphs
    )


def test_the_county_checks_a_paper_without_unconfirmed_words(
    town: Township, client: Client
) -> None:
    client.force_login(an_account(Role.COUNTY, town))
    text = "民生实事已完工4项。4月，茶山村群众向吴雪琴代表反映电力问题。"
    sent = {"source": "file", "text": text}
    file = client.post("/report/new/?town=liuxi&year=2026", sent).getvalue()
    comments = "".join(commented_words(file))
    assert ("不符" in comments, "杀青机" in comments) == (True, False)
    assert not Report.objects.exists()
