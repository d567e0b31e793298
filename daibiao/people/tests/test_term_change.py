from __future__ import annotations

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from daibiao.people.actions import begin_term
from daibiao.people.kinds.groups import GroupPart
from daibiao.people.kinds.mandates import EndReason, Level
from daibiao.people.models import Group, GroupRole, Mandate, Person, Term
from daibiao.people.queries import mandates_in_office
from daibiao.people.term_change import NextTerm, change_term
from daibiao.places.models import Township
from daibiao.registers.author import Author, NotAllowed
from daibiao.registers.row_creation import record
from tests.support.builders import OPERATOR, a_deputy, a_township

pytestmark = pytest.mark.django_db
FIRST_SESSION = date(2026, 12, 10)


@pytest.fixture
def town() -> Township:
    town = a_township()
    began = date(2021, 12, 8)
    begin_term(term=Term(township=town, number=18, began_on=began), by=OPERATOR)
    return town


def turn(town: Township, *again: Person, number: int = 19, on: date = FIRST_SESSION) -> Term:
    keys = Mandate.objects.filter(person__in=again, ended_on__isnull=True, level=Level.TOWNSHIP)
    wanted = NextTerm(
        township=town,
        number=number,
        began_on=on,
        again=frozenset(keys.values_list("pk", flat=True)),
    )
    return change_term(wanted=wanted, by=OPERATOR).term


def names(day: date) -> list[str]:
    return sorted(str(mandate.person) for mandate in mandates_in_office(day))


def test_term_change_continues_reelected_deputies_and_ends_the_rest(town: Township) -> None:
    wang, li = a_deputy(town, "王建国"), a_deputy(town, "李玉梅")
    term = turn(town, wang)

    assert names(date(2026, 12, 9)) == ["李玉梅", "王建国"]
    assert names(FIRST_SESSION) == ["王建国"]
    assert Mandate.objects.get(person=wang, ended_on__isnull=True).term == term
    assert li.mandates.get().end_reason == EndReason.TERM
    assert Term.objects.get(number=18).ended_on == FIRST_SESSION


def test_a_deputy_of_another_level_stays(town: Township) -> None:
    a_deputy(town, "王建国", Level.COUNTY)
    turn(town)
    assert names(FIRST_SESSION) == ["王建国"]


def test_term_change_ends_group_roles_unless_another_mandate_remains(town: Township) -> None:
    wang, li = a_deputy(town, "王建国"), a_deputy(town, "李玉梅")
    county = Mandate(person=li, level=Level.COUNTY, started_on=date(2021, 12, 8))
    county.save()
    roles = [GroupRole(person=person, part=GroupPart.MEMBER) for person in (wang, li)]
    group = Group(township=town, name="第一代表小组")
    for role in roles:
        role.group = group
    record(row=group, roles=roles, by=OPERATOR)

    turn(town)

    left = {str(role.person): (role.left, role.until) for role in group.roles.all()}
    assert left == {"王建国": (True, FIRST_SESSION), "李玉梅": (False, None)}


def test_a_new_roll_that_was_imported_before_is_not_doubled(town: Township) -> None:
    wang = a_deputy(town, "王建国")
    Mandate.objects.create(person=wang, level=Level.TOWNSHIP, started_on=FIRST_SESSION)
    turn(town, wang)
    assert wang.mandates.filter(started_on=FIRST_SESSION).count() == 1
    assert names(FIRST_SESSION) == ["王建国"]


def test_the_second_click_changes_nothing(town: Township) -> None:
    wang = a_deputy(town, "王建国")
    turn(town, wang)
    with pytest.raises(ValidationError, match="第19届已经登记，新的一届应当是第20届"):
        turn(town, wang)
    assert wang.mandates.count() == 2


def test_a_term_does_not_begin_before_the_last_one(town: Township) -> None:
    with pytest.raises(ValidationError, match="要晚于第18届的首次会议"):
        turn(town, on=date(2021, 12, 8))
    assert Term.objects.get().ended_on is None


def test_a_first_term_needs_no_old_one() -> None:
    town = a_township()
    assert turn(town, number=1).began_on == FIRST_SESSION


def test_outsider_cannot_change_the_term(town: Township) -> None:
    a_deputy(town)
    wanted = NextTerm(township=town, number=19, began_on=FIRST_SESSION)
    with pytest.raises(NotAllowed):
        change_term(wanted=wanted, by=Author(user=7, townships=frozenset({town.pk + 1})))
    assert Term.objects.count() == 1
