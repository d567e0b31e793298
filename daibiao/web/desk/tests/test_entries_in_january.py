"""What is copied in January from December's papers keeps December's days."""

import re
from datetime import date
from html import unescape

import pytest
from django.urls import reverse

from daibiao.core.people.models import HandlingUnit
from daibiao.core.registers.row_creation import record
from daibiao.figures.catalogue import BY_CODE
from daibiao.lib.periods import Period
from daibiao.papers.reports.figure_answers import answer_questions
from daibiao.records.households.models import Visit
from daibiao.records.matters.feedback import reopen_opinion
from daibiao.records.matters.models import Opinion, Rework
from tests.support.builders import OPERATOR, a_unit
from tests.support.file_texts import text_of
from tests.support.five_roles import Roles, read
from tests.support.forms import open_form

pytestmark = [pytest.mark.django_db, pytest.mark.today("2027-01-05"), pytest.mark.slow]
CLOSED = {"resulted_on": "2026-12-25", "answer": "已查明原因"}
REJECTED = {"told_on": "2026-12-26", "satisfaction": "dissatisfied"}


@pytest.fixture
def roles() -> Roles:
    return Roles()


@pytest.fixture
def unit(roles: Roles) -> HandlingUnit:
    """A unit without an account."""
    return a_unit(roles.town, "供电所")


@pytest.fixture
def opinion(roles: Roles) -> Opinion:
    row = Opinion(township=roles.town, received_on=date(2026, 12, 10), content="污水管渗漏")
    return record(row=row, by=OPERATOR)


def enter(roles: Roles, opinion: Opinion, way: str, **values: str) -> None:
    """Send the values through the list, the form, or the step that `way` names."""
    if way == "list":
        # The form's seal covers every field, like that of a table with all its columns.
        form = read(roles.clerk, f"/registers/opinions/{opinion.pk}/edit/")
        seen = unescape(re.findall(r'name="seen" value="([^"]*)"', form)[0])
        line = {"town": roles.town.pk, "row": opinion.pk, "seen": seen}
        answer = roles.clerk.post("/registers/opinions/typed/", line | values)
        assert answer.status_code == 200, answer.text
        return
    client = roles.chair if way == "to-unit" else roles.clerk
    address = f"/registers/opinions/{opinion.pk}/" + ("edit/" if way == "form" else f"step/{way}/")
    open_form(client, address, next(iter(values))).send(client, **values)


def hand_over(roles: Roles, opinion: Opinion, unit: HandlingUnit, way: str, day: str) -> None:
    more = {"route": "township"} if way == "form" else {}
    more |= {} if way == "list" else {"due_on": "2027-01-10"}  # the list proposes its own
    enter(roles, opinion, way, unit=unit.name, handed_over_on=day, **more)
    opinion.refresh_from_db()
    assert opinion.unit == unit


def count(name: str, until: date) -> int:
    where = BY_CODE[f"opinions.{name}"].where(Period(date(2026, 1, 1), until))
    return Opinion.objects.filter(where).count()


@pytest.mark.parametrize("way", ["form", "steps", "list", "corrected"])
def test_a_complaint_belongs_to_the_day_of_its_feedback(
    roles: Roles, opinion: Opinion, unit: HandlingUnit, way: str
) -> None:
    hand_over(roles, opinion, unit, "to-unit", "2026-12-11")
    if way == "steps":
        enter(roles, opinion, "close", **CLOSED)
        enter(roles, opinion, "tell", **REJECTED, told_by="call")
    elif way == "form":
        enter(roles, opinion, way, **CLOSED, **REJECTED, result="closed")
    elif way == "list":
        enter(roles, opinion, way, **CLOSED, **REJECTED)
    else:
        enter(roles, opinion, "form", **CLOSED, **REJECTED | {"told_on": "2026年"}, result="closed")
        enter(roles, opinion, "form", told_on="2026-12-26")
    if way != "steps":  # a typed rating only counts; the rework is a step of its own
        assert [count("dissatisfied", date(2026, 12, day)) for day in (25, 26)] == [0, 1]
        opinion.refresh_from_db()
        reopen_opinion(opinion=opinion, why="还在渗漏", on=date(2026, 12, 26), by=OPERATOR)

    rework = Rework.objects.get()
    assert (rework.asked_on, rework.due_on) == (date(2026, 12, 26), date(2027, 1, 10))
    names = ("dissatisfied", "open", "resulted", "told_back")
    assert [count(name, date(2026, 12, 25)) for name in names] == [0, 0, 1, 0]
    assert [count(name, date(2026, 12, 31)) for name in names] == [1, 1, 0, 0]
    assert "逾期和不满意的 1 件" in read(roles.chair, "/")
    printed = roles.clerk.post("/registers/opinions/print/?year=2026", {"as": "docx"})
    assert "12.26反映人不满意，第2次办理" in text_of(printed.getvalue())


