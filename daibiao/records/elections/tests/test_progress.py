"""The steps of an election: their last days, and which is done, due now or late."""

from datetime import date, timedelta
from typing import Any

import pytest

from daibiao.records.elections.models import Candidate, Election
from daibiao.records.elections.queries import days_of, done_day, lines_of, moves
from daibiao.records.elections.rules.days import STEPS, calendar, years_before
from daibiao.records.elections.tests.rows import (
    a_poll,
    an_objection,
    candidate,
    count,
    declare,
    district,
    done,
    elect,
    january,
    records_of,
)
from tests.support.writes import change, set_limits

DAY, NOVEMBER = january(20), date(2026, 11, 1)
# step: its article and notice, and the last lawful and the planned day in days before the vote
TIMETABLE = {
    "decided": ("12(1)", 0, None, None),
    "committee": ("10", 1, None, None),
    "districts": ("25", 2, None, None),
    "day": ("11", 3, None, 60),
    "list": ("28", 4, 20, 21),
    "late": (None, 0, None, None),
    "nominate": ("30", 0, 15, 16),
    "first": ("32", 6, 15, 16),
    "discuss": ("32", 0, 7, 8),
    "final": ("32", 8, 7, 8),
    "suits": ("29", 0, 5, 5),
    "places": (None, 9, None, 3),
    "ready": ("43", 0, 1, 2),
    "introduced": ("34", 0, 1, 1),
    "vote": ("36", 0, 0, 0),
    "result": ("46", 10, None, None),
    "credentials": ("47", 11, None, None),
    "session": ("20", 0, -59, -58),  # two months after it
    "filed": (None, 0, None, None),
}


def states(election: Election, today: date) -> dict[str, str]:
    return {line.step.code: line.state for line in lines_of(records_of(election), today)}


def last_days(election: Election) -> dict[str, date | None]:
    return {due.step.code: due.last for due in days_of(records_of(election))}


def test_the_timetable_of_the_law() -> None:
    def before(day: date | None) -> int | None:
        return day and (DAY - day).days

    assert {
        due.step.code: (
            due.step.law and due.step.law[1],
            due.step.notice,
            before(due.last),
            before(due.planned),
        )
        for due in calendar(DAY)
    } == TIMETABLE
    assert all(step.name and step.who for step in STEPS)
    assert years_before(date(2028, 2, 29), 5) == date(2023, 2, 28)


@pytest.mark.parametrize(
    ("values", "left_out"),
    [
        ({}, ""),
        ({"kind": "by_election"}, "decided committee districts session filed"),
        ({"level": "county"}, "decided committee credentials session filed"),
        (
            {"level": "county", "kind": "by_election"},
            "decided committee districts credentials session filed",
        ),
    ],
)
def test_steps_that_others_take_are_left_out(
    election: Election, values: dict[str, Any], left_out: str
) -> None:
    assert TIMETABLE.keys() - last_days(change(election, **values)) == {"late", *left_out.split()}


def test_a_province_sets_the_days_of_a_by_election(election: Election) -> None:
    def days() -> list[date | None]:
        return [last_days(election)[step] for step in ("late", "list", "first", "final")]

    set_limits(election.township, {"election.late_days": 0, "election.by_list": 12})
    assert days() == [DAY, date(2026, 12, 31), january(5), january(13)]
    change(election, kind="by_election")
    assert days() == [DAY, january(8), january(5), january(13)]
    set_limits(election.township, {"election.by_final": 3})
    assert days() == [DAY, january(8), None, january(17)]


def test_the_first_session_is_due_two_months_after_the_last_declaration(election: Election) -> None:
    elect(election, 1, 2)
    poll = a_poll(district(election, 3))
    declare(poll, declared_on=january(24))
    assert last_days(election)["session"] == date(2027, 3, 20)
    declare(poll, declared_on=january(24), is_last=True)
    assert last_days(election)["session"] == date(2027, 3, 24)


@pytest.mark.parametrize(
    ("today", "step", "state"),
    [
        (NOVEMBER, "decided", "done"),
        (NOVEMBER, "committee", "now"),
        (NOVEMBER, "districts", "next"),
        (date(2026, 11, 22), "day", "late"),
        (date(2026, 12, 31), "list", "next"),
        (january(1), "list", "late"),
        (january(15), "suits", "next"),
        (january(16), "suits", "done"),
    ],
)
def test_the_state_of_a_step(election: Election, today: date, step: str, state: str) -> None:
    assert states(election, today)[step] == state


