"""A step is taken back whole, unless it is another record's or somebody has built on it."""

from dataclasses import replace
from datetime import date
from typing import Any

import pytest

from daibiao.core.audit.acts import undoable
from daibiao.core.people.models import HandlingUnit, Person, Role, User
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.undoing import Act, CannotUndo, load_act
from daibiao.office.entries import undo
from daibiao.office.entries.part_steps import PartStep, roll_step, step_on
from daibiao.office.entries.unit_replies import (
    NOT_THEIRS,
    TOO_LATE,
    is_correctable,
    take_back_reply,
)
from daibiao.records.activities.models import Training
from daibiao.records.events.actions import Mark, call_roll
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_township,
    a_training,
    an_account,
    some_opinions,
)
from tests.support.corrections.examples import Clerk

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
TODAY = date(2025, 11, 20)
LI = replace(OPERATOR, user=7, name="李明")


@pytest.fixture(scope="module")
def clerk(module_transaction: None) -> Clerk:
    town = a_township()
    some_opinions(town, 1)
    a_training(town)
    an_account(Role.UNIT, town)
    for number in range(9):
        a_deputy(town, f"代表{number}")
    return Clerk(town, TODAY)


def write(row: Any, by: Author = LI, **values: object) -> Act:
    vars(row).update(values)
    with undoable() as token:
        save(row=row, township=row.township_id, by=by)
    act = load_act(token)
    assert act
    return act


def take_back(clerk: Clerk, act: Act, row: Any = None, **options: Any) -> str:
    """Return the refusal, or "" if the act on the row, or on the opinion, was taken back."""
    row = row or Opinion.objects.get()
    entry = clerk.load("trainings" if isinstance(row, Training) else "opinions", row.pk)
    try:
        undo.take_back(entry=entry, act=act, **{"by": LI} | options)
    except CannotUndo as error:
        return str(error)
    return ""


def call(count: int) -> Act:
    """Mark so many deputies as present at the training, in one step."""
    event = Training.objects.get().event
    with undoable() as token, roll_step(event, LI):
        marks = {one.pk: Mark(presence="present") for one in Person.objects.all()[:count]}
        call_roll(event=event, marks=marks, by=LI)
    return load_act(token)  # type: ignore[return-value]


def test_steps_are_taken_back_from_the_last(clerk: Clerk) -> None:
    row = Opinion.objects.get()
    first, second = write(row, content="甲"), write(row, content="乙")
    entry = clerk.load("opinions", row.pk)
    assert undo.describe_act(second) == "李明11月20日修改（群众意见）"
    assert take_back(clerk, first) == "没有撤销：此后已有李明11月20日修改（群众意见）。"
    assert (undo.find_last_act(entry), take_back(clerk, second)) == (second, "")
    assert (undo.find_last_act(entry), Opinion.objects.get().content) == (first, "甲")
    assert [take_back(clerk, act) for act in (first, second)] == ["", ""]
    assert (undo.find_last_act(entry), Opinion.objects.get().content) == (None, "第1盏路灯不亮")


@pytest.mark.parametrize(
    ("later", "content"), [({"remark": "急"}, "第1盏路灯不亮"), ({"content": "乙"}, "乙")]
)
def test_only_an_unrelated_later_edit_is_spared(clerk: Clerk, later: Any, content: str) -> None:
    act = write(row := Opinion.objects.get(), content="甲")
    write(row, **later)
    take_back(clerk, act, unrelated_columns=("remark", "content"))
    assert Opinion.objects.values_list("content", "remark").get() == (content, row.remark)


def test_a_refusal_names_three_later_writes(clerk: Clerk) -> None:
    act = write(row := Opinion.objects.get(), content="甲")
    for name in ("", "钱", "孙", "周"):
        write(row, replace(LI, name=name), content=f"{name}改")
    named = "、".join(f"{name}11月20日修改（群众意见）" for name in ("本机操作员", "钱", "孙"))
    assert take_back(clerk, act) == f"没有撤销：此后已有{named}。"


