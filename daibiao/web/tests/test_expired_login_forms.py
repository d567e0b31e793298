"""A form that arrives after its session ended is given back to whoever typed it."""

from __future__ import annotations

import re
from typing import Any

import pytest
from django.contrib.messages import get_messages
from django.contrib.sessions.models import Session
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.test import Client
from django.urls import include, path
from pytest_django import Settings

from daibiao.demo.builders import PASSWORD, a_township, an_account
from daibiao.people.models import Role, User
from daibiao.web import saved_input
from daibiao.web.desk.access import get_desk
from daibiao.web.saved_input import pop_saved_input

pytestmark = pytest.mark.django_db
SAVED: list[dict[str, list[str]]] = []


def form(request: HttpRequest) -> HttpResponse:
    get_desk(request)
    if request.method == "POST":
        SAVED.append({name: request.POST.getlist(name) for name in request.POST})
    before = pop_saved_input(request)
    return JsonResponse({"before": None if before is None else dict(before.lists())})


def page(request: HttpRequest) -> HttpResponse:
    get_desk(request)
    before = pop_saved_input(request, "/form/7/void/")
    return JsonResponse({"before": None if before is None else dict(before.lists())})


urlpatterns = [
    path("form/", form),
    path("form/7/", page),
    path("form/7/void/", form),
    path("", include("daibiao.urls")),
]
handler403 = "daibiao.web.errors.permission_denied"
TYPED = {"content": "第一行\n第二行 & “路灯”", "villages": ["柳湾村", "上堡村"], "postcode": "7432"}


@pytest.fixture(autouse=True)
def forms(settings: Settings) -> None:
    settings.ROOT_URLCONF = __name__
    SAVED.clear()


@pytest.fixture
def clerk() -> User:
    return an_account(Role.CLERK, a_township(), login="maxiaoyun")


def inside(login: str = "maxiaoyun", client: Client | None = None) -> Client:
    client = client or Client()
    answer = client.post("/login/", {"username": login, "password": PASSWORD})
    assert answer.status_code == 302
    return client


def hidden(answer: Any) -> str:
    match = re.search(r'name="kept" value="([^"]+)"', answer.content.decode())
    assert match
    return match[1]


def expired(client: Client, words: dict[str, Any], address: str = "/form/", **more: Any) -> Any:
    """The answer to a form that is sent after its session was ended on the server."""
    Session.objects.all().delete()
    return client.post(address, words, **more)


def again(client: Client, answer: Any, login: str = "maxiaoyun", **more: str) -> Any:
    words = {"username": login, "password": PASSWORD, "kept": hidden(answer), **more}
    return client.post("/login/", words)


@pytest.mark.usefixtures("clerk")
def test_nothing_typed_is_lost() -> None:
    client = inside()
    answer = expired(client, TYPED)
    assert answer.status_code == 403
    assert "刚才填的还没有保存" in answer.content.decode()
    assert again(client, answer)["Location"] == "/form/"
    assert client.get("/form/").json() == {
        "before": {
            "content": [TYPED["content"]],
            "villages": TYPED["villages"],
            "postcode": ["7432"],
        }
    }
    assert SAVED == []


@pytest.mark.usefixtures("clerk")
def test_it_is_told_once() -> None:
    client = inside()
    again(client, expired(client, TYPED))
    client.get("/form/")
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.usefixtures("clerk")
def test_a_wrong_password_in_between_loses_nothing() -> None:
    client = inside()
    answer = expired(client, TYPED)
    words = {"username": "maxiaoyun", "password": "falsch", "kept": hidden(answer)}
    answer = client.post("/login/", words)
    assert again(client, answer)["Location"] == "/form/"


@pytest.mark.usefixtures("clerk")
def test_it_comes_back_on_the_page_where_the_form_stood() -> None:
    client = inside()
    stood = "http://testserver/form/7/?all=1"
    answer = expired(client, {"reason": "重复"}, "/form/7/void/", headers={"Referer": stood})
    assert again(client, answer)["Location"] == "/form/7/?all=1"
    assert client.get("/form/7/?all=1").json() == {"before": {"reason": ["重复"]}}


@pytest.mark.usefixtures("clerk")
def test_a_page_of_another_site_is_not_gone_to() -> None:
    client = inside()
    answer = expired(client, TYPED, headers={"Referer": "https://example.com/form/"})
    assert again(client, answer)["Location"] == "/form/"


