"""A table meets stored records: seats, replaced values, later steps and dated columns."""

from datetime import date
from typing import Any

import pytest

from daibiao.core.people.models import Mandate
from daibiao.core.registers.former_values import FormerWord
from daibiao.lib.date_ranges import is_year_only
from daibiao.office.importing.actions import undo
from daibiao.office.importing.execute.choices import parse_value
from daibiao.office.importing.merge.questions import OTHER_RECORD, SAME_RECORD
from daibiao.office.importing.plan.model import PlanError
from daibiao.office.importing.resolve.decisions import all_rows_place
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.office.importing.write.rows.dated_columns import WAS_WRONG
from daibiao.records.households.models import Pairing
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support import desk

pytestmark = [pytest.mark.usefixtures("indexed_clerk"), pytest.mark.slow]
ROSTER = "姓名,性别,电话,代表层级,任职时间"
LISTED = ("收到时间,领衔代表,建议标题,届次", "2025-03-06,王春生,关于修路的建议,十九届六次")
RESULTS = ("领衔代表,建议标题,办理结果,答复文号", "王春生,关于修路的建议,A类,青政函1号")
HOUSEHOLDS = "户主姓名,所在村,人口数,农户类型,联系代表,联系时间"


def test_a_row_that_adds_a_seat_and_replaces_a_telephone_is_a_change(clerk: Clerk) -> None:
    clerk.load(clerk.file("名册", ROSTER, "王春生,男,13800000001,镇,2021-11-01"))
    verdict = clerk.load(clerk.file("通讯录", ROSTER, "王春生,男,13800000092,镇、县,"))
    [change] = desk.only_sheet(verdict).effect.replacements
    assert str(change) == "第2行 王春生 电话：13800000001 → 13800000092"
    assert (counts(verdict), clerk.figures("deputies")["seats"]) == ({"changed": 1}, 6)


def test_the_roster_of_a_new_term_ends_the_seat_before(clerk: Clerk) -> None:
    seats = Mandate.objects.filter(person__name="王春生").values_list("started_on", "ended_on")
    first, second = date(2021, 11, 1), date(2026, 11, 5)
    file = clerk.file("名册", ROSTER, f"王春生,男,,镇,{second}")
    verdict = clerk.load(file, year=2026)
    assert list(seats.all()) == [(first, second), (second, None)]
    assert counts(clerk.load(file, year=2026)) == {"same": 1}
    undo(batch=verdict.batch or 0, by=desk.BY)
    assert list(seats.all()) == [(first, None)]


def test_a_roster_that_contradicts_itself_makes_the_register_the_question(clerk: Clerk) -> None:
    rows = [
        f"{name},{sex},务农,1390000010{at}"
        for name in ("王春生", "李二梅")
        for at, sex in enumerate("男女")
    ]
    file = clerk.file("附件", "镇人大代表情况表", "代表姓名,性别,职业,联系电话", *rows)
    sheet = desk.only_sheet(clerk.load(file, accept=True, confirm_tables=True))
    assert (sheet.is_unknown, "G01" in sheet.page.nearest) == (True, True)
    assert "性别" in sheet.why
    chosen = clerk.load(file, lambda editor: editor.set_register("G01"))
    assert desk.only_sheet(chosen).register == "deputies"


def test_the_headcount_above_a_roster_is_compared(clerk: Clerk) -> None:
    rows = (
        "青山镇人大代表名单",
        "（共4名）",
        "序号,所在村,代表姓名",
        "1,东坡村,朱长青  许  亮",
        "2,上河村,何春花（女）",
    )
    sheet = desk.only_sheet(clerk.load(clerk.file("名单", *rows)))
    assert sheet.register == "deputies", sheet.why
    [notice] = [guess for guess in sheet.guesses if guess.is_notice]
    assert notice.sentence == "表上方写的是共4名，读到3名"


def test_a_second_table_keeps_the_day_and_the_remark_of_the_first(clerk: Clerk) -> None:
    files = [clerk.file("代表建议", *LISTED), clerk.file("代表建议办理结果", *RESULTS)]
    states = [counts(clerk.load(file)) for file in (*files, *files)]
    assert states == [{"new": 1}, {"changed": 1}, {"same": 1}, {"same": 1}]
    paper = Suggestion.objects.get()
    assert (paper.received_on, paper.remark) == (
        date(2025, 3, 6),
        "届次：十九届六次；答复文号：青政函1号",
    )
    assert is_year_only(paper.handed_over_on)
    assert is_year_only(paper.replied_on)


def test_an_empty_day_is_asked_about_only_for_a_new_matter(clerk: Clerk) -> None:
    clerk.load(clerk.file("代表建议", *LISTED))
    rows = (
        ",王春生,关于修路的建议,",
        ",李二梅,关于清渠的建议,",
        "2025-04-01,赵铁柱,关于装灯的建议,",
    )
    verdict = clerk.load(clerk.file("建议台账", LISTED[0], *rows))
    assert counts(verdict) == {"same": 1, "doubtful": 1, "new": 1}


def test_two_tables_of_one_upload_both_add_to_a_stored_record(clerk: Clerk) -> None:
    clerk.load(clerk.file("代表建议", *LISTED))
    rated = clerk.file("代表建议评价", "领衔代表,建议标题,代表评价", "王春生,关于修路的建议,满意")
    verdict = desk.imported(clerk.town, clerk.file("代表建议办理结果", *RESULTS), rated)
    values = Suggestion.objects.values_list("result_class", "satisfaction")
    assert values.get() == ("A", "satisfied")
    undo(batch=verdict.batch or 0, by=desk.BY)
    assert values.get() == ("", "")


