"""No page or command questions a number that the program filled, and `report` checks the rest."""

import re
from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.models import Meaning
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.value_rows import ValueState
from daibiao.papers.reports.tests.drafting import drafted, retype
from daibiao.records.households.models import Household, Pairing, Visit
from daibiao.records.matters.models import Dispute, Suggestion
from tests.support.builders import an_account
from tests.support.example_town import load_example_town
from tests.support.paper_page import PaperPage
from tests.support.shared_samples import SAMPLES
from tests.test_checking_written_papers import Run, run  # noqa: F401 - a fixture
from tests.test_paper_scope import pasted

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.only_on("sqlite"),
    pytest.mark.slow,
    pytest.mark.today("2027-01-04"),
]
TITLE = "柳溪镇人大2026年工作总结\n"
# Each template with the number of its blanks that are filled at least.
TEMPLATES = {
    SAMPLES / "seed.txt": 7,
    SAMPLES / "templates/plain-summary.txt": 14,
    Path(__file__).parents[1] / "examples/liuxi/briefing-template.txt": 19,
}
WITH_ALL_REGISTERS = pytest.mark.parametrize("town", [True], indirect=True)


@pytest.fixture(scope="module", params=[False, True], ids=["first registers", "all registers"])
def town(request: pytest.FixtureRequest, module_transaction: None) -> Iterator[Township]:
    with transaction.atomic():
        yield load_example_town(with_more_registers=request.param)
        transaction.set_rollback(True)


@pytest.fixture
def clerk(town: Township, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, town))
    return client


def report_on(run: Run, text: str) -> tuple[int, Any]:  # noqa: F811
    Path("in.txt").write_text(text, encoding="utf-8")
    return run("report", "in.txt", "-o", "out.txt")


@pytest.mark.parametrize("template", TEMPLATES, ids=lambda path: path.stem)
def test_no_page_questions_a_filled_or_typed_number(clerk: Client, template: Path) -> None:
    report = pasted(clerk, template.read_text(encoding="utf-8"))
    page = PaperPage(clerk, report)
    while blank := next((row for row in page.rows if row.state is ValueState.OPEN), None):
        assert page.edit("type", span=blank.span, words="7").status_code == 200
    table = review_of(page.report)
    numbers = [row for row in table.rows if row.place and row.place.mention.amount]
    assert sum(row.state is ValueState.FILLED for row in numbers) >= TEMPLATES[template]
    assert [(row.before, row.words) for row in numbers if row.state.needs_clerk] == []
    # A zero is pointed out, since its clause had better go.
    filled = [row for row in numbers if row.state is ValueState.FILLED and row.words[0] != "0"]
    findings = [one.finding for one in table.heeded if one.finding.level != "hint"]
    assert [
        one.message
        for one in findings
        if any(one.start < row.end and row.start < one.end for row in filled)
    ] == []
    assert (table.errors, table.counts.differing) == ([], 0)
    assert "0处不符" in page.part("side/").text


@pytest.mark.parametrize("template", TEMPLATES, ids=lambda path: path.stem)
def test_no_command_questions_a_filled_number(run: Run, template: Path) -> None:  # noqa: F811
    _, filled = report_on(run, template.read_text(encoding="utf-8"))
    assert len(filled["bound"]) >= TEMPLATES[template]
    not_zero = [one for one in filled["bound"] if one["value"]]
    assert [
        one["message"]
        for one in filled["findings"]
        if any(one["start"] < b["end"] and b["start"] < one["end"] for b in not_zero)
    ] == []
    _, checked = run("verify", "out.txt")
    values = (value for sentence in checked["sentences"] for value in sentence["values"])
    assert [value for value in values if value["verdict"] == "differs"] == []


@WITH_ALL_REGISTERS
def test_two_readings_with_different_numbers_are_both_offered(
    clerk: Client, town: Township
) -> None:
    visits = Visit.objects.filter(township=town)
    absent = visits.earliest("pk").deputy
    visits.filter(deputy=absent).update(standing="void")
    Visit.companions.through.objects.filter(person=absent).delete()
    words = "全镇XX名人大代表立足实际，通过走村入户了解情况。"
    report = pasted(clerk, TITLE + words)
    page = PaperPage(clerk, report)
    assert [offer.words for offer in page.row("XX名").offers[:2]] == ["52名", "51名"]
    page.press("XX名", "51名")
    assert "全镇51名人大代表" in page.text
    assert page.todos == []


