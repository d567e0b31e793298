"""A form that arrives after its session ended is given back to whoever typed it."""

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

from daibiao.core.people.models import Role, User
from daibiao.web import saved_input
from daibiao.web.desk.access import get_desk
from daibiao.web.saved_input import pop_saved_input
from tests.support.builders import PASSWORD, a_township, an_account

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


def logged_in_client(login: str = "maxiaoyun", client: Client | None = None) -> Client:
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


def log_in_again(client: Client, answer: Any, login: str = "maxiaoyun", **more: str) -> Any:
    words = {"username": login, "password": PASSWORD, "kept": hidden(answer), **more}
    return client.post("/login/", words)


@pytest.mark.usefixtures("clerk")
def test_form_input_is_restored_after_logging_in_again() -> None:
    client = logged_in_client()
    answer = expired(client, TYPED)
    assert answer.status_code == 403
    assert "刚才填的还没有保存" in answer.content.decode()
    assert log_in_again(client, answer)["Location"] == "/form/"
    assert client.get("/form/").json() == {
        "before": {
            "content": [TYPED["content"]],
            "villages": TYPED["villages"],
            "postcode": ["7432"],
        }
    }
    assert SAVED == []


@pytest.mark.usefixtures("clerk")
def test_saved_input_is_restored_only_once() -> None:
    client = logged_in_client()
    log_in_again(client, expired(client, TYPED))
    client.get("/form/")
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.usefixtures("clerk")
def test_a_wrong_password_in_between_loses_nothing() -> None:
    client = logged_in_client()
    answer = expired(client, TYPED)
    words = {"username": "maxiaoyun", "password": "falsch", "kept": hidden(answer)}
    answer = client.post("/login/", words)
    assert log_in_again(client, answer)["Location"] == "/form/"


@pytest.mark.usefixtures("clerk")
def test_saved_input_returns_to_the_forms_page() -> None:
    client = logged_in_client()
    stood = "http://testserver/form/7/?all=1"
    answer = expired(client, {"reason": "重复"}, "/form/7/void/", headers={"Referer": stood})
    assert log_in_again(client, answer)["Location"] == "/form/7/?all=1"
    assert client.get("/form/7/?all=1").json() == {"before": {"reason": ["重复"]}}


@pytest.mark.usefixtures("clerk")
def test_external_next_url_is_ignored() -> None:
    client = logged_in_client()
    answer = expired(client, TYPED, headers={"Referer": "https://example.com/form/"})
    assert log_in_again(client, answer)["Location"] == "/form/"


def test_saved_input_is_not_shown_to_another_user(clerk: User) -> None:
    an_account(Role.PRESIDIUM, clerk.identities.get().township, login="zhuxi")
    client = logged_in_client()
    answer = log_in_again(client, expired(client, TYPED), login="zhuxi")
    assert answer["Location"] == "/"
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.usefixtures("clerk")
def test_unused_browser_carries_no_saved_input() -> None:
    client = Client()
    answer = client.post("/form/", TYPED)
    assert log_in_again(client, answer)["Location"] == "/"
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.slow
@pytest.mark.usefixtures("clerk")
@pytest.mark.parametrize("bad", ["nix", "a:b:c", "." * 40])
def test_unsigned_saved_input_is_ignored(bad: str) -> None:
    client = logged_in_client()
    words = {"username": "maxiaoyun", "password": PASSWORD, "kept": bad, "next": "/form/"}
    assert client.post("/login/", words)["Location"] == "/form/"
    assert client.get("/form/").json() == {"before": None}


@pytest.mark.usefixtures("clerk")
def test_passwords_are_not_carried_and_files_are_to_be_chosen_again() -> None:
    client = logged_in_client()
    paper = SimpleUploadedFile("通知.docx", b"x")
    answer = expired(client, {"name": "王", "new_password": "geheim", "paper": paper})
    assert ("文件要重新选" in answer.text, "内容都在" in answer.text) == (True, False)
    log_in_again(client, answer)
    notices = [str(message) for message in get_messages(client.get("/form/").wsgi_request)]
    assert any("通知.docx" in words for words in notices)
    client = logged_in_client()
    log_in_again(client, expired(client, {"name": "王", "new_password": "geheim"}))
    assert client.get("/form/").json() == {"before": {"name": ["王"]}}


@pytest.mark.usefixtures("clerk")
def test_oversized_input_is_reported_and_not_saved(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(saved_input, "MAX_SIGNED_LENGTH", 10)
    answer = expired(logged_in_client(), TYPED)
    assert "太长" in answer.content.decode()
    assert 'name="kept"' not in answer.content.decode()


@pytest.mark.usefixtures("clerk")
@pytest.mark.parametrize("header", [{"HX-Request": "true"}, {"Sec-Fetch-Mode": "cors"}])
def test_expired_partial_request_gets_401_with_a_message(header: dict[str, str]) -> None:
    answer = expired(logged_in_client(), TYPED, headers=header)
    assert answer.status_code == 401
    assert "您填的还在这一页上" in answer.content.decode()


def stale(client: Client, **origin: str) -> Any:
    """A form opened before the last login, sent with the token of that time."""
    return client.post("/form/", TYPED, headers={"Origin": "http://testserver", **origin})


@pytest.mark.usefixtures("clerk")
def test_a_form_from_before_the_last_login_is_given_back() -> None:
    client = logged_in_client(client=Client(enforce_csrf_checks=False))
    client.handler.enforce_csrf_checks = True
    answer = stale(client)
    assert answer.status_code == 403
    client.handler.enforce_csrf_checks = False
    assert client.post("/typed/", {"kept": hidden(answer)})["Location"] == "/form/"
    assert client.get("/form/").json()["before"]["content"] == [TYPED["content"]]
    assert SAVED == []


@pytest.mark.usefixtures("clerk")
def test_a_form_that_another_site_sent_is_not_given_back() -> None:
    client = logged_in_client()
    client.handler.enforce_csrf_checks = True
    assert "kept" not in stale(client, Origin="https://example.com").content.decode()


def test_previous_users_form_is_not_restored_for_the_next(clerk: User) -> None:
    an_account(Role.PRESIDIUM, clerk.identities.get().township, login="zhuxi")
    client = logged_in_client("zhuxi", logged_in_client())
    client.handler.enforce_csrf_checks = True
    answer = stale(client)
    client.handler.enforce_csrf_checks = False
    assert client.post("/typed/", {"kept": hidden(answer)})["Location"] == "/"


@pytest.mark.usefixtures("clerk")
def test_page_with_saved_input_is_not_cached() -> None:
    assert "no-store" in expired(logged_in_client(), TYPED)["Cache-Control"]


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


@pytest.mark.slow
@pytest.mark.parametrize(("address", "name"), FORMS)
@pytest.mark.usefixtures("clerk")
def test_every_desk_form_restores_saved_input(address: str, name: str) -> None:
    client = logged_in_client()
    log_in_again(client, expired(client, {name: "刚才写的"}, address))
    assert "刚才写的" in client.get(address).content.decode()
