"""The one check: what is faithful to its facts passes, and each kind of distortion is shown."""

from collections.abc import Iterator
from datetime import date

import pytest
from django.db import transaction

from daibiao.core.registers.actions import save
from daibiao.papers.reports.actions import take_back
from daibiao.papers.reports.assistant.returned_texts import apply_changes
from daibiao.papers.reports.assistant.revisions.comparison import ParagraphChange
from daibiao.papers.reports.editing.sentence_facts import likely_facts, set_fact
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Report, StatedFact
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.cited_town import (
    SPEAKER,
    a_cited_report,
    answered,
    checked,
    problems,
)
from daibiao.papers.reports.tests.drafting import retype, text_of
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_township, a_training
from tests.support.token_lines import tokens_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

CASE = (
    "4月，谢槐岗代表接到群众反映，柳湾村第三小组蓄水池渗漏，45户吃水困难，"
    "水利站5月把它修好了。［<蓄水池>］"
)
SUGGESTION = "周林代表建议建设日间照料中心，承办单位已经答复，目前还没有解决。［<照料中心>］"
TRAINING = "代表参加培训10人次、群众参加培训20人次。［<代表参加培训>,<群众参加培训>］"


@pytest.fixture(scope="module")
def _stored(module_transaction: None) -> Report:
    return a_cited_report(a_township())


@pytest.fixture
def report(_stored: Report) -> Iterator[Report]:
    with transaction.atomic():
        yield Report.objects.get(pk=_stored.pk)
        transaction.set_rollback(True)


@pytest.mark.parametrize(
    "answer",
    [
        CASE,
        SUGGESTION,
        TRAINING,
        "全年接待群众近300人次。［<接待群众298>］",
        "村道硬化投资134万元，7月24日完工。［<村道硬化>］",
        "六月，十八名代表视察了柳湾的农村饮水工程，提了四条意见。［<饮水工程>］",
        "其中两户未接通管道。［<蓄水池>］",
        "各位代表，这些工作离不开镇党委的领导和大家的付出，我代表主席团表示衷心的感谢！［无］",
        "下面着重报告三件事。［无］",
        "用心守护群众健康。［无］",
        "六月，又就村集体经济听取意见。［<饮水工程>］",
        "二、2026年的主要任务\n争取新建2个代表之家。［无］",
        "一、办好4条视察意见\n视察提出意见建议4条。［<饮水工程>］",
        "二、2026年的主要任务\n继续督办建设日间照料中心的建议，推动问题解决。［<照料中心>］",
    ],
)
def test_a_faithful_sentence_has_no_problem(report: Report, answer: str) -> None:
    assert problems(answered(report, answer)) == []


@pytest.mark.parametrize(
    ("answer", "expected"),
    [
        (CASE.replace("45户", "54户"), ("error", "number", "54户")),
        (CASE.replace("第三", "第二"), ("error", "number", "第二小组")),
        (CASE.replace("4月", "3月"), ("error", "date", "3月")),
        (CASE.replace("4月", "2024年4月"), ("error", "date", "2024年4月")),
        (CASE.replace("柳湾村", "双峪村"), ("error", "name", "双峪村")),
        (CASE.replace("柳湾村", "在柳沟村"), ("error", "name", "柳沟村")),
        (CASE.replace("谢槐岗", "朱茅川"), ("error", "name", "朱茅川")),
        (CASE.replace("谢槐岗", "郭占魁"), ("error", "name", "郭占魁")),
        (CASE.replace("接到群众", f"接到{SPEAKER}"), ("error", "resident", SPEAKER)),
        ("其中三户未接通管道。［<蓄水池>］", ("error", "number", "三户")),
        ("全年接待群众298户。［<接待群众298>］", ("error", "number", "298户")),
        ("全年接待群众300余人次。［<接待群众298>］", ("error", "number", "300余人次")),
        ("村道硬化投资143万元。［<村道硬化>］", ("error", "number", "143万元")),
        (f"{CASE}全年走访群众500户。［无］", ("look", "no_source", "全年走访群众500户。")),
        ("代表们很辛苦。［999］", ("error", "lost_fact", "")),
        (
            TRAINING.replace("10人次", "20人次").replace("20人次。", "10人次。"),
            ("error", "number", "20人次"),
        ),
        (
            SUGGESTION.replace("目前还没有解决", "照料中心已经建成"),
            ("error", "unsolved", "照料中心已经建成"),
        ),
        (CASE.replace("了。", "了，带动养殖户增产增收。"), ("look", "words", "带动养殖户增产增收")),
        ("其中两户接通了管道。［<蓄水池>］", ("look", "negation", "接通")),
        (
            "兄弟乡镇的同志观摩了代表之家。［无］",
            ("look", "no_source", "兄弟乡镇的同志观摩了代表之家。"),
        ),
        ("县里给予高度评价。［无］", ("look", "no_source", "县里给予高度评价。")),
    ],
)
def test_a_distortion_is_shown_with_its_words(
    report: Report, answer: str, expected: tuple[str, str, str]
) -> None:
    assert expected in problems(answered(report, answer))


