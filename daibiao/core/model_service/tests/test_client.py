"""What the client sends, and how each kind of reply ends."""

from collections.abc import Iterator
from threading import Event

import pytest

from daibiao.core.model_service.client import MAX_PROMPT_CHARS, MAX_REPLY_CHARS, ask
from daibiao.core.model_service.failures import Failure, ModelFailed
from daibiao.core.registers.sealed import ClosedNumber
from tests.support.chat_server import ChatServer, Reply, error_reply, running_chat_server

TEXT = "各位代表：\n全年举办培训3次，代表们学习了代表法和预算审查。［12,31］"
WHOLE = {"choices": [{"message": {"content": TEXT}, "finish_reason": "stop"}]}
UNFINISHED = b'data: {"choices": [{"delta": {"content": "a"}}]}\n\n'
LONGER_STREAM = {"Content-Type": "text/event-stream", "Content-Length": "99999"}
PATIENCE = 30


@pytest.fixture
def server() -> Iterator[ChatServer]:
    with running_chat_server() as running:
        yield running


def failure_of(server: ChatServer, prompt: str = "请写", **changes: object) -> ModelFailed:
    with pytest.raises(ModelFailed) as raised:
        ask(server.service(**changes), prompt)
    return raised.value


def test_the_prompt_is_sent_with_key_and_extra_fields(server: ChatServer) -> None:
    server.queue(TEXT)
    assert ask(server.service(extra={"enable_thinking": False, "model": "x"}), "请写") == TEXT
    (sent,) = server.requests
    assert (sent.path, sent.authorization) == ("/v1/chat/completions", "Bearer sk-test")
    assert sent.body == {
        "model": "test-model",
        "messages": [{"role": "user", "content": "请写"}],
        "stream": True,
        "enable_thinking": False,
    }


