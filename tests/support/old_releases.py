"""Run an earlier release from this clone's history, with the libraries that it pinned."""

import json
import subprocess
import sys
import tarfile
from dataclasses import replace
from importlib.metadata import version
from pathlib import Path

from daibiao.ops.tests.installation import Installation
from tests.support import unfinished_work
from tests.support.chat_server import running_chat_server
from tests.support.corrected_figures import expected_figures
from tests.support.shared_samples import SAMPLES

PROJECT = Path(__file__).parents[2]


def backup_of(release: str) -> str:
    return str(SAMPLES / "releases" / release / "demo.backup")


def recovery_code_of(release: str) -> str:
    with tarfile.open(SAMPLES / "releases" / release / "data.tar.xz") as packed:
        key = packed.extractfile("data/id_number_key")
        assert key is not None
        return key.read().decode().splitlines()[1]


def install_libraries(folder: Path) -> str:
    """Return a Python with the libraries of the release in that folder, and the tests' clock."""
    python = str(folder / ".venv/bin/python")
    clock = f"time-machine=={version('time-machine')}"
    for arguments in (
        ("venv", "--python", sys.executable, ".venv"),
        ("pip", "install", "--python", python, "--no-deps", "-r", "requirements/base.txt"),
        ("pip", "install", "--python", python, clock),
    ):
        subprocess.run([sys.executable, "-m", "uv", "-q", *arguments], cwd=folder, check=True)  # noqa: S603
    return python


def install_release(release: str, office: Installation, folder: Path) -> Installation:
    """Have that release put its demo into the office's database, and return its installation."""
    archive = ["git", "archive", release, "daibiao", "requirements/base.txt"]
    source = subprocess.check_output(archive, cwd=PROJECT)  # noqa: S603
    subprocess.run(["tar", "x"], input=source, cwd=folder, check=True)  # noqa: S607
    old = replace(office, program=folder, python=install_libraries(folder))
    old.run("restore", backup_of(release))
    return old


def assert_figures_stay(office: Installation, release: str) -> None:
    """The release's demo has the figures that it had, but for those that it counted wrongly."""
    then = json.loads((SAMPLES / "releases" / release / "figures-2026.json").read_bytes())
    now = json.loads(office.run("figures", "--town", then["town"], "--year", "2026", "--json"))
    values = {figure["code"]: figure["value"] for figure in now["figures"]}
    expected = expected_figures(release, then)
    assert {code: values.get(code) for code in expected} == expected


def upgrade_in_use(office: Installation, folder: Path) -> None:
    """Upgrade the last release while it has tasks queued and codes printed; both must go on."""
    release = unfinished_work.RELEASE
    old = install_release(release, office, folder)
    old.run("key", "--enter", recovery_code_of(release))  # it seals the model service's key
    with running_chat_server() as chat:
        work = unfinished_work.leave_work(old, chat)
        office.run("init")
        assert_figures_stay(office, release)
        unfinished_work.assert_work_goes_on(office, work, chat)