def test_a_cut_off_day_is_never_the_thing_to_do(election: Election) -> None:
    for step in ("committee", "districts", "day", "list", "first", "final"):
        done(election, step, NOVEMBER)
    assert [states(election, NOVEMBER)[step] for step in ("suits", "places")] == ["next", "now"]


def test_the_countys_decision_is_known_by_its_day_or_its_content(election: Election) -> None:
    assert done_day(records_of(election), "decided") == election.decided_on
    assert states(change(election, decided_on=None), NOVEMBER)["decided"] == "done"
    assert states(change(election, seats=None), NOVEMBER)["decided"] == "now"


def test_preparing_steps_are_done_when_their_rows_are_there(election: Election) -> None:
    def prepared() -> list[bool]:
        now = states(election, NOVEMBER)
        return [now[step] == "done" for step in ("nominate", "discuss", "ready")]

    assert prepared() == [True, True, False]
    for contest in election.contests.all():
        a_poll(contest)
    change(candidate(election, "孙桂花"), state="first")
    assert prepared() == [True, False, True]
    Candidate.objects.filter(name="孙桂花").update(state="written_in")
    assert prepared() == [False, False, True]
    done(election, "first", NOVEMBER)
    assert prepared() == [True, False, True]
    change(election, kind="by_election")
    assert prepared() == [True, True, True]
    election.contests.update(standing="void")
    assert prepared() == [True, False, False]


def test_the_vote_is_done_when_all_first_rounds_are_counted(election: Election) -> None:
    assert done_day(records_of(election), "vote") is None
    elect(election, 1)
    a_poll(district(election), number=2, held_on=january(24))
    poll = a_poll(district(election, 2), held_on=january(21))
    assert done_day(records_of(election), "vote") is None
    count(poll, {})
    assert done_day(records_of(election), "vote") == DAY


@pytest.mark.today("2027-03-01")
def test_a_session_that_was_held_closes_all_before_it(election: Election) -> None:
    row = done(election, "session", date(2027, 3, 2))
    assert states(election, date(2027, 3, 1))["list"] == "late"
    change(row, on=date(2027, 3, 1))
    now = states(election, date(2027, 3, 1))
    assert [step for step, state in now.items() if state != "done"] == ["filed"]


@pytest.mark.parametrize(("on", "allowed"), [(date(2026, 12, 31), None), (january(2), january(22))])
def test_a_late_notice_names_the_day_that_makes_it_lawful(
    election: Election, on: date, allowed: date | None
) -> None:
    done(election, "list", on)
    done(election, "ready", DAY)  # late too, but no notice
    lines = {line.step.code: line for line in lines_of(records_of(election), DAY)}
    assert (lines["list"].done_on, lines["list"].allowed) == (on, allowed)
    assert lines["list"].more == f"申诉截至1月{(on + timedelta(days=5)).day}日"
    assert (lines["ready"].allowed, lines["ready"].more, lines["vote"].more) == (None, "", "")


def test_undecided_objections_are_counted(election: Election) -> None:
    done(election, "list", date(2026, 12, 31))
    an_objection(election, january(1), decided_on=january(2))
    for day in (4, 3):
        an_objection(election, january(day))
    records = records_of(election)
    assert "申诉截至1月5日，2件申诉还没有决定" in [line.more for line in lines_of(records, DAY)]


@pytest.mark.parametrize(("day", "is_lawful"), [(19, True), (18, False)])
def test_an_earlier_vote_may_make_a_published_notice_late(
    election: Election, day: int, *, is_lawful: bool
) -> None:
    for step in ("list", "day", "ready"):
        done(election, step, DAY if step == "ready" else date(2026, 12, 30))
    moved = {
        move.step.code: move for move in moves(records_of(change(election, margin=2)), january(day))
    }
    assert (moved["final"].before, moved["final"].after) == (january(11), january(day - 9))
    assert (moved["list"].published_on, moved["list"].is_lawful) == (date(2026, 12, 30), is_lawful)
    assert all(move.is_lawful for step, move in moved.items() if step != "list")
    assert "committee" not in moved
