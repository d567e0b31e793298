import logging

import pytest
from django.test import Client, RequestFactory
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.web.log_format import RequestLogFormatter
from tests.support.builders import a_township, an_account


def test_every_answer_forbids_scripts_and_styles_inside_a_page(client: Client) -> None:
    policy = client.get("/no/such/page/").headers["Content-Security-Policy"]
    assert {"default-src 'self'", "frame-ancestors 'none'"} <= set(policy.split("; "))
    assert "unsafe" not in policy


@pytest.mark.parametrize(
    ("header", "value"),
    [
        ("X-Frame-Options", "DENY"),
        ("X-Content-Type-Options", "nosniff"),
        ("Referrer-Policy", "same-origin"),
    ],
)
def test_every_response_has_strict_security_headers(
    client: Client, header: str, value: str
) -> None:
    assert client.get("/no/such/page/").headers[header] == value


@pytest.mark.django_db
def test_back_shows_nothing_after_logging_out(client: Client) -> None:
    assert "Cache-Control" not in client.get("/no/such/page/").headers
    client.force_login(an_account(Role.CLERK, a_township()))
    assert "no-store" in client.get("/").headers["Cache-Control"]
    assert "no-store" in client.get("/registers/").headers["Cache-Control"]


@pytest.mark.django_db
def test_url_with_a_nul_byte_gets_404(client: Client) -> None:
    for address in ("/d/a%00b/", "/slip/a%00b/", "/login/?next=%00"):
        assert client.get(address).status_code == 404, address


def test_error_is_logged_with_its_url_and_user() -> None:
    """Without what was asked: it may name people."""
    request = RequestFactory(REMOTE_ADDR="10.0.0.7").post("/rows/?q=赵金锁")
    record = logging.LogRecord("django.request", logging.ERROR, "", 0, "failed", None, None)
    record.request = request
    line = RequestLogFormatter().format(record)
    assert line.endswith("ERROR django.request: failed [POST '/rows/' from 10.0.0.7]")
    assert line[:2] == "20"


def test_error_log_is_not_served(settings: Settings) -> None:
    logged = logging.getLogger("django.request")
    assert settings.LOGGING["root"]["handlers"] == ["stderr"]
    assert logged.isEnabledFor(logging.ERROR)
    assert logged.propagate
