"""A remark with a quantity or an outcome is the result of its closed matter, event or project."""

from datetime import date

import pytest

from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts import phrases
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.stories.sources import result_in_remark, result_of_work
from daibiao.papers.reports.tests.drafting import an_inspection, drafted, text_of
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Suggestion
from daibiao.records.supervision.models import LivelihoodProject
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


def test_which_remarks_of_events_are_results() -> None:
    results = {
        "发现问题3个，已全部整改；参加人员：周林": "发现问题3个，已全部整改",
        "接待群众9人，当场解决问题2个": "当场解决问题2个",
        "卫生院增设夜间门诊": "卫生院增设夜间门诊",
        "1200名群众喝上放心水": "1200名群众喝上放心水",
    }
    others = (
        "应到35人，实到33人",
        "接待群众14人",
        "建议增设门诊",
        "误工补贴50元",
        "已归档",
        "完成70%",
    )
    assert {remark: result_of_work(remark) for remark in results} == results
    assert [*filter(result_of_work, others)] == []


def test_which_titles_follow_the_deputies_as_a_verb() -> None:
    titles = ("评议镇卫生院工作", "代表向选民述职", "走访慰问", "走访选民活动", "义务植树")
    assert [*map(phrases.deed, titles)] == ["评议镇卫生院工作", "向选民述职", "", "", ""]


def test_results_of_events_are_told_and_sent_unless_they_may_name_somebody() -> None:
    town = a_township()
    remarks = {"河道": "清理河道2.5公里", "道路": "为村民牛满仓修路30米", "校园": ""}
    for month, (topic, remark) in enumerate(remarks.items(), 3):
        row = an_inspection(town, f"视察{topic}治理", date(2025, month, 5))
        Event.objects.filter(pk=row.event_id).update(remark=remark)
    book = FactBook(ReportFacts(ReportScope(town, Period.year(2025))))
    facts = book.facts_of(map(book.key_of, book.facts.candidates("inspection")))
    sent = "".join(OutgoingFilter(book).fact_text(fact) or "" for fact in facts)
    for text in (text_of(drafted(town)), sent):
        assert ("清理河道2.5公里" in text, "牛满仓" in text) == (True, False)


def test_a_finished_project_has_its_result_and_leaves_a_blank_for_shortcomings() -> None:
    town, day = a_township(), date(2025, 1, 9)
    project = LivelihoodProject(
        township=town, name="敬老院改造", collected_on=day, candidate=True, chosen=True,
        progress=70, remark="新增床位30张",
    )  # fmt: skip
    record(row=project, by=OPERATOR)
    report = drafted(town)
    assert ("床位" in text_of(report), "还存在不足，主要是" in text_of(report)) == (False, False)

    project.progress, project.completed_on = 100, CLOSED
    save(row=project, township=town.pk, by=OPERATOR)
    follow_records(report)

    followed, fresh = text_of(report), text_of(drafted(town))
    shortcomings = "工作中还存在不足，主要是：＿＿＿＿。对此，我们将认真改进。"
    assert (shortcomings in followed, shortcomings in fresh) == (True, True)
    assert "新增床位30张" in fresh
