"""What went with a correction comes back with the opposite one, and nothing else does."""

from datetime import date

import pytest
from django.utils import timezone

from daibiao.core.notifications.models import Notice
from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Home
from daibiao.core.registers.actions import save
from daibiao.office.entries.event_moves import move_event
from daibiao.office.entries.lapsed_replies import leaves_of
from daibiao.office.entries.tests.test_corrections import questions
from daibiao.office.entries.undo import find_last_act, take_back
from daibiao.records.activities.models import Training
from daibiao.records.events.actions import Mark, call_roll, record_invitations
from daibiao.records.events.models import Event, SignUp
from daibiao.records.homes.models import Reception
from daibiao.records.households.models import PlanMeasure
from daibiao.records.matters.models import Bill, Opinion, Suggestion
from daibiao.records.supervision.models import Inspection, Stop
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, a_village, an_account
from tests.support.corrections.examples import Clerk

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
TODAY = date(2025, 11, 20)
TRAINING = {"event__held_on": "3月5日", "event__title": "果树修剪", "trainer": "李明"}


@pytest.fixture
def clerk() -> Clerk:
    return Clerk(a_township(), TODAY)


def undo_last(clerk: Clerk, slug: str, key: int) -> None:
    entry = clerk.load(slug, key)
    act = find_last_act(entry)
    assert act
    take_back(entry=entry, act=act, by=OPERATOR)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("steps", "on_leave"),
    [
        ("甲 26", ""),
        ("甲 26 25", "甲"),
        ("甲 26 27", ""),
        ("甲 26 27 25", "甲"),
        ("甲 26 乙 25", "甲"),
        ("甲 26 乙 25 26", "乙"),
        ("甲 26 25 26 25", "甲"),
        ("甲 withdraw 26 25", ""),
        ("26 甲 withdraw 25 26", ""),
        ("甲 26 25 withdraw 26 25", ""),
        ("甲 26 undo", "甲"),
        ("甲 26 25 undo", ""),
        ("甲 26 25 undo 25", "甲"),
    ],
)
def test_a_leave_holds_for_its_day(clerk: Clerk, steps: str, on_leave: str) -> None:
    deputies = {name: a_deputy(clerk.town, name).pk for name in "甲乙"}
    key = clerk.enter("trainings", TRAINING | {"event__held_on": "2025年11月25日"})
    for step in steps.split():
        event = Event.objects.get()
        if step in deputies:
            call_roll(event=event, marks={deputies[step]: Mark(presence="sick")}, by=OPERATOR)
        elif step == "withdraw":
            call_roll(event=event, marks={deputies["甲"]: None}, by=OPERATOR)
        elif step == "undo":
            undo_last(clerk, "trainings", key)
        else:
            clerk.edit("trainings", {"event__held_on": f"2025年11月{step}日"}, key)
    assert "".join(leave.person.name for leave in leaves_of(Event.objects.get())) == on_leave


def test_invitations_and_sign_ups_return_and_the_deputy_hears_of_his_leave(clerk: Clerk) -> None:
    an_account(Role.DEPUTY, clerk.town)
    excused, coming = Person.objects.get(), a_deputy(clerk.town)
    key = clerk.enter("trainings", TRAINING | {"event__held_on": "2025年11月25日"})
    event = Event.objects.get()
    at = timezone.now().replace(microsecond=0)  # the log keeps milliseconds
    record_invitations(
        event=event,
        persons=[coming.pk],
        way="phone",
        at=at,
        by=OPERATOR,
    )
    save(row=SignUp(event=event, person=coming), township=clerk.town.pk, by=OPERATOR)
    call_roll(event=event, marks={excused.pk: Mark(presence="sick")}, by=OPERATOR)
    before = [*event.invitations.values(), *event.sign_ups.values()]
    for day, replies in (("26", []), ("27", []), ("25", before)):
        clerk.edit("trainings", {"event__held_on": f"2025年11月{day}日"}, key)
        assert [*event.invitations.values(), *event.sign_ups.values()] == replies
    assert Notice.objects.filter(words__contains="请假重新有效").count() == 1


def change_kind(clerk: Clerk, place: tuple[str, int], *kinds: str) -> tuple[str, int]:
    for kind in kinds:
        place = move_event(entry=clerk.load(*place), kind=kind, title="果树修剪", by=OPERATOR)
    return place