@pytest.mark.parametrize(("answer", "papers"), [(SAME_RECORD, 1), (OTHER_RECORD, 2)])
def test_last_years_title_is_asked_about(clerk: Clerk, answer: str, papers: int) -> None:
    clerk.load(clerk.file("代表建议", *LISTED))
    file = clerk.file("代表建议办理结果", *RESULTS)
    assert counts(clerk.load(file, year=2026)) == {"doubtful": 1}
    clerk.load(file, year=2026, answer=answer)
    assert (Suggestion.objects.count(), clerk.figures("suggestions")["received"]) == (papers, 1)
    assert counts(clerk.load(file, year=2026)) == {"same": 1}


def test_a_row_that_fits_two_records_is_asked_about(clerk: Clerk) -> None:
    rows = ("2025-03-05,周大海,路灯不亮", "2025-09-05,周大海,路灯不亮")
    clerk.load(clerk.file("群众意见", "日期,反映人,反映内容", *rows))
    file = clerk.file("群众意见登记", "反映人,反映内容,办理结果", "周大海,路灯不亮,办结")
    assert [one.problem.code for one in questions(clerk.load(file))] == ["merge_pairing"]
    assert Opinion.objects.filter(resulted_on=None).count() == Opinion.objects.count() == 2


def test_a_word_can_be_given_a_step_as_its_meaning(clerk: Clerk) -> None:
    file = clerk.file("代表建议", *RESULTS, "李二梅,关于清渠的建议,函告,")
    clerk.load(file, lambda editor: editor.set_words("办理结果", {"函告": "已答复"}))
    figures = clerk.figures("suggestions")
    assert (figures["replied"], figures["class_a"]) == (2, 1)


@pytest.mark.parametrize("cells", ["B类,未答复", "正在办理,", "在办,"])
def test_a_suggestion_in_hand_is_not_replied(clerk: Clerk, cells: str) -> None:
    rows = ("王春生,关于修路的建议,A类,2025-05-06", f"李二梅,关于清渠的建议,{cells}")
    clerk.load(clerk.file("代表建议", "领衔代表,建议标题,办理结果,答复时间", *rows))
    figures = clerk.figures("suggestions")
    assert (figures["received"], figures["replied"]) == (2, 1)


def test_a_year_can_be_filled_in_and_a_refusal_says_what_can() -> None:
    assert is_year_only(parse_value("G12", "received_on", "2025年", 2025))
    with pytest.raises(PlanError, match="2025年3月6日"):
        parse_value("G12", "received_on", "开会时", 2025)


def household(
    clerk: Clerk, year: int, members: int, deputy: str = "王春生", **more: Any
) -> ImportVerdict:
    row = f"祁永禄,东坡村,{members},监测户,{deputy},2024-03-01"
    return clerk.load(clerk.file(f"联系户{year}", HOUSEHOLDS, row), year=year, **more)


def people(clerk: Clerk) -> list[int]:
    return [clerk.figures("households", year)["members"] for year in (2025, 2026)]


@pytest.mark.parametrize("years", [(2025, 2026), (2026, 2025)])
def test_each_years_table_holds_for_its_year(clerk: Clerk, years: tuple[int, int]) -> None:
    members = {2025: 5, 2026: 3}
    verdicts = [household(clerk, year, members[year]) for year in (*years, *years)]
    assert people(clerk) == [5, 3]
    assert [counts(one) for one in verdicts[1:]] == [{"changed": 1}, {"same": 1}, {"same": 1}]
    undo(batch=verdicts[1].batch or 0, by=desk.BY)
    assert (people(clerk), FormerWord.objects.count()) == ([members[years[0]]] * 2, 0)


def test_a_correction_names_the_earlier_year_that_it_moves(clerk: Clerk) -> None:
    household(clerk, 2025, 5)
    dated = household(clerk, 2026, 3)
    assert dated.earlier_years == {}
    undo(batch=dated.batch or 0, by=desk.BY)
    [guess] = desk.only_sheet(dated).guesses
    corrected = household(clerk, 2026, 3, answers={all_rows_place(guess.key): WAS_WRONG})
    assert people(clerk) == [3, 3]
    assert corrected.as_json()["earlier_years"][0].startswith("2025年的数字随之变动")


@pytest.mark.parametrize("years", [(2025, 2026), (2026, 2025)])
def test_another_deputy_takes_a_household_over(clerk: Clerk, years: tuple[int, int]) -> None:
    for year in (*years, *years):
        household(clerk, year, 5, {2025: "王春生", 2026: "李二梅"}[year])
    links = Pairing.objects.order_by("since").values_list("deputy__name", "since", "until")
    day = date(2026, 1, 1)
    assert list(links) == [("王春生", date(2024, 3, 1), day), ("李二梅", day, None)]


@pytest.mark.parametrize(
    ("named", "ended"),
    [("王春生", ["李二梅"]), ("李二梅", ["王春生"]), ("李二梅、王春生", []), ("", [])],
)
def test_a_deputy_whom_the_table_omits_is_no_longer_linked(
    clerk: Clerk, named: str, ended: list[str]
) -> None:
    household(clerk, 2025, 5, "王春生、李二梅")
    changed, again = (household(clerk, 2026, 5, named) for _ in range(2))
    links = Pairing.objects.exclude(until=None).values_list("deputy__name", "until")
    assert list(links) == [(name, date(2026, 1, 1)) for name in ended]
    assert counts(again) == {"same": 1}
    if ended:
        assert counts(changed) == {"changed": 1}
        undo(batch=changed.batch or 0, by=desk.BY)
        assert not links.all()
