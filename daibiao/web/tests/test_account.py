from __future__ import annotations

from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from daibiao.demo.builders import PASSWORD, a_township, an_account
from daibiao.people import lockout
from daibiao.people.models import FailedLogin, Role
from daibiao.web.account.sessions import STAMP, Device

pytestmark = pytest.mark.django_db


@pytest.fixture
def clerk() -> str:
    return an_account(Role.CLERK, a_township(), login="maxiaoyun").username


def knock(client: Client, password: str, **more: str) -> str:
    """Where the door sends who knocks; nothing when it stays shut."""
    words = {"username": "maxiaoyun", "password": password, **more}
    answer = client.post("/login/", words)
    return answer.headers.get("Location", "")


@pytest.mark.usefixtures("clerk")
def test_the_right_password_leads_to_where_one_was_going() -> None:
    assert knock(Client(), PASSWORD, next="/figures/?year=2025") == "/figures/?year=2025"


@pytest.mark.usefixtures("clerk")
@pytest.mark.parametrize("away", ["https://example.com/", "//example.com/", "javascript:alert(1)"])
def test_nobody_is_led_away_to_another_site(away: str) -> None:
    assert knock(Client(), PASSWORD, next=away) == "/"


@pytest.mark.usefixtures("clerk")
@pytest.mark.parametrize("password", ["", "falsch", PASSWORD.upper()])
def test_a_wrong_password_opens_nothing(password: str) -> None:
    client = Client()
    assert knock(client, password) == ""
    assert client.get("/").status_code == 302


@pytest.mark.usefixtures("clerk")
def test_an_unknown_account_is_answered_like_a_wrong_password() -> None:
    pages = [
        Client().post("/login/", {"username": name, "password": "falsch"}).content.decode()
        for name in ("maxiaoyun", "niemand")
    ]
    assert all("账号或密码不对" in page for page in pages)


@pytest.mark.usefixtures("clerk")
def test_the_next_login_shows_the_last_one() -> None:
    first, second = Client(), Client()
    knock(first, PASSWORD)
    assert "上次登录" not in first.get("/").content.decode()
    knock(second, PASSWORD)
    assert "您上次登录" in second.get("/").content.decode()


@pytest.mark.usefixtures("clerk")
def test_who_is_kept_in_is_kept_for_a_week() -> None:
    kept, usual = Client(), Client()
    knock(kept, PASSWORD, keep="on")
    knock(usual, PASSWORD)
    assert kept.session.get_expiry_age() == 7 * 24 * 3600 > usual.session.get_expiry_age()


def test_each_failure_is_kept_for_half_a_year(clerk: str) -> None:
    old = timezone.now() - timedelta(days=185)
    FailedLogin.objects.create(at=old, address="10.0.0.9")
    client = Client(REMOTE_ADDR="10.0.0.7")
    knock(client, "falsch")
    client.post("/login/", {"username": "meinpasswort", "password": "falsch"})
    failures = FailedLogin.objects.order_by("pk").values_list("user__username", "address")
    assert list(failures) == [(clerk, "10.0.0.7"), (None, "10.0.0.7")]


@pytest.mark.parametrize("login", ["a" * 300, "a\0b"])
def test_what_no_account_can_be_called_is_not_asked_for(login: str) -> None:
    answer = Client().post("/login/", {"username": login, "password": "falsch"})
    assert answer.status_code == 422
    assert "请重新输入" in answer.content.decode()


def test_one_line_of_ipv6_is_one_guesser(clerk: str) -> None:
    answers = [
        Client(REMOTE_ADDR=f"2001:db8:1:2::{number}").post(
            "/login/", {"username": clerk, "password": "falsch"}
        )
        for number in range(1, 7)
    ]
    assert [answer.status_code for answer in answers] == [200] * 4 + [429] * 2
    assert knock(Client(REMOTE_ADDR="2001:db8:1:3::1"), PASSWORD) == "/"


def test_an_account_guessed_from_everywhere_is_slowed_but_for_its_holder(
    clerk: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(lockout, "GUESSES", 3)
    assert knock(Client(REMOTE_ADDR="10.0.0.1"), PASSWORD) == "/"
    for number in range(2, 5):
        knock(Client(REMOTE_ADDR=f"10.0.0.{number}"), "falsch")
    with time_machine.travel(timezone.now() + timedelta(seconds=5)):
        assert knock(Client(REMOTE_ADDR="10.0.0.9"), PASSWORD) == ""
        assert knock(Client(REMOTE_ADDR="10.0.0.1"), PASSWORD) == "/"
    with time_machine.travel(timezone.now() + timedelta(minutes=2)):
        assert knock(Client(REMOTE_ADDR="10.0.0.9"), PASSWORD) == "/"


@pytest.mark.parametrize(("device", "stays"), [(Device.PHONE, True), (Device.OWN, False)])
def test_a_telephone_stays_logged_in_when_the_cookie_gets_its_new_name(
    clerk: str, settings: Settings, device: Device, *, stays: bool
) -> None:
    client = Client()
    knock(client, PASSWORD)
    session = client.session
    session[STAMP] = [*session[STAMP][:2], int(device)]
    session.save()
    settings.SESSION_COOKIE_NAME = "__Host-sessionid"
    assert (client.get("/").status_code == 200) is stays
    assert ("__Host-sessionid" in client.cookies) is stays
    assert client.cookies["sessionid"].value == ""
