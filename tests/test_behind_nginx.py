"""The nginx file and the settings of the server package, with only names and ports filled in."""

from __future__ import annotations

import os
import re
import runpy
import ssl
import time
from collections.abc import Iterator, Mapping
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPResponse, HTTPSConnection
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from pytest_django import Settings
from pytest_django.live_server_helper import LiveServer

from daibiao.exchange.jobs.lifecycle import MAX_UPLOAD_BYTES
from daibiao.people.models import FailedLogin
from tests.support.nginx import HOST, PACKAGE, nginx

pytestmark = pytest.mark.needs("nginx")
PROJECT = Path(__file__).parent.parent
STRANGER = "9.9.9.9"
PATIENCE = 240  # seconds: a busy machine starts slowly


@pytest.fixture
def ports(transactional_db: None, settings: Settings, tmp_path: Path) -> Iterator[tuple[int, int]]:
    shipped = (PACKAGE / "daibiao.env").read_text("utf-8")
    environ = dict(re.findall(r"^(DAIBIAO_\w+)='(.*)'", shipped, re.MULTILINE))
    environ |= {"DAIBIAO_ADDRESS": f"https://{HOST}", "DAIBIAO_DATA": str(tmp_path)}
    for name, value in settings_of(environ).items():
        setattr(settings, name, value)
    settings.MEDIA_ROOT = tmp_path
    server = LiveServer("127.0.0.1")
    try:
        with nginx(tmp_path, [server.thread.port]) as (secure, plain):
            wait_for(secure)
            yield secure, plain
    finally:
        server.stop()


def settings_of(environ: Mapping[str, str]) -> dict[str, Any]:
    """What a server with these variables says of hosts, cookies and its proxy."""
    with patch.dict(os.environ, environ):
        made = runpy.run_path(str(PROJECT / "daibiao/settings.py"))
    ours = ("ALLOWED_HOSTS", "CSRF_", "SECURE_", "SESSION_")
    return {name: value for name, value in made.items() if name.startswith(ours)}


def asked(port: int, method: str, path: str, body: str = "", **headers: str) -> HTTPResponse:
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    sent_headers = {name.replace("_", "-"): value for name, value in headers.items()}
    link = HTTPSConnection("127.0.0.1", port, context=context, timeout=PATIENCE)
    with closing(link):
        link.request(method, path, body or None, {"Host": HOST, **sent_headers})
        answer = link.getresponse()
        answer.read()
    return answer


def wait_for(port: int) -> None:
    until = time.monotonic() + PATIENCE
    while time.monotonic() < until:
        with suppress(OSError):
            if asked(port, "GET", "/healthz").status == 200:
                return
        time.sleep(0.3)
    raise TimeoutError


def status_of_a_body(port: int, length: int) -> int | None:
    """None: the proxy waits for the rest of it."""
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    link = HTTPSConnection("127.0.0.1", port, context=context, timeout=2)
    link.putrequest("POST", "/import/", skip_host=True)
    for name, value in (("Host", HOST), ("Content-Length", str(length))):
        link.putheader(name, value)
    link.endheaders(b"x")
    try:
        answer = link.getresponse()
        answer.read()
    except TimeoutError:
        return None
    finally:
        link.close()
    return answer.status


def test_the_package_gives_a_server_that_works(ports: tuple[int, int]) -> None:
    secure, plain = ports
    link = HTTPConnection("127.0.0.1", plain, timeout=30)
    link.request("GET", "/login/", headers={"Host": HOST})
    moved = link.getresponse()
    assert (moved.status, moved.headers["Location"]) == (301, f"https://{HOST}/login/")
    link.close()

    door = asked(secure, "GET", "/login/")
    cookie = door.headers["Set-Cookie"].partition(";")[0]
    assert cookie.startswith("__Host-csrftoken=")
    assert "max-age" in door.headers["Strict-Transport-Security"]
    answer = asked(
        secure,
        "POST",
        "/login/",
        f"username=niemand&password=falsch&csrfmiddlewaretoken={cookie.partition('=')[2]}",
        Cookie=cookie,
        Referer=f"https://{HOST}/login/",
        Content_Type="application/x-www-form-urlencoded",
        X_Forwarded_For=STRANGER,
    )
    assert answer.status == 200
    assert [failed.address for failed in FailedLogin.objects.all()] == ["127.0.0.1"]

    assert status_of_a_body(secure, MAX_UPLOAD_BYTES) is None
    assert status_of_a_body(secure, MAX_UPLOAD_BYTES + 20_000_000) == 413
