"""Which figures are not exact while a column is empty, in every row or in one.

A mark ! says that the count may then be too high, so that it is no lower bound either. Patterns
name several figures, and - takes one out again.
"""

from collections.abc import Iterator
from typing import Any

import pytest

from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.figures.figure import Kind
from daibiao.figures.tests import ledgers
from daibiao.figures.tests.ledgers import (
    BEFORE,
    FACTS,
    LAST,
    LEADER,
    MEMBER,
    MID,
    VICE,
    Ledger,
    Row,
    deputy,
    home,
)
from daibiao.figures.tests.office import YEAR, Office
from daibiao.records.homes.models import Equipment
from daibiao.records.money.models import BudgetLine


def cases(ledger: Ledger, *table: tuple[Row, str, str]) -> Iterator[Any]:
    """Each line has what is left out, and the figures in doubt if all rows or one lack it."""
    yield pytest.param(ledger, ledger.filled, "", id=f"{ledger.subject}-filled")
    for number, (blank, if_all, if_one) in enumerate(table, 1):
        name = f"{ledger.subject}-{number}"
        # With fewer than three, all matters may well be open.
        yield pytest.param(
            ledger, [row | blank for row in ledger.filled] * 3, if_all, id=f"{name}-all"
        )
        yield pytest.param(
            ledger, [*ledger.filled, ledger.filled[0] | blank], if_one, id=f"{name}-one"
        )


OF_OUTCOMES = "* -found -with_deputies open! base!"
OF_ROUTES, OF_RATINGS = (
    "became_* to_villages to_township to_county",
    "*satisfied basically",
)
OF_CHOICE, OF_DEADLINES = "chosen completed budget", "due overdue!"
UNKNOWN_FACTS = dict.fromkeys(FACTS, "") | {"person__has_fixed_wage": None}
UNANSWERED = {"replied_on": None, "result_class": "", "concluded_on": None}