@pytest.mark.parametrize("way", ["form", "to-unit", "list"])
@pytest.mark.parametrize(("day", "needs_call"), [("2026-12-11", False), ("2027-01-05", True)])
def test_the_desk_keeps_the_deadline_and_asks_for_a_call_only_on_a_new_hand_over(
    roles: Roles, opinion: Opinion, unit: HandlingUnit, way: str, day: str, *, needs_call: bool
) -> None:
    hand_over(roles, opinion, unit, way, day)
    assert opinion.due_on
    desk = read(roles.clerk, "/")
    assert ("电话转告" in desk) is needs_call
    assert all(words not in desk for words in ("今天刚到", "未规定期限"))
    assert f"剩 {(opinion.due_on - date(2027, 1, 5)).days} 天" in desk


@pytest.mark.parametrize("selected", [2026, 2027])
def test_last_year_is_spoken_from_today(roles: Roles, selected: int) -> None:
    question = "进站多少人次，去年进站多少人次，今年进站多少人次"
    answers = answer_questions(question, roles.town, selected)
    assert [answer.period.book_year for answer in answers] == [selected, 2026, 2027]


@pytest.mark.parametrize("selected", [2026, 2027])
def test_suggestions_of_an_unregistered_session_lead_to_their_hand_over(
    roles: Roles, selected: int
) -> None:
    roles.suggestion(received_on=date(2026, 3, 10), in_session=True)
    address = f"/registers/suggestions/?year={selected}"
    assert "2026年有 1 件会上建议还没有交办" in read(roles.clerk, address)

    form = open_form(roles.clerk, "/registers/sessions/new/", "event__held_on")
    form.send(
        roles.clerk, event__held_on="2026-03-10", event__title="第十九届人民代表大会第八次会议"
    )
    page = read(roles.clerk, address)
    assert "还没有交办。先" not in page
    table = re.findall(r'href="([^"]+)">\s*2026年3月10日的人代会', page)[0]
    assert "关于修桥的建议" in read(roles.clerk, table)


def test_a_hardship_in_a_visits_open_column_is_asked_about(roles: Roles) -> None:
    visit = {"town": roles.town.pk, "visited_on": "2026-12-11", "head": "马秀英"}
    hardship, address = "患糖尿病，想申请低保", "/registers/visits/typed/"
    asked = roles.clerk.post(address, visit | {"matter": hardship})
    assert "请改写到“需要帮助的事”" in asked.text
    assert not Visit.objects.exists()

    roles.clerk.post(address, visit | {"matter": "宣传低保政策", "needs": hardship})
    assert Visit.objects.get().needs == hardship


@pytest.mark.parametrize(("words", "is_asked"), [("老人患糖尿病", True), ("排查隐患防虫病", False)])
def test_a_deputys_phone_asks_about_a_hardship_too(
    roles: Roles, words: str, *, is_asked: bool
) -> None:
    form = open_form(roles.deputy, reverse("my-visit-new"), "matter")
    answer = form.send(roles.deputy, head="马秀英", matter=words)
    assert ("病情、难处" in answer.text, Visit.objects.exists()) == (is_asked, not is_asked)
