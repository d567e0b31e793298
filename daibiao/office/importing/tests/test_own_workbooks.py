"""What clerks write into a workbook of their own is read, asked about or named."""

from operator import methodcaller as do
from pathlib import Path

import openpyxl
import pytest

from daibiao.core.people.models import Mandate, Person
from daibiao.lib.dates import PartialDate
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.review.questions.grouping import group_questions
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.office.parsing.remarks import parse_remark
from daibiao.records.activities.event_types import types_of_title
from daibiao.records.activities.models import Activity, Training
from daibiao.records.events.models import Attendance, Event
from daibiao.records.homes.models import Reception
from daibiao.records.households.models.visits import Visit
from tests.support import desk

LOG = ("2025年人大代表活动台账", "日期,活动内容,地点,参加人员,备注")


def names() -> list[str]:
    return [*Person.objects.values_list("name", flat=True)[:2]]


def sheet(clerk: Clerk, tab: str, *rows: str) -> Path:
    """Return a workbook whose file name says nothing, with one sheet of comma-separated rows."""
    book, file = openpyxl.Workbook(), clerk.folder / "资料.xlsx"
    book.worksheets[0].title = tab
    for row in rows:
        book.worksheets[0].append(row.split(","))
    book.save(file)
    return file


def notices(verdict: ImportVerdict) -> list[str]:
    return [text for table in verdict.files[0].sheets for text in table.table_notices]


@pytest.mark.parametrize(
    ("remark", "day"),
    [
        ("2026.7补选", PartialDate(2026, 7, None)),
        ("今年9月补选", PartialDate(None, 9, None)),
        ("补选（2026.8）", PartialDate(2026, 8, None)),
        ("经2026年7月20日选民大会补选", PartialDate(2026, 7, 20)),
        ("补选", None),
        ("3月调离待补选", "no by-election"),
    ],
)
def test_the_day_of_a_by_election(remark: str, day: PartialDate | str | None) -> None:
    assert parse_remark(remark).facts.get("by_election", "no by-election") == day


def test_a_closed_household_has_ended_whoever_died() -> None:
    assert parse_remark("老人去世，户销了").facts["ended"]


@pytest.mark.parametrize(
    ("title", "kinds"),
    [
        ("乡人代会", ["人代会"]),
        ("召开镇人代会（年中）", ["人代会"]),
        ("参加县人代会", []),
        ("学习人代会精神", ["学习培训"]),
        ("召开主席团会", ["主席团会议"]),
        ("调解两户宅基地纠纷", ["纠纷调解"]),
        ("化解土地流转矛盾", ["纠纷调解"]),
        ("林地纠纷调解", ["纠纷调解"]),
        ("调解矛盾纠纷", ["纠纷排查"]),
        ("调解邻里纠纷3起", ["纠纷排查"]),
        ("邻里纠纷巡回调解", ["纠纷排查"]),
        ("矛盾纠纷集中排查", ["纠纷排查"]),
        ("人民调解员培训", ["学习培训"]),
        ("到邻镇考察学习", []),
    ],
)
def test_the_kind_of_a_logged_title(title: str, kinds: list[str]) -> None:
    assert [kind.name for kind in types_of_title(title)] == kinds


@pytest.mark.slow
def test_named_deputies_beside_others_are_the_roll(clerk: Clerk) -> None:
    first, second = names()
    rows = (
        f"5月14日,果树培训,河湾村,{first}、{second}及村民5人,",
        f"6月3日,排查地界纠纷,石桥村,{first}、村干部,",
        f"7月3日,视察河道,东岭村,{first}、{second}和另外4人,",
    )
    verdict = clerk.load(
        clerk.file("活动", *LOG, *rows), do("set_columns", {"参加人员": "present"})
    )

    assert [(one.row, one.problem.suggestion) for one in questions(verdict)] == [(5, 2)]
    assert [row.present for row in Activity.objects.order_by("event__held_on")] == [2, 1, None]
    assert Training.objects.values_list("deputies", "residents").get() == (2, 5)
    assert Attendance.objects.count() == 5
    assert "村民5人" in Training.objects.get().event.remark
    assert "果树培训 → 实用技术" in notices(verdict)[0]


@pytest.mark.slow
def test_a_logged_reception_takes_its_counts_from_the_remark(clerk: Clerk) -> None:
    rows = (
        f"4月20日,代表接待日,,{names()[0]},接待群众6人",
        f"5月20日,代表接待日,,{names()[0]},来了7名群众，收集意见2条",
        f"6月20日,代表接待日,,{names()[0]},上午接待3人，下午接待4人",
        "7月3日,视察河道,东岭村,,",
    )
    verdict = clerk.load(clerk.file("活动", *LOG, *rows))

    stored = Reception.objects.order_by("event__held_on").values_list("visitors", "items")
    assert [*stored] == [(6, None), (7, 2), (None, None)]
    assert not any("轮值代表" in text for one in verdict.files[0].sheets for text in one.notices)


@pytest.mark.slow
def test_all_deputies_is_one_question_and_spares_those_on_leave(clerk: Clerk) -> None:
    seated = Mandate.objects.filter(level="township").count()
    rows = ("1月15日,镇人代会,,全体代表,", f"3月12日,学习代表法,,全体代表,{names()[0]}请假")
    named = (f"{month}月9日,慰问困难户,,{'、'.join(names())}," for month in range(4, 9))
    file = clerk.file("活动", *LOG, *rows, *named)

    assert sum(one.is_open for one in group_questions(desk.previewed(clerk.town, file))) == 1
    clerk.load(file, answer="按建议")
    assert clerk.figures("sessions")["present"] == seated
    assert Training.objects.get().deputies == seated - 1


