"""Which service is used, and the life of a request to it."""

from dataclasses import replace
from datetime import timedelta
from threading import Event

import pytest
import time_machine
from django.db import connection
from django.utils import timezone
from pytest_django import Settings

from daibiao.configuration import PolishService
from daibiao.core.audit.models import Entry
from daibiao.core.model_service import tasks
from daibiao.core.model_service.actions import ask_now, cancel_request, own_request, start_request
from daibiao.core.model_service.failures import Failure, ModelFailed
from daibiao.core.model_service.models import ModelRequest, ModelService, State
from daibiao.core.model_service.queries import configured_service
from daibiao.core.people.models import Identity, Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.ops.id_key import key_state
from daibiao.ops.nightly.duties import delete_expired_data
from daibiao.ops.text_erasure import Subject, erase_mentions
from tests.support.builders import OPERATOR, a_township, an_account
from tests.support.chat_server import KEY, ChatServer, Reply

pytestmark = pytest.mark.django_db


@pytest.fixture
def town() -> Township:
    return a_township()


@pytest.fixture
def clerk(town: Township) -> Author:
    return author_of(an_account(Role.CLERK, town))


def a_waiting_request(town: Township, text: str = "") -> ModelRequest:
    sender = Identity.objects.filter(township=town).values_list("user", flat=True).first()
    return ModelRequest.objects.create(
        township=town, user=sender, purpose="起草", prompt="请写", text=text
    )


def test_nothing_is_sent_or_stored_without_a_service(town: Township, clerk: Author) -> None:
    assert configured_service(town) is None
    with pytest.raises(ModelFailed, match="没有开通"):
        start_request(clerk, town, "起草", "请写")
    assert not ModelRequest.objects.exists()


def test_the_environments_service_is_used_unless_the_pages_is_on(
    town: Township, chat_server: ChatServer, settings: Settings
) -> None:
    named = PolishService(chat_server.url, "from-environment", "sk-env")
    settings.CONFIGURATION = replace(settings.CONFIGURATION, polish=named)
    assert configured_service(town).model == "test-model"
    ModelService.objects.update(is_on=False)
    chat_server.queue("收到")
    assert ask_now(OPERATOR, town, "起草", "请写") == "收到"
    (sent,) = chat_server.requests
    assert (sent.body["model"], sent.authorization) == ("from-environment", "Bearer sk-env")


@pytest.mark.usefixtures("chat_server")
def test_the_key_is_sealed_and_is_no_identity_number() -> None:
    with connection.cursor() as cursor:
        cursor.execute("SELECT secret FROM model_service_modelservice")
        assert KEY not in cursor.fetchone()[0]
    assert KEY not in str([*Entry.objects.values_list("change")])
    assert (ModelService.objects.get().secret, key_state().numbers) == (KEY, 0)


def test_each_sending_is_logged_without_its_text(
    town: Township, clerk: Author, chat_server: ChatServer
) -> None:
    chat_server.queue("第一稿", "第二稿")
    request = start_request(clerk, town, "起草", "请写报告")
    assert (request.state, request.text, request.model_name) == ("done", "第一稿", "test-model")
    assert ask_now(clerk, town, "起草", "请写报告") == "第二稿"
    host = f"127.0.0.1:{chat_server.server_port}"
    logged = {"purpose": "起草", "characters": 4, "model": "test-model", "host": host}
    entries = Entry.objects.filter(verb="export", township=town.pk, actor=clerk.user)
    assert [entry.change for entry in entries] == [logged, logged]


def test_a_failure_is_the_requests_error(
    town: Township, clerk: Author, chat_server: ChatServer
) -> None:
    chat_server.queue(Reply("写到一半", finish_reason="length"))
    request = start_request(clerk, town, "起草", "请写")
    assert (request.state, request.error) == (State.FAILED, Failure.CUT_OFF.value)


def test_only_a_writer_sends_and_only_the_sender_sees_or_cancels(
    town: Township, clerk: Author, chat_server: ChatServer
) -> None:
    for place in (town, None):
        with pytest.raises(NotAllowed):
            start_request(Author(user=8), place, "起草", "请写")
    request, colleague = a_waiting_request(town), replace(clerk, user=8)
    with pytest.raises(NotAllowed):
        cancel_request(colleague, request)
    assert (own_request(colleague, request.pk), chat_server.requests) == (None, [])


def test_a_request_cancelled_in_the_queue_is_never_sent(
    town: Township, clerk: Author, chat_server: ChatServer
) -> None:
    request = a_waiting_request(town)
    cancel_request(clerk, request)
    tasks.answer.call(request.pk)
    assert (request.state, chat_server.requests) == (State.CANCELLED, [])


def test_a_running_request_shows_its_text_and_stops_when_cancelled(
    town: Township, clerk: Author, chat_server: ChatServer
) -> None:
    request = a_waiting_request(town)
    chat_server.queue(Reply("各位代表：", hold=Event()))

    def cancel_once_shown(execute, sql, params, *rest):
        result = execute(sql, params, *rest)
        if sql.startswith("UPDATE") and "各位代表：" in params:
            cancel_request(clerk, request)
        return result

    with connection.execute_wrapper(cancel_once_shown):
        tasks.answer.call(request.pk)
    request.refresh_from_db()
    assert (request.state, request.text) == (State.CANCELLED, "各位代表：")
    assert chat_server.hung_up.wait(30)


@pytest.mark.parametrize(("state", "minutes"), [(State.RUNNING, 2), (State.WAITING, 61)])
def test_a_request_that_no_worker_attends_fails(
    town: Township, clerk: Author, state: State, minutes: int
) -> None:
    request = a_waiting_request(town)
    ModelRequest.objects.update(state=state)
    assert own_request(clerk, request.pk).state == state
    with time_machine.travel(timezone.now() + timedelta(minutes=minutes)):
        request = own_request(clerk, request.pk)
    assert (request.state, request.error) == (State.FAILED, Failure.ABANDONED.value)


def test_the_night_deletes_old_requests(town: Township) -> None:
    a_waiting_request(town)
    with time_machine.travel(timezone.now() + timedelta(hours=25)):
        recent = a_waiting_request(town)
        delete_expired_data(timezone.localdate())
    assert [*ModelRequest.objects.all()] == [recent]


def test_an_erased_name_leaves_a_reply_and_does_not_enter_the_log(town: Township) -> None:
    a_waiting_request(town, "看望了赵金锁，路已修好。")
    erase_mentions([Subject.of([], ["赵金锁"])], town.pk, "本人要求", OPERATOR)
    assert ModelRequest.objects.get().text == "看望了某某，路已修好。"
    assert "路已修好" not in str([*Entry.objects.values_list("change")])
