"""The program as its user starts and stops it: in a process and a folder of its own."""

import json
import stat
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from daibiao.ops.tests.server_process import (
    daibiao,
    environ,
    free_port,
    status,
)

pytestmark = pytest.mark.slow

__all__ = ["environ"]  # fixtures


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


def test_the_icon_sets_django_up_in_the_page_process_alone(
    environ: dict[str, str], tmp_path: Path
) -> None:
    daibiao(environ, "init")
    port, traced = free_port(), {**environ, "PYTHONPROFILEIMPORTTIME": "1"}
    try:
        launcher = daibiao(traced, "open", "--icon", "--no-browser", "--port", str(port))
        imports = launcher.stderr + (tmp_path / "data/serve.log").read_text("utf-8")
        assert f":{port}/begin/" in launcher.stdout
        assert status(port, "/static/app.css", "localhost") == 200
    finally:
        daibiao(environ, "open", "--stop")
    assert imports.count(" django.contrib.auth.base_user\n") == 1  # which defines a model


def test_a_refusal_in_the_page_process_stops_the_server_with_its_sentence(
    environ: dict[str, str], tmp_path: Path
) -> None:
    daibiao(environ, "init")
    foreign = {"token": "0123", "name": "别的镇", "address": "elsewhere"}
    (tmp_path / "data/identity.json").write_text(json.dumps(foreign))
    done = daibiao(environ, "serve", "--port", str(free_port()))
    assert (done.returncode, done.stdout) == (2, "")
    (sentence,) = done.stderr.splitlines()
    assert "属于别的镇的数据库" in sentence
    assert not (tmp_path / "data/running.json").exists()


@pytest.mark.slow
def test_of_two_installations_that_start_together_on_one_port_one_refuses(
    environ: dict[str, str], tmp_path: Path
) -> None:
    command = [sys.executable, "-m", "daibiao", "serve", "--init", "--port", str(free_port())]
    with ExitStack() as running:
        servers = []
        for folder in ("one", "two"):
            own = environ | {"DAIBIAO_DATA": str(tmp_path / folder)}
            server = subprocess.Popen(  # noqa: S603
                command, env=own, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
            )
            servers.append(running.enter_context(server))
            running.callback(server.terminate)
        outcomes = [
            next(line for line in one.stdout or () if "正在运行" in line or "不能在" in line)
            for one in servers
        ]
    assert sorted("已经有程序在用" in line for line in outcomes) == [False, True]
