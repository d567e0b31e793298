"""What is asked, what is refused, and the sheet of questions that goes out and comes back."""

from dataclasses import replace
from pathlib import Path

import pytest

from daibiao.core.people.models import Mandate, Person
from daibiao.lib.sheets import read
from daibiao.office.importing.actions import confirm
from daibiao.office.importing.resolve.decisions import all_rows_place, parse_reply
from daibiao.office.importing.resolve.verdicts import RowProblem
from daibiao.office.importing.review.questions.grouping import group_questions
from daibiao.office.importing.review.questions.question_workbook import (
    HEADING,
    NotOurQuestions,
    read_answers,
    write_questions,
)
from daibiao.office.parsing.formatting import labels_of
from daibiao.office.parsing.lines import ImportLine, LineProblem, LineStanding, ProblemSeverity
from daibiao.records.matters.models.opinions import Opinion
from daibiao.records.matters.models.suggestions import Suggestion
from daibiao.records.money.models.subsidies import Subsidy
from tests.support import desk

pytestmark = pytest.mark.django_db

PAPERS = ("建议编号", "提出时间", "会上会下", "建议标题", "领衔代表", "承办单位", "备注")
PAID = ("代表姓名", "补贴事由", "发放时间", "误工天数", "补贴标准", "实发金额", "备注")
UNCLEAR = ("2025.3.4", "王春生", "孙一", "河村", "渠道淤堵", "镇级交办", "正在办理", "系上河村")


def papers(path: Path, *rows: tuple[str, ...]) -> Path:
    return desk.write_workbook(path, "代表建议办理台账", PAPERS, *rows)


def paper(number: str, title: str, lead: str) -> tuple[str, ...]:
    return (number, "2025.2.10", "会上", title, lead, "镇水利站")


def test_suggestion_from_a_non_deputy_is_refused(tmp_path: Path) -> None:
    here = desk.office()
    file = papers(tmp_path / "a.xlsx", paper("1", "关于修路的建议", "外来人"))
    verdict = desk.imported(here, file, accept=True)
    assert (desk.codes(verdict), verdict.counts["wrong"]) == (["signer_not_deputy"], 1)
    assert not Suggestion.objects.exists()


def test_without_a_roster_an_unknown_signer_is_only_unknown(tmp_path: Path) -> None:
    here = desk.office()
    Mandate.objects.all().delete()
    Person.objects.all().delete()
    file = papers(tmp_path / "a.xlsx", paper("1", "关于修路的建议", "王春生"))
    assert desk.codes(desk.previewed(here, file)) == ["deputy_unknown"]


def test_one_number_on_two_papers_is_asked_and_both_are_kept(tmp_path: Path) -> None:
    here = desk.office()
    file = papers(
        tmp_path / "a.xlsx",
        paper("7", "关于修路的建议", "王春生"),
        paper("7", "关于亮灯的建议", "李二梅"),
    )
    verdict = desk.imported(here, file, accept=True)
    assert desk.codes(verdict) == ["number_used_twice"]
    assert Suggestion.objects.count() == 2


@pytest.mark.slow
def test_two_papers_under_one_number_are_not_asked_about_again(tmp_path: Path) -> None:
    here = desk.office()
    rows = (paper("7", "关于修路的建议", "王春生"), paper("7", "关于亮灯的建议", "李二梅"))
    desk.imported(here, papers(tmp_path / "a.xlsx", *rows), accept=True)
    Suggestion.objects.update(remark="换了一句备注")
    again = desk.imported(here, papers(tmp_path / "b.xlsx", *rows[::-1]))
    assert (desk.codes(again), again.counts["same"]) == ([], 2)


def test_a_choice_is_suggested_and_answered_in_its_words_or_by_its_code() -> None:
    words = labels_of("G16", "category")
    line, problem = (
        ImportLine("G16", 3, {}, {}),
        LineProblem(ProblemSeverity.DOUBTFUL, "unknown_word", "", "category"),
    )
    for code, label in words.items():
        suggesting = replace(problem, suggestion=code)
        assert RowProblem(3, "培训类别", suggesting, register="G16").suggestion == label
        assert parse_reply(label, line, problem).value == code
        assert parse_reply(code, line, problem).value == code
    assert words["practical"] == "实用技术"


def test_suggested_standing_is_shown_by_its_label() -> None:
    struck = LineProblem(ProblemSeverity.DOUBTFUL, "strikethrough", "", "", "A3", LineStanding.VOID)
    assert RowProblem(3, "", struck, register="G13").suggestion == "作废"


def test_namesakes_are_asked_about(tmp_path: Path) -> None:
    here = desk.office()
    file = papers(tmp_path / "a.xlsx", paper("1", "关于修路的建议", "陈小满"))
    verdict = desk.imported(here, file, accept=True)
    assert (desk.codes(verdict), verdict.counts["doubtful"]) == (["same_name_deputies"], 1)


