"""docs/howto/run-behind-nginx.md, followed word for word: only names and ports are this test's."""

from __future__ import annotations

import os
import re
import runpy
import shutil
import socket
import ssl
import subprocess
import time
from collections.abc import Iterator, Mapping
from contextlib import closing, suppress
from datetime import UTC, datetime, timedelta
from http.client import HTTPConnection, HTTPResponse, HTTPSConnection
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from pytest_django import Settings
from pytest_django.live_server_helper import LiveServer

from daibiao.exchange.background.jobs import LARGEST_UPLOAD
from daibiao.people.models import FailedLogin

HOUSE = Path(__file__).parent.parent
PAGE = (HOUSE / "docs/howto/run-behind-nginx.md").read_text("utf-8")
NGINX = shutil.which("nginx", path=f"{os.environ['PATH']}:/usr/sbin") or "nginx"
HOST, STRANGER = "jia.example.cn", "9.9.9.9"
PATIENCE = 240  # seconds: a busy machine starts slowly


def free_ports(many: int) -> list[int]:
    probes = [socket.socket() for _ in range(many)]
    for probe in probes:
        probe.bind(("127.0.0.1", 0))
    ports = [probe.getsockname()[1] for probe in probes]
    for probe in probes:
        probe.close()
    return ports


def a_certificate(folder: Path) -> tuple[Path, Path]:
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, HOST)])
    made = x509.CertificateBuilder().subject_name(name).issuer_name(name)
    made = made.public_key(key.public_key()).serial_number(1)
    made = made.not_valid_before(now).not_valid_after(now + timedelta(days=1))
    shown, kept = folder / "daibiao.crt", folder / "daibiao.key"
    pem = serialization.Encoding.PEM
    shown.write_bytes(made.sign(key, hashes.SHA256()).public_bytes(pem))
    form, plain = serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    kept.write_bytes(key.private_bytes(pem, form, plain))
    return shown, kept


def sites(folder: Path, ours: int, secure: int, plain: int) -> str:
    """The page's own servers."""
    servers = "\n".join(line for line in PAGE.splitlines() if line.startswith("    "))
    servers = servers[servers.index("server {") :].partition("sudo -u")[0]
    certificate, key = a_certificate(folder)
    for theirs, mine in (
        ("listen 443 ssl", f"listen 127.0.0.1:{secure} ssl"),
        ("listen 80", f"listen 127.0.0.1:{plain}"),
        ("/etc/ssl/daibiao.crt", str(certificate)),
        ("/etc/ssl/private/daibiao.key", str(key)),
        ("127.0.0.1:8000", f"127.0.0.1:{ours}"),
    ):
        assert theirs in servers, theirs
        servers = servers.replace(theirs, mine)
    return servers


@pytest.fixture
def ports(transactional_db: None, settings: Settings, tmp_path: Path) -> Iterator[tuple[int, int]]:
    """The program runs beside the tests, with the settings that the page's two lines make."""
    exported = dict(re.findall(r"^    export (DAIBIAO_\w+)=(\S+)", PAGE, re.MULTILINE))
    assert exported == {"DAIBIAO_HTTPS": "1", "DAIBIAO_ALLOWED_HOSTS": HOST}
    for name, value in settings_of({**exported, "DAIBIAO_DATA": str(tmp_path)}).items():
        setattr(settings, name, value)
    server = LiveServer("127.0.0.1")
    secure, plain = free_ports(2)
    user = "user root;" if os.getuid() == 0 else ""
    kinds = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    own = " ".join(f"{kind}_temp_path {tmp_path}/{kind};" for kind in kinds)
    (tmp_path / "nginx.conf").write_text(
        f"{user} daemon off; pid {tmp_path}/pid; error_log stderr;\n"
        f"events {{}}\nhttp {{ access_log off; {own}\n"
        f"{sites(tmp_path, server.thread.port, secure, plain)} }}"
    )
    proxy = subprocess.Popen([str(NGINX), "-c", str(tmp_path / "nginx.conf")])  # noqa: S603
    try:
        wait_for(secure)
        yield secure, plain
    finally:
        proxy.terminate()
        proxy.wait(30)
        server.stop()


def settings_of(environ: Mapping[str, str]) -> dict[str, Any]:
    """What a server with these variables says of hosts, cookies and its proxy."""
    with patch.dict(os.environ, environ):
        made = runpy.run_path(str(HOUSE / "daibiao/settings.py"))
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


def test_the_page_gives_a_server_that_works(ports: tuple[int, int]) -> None:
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

    assert status_of_a_body(secure, LARGEST_UPLOAD) is None
    assert status_of_a_body(secure, LARGEST_UPLOAD + 20_000_000) == 413
