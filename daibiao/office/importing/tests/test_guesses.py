"""What an import assumes is shown, waits for an answer, and is asked once."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path
from zipfile import ZipFile

import pytest
from openpyxl import Workbook

from daibiao.core.people.models import Group, GroupRole, Mandate, Person
from daibiao.core.places.models import District, TownshipKind
from daibiao.office.importing.actions import confirm
from daibiao.office.importing.detect.column_doubts import CONSENTED
from daibiao.office.importing.detect.guesses import ONLY_PLANNED
from daibiao.office.importing.merge.questions import OTHER_RECORD, SAME_MATTER
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess
from daibiao.office.importing.resolve.decisions import all_rows_place
from daibiao.office.importing.resolve.roster_offers import CREATE_THEM
from daibiao.office.importing.resolve.sheet_checks import COUNT_EACH
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.ops.import_report import summary
from daibiao.records.activities.models import Training
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household, IncomeSurvey
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from daibiao.records.money.models import FundEntry
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.models import Finding
from tests.support import desk

FUNDS = ("人大活动经费台账", "日期,摘要,拨入金额,支出金额")
CAR = "2025.4.12,视察租车,,600"
DISPUTES = ("矛盾纠纷排查化解台账", "排查时间,当事人,主要事实,调解结果")


def guesses(verdict: ImportVerdict) -> list[TableGuess]:
    """Return them without the day from which new deputies count, which every roster here has."""
    every = (guess for file in verdict.files for sheet in file.sheets for guess in sheet.guesses)
    return [guess for guess in every if guess.kind is not GuessKind.CHANGE_DAY]


def call_backs(clerk: Clerk) -> Path:
    rows = [
        f"2025.3.{day},孙{name},{day}组路灯不亮,已办结,{('已核实', '无人接听')[day % 2]}"
        for day, name in enumerate("一二三四五六", 1)
    ]
    return clerk.file("意见", "群众意见登记簿", "日期,反映人,反映内容,办理结果,电话核实情况", *rows)


def test_an_unread_column_shows_its_words(clerk: Clerk) -> None:
    (guess,) = guesses(clerk.load(call_backs(clerk), accept=True))
    assert (guess.kind, guess.settled_by) == (GuessKind.UNDECIDED_COLUMN, SettledBy.NOBODY)
    assert "“无人接听”（3行）" in guess.sentence
    assert not Opinion.objects.filter(secret=True).exists()
    assert Opinion.objects.filter(remark__contains="电话核实情况").count() == 6


@pytest.mark.slow
def test_an_unread_column_is_decided_once_and_for_all(clerk: Clerk) -> None:
    (guess,) = guesses(desk.previewed(clerk.town, call_backs(clerk)))
    clerk.load(call_backs(clerk), answers={all_rows_place(guess.key): "不导入"})
    again = clerk.load(call_backs(clerk))
    assert (questions(again), counts(again)) == ([], {"same": 6})
    assert guesses(again)[0].settled_by is SettledBy.EARLIER
    assert not Opinion.objects.filter(remark__contains="电话核实情况").exists()


@pytest.mark.slow
def test_rows_wait_for_a_guessed_day(clerk: Clerk) -> None:
    file = clerk.file(
        "建议", "标题,领衔代表,主办单位,创建时间", "关于修路的建议,王春生,交管站,2025-9-12"
    )
    assert counts(clerk.load(file)) == {"doubtful": 1}
    clerk.load(file, accept=True)
    assert Suggestion.objects.get().received_on == date(2025, 9, 12)


@pytest.mark.slow
def test_a_day_that_the_rows_contradict_is_the_question(clerk: Clerk) -> None:
    rows = ("建议标题,领衔代表,交办日期", "关于修路的建议,王春生,2025.3.20")
    file = clerk.file("建议", "代表建议清单", "日期：2025年12月8日", *rows)
    assert [asked.problem.code for asked in questions(clerk.load(file))] == [GuessKind.DAY]
    clerk.load(file, answer="2025年3月20日")
    assert Suggestion.objects.get().received_on == date(2025, 3, 20)


def test_an_unknown_day_can_stay_unknown(clerk: Clerk) -> None:
    rows = ("2025年代表建议台账", "建议标题,领衔代表,承办单位", "关于修路的建议,王春生,交管站")
    assert counts(clerk.load(clerk.file("建议", *rows))) == {"new": 1}
    assert Suggestion.objects.get().received_on == date(2025, 1, 1)


@pytest.mark.slow
def test_planned_events_are_stored_as_planned(clerk: Clerk) -> None:
    rows = ("代表培训计划", "培训时间,培训主题,培训地点,参加人数", "2025.3.10,代表法,镇会议室,45")
    clerk.load(clerk.file("培训", *rows), answer=ONLY_PLANNED)
    assert Event.objects.get().standing == "planned"


@pytest.mark.slow
@pytest.mark.parametrize(("total", "entries"), [("1200", 2), ("600", 1)])
def test_the_total_settles_equal_payments(clerk: Clerk, total: str, entries: int) -> None:
    rows = [(day, text, "", 600) for day, text in [("2025.4.12", "视察租车")] * 2]
    file = clerk.folder / "经费.xlsx"
    desk.write_workbook(file, FUNDS[0], FUNDS[1].split(","), *rows, ("合计", "", "", int(total)))  # type: ignore[arg-type]
    assert questions(clerk.load(file)) == []
    assert FundEntry.objects.count() == entries


@pytest.mark.slow
def test_equal_payments_without_a_total_are_a_question(clerk: Clerk) -> None:
    file = clerk.file("经费", *FUNDS, CAR, CAR)
    assert counts(clerk.load(file, accept=True)) == {"new": 1, "doubtful": 1}
    clerk.load(file, answer=COUNT_EACH)
    assert counts(clerk.load(file)) == {"same": 2}
    assert FundEntry.objects.count() == 2


def test_a_balance_that_disagrees_is_a_notice(clerk: Clerk) -> None:
    rows = ("2025.1.5,县拨经费,1000,,1000", "2025.2.5,资料,,100,900", "2025.3.5,租车,,200,600")
    file = clerk.file("经费", FUNDS[0], f"{FUNDS[1]},余额", *rows)
    verdict = clerk.load(file, accept=True)
    assert (counts(verdict), verdict.to_look_at) == ({"new": 3}, True)
    assert [one.is_notice for one in guesses(verdict)] == [True]


@pytest.mark.slow
@pytest.mark.parametrize(("answer", "opinions"), [(SAME_MATTER, 1), (OTHER_RECORD, 2)])
def test_a_matter_of_another_book_is_asked_about(clerk: Clerk, answer: str, opinions: int) -> None:
    header = ("群众意见登记簿", "日期,反映人,反映内容,办理结果")
    clerk.load(clerk.file("镇", *header, "2025.2.11,周来福,村口路灯坏了三盏,已办结"))
    village = clerk.file("村", *header, "2025.2.11,周来福,村口三盏路灯不亮,已办结")
    clerk.load(village, answer=answer)
    assert Opinion.objects.count() == opinions
    assert questions(clerk.load(village)) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answer", "is_asked"), [("书面协议", True), ("书面协议，以后都这样", False)]
)
def test_an_answer_holds_for_later_files_only_if_she_says_so(
    clerk: Clerk, answer: str, *, is_asked: bool
) -> None:
    clerk.load(
        clerk.file("一", *DISPUTES, "2025.2.1,周来福、许长顺,柴草挡路,已处理"), answer=answer
    )
    assert Dispute.objects.get().outcome == "written"
    later = clerk.load(clerk.file("二", *DISPUTES, "2025.9.1,吴秀梅、陶永年,田埂被挖,已处理"))
    assert bool(questions(later)) is is_asked
    notes = [] if is_asked else ["按以前的答复，“已处理”读作书面协议（1行）"]
    assert later.files[0].sheets[0].all_notes == notes


def test_settled_says_nothing_of_the_form(clerk: Clerk) -> None:
    clerk.load(clerk.file("纠纷", *DISPUTES, "2025.2.1,周来福、许长顺,柴草挡路,调解成功"))
    assert Dispute.objects.get().outcome == "settled"


@pytest.mark.slow
def test_a_roster_offers_its_groups_and_districts(clerk: Clerk) -> None:
    rows = (
        "高天,男,第3选区,第一小组,镇,",
        "高田,女,第3选区,第二小组,镇,",
        "吴敏,女,第5选区,第二小组,镇,",
    )
    file = clerk.file("名册", "人大代表名册", "姓名,性别,选区,所在小组,代表层级,备注", *rows)
    offered = guesses(clerk.load(file))
    assert [one.kind for one in offered] == [GuessKind.GROUPS, GuessKind.DISTRICTS]
    assert not Group.objects.exists()
    clerk.load(file, answer=CREATE_THEM)
    assert {group.name: group.roles.count() for group in Group.objects.all()} == {
        "第一小组": 1,
        "第二小组": 2,
    }
    assert {one.number: one.mandate_set.count() for one in District.objects.all()} == {3: 2, 5: 1}
    assert guesses(clerk.load(file)) == []


def roster_and_groups(clerk: Clerk, *groups: str) -> Path:
    rows = (
        "高天,男,第一小组,镇",
        "高田,女,第一小组,镇",
        "吴敏,女,第二小组,镇",
        "吴山,男,第二小组,镇",
    )
    files = (
        clerk.file("名册", "人大代表名册", "姓名,性别,所在小组,代表层级", *rows),
        clerk.file("小组", "代表小组", *groups),
    )
    with ZipFile(archive := clerk.folder / "台账.zip", "w") as packed:
        for file in files:
            packed.write(file, file.name)
    return archive


@pytest.mark.slow
def test_the_summary_names_the_members_that_a_stored_roster_adds(clerk: Clerk) -> None:
    rows = ("高天,男,第一小组,镇", "高田,男,第一小组,镇")
    file = clerk.file("名册", "人大代表名册", "姓名,性别,所在小组,代表层级", *rows)
    assert next(summary(clerk.load(file), {})) == "代表名册：新增2"
    assert next(summary(clerk.load(file, answer=CREATE_THEM), {})) == "代表名册：新增小组成员2"


@pytest.mark.slow
def test_a_rosters_remarks_name_the_leaders_of_its_groups(clerk: Clerk) -> None:
    rows = (
        "高天,男,第一小组,镇,组长",
        "高田,女,第一小组,镇,党员；第一小组副组长",
        "高山,男,第一小组,镇,村民小组组长",
        "吴敏,女,第二小组,镇,组长",
        "吴山,男,第二小组,镇,小组长",
    )
    file = clerk.file("名册", "人大代表名册", "姓名,性别,所在小组,代表层级,备注", *rows)
    (offer,) = guesses(clerk.load(file, accept=True))
    assert "2名组长、副组长一并登记。第二小组的组长不止一人" in offer.sentence
    clerk.load(file, answer=CREATE_THEM)
    parts = {person: part for _, person, part in group_roles() if part != "member"}
    assert parts == {"高天": "leader", "高田": "vice"}
    assert guesses(clerk.load(file)) == []


def group_roles() -> list[tuple[str, str, str]]:
    return sorted(GroupRole.objects.values_list("group__name", "person__name", "part"))


@pytest.mark.slow
@pytest.mark.parametrize("answers_late", [False, True])
@pytest.mark.parametrize("names", [("第一小组", "第二小组"), ("第一代表小组", "第二代表小组")])
def test_a_roster_offers_the_members_that_a_table_of_groups_lacks(
    clerk: Clerk, names: tuple[str, str], *, answers_late: bool
) -> None:
    first, second = names
    rows = (f"{first},高天,2022-01-15", f"{second},吴敏,2022-01-15")
    file = roster_and_groups(clerk, "小组名称,组长,成立时间", *rows)
    if answers_late:
        (offer,) = guesses(clerk.load(file, accept=True))
        assert "：把2名代表编入小组吗" in offer.sentence
    clerk.load(file, answer=CREATE_THEM)
    again = clerk.load(file)
    assert (questions(again), counts(again)) == ([], {"same": 6})
    assert group_roles() == [
        (first, "高天", "leader"),
        (first, "高田", "member"),
        (second, "吴山", "member"),
        (second, "吴敏", "leader"),
    ]
    assert [group.founded_on for group in Group.objects.all()] == [date(2022, 1, 15)] * 2


@pytest.mark.slow
def test_a_table_that_lists_members_decides_them(clerk: Clerk) -> None:
    file = roster_and_groups(clerk, "小组名称,组长,成员", "第一小组,高天,吴山")
    assert guesses(clerk.load(file)) == []
    assert group_roles() == [("第一小组", "吴山", "member"), ("第一小组", "高天", "leader")]


def work_plan(clerk: Clerk, title: str, *times: str) -> Path:
    tasks = ("视察漫水桥改建工程", "听取污水治理工作报告", "举办代表履职培训")
    rows = [f"{time},{task},王春生" for time, task in zip(times, tasks, strict=True)]
    return clerk.file("计划", title, "时间,工作内容,责任人", *rows)


def plan_years() -> list[int]:
    return list(PlanItem.objects.values_list("year", flat=True))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "times"),
    [
        ("年度工作计划", ("2026-03-18", "2026-05-20", "2026-06-16")),
        ("年度工作计划", ("2026年3月", "2026年5月", "全年")),
        ("年度工作计划", ("2026年第一季度", "2026年上半年", "2026年9月至10月")),
        ("2026年度工作计划", ("3月", "全年", "全年")),
    ],
)
def test_a_plan_dated_in_another_year_is_that_years(
    clerk: Clerk, title: str, times: tuple[str, ...]
) -> None:
    file = work_plan(clerk, title, *times)
    (guess,) = guesses(clerk.load(file))
    assert "登记为2026年的计划" in guess.sentence
    assert counts(clerk.load(file)) == {"same": 3}
    assert plan_years() == [2026] * 3


@pytest.mark.slow
@pytest.mark.parametrize("times", [("3月", "9月"), ("2025年3月", "全年"), ("全年", "第三季度")])
def test_an_item_of_next_january_stays_in_its_plan(clerk: Clerk, times: tuple[str, ...]) -> None:
    assert guesses(clerk.load(work_plan(clerk, "年度工作计划", *times, "2026年1月"))) == []
    assert plan_years() == [2025] * 3


@pytest.mark.slow
@pytest.mark.parametrize("year", [2025, 2026])
def test_a_plan_whose_title_and_dates_disagree_is_asked_about(clerk: Clerk, year: int) -> None:
    file = work_plan(clerk, "2025年度工作计划", "2026年1月", "2026年2月", "2026年3月")
    assert counts(clerk.load(file, accept=True)) == {"doubtful": 3}
    clerk.load(file, answer=str(year))
    assert counts(clerk.load(file)) == {"same": 3}
    assert plan_years() == [year] * 3


@pytest.mark.slow
def test_districts_with_more_than_three_deputies_are_offered_too(clerk: Clerk) -> None:
    rows = [f"高{name},男,第{1 + at // 4}选区,镇" for at, name in enumerate("天田山川林")]
    file = clerk.file("名册", "人大代表名册", "姓名,性别,选区,代表层级", *rows)
    (offer,) = guesses(clerk.load(file, answer=CREATE_THEM))
    assert "其中1个的代表多于3名" in offer.sentence
    districts = [(one.seats, one.mandate_set.count()) for one in District.objects.all()]
    assert districts == [(3, 4), (1, 1)]


@pytest.mark.slow
@pytest.mark.parametrize("title", ["人大代表名册", "城关街道人大代表名册"])
def test_a_streets_deputies_are_the_countys(clerk: Clerk, title: str) -> None:
    clerk.town.name, clerk.town.kind = "城关街道", TownshipKind.STREET
    clerk.town.save()
    rows = ("高天,男,东坡村,县代表", "高田,女,东坡村,")
    clerk.load(clerk.file("名册", title, "姓名,性别,所在村,备注", *rows), accept=True)
    seats = Mandate.objects.filter(person__name__in=("高天", "高田"))
    assert [seat.level for seat in seats] == ["county", "county"]


@pytest.mark.slow
def test_a_level_in_a_remark_is_asked_about(clerk: Clerk) -> None:
    file = clerk.file(
        "名册",
        "镇人大代表名册",
        "姓名,性别,所在村,备注",
        "高天,男,东坡村,县代表",
        "高田,女,东坡村,",
    )
    assert [asked.problem.code for asked in questions(clerk.load(file))] == ["level_in_remark"]
    clerk.load(file, accept=True)
    assert {one.level for one in Mandate.objects.filter(person__name="高天")} == {
        "township",
        "county",
    }


def test_a_household_keeps_what_no_field_takes(clerk: Clerk) -> None:
    rows = ("代表联系户登记", "户主姓名,所在村,户类型,家庭年收入", "周来福,东坡村,庚类,36000")
    assert counts(clerk.load(clerk.file("联系户", *rows), answer=CONSENTED)) == {"new": 1}
    assert all(text in Household.objects.get().remark for text in ("庚类", "36000"))
    assert not IncomeSurvey.objects.exists()


@pytest.mark.slow
def test_a_folder_vouches_for_a_table_without_a_title(clerk: Clerk) -> None:
    bare = clerk.file("表", "日期,摘要,收入,支出", "2025.3.1,买纸,,30")
    own = [clerk.file(name, *FUNDS, f"2025.4.1,{name},,50") for name in ("资料", "租车")]
    assert [one.kind for one in guesses(desk.previewed(clerk.town, bare))] == [GuessKind.OWNER]
    assert guesses(desk.previewed(clerk.town, bare, *own)) == []
    confirm(wish=replace(desk.import_request(clerk.town, bare), confirm_tables=True), by=desk.BY)
    assert FundEntry.objects.count() == 1


ACTIVITIES = ("代表活动登记表", "时间,活动类型,活动内容,应到,实到")
TRAININGS = "时间,培训内容,参加对象,人数"


def workbook(clerk: Clerk, name: str, *rows: Sequence[object]) -> Path:
    book = Workbook()
    for row in rows:
        book.worksheets[0].append(list(row))
    book.save(path := clerk.folder / f"{name}.xlsx")
    return path


def folder(clerk: Clerk, *files: Path) -> Path:
    with ZipFile(path := clerk.folder / "台账.zip", "w") as archive:
        for file in files:
            archive.write(file, file.name)
    return path


@pytest.mark.slow
def test_an_event_whose_title_says_cancelled_was_not_held(clerk: Clerk) -> None:
    rows = ("2025.3.18,视察,视察春耕备耕,5,4", "2025.10.20,视察,视察敬老院（因雨取消）,4,0")
    clerk.load(clerk.file("活动", *ACTIVITIES, *rows), accept=True)
    assert [event.title for event in Event.objects.filter(standing="confirmed")] == ["视察春耕备耕"]


@pytest.mark.slow
def test_a_plan_of_trainings_does_not_hide_one_that_was_held(clerk: Clerk) -> None:
    headings = f"{ACTIVITIES[1]},主讲人"
    held = clerk.file("活动", ACTIVITIES[0], headings, "2025.4.22,学习培训,学习代表法,10,10,赵老师")
    planned = clerk.file("安排", "代表培训安排", TRAININGS, "2025.11.12,预算审查,全体代表,10")
    both = folder(clerk, held, planned)
    clerk.load(both, answer=ONLY_PLANNED)
    clerk.load(both, answer="按建议")
    trainings = Training.objects.filter(event__standing="confirmed")
    assert [row.event.title for row in trainings] == ["学习代表法"]


def test_a_total_of_deputies_is_not_residents(clerk: Clerk) -> None:
    clerk.load(clerk.file("培训", "代表培训登记", TRAININGS, "2025.4.12,预算审查,全体代表,10"))
    training = Training.objects.get()
    assert (training.deputies, training.residents or 0) == (10, 0)


@pytest.mark.slow
def test_a_folder_does_not_vouch_for_a_table_with_another_title(clerk: Clerk) -> None:
    own = [
        clerk.file("经费", *FUNDS, CAR),
        clerk.file("活动", *ACTIVITIES, "2025.3.18,视察,视察春耕备耕,5,4"),
        clerk.file("培训", "代表培训登记", TRAININGS, "2025.4.12,预算审查,全体代表,10"),
    ]
    checks = clerk.file(
        "检查",
        "镇人民政府2025年安全生产检查台账",
        "检查日期,被检查单位,检查人员,发现问题,整改情况",
        "2025.3.5,宏达砖厂,马骏,灭火器过期,已整改",
    )
    verdict = clerk.load(folder(clerk, *own, checks), accept=True)
    assert [one.kind for one in guesses(verdict) if not one.answer] == [GuessKind.FOLDER]
    assert not Finding.objects.exists()


def test_a_birth_month_that_may_have_lost_a_zero_stays_unknown(clerk: Clerk) -> None:
    rows = [["欧阳明", "男", 1968.1], ["司马兰", "女", 1972.2]]
    file = workbook(clerk, "名册", ["镇人大代表名册"], ["姓名", "性别", "出生年月"], *rows)
    clerk.load(file, accept=True)
    births = Person.objects.filter(name__in=("欧阳明", "司马兰")).order_by("birth")
    assert [person.birth for person in births] == ["1968", "1972-02"]


def test_a_name_waits_for_its_line_of_the_roster(clerk: Clerk) -> None:
    roster = clerk.file("名册", "人大代表名册", "姓名,性别,当选时间", "欧阳明,男,2021.2.30")
    asked = clerk.file("建议", "代表建议台账", "建议标题,领衔代表,收到时间", "修路,欧阳明,2025.3.1")
    verdict = clerk.load(folder(clerk, roster, asked))
    assert counts(verdict) == {"doubtful": 2}
