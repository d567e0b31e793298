"""What an election puts on the work list, from the end of a term to the first session."""

from datetime import date

import pytest

from daibiao.core.people.models import Term
from daibiao.core.registers.due import ActionPage, Due
from daibiao.records.elections.deadlines import due, format_districts
from daibiao.records.elections.models import Contest, Election
from daibiao.records.elections.tests.rows import (
    a_poll,
    an_objection,
    count,
    declare,
    done,
    elect,
    january,
)
from tests.support.writes import SOURCE, change, set_limits

LATER = date(2027, 2, 5)
AFTER_THE_VOTE = ("count", "declare", "coming", "again", "result", "credentials")


def dues(election: Election, today: date) -> dict[str, Due]:
    return {task.kind.removeprefix("election."): task for task in due(election.township, today)}


def urged(election: Election, today: date = LATER) -> list[tuple[str, str]]:
    tasks = dues(election, today)
    return [(tasks[kind].title, tasks[kind].authority) for kind in AFTER_THE_VOTE if kind in tasks]


def test_an_ending_term_asks_for_its_election_half_a_year_ahead(
    election: Election, next_door: Election
) -> None:
    town = change(election, standing="void").township
    assert due(town, date(2026, 7, 20)) == []
    Term.objects.create(township=town, number=17, began_on=date(2017, 1, 20))
    term = Term.objects.create(township=town, number=18, began_on=date(2022, 1, 20))
    Term.objects.create(township=town, number=19, began_on=date(2023, 1, 1), level="county")
    Term.objects.create(township=next_door.township, number=20, began_on=date(2023, 1, 1))
    assert due(town, date(2026, 7, 19)) == []
    (task,) = due(town, date(2026, 7, 20))
    assert (task.kind, task.title) == (
        "election.begin",
        "第18届任期2027年1月届满，还没有登记换届选举",
    )
    assert (task.register, task.address_of, task.words) == (
        "sessions",
        ActionPage.NEW_ELECTION,
        "待办",
    )
    assert (task.verb, task.authority) == ("登记选举", "地方组织法第三十八条")
    change(term, ended_on=date(2026, 7, 1))
    assert due(town, date(2026, 7, 20)) == []


def test_the_next_step_without_a_day_is_due_until_the_vote(election: Election) -> None:
    (task,) = due(election.township, date(2026, 11, 1))
    assert task == Due(
        kind="election.committee",
        register="sessions",
        row=None,
        project=election.pk,
        title="任命选举委员会",
        detail="第19届人大代表换届选举",
        authority="选举法第十条",
        verb="办理",
        address_of=ActionPage.ELECTION,
        words="待办",
    )
    assert "committee" in dues(election, january(19))
    assert "committee" not in dues(election, january(20))


def test_a_dated_step_is_listed_two_weeks_ahead(election: Election) -> None:
    assert "list" not in dues(election, date(2026, 12, 16))
    task = dues(election, date(2026, 12, 17))["list"]
    assert (task.ends, task.words, task.authority) == (date(2026, 12, 31), "", "选举法第二十八条")
    done(election, "list", date(2026, 12, 30))
    tasks = dues(election, january(20))
    assert [*tasks] == ["day", "first", "final", "places", "vote"]
    assert (tasks["places"].ends, tasks["places"].authority) == (january(17), "")
    assert "vote" not in dues(election, january(21))


def test_an_election_leaves_the_list_after_120_days(election: Election) -> None:
    assert due(election.township, date(2027, 5, 20))
    assert not due(election.township, date(2027, 5, 21))


def test_an_objection_is_decided_within_three_days(election: Election) -> None:
    objection = an_objection(election, january(5))
    task = dues(election, LATER)["objection"]
    assert (task.began, task.ends, task.title) == (january(5), january(8), "处理选民名单申诉")
    assert task.authority == "选举法第二十九条"
    change(objection, decided_on=january(6))
    assert "objection" not in dues(election, LATER)


@pytest.mark.parametrize(("days", "last"), [(None, 20), (3, 22)])
def test_counts_are_due_after_the_last_day_of_voting(
    election: Election, days: int | None, last: int
) -> None:
    set_limits(election.township, {"election.days": days} if days else {})
    assert urged(election, january(last)) == []
    task = dues(election, january(last + 1))["count"]
    assert task.title == "第1、2、3选区的计票单还没有录入"
    assert (task.began, task.ends) == (january(last), january(last))


def test_each_district_is_listed_with_what_it_waits_for(election: Election) -> None:
    first, second, _ = (a_poll(contest) for contest in election.contests.all())
    count(first, {"丁大山": 500, "王建国": 300})
    count(second, {"赵铁柱": 400})
    declare(first, ["丁大山"])
    assert urged(election) == [
        ("第3选区的计票单还没有录入", "选举法第四十三条"),
        ("第2选区的选举结果还没有宣布", "选举法第四十六条"),
        ("第1选区还要再次投票或者另行选举", "选举法第四十五条"),
    ]
    a_poll(first.contest, number=2, held_on=LATER)
    assert urged(election)[2:] == [("第1选区再次投票", "选举法第四十五条")]
    assert dues(election, LATER)["coming"].ends == LATER
    assert urged(election, date(2027, 2, 6))[0][0] == "第1、3选区的计票单还没有录入"
    done(election, "session", LATER)
    assert urged(election) == []


def test_results_and_credentials_are_published_in_turn(election: Election) -> None:
    elect(election)
    assert urged(election) == [("选举结果还没有公布", "选举法第四十六条")]
    done(election, "result", january(21))
    assert urged(election) == [("当选代表还没有审查资格、公布名单", "选举法第四十七条")]
    assert urged(change(election, level="county")) == []
    done(change(election, level="township"), "credentials", january(22))
    assert urged(election) == []


@pytest.mark.parametrize(
    ("today", "is_listed"),
    [
        (date(2027, 2, 7), False),
        (date(2027, 2, 8), True),
        (date(2027, 3, 1), True),
        (date(2027, 3, 2), False),
    ],
)
def test_the_first_session_is_announced_by_the_provinces_day(
    election: Election, today: date, *, is_listed: bool
) -> None:
    set_limits(election.township, {"session.notice_days": 7})
    assert "convening" not in dues(election, today)
    task = dues(change(election, session_on=date(2027, 3, 1)), today).get("convening")
    assert bool(task) is is_listed
    if task:
        assert (task.ends, task.authority) == (date(2027, 2, 22), SOURCE)
        assert "第一次会议" in task.title
        done(election, "convening", today)
        assert "convening" not in dues(election, today)


def test_a_long_list_of_districts_is_cut_short() -> None:
    contests = [Contest(number=number) for number in range(1, 7)]
    assert format_districts(contests[:5]) == "第1、2、3、4、5选区"
    assert format_districts(contests) == "第1、2、3、4、5等6个选区"
