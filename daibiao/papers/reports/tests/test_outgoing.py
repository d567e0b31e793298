"""No running text of any register reaches a model unless the clerk has chosen it."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, make_sheet, outgoing_of
from daibiao.papers.reports.assistant.revision_orders import place_order
from daibiao.papers.reports.facts.citations import NEWS
from daibiao.papers.reports.facts.details import DetailPrivacy, text
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.stories.repeats import (
    COPY,
    QUOTATION,
    RepeatFinder,
    RepeatLength,
)
from daibiao.papers.reports.tests.cited_town import (
    a_cited_report,
    answered,
    facts_of,
    link_request_of,
    problems,
)
from daibiao.papers.reports.tests.drafting import (
    a_suggestion,
    an_inspection,
    drafted,
    retype,
    signed,
    text_of,
)
from daibiao.papers.reports.tests.test_fact_sheet import request_of
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.records.activities.models import Activity
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_county, a_township
from tests.support.token_lines import token

pytestmark = pytest.mark.django_db


@pytest.fixture
def report() -> Report:
    return a_cited_report(a_township(county=a_county()))


def an_activity(town: Township, outcome: str, title: str = "走访慰问") -> Activity:
    event = Event(township=town, kind=EventKind.ACTIVITY, title=title, held_on=date(2025, 6, 9))
    return record(row=Activity(event=event, present=12, outcome=outcome), by=OPERATOR)


def polish(report: Report) -> str:
    return place_order(report=report, instruction="润色", part=None, by=OPERATOR)


@pytest.mark.parametrize(
    ("original", "extent", "sentence", "found"),
    [
        ("蓄水池渗漏，吃水困难", QUOTATION, "群众说蓄水池渗漏了", ["蓄水池渗漏"]),
        ("蓄水池渗漏，吃水困难", COPY, "群众说蓄水池渗漏了", []),
        ("三组的退耕还林款打到亲戚卡上", COPY, "关于核查退耕还林款的建议", []),
        ("三组的退耕还林款打到亲戚卡上", COPY, "说退耕还林款打到亲戚卡", ["退耕还林款打到亲戚卡"]),
        ("会计贪污。", COPY, "有人说会计贪污", ["会计贪污"]),
        ("已办", QUOTATION, "已办结", []),
    ],
)
def test_what_counts_as_a_repeat(
    original: str, extent: RepeatLength, sentence: str, found: list[str]
) -> None:
    spans = RepeatFinder([original], extent).spans(sentence)
    assert [sentence[start:end] for start, end in spans] == found


def test_the_clerks_own_words_for_the_model_pass_the_gate_too() -> None:
    sheet = CurrentFactSheet.of_paper(
        BY_SLUG["summary"], ReportScope(a_township(), Period.year(2025))
    )
    sheet.line, sheet.told = "总结，电话13800001234", "多写事例，电话13900005678"
    request = sheet.request(sheet.offers())
    assert [words for words in ("多写事例", "13800001234", "13900005678") if words in request] == [
        "多写事例"
    ]


def test_a_column_is_held_back_unless_it_is_declared_public() -> None:
    assert text("remark").privacy is DetailPrivacy.FREE_TEXT


@pytest.mark.parametrize(
    ("sentence", "is_private"),
    [("因事因病请假3名", False), ("因病因事请假2人", False), ("他因病致贫", True)],
)
def test_the_attendance_formula_is_not_private(sentence: str, *, is_private: bool) -> None:
    assert is_private_matter(sentence) is is_private


@pytest.mark.slow
def test_an_outcome_with_a_name_is_not_proposed_and_is_masked_when_chosen(report: Report) -> None:
    an_activity(report.township, "帮吸毒人员马二虎办了低保")
    assert "吸毒" not in request_of(report) + "".join(facts_of(report).values())
    assert "吸毒" not in text_of(drafted(report.township, "summary"))
    sheet = CurrentFactSheet.of_report(report)
    (case,) = (one for one in sheet.cases(sheet.offers()) if "吸毒" in one.words)
    make_sheet(sheet=sheet, by=OPERATOR, cases=[case.mark])
    assert case.warning
    assert "帮吸毒人员马某某办了低保" in request_of(report)


@pytest.mark.slow
def test_the_sign_off_lists_an_unread_outcome_once(report: Report) -> None:
    row = an_activity(report.township, "为困难群众送去了米和油")

    def unread() -> list[str]:
        cases = review_of(drafted(report.township, "bulletin", book="activities", row=row.pk))
        return [chip.text for case in cases.unseen_cases for chip in case.chips]

    assert unread() == [row.outcome]
    signed(drafted(report.township, "bulletin", book="activities", row=row.pk))
    assert unread() == []
    row.outcome = "为困难群众送去了棉被"
    save(row=row, township=report.township_id, by=OPERATOR)
    assert unread() == [row.outcome]


@pytest.mark.slow
def test_a_title_with_a_name_is_a_case_and_the_mask_is_an_error(report: Report) -> None:
    an_inspection(report.township, "视察马二虎养殖场", date(2025, 7, 1))
    an_inspection(report.township, "视察三夏工作", date(2025, 6, 5))
    report = drafted(report.township, "summary")
    assert "马二虎" in text_of(report)
    assert "马二虎" not in polish(report)
    request = request_of(report)
    assert ("养殖场" in request, "三夏工作" in request) == (False, True)
    sheet = CurrentFactSheet.of_report(report)
    (case,) = (one for one in sheet.cases(sheet.offers()) if "养殖场" in one.text)
    make_sheet(sheet=sheet, by=OPERATOR, cases=[case.mark])
    assert "马某某养殖场" in request_of(report)
    answered(report, "7月1日，代表视察马某某养殖场。［<养殖场>］")
    assert ("error", "resident", "马某某") in problems(report)


@pytest.mark.slow
def test_a_title_that_was_copied_from_an_opinion_is_a_case(report: Report) -> None:
    a_suggestion(report.township, "第三小组的蓄水池渗漏")
    assert "蓄水池" not in request_of(report)


@pytest.mark.slow
def test_what_is_listed_as_held_is_not_in_the_request(report: Report) -> None:
    a_suggestion(report.township, "关于修水池的建议", content=Opinion.objects.get().content)
    sheet = CurrentFactSheet.of_report(report)
    (case,) = (c for c in sheet.cases(make_sheet(sheet=sheet, by=OPERATOR)) if "水池的" in c.text)
    offers = make_sheet(sheet=sheet, by=OPERATOR, cases=[case.mark])
    assert "45户吃水困难" in sheet.request(offers)
    assert [one.words for one in sheet.held_back(offers, OPERATOR)] == [
        "周林代表提出建议《关于建设日间照料中心的建议》",
        "结果：蓄水池已修好",
    ]


@pytest.mark.slow
@pytest.mark.parametrize("is_reworded", [False, True])
def test_correcting_a_record_does_not_release_its_old_words(
    report: Report, *, is_reworded: bool
) -> None:
    assert "未接通管道" in text_of(report)
    if is_reworded:
        (chip,) = (p.chip for p in review_of(report).draft.chips if "未接通" in p.chip.text)
        retype(report, token(chip), f"{chip.text}，很着急")
    opinion = Opinion.objects.get()
    opinion.content = "吃水不便"
    save(row=opinion, township=opinion.township_id, by=OPERATOR)
    assert "未接通" not in polish(report) + link_request_of(report)


@pytest.mark.slow
def test_an_unticked_fact_goes_nowhere(report: Report) -> None:
    sheet = CurrentFactSheet.of_report(report)
    (tour,) = (offer.fact for offer in sheet.offers() if "饮水工程" in offer.fact.text)
    ticked = {offer.fact.key for offer in sheet.offers() if offer.is_taken} - {tour.key}
    make_sheet(sheet=sheet, by=OPERATOR, ticked=ticked)
    assert "饮水工程" in text_of(report)
    assert outgoing_of(report).fact_text(tour) is None
    assert "饮水工程" not in polish(report)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reading", "leaves"),
    [("none", [False]), ("of a shorter text", [False, False]), ("whole", [False, True])],
)
def test_a_news_item_leaves_only_once_it_was_read(reading: str, leaves: list[bool]) -> None:
    town = a_township()
    tour = an_inspection(town, "视察农村饮水工程", date(2025, 6, 12))
    item = "代表查看了消毒设备。村民吴桂根说水很清。"
    note = RecordNote(township=town, book="inspections", row=tour.pk, year=2025, material=item)
    note.cleared_digest = "" if reading == "none" else note.material_digest
    note.corrections = {"masked": []} if reading == "whole" else {}
    note.save()
    book = FactBook(ReportFacts(ReportScope(town, Period.year(2025))))
    (record,) = book.facts.candidates("inspection")
    keys = (book.key_of(record), book.key_of(record, NEWS))
    texts = [OutgoingFilter(book, []).text_of(fact) for fact in map(book.fact, keys) if fact]
    assert ["消毒设备" in text for text in texts] == leaves
    assert "吴桂根" not in "".join(texts)
