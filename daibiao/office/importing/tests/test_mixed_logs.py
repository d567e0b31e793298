"""A log of several kinds of activity is read row by row."""

from operator import methodcaller as do
from pathlib import Path

import pytest

from daibiao.core.people.models import Person
from daibiao.office.entries.general_register import find_mismatches
from daibiao.office.importing.actions import undo
from daibiao.office.importing.review.questions.grouping import group_questions
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.records.activities.models import Activity, Training
from daibiao.records.events.models import Attendance, Event
from daibiao.records.homes.models import Reception
from tests.support import desk

pytestmark = pytest.mark.slow
HEAD = ("2025年人大代表活动台账", "日期,活动内容,地点,参加人员,人数,备注")


def kinds() -> dict[str, str]:
    return dict(Event.objects.counted().values_list("title", "kind"))


def names() -> list[str]:
    return [*Person.objects.values_list("name", flat=True)[:2]]


def log(clerk: Clerk, *rows: str) -> Path:
    return clerk.file("活动", *HEAD, *rows)


def test_each_row_goes_to_its_register_with_those_who_are_named(clerk: Clerk) -> None:
    first, second = names()
    file = log(
        clerk,
        "2月18日,学习《监督法》,镇会议室,全体代表,3,",
        f"4月16日,茶叶采摘技术培训,茶山村,{first}等,2,",
        f"6月3日,视察防汛物资储备,石桥村,{first} {second},,",
        f"7月21日,接待选民,村委会,{second},1,",
        "8月5日,主席团第三次会议,镇会议室,,3,",
        "9月9日,慰问困难户,河湾村,,2,",
        "10月9日,调研村级卫生室运行,东岭村,,2,",
    )
    verdict = clerk.load(file)

    assert (counts(verdict), questions(verdict)) == ({"new": 7}, [])
    assert [clerk.figures("training")[code] for code in ("sessions", "law")] == [2, 1]
    inspections = clerk.figures("inspections")
    assert [inspections[code] for code in ("tours", "studies", "attendances")] == [1, 1, 4]
    assert [clerk.figures("activities")[code] for code in ("held", "visit")] == [5, 1]
    assert clerk.figures("presidium")["meetings"] == 1
    assert [person.name for person in Reception.objects.get().received_by.all()] == [second]
    roll = Attendance.objects.values_list("event__kind", "person__name", "way")
    assert {*roll} == {
        ("training", first, "named"),
        ("inspection", first, ""),
        ("inspection", second, ""),
    }
    assert counts(clerk.load(file)) == {"same": 7}
    undo(batch=verdict.batch or 0, by=desk.BY)
    assert not Event.objects.exists()


@pytest.mark.parametrize(
    ("first", "then", "kind"),
    [
        ("未分类", "学习培训", "training"),
        ("学习培训", "座谈", "activity"),
        ("学习培训", "视察", "inspection"),
        ("学习培训", "接待日", "reception"),
    ],
)
def test_a_changed_kind_moves_the_stored_row(
    clerk: Clerk, first: str, then: str, kind: str
) -> None:
    file = log(clerk, "2月18日,学习新规,镇会议室,,3,", "3月1日,慰问困难户,河湾村,,2,")
    clerk.load(file, do("set_event_kind", "学习新规", first))
    verdict = clerk.load(file, do("set_event_kind", "学习新规", then))

    assert questions(verdict) == []
    assert sorted(kinds().values()) == sorted(["activity", kind])
    assert clerk.figures("training")["sessions"] == (kind == "training")
    assert not find_mismatches().exists()


def test_a_corrected_row_corrects_both_of_its_records(clerk: Clerk) -> None:
    others = ("3月1日,慰问困难户,河湾村,,2,", "4月1日,视察河道,河湾村,,2,")
    clerk.load(log(clerk, "2月18日,茶叶技术培训,镇会议室,,3,", *others))
    clerk.load(log(clerk, "2月18日,茶叶技术培训,镇会议室,,2,", *others))
    assert Training.objects.get().deputies == 2
    clerk.load(
        log(clerk, "2月19日,茶叶技术培训,镇会议室,,2,", *others), answer="是同一条，更正原记录"
    )

    training = Training.objects.get()
    assert (training.deputies, training.event.activity.present) == (2, 2)
    assert str(training.event.held_on) == "2025-02-19"


def test_a_training_that_its_own_register_has_is_not_counted_twice(clerk: Clerk) -> None:
    trainings = (
        "学习培训登记簿",
        "培训时间,培训主题,培训地点,代表人数",
        "2月18日,茶叶技术,镇会议室,3",
    )
    clerk.load(clerk.file("培训", *trainings), accept=True)
    clerk.load(log(clerk, "2月18日,春茶管护培训,镇会议室,,3,", "5月8日,电商培训,河湾村,,2,"))

    assert (Training.objects.count(), Activity.objects.count()) == (2, 2)


def test_a_title_of_two_kinds_is_asked_about(clerk: Clerk) -> None:
    file = log(clerk, "2月18日,视察果园并举办培训,河湾村,,3,")
    assert [asked.problem.code for asked in questions(clerk.load(file))] == ["kind_ambiguous"]

    clerk.load(file, answer="学习培训")
    assert Training.objects.get().deputies == 3


