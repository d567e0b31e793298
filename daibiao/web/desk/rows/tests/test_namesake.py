"""A seat that joined a namesake is separated, and each person has their own details."""

from datetime import date

import pytest
from django.test import Client

from daibiao.core.people.models import Group, Mandate, Person, Role
from daibiao.core.people.models.mandates import Level
from daibiao.core.registers.actions import ERASE, save
from daibiao.core.registers.row_creation import record
from daibiao.office.entries.namesakes import find_first_seat, list_changed_details, separate_seat
from tests.support.builders import OPERATOR, a_deputy, a_township, an_account, an_end
from tests.support.corrections.examples import Clerk
from tests.support.forms import open_form

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
FIRST = {"person__name": "高永强", "level": "county", "person__post": "教师", "group": "一组"}
SECOND = {"person__name": "高永强", "level": "township"}
DETAILS = ("name", "post", "sex", "phone")


@pytest.fixture
def clerk() -> Clerk:
    town = a_township()
    for name in ("一组", "二组"):
        record(row=Group(township=town, name=name), by=OPERATOR)
    clerk = Clerk(town, date(2025, 11, 20))
    clerk.enter("deputies", FIRST | {"person__phone": "13800000001"})
    return clerk


def details_by_level() -> dict[str, tuple[str, ...]]:
    return {
        seat.level: (
            *(getattr(seat.person, name) for name in DETAILS),
            *(role.group.name for role in seat.person.group_roles.all()),
        )
        for seat in Mandate.objects.all()
    }


@pytest.mark.parametrize(
    ("ticked", "county", "township"),
    [
        (
            ["post", "sex", "group"],
            ("教师", "", "13800000001", "一组"),
            ("农民", "male", "", "二组"),
        ),
        (["post"], ("教师", "male", "13800000001", "二组"), ("农民", "", "")),
        (["phone"], ("农民", "male", "13800000001", "二组"), ("", "", "")),  # it was not changed
    ],
)
def test_each_gets_their_own_details(
    clerk: Clerk, ticked: list[str], county: tuple[str, ...], township: tuple[str, ...]
) -> None:
    key = clerk.enter("deputies", SECOND | {"person__post": "农民"})
    clerk.edit("deputies", {"person__sex": "male", "group": "二组"}, key)
    seat = Mandate.objects.get(pk=key)
    assert [*list_changed_details(seat)] == ["sex", "post", "group"]
    separate_seat(seat=seat, name="高永祥", details=ticked, by=OPERATOR)
    assert details_by_level() == {"county": ("高永强", *county), "township": ("高永祥", *township)}


def test_a_group_that_was_only_added_goes_with_the_seat(clerk: Clerk) -> None:
    seat = Mandate.objects.get(pk=clerk.enter("deputies", SECOND | {"group": "一组、二组"}))
    separate_seat(seat=seat, name="高永祥", details=list_changed_details(seat), by=OPERATOR)
    assert [row[4:] for row in details_by_level().values()] == [("一组",), ("二组",)]


def test_an_erased_telephone_does_not_return(clerk: Clerk) -> None:
    seat = Mandate.objects.get(pk=clerk.enter("deputies", SECOND))
    seat.person.phone = ""
    save(row=seat.person, township=clerk.town.pk, by=OPERATOR, verb=ERASE)
    clerk.edit("deputies", {"person__phone": "13800000002"}, seat.pk)
    separate_seat(seat=seat, name="高永强", details=["phone"], by=OPERATOR)
    assert [*Person.objects.values_list("phone", flat=True)] == ["", "13800000002"]


def test_only_a_later_seat_of_another_level_can_leave(clerk: Clerk) -> None:
    first, second = Mandate.objects.get(), Mandate.objects.get(pk=clerk.enter("deputies", SECOND))
    alone = a_deputy(clerk.town, "李明", Level.TOWNSHIP).mandates.get()
    assert [find_first_seat(seat) for seat in (first, second, alone)] == [None, first, None]
    an_end(second, date(2025, 11, 20))
    assert find_first_seat(second) is None


@pytest.mark.slow
def test_the_page_separates_once_and_the_history_takes_it_back(
    clerk: Clerk, client: Client
) -> None:
    key = clerk.enter("deputies", SECOND | {"person__post": "农民"})
    client.force_login(an_account(Role.CLERK, clerk.town))
    page = f"/registers/deputies/{key}/"
    assert f"{page}namesake/" in client.get(page).text
    assert "13800000001" not in client.get(f"{page}namesake/").text
    for _ in range(2):
        client.post(f"{page}namesake/", {"name": "高永强", "details": ["post"]})
    assert [*Person.objects.values_list("post", flat=True)] == ["教师", "农民"]
    assert f"{page}namesake/" not in client.get(page).text
    open_form(client, f"{page}last/", "act").send(client)
    assert Person.objects.get().mandates.count() == 2
