"""Habits of a clerk's own small tables that once gave a wrong value without a word."""

import datetime as dt

import openpyxl
import pytest

from daibiao.core.people.models import GroupRole, HandlingUnit, Person
from daibiao.core.places.models import Home
from daibiao.office.importing.actions import undo
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.office.parsing.remarks import parse_remark
from daibiao.records.activities.models import Training
from daibiao.records.homes.models import Reception
from daibiao.records.matters.models import Suggestion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support import desk

pytestmark = pytest.mark.slow


def groups_on(day: dt.date) -> dict[str, str]:
    roles = GroupRole.objects.filter(person__name__in=("韩月英", "马成栋"))
    return {role.person.name: role.group.name for role in roles if role.runs_on(day)}


def test_a_rosters_groups_are_taken_and_a_changed_one_is_a_change(indexed_clerk: Clerk) -> None:
    clerk, head = indexed_clerk, ("镇人大代表名册", "姓名,性别,代表小组")
    first = ("韩月英,女,河东组", "马成栋,男,河西组")
    clerk.load(clerk.file("名册", *head, *first), accept=True)
    moved = clerk.load(clerk.file("名册", *head, "韩月英,女,河西组", first[1]))

    assert counts(moved) == {"changed": 1, "same": 1}
    assert "not_read" not in [one.problem.code for one in moved.files[0].sheets[0].problems]
    assert groups_on(dt.date(2025, 6, 1)) == {"韩月英": "河西组", "马成栋": "河西组"}
    assert groups_on(dt.date(2024, 6, 1))["韩月英"] == "河东组"
    undo(batch=moved.batch or 0, by=desk.BY)
    assert groups_on(dt.date(2025, 6, 1))["韩月英"] == "河东组"


def test_a_seat_in_a_remark_and_a_birth_without_its_zero(indexed_clerk: Clerk) -> None:
    book, file = openpyxl.Workbook(), indexed_clerk.folder / "镇人大代表名册.xlsx"
    book.worksheets[0].append(["姓名", "性别", "出生年月", "备注"])
    book.worksheets[0].append(["韩月英", "女", 1968.05, "组长、市代表"])
    book.worksheets[0].append(["马成栋", "男", 1975.10])
    book.save(file)
    verdict = indexed_clerk.load(file, accept=True)
    seats = Person.objects.get(name="韩月英").mandates.values_list("level", flat=True)

    assert {*seats} == {"township", "city"}
    assert [asked.problem.field for asked in questions(verdict)] == ["person__birth"]
    assert Person.objects.get(name="马成栋").birth == "1975"
    indexed_clerk.load(file, answer="按建议")
    assert Person.objects.get(name="马成栋").birth == "1975-10"


def test_an_unknown_home_is_asked_about_and_an_unknown_count_is_no_zero(clerk: Clerk) -> None:
    home = Home.objects.filter(township=clerk.town).first()
    rows = (
        "日期,代表之家,接待人次,意见条数",
        "2025-11-02,南沟联络站,7,2",
        f"2025-11-13,{home},n/a,1",
    )
    verdict = clerk.load(clerk.file("接待日", *rows))

    assert [asked.problem.code for asked in questions(verdict)] == ["home_unknown"]
    assert Reception.objects.get().visitors is None


@pytest.mark.parametrize(("title", "homes"), [("学习培训登记簿", 0), ("代表之家培训台账", 1)])
def test_a_village_stands_for_its_home_only_in_a_table_of_homes(
    clerk: Clerk, title: str, homes: int
) -> None:
    village = Home.objects.exclude(village=None).filter(name__contains="村")[0].village
    rows = (title, "培训时间,培训主题,培训地点,代表人数", f"2025-02-18,茶叶技术,{village},3")
    clerk.load(clerk.file("培训", *rows), accept=True)

    assert Training.objects.get().event.place == str(village)
    assert Training.objects.exclude(event__home=None).count() == homes


@pytest.mark.parametrize(("third", "solved"), [("已解决", 3), ("A类", 1)])
def test_done_means_solved_only_in_a_column_without_classes(
    clerk: Clerk, third: str, solved: int
) -> None:
    lead = Person.objects.first()
    results = {"修桥": "已办结", "装路灯": "已完成", "清水渠": third}
    rows = (f"2025-03-01,关于{what}的建议,{lead},{result}" for what, result in results.items())
    head = ("代表建议办理台账", "收到时间,建议标题,领衔代表,办理情况")
    clerk.load(clerk.file("建议", *head, *rows), accept=True)

    assert clerk.figures("suggestions")["class_a"] == solved


def test_only_ones_own_accomplished_end_ends_a_seat() -> None:
    stays = ("丈夫去世，请假较多", "其父3月病故", "拟辞职，未批", "申请辞职，未获批准")
    ends = ("已于3月病故", "丈夫去世，本人5月迁出", "本人提出辞职，7月24日七次会议接受")

    assert tuple(text for text in (*stays, *ends) if "ended" in parse_remark(text).facts) == ends