@WITH_ALL_REGISTERS
def test_the_deputies_who_have_households_are_a_reading_without_any_visit(
    clerk: Client, town: Township
) -> None:
    Visit.objects.filter(township=town).update(standing="void")
    pairings = Pairing.objects.filter(household__township=town)
    pairings.exclude(deputy=pairings.earliest("pk").deputy).delete()
    Household.objects.exclude(pk__in=pairings.values("household")).update(standing="void")
    words = "全镇XX名人大代表立足自身实际，详细调查掌握所帮联户收入情况。"
    page = PaperPage(clerk, pasted(clerk, TITLE + words))
    assert [offer.words for offer in page.row("XX名").offers[:2]] == ["52名", "1名"]


@WITH_ALL_REGISTERS
def test_the_deputies_own_disputes_are_offered_beside_the_towns(
    clerk: Client, town: Township
) -> None:
    settled = Dispute.objects.counted().filter(township=town, settled_on__year=2026)
    alone = settled.first()
    alone.deputies.clear()
    settled.filter(pk=alone.pk).update(part="")

    def offered(words: str) -> list[str]:
        rows = review_of(pasted(clerk, TITLE + words)).rows
        return [offer.link.operands[0].key for row in rows for offer in row.offers]

    words = "以代表小组活动为抓手，倾听群众呼声；{}排查化解群众矛盾纠纷XX起。"
    assert offered(words.format("")) == ["disputes.settled_with_deputies"]
    assert offered(words.format("全镇")) == []


@WITH_ALL_REGISTERS
def test_a_rate_beside_its_counts_is_first_their_quotient(clerk: Client, town: Township) -> None:
    Suggestion.objects.create(township=town, title="关于修路的建议", received_on=date(2026, 11, 2))
    page = PaperPage(clerk, pasted(clerk, TITLE + "今年收到代表建议XX件，已办结XX件，办结率XX%。"))
    assert [offer.fact.key for offer in page.row("XX%").offers[:2]] == [
        "suggestions.concluded@against=share_of.suggestions.received",
        "suggestions.conclusion_rate",
    ]
    page.take("XX%")
    assert review_of(page.report).errors == []
    assert PaperPage(clerk, pasted(clerk, page.text)).todos == []


def test_signing_shows_a_typed_number_beside_the_likely_count(clerk: Client) -> None:
    page = PaperPage(clerk, pasted(clerk, TITLE + "督办代表建议XX件。"))
    likeliest = page.row("XX件").offers[0].counts_what
    page.type("XX件", "999")
    assert f"台账里相近的：{likeliest}" in page.part("sign-off/").text


def test_a_number_added_beside_a_linked_one_is_not_compared(clerk: Client, town: Township) -> None:
    page = PaperPage(clerk, drafted(town, "summary", 2026))
    sentence = next(
        one
        for one in sentences_of(draft_of_report(page.report))
        if "培训" in one.text and one.chips
    )
    ending = sentence.pieces[-1]
    assert isinstance(ending, str)
    retype(page.report, ending, ending.replace("。", "，邀请专家5名。"))
    assert {row.state for row in page.rows if row.words == "5名"} == {ValueState.NOT_COMPARED}


@pytest.mark.parametrize("rest", ["", "收到代表建议XX件。"], ids=["alone", "beside a blank"])
def test_report_gives_the_verdict_of_verify_on_a_written_number(run: Run, rest: str) -> None:  # noqa: F811
    text = f"XX镇人大2026年工作总结\n全年召开主席团会议9次。{rest}"
    code, filled = report_on(run, text)
    (finding,) = filled["findings"]
    assert (code, finding["level"], finding["suggestion"]) == (1, "error", "4次")
    assert text[finding["start"] : finding["end"]] == "9次"
    assert finding["message"] in str(run("verify", "out.txt")[1]["sentences"])
    code, filled = report_on(run, text.replace("9次", "4次"))
    assert (code, filled["findings"]) == (0, [])