CASES = [
    *cases(
        ledgers.ACTIVITIES,
        ({"kind": ""}, "* -held -attendances own*!", "* -held -attendances own*!"),
        ({"present": None}, "*attendances", "*attendances"),
        ({"present": None, "kind": "training"}, "*attendances", "attendances"),
        ({"event__more_than": 8}, "*attendances", "*attendances"),
    ),
    *cases(
        ledgers.APPRAISALS,
        ({"satisfied": None}, f"void {OF_RATINGS}", "satisfied"),
        (
            dict.fromkeys(("issued", "returned", "valid")),
            "issued returned valid",
            "issued returned valid",
        ),
        (dict.fromkeys(("void_ballots", "basically", "dissatisfied")), "", ""),
    ),
    *cases(
        ledgers.ASSISTANCE,
        ({"measures": []}, "measures", ""),
        ({"measures_done": None}, "measures_done", ""),
        ({"funds": None}, "funds", "funds"),
    ),
    *cases(
        ledgers.ATTENDANCE,
        ({"way": "named"}, "*", ""),
        ({"event__kind": "training"}, "session_absentees", ""),
    ),
    *cases(ledgers.BILLS, ({"kind": ""}, "received", "")),
    *cases(ledgers.BOARDS, ({"put_up_on": None}, "new", "")),
    *cases(
        ledgers.DEPUTIES,
        ({"person__sex": ""}, "women", "women"),
        ({"person__party": ""}, "*party_members", "*party_members"),
        ({"person__category": ""}, "grassroots", "grassroots"),
        ({"person__has_fixed_wage": None}, "no_fixed_wage", "no_fixed_wage"),
        ({"person__has_fixed_wage": None, "level": "county"}, "no_fixed_wage by_elected", ""),
        (
            UNKNOWN_FACTS | {"started_on": None, "ended_on": BEFORE},
            "women *party_members grassroots no_fixed_wage by_elected",
            "",
        ),
        ({"level": "township"}, "county city dual", ""),
    ),
    *cases(ledgers.DEPUTY_REPORTS, ({"voters": None}, "voters", "voters")),
    *cases(
        ledgers.DISPUTES,
        ({"amount": None}, "amount", ""),
        ({"deputies": []}, "*with_deputies", ""),
        ({"settled_on": None}, "settled_carried_over", ""),
        ({"outcome": "open"}, OF_OUTCOMES, OF_OUTCOMES),
        ({"outcome": "open", "settled_on": None}, OF_OUTCOMES, ""),
    ),
    *cases(
        ledgers.FINDINGS,
        ({"closed_on": None}, "closed open! overdue!", ""),
        ({"due_on": None}, "overdue!", ""),
    ),
    *cases(ledgers.FOLLOW_UPS),
    *cases(
        ledgers.FUNDS,
        ({"income": None}, "* -homes balance!", ""),
        ({"expense": None}, "* -opening balance!", "* -opening -homes balance!"),
        ({"expense": 3, "income": None}, "opening appropriated available balance!", ""),
        ({"expense": None, "income": 5}, "spent home* balance!", ""),
        ({"opening": False}, "opening", ""),
        ({"home": None}, "homes", ""),
        ({"builds_home": None}, "home_building", ""),
    ),
    *cases(
        ledgers.GROUPS,
        ({"roles": [VICE, MEMBER]}, "leaders", "leaders"),
        ({"roles": [LEADER, MEMBER]}, "vice_leaders", ""),
        ({"roles": [LEADER, VICE]}, "members", ""),
        ({"roles": [], "dissolved_on": BEFORE}, "* -count", ""),
    ),
    *cases(
        ledgers.HOMES,  # beside the office's own
        ({"state": ""}, "*", "*"),
        ({"opened_on": None}, "new", "new"),
        ({"level": ""}, "village*", "village*"),
        ({"village": None}, "villages_covered", "villages_covered"),
        ({"state": "planned", "opened_on": None, "level": ""}, "", ""),
    ),
    *cases(
        ledgers.HOUSEHOLDS,
        ({"skill": ""}, "skills", ""),
        ({"surveys": []}, "surveyed income", ""),
        ({"pairings": []}, "deputies", "deputies"),
        ({"village": None}, "villages", "villages"),
        ({"members": None}, "members", "members"),
        ({"status": ""}, "general lifted monitored", "general lifted monitored"),
    ),
    *cases(
        ledgers.INSPECTIONS,
        ({"kind": ""}, "tours studies enforcement", "tours studies enforcement"),
        ({"deputies": None}, "attendances", "attendances"),
        ({"opinions": None, "fed_back_on": None}, "opinions fed_back", "opinions"),
    ),
    *cases(ledgers.LEADERS, ({"households_led": None}, "households_led", "households_led")),
    *cases(
        ledgers.LIVELIHOOD,
        ({"collected_on": None}, "collected", ""),
        ({"candidate": False}, f"candidates {OF_CHOICE}", ""),
        ({"chosen": False}, OF_CHOICE, OF_CHOICE),
        ({"chosen": False, "completed_on": None, "progress": 0}, OF_CHOICE, ""),
        ({"chosen": False, "completed_on": None, "progress": 1}, OF_CHOICE, OF_CHOICE),
        ({"completed_on": None, "budget": None}, "completed budget", "budget"),
    ),
    *cases(
        ledgers.OPINIONS,
        ({"route": ""}, f"on_spot! out_of_scope! {OF_ROUTES}", OF_ROUTES),
        (
            {"result": "open", "resulted_on": None},
            f"closed cannot_do open! concluded told_back resulted {OF_RATINGS}",
            "",
        ),
        ({"result": "answered", "resulted_on": None}, "closed cannot_do resulted", ""),
        ({"result": "answered"}, "", ""),
        ({"result": "cannot", "resulted_on": None}, "", ""),
        ({"told_on": None}, f"told_back {OF_RATINGS}", ""),
        ({"satisfaction": "", "channel": ""}, f"at_reception {OF_RATINGS}", "at_reception"),
        ({"topic": ""}, "category.*", "category.*"),
        ({"topic": "", "result": "answered"}, "category.*", ""),
    ),
    *cases(ledgers.PAPERS, ({"passed_on": None}, "passed_on", "")),
    *cases(ledgers.PARTY, ({"kind": ""}, "*", "*")),
    *cases(ledgers.PLAN, ({"done_on": None}, "done", "")),
    *cases(ledgers.PRESIDIUM, ({"topics": []}, "topics", "topics")),
    *cases(
        ledgers.PROJECTS,
        ({"problems": ""}, "with_problems", ""),
        ({"fed_back_on": None}, "fed_back", ""),
    ),
    *cases(
        ledgers.RECEPTION,
        ({"visitors": None}, "visitors", "visitors"),
        ({"items": None}, "items", "items"),
        ({"items": None, "visitors": 0}, "items", ""),
        ({"received_by": []}, "turns deputies", "turns deputies"),
    ),
    *cases(ledgers.RULES, ({"valid_from": None}, "adopted", "")),
    *cases(
        ledgers.SESSIONS,
        ({"present": None}, "due present leave absent", "present"),
        ({"due": None}, "due", "due"),
        (dict.fromkeys(("due", "leave", "absent")), "due leave absent", "due leave absent"),
        ({"due": 50}, "", ""),
        ({"leave": None, "due": 40}, "leave absent", "leave absent"),
        ({"absent": None, "due": 41}, "leave absent", "leave absent"),
        ({"leave": None, "due": 39}, "", ""),
        ({"absent": None, "due": 40}, "", ""),
        ({"resolutions": [], "elected": []}, "resolutions elected", "resolutions"),
        ({"officials": []}, "officials answered", ""),
    ),
    *cases(
        ledgers.SPECIAL_REPORTS,
        ({"opinions": None, "followed_up_on": None}, "opinions followed_up", "opinions"),
    ),
    *cases(
        ledgers.SUBSIDIES,
        ({"amount": None}, "", ""),
        ({"days": None, "rate": None}, "", ""),
        *(({"amount": None, part: None}, "amount", "amount") for part in ("days", "rate")),
    ),
    *cases(
        ledgers.SUGGESTIONS,
        (
            {"in_session": None, "is_key": None},
            "in_session intersession key",
            "in_session intersession",
        ),
        ({"handed_over_on": None}, f"assigned pending! {OF_DEADLINES}", ""),
        ({"consulted_on": None, "concluded_on": None}, "consulted concluded", ""),
        ({"due_on": None}, f"on_time due_replied {OF_DEADLINES}", ""),
        (
            {"replied_on": None},
            f"*replied consulted on_time class_* evaluated content {OF_RATINGS} {OF_DEADLINES}",
            OF_DEADLINES,
        ),
        ({"result_class": ""}, "class_*", "class_*"),
        ({"satisfaction": ""}, f"evaluated content {OF_RATINGS}", ""),
    ),
    *cases(
        ledgers.TRAINING,
        ({"category": ""}, *["law policy practical* home_rules party seed_sentence"] * 2),
        ({"deputies": None}, *["*attendances attendances_deputies"] * 2),
        ({"residents": None}, "attendances_residents", "*attendances attendances_residents"),
        ({"residents": None, "category": "law"}, "attendances_residents", ""),
        ({"residents": None, "deputies": None, "category": "law"}, "*attendances*", "attendances*"),
        ({"materials": None, "event__home": None}, "materials homes", "homes"),
        ({"event__home": None, "event__place": "镇政府"}, "homes", ""),
    ),
    *cases(ledgers.VISITS, ({"form": ""}, "*", "*"), ({"deputy": None}, "deputies", "deputies")),
]
OPEN_SUGGESTIONS = [
    ([{"due_on": None}], OF_DEADLINES),
    ([{"due_on": None, "fate": "withdrawn"}], ""),
    ([{"due_on": None, "concluded_on": LAST}], ""),
    ([{"due_on": None, "handed_over_on": None}], ""),
    (
        [{"handed_over_on": None}, {"handed_over_on": None, "concluded_on": LAST}],
        "assigned pending!",
    ),
    (
        [
            {"handed_over_on": None, "fate": "withdrawn"},
            {"handed_over_on": None, "concluded_on": LAST},
        ],
        "",
    ),
]
for number, (rows, expected) in enumerate(OPEN_SUGGESTIONS, 1):
    (answered,) = ledgers.SUGGESTIONS.filled
    CASES.append(
        pytest.param(
            ledgers.SUGGESTIONS,
            [answered, *(answered | UNANSWERED | row for row in rows)],
            expected,
            id=f"open-suggestions-{number}",
        )
    )