@pytest.mark.slow
def test_roster_row_without_a_village_asks_which_namesake(tmp_path: Path) -> None:
    """Once for all its lines, with both offered; neither of them is taken."""
    here = desk.office()
    heading = ("姓名", "性别", "层级", "备注")
    rows = [("陈小满", "", level) for level in ("县", "市")]
    file = desk.write_workbook(tmp_path / "a.xlsx", "人大代表名册", heading, *rows)
    verdict = desk.imported(here, file, accept=True)
    (question,) = group_questions(verdict)
    assert (question.rows, question.first.problem.code) == (2, "same_name_deputies")
    assert question.first.problem.choices == ("陈小满（东坡村）", "陈小满（下河村）")
    assert Mandate.objects.filter(level="county").count() == 0
    import_request = replace(
        desk.import_request(here, file), answers={all_rows_place(question.mark): "陈小满（下河村）"}
    )
    confirm(wish=import_request, by=desk.BY)
    seats = Mandate.objects.filter(level__in=("county", "city"))
    assert {str(seat.person.village) for seat in seats} == {"下河村"}


def test_note_after_the_name_resolves_namesakes(tmp_path: Path) -> None:
    here = desk.office()
    file = papers(tmp_path / "a.xlsx", paper("1", "关于修路的建议", "陈小满（下河村）"))
    desk.imported(here, file)
    lead = Suggestion.objects.get().lead
    assert lead is not None
    assert str(lead.village) == "下河村"


def test_a_subsidy_for_a_deputy_with_a_fixed_wage_is_asked(tmp_path: Path) -> None:
    here = desk.office()
    Person.objects.filter(name="王春生").update(has_fixed_wage=True)
    row = ("王春生", "镇人代会", "2025.1.10", "1", "100", "100")
    verdict = desk.imported(
        here, desk.write_workbook(tmp_path / "a.xlsx", "误工补贴发放表", PAID, row), accept=True
    )
    assert desk.codes(verdict) == ["payee_has_fixed_wage"]
    assert Subsidy.objects.get().amount == 100


def test_a_name_that_is_not_in_the_roster_stays_readable(tmp_path: Path) -> None:
    here = desk.office()
    row = ("2025.3.4", "过路人", "孙一", "东坡村", "渠道淤堵", "镇级交办", "正在办理")
    desk.imported(here, desk.opinions(tmp_path / "a.xlsx", row))
    opinion = Opinion.objects.get()
    assert opinion.deputy is None
    assert "过路人" in opinion.remark


@pytest.mark.slow
def test_questions_go_out_as_a_sheet_and_come_back_as_answers(tmp_path: Path) -> None:
    here = desk.office()
    file = desk.opinions(tmp_path / "a.xlsx", UNCLEAR)
    questions = tmp_path / "questions.xlsx"
    write_questions(desk.previewed(here, file), questions)
    rows = read(questions).sheets[0].rows
    assert tuple(rows[1]) == HEADING
    asked = dict(zip(HEADING, rows[2], strict=False))
    assert (asked["建议"], asked["依据"]) == ("上河村", "备注：系上河村")
    answered = [str(value) for value in [*rows[2][:9], "下河村"]]
    desk.write_workbook(questions, "疑问", HEADING, answered)
    import_request = replace(desk.import_request(here, file), answers=read_answers(questions))
    confirm(wish=import_request, by=desk.BY)
    assert str(Opinion.objects.get().village) == "下河村"


@pytest.mark.slow
def test_one_line_of_the_sheet_answers_for_every_row_that_asks_the_same(tmp_path: Path) -> None:
    here = desk.office()
    bad = [("2025.9.31", "", f"孙{n}", "东坡村", f"第{n}盏路灯不亮", "镇级交办") for n in range(3)]
    file, questions = desk.opinions(tmp_path / "a.xlsx", *bad), tmp_path / "questions.xlsx"
    write_questions(desk.previewed(here, file), questions)
    asked, every, _ = read(questions).sheets
    assert [len(asked.rows), len(every.rows)] == [3, 5]  # a title and a heading above the lines
    line = dict(zip(HEADING, map(str, asked.rows[2]), strict=True)) | {"答复": "2025年9月30日"}
    desk.write_workbook(questions, "疑问", HEADING, list(line.values()))
    verdict = confirm(
        wish=replace(desk.import_request(here, file), answers=read_answers(questions)), by=desk.BY
    )
    assert (line["几行这样问"], verdict.counts["new"]) == ("3", 3)


def test_an_answer_may_leave_a_line_out(tmp_path: Path) -> None:
    here = desk.office()
    file = desk.opinions(tmp_path / "a.xlsx", UNCLEAR)
    asked = desk.problems(desk.previewed(here, file))[0]
    place = (file.name, "群众意见登记簿", asked.row, asked.problem.cell)
    verdict = confirm(
        wish=replace(desk.import_request(here, file), answers={place: "不登记"}), by=desk.BY
    )
    assert (verdict.counts["doubtful"], verdict.counts["new"]) == (0, 0)
    assert not Opinion.objects.exists()


def test_other_sheet_is_not_read_as_answers(tmp_path: Path) -> None:
    file = desk.opinions(tmp_path / "a.xlsx", UNCLEAR)
    with pytest.raises(NotOurQuestions, match="不是疑问表"):
        read_answers(file)
