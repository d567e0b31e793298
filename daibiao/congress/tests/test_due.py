"""Absences without approval, the presidium's quarter, the year's session."""

from __future__ import annotations

from datetime import date

import pytest

from daibiao.congress.models import PresidiumMeeting, Session
from daibiao.congress.queries import MEETINGS_PER_YEAR, STANDARD, due
from daibiao.events.models import Attendance, Event, EventKind
from daibiao.people.models import Mandate, Person
from daibiao.places.models import Township
from daibiao.registers.due import ActionPage, Limit, Urgency
from tests.support.builders import a_deputy, a_township

pytestmark = pytest.mark.django_db

TODAY = date(2025, 11, 20)
QUARTERLY = {MEETINGS_PER_YEAR: Limit(4, "县里的文件")}


@pytest.fixture
def town() -> Township:
    return a_township()


def a_session(town: Township, day: date, *away: Person, presence: str = "absent") -> None:
    event = Event.objects.create(township=town, kind=EventKind.SESSION, title="人代会", held_on=day)
    Session.objects.create(event=event)
    for person in away:
        Attendance.objects.create(event=event, person=person, presence=presence)


def test_one_unapproved_absence_is_a_reminder_and_two_escalate(town: Township) -> None:
    deputy = a_deputy(town)
    a_session(town, date(2024, 1, 16), deputy)
    a_session(town, date(2025, 1, 16))
    (task,) = due(town, TODAY)
    assert (task.words, task.address_of, task.ends) == ("提醒", ActionPage.ROW, None)
    assert "第六十二条" in task.authority
    a_session(town, date(2025, 7, 22), deputy)
    (task,) = due(town, TODAY)
    assert "2次" in task.title
    assert task.words == "提请审查"


def test_leave_and_absences_outside_the_mandate_are_not_counted(town: Township) -> None:
    deputy, gone = a_deputy(town), a_deputy(town, "李玉梅")
    a_session(town, date(2025, 1, 16), deputy, presence="sick")
    a_session(town, date(2021, 1, 10), deputy)  # of the term before
    a_session(town, date(2025, 7, 22), gone)
    Mandate.objects.filter(person=gone).update(ended_on=date(2025, 8, 1))
    assert due(town, TODAY) == []


def test_presidium_meeting_frequency_has_no_default(town: Township) -> None:
    a_session(town, date(2025, 1, 16))
    assert due(town, TODAY, STANDARD) == []
    (task,) = due(town, TODAY, QUARTERLY)
    assert (task.kind, task.row, task.ends) == ("presidium.quarter", None, None)
    assert due(town, date(2025, 12, 24), QUARTERLY)[0].ends == date(2025, 12, 31)


def test_meeting_on_a_quarters_first_day_counts_for_that_quarter(town: Township) -> None:
    a_session(town, date(2025, 1, 16))
    for day, expected in ((date(2025, 9, 30), 1), (date(2025, 10, 1), 0)):
        event = Event.objects.create(
            township=town, kind=EventKind.PRESIDIUM, title="主席团会议", held_on=day
        )
        PresidiumMeeting.objects.create(event=event)
        assert len(due(town, TODAY, QUARTERLY)) == expected


def test_missing_annual_session_is_flagged_in_the_last_quarter(town: Township) -> None:
    assert due(town, date(2025, 9, 30)) == []
    (task,) = due(town, date(2025, 10, 1))
    assert task.urgency(date(2025, 10, 1)) is Urgency.GAP
    (task,) = due(town, date(2025, 12, 30))
    assert (task.title, task.ends) == ("2025年的人代会还没有登记", None)
    a_session(town, date(2024, 1, 16))
    (task,) = due(town, date(2025, 12, 30))
    assert task.urgency(date(2025, 12, 30)) is Urgency.SOON


def test_a_session_that_was_announced_is_due_on_its_day(town: Township) -> None:
    a_session(town, date(2025, 1, 16))
    event = Event.objects.create(
        township=town,
        kind=EventKind.SESSION,
        title="第八次会议",
        held_on=date(2025, 11, 27),
        standing="planned",
    )
    Session.objects.create(event=event)
    (task,) = due(town, TODAY)
    assert task.ends == date(2025, 11, 27)
    assert due(town, date(2025, 11, 19)) == []
    assert "还没有登记" in due(town, date(2025, 11, 28))[0].title