@pytest.mark.parametrize("between", ["visit", "inspection", "reception", "inspection forum"])
def test_a_training_gets_back_its_values_and_its_key(clerk: Clerk, between: str) -> None:
    place = ("trainings", clerk.enter("trainings", TRAINING | {"residents": "17"}))
    assert change_kind(clerk, place, *between.split(), "training") == place
    training = Training.objects.get()
    assert (training.trainer, training.residents) == ("李明", 17)
    assert "原有" not in training.event.remark


@pytest.mark.parametrize(
    ("rewritten", "trainer", "remark"),
    [
        ("会前 {} 会后", "李明", "会前 会后"),
        ("", "", ""),
        ("学习培训登记簿原有授课人：王芳。", "", "学习培训登记簿原有授课人：王芳。"),
    ],
)
def test_only_an_unedited_note_gives_its_values_back(
    clerk: Clerk, rewritten: str, trainer: str, remark: str
) -> None:
    place = change_kind(clerk, ("trainings", clerk.enter("trainings", TRAINING)), "visit")
    clerk.edit(place[0], {"event__remark": rewritten.format(Event.objects.get().remark)}, place[1])
    change_kind(clerk, place, "training")
    assert Training.objects.values_list("trainer", "event__remark").get() == (trainer, remark)


def test_an_inspection_gets_back_its_stops(clerk: Clerk) -> None:
    texts = {"event__held_on": "3月5日", "event__title": "视察灌渠", "problems": "2"}
    key = clerk.enter("inspections", texts)
    for position, name in enumerate(("灌渠", "泵站（东）")):
        stop = Stop(inspection_id=key, position=position, name=name)
        save(row=stop, township=clerk.town.pk, by=OPERATOR)
    stops = [*Stop.objects.values()]
    change_kind(clerk, ("inspections", key), "training", "inspection")
    assert [*Stop.objects.values()] == stops
    assert Inspection.objects.values_list("problems", "event__remark").get() == (2, "")


def test_a_reception_gets_back_its_rota(clerk: Clerk) -> None:
    deputies, home = [a_deputy(clerk.town, name) for name in ("王建国", "李明")], a_home(clerk.town)
    texts = {"event__held_on": "3月5日", "event__home": home.name, "on_duty": "李明、王建国"}
    key = clerk.enter("receptions", texts | {"visitors": "5", "received_by": "李明"})
    change_kind(clerk, ("receptions", key), "forum", "reception")
    reception = Reception.objects.get()
    assert ([*reception.on_duty.all()], reception.visitors) == (deputies, 5)
    assert [*reception.received_by.all()] == deputies[1:]


@pytest.mark.parametrize(
    ("lists", "done"),
    [
        (["乙", "甲、乙"], "甲"),
        (["乙", "乙、甲"], "甲"),
        (["乙", "丙、乙"], ""),
        (["丙", "甲、乙"], "甲"),
        (["乙", "乙、丙", "乙、甲"], "甲"),  # it returns in the place of another line
        (["乙", "乙、甲", "乙、丙", "乙、丙、甲"], "丙"),  # reworded, the line took its day along
    ],
)
def test_a_line_that_is_written_again_has_its_day(
    clerk: Clerk, lists: list[str], done: str
) -> None:
    key = a_plan_with_a_done_line(clerk)
    for lines in lists:
        clerk.edit("assistance-plans", {"measures": lines.replace("、", "\n")}, key)
    assert "".join(map(str, PlanMeasure.objects.exclude(done_on=None))) == done


def test_a_returning_day_is_asked_about(clerk: Clerk) -> None:
    key = a_plan_with_a_done_line(clerk)
    assert questions(clerk, "assistance-plans", {"measures": "甲"}, key) == []
    assert questions(clerk, "assistance-plans", {"measures": "甲\n乙"}, key) == []
    clerk.edit("assistance-plans", {"measures": "乙"}, key)
    assert questions(clerk, "assistance-plans", {"measures": "甲\n乙"}, key) == ["line_returns"]


def a_plan_with_a_done_line(clerk: Clerk) -> int:
    a_deputy(clerk.town)
    village = a_village(clerk.town).name
    clerk.enter("households", {"head": "梁玉花", "village": village, "deputy": "王建国"})
    texts = {"head": "梁玉花", "village": village, "measures": "甲\n乙", "approved_on": "1月5日"}
    key = clerk.enter("assistance-plans", texts | {"goal": "增收"})
    PlanMeasure.objects.filter(text="甲").update(done_on=date(2025, 5, 6))
    return key


