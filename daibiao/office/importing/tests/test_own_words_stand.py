"""What the clerk wrote in a row stands above what its other cells would imply."""

from pathlib import Path

import pytest

from daibiao.lib.date_ranges import Month
from daibiao.office.entries.event_length import KnownLength, length_of
from daibiao.office.importing.actions import preview, undo
from daibiao.office.importing.tests.clerk import Clerk, questions
from daibiao.records.events.models import Attendance, Event, Length, Presence
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from tests.support import desk

pytestmark = pytest.mark.slow
FIRST, SECOND, THIRD = (name for name, _ in desk.DEPUTIES[:3])


def test_a_rating_does_not_close_a_suggestion_that_is_in_hand(clerk: Clerk) -> None:
    rows = (
        f"关于维修涝池的建议,{FIRST},2025.1.16,镇水利站,已办结,满意",
        f"关于拓宽村道的建议,{FIRST},2025.1.16,镇项目办,正在办理,基本满意",
        f"关于增设公厕的建议,{FIRST},2025.1.16,镇村建办,正在办理,",
    )
    headings = "建议内容,提出代表,提出时间,承办单位,办理情况,代表意见"
    for _ in range(2):
        clerk.load(clerk.file("代表建议办理台账", headings, *rows))
        figures = clerk.figures("suggestions")
        assert (figures["assigned"], figures["replied"], figures["concluded"]) == (3, 1, 1)
    rated = Suggestion.objects.get(title__contains="村道")
    assert (bool(rated.satisfaction), rated.replied_on, rated.concluded_on) == (True, None, None)
    clerk.edit(rated, remark="已选址")
    rated.refresh_from_db()
    assert (rated.replied_on, rated.concluded_on) == (None, None)


def a_log(clerk: Clerk, *names: str, remark: str = "") -> Path:
    row = f"2025.10.14,视察秋粮收购,东坡村,{'、'.join(names)},{remark}"
    other = f"2025.11.6,走访困难群众,上河村,{SECOND}、{THIRD},"
    return clerk.file("人大代表活动登记簿", "时间,活动内容,地点,参加代表,备注", row, other)


def roll(presence: str = Presence.PRESENT) -> set[str]:
    marks = Attendance.objects.filter(event__title="视察秋粮收购", presence=presence)
    return set(marks.values_list("person__name", flat=True))


@pytest.mark.parametrize("corrected", [(FIRST, THIRD), (FIRST,)])
def test_a_corrected_list_replaces_its_roll(clerk: Clerk, corrected: tuple[str, ...]) -> None:
    clerk.load(a_log(clerk, FIRST, SECOND))
    shown = preview(wish=desk.import_request(clerk.town, a_log(clerk, *corrected)))
    changes = [*map(str, shown.files[0].sheets[0].effect.replacements)]
    assert any(change.endswith(f"{SECOND} → 移出名单") for change in changes)
    assert roll() == {FIRST, SECOND}

    verdict = clerk.load(a_log(clerk, *corrected))
    assert roll() == set(corrected)
    assert SECOND not in Event.objects.earliest("held_on").remark
    assert verdict.batch
    undo(batch=verdict.batch, by=desk.BY)
    assert roll() == {FIRST, SECOND}


def test_a_deputy_who_left_a_roll_can_return_to_it(clerk: Clerk) -> None:
    for names in ((FIRST, SECOND), (FIRST,), (FIRST, SECOND)):
        clerk.load(a_log(clerk, *names))
    assert roll() == {FIRST, SECOND}


def test_a_corrected_list_keeps_what_a_person_recorded(clerk: Clerk) -> None:
    clerk.load(a_log(clerk, FIRST, SECOND))
    clerk.edit(
        Attendance.objects.filter(person__name=SECOND).earliest("event__held_on"),
        presence=Presence.LEAVE,
    )
    clerk.load(a_log(clerk, FIRST))
    assert (roll(), roll(Presence.LEAVE)) == ({FIRST}, {SECOND})


def test_a_later_remark_turns_an_imported_presence_into_a_leave(clerk: Clerk) -> None:
    clerk.load(a_log(clerk, FIRST, SECOND))
    clerk.load(a_log(clerk, FIRST, SECOND, remark=f"{SECOND}请假"))
    assert (roll(), roll(Presence.LEAVE)) == ({FIRST}, {SECOND})


def test_a_table_without_names_leaves_the_roll(clerk: Clerk) -> None:
    clerk.load(a_log(clerk, FIRST, SECOND))
    row = "2025.10.14,视察秋粮收购,东坡村"
    clerk.load(clerk.file("人大代表活动登记簿", "时间,活动内容,地点", row))
    assert roll() == {FIRST, SECOND}


REMARKS = {
    "村里的低保评议没有公示": ("怕得罪人，不要说是他讲的", True),
    "砂场夜里偷采河砂": ("本人不想让别人晓得", True),
    "机动地发包没有开会": ("已办结，只跟代表一个人说，莫往外传", True),
    "村口路灯坏了两盏": ("", False),
    "水渠淤堵": ("9月3日已办结", False),
    "垃圾清运不及时": ("无", False),
    "班车太少": ("无需保密", False),
}


