"""A remark with a quantity or an outcome is the result of its closed matter."""

from datetime import date

import pytest

from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.tests.drafting import drafted, text_of
from daibiao.papers.reports.writing.facts.scope import ReportScope
from daibiao.papers.reports.writing.facts.store import ReportFacts
from daibiao.papers.reports.writing.sheet.fact_book import FactBook
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.papers.reports.writing.stories.sources import result_in_remark
from daibiao.records.matters.models import Suggestion
from tests.support.builders import OPERATOR, a_deputy, a_township

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CLOSED = date(2025, 6, 9)


def a_suggestion(remark: str, concluded_on: date | None = CLOSED) -> Suggestion:
    town = a_township()
    row = Suggestion(
        township=town,
        title="关于硬化南塬村产业路的建议",
        lead=a_deputy(town, "韩守义"),
        received_on=date(2025, 1, 16),
        handed_over_on=date(2025, 2, 1),
        replied_on=date(2025, 4, 1),
        concluded_on=concluded_on,
        remark=remark,
    )
    return record(row=row, by=OPERATOR)


@pytest.mark.parametrize(
    ("remark", "result"),
    [
        ("硬化1.8公里", "硬化1.8公里"),
        ("经办人：小李；安装60盏。", "安装60盏"),
        ("灌渠淤堵已清理", "灌渠淤堵已清理"),
        ("计划硬化1.8公里", ""),
        ("资金未落实", ""),
        ("催办2次", ""),
        ("与第3号建议合并办理", ""),
    ],
)
def test_which_remarks_are_results(remark: str, result: str) -> None:
    suggestion = a_suggestion(remark)
    assert result_in_remark(suggestion, CLOSED) == result
    assert result_in_remark(suggestion, date(2025, 6, 8)) == ""


@pytest.mark.parametrize("concluded_on", [CLOSED, None])
def test_a_draft_tells_the_result_of_a_closed_suggestion(concluded_on: date | None) -> None:
    town = a_suggestion("硬化1.8公里", concluded_on).township
    assert ("硬化1.8公里" in text_of(drafted(town))) is bool(concluded_on)


@pytest.mark.parametrize(
    ("remark", "sent"),
    [("硬化1.8公里", True), ("灌渠淤堵已清理", True), ("硬化到李桂芳门口300米", False)],
)
def test_a_result_goes_to_a_model_unasked_unless_it_may_name_somebody(
    remark: str, *, sent: bool
) -> None:
    suggestion = a_suggestion(remark)
    book = FactBook(ReportFacts(ReportScope(suggestion.township, Period.year(2025))))
    (fact,) = book.facts_of(map(book.key_of, book.facts.candidates("suggestion")))
    text = OutgoingFilter(book).fact_text(fact) or ""
    assert (f"结果：{remark}" in text, "产业路" in text, "李桂芳" in text) == (sent, sent, False)
