"""The login page offers one press for each role, on demo data only."""

from __future__ import annotations

from secrets import token_hex

import pytest
from django.test import Client

from daibiao.demo import vocabulary
from daibiao.demo.accounts import PASSWORD
from daibiao.people.models import Role, User
from daibiao.places.actions import create_wall_code
from tests.support.builders import OPERATOR, a_county, a_home, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def an_office(county: str, password: str) -> User:
    town = a_township(county=a_county(county))
    create_wall_code(home=a_home(town), token=token_hex(8), by=OPERATOR)
    clerk = an_account(Role.CLERK, town, "maxiaoyun")
    clerk.set_password(password)
    clerk.save()
    return clerk


def test_a_press_logs_in_and_leads_to_the_thing_to_try(client: Client) -> None:
    an_office(vocabulary.COUNTY, PASSWORD)
    assert "我是人大干事" in client.get("/login/").content.decode()
    assert client.post("/login/?next=/paste/", {"demo": "maxiaoyun"})["Location"] == "/paste/"
    assert client.get("/paste/").status_code == 200


@pytest.mark.parametrize("county", ["真实县", vocabulary.COUNTY])
def test_an_account_with_its_own_password_gets_no_press(client: Client, county: str) -> None:
    an_office(county, "Its-own-2026")
    assert "我是" not in client.get("/login/").content.decode()
    client.post("/login/", {"demo": "maxiaoyun"})
    assert "_auth_user_id" not in client.session
