"""A model's answer links values to facts; the program alone compares, calculates and fills."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.core.places.models import Township
from daibiao.papers.reports.assistant.linking import request as requests
from daibiao.papers.reports.assistant.linking.answer import AnswerFault
from daibiao.papers.reports.check_results import CheckedValue, ValueVerdict
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.editing.sentence_facts import choose_link
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.value_answers import TableAnswers, take_answers
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.links import Link, LinkAuthor, Operand, merge_links
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.asked_paper import AskedPaper
from daibiao.papers.reports.tests.cited_town import (
    a_cited_report,
    checked,
    link_request_of,
    read_again,
)
from daibiao.papers.reports.tests.drafting import choose_figure, retype, text_of
from daibiao.papers.reports.tests.small_town import YEAR, town
from daibiao.papers.reports.writing.sheet.incoming import UnusableAnswer
from tests.support.builders import OPERATOR, a_township, a_training
from tests.support.link_answers import answer_to, blanks_of

__all__ = ["town"]
pytestmark = [pytest.mark.django_db, pytest.mark.slow]
AGREES, DIFFERS, NOT_COMPARED = ValueVerdict
CLERK, MODEL, PROGRAM = LinkAuthor
TITLE = "工作总结\n"
VISITORS, TOUR, ROAD = "<代表接待群众298>", "<农村饮水工程>", "<“村道硬化”>"
LEARNERS = "<代表参加培训10>,<群众参加培训20>"


@pytest.fixture(scope="module")
def recorded_town(module_transaction: None) -> Township:
    town = a_township()
    a_cited_report(town)
    return town


def paper_of(town: Township, words: str) -> AskedPaper:
    return AskedPaper.of(TITLE + words, recent_facts(ReportScope(town, YEAR)))


def linked(town: Township, words: str, *lines: str) -> AskedPaper:
    paper = paper_of(town, words)
    return paper.with_answer(answer_to(paper.request().text, *lines))


def values_of(paper: AskedPaper) -> list[CheckedValue]:
    return [value for sentence in paper.sentences for value in sentence.values]


def stored(town: Township, words: str, *, is_template: bool = False) -> Report:
    text = f"青山镇2025年人大工作总结\n{words}"
    source = (
        {"template": plain_document(text)}
        if is_template
        else {"written": paper_of(town, words).draft}
    )
    return start_report(
        start=ReportStart(township=town, year=2025, period=YEAR, **source), by=OPERATOR
    )


def answer(report: Report, *lines: str) -> list[str]:
    return read_again(report, answer_to(link_request_of(report), *lines))


@pytest.mark.parametrize(
    ("words", "line", "verdict", "correction"),
    [
        ("乡亲们上门298人次。", f"{VISITORS}|298人次", AGREES, ""),
        ("乡亲们上门298人。", f"{VISITORS}|298", AGREES, ""),
        ("乡亲们上门近300人次。", f"{VISITORS}|298", AGREES, ""),
        ("乡亲们上门289人次。", f"{VISITORS}|298", DIFFERS, "298人次"),
        ("乡亲们上门300余人次。", f"{VISITORS}|298", DIFFERS, "298人次"),
        ("乡亲们上门200人。", f"{VISITORS}|298", NOT_COMPARED, ""),  # some may have come twice
        ("这条路花了134万元。", f"{ROAD}|134", AGREES, ""),
        ("这条路花了143万元。", f"{ROAD}|1340000元", DIFFERS, "134万元"),
        ("这条路7月修好。", f"{ROAD}|7月24日", AGREES, ""),
        ("这条路7月14日修好。", f"{ROAD}|7月24日", DIFFERS, "7月24日"),
        ("看水的有18位。", f"{TOUR}|18名", AGREES, ""),
        ("看水时说了18条。", f"{TOUR}|4条", DIFFERS, "4条"),
        ("前后有30人次听了课。", f"{LEARNERS}|10+20", AGREES, ""),
        ("前后有31人次听了课。", f"{LEARNERS}|10+20=30", DIFFERS, "30人次"),
        ("听课的里面代表占33%。", f"{LEARNERS}|10/(10+20)", AGREES, ""),
        ("听课的里面代表占33.3%。", f"{LEARNERS}|10÷(10+20)×100%", AGREES, ""),
        ("听课的里面代表占35%。", f"{LEARNERS}|10/(10+20)", DIFFERS, "33.3%"),
        ("全年接待群众298人次。", "无", NOT_COMPARED, ""),
    ],
)
def test_the_link_decides_the_verdict(
    town: Township, words: str, line: str, verdict: ValueVerdict, correction: str
) -> None:
    (value,) = values_of(linked(town, words, line))
    assert (value.verdict, value.correction, value.linker) == (verdict, correction, MODEL)


@pytest.mark.parametrize(
    ("line", "fault"),
    [
        ("99999|298", AnswerFault.NO_FACT),
        (f"{VISITORS}|289", AnswerFault.NO_VALUE),
        (f"{VISITORS}|298-9", AnswerFault.NO_VALUE),
        (f"{VISITORS}|298//298", AnswerFault.NO_FORMULA),
        (f"{VISITORS}|298^298", AnswerFault.NO_FORMULA),
        (f"{VISITORS}|298/(298-298)", AnswerFault.NO_FORMULA),
        (f"{VISITORS}|__import__('os').system('298')", AnswerFault.NO_FORMULA),
        (f"{VISITORS}|{'(' * 500}298{')' * 500}", AnswerFault.NO_FORMULA),
        (f"{ROAD}|134万元", AnswerFault.OTHER_KIND),
        (VISITORS, AnswerFault.CUT_OFF),
    ],
    ids=range(10),
)
def test_a_faulty_line_is_dropped_and_counted(
    town: Township, line: str, fault: AnswerFault
) -> None:
    paper = linked(town, "全年接待群众289人次。", line)
    (value,) = values_of(paper)
    assert (paper.answer.dropped, value.linker, value.verdict) == ({fault: 1}, PROGRAM, DIFFERS)
    assert fault in paper.notices[0]


@pytest.mark.parametrize(
    "shape",
    [
        "好的，以下是结果：\n```text\n{a}|{f}|298\n{b}|无\n```\n如需进一步核对，请告诉我。",
        "| 编号 | 依据编号 | 数 |\n|---|---|---|\n| {a} | {f} | 298人次 |\n| {b} | 无 | |",
        "〔{a}〕｜［{f}］｜２９８人次（全年合计）\n〔{b}〕｜无（依据里没有）",
        "<think>{b}|{f}|298</think>\n- **{a}**|{f}|298|接待\n- {b}|无。",
        "1. {a}\t{f}\t代表接待群众298人次\r\n2. {b}\t无",
    ],
    ids=["fenced", "table", "wide", "reasoning", "listed"],
)
def test_an_answer_is_taken_as_a_chat_gives_it(town: Township, shape: str) -> None:
    paper = paper_of(town, "乡亲们上门289人次，新修公路5公里。")
    request = paper.request().text
    first, second = blanks_of(request)
    fact = answer_to(request, VISITORS).strip().partition("|")[2]
    paper = paper.with_answer(shape.format(a=first, b=second, f=fact))
    assert [(v.verdict, v.linker) for v in values_of(paper)] == [
        (DIFFERS, MODEL),
        (NOT_COMPARED, MODEL),
    ]
    assert paper.notices == ()


@pytest.mark.parametrize(
    ("remark", "sentences"),
    [
        ("**第2句**：主体不对", [1]),
        ("第2、3句：主体不对", [1, 2]),
        ("第1-3句：主体不对", [0, 1, 2]),
        ("【第三句】主体不对", [2]),
        ("（1）第3句，主体不对\n第1句：没有问题", [2]),
        ("第3句：\n主体不对", [2]),
        ("| 3 | 主体不对 |", [2]),
        ("| 1 | 第3句 | 主体不对 |", [2]),
    ],
)
def test_a_remark_is_a_look_at_its_sentence(
    town: Township, remark: str, sentences: list[int]
) -> None:
    paper = paper_of(town, "主席团修好了路。代表修好了桥。").with_answer(f"{remark}\n复核完毕")
    looks = {n: one.problems[0].message for n, one in enumerate(paper.sentences) if one.problems}
    assert looks == dict.fromkeys(sentences, "复核意见：主体不对")


def test_a_cut_answer_links_no_half_formula_and_says_what_is_missing(town: Township) -> None:
    paper = paper_of(town, "乡亲们上门298人次，前后有30人次听了课，新修公路5公里。")
    whole = answer_to(paper.request().text, f"{VISITORS}|298", f"{LEARNERS}|10+20")
    paper = paper.with_answer(whole.removesuffix("+20\n"))
    assert [value.verdict for value in values_of(paper)] == [AGREES, NOT_COMPARED, NOT_COMPARED]
    assert (paper.answer.dropped, paper.answer.unanswered) == ({AnswerFault.CUT_OFF: 1}, 1)


def test_two_answers_for_one_blank_link_nothing(town: Township) -> None:
    paper = paper_of(town, "乡亲们上门298人次。")
    request = paper.request().text
    both = answer_to(request, f"{VISITORS}|298") + answer_to(request, f"{TOUR}|18")
    assert paper.with_answer(both).answer.links == {}


@pytest.mark.parametrize("text", ["", "抱歉，我无法完成。", "1|2|3", "【稿子】"])
def test_what_is_no_answer_is_refused(town: Township, text: str) -> None:
    with pytest.raises(UnusableAnswer):
        paper_of(town, "乡亲们上门298人次。").with_answer(text)


def test_an_answer_to_another_text_is_refused(town: Township) -> None:
    request = paper_of(town, "乡亲们上门298人次。").request().text
    with pytest.raises(UnusableAnswer, match="另一份稿子"):
        paper_of(town, "慰问老人298人次。").with_answer(answer_to(request, f"{VISITORS}|298"))


def test_an_answer_outlasts_other_records_but_not_a_changed_value(town: Township) -> None:
    words = "乡亲们上门298人次，代表听课10人次。"
    request = paper_of(town, words).request().text
    a_training(town, date(2025, 5, 1), "肉牛养殖")
    paper = paper_of(town, words).with_answer(
        answer_to(request, f"{VISITORS}|298", "<代表参加培训10>|10")
    )
    assert [value.linker for value in values_of(paper)] == [MODEL, PROGRAM]
    assert "台账可能改过" in paper.notices[0]


def test_the_request_is_the_same_whatever_the_values(town: Township) -> None:
    sentences = ("上半年，乡亲们上门{}人次。{}，这条路修好了。", ("298", "7月24日"), ("XX", "3月"))
    one, other = (
        paper_of(town, sentences[0].format(*values)).request() for values in sentences[1:]
    )
    assert one.text.partition("【稿子】")[2] == other.text.partition("【稿子】")[2]
    assert "上半年，乡亲们上门〔" in one.text
    assert "蓄水池" not in one.text


def test_records_beyond_the_limit_are_chosen_by_the_papers_words(
    town: Township, monkeypatch: pytest.MonkeyPatch
) -> None:
    whole = paper_of(town, "村道硬化花了134万元。").request()
    monkeypatch.setattr(requests, "MIN_REQUEST_CHARS", len(whole.text) * 3 // 4)
    short = paper_of(town, "村道硬化花了134万元。").request()
    assert ("“村道硬化”" in short.text, "照料中心" in short.text) == (True, False)
    assert len(short.text) <= requests.MIN_REQUEST_CHARS
    assert (whole.notice, f"另有{short.left_out}条" in short.notice) == ("", True)


PIECES = st.sampled_from(
    [*"|||｜,+-*/()=.%\n\t 0１无〔〕[]e²", "298", "18", "万元", "7月24日", "**", "第2句："]
)


@given(
    st.lists(st.lists(PIECES | st.sampled_from(["{blank}|", "{fact}|"]), max_size=12), max_size=5)
)
def test_any_answer_is_refused_or_links_only_recorded_values(
    recorded_town: Township, lines: list[list[str]]
) -> None:
    paper = paper_of(recorded_town, "乡亲们上门289人次。")
    blank, fact = answer_to(paper.request().text, VISITORS).strip().split("|")
    text = "\n".join(
        f"{blank}|{fact}|" * (n % 2) + "".join(line) for n, line in enumerate(lines, 1)
    )
    try:
        paper = paper.with_answer(text.format(blank=blank, fact=fact))
    except UnusableAnswer:
        return
    operands = {operand for link in paper.answer.links.values() for operand in link.operands}
    assert operands <= {Operand("reception.visitors")}
    assert values_of(paper)[0].verdict is not AGREES


@pytest.mark.parametrize(
    ("earlier", "later", "stands"),
    [(CLERK, MODEL, CLERK), (MODEL, CLERK, CLERK), (MODEL, MODEL, MODEL), (CLERK, PROGRAM, None)],
)
def test_the_clerks_link_stands_above_the_models(
    earlier: LinkAuthor, later: LinkAuthor, stands: LinkAuthor | None
) -> None:
    merged = merge_links({"a": Link(earlier)}, {"a": Link(later)})
    assert merged == ({"a": Link(stands)} if stands else {})


def test_a_template_is_filled_and_its_totals_follow_the_records(town: Township) -> None:
    words = "坐进课堂的代表有XX余人次，占XX%。这条路花了XX万元，X月X日修好。新修公路XX公里。"
    report = stored(town, words, is_template=True)
    lines = (
        "<代表参加培训10>|10",
        f"{LEARNERS}|10/(10+20)",
        f"{ROAD}|134万元",
        f"{ROAD}|7月24日",
        "无",
    )
    assert "大模型为4处找到了依据" in answer(report, *lines)[0]
    filled = "坐进课堂的代表有10人次，占33.3%。这条路花了134万元，7月24日修好。新修公路XX公里。"
    assert text_of(report).endswith(filled)
    assert {value.verdict for one in checked(report) for value in one.values} == {AGREES}
    a_training(town, date(2025, 5, 1), "肉牛养殖")
    refresh(report=report, version=report.version, by=OPERATOR)
    assert "代表有20人次" in text_of(report)


@pytest.mark.parametrize(("unit", "filled"), [("人次", "10"), ("人", "10"), ("名", "XX")])
def test_a_total_of_visits_fills_no_count_of_persons(
    town: Township, unit: str, filled: str
) -> None:
    report = stored(town, f"坐进课堂的代表有XX{unit}。", is_template=True)
    answer(report, "<代表参加培训10>|10")
    assert text_of(report).endswith(f"有{filled}{unit}。")


@pytest.mark.parametrize(
    ("line", "words"),
    [(f"{VISITORS}|298", "群众298人次"), (f"{TOUR}|18", "群众18人次"), ("无", "群众XX人次")],
)
def test_a_models_link_stands_above_the_programs_filling(
    town: Township, line: str, words: str
) -> None:
    report = stored(town, "全年接待群众XX人次。", is_template=True)
    assert "298人次" in text_of(report)
    answer(report, line)
    assert words in text_of(report)


def test_a_figure_that_the_clerk_put_in_outlasts_an_answer(town: Township) -> None:
    report = stored(town, "坐进课堂的代表有XX人次。")
    choose_figure(report, "XX人次", "training.attendances_deputies")
    answer(report, f"{VISITORS}|298")
    (value,) = checked(report, "课堂")[0].values
    assert (value.words, value.verdict, value.linker) == ("10人次", AGREES, CLERK)


def test_written_numbers_are_never_rewritten_and_a_link_outlasts_their_correction(
    town: Township,
) -> None:
    report = stored(town, "全年接待群众298人次。看水时说了18条。")
    answer(report, f"{TOUR}|18名", f"{TOUR}|4条")
    assert text_of(report).endswith("全年接待群众298人次。看水时说了18条。")
    assert [placed.chip.code for placed in draft_of_report(report).chips] == []
    sentence = checked(report, "看水")[0]
    assert "6月12日" in sentence.problems[0].message
    span = next(row.span for row in review_of(report).rows if row.words == "18条")
    take_answers(
        report=report, answers=TableAnswers(version=report.version, corrected=span), by=OPERATOR
    )
    (value,) = checked(report, "看水")[0].values
    assert (value.words, value.verdict, value.linker) == ("4条", AGREES, MODEL)
    retype(report, "看水时", "看路时")
    assert checked(report, "看路")[0].values[0].linker is PROGRAM


def test_the_clerks_choice_outlasts_edits_elsewhere_and_can_be_taken_back(town: Township) -> None:
    report = stored(town, "大家辛苦了。乡亲们上门289人次。")

    def choose(link: Link) -> CheckedValue:
        sentence = checked(report, "上门")[0]
        value = (sentence.identity, sentence.values[0].start)
        choose_link(report=report, version=report.version, by=OPERATOR, value=value, link=link)
        return checked(report, "上门")[0].values[0]

    assert choose(Link(CLERK, (Operand("reception.visitors"),))).correction == "298人次"
    retype(report, "大家辛苦了。", "一年过去了。同志们受累了。")
    answer(report, "无")
    assert checked(report, "上门")[0].values[0].verdict is DIFFERS
    assert choose(Link(CLERK)).verdict is NOT_COMPARED
    assert choose(Link(PROGRAM)).linker is PROGRAM


def test_the_links_of_like_sentences_lapse_when_one_goes(town: Township) -> None:
    report = stored(town, "去了18位。中间休息。去了298位。")
    answer(report, f"{TOUR}|18名", f"{VISITORS}|298")
    retype(report, "去了18位。", "")
    assert [value.linker for value in checked(report, "去了")[0].values] == [PROGRAM]


@pytest.mark.parametrize(
    ("words", "is_error"),
    [
        ("6月12日视察农村饮水工程，提出意见建议3条。", True),
        ("5月检查校园食堂，6月12日视察农村饮水工程，分别提出意见建议3条和4条。", False),
        (
            "5月调研果品，6月12日视察农村饮水工程。其中，果品调研提出意见建议3条。",
            False,
        ),
    ],
)
def test_a_number_of_one_of_several_events_is_not_held_against_the_last(
    town: Township, words: str, *, is_error: bool
) -> None:
    values = values_of(paper_of(town, words))
    assert [value.is_error for value in values if value.words == "3条"] == [is_error]


@pytest.mark.parametrize(("signed", "agrees"), [("2026年1月9日", True), ("2025年12月9日", False)])
def test_last_year_follows_from_the_papers_own_day(
    town: Township, signed: str, *, agrees: bool
) -> None:
    words = f"去年6月12日视察农村饮水工程。\n青山镇人大主席团\n{signed}"
    (day,) = (value for value in values_of(paper_of(town, words)) if value.words.startswith("去年"))
    assert (day.verdict is AGREES) is agrees


@pytest.mark.today("2026-01-04")
@pytest.mark.parametrize(("year", "agrees"), [(2026, True), (2025, False)])
def test_last_year_of_an_undated_paper_follows_from_its_title(
    town: Township, year: int, *, agrees: bool
) -> None:
    text = f"青山镇人大{year}年工作要点\n去年6月12日视察农村饮水工程。今年继续跟踪。"
    paper = AskedPaper.of(text, recent_facts(ReportScope(town, YEAR)))
    (day,) = (value for value in values_of(paper) if value.words.startswith("去年"))
    assert (day.verdict is AGREES) is agrees


def test_where_a_model_and_the_program_name_different_facts_the_clerk_is_asked(
    town: Township,
) -> None:
    (value,) = values_of(linked(town, "全年接待群众298人次。", "<代表参加培训10>|10"))
    assert (value.is_question, value.correction) == (True, "")
    assert all(number in value.message for number in ("10人次", "298人次"))