def test_leaders_are_read_from_the_post_within_the_group(indexed_clerk: Clerk) -> None:
    head = ("镇人大代表名册", "姓名,性别,民族,党员,小组,组内职务")
    rows = ("韩月英,女,汉,是,河东组,组长", "马成栋,男,回,否,河东组,")
    indexed_clerk.load(indexed_clerk.file("名册", *head, *rows), accept=True)

    assert GroupRole.objects.get(person__name="韩月英").part == "leader"


@pytest.mark.parametrize(("answer", "units"), [("按建议", 1), ("照原样", 2)])
def test_two_spellings_of_a_new_unit_are_asked_about(clerk: Clerk, answer: str, units: int) -> None:
    lead, head = Person.objects.first(), ("代表建议办理台账", "收到时间,建议标题,领衔代表,承办单位")
    rows = (f"2025-03-01,修桥,{lead},水利站", f"2025-03-02,清理水渠,{lead},镇水利站")
    file = clerk.file("建议", *head, *rows)

    asked = questions(desk.previewed(clerk.town, file))
    assert [one.problem.code for one in asked] == ["unit_spelling"]
    assert counts(clerk.load(file, answer=answer)) == {"new": 2}
    assert HandlingUnit.objects.filter(name__endswith="水利站").count() == units
    assert counts(clerk.load(file)) == {"same": 2}


@pytest.mark.parametrize(
    ("text", "standing", "day"),
    [
        ("预计12月召开", "planned", (12, None)),
        ("原定8月10日，因雨延期至15日", "postponed", (8, 15)),
        ("原定8月10日，改到9月2日", "postponed", (9, 2)),
        ("原定8月10日，延期", "postponed", None),
    ],
)
def test_what_a_remark_says_of_the_future(
    text: str, standing: str | None, day: tuple[int, int] | None
) -> None:
    remark = parse_remark(text)
    assert (remark.standing, remark.day and (remark.day.month, remark.day.day)) == (standing, day)


def test_a_late_deputy_has_left() -> None:
    assert parse_remark("已故（2026年3月）").facts["why"] == "died"


def test_what_a_reply_abolished_does_not_cancel_the_suggestion(indexed_clerk: Clerk) -> None:
    rows = (
        "建议标题,提出日期,承办单位,答复日期,备注",
        "关于取消摊位费的建议,2025-08-03,市场所,2025-09-01,摊位费已取消",
    )
    indexed_clerk.load(indexed_clerk.file("代表建议办理台账", *rows), accept=True)
    assert Suggestion.objects.get().standing == "confirmed"


@pytest.mark.parametrize("heading", ["代表人数", "参加人数"])
def test_a_remark_that_contradicts_the_head_count_is_asked_about(
    clerk: Clerk, heading: str
) -> None:
    rows = ("代表培训情况", f"培训时间,培训主题,{heading},备注", "2025-02-18,茶叶技术,3,实到2人")
    file = clerk.file("培训", *rows)
    assert "remark_contradicts" in [one.problem.code for one in questions(clerk.load(file))]
    clerk.load(file, accept=True)
    assert Training.objects.get().deputies == 2


@pytest.mark.parametrize("title", ["代表培训情况", "学习培训登记簿"])
def test_a_remark_divides_a_trainings_total(clerk: Clerk, title: str) -> None:
    rows = (title, "培训时间,培训主题,参加人数,备注", "2025-05-12,核桃修剪技术,23,含群众20人")
    clerk.load(clerk.file("培训", *rows), accept=True)
    assert Training.objects.values_list("deputies", "residents").get() == (3, 20)


def test_a_forecast_makes_a_plan_of_an_event_but_not_of_a_project(clerk: Clerk) -> None:
    projects = ("项目名称,计划投资（万元）,进展情况,备注", "敬老院改造,30,在建,预计12月完成")
    trainings = ("培训时间,培训主题,代表人数,备注", "2025-02-18,茶叶技术,3,预计12月完成")
    clerk.load(clerk.file("民生实事", "2025年票决民生实事项目进度表", *projects), accept=True)
    clerk.load(clerk.file("培训", "学习培训登记簿", *trainings), accept=True)
    assert LivelihoodProject.objects.get().standing == "confirmed"
    assert Training.objects.get().event.standing == "planned"


@pytest.mark.parametrize(
    "rows",
    [
        (
            "阵地名称,类型,备注",
            "镇代表之家,镇级,",
            "沙湾联络站,联络站,",
            "高台联络站,联络站,筹建中",
        ),
        (
            "代表小组名单",
            "小组,组长,活动场所",
            "一组,,镇代表之家",
            "二组,,沙湾联络站",
            "三组,,镇代表之家",
        ),
    ],
)
def test_homes_without_a_state_count_once_they_are_confirmed(
    clerk: Clerk, rows: tuple[str, ...]
) -> None:
    Home.objects.all().delete()
    file = clerk.file("人大", *rows)

    assert len({asked.question for asked in questions(clerk.load(file, accept=True))}) == 1
    assert not clerk.figures("homes")["built"]
    assert questions(clerk.load(file, answer="按建议")) == []
    assert clerk.figures("homes")["built"] == 2
    assert {*counts(clerk.load(file))} == {"same"}