@pytest.mark.parametrize(
    ("closed_on", "states", "closing"),
    [
        (None, ["closed"], (None, "")),
        (date(2025, 6, 1), ["built"], (None, "")),
        (date(2025, 6, 1), ["built", "closed"], (date(2025, 6, 1), "accepted")),
        (date(2025, 6, 1), ["built", "accepted", "closed"], (date(2025, 6, 1), "accepted")),
    ],
)
def test_a_corrected_state_closes_a_home_on_no_new_day(
    clerk: Clerk, closed_on: date | None, states: list[str], closing: tuple[date | None, str]
) -> None:
    home = a_home(clerk.town)
    Home.objects.update(state="accepted")
    if closed_on:
        Home.objects.update(state="closed", closed_on=closed_on, state_before="accepted")
    for state in states:
        clerk.edit("homes", {"state": state}, home.pk)
    assert Home.objects.values_list("closed_on", "state_before").get() == closing


@pytest.mark.parametrize(
    ("decision", "typed_before", "suggestions"),
    [("converted", 0, 1), ("converted", 1, 1), ("listed", 0, 0)],
)
def test_a_bill_that_is_entered_as_converted_has_one_suggestion(
    clerk: Clerk, decision: str, typed_before: int, suggestions: int
) -> None:
    a_deputy(clerk.town)
    texts = {"received_on": "1月16日", "lead": "王建国"}
    for _ in range(typed_before):
        clerk.enter("suggestions", texts | {"title": "关于修桥的建议"})
    clerk.enter("bills", texts | {"title": "关于修桥的议案", "decision": decision})
    assert Suggestion.objects.count() == suggestions
    assert Bill.objects.get().next_suggestion == Suggestion.objects.first()


@pytest.mark.parametrize(
    ("between", "titles"),
    [
        ({"decided_on": "1月17日"}, ["关于修桥的建议"]),
        ({"title": "关于修路的议案"}, ["关于修桥的建议", "关于修路的建议"]),
    ],
)
def test_a_bill_that_is_converted_again_has_its_suggestion_back_unless_reworded(
    clerk: Clerk, between: dict[str, str], titles: list[str]
) -> None:
    texts = {"received_on": "1月16日", "title": "关于修桥的议案", "lead": str(a_deputy(clerk.town))}
    key = clerk.enter("bills", texts | {"decision": "converted"})
    for change in ({"decision": "listed"}, between, {"decision": "converted"}):
        clerk.edit("bills", change, key)
    assert [*Suggestion.objects.order_by("pk").values_list("title", flat=True)] == titles
    assert Bill.objects.get().next_suggestion == Suggestion.objects.counted().get(title=titles[-1])


def test_an_absent_deputy_who_is_named_by_mistake_is_absent_again(clerk: Clerk) -> None:
    absent, _ = (a_deputy(clerk.town, name) for name in ("王建国", "李明"))
    key = clerk.enter("trainings", TRAINING | {"attendances": "李明"})
    call_roll(event=Event.objects.get(), marks={absent.pk: Mark(presence="absent")}, by=OPERATOR)
    for names in ("李明、王建国", "李明"):
        clerk.edit("trainings", {"attendances": names}, key)
    assert absent.attendances.counted().get().presence == "absent"


def test_an_opinion_without_a_result_takes_no_outcome(clerk: Clerk) -> None:
    texts = {"received_on": "11月5日", "content": "路灯不亮", "outcome": "explained"}
    assert questions(clerk, "opinions", texts | {"result": "open"}) == ["outcome"]
    assert questions(clerk, "opinions", texts | {"result": "answered"}) == []
    key = clerk.enter("opinions", texts | {"outcome": ""})
    assert questions(clerk, "opinions", {"outcome": "explained"}, key) == ["outcome"]


@pytest.mark.parametrize(
    ("edits", "day"),
    [
        ([{"result": "closed"}], date(2025, 1, 1)),
        ([{"result": "closed"}, {"result": "answered"}], None),
        ([{"resulted_on": "3月8日"}, {"resulted_on": ""}], None),
        ([{"result": "open"}, {"received_on": "3月6日"}, {"result": "answered"}], None),
    ],
)
def test_a_day_that_came_empty_is_empty_beside_the_same_result(
    clerk: Clerk, edits: list[dict[str, str]], day: date | None
) -> None:
    row = Opinion.objects.create(
        township=clerk.town, received_on=date(2025, 3, 5), content="路灯不亮", result="answered"
    )
    for texts in edits:
        clerk.edit("opinions", texts, row.pk)
    assert Opinion.objects.get().resulted_on == day


def test_other_deputies_need_a_lead(clerk: Clerk) -> None:
    a_deputy(clerk.town)
    texts = {"head": "梁玉花", "village": "柳湾村", "other_deputies": "王建国"}
    assert questions(clerk, "households", texts) == ["other_deputies"]
