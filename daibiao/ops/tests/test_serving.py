"""The program as its user starts and stops it: in a process and a folder of its own."""

from __future__ import annotations

import os
import signal
import socket
import stat
import subprocess
import sys
import time
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.error import HTTPError

import pytest

pytestmark = pytest.mark.slow
PROJECT = Path(__file__).parents[3]
SILENT = ("DATABASE_URL", "DAIBIAO_SECRET_KEY", "DAIBIAO_ALLOWED_HOSTS", "DAIBIAO_COLLECTED")


@pytest.fixture
def environ(tmp_path: Path) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if name not in SILENT}
    return {**inherited, "DAIBIAO_DATA": str(tmp_path / "data"), "PYTHONPATH": str(PROJECT)}


def daibiao(environ: dict[str, str], *argv: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(  # noqa: S603
        [sys.executable, "-m", "daibiao", *argv],
        env=environ,
        capture_output=True,
        text=True,
        check=False,
    )


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        number: int = probe.getsockname()[1]
        return number


def status(port: int, path: str, host: str) -> int:
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", headers={"Host": host})
    try:
        with urllib.request.urlopen(request, timeout=120) as response:  # noqa: S310
            code: int = response.status
            return code
    except HTTPError as error:
        with error:
            return error.code


class TestInit:
    def test_init_creates_an_owner_only_data_folder(
        self, environ: dict[str, str], tmp_path: Path
    ) -> None:
        assert daibiao(environ, "init").returncode == 0
        assert stat.S_IMODE((tmp_path / "data").stat().st_mode) == 0o700
        assert stat.S_IMODE((tmp_path / "data/secret_key").stat().st_mode) == 0o600

    def test_second_init_keeps_the_secret_key(
        self, environ: dict[str, str], tmp_path: Path
    ) -> None:
        daibiao(environ, "init")
        key = (tmp_path / "data/secret_key").read_text()
        assert daibiao(environ, "init").returncode == 0
        assert (tmp_path / "data/secret_key").read_text() == key

    def test_secret_key_from_the_environment_is_not_stored(
        self, environ: dict[str, str], tmp_path: Path
    ) -> None:
        assert daibiao({**environ, "DAIBIAO_SECRET_KEY": "k" * 50}, "init").returncode == 0
        assert not (tmp_path / "data/secret_key").exists()

    def test_invalid_setting_stops_startup_with_a_message(
        self, environ: dict[str, str], tmp_path: Path
    ) -> None:
        done = daibiao({**environ, "DATABASE_URL": "mysql://db/x"}, "init")
        assert done.returncode == 2
        assert len(done.stderr.splitlines()) == 1
        assert "DATABASE_URL" in done.stderr
        assert not (tmp_path / "data").exists()


def test_without_a_database_nothing_is_served_and_nothing_is_made(
    environ: dict[str, str], tmp_path: Path
) -> None:
    done = daibiao(environ, "serve")
    assert (done.returncode, done.stdout) == (2, "")
    assert "daibiao init" in done.stderr
    assert not (tmp_path / "data").exists()


@contextmanager
def serving(environ: dict[str, str], end: signal.Signals) -> Iterator[int]:
    """A server on a free port; after the signal it must end by itself, and in time."""
    is_new = not Path(environ["DAIBIAO_DATA"]).exists()
    number = free_port()
    with subprocess.Popen(  # noqa: S603
        [sys.executable, "-m", "daibiao", "serve", "--port", str(number), *["--init"] * is_new],
        env=environ,
        stdout=subprocess.PIPE,
        text=True,
    ) as server:
        assert server.stdout is not None
        try:
            if is_new:
                assert "数据库已就绪" in server.stdout.readline()
            assert str(number) in server.stdout.readline()
            wait_for(number)
            yield number
        finally:
            server.send_signal(end)
            try:
                code = server.wait(timeout=30)
            finally:
                server.kill()  # one that does not end would be waited for without end
        assert code == 0


def wait_for(port: int) -> None:
    for _ in range(600):  # a machine with much else to do takes its time
        try:
            socket.create_connection(("127.0.0.1", port), timeout=1).close()
        except OSError:
            time.sleep(0.1)
        else:
            return
    raise TimeoutError(port)