def test_those_of_a_training_who_are_no_deputies_are_residents(clerk: Clerk) -> None:
    clerk.load(log(clerk, "4月16日,茶叶采摘技术培训,茶山村,,86,群众也参加"), answer="2")

    assert Training.objects.values_list("deputies", "residents").get() == (2, 84)


def test_a_name_off_the_roster_is_not_counted_as_a_deputy_unasked(clerk: Clerk) -> None:
    verdict = clerk.load(log(clerk, f"6月3日,视察防汛,石桥村,{names()[0]}、欧阳大山,,"))

    assert [asked.problem.suggestion for asked in questions(verdict)] == [1]


def test_a_row_that_says_how_many_were_deputies_is_read_so(clerk: Clerk) -> None:
    first, second = names()
    file = log(
        clerk,
        "3月3日,果树培训,河湾村,代表及果农,40,含群众37人",
        "4月3日,养蜂培训,茶山村,代表及群众,30,其中代表4人",
        "5月3日,安全生产法执法检查,石桥村,代表3人及安监站2人,5,",
        f"6月3日,视察敬老院,东岭村,{first}、{second}及镇干部2人,4,",
        f"7月3日,慰问困难户,河湾村,{first}、{second},2,{second}请假",
    )

    assert questions(clerk.load(file)) == []
    assert [row.present for row in Activity.objects.order_by("event__held_on")] == [3, 4, 3, 2, 1]
    assert {*Training.objects.values_list("deputies", "residents")} == {(3, 37), (4, 26)}
    assert Attendance.objects.filter(person__name=second, presence="leave").count() == 1
    assert counts(clerk.load(file)) == {"same": 5}


def test_counts_that_include_others_share_one_question(clerk: Clerk) -> None:
    rows = ("3月3日,果树培训,河湾村,,40,含果农", "4月3日,养蜂培训,茶山村,,30,群众也参加")
    verdict = clerk.load(log(clerk, *rows))

    (asked,) = (question for question in group_questions(verdict) if question.is_open)
    assert "2行的人数（40、30）" in asked.message
    clerk.load(log(clerk, *rows), answer="留空")
    clerk.load(log(clerk, f"{rows[0]}；其中代表4人", rows[1]))
    assert {*Training.objects.values_list("deputies", "residents")} == {(4, 36), (None, 30)}


def test_a_log_without_a_title_is_no_register_of_trainings(clerk: Clerk) -> None:
    rows = (
        "日期,类别,事项,参加人员,人数,备注",
        "2月10日,会议,主席团第一次会议,,3,",
        "3月18日,培训,代表履职培训,镇代表,3,",
        "4月9日,培训,蔬菜种植培训,镇代表,3,",
        "4月19日,视察,视察蔬菜大棚,,3,",
        f"5月12日,接待,选民接待日,{names()[0]},1,",
    )
    clerk.load(clerk.file("全年工作", *rows))

    assert (Training.objects.count(), Reception.objects.count()) == (2, 1)
    assert clerk.figures("presidium")["meetings"] == 1


def test_a_mediated_dispute_goes_to_its_register_with_its_outcome(clerk: Clerk) -> None:
    first, second = names()
    file = log(
        clerk,
        f"5月14日,调解两户宅基地纠纷,河湾村,{first}、{second}及村民5人,,已调解成功",
        f"6月3日,调解婚姻家庭纠纷,石桥村,{first},1,",
        f"7月3日,矛盾纠纷集中排查,东岭村,{first}和司法所2名同志,,",
    )

    assert [(asked.row, asked.problem.field) for asked in questions(clerk.load(file))] == [
        (4, "outcome")
    ]
    assert questions(clerk.load(file, answer="正在调解")) == []
    disputes = clerk.figures("disputes")
    assert [disputes[code] for code in ("found", "settled", "with_deputies")] == [2, 1, 2]
    assert Activity.objects.values_list("kind", "present").get() == ("mediation", 1)
    assert counts(clerk.load(file)) == {"same": 3}


def test_a_logged_dispute_that_its_register_has_is_asked_about(clerk: Clerk) -> None:
    book = ("矛盾纠纷台账", "排查时间,当事人,主要事实", "5月14日,张大山、李小河,为屋后地界争执")
    clerk.load(clerk.file("纠纷", *book))
    rows = ("5月14日,调解两户宅基地纠纷,河湾村,,2,已化解", "6月3日,视察防汛,石桥村,,2,")

    assert len(questions(clerk.load(log(clerk, *rows)))) == 1
    assert clerk.figures("disputes")["found"] == 1


@pytest.mark.parametrize(("answer", "held"), [("算", 2), ("按建议", 1)])
def test_a_diarys_row_of_no_known_kind_is_held(clerk: Clerk, answer: str, held: int) -> None:
    rows = ("3月5日,主席团第一次会议,,,3,", "6月3日,视察防汛,,,2,", "11月18日,报送年度材料,,,,")
    verdict = clerk.load(log(clerk, *rows), accept=True)

    (asked,) = (question for question in group_questions(verdict) if question.is_open)
    assert asked.message.startswith("“报送年度材料”看不出")
    assert clerk.figures("activities")["held"] == 1
    clerk.load(log(clerk, *rows), answer=answer)
    assert clerk.figures("activities")["held"] == held