def test_somebody_else_does_not_see_it(clerk: User) -> None:
    an_account(Role.PRESIDIUM, clerk.identities.get().township, login="zhuxi")
    client = inside()
    answer = again(client, expired(client, TYPED), login="zhuxi")
    assert answer["Location"] == "/"
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.usefixtures("clerk")
def test_a_browser_that_nobody_used_carries_nothing_over() -> None:
    client = Client()
    answer = client.post("/form/", TYPED)
    assert again(client, answer)["Location"] == "/"
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.usefixtures("clerk")
@pytest.mark.parametrize("bad", ["nix", "a:b:c", "." * 40])
def test_what_was_not_signed_here_is_not_believed(bad: str) -> None:
    client = inside()
    words = {"username": "maxiaoyun", "password": PASSWORD, "kept": bad, "next": "/form/"}
    assert client.post("/login/", words)["Location"] == "/form/"
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.usefixtures("clerk")
def test_passwords_are_not_carried_and_files_are_to_be_chosen_again() -> None:
    client = inside()
    paper = SimpleUploadedFile("通知.docx", b"x")
    answer = expired(client, {"name": "王", "new_password": "geheim", "paper": paper})
    again(client, answer)
    notices = [str(message) for message in get_messages(client.get("/form/").wsgi_request)]
    assert any("通知.docx" in words for words in notices)
    client = inside()
    again(client, expired(client, {"name": "王", "new_password": "geheim"}))
    assert client.get("/form/").json() == {"before": {"name": ["王"]}}


@pytest.mark.usefixtures("clerk")
def test_what_is_too_long_is_said_to_be_too_long(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(saved_input, "MAX_SIGNED_LENGTH", 10)
    answer = expired(inside(), TYPED)
    assert "太长" in answer.content.decode()
    assert 'name="kept"' not in answer.content.decode()


@pytest.mark.usefixtures("clerk")
@pytest.mark.parametrize("header", [{"HX-Request": "true"}, {"Sec-Fetch-Mode": "cors"}])
def test_a_part_of_a_page_is_answered_in_words(header: dict[str, str]) -> None:
    answer = expired(inside(), TYPED, headers=header)
    assert answer.status_code == 401
    assert "您填的还在这一页上" in answer.content.decode()


def stale(client: Client, **origin: str) -> Any:
    """A form opened before the last login, sent with the token of that time."""
    return client.post("/form/", TYPED, headers={"Origin": "http://testserver", **origin})


@pytest.mark.usefixtures("clerk")
def test_a_form_from_before_the_last_login_is_given_back() -> None:
    client = inside(client=Client(enforce_csrf_checks=False))
    client.handler.enforce_csrf_checks = True
    answer = stale(client)
    assert answer.status_code == 403
    client.handler.enforce_csrf_checks = False
    assert client.post("/typed/", {"kept": hidden(answer)})["Location"] == "/form/"
    assert client.get("/form/").json()["before"]["content"] == [TYPED["content"]]
    assert SAVED == []


@pytest.mark.usefixtures("clerk")
def test_a_form_that_another_site_sent_is_not_given_back() -> None:
    client = inside()
    client.handler.enforce_csrf_checks = True
    assert "kept" not in stale(client, Origin="https://example.com").content.decode()


def test_a_form_of_whoever_used_the_browser_before_is_not_given_to_the_next(clerk: User) -> None:
    an_account(Role.PRESIDIUM, clerk.identities.get().township, login="zhuxi")
    client = inside("zhuxi", inside())
    client.handler.enforce_csrf_checks = True
    answer = stale(client)
    client.handler.enforce_csrf_checks = False
    assert client.post("/typed/", {"kept": hidden(answer)})["Location"] == "/"


@pytest.mark.usefixtures("clerk")
def test_the_page_that_carries_it_is_kept_in_no_store() -> None:
    assert "no-store" in expired(inside(), TYPED)["Cache-Control"]


FORMS = (
    ("/settings/town/", "name"),
    ("/settings/villages/new/", "name"),
    ("/settings/units/new/", "name"),
    ("/settings/standards/new/", "name"),
    ("/settings/parameters/opinion.told_back_days/", "source"),
    ("/settings/holidays/2026-10-01/", "source"),
    ("/settings/holidays/notice/", "text"),
    ("/settings/tokens/", "name"),
    ("/settings/accounts/new/", "login"),
    ("/report/new/", "name"),
    ("/registers/opinions/new/", "content"),
)


@pytest.mark.parametrize(("address", "name"), FORMS)
@pytest.mark.usefixtures("clerk")
def test_every_form_of_the_desk_takes_back_what_was_typed(address: str, name: str) -> None:
    client = inside()
    again(client, expired(client, {name: "刚才写的"}, address))
    assert "刚才写的" in client.get(address).content.decode()
