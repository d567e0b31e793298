"""Words that are typed into a blank's box are answered with the values that fit it."""

import pytest

from daibiao.core.places.models import Township
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.value_choices import answers_for, find_totals
from daibiao.papers.reports.tests.small_town import YEAR, of_deputy, recorded_town

__all__ = ["recorded_town"]
pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def facts(recorded_town: Township) -> ReportFacts:
    return ReportFacts(ReportScope(recorded_town, YEAR))


def first_answer(facts: ReportFacts, sentence: str, words: str) -> str:
    draft = as_written(plain_document(f"总结\n{sentence}"))
    review = PaperReview(Document(draft), facts, 2025)
    place = next(one for one in review.reader.places.values() if one.is_blank)
    offers = answers_for(words, place, review).offers
    return offers[0].words if offers else ""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sentence", "words", "answer"),
    [
        ("甲类的有XX件。", "建议", "4件"),
        ("甲类的有XX件。", "jy", "4件"),
        ("甲类的有XX件。", "建议 道路交通", "3件"),
        ("甲类的有XX件。", "建议 道路交通 农田水利", "4件"),
        ("甲类的有XX件。", "上半年 建议", "3件"),
        ("甲类的有XX件。", "建议 两年", "6件"),
        ("甲类的有XX件。", "建议 三年", ""),  # nothing is recorded of the first
        ("甲类的有XX件。", "建议 2024", "2件"),
        ("甲类的有XX件。", "建议 2024 2025", "6件"),
        ("收到建议4件，其中上半年3件。甲类的有XX件。", "建议", "4件"),
        ("甲类的有XX件。", "去年 建议 道路交通", "1件"),
        ("甲类的有XX件。", "建议 比去年", "2件"),
        ("甲类的占XX%。", "建议 道路交通", "75%"),
        ("甲类的占XX%。", "去年 建议 道路交通 占比", "50%"),
        ("上半年，甲类的有XX件。", "建议", "3件"),
        ("上半年，甲类的有XX件。", "全年 建议", "4件"),
        ("X月X日，大家聚在一起。", "第八次会议", "9月9日"),
        ("修了XX公里。", "建议", ""),
        ("甲类的有XX件。", "鹦鹉", ""),
    ],
)
def test_the_first_answer(facts: ReportFacts, sentence: str, words: str, answer: str) -> None:
    assert first_answer(facts, sentence, words) == answer


@pytest.mark.slow
def test_a_deputys_paper_gets_that_deputys_counts(recorded_town: Township) -> None:
    facts = ReportFacts(of_deputy(recorded_town, "周林"))
    assert first_answer(facts, "说的事有XX件。", "建议") == "2件"
    assert first_answer(facts, "说的事有XX件。", "全镇 建议") == "4件"
    assert facts.assessed(find_totals("收到代表建议", facts)[0].code).value == 2


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("第三季度收集群众意见", "opinions.received@in=7-9"),
        ("11月培训日期", "training.sessions@in=11@as=days"),
        ("建议 2024年3月", "suggestions.received@in=days.2024-03-01.2024-03-31"),
    ],
)
def test_a_time_narrows_a_figure_to_insert(facts: ReportFacts, words: str, code: str) -> None:
    assert find_totals(words, facts)[0].code == code