def read(ledger: Ledger, expected: str) -> dict[str, bool]:
    """Return the figures that the words name, and whether each may be too high."""
    doubtful: dict[str, bool] = {}
    for word in expected.split():
        for code in ledger.codes(word.strip("-!")):
            doubtful[code] = word.endswith("!")
            if word.startswith("-"):
                del doubtful[code]
    return doubtful


@pytest.mark.parametrize(("ledger", "rows", "expected"), CASES)
def test_these_figures_are_in_doubt(
    office: Office, ledger: Ledger, rows: list[Row], expected: str
) -> None:
    ledger.store(office, rows)
    gaps = {code: counted.gaps for code, counted in ledger.count(office).items() if counted.gaps}
    assert {code: any(gap.may_overstate for gap in found) for code, found in gaps.items()} == read(
        ledger, expected
    )
    assert all(gap.reason for found in gaps.values() for gap in found)


def reasons(office: Office, code: str) -> str:
    return "；".join(gap.reason for gap in count(office.alone, YEAR, [BY_CODE[code]])[code].gaps)


def test_without_records_no_number_is_exact(office: Office) -> None:
    counted = count(office.alone.none(), YEAR).values()
    assert [
        one.figure.code for one in counted if not one.gaps and one.figure.kind is not Kind.NAME
    ] == []