@pytest.mark.slow
@pytest.mark.parametrize("head", ["日期,做了什么,谁参加,结果", "时间,工作内容,参加人,完成情况"])
def test_an_untitled_diary_is_neither_minutes_nor_a_plan(clerk: Clerk, head: str) -> None:
    titles = ("主席团第一次会议", "学习监督法", "河道治理视察", "选民接待", "慰问困难群众")
    rows = (f"2025-0{at}-05,{title},{'、'.join(names())}," for at, title in enumerate(titles, 1))
    clerk.load(sheet(clerk, "大事记", head, *rows), answer="按建议")

    kinds = ["presidium", "training", "inspection", "reception", "activity"]
    assert [event.kind for event in Event.objects.order_by("held_on")] == kinds


@pytest.mark.slow
def test_the_first_of_two_tables_is_named_by_its_title_and_not_the_tab(clerk: Clerk) -> None:
    suggestions = ["一、代表建议", "序号,提出人,内容,办理部门,结果"]
    suggestions.append(f"1,{names()[0]},加固河堤,水利站,已解决")
    opinions = ("二、群众意见", "序号,反映人,内容,办理部门,结果", "1,赵四,路灯不亮,城建办,已解决")
    verdict = clerk.load(sheet(clerk, "意见建议", *suggestions, *opinions))

    assert [table.register for table in verdict.files[0].sheets] == ["suggestions", "opinions"]


@pytest.mark.slow
def test_a_short_tab_names_its_register(clerk: Clerk) -> None:
    rows = ("名称,地址,备注", "后湾村代表之家,后湾村部,已建成", "前湾村代表之家,前湾村部,在建")
    verdict = desk.previewed(clerk.town, sheet(clerk, "代表之家", *rows))

    assert verdict.files[0].sheets[0].register == "homes"


@pytest.mark.slow
def test_a_project_that_lost_the_vote_was_a_candidate(clerk: Clerk) -> None:
    rows = ("河堤加固,150,8,入选,完工", "公厕,12,6,入选,施工中", "夜市,50,3,未入选,")
    head = ("2025年票决民生实事", "名称,资金(万),得票,是否入选,状态")

    assert questions(clerk.load(sheet(clerk, "项目", *head, *rows))) == []
    figures = clerk.figures("livelihood")
    assert [figures[code] for code in ("candidates", "chosen", "completed")] == [3, 2, 1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("heading", "unit", "word", "assigned"),
    [
        ("办理情况", "水利站", "未答复", 1),
        ("答复情况", "水利站", "尚未答复", 1),
        ("是否答复", "水利站", "否", 1),
        ("办理情况", "水利站", "未交办", 0),
        ("办理情况", "", "未答复", 0),
    ],
)
def test_a_unit_that_has_not_replied_has_the_suggestion(
    clerk: Clerk, heading: str, unit: str, word: str, assigned: int
) -> None:
    head = f"收到时间,建议标题,领衔代表,承办单位,{heading}"
    row = f"2025-03-01,关于修桥的建议,{names()[0]},{unit},{word}"
    clerk.load(clerk.file("代表建议", head, row))

    figures = clerk.figures("suggestions")
    assert [figures[code] for code in ("received", "assigned", "replied")] == [1, assigned, 0]


@pytest.mark.slow
@pytest.mark.parametrize(("answer", "held"), [("不算", 1), ("算数", 2)])
def test_a_row_is_answered_in_the_words_of_its_question(
    clerk: Clerk, answer: str, held: int
) -> None:
    rows = ("3月1日,慰问困难户,河湾村,,", "4月1日,慰问老党员,石桥村,,我镇没有人去")
    verdict = clerk.load(clerk.file("活动", *LOG, *rows), answer=answer)

    assert (counts(verdict), clerk.figures("activities")["held"]) == ({"new": 2}, held)
    assert notices(verdict) == ["第4行（取消）照表登记，不计入数字"] * (held == 1)


@pytest.mark.slow
@pytest.mark.parametrize(("day", "held"), [("11月20日", 1), ("11月12日", 0)])
def test_a_postponed_event_counts_on_another_day_with_attendance(
    clerk: Clerk, day: str, held: int
) -> None:
    row = f"{day},医保宣讲,河湾村,{names()[0]},原定11月12日，因场地冲突延期"
    clerk.load(clerk.file("活动", *LOG, row))

    assert clerk.figures("activities")["held"] == held


@pytest.mark.slow
@pytest.mark.parametrize(("answer", "head"), [("按建议", "陈俊杰"), ("照原样", "陈晓杰")])
def test_a_visit_one_character_off_a_household_is_asked_about(
    clerk: Clerk, answer: str, head: str
) -> None:
    clerk.load(clerk.file("联系户登记", "户主,人口数", "陈俊杰,3"), accept=True)
    rows = (f"2025-03-01,{names()[0]},{one},入户" for one in ("陈晓杰", "王大山"))
    file = clerk.file("走访记录", "走访时间,走访代表,走访户主,联系方式", *rows)

    assert [one.problem.code for one in questions(clerk.load(file))] == ["head_unclear"]
    clerk.load(file, answer=answer)
    visit = Visit.objects.exclude(head="王大山").get()
    assert (visit.head, bool(visit.household)) == (head, answer == "按建议")