def test_an_opinion_with_an_unread_remark_is_confidential_until_the_clerk_lifts_it(
    clerk: Clerk,
) -> None:
    rows = (
        f"2025.{month}.3,王小{month},{content},{remark}"
        for month, (content, (remark, _)) in enumerate(REMARKS.items(), 1)
    )
    file = clerk.file("群众意见登记簿", "日期,反映人,反映内容,备注", *rows)
    assert questions(clerk.load(file)) == []
    stored = {opinion.own_words: opinion.secret for opinion in Opinion.objects.all()}
    assert stored == {content: is_secret for content, (_, is_secret) in REMARKS.items()}

    clerk.edit(Opinion.objects.earliest("pk"), secret=False)
    clerk.load(file)
    assert not Opinion.objects.earliest("pk").secret


def test_a_cell_that_declines_secrecy_stands_above_an_unread_remark(clerk: Clerk) -> None:
    row = "2025.9.3,尚守田,村口路灯坏了,否,电工下周来"
    clerk.load(clerk.file("群众意见登记簿", "日期,反映人,反映内容,要求保密,备注", row))
    assert not Opinion.objects.get().secret


def test_a_log_keeps_the_half_day_the_leave_and_a_meetings_roll(clerk: Clerk) -> None:
    rows = (
        f"2025年10月14日上午,视察秋粮收购,东坡村,{FIRST}、{SECOND},{THIRD}请假",
        f"2025年10月22日,主席团会议,镇人大办公室,{FIRST}、{THIRD},",
        f"2025年10月28日下午,代表接待选民,东坡村人大代表之家,{FIRST}、{SECOND},接待群众4人",
    )
    clerk.load(clerk.file("人大代表活动登记簿", "时间,活动内容,地点,参加代表,备注", *rows))
    tour, meeting, reception = Event.objects.order_by("held_on")
    assert [length_of(event) for event in (tour, reception)] == [
        KnownLength(Length.MORNING),
        KnownLength(Length.AFTERNOON),
    ]
    assert roll(Presence.LEAVE) == {THIRD}
    assert clerk.figures("attendance")["leave"] == 1
    assert {row.person.name for row in meeting.attendances.all()} == {FIRST, THIRD}


@pytest.mark.parametrize(
    ("written", "years"),
    [
        (("2024年11月20日", "12月18日", "1月9日"), [2024, 2024, 2025]),
        (("2024年11月20日", "1月9日", "6月3日", "12月18日"), [2024, 2025, 2025, 2025]),
        (("2024年10月9日", "11月20日", "12月1日", "2025年1月9日"), [2024, 2024, 2024, 2025]),
    ],
)
def test_days_without_a_year_follow_the_written_one(
    clerk: Clerk, written: tuple[str, ...], years: list[int]
) -> None:
    topics = ("冬季供暖", "敬老院建设", "春节市场供应", "河道治理")
    rows = (f"{day},视察{topic},东坡村,3" for day, topic in zip(written, topics, strict=False))
    verdict = clerk.load(clerk.file("人大代表活动登记簿", "时间,活动内容,地点,人数", *rows))
    assert questions(verdict) == []
    assert [day.year for day in Event.objects.values_list("held_on", flat=True) if day] == years


def test_a_month_that_a_spreadsheet_saved_with_its_year_is_asked_about(clerk: Clerk) -> None:
    rows = ("Nov-24,视察农田水利建设,东坡村,3", "Mar-25,视察春耕备耕,上河村,4")
    file = clerk.file("人大代表活动登记簿", "时间,活动内容,地点,人数", *rows)
    asked = [one.problem for one in questions(clerk.load(file, accept=True))]
    assert [one.suggestion for one in asked] == [Month(2024, 11), Month(2025, 3)]
    assert not Event.objects.exclude(held_on=None).exists()


@pytest.mark.parametrize(
    "people", ["反映人,事由,经办代表,处理结果", "当事人,纠纷事由,参与调解代表,调解结果"]
)
def test_a_sheet_of_opinions_and_disputes_is_read_row_by_row(clerk: Clerk, people: str) -> None:
    rows = (
        f"2025.3.5,吴老栓,与邻居地界纠纷,{FIRST},已调解",
        f"2025.5.11,白玉芳,反映村口垃圾清运不及时,{SECOND},已解决",
        f"2025.10.19,段有才,土地流转租金争议,{SECOND},正在调解",
    )
    clerk.load(clerk.file("群众反映问题及纠纷调解", f"时间,{people}", *rows), accept=True)

    assert [*Opinion.objects.values_list("speaker", "deputy__name")] == [("白玉芳", SECOND)]
    assert sorted(Dispute.objects.values_list("deputies__name", flat=True)) == sorted(
        [FIRST, SECOND]
    )
    assert clerk.figures("disputes")["settled"] == 1


def test_a_change_of_group_is_shown_as_such(clerk: Clerk) -> None:
    def roster(group: str) -> Path:
        rows = (f"{FIRST},{group}", f"{SECOND},第一小组", f"{THIRD},第二小组")
        return clerk.file("镇人大代表名册", "姓名,代表小组", *rows)

    clerk.load(roster("第一小组"), accept=True)
    shown = preview(wish=desk.import_request(clerk.town, roster("第二小组")))

    changes = shown.files[0].sheets[0].effect.replacements
    assert [(one.label, one.old, one.new) for one in changes] == [
        ("所在小组", "第一小组", "第二小组")
    ]