@pytest.mark.parametrize(
    ("ledger", "row", "reason"),
    [
        (ledgers.ATTENDANCE, {"person": None}, "有1条考勤只记了人数，没有名单"),
        (ledgers.ATTENDANCE, {"person": None, "presence": "leave"}, ""),
        (ledgers.SESSIONS, {"present": 1}, "有1次人代会只记了人数，没有名单"),
        (ledgers.ACTIVITIES, {"present": 1}, "有1次活动只记了人数，没有名单"),
        (ledgers.TRAINING, {"deputies": 1}, "有1场培训只记了人数，没有名单"),
        (ledgers.INSPECTIONS, {"deputies": 1}, "有1次视察调研只记了人数，没有名单"),
        (ledgers.ACTIVITIES, {"present": 1, "kind": "training"}, ""),
        (ledgers.SESSIONS, {"present": 0}, ""),
        (ledgers.ACTIVITIES, {"present": 0}, ""),
        (ledgers.TRAINING, {"deputies": 0}, ""),
        (ledgers.INSPECTIONS, {"deputies": 0}, ""),
    ],
    ids=range(11),
)
def test_a_deputy_on_no_roll_may_be_among_those_only_counted(
    office: Office, ledger: Ledger, row: Row, reason: str
) -> None:
    came, missing = office.deputies
    for person in office.deputies:
        office.mandate(person)
    office.mandate(office.deputy("已离任"), ended_on=BEFORE)
    not_present = ({"presence": "leave"}, {"standing": "void"}, {"event__held_on": BEFORE})
    ledgers.ATTENDANCE.store(office, [{}, *({"person": missing} | other for other in not_present)])
    (counted,) = ledger.store(office, [row])
    assert reasons(office, "attendance.persons") == reason
    if reason and ledger is not ledgers.ATTENDANCE:
        mark = counted.event.attendances.create(person=came, presence="present")
        marks = type(mark).objects.filter(pk=mark.pk)
        for way, standing, has_roll in (
            ("named", "confirmed", False),
            ("called", "void", False),
            ("called", "confirmed", True),
        ):
            marks.update(way=way, standing=standing)
            assert reasons(office, "attendance.persons") == ("" if has_roll else reason)
        marks.update(standing="void")
    ledgers.ATTENDANCE.store(office, [{"person": missing}])
    assert reasons(office, "attendance.persons") == ""


def test_party_study_needs_parties_categories_and_rolls(office: Office) -> None:
    ledgers.ATTENDANCE.store(office, [{}])
    ledgers.DEPUTIES.store(office, [{"person__party": ""}])
    study, _ = ledgers.TRAINING.store(office, [{"category": "party"}, {"category": "law"}])
    assert (
        reasons(office, "attendance.party_study")
        == "代表名册的“政治面貌”每一行都空着；有1场党建学习没有名单"
    )
    ledgers.DEPUTIES.store(office, [{}])
    study.event.attendances.create(person=deputy(office), presence="present")
    assert reasons(office, "attendance.party_study") == ""
    ledgers.TRAINING.store(office, [{}])
    assert "有1条记录没有填" in reasons(office, "attendance.party_study")


@pytest.mark.parametrize(
    ("report", "is_named"),
    [({}, True), ({"event__held_on": LAST}, False), ({"event__standing": "void"}, False)],
)
def test_a_meeting_for_reports_says_who_reported(
    office: Office, report: Row, *, is_named: bool
) -> None:
    ledgers.ACTIVITIES.store(office, [{"event__title": "代表述职"}, {"event__held_on": LAST}])
    ledgers.DEPUTY_REPORTS.store(office, [report, {"event__held_on": ledgers.FIRST}])
    assert reasons(office, "deputy_reports.reports") == (
        "" if is_named else "另有1次述职会没有记谁述职"
    )


def test_equipped_homes_need_a_standard_and_a_list_of_equipment(office: Office) -> None:
    Equipment.objects.create(home=office.home, item="桌椅", standing="void")
    assert reasons(office, "homes.equipped") == "设施配备还没有登记；还没有设定代表之家应配哪些设施"
    office.demand("桌椅")
    Equipment.objects.create(home=office.home, item="书柜")
    assert reasons(office, "homes.equipped") == ""
    type(office.home).objects.update(state="built")
    assert "验收合格" in reasons(office, "homes.accepted")


def test_a_roster_that_marks_only_party_members_is_complete(office: Office) -> None:
    ledgers.DEPUTIES.store(office, [{"person__party": party} for party in ("cpc", "")])
    assert reasons(office, "deputies.party_members") == ""
    assert "代表小组" in reasons(office, "groups.ungrouped")
    ledgers.GROUPS.store(office, [{"roles": [MEMBER]}])
    assert reasons(office, "groups.ungrouped") == ""


def test_budgets_by_home_need_a_line_that_names_one(office: Office) -> None:
    for place, is_named in ((None, False), (home(office), True)):
        BudgetLine.objects.create(township=office.township, approved_on=MID, amount=1, home=place)
        assert (reasons(office, "funds.budget"), not reasons(office, "funds.budget_homes")) == (
            "",
            is_named,
        )
