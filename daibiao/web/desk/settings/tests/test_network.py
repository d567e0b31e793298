"""The saved choice decides who gets in and which address codes carry."""

import socket
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.test import Client
from pytest_django import Settings

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.ops import network
from daibiao.ops.address_change import pending_papers
from daibiao.papers.walls.actions import Choice, print_wall
from daibiao.papers.walls.annual_poster import build_poster
from daibiao.papers.walls.editions import stale_boards
from daibiao.text.documents.pdf import NoChineseFont
from tests.support.builders import OPERATOR, a_deputy, a_home, a_training

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PAGE = "/settings/network/"
OWN_IP = "192.168.1.8"
PUBLIC = "https://jia.example.cn"
TODAY = date(2025, 11, 20)


@pytest.fixture(autouse=True)
def office_pc(
    settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, clerk: Client
) -> None:
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)
    settings.ALLOWED_HOSTS = ["127.0.0.1"]
    monkeypatch.setattr(network, "is_own_ip", lambda ip: ip == OWN_IP)
    clerk.defaults["HTTP_HOST"] = "127.0.0.1:8000"


def choose(clerk: Client, reach: str, **fields: object) -> Any:
    form = {"reach": reach, "port": 8000, "ip": OWN_IP, "address": PUBLIC, **fields}
    return clerk.post(PAGE, form, follow=True)


def test_no_code_for_this_computer_is_printed(clerk: Client, town: Township) -> None:
    home, deputy = a_home(town), a_deputy(town)
    for path in ("/homes/codes/", "/dossier/codes/"):
        assert "没有印二维码" in clerk.post(path, follow=True).text
    for path in ("/homes/", f"/homes/{home.pk}/code/", "/report/poster/"):
        assert "不印二维码" in clerk.get(path).text
    (slip,) = clerk.post("/settings/accounts/codes/", {"person": deputy.pk}).context["slips"]
    assert slip.picture == ""
    site = network.site_address("http://127.0.0.1:8000")
    boards = print_wall(home=home, choice=Choice(2025), on=TODAY, site=site, by=OPERATOR)
    assert "/d/" not in str(boards)
    assert build_poster(town, period_of(town, 2025), site).address == ""
    assert stale_boards(town, TODAY, site) == []


@pytest.mark.parametrize("source", ["page", "environment"])
def test_links_carry_the_set_address(
    clerk: Client, town: Township, settings: Settings, source: str
) -> None:
    roll = f"/registers/trainings/{a_training(town, TODAY).pk}/roll/"
    assert clerk.get(roll).context["code"] == ""
    if source == "page":
        choose(clerk, "public")
    else:
        settings.ADDRESS = PUBLIC
        choose(clerk, "office")
    page = clerk.get(roll)
    assert page.context["address"].startswith(f"{PUBLIC}/q/")
    assert "打不开" not in page.text
    assert clerk.post("/calendar/link/").context["address"].startswith(PUBLIC)


def test_the_office_network_is_opened_and_closed(clerk: Client) -> None:
    phone = Client(HTTP_HOST=f"{OWN_IP}:8000", REMOTE_ADDR="192.168.1.30")
    assert phone.get("/reached/").status_code == 400
    assert "还差一步" in choose(clerk, "office").text
    network.record_listener(network.ALL_INTERFACES, 8000)
    assert "测试二维码" in clerk.get(PAGE).text
    assert "可以打开" in phone.get("/reached/").text
    assert "只在办公室网络里能打开" in clerk.get("/homes/").text
    choose(clerk, "computer")
    assert phone.get("/reached/").status_code == 403


def test_a_public_address_is_served_only_through_its_proxy_by_https(clerk: Client) -> None:
    choose(clerk, "public", proxy="192.168.1.2")

    def visit(peer: str, scheme: str) -> Any:
        headers = {"Host": "jia.example.cn", "X-Forwarded-Proto": scheme}
        headers["X-Forwarded-For"] = "10.0.0.1, 203.0.113.9"
        return Client(REMOTE_ADDR=peer).get("/login/", headers=headers)

    page = visit("192.168.1.2", "https")
    assert page.cookies["csrftoken"]["secure"]
    assert page.wsgi_request.is_secure()
    assert page.wsgi_request.META["REMOTE_ADDR"] == "203.0.113.9"
    assert visit("192.168.1.2", "http").status_code == 403
    assert visit("192.168.1.30", "https").status_code == 403
    assert clerk.get(PAGE).status_code == 200


def test_a_lost_ip_stops_the_codes(clerk: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    choose(clerk, "office")
    network.record_listener(network.ALL_INTERFACES, 8000)
    monkeypatch.setattr(network, "is_own_ip", lambda _: False)
    assert network.site_address() == ""
    assert "手机打不开" in clerk.get("/").text


def test_a_new_address_lists_the_papers_to_reprint(clerk: Client, town: Township) -> None:
    home = a_home(town)
    choose(clerk, "office")
    print_wall(home=home, choice=Choice(2025), on=TODAY, site=network.site_address(), by=OPERATOR)
    choose(clerk, "computer")
    assert "要重印" not in choose(clerk, "office").text
    assert choose(clerk, "public").context["boards"] == [home]
    assert pending_papers() == ["doors", "poster"]
    print_wall(home=home, choice=Choice(2025), on=TODAY, site=PUBLIC, by=OPERATOR)
    for paper in pending_papers():
        clerk.post(PAGE, {"replaced": paper})
    assert "要重印" not in clerk.get(PAGE).text


def test_invalid_network_settings_are_not_saved(clerk: Client) -> None:
    for ip in ("", "127.0.0.1", "192.168.1.9", "[办公室"):
        assert choose(clerk, "office", ip=ip).status_code == 422
    for address in ("", "http://jia.example.cn", "https://10.0.0.8", f"{PUBLIC}/jia"):
        assert choose(clerk, "public", address=address).status_code == 422
    with socket.create_server(("127.0.0.1", 0)) as other:
        assert "别的程序在用" in choose(clerk, "computer", port=other.getsockname()[1]).text
    assert network.load_setting().reach == ""


def test_a_missing_font_is_explained(
    clerk: Client, town: Township, monkeypatch: pytest.MonkeyPatch
) -> None:
    def without_font(*_: object) -> bytes:
        raise NoChineseFont

    a_home(town)
    choose(clerk, "public")
    monkeypatch.setattr("daibiao.web.desk.homes.boards.build_home_labels", without_font)
    assert "中文字体" in clerk.post("/homes/codes/", follow=True).text
