"""Every field for a unit takes a typed name, offers near ones, and has a new one confirmed."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import Any

import pytest
from django.urls import reverse

from daibiao.core.people.models import HandlingUnit
from daibiao.core.registers.row_creation import record
from daibiao.office.entries.form_parser import parse_form
from daibiao.office.entries.lookups import TownLookups
from daibiao.records.supervision.models import SpecialReport
from tests.support.builders import OPERATOR, a_session, some_opinions
from tests.support.five_roles import Roles, post, read, submit
from tests.support.forms import open_form

pytestmark = pytest.mark.django_db
SESSION_DAY = date(2025, 3, 5)


@dataclass(frozen=True)
class Page:
    """A form with the unit's `field`, and the `values` of its other fields."""

    address: str
    field: str
    values: dict[str, Any]


def opinion_form(roles: Roles) -> Page:
    [opinion] = some_opinions(roles.town, 1)
    return Page(reverse("row-edit", args=["opinions", opinion.pk]), "unit", {})


def opinion_hand_over(roles: Roles) -> Page:
    [opinion] = some_opinions(roles.town, 1)
    address = reverse("row-step", args=["opinions", opinion.pk, "to-unit"])
    return Page(address, "unit", {"handed_over_on": "2025-03-06"})


def opinion_reassignment(roles: Roles) -> Page:
    first = opinion_hand_over(roles)
    other = HandlingUnit.objects.create(township=roles.town, name="财政所")
    submit(roles.chair, first.address, unit=other.name, **first.values)
    return Page(first.address.replace("to-unit", "reassign"), "unit", {"on": "2025-03-07"})


def suggestion_hand_over(roles: Roles) -> Page:
    address = reverse("row-step", args=["suggestions", roles.suggestion().pk, "hand-over"])
    return Page(address, "lead", {"on": "今天", "term": "usual"})


def session_hand_over(roles: Roles) -> Page:
    session = a_session(roles.town, SESSION_DAY)
    paper = roles.suggestion(received_on=SESSION_DAY)
    return Page(
        reverse("meeting-suggestions", args=[session.event_id]), f"unit-{paper.pk}", {"on": "今天"}
    )


def follow_up_hand_over(roles: Roles) -> Page:
    report = SpecialReport(township=roles.town, topic="饮水安全", heard_on=SESSION_DAY)
    address = reverse("follow-ups", args=["special-reports", record(row=report, by=OPERATOR).pk])
    return Page(address, "unit", {"texts": "公布水质"})


@pytest.fixture
def roles() -> Roles:
    return Roles()


@pytest.fixture(
    params=[
        opinion_form,
        opinion_hand_over,
        opinion_reassignment,
        suggestion_hand_over,
        session_hand_over,
        follow_up_hand_over,
    ]
)
def page(request: pytest.FixtureRequest, roles: Roles) -> Page:
    build: Callable[[Roles], Page] = request.param
    return build(roles)


@pytest.mark.slow
def test_a_new_unit_is_confirmed_in_place(roles: Roles, page: Page) -> None:
    assert re.search(rf'<input[^>]*name="{page.field}"[^>]*list=', read(roles.chair, page.address))
    values = page.values | {page.field: "镇水管站"}
    asked = post(roles.chair, page.address, **values)
    assert (asked.status_code, "名单里没有“镇水管站”" in asked.text) == (422, True)
    assert not HandlingUnit.objects.filter(name="镇水管站").exists()

    marks = re.findall(r'type="checkbox" name="confirmed" value="([^"]+)"', asked.text)
    submit(roles.chair, page.address, confirmed=marks, **values)
    assert HandlingUnit.objects.filter(name="镇水管站").count() == 1


@pytest.mark.slow
def test_a_near_name_is_taken_with_one_press(roles: Roles, page: Page) -> None:
    values = page.values | {page.field: "建设办"}
    asked = post(roles.chair, page.address, **values)
    [use] = re.findall(r'name="use" value="([^"]+)">改成 村镇建设办', asked.text)

    taken = post(roles.chair, page.address, use=use, **values)
    assert (taken.status_code, "村镇建设办" in taken.text) == (200, True)
    assert "名单里没有" not in taken.text
    assert not HandlingUnit.objects.filter(name="建设办").exists()


def test_a_near_name_leaves_the_other_assisting_units(roles: Roles) -> None:
    page = suggestion_hand_over(roles)
    HandlingUnit.objects.create(township=roles.town, name="财政所")
    asked = post(
        roles.chair, page.address, lead="水管站", assisting="财政所，建设办", **page.values
    )
    assert 'value="assisting=财政所、村镇建设办"' in asked.text


def test_a_session_of_long_ago_offers_no_day(roles: Roles) -> None:
    assert open_form(roles.chair, session_hand_over(roles).address, "on").value("on") == ""


@pytest.mark.parametrize(("name", "questions"), [("镇水管站", 0), ("建设办", 1)])
def test_lookups_that_trust_a_new_name_still_ask_about_a_near_one(
    roles: Roles, name: str, questions: int
) -> None:
    known = TownLookups(roles.town, 2025, confirms_every_new_unit=False)  # as the API has them
    assert len(parse_form("opinions", {"unit": name}, known, SESSION_DAY).questions) == questions