def test_a_local_service_is_reached_past_the_proxy(
    server: ChatServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    server.queue(TEXT)
    with running_chat_server() as proxy:
        monkeypatch.setenv("http_proxy", f"http://{proxy.service().host}")
        monkeypatch.setenv("no_proxy", "")
        assert ask(server.service(), "请写") == TEXT
    assert proxy.requests == []


@pytest.mark.parametrize("scheme", ["http", "socks", "socks5"])
def test_a_failure_names_the_proxy_without_its_login(
    server: ChatServer, monkeypatch: pytest.MonkeyPatch, scheme: str
) -> None:
    host = server.service().host
    server.queue(error_reply(502))
    monkeypatch.setenv("http_proxy", f"{scheme}://ma:secret@{host}")
    monkeypatch.setenv("no_proxy", "")
    error = failure_of(server, url="http://model.localhost/v1")
    assert (error.failure, error.detail.split()[-1]) == (Failure.PROXY, host)


def test_the_headers_of_another_program_are_not_sent(
    server: ChatServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("OPENAI_ORG_ID", "another")
    monkeypatch.setenv("OPENAI_CUSTOM_HEADERS", "X-Token: another\nAuthorization: Bearer another")
    server.queue(TEXT)
    ask(server.service(), "请写")
    assert "another" not in server.requests[0].headers


def test_no_key_is_sent_where_none_is_set(
    server: ChatServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("OPENAI_API_KEY", "sk-of-another-program")
    server.queue(TEXT)
    ask(server.service(secret=""), "请写")
    assert server.requests[0].authorization is None


def test_a_service_that_does_not_stream_is_understood(server: ChatServer) -> None:
    server.queue(Reply(body=WHOLE))
    assert ask(server.service(), "请写") == TEXT


def test_the_text_is_shown_before_the_reply_ends(server: ChatServer) -> None:
    ending = Event()
    server.queue(Reply(TEXT, hold=ending))
    reply = ask(
        server.service(timeout_seconds=PATIENCE),
        "请写",
        on_text=lambda text: ending.set() if text == TEXT else None,
    )
    assert reply == TEXT


def test_characters_that_no_database_stores_are_dropped(server: ChatServer) -> None:
    server.queue("培\x00训\ud800")
    assert ask(server.service(), "请写") == "培训"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("reply", "failure"),
    [
        (
            error_reply(400, code="invalid_request_error", message="Content Exists Risk"),
            Failure.MODERATED,
        ),
        (error_reply(400, code="data_inspection_failed"), Failure.MODERATED),
        (Reply(TEXT, last_event={"error": {"code": "data_inspection_failed"}}), Failure.MODERATED),
        (Reply(TEXT, finish_reason="content_filter"), Failure.MODERATED),
        (Reply(last_event={"choices": [{"delta": {"refusal": "不能回答"}}]}), Failure.DECLINED),
        (error_reply(400, code="context_length_exceeded"), Failure.PROMPT_TOO_LONG),
        (error_reply(400, message="unknown field"), Failure.REFUSED),
        (error_reply(401), Failure.KEY_REFUSED),
        (error_reply(402), Failure.NO_BALANCE),
        (error_reply(429, code="insufficient_quota"), Failure.OVER_QUOTA),
        (Reply(body={"error": {"code": "Arrearage"}}), Failure.NO_BALANCE),
        (error_reply(429, code="1113"), Failure.NO_BALANCE),
        (error_reply(403, code="account_overdue"), Failure.NO_BALANCE),
        (error_reply(404), Failure.NOT_FOUND),
        (error_reply(429), Failure.BUSY),
        (error_reply(503), Failure.BUSY),
        (
            Reply(status=307, body={}, headers={"Location": "/v2/chat/completions"}),
            Failure.REDIRECTED,
        ),
        (Reply(TEXT, finish_reason="length"), Failure.CUT_OFF),
        (Reply(body=UNFINISHED, headers=LONGER_STREAM), Failure.BROKEN_OFF),
        (Reply(" \n"), Failure.EMPTY),
        (Reply(f"<think>{TEXT}"), Failure.EMPTY),
        (Reply("字" * (MAX_REPLY_CHARS + 1)), Failure.TOO_LONG),
        (Reply(body=b"<html></html>"), Failure.UNREADABLE),
        (Reply(body=[1]), Failure.UNREADABLE),
        (Reply(last_event=[1]), Failure.UNREADABLE),
        (Reply(last_event={"choices": [{"delta": {"content": [1]}}]}), Failure.UNREADABLE),
    ],
)
def test_a_bad_reply_fails_for_its_own_reason_and_is_not_asked_again(
    server: ChatServer, reply: Reply, failure: Failure
) -> None:
    server.queue(reply, TEXT)
    assert failure_of(server).failure is failure
    assert len(server.requests) == 1


@pytest.mark.slow
@pytest.mark.parametrize(("status", "body"), [(200, None), (200, WHOLE), (400, {})])
def test_endless_blank_lines_end_at_the_time_limit(
    server: ChatServer, status: int, body: object
) -> None:
    server.queue(Reply(TEXT, status=status, body=body, hold=Event()))
    assert failure_of(server, timeout_seconds=1).failure is Failure.TOO_SLOW
    assert not server.requests or server.hung_up.wait(PATIENCE)


@pytest.mark.parametrize("status", [200, 400])
def test_an_oversized_body_is_not_read_to_its_end(
    server: ChatServer, monkeypatch: pytest.MonkeyPatch, status: int
) -> None:
    monkeypatch.setattr("daibiao.core.model_service.transport.MAX_WIRE_BYTES", 1000)
    server.queue(Reply(status=status, body=b" " * 2000))
    assert failure_of(server).failure is Failure.TOO_LONG


def test_cancelling_closes_the_connection(server: ChatServer) -> None:
    server.queue(Reply(TEXT, hold=Event()))
    shown: list[str] = []
    with pytest.raises(ModelFailed) as raised:
        ask(server.service(), "请写", on_text=shown.append, is_cancelled=lambda: bool(shown))
    assert raised.value.failure is Failure.CANCELLED
    assert server.hung_up.wait(PATIENCE)


def test_a_failed_connection_is_said_as_such(server: ChatServer) -> None:
    url = server.url.replace("http:", "https:")  # it speaks no TLS, so no connection comes about
    assert failure_of(server, url=url).failure is Failure.UNREACHABLE


def test_nothing_is_sent_with_a_closed_key_or_too_long_a_prompt(server: ChatServer) -> None:
    assert failure_of(server, secret=ClosedNumber("sealed")).failure is Failure.KEY_CLOSED
    assert failure_of(server, "字" * (MAX_PROMPT_CHARS + 1)).failure is Failure.PROMPT_TOO_LONG
    assert server.requests == []


def test_the_detail_holds_neither_the_key_nor_a_foreign_page(
    server: ChatServer, caplog: pytest.LogCaptureFixture
) -> None:
    server.queue(
        error_reply(401, code="invalid_api_key", message="Bad key sk-test"),
        Reply(status=403, body=b"<html>an inner page</html>"),
    )
    assert failure_of(server).detail == "401 invalid_api_key Bad key ***"
    assert "401 invalid_api_key Bad key ***" in caplog.text
    assert failure_of(server).detail == "403"