def test_a_number_that_equals_its_total_is_a_chip_and_is_refreshed(report: Report) -> None:
    answered(report, f"{TRAINING}谢槐岗代表很尽心。［<蓄水池>］")
    codes = [placed.chip.code for placed in draft_of_report(report).chips if placed.paragraph < 6]
    assert codes[-2:] == ["training.attendances_deputies", "training.attendances_residents"]
    a_training(report.towns.get(), date(2025, 5, 1), "肉牛养殖")
    assert problems(report)[0] == ("error", "changed_chip", "10")
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "代表参加培训20人次、群众参加培训40人次。谢槐岗代表很尽心。" in text_of(report)
    assert problems(report) == []


def test_a_record_that_changes_or_becomes_secret_is_shown_until_the_clerk_has_looked(
    report: Report,
) -> None:
    answered(report, CASE)
    opinion = Opinion.objects.get()
    opinion.outcome_line = "蓄水池已重建"
    save(row=opinion, township=opinion.township_id, by=OPERATOR)
    assert problems(report)[0] == ("look", "changed_fact", "")
    retype(report, "修好了", "重建了")
    assert problems(report) == []
    opinion.secret = True
    save(row=opinion, township=opinion.township_id, by=OPERATOR)
    assert ("error", "lost_fact", "") in problems(report)
    assert "渗漏" not in repr(checked(report)[0].facts)


def test_a_wrong_mark_is_only_a_hint_and_she_can_change_it(report: Report) -> None:
    answered(report, "全年接待群众298人次。［<村道硬化>］")
    (sentence,) = checked(report)
    wrong, right = (fact.key for fact in sentence.facts)
    assert (right, sentence.problems) == ("reception.visitors", ())
    day = likely_facts(report, "4月23日接待群众")[0].key
    for key, is_cited in ((day, True), (wrong, False)):
        identity = checked(report)[0].identity
        set_fact(
            report=report,
            version=report.version,
            by=OPERATOR,
            identity=identity,
            key=key,
            is_cited=is_cited,
        )
    assert [fact.key for fact in checked(report)[0].facts] == [right, day]


def test_a_rewrite_is_linked_by_its_words(report: Report) -> None:
    answered(report, TRAINING)
    text = "共有20人次群众、十人次代表参加了培训，慰问老人10人次。"
    changes = [ParagraphChange(index=checked(report)[0].paragraph, text=text)]
    apply_changes(report=report, version=report.version, changes=changes, by=OPERATOR)
    assert tokens_of(draft_of_report(report).paragraphs[changes[0].index]) == (
        "共有【20#training.attendances_residents】人次群众、"
        "【十#training.attendances_deputies】人次代表参加了培训，慰问老人10人次。"
    )


def test_undo_brings_back_the_earlier_answer_with_its_facts(report: Report) -> None:
    answered(report, CASE)
    before = checked(report)
    answered(report, SUGGESTION)
    take_back(report=report, version=report.version, by=OPERATOR)
    assert checked(report) == before


def test_our_own_draft_has_nothing_to_check_until_she_edits_it(report: Report) -> None:
    assert review_of(report).checked == ()
    retype(report, "视察", "认真视察")
    assert checked(report)
    assert problems(report) == []


def test_entering_the_day_of_the_speech_changes_no_verdict(report: Report) -> None:
    answered(report, "我向大会报告2025年的工作。［1］")
    day = StatedFact(township=report.township, year=2025, code="speech.day", value="2026年1月12日")
    save(row=day, township=report.township_id, by=OPERATOR)
    assert "1月12日" in checked(report)[0].facts[0].text
    assert problems(report) == []