def test_an_offer_stands_marked_in_the_file_and_is_a_blank_when_it_comes_back(run: Run) -> None:  # noqa: F811
    text = f"{TITLE}代表建议中尚未办结的有XX件。"
    code, filled = report_on(run, text)
    marked = Path("out.txt").read_text("utf-8")
    assert (code, filled["bound"]) == (1, [])
    assert "尚未办结的有【2？】件" in marked
    (again,) = report_on(run, marked)[1]["open"]
    assert marked[again["start"] : again["end"]] == "【2？】件"
    run("report", "in.txt", "-o", "out.txt", "--accept-suggestions")
    assert "尚未办结的有2件" in Path("out.txt").read_text("utf-8")


@pytest.mark.parametrize(
    ("words", "number"),
    [
        ("今年7月召开了第十九届人民代表大会第XX次会议。", "十"),
        ("镇第十九届人民代表大会第XX次会议于1月召开。", "九"),
        ("召开了第十九届人民代表大会第XX次会议。", ""),
    ],
)
@WITH_ALL_REGISTERS
def test_a_sessions_number_is_suggested_by_its_month(
    clerk: Client, words: str, number: str
) -> None:
    rows = review_of(pasted(clerk, TITLE + words)).rows
    (blank,) = (row for row in rows if row.state is ValueState.OPEN)
    assert blank.suggestion.strip("第次会议") == number


@pytest.mark.parametrize("day", ["3月10日", "自3月5—15日"])
@WITH_ALL_REGISTERS
def test_a_news_item_is_not_filled_with_the_years_total(run: Run, day: str) -> None:  # noqa: F811
    text = f"代表接待选民\n{day}，代表进站接待。\n全镇代表都参加了。共接待群众XX人次。"
    _, result = report_on(run, text)
    assert (result["bound"], result["open"][0]["offers"][0]["value"]) == ([], 16)


@pytest.mark.parametrize(
    ("words", "highlighted"),
    [
        ("民生实事实际完成投资XX万元。邻近的河口乡有人大代表XX名。", "XX XX"),
        ("主席团挑出XX件作为重点建议，目前已办结XX件，办结率XX%。", "3 3 XX"),
        ("全年收集群众意见超过XX条。", "10"),
        ("走访群众128户次，接待选民XX人次。", "128 66"),
        ("主席团先后XX次组织镇代表52人开展述职。", "XX 52"),
        ("——1月22日\n镇人大主席　周明远\n一、联系群众\n开展代表接待日XX次。", "1 22 6"),
    ],
)
@WITH_ALL_REGISTERS
def test_only_a_count_of_the_rows_meant_is_highlighted(
    run: Run,  # noqa: F811
    words: str,
    highlighted: str,
) -> None:
    Path("in.txt").write_text(TITLE + words, encoding="utf-8")
    run("report", "in.txt", "-o", "out.txt", "--accept-suggestions")
    written = Path("out.txt").read_text("utf-8").partition("\n")[2]
    assert re.findall(r"XX|\d+", written) == highlighted.split()


def test_a_blank_that_the_classifier_reads_otherwise_is_only_offered(run: Run) -> None:  # noqa: F811
    _, filled = report_on(run, f"{TITLE}全年人大代表们共走访选民XX人。")
    (blank,) = filled["open"]
    assert (filled["bound"], bool(blank["offers"])) == ([], True)


@WITH_ALL_REGISTERS
def test_a_choice_for_some_rows_does_not_fill_the_towns_paper(clerk: Client) -> None:
    towns = TITLE + "全年收集群众意见XX条，已办结XX条。"
    before = PaperPage(clerk, pasted(clerk, towns)).text
    words = "开展接待日活动XX次，收集群众意见XX条，已办结XX条。"
    page = PaperPage(clerk, pasted(clerk, TITLE + words))
    while blank := next((row for row in page.rows if row.state is ValueState.OPEN), None):
        page.take(blank.words)
    assert not Meaning.objects.exists()
    page.settle_all()
    assert page.sign().status_code == 302
    learnt = dict(Meaning.objects.values_list("phrase", "code"))
    assert learnt["收集群众意见□条"] == "opinions.received"
    assert not any("@" in code for code in learnt.values())
    assert PaperPage(clerk, pasted(clerk, towns)).text == before
