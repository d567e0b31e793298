"""A word of choice that nobody knows: one question for all its rows, remembered for the town."""

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from daibiao.core.places.models import County, ReportYear, Township
from daibiao.core.registers.author import Author
from daibiao.lib.date_ranges import is_year_only
from daibiao.office.importing.actions import confirm
from daibiao.office.importing.resolve.question_keys import question_of
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.resolve.word_meanings import hand_down, meanings
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from daibiao.records.events.models import Event
from daibiao.records.households.models.visits import Visit
from daibiao.records.matters.models.opinions import Opinion
from daibiao.records.plans.models.plan_items import PlanItem
from tests.support import desk

pytestmark = pytest.mark.django_db

HEARD = ("日期", "反映人", "所在村", "反映内容", "办理结果", "办结时间")


def opinion_row(day: int, result: str, closed: str = "") -> tuple[str, ...]:
    return (f"2025.3.{day}", f"群众{day}", "上河村", f"第{day}处渠道淤堵", result, closed)


@pytest.mark.slow
def test_answer_for_an_unknown_word_applies_to_all_rows_and_later_imports(tmp_path: Path) -> None:
    here = desk.office()
    file = desk.write_workbook(
        tmp_path / "a.xlsx", "群众意见", HEARD, *(opinion_row(n, "甲乙") for n in (1, 2, 3))
    )
    asked = [
        problem
        for problem in problems(desk.previewed(here, file))
        if problem.code == "unknown_word"
    ]
    assert {problem.question for problem in asked} == {("result", "unknown_word", "甲乙")}
    assert len(asked) == 3
    answers = {("", "", 0, question_of("G13", asked[0])): "办结，以后都这样"}
    confirm(wish=replace(desk.import_request(here, file), answers=answers), by=desk.BY)
    assert set(Opinion.objects.values_list("result", flat=True)) == {"closed"}
    later = desk.write_workbook(tmp_path / "b.xlsx", "群众意见", HEARD, opinion_row(9, "甲乙"))
    desk.imported(here, later)
    assert Opinion.objects.filter(result="closed").count() == 4


@pytest.mark.slow
def test_county_shares_a_learned_word_with_its_other_towns(tmp_path: Path) -> None:
    here = desk.office()
    file = desk.write_workbook(tmp_path / "a.xlsx", "群众意见", HEARD, opinion_row(1, "甲乙"))
    (asked,) = problems(desk.previewed(here, file))
    answers = {("", "", 0, question_of("G13", asked)): "办结，以后都这样"}
    confirm(wish=replace(desk.import_request(here, file), answers=answers), by=desk.BY)
    words = list(meanings(here))
    assert [(word.written, word.value) for word in words] == [("甲乙", "closed")]
    county = County.objects.create(name="拟测县")
    Township.objects.filter(pk=here.pk).update(county=county)
    other = Township.objects.create(code="other", name="邻镇", county=county)
    ReportYear.objects.create(
        township=other, year=2025, first=date(2025, 1, 1), cut_off=date(2025, 12, 31)
    )
    assert desk.previewed(other, file).counts["doubtful"] == 1
    hand_down(county=county, words=words, by=Author.operator())
    assert desk.previewed(other, file).counts["doubtful"] == 0


def test_unknown_word_is_inferred_from_other_columns(tmp_path: Path) -> None:
    here = desk.office()
    rows = [opinion_row(n, "办结", f"2025.4.{n}") for n in range(1, 6)]
    rows += [opinion_row(n, "正在办理") for n in range(6, 10)]
    file = desk.write_workbook(
        tmp_path / "a.xlsx", "群众意见", HEARD, *rows, opinion_row(10, "忙着")
    )
    (problem,) = problems(desk.previewed(here, file))
    assert (problem.suggestion, bool(problem.evidence)) == ("open", True)


def test_ambiguous_word_is_never_guessed(tmp_path: Path) -> None:
    here = desk.office()
    rows = [opinion_row(n, "办结", f"2025.4.{n}") for n in range(1, 6)]
    file = desk.write_workbook(
        tmp_path / "a.xlsx", "群众意见", HEARD, *rows, opinion_row(7, "已处理", "2025.4.7")
    )
    verdict = desk.imported(here, file, accept=True)
    assert [problem.suggestion for problem in problems(verdict)] == [None]
    assert verdict.counts["doubtful"] == 1


@pytest.mark.slow
def test_a_default_is_applied_and_reported_once(tmp_path: Path) -> None:
    here = desk.office()
    visits = desk.write_workbook(
        tmp_path / "a.xlsx",
        "走访登记",
        ("时间", "代表姓名", "走访对象", "所在村", "反映的问题"),
        *((f"2025.3.{n}", "王春生", f"户主{n}", "上河村", "缺化肥") for n in (1, 2, 3)),
    )
    plan = desk.write_workbook(
        tmp_path / "b.xlsx",
        "年度工作计划",
        ("月份", "工作内容", "责任人", "完成情况"),
        ("1月", "筹备召开人代会", "王春生", "已完成"),
        ("11月", "民生实事测评", "王春生", "未完成"),
    )
    shown = [
        problem for problem in problems(desk.imported(here, visits)) if problem.code == "usual"
    ]
    assert [problem.kind for problem in shown] == [ProblemSeverity.REPAIRED]
    assert set(Visit.objects.values_list("form", flat=True)) == {"home"}
    desk.imported(here, plan)
    done = PlanItem.objects.get(state="done").done_on
    assert is_year_only(done)
    assert PlanItem.objects.get(state="open").done_on is None


@pytest.mark.slow
def test_words_beside_a_day_say_whether_it_was_held(tmp_path: Path) -> None:
    here = desk.office()
    file = desk.write_workbook(
        tmp_path / "a.xlsx",
        "代表活动登记簿",
        ("活动时间", "活动主题", "活动地点", "实到人数"),
        ("2025.3.5（周三）上午", "视察产业路", "上河村", "12"),
        ("2025.4.5（因雨取消）", "义务植树", "上河村", "0"),
        ("2025.5.5改期", "座谈", "镇政府", "9"),
    )
    desk.imported(here, file)
    held = dict(Event.objects.values_list("title", "standing"))
    assert held == {"视察产业路": "confirmed", "义务植树": "cancelled", "座谈": "postponed"}


def test_uncounted_rows_are_reported_once_per_sheet(tmp_path: Path) -> None:
    here = desk.office()
    heading = ("走访代表", "户主姓名", "所在村", "走访方式")
    rows = [("王春生", head, "东坡村", "入户") for head in ("周大海", "吴小兰", "郑国庆")]
    verdict = desk.imported(
        here, desk.write_workbook(tmp_path / "a.xlsx", "代表走访记录", heading, *rows)
    )
    uncounted = verdict.files[0].sheets[0].uncounted
    assert uncounted is not None
    assert (uncounted.rows, "时间" in uncounted.why) == (3, True)


def problems(verdict: ImportVerdict) -> list[LineProblem]:
    return [asked.problem for asked in desk.problems(verdict)]