def test_a_new_row_is_voided_unless_it_came_of_another_records_step(clerk: Clerk) -> None:
    old = Opinion.objects.get()
    first, second = (Opinion(township=clerk.town, received_on=TODAY, content=c) for c in "甲乙")
    assert take_back(clerk, act := write(first), first) == take_back(clerk, act, first) == ""
    assert Opinion.objects.get(pk=first.pk).standing == "void"
    with undoable():
        write(old, content="丙")
        act = write(second)
    assert "随李明11月20日修改（群众意见）写下的" in take_back(clerk, act, second)
    with step_on("opinions", old.pk, PartStep.CONTACT, clerk.town.pk, LI):
        token = write(second, content="丁").token
    assert "请到那一条的历史里撤销" in take_back(clerk, load_act(token), second)


@pytest.mark.slow
@pytest.mark.parametrize(("count", "ending"), [(8, "代表7 出席"), (9, "代表7 出席等")])
def test_a_roll_is_one_step_of_its_record(clerk: Clerk, count: int, ending: str) -> None:
    training = Training.objects.get()
    renamed, roll = write(training.event, title="改名"), call(count)
    assert undo.describe_act(roll).startswith("李明11月20日点名：")
    assert (undo.describe_act(roll).endswith(ending), call(count)) == (True, None)
    assert take_back(clerk, renamed, training) == "没有撤销：此后已有李明11月20日点名。"
    assert take_back(clerk, roll, training) == take_back(clerk, renamed, training) == ""
    event = Training.objects.get().event
    assert (event.title, event.attendances.count()) == ("果树修剪", 0)


def test_others_steps_are_taken_back_only_by_the_presidium(clerk: Clerk) -> None:
    act, town = write(Opinion.objects.get(), content="甲"), frozenset({clerk.town.pk})
    authors = (Author(user=7), Author(user=8, townships=town), Author(user=8, presidiums=town))
    assert [undo.may_take_back(act, by) for by in authors] == [True, False, True]
    with pytest.raises(NotAllowed):
        take_back(clerk, act, by=Author(user=7))


@pytest.mark.parametrize(
    ("is_theirs", "later", "outcome"),
    [
        (True, {"title": "路灯", "content": "改写", "remark": "急", "is_key": True}, None),
        (False, {}, NOT_THEIRS),
        (True, {"due_on": TODAY}, NOT_THEIRS),
        (True, {"satisfaction": "satisfied"}, TOO_LATE),
    ],
)
def test_a_unit_takes_back_its_own_reply_until_it_is_built_on(
    clerk: Clerk, later: dict[str, Any], outcome: str | None, *, is_theirs: bool
) -> None:
    unit, days = HandlingUnit.objects.get(), dict.fromkeys(("received_on", "handed_over_on"), TODAY)
    write(paper := Suggestion(township=clerk.town, title="修路", lead_unit=unit, **days))
    assert not is_correctable(paper, unit)
    by = replace(LI, user=User.objects.get().pk if is_theirs else 999)
    write(paper, by, replied_on=TODAY, result_class="A")
    assert (is_correctable(paper, unit), is_correctable(paper, HandlingUnit(pk=0))) == (True, False)
    if later:
        write(paper, **later)
    if outcome:
        with pytest.raises(CannotUndo, match=outcome):
            take_back_reply(matter=paper, unit=unit, by=by)
    else:
        take_back_reply(matter=paper, unit=unit, by=by)
        assert Suggestion.objects.values_list("replied_on", "title").get() == (None, "路灯")


def test_a_unit_takes_back_the_result_of_an_opinion(clerk: Clerk) -> None:
    unit, row = HandlingUnit.objects.get(), Opinion.objects.get()
    write(row, by := replace(LI, user=User.objects.get().pk), result="closed", resulted_on=TODAY)
    assert not is_correctable(Opinion(pk=row.pk, result="closed", told_on=TODAY), unit)
    take_back_reply(matter=row, unit=unit, by=by)
    assert Opinion.objects.values_list("result", "resulted_on").get() == ("open", None)
