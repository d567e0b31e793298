"""A paper is filled and checked for whom and when it is about, on the pages and by command."""

import re
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from django.contrib.messages import get_messages
from django.test import Client

from daibiao.core.people.models import Person, Role, Term
from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import filtered_code
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import ValueVerdict
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.rescoping import state_total
from daibiao.papers.reports.models import Report, StatedFact
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import value_key
from daibiao.text.documents.reader import read
from tests.support.builders import OPERATOR, an_account
from tests.support.example_town import load_example_town
from tests.support.forms import open_form
from tests.support.link_answers import answer_to
from tests.support.paper_page import PaperPage
from tests.test_checking_written_papers import Run, run, verdicts  # noqa: F401 - a fixture

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.only_on("sqlite"),
    pytest.mark.slow,
    pytest.mark.today("2027-01-04"),
]
OF_DEPUTY = (
    "述职报告\n我叫马成栋，是东岭村的镇人大代表。一年来，我领衔提出建议XX件，已经解决XX件。"
    "本人全年入户走访XX户次，收集意见XX条，参与化解纠纷XX起。"
)
OF_HOME = "东岭村代表之家2026年工作总结\n今年以来，共开展接待日XX次，接待群众XX人次，收集意见XX条。"
OF_TERM = "柳溪镇人大主席团工作报告\n{}，共召开主席团会议XX次，收到代表建议XX件。"


@pytest.fixture(scope="module")
def town(module_transaction: None) -> Township:
    return load_example_town(with_more_registers=True)


@pytest.fixture
def clerk(town: Township, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, town))
    return client


def pasted(clerk: Client, text: str, **choices: str) -> Report:
    return PaperPage.start(clerk, text, year=2026, **choices).report


def body_of(report: Report) -> str:
    report.refresh_from_db()
    return draft_of_report(report).text.partition("\n")[2]


def numbers_of(report: Report) -> list[str]:
    return re.findall(r"(XX|\d+)(?=[件条起次户人])", body_of(report))


def scope_dialog(report: Report) -> str:
    return f"/report/{report.pk}/scope/"


def cards_of(clerk: Client, report: Report) -> str:
    page = PaperPage(clerk, report)
    return "".join(page.part("place/", at=value_key(row)).text for row in page.rows)


def alarms_of(report: Report) -> list[str]:
    values = (value for sentence in review_of(report).checked for value in sentence.values)
    return [value.message for value in values if value.verdict is ValueVerdict.DIFFERS]


@pytest.mark.parametrize(("text", "numbers"), [(OF_DEPUTY, "1 1 2 XX XX"), (OF_HOME, "2 27 XX")])
def test_a_paper_gets_its_subjects_numbers_and_they_stand(
    clerk: Client, text: str, numbers: str
) -> None:
    report = pasted(clerk, text)
    assert (numbers_of(report), alarms_of(report)) == (numbers.split(), [])
    assert "改为" not in cards_of(clerk, report)
    clerk.post(f"/report/{report.pk}/refresh/", {"version": report.version})
    assert numbers_of(report) == numbers.split()
    for page in ("", "read/", "side/", "sheet/", "sources/", "sign-off/", "export/docx/"):
        assert clerk.get(f"/report/{report.pk}/{page}").status_code in {200, 302}, page


def test_another_subject_refills_the_paper_as_if_it_had_been_chosen_at_first(
    clerk: Client, town: Township
) -> None:
    lead = Person.objects.filter(township=town).exclude(name="马成栋").earliest("pk")
    text = "述职报告\n一年来，我领衔提出建议XX件。全年入户走访XX户次。"
    report = pasted(clerk, f"{text}\n马成栋")
    for subject in (f"deputies:{lead.pk}", "town", f"deputies:{report.row}"):
        open_form(clerk, scope_dialog(report), "subject").send(clerk, subject=subject)
        direct = pasted(clerk, text, subject=subject)
        assert numbers_of(report) == numbers_of(direct)
    assert numbers_of(report) == ["1", "2"]
    answer = open_form(clerk, scope_dialog(report), "subject").send(clerk, subject="town")
    assert "稿子里写的是马成栋" in "".join(map(str, get_messages(answer.wsgi_request)))


@pytest.mark.parametrize("opening", ["五年来", "本届以来", "2022年以来"])
def test_one_years_count_is_neither_filled_nor_highlighted_for_several_years(
    clerk: Client, opening: str
) -> None:
    report = pasted(clerk, OF_TERM.format(opening))
    assert body_of(report) == OF_TERM.format(opening).partition("\n")[2]
    assert [row.likely_offer for row in PaperPage(clerk, report).rows if row.likely_offer] == []


