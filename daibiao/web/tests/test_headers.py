from __future__ import annotations

import logging

import pytest
from django.test import Client, RequestFactory
from pytest_django import Settings

from daibiao.demo.builders import a_township, an_account
from daibiao.people.models import Role
from daibiao.web.headers import CONTENT_SECURITY_POLICY
from daibiao.web.log_format import RequestLogFormatter


def test_every_answer_forbids_scripts_and_styles_inside_a_page(client: Client) -> None:
    policy = client.get("/no/such/page/").headers["Content-Security-Policy"]
    assert policy == CONTENT_SECURITY_POLICY
    assert "unsafe" not in policy


@pytest.mark.parametrize(
    ("header", "value"),
    [
        ("X-Frame-Options", "DENY"),
        ("X-Content-Type-Options", "nosniff"),
        ("Referrer-Policy", "same-origin"),
    ],
)
def test_every_answer_is_strict(client: Client, header: str, value: str) -> None:
    assert client.get("/no/such/page/").headers[header] == value


@pytest.mark.django_db
def test_back_shows_nothing_after_logging_out(client: Client) -> None:
    assert "Cache-Control" not in client.get("/no/such/page/").headers
    client.force_login(an_account(Role.CLERK, a_township()))
    assert "no-store" in client.get("/").headers["Cache-Control"]
    assert "no-store" in client.get("/registers/").headers["Cache-Control"]


@pytest.mark.django_db
def test_an_address_that_no_database_can_be_asked_for_is_none(client: Client) -> None:
    for address in ("/d/a%00b/", "/slip/a%00b/", "/login/?next=%00"):
        assert client.get(address).status_code == 404, address


def test_an_error_leaves_a_line_with_its_address_and_who_asked() -> None:
    """Without what was asked: it may name people."""
    request = RequestFactory(REMOTE_ADDR="10.0.0.7").post("/rows/?q=赵金锁")
    record = logging.LogRecord("django.request", logging.ERROR, "", 0, "failed", None, None)
    record.request = request
    line = RequestLogFormatter().format(record)
    assert line.endswith("ERROR django.request: failed [POST '/rows/' from 10.0.0.7]")
    assert line[:2] == "20"


def test_errors_are_written_where_no_page_shows_them(settings: Settings) -> None:
    logged = logging.getLogger("django.request")
    assert settings.LOGGING["root"]["handlers"] == ["stderr"]
    assert logged.isEnabledFor(logging.ERROR)
    assert logged.propagate
