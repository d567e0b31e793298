"""A model's answer may hold queries. One that slipped, or that fits badly, is refused whole."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.core.places.models import Township
from daibiao.ops.link_options import read_answer
from daibiao.papers.reports.assistant.linking.answer import MAX_LINES, AnswerFault
from daibiao.papers.reports.check_results import ValueVerdict
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.asked_paper import AskedPaper
from daibiao.papers.reports.tests.cited_town import a_cited_report
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import town
from daibiao.papers.reports.tests.test_links import (
    ROAD,
    TOUR,
    VISITORS,
    answer,
    linked,
    paper_of,
    stored,
    values_of,
)
from daibiao.papers.reports.writing.sheet.incoming import UnusableAnswer
from tests.support.builders import OPERATOR, a_township, a_training
from tests.support.link_answers import answer_to, blanks_of

__all__ = ["town"]
pytestmark = pytest.mark.django_db
BOOK = "学习培训登记簿"
IN_MAY = "培训时间=2025-05-01~2025-05-31"
LINES = (f"{TOUR}|18名", f"{TOUR}|4条", f"{VISITORS}|298", f"{ROAD}|134万元", f"{ROAD}|7月24日")


@pytest.fixture(scope="module")
def recorded_town(module_transaction: None) -> Township:
    town = a_township()
    a_cited_report(town)
    for day in (6, 20):
        a_training(town, date(2025, 5, day), "肉牛养殖")
    return town


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "line", "verdict", "correction"),
    [
        ("农闲时讲了2场。", f"查|条数({BOOK}; {IN_MAY})", ValueVerdict.AGREES, ""),
        ("农闲时讲了4场。", f"条数（{BOOK}；{IN_MAY}）", ValueVerdict.DIFFERS, "2场"),
        (
            "那天来了11名。",
            f"查|合计({BOOK}; 代表人数; 培训时间=2025-05-06)",
            ValueVerdict.DIFFERS,
            "10名",
        ),
        ("农闲时的课从5月6日起。", f"查|最早({BOOK}; 培训时间; {IN_MAY})", ValueVerdict.AGREES, ""),
        (
            "农闲时的课从5月20日起。",
            f"查|最早({BOOK}; 培训时间; {IN_MAY})",
            ValueVerdict.DIFFERS,
            "5月6日",
        ),
        ("农闲时讲的占66.7%。", f"查|条数({BOOK}; {IN_MAY})/条数({BOOK})", ValueVerdict.AGREES, ""),
        (
            "农闲时讲的占60%。",
            f"查|条数({BOOK}; {IN_MAY})÷条数({BOOK})×100%=60%",
            ValueVerdict.DIFFERS,
            "66.7%",
        ),
    ],
)
def test_a_query_is_counted_by_the_program(
    town: Township, words: str, line: str, verdict: ValueVerdict, correction: str
) -> None:
    (value,) = values_of(linked(town, words, line))
    assert (value.verdict, value.correction) == (verdict, correction)


def test_a_difference_from_a_query_says_what_was_counted(town: Township) -> None:
    (value,) = values_of(linked(town, "农闲时讲了3场。", f"查|条数({BOOK}; {IN_MAY})"))
    assert "5月31日）2场" in value.message


@pytest.mark.slow
@pytest.mark.parametrize(
    ("line", "fault"),
    [
        ("查|条数(培训台账)", AnswerFault.NO_QUERY),
        (f"查|条数({BOOK}; 培训类别=养牛)", AnswerFault.NO_QUERY),
        (f"查|条数({BOOK})+1", AnswerFault.NO_QUERY),
        (f"查|条数({BOOK}); DROP TABLE events_event", AnswerFault.NO_QUERY),
        (f"查|条数({BOOK})条数({BOOK})", AnswerFault.NO_FORMULA),
        (f"查|合计({BOOK}; 代表人数)", AnswerFault.OTHER_KIND),
        (f"查|条数({BOOK}; 培训时间=2025-05-07)", AnswerFault.NOT_COUNTED),
        (f"查|最早({BOOK}; 培训时间)", AnswerFault.OTHER_KIND),
        (f"查|最早({BOOK}; 代表人数)", AnswerFault.NO_QUERY),
        (f"{VISITORS}|298", AnswerFault.OTHER_KIND),
    ],
)
def test_a_line_that_does_not_fit_fills_nothing(
    town: Township, line: str, fault: AnswerFault
) -> None:
    report = stored(town, "那阵子讲了XX场。", is_template=True)
    _, notice = answer(report, line)
    assert fault in notice
    assert "讲了XX场" in text_of(report)


@pytest.mark.slow
def test_the_earliest_day_of_a_query_fills_a_blank_day(town: Township) -> None:
    report = stored(town, "农闲时的课从X月X日起。", is_template=True)
    answer(report, f"查|最早({BOOK}; 培训时间; {IN_MAY})")
    assert "从5月6日起" in text_of(report)


def test_a_filled_query_is_a_chip_that_follows_the_records(town: Township) -> None:
    report = stored(town, "那阵子讲了XX场。", is_template=True)
    answer(report, f"查|条数({BOOK}; {IN_MAY})")
    assert "讲了2场" in text_of(report)
    code = "query.trainings@event__held_on=2025-05-01~2025-05-31"
    assert code in [placed.chip.code for placed in draft_of_report(report).chips]
    a_training(town, date(2025, 5, 30), "秸秆利用")
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "讲了3场" in text_of(report)


@pytest.mark.slow
def test_the_request_lists_the_registers_in_use(town: Township) -> None:
    registers = paper_of(town, "讲了2场。").request().text.split("【可以数的台账】\n")[1]
    assert (
        f"{BOOK}｜培训时间（日期）；培训类别：实用技术；代表人数（数）；群众人数（数）\n"
        in registers
    )
    assert "查摆问题" not in registers


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "blanks"),
    [
        ("6月12日，代表去看水。当天提出4条意见。", 1),
        ("今年6月12日下午，18名代表去看水。", 1),
        ("6月12日，代表去看水。\n大家提出4条意见。", 2),
        ("代表们看过饮水工程是在6月12日，提出4条意见。", 2),
    ],
)
def test_the_day_that_opens_an_event_stays_in_the_request(
    town: Township, words: str, blanks: int
) -> None:
    request = paper_of(town, words).request().text
    assert len(blanks_of(request)) == blanks
    assert ("6月12日" in request.partition("【稿子】")[2]) is (blanks == 1)


@pytest.mark.parametrize("lines", [(*LINES[1:], "无"), ("无", *LINES[:-1])], ids=["early", "late"])
def test_an_answer_that_slipped_by_a_line_is_refused(town: Township, lines: tuple[str]) -> None:
    words = "看水的有18位，说了4条。乡亲们上门298人次。这条路花了134万元，是7月24日修好的。"
    assert linked(town, words, *LINES).answer.linked == 5
    with pytest.raises(UnusableAnswer, match="串了行"):
        linked(town, words, *lines)


@pytest.mark.slow
def test_more_than_a_few_unfitting_lines_refuse_the_answer(town: Township) -> None:
    words, wrong = "来了1人，又来2人，再来3人，还来4人，共298人次。", f"{VISITORS}|7"
    assert linked(town, words, *[wrong] * 3, "无", f"{VISITORS}|298").answer.linked == 1
    with pytest.raises(UnusableAnswer, match="5行里有4行对不上"):
        linked(town, words, *[wrong] * 4, f"{VISITORS}|298")


@pytest.mark.slow
def test_an_answer_beyond_the_limit_is_refused(town: Township) -> None:
    paper = paper_of(town, "讲了2场。")
    with pytest.raises(UnusableAnswer, match=f"超过{MAX_LINES}行"):
        paper.with_answer(answer_to(paper.request().text, "无") * (MAX_LINES + 1))


@pytest.fixture(scope="module")
def linking(recorded_town: Township) -> AskedPaper:
    return paper_of(recorded_town, "讲了9场。")


PIECES = st.sampled_from(
    [*"();,=/~+*-、%@ '", "条数(", "合计(", "种数(", BOOK, "培训时间=", "培训类别=", "实用技术",
     "代表人数", "2025-05-06", "2025-13-01", "100", f"条数({BOOK})", f"条数({BOOK};"]
)  # fmt: skip


@given(st.lists(PIECES, max_size=10))
def test_any_query_is_dropped_or_counts_an_offered_register(
    linking: AskedPaper, pieces: list[str]
) -> None:
    read = read_answer(
        linking.review.reader, f"{linking.request().questions.first}|查|{''.join(pieces)}"
    )
    keys = [operand.key for link in read.links.values() for operand in link.operands]
    assert keys or read.dropped
    assert all(key.startswith("query.trainings") for key in keys)


def test_no_record_turns_the_error_against_a_shown_total_into_a_question(town: Township) -> None:
    words = "全年接待群众289人次。"
    (alone,), (answered,) = values_of(paper_of(town, words)), values_of(linked(town, words, "无"))
    assert (alone.is_error, answered.is_question, answered.correction) == (True, True, "")


def test_no_record_leaves_a_finding_on_a_record_as_it_is(town: Township) -> None:
    words = "6月12日，代表视察农村饮水工程，提出意见建议5条。"
    alone = values_of(paper_of(town, words))[-1]
    assert alone.verdict is ValueVerdict.DIFFERS
    assert values_of(linked(town, words, "无"))[-1] == alone


@pytest.mark.slow
def test_no_record_counts_for_nothing_if_the_request_lacked_totals(town: Township) -> None:
    paper = paper_of(town, "全年接待群众289人次。")
    questions = paper.request().questions.model_copy(update={"is_abridged": True})
    answered = paper.with_answer(answer_to(paper.request().text, "无"), questions)
    assert values_of(answered)[0].is_error