def test_a_term_asks_for_its_first_day_and_then_for_the_years_that_it_lacks(clerk: Client) -> None:
    report = pasted(clerk, OF_TERM.format("本届以来"))
    page = scope_dialog(report)
    open_form(clerk, page, "began_on").send(clerk, number="19", began_on="2024年1月10日")
    assert numbers_of(report) == ["XX", "XX"]
    assert "2024年、2025年没有台账" in cards_of(clerk, report)

    meetings = {"2024 presidium.meetings": "5", "2025 presidium.meetings": "6"}
    open_form(clerk, page, "2024 presidium.meetings").send(
        clerk, **meetings, **{"2025 suggestions.received": "20"}
    )
    assert (numbers_of(report), alarms_of(report)) == (["15", "XX"], [])
    paper = PaperPage(clerk, report)
    paper.press("XX件", "照原样留着")
    assert "人工填报" in paper.part("sign-off/").text
    # It is typed once: that year's papers and the next paper have it too.
    of_year = ReportFacts(ReportScope(report.place, Period.year(2025))).assessed(
        "suggestions.received"
    )
    assert of_year.value == 20
    assert numbers_of(pasted(clerk, OF_TERM.format("本届以来"))) == ["15", "XX"]

    open_form(clerk, page, "2024 presidium.meetings").send(clerk, **dict.fromkeys(meetings, ""))
    assert numbers_of(report) == ["XX", "XX"]
    assert [one.code for one in StatedFact.objects.all()] == ["suggestions.received"]


def test_the_commands_take_a_subject_and_verify_accepts_the_report(run: Run) -> None:  # noqa: F811
    Path("blank.txt").write_text("2026年小结\n全年入户走访XX户次。\n收集群众意见XX条。", "utf-8")
    code, document = run("report", "blank.txt", "--for", "马成栋", "-o", "his.docx")
    assert (code, document["subject"]) == (0, {"kind": "deputy", "name": "马成栋"})
    assert "走访2户次。\n收集群众意见1条" in read(Path("his.docx"))
    assert run("verify", "his.docx", "--for", "马成栋")[0] == 0
    assert {verdict for _, verdict, _ in verdicts(run("verify", "his.docx")[1])} == {"differs"}
    code, message = run("verify", "his.docx", "--for", "马成东")
    assert (code, "没有叫“马成东”" in message) == (2, True)


def test_the_commands_take_a_term_once_it_has_a_first_day(run: Run, town: Township) -> None:  # noqa: F811
    Path("term.txt").write_text(OF_TERM.format("五年来").replace("XX", "21"), "utf-8")
    code, message = run("verify", "term.txt", "--period", "term")
    assert (code, "首次会议日期" in message) == (2, True)
    Term.objects.filter(township=town).update(began_on=date(2022, 1, 10))
    _, document = run("verify", "term.txt")
    assert (document["period"]["span"], document["period"]["from"]) == ("term", "2022-01-10")
    assert {verdict for _, verdict, _ in verdicts(document)} == {"not_compared"}


def test_a_model_is_shown_the_deputys_totals_and_counts_his_rows(run: Run) -> None:  # noqa: F811
    Path("his.txt").write_text(OF_DEPUTY.replace("我叫马成栋，", ""), "utf-8")
    run("report", "his.txt", "--for", "马成栋", "--sheet", "request.txt")
    request = Path("request.txt").read_text("utf-8")
    assert "收到代表建议（本人领衔的）1件" in request
    assert "128户次" not in request
    lines = ("查|条数(代表建议办理台账)", "无")
    Path("answer.txt").write_text(answer_to(request, *lines), "utf-8")
    run("report", "his.txt", "--for", "马成栋", "--answer", "answer.txt", "-o", "his.docx")
    assert "提出建议1件，已经解决【1？】件。本人全年入户走访2户次" in read(Path("his.docx"))


def test_a_dropped_line_names_its_blank_and_does_not_leave_it_to_a_guess(run: Run) -> None:  # noqa: F811
    Path("april.txt").write_text("工作小结\n已答复代表建议XX件。", "utf-8")
    run("report", "april.txt", "--sheet", "request.txt")
    request = Path("request.txt").read_text("utf-8")
    line = "查|条数(代表建议办理台账; 答复时间=清明前后)"
    Path("answer.txt").write_text(answer_to(request, line), "utf-8")
    _, document = run("report", "april.txt", "--answer", "answer.txt", "-o", "april.docx")
    assert "已答复代表建议8件" not in read(Path("april.docx"))
    assert (document["bound"], "查询" in document["open"][0]["why"]) == ([], True)


def test_a_sentence_is_not_narrowed_by_the_last_item_of_the_one_before(clerk: Client) -> None:
    text = "工作小结\n全年收到代表建议XX件，已解决XX件。道路交通方面XX件，占XX%。"
    rows = review_of(pasted(clerk, text)).rows
    assert [row.likely_offer.words for row in rows if row.likely_offer] == ["2件", "25%"]


def in_a_term(town: Township) -> None:
    Term.objects.filter(township=town).update(began_on=date(2022, 1, 10))


@pytest.mark.parametrize(
    ("opening", "numbers"),
    [
        ("今年，", "4 8"),
        ("2026年，", "4 8"),
        ("2025年工作扎实。2026年，全年", "4 8"),
        ("2023年，依法履职，全年", "XX XX"),
        ("全年", "XX XX"),
        ("2022—2026年，", "XX XX"),
        ("截至今年，", "XX XX"),
    ],
)
def test_a_paper_on_a_term_gets_its_last_years_numbers_where_it_names_that_year(
    clerk: Client, town: Township, opening: str, numbers: str
) -> None:
    in_a_term(town)
    text = f"五年来工作报告\n{opening}召开主席团会议XX次，收到代表建议XX件。"
    report = pasted(clerk, text)
    assert (numbers_of(report), alarms_of(report)) == (numbers.split(), [])
    assert ("4次（2026年）" in cards_of(clerk, report)) is ("4" in numbers)


def test_the_last_year_of_a_term_is_counted_as_that_year_is(town: Township) -> None:
    state_total(
        town=town.pk,
        code="visits.household_visits",
        days=Period.year(2026),
        value=Decimal(300),
        by=OPERATOR,
    )
    year = ReportFacts(ReportScope(town, Period.year(2026)))
    term = ReportFacts(ReportScope(town, Period(date(2022, 1, 10), date(2026, 12, 31))))
    codes = {code: filtered_code(code, {"in": "this_year"}) for code in BY_CODE}
    codes = {code: own for code, own in codes.items() if own != code}
    year.count_figures(codes)
    term.count_figures(codes.values())
    assert "visits.household_visits" in codes
    for code, own in codes.items():
        expected, found = year.assessed(code), term.assessed(own)
        assert (found.value, found.basis) == (expected.value, expected.basis), code


def test_a_whole_year_after_an_earlier_one_is_not_this_years(clerk: Client) -> None:
    report = pasted(clerk, "2026年工作总结\n2025年，依法履职，全年召开主席团会议XX次。")
    assert numbers_of(report) == ["XX"]


@pytest.mark.parametrize("title", ["五年来工作报告", "2026年工作总结"])
def test_no_total_is_highlighted_for_a_sentence_on_an_earlier_year(
    clerk: Client, town: Township, title: str
) -> None:
    Term.objects.filter(township=town).update(began_on=date(2025, 1, 10))
    days = Period.year(2025)
    state_total(town=town.pk, code="training.sessions", days=days, value=Decimal(4), by=OPERATOR)
    report = pasted(clerk, f"{title}\n2025年，举办代表培训XX期。")
    assert PaperPage(clerk, report).row("XX期").likely_offer is None


def test_a_deputys_own_total_is_not_taken_for_the_towns(clerk: Client, run: Run) -> None:  # noqa: F811
    text = "述职报告\n闭会期间，我参加视察。今年全镇代表共提出建议XX件。\n马成栋"
    rows = review_of(pasted(clerk, text)).rows
    assert [row.likely_offer.words for row in rows if row.likely_offer] == ["8件"]
    Path("his.txt").write_text(text, "utf-8")
    run("report", "his.txt", "--sheet", "request.txt")
    request = Path("request.txt").read_text("utf-8")
    for line, filled in (
        ("查|条数(代表建议办理台账)", "(XX|【.？】)件"),
        ("<收到代表建议8件>|8", "8件"),
    ):
        Path("answer.txt").write_text(answer_to(request, line), "utf-8")
        run("report", "his.txt", "--answer", "answer.txt", "-o", "his.docx")
        assert re.search(f"提出建议{filled}", read(Path("his.docx")))


def test_a_blank_that_is_opened_again_keeps_its_word_for_more(clerk: Client) -> None:
    text = "述职报告\n一年来，我入户走访XX多户次，提出建议XX余件。\n马成栋"
    report = pasted(clerk, text)
    assert "走访2户次，提出建议1件" in body_of(report)
    page = PaperPage(clerk, report)
    page.edit("choose", choice=f"{page.row('2户次').span} none")
    assert "走访XX多户次，提出建议1件" in body_of(report)
    open_form(clerk, scope_dialog(report), "subject").send(clerk, subject="town")
    assert "走访XX多户次，提出建议XX余件" in body_of(report)
