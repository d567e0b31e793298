"""Data folders as the command line leaves them, made once and then copied."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from tests.clock import DEFAULT_DAY, clock_on
from tests.support.databases import CACHE_DIR, locked, source_digest

COMMANDS = {
    "empty": (("init",),),
    "told": (("init",), ("demo", "--towns", "1", "--years", "1")),
}


def empty_office(folder: Path) -> Path:
    """What `init` makes."""
    return _copied("empty", folder)


def demo_office(folder: Path) -> Path:
    """The same with the story town in its first year."""
    return _copied("told", folder)


def _copied(kind: str, folder: Path) -> Path:
    cached = CACHE_DIR / f"{source_digest()}-office-{kind}"
    with locked(kind):  # others wait for it instead of making it too
        if not cached.exists():
            half = cached.with_name(f"half-office-{os.getpid()}")
            with clock_on(DEFAULT_DAY):
                _make(kind, half)
            half.replace(cached)  # whole, or not at all
    shutil.copytree(cached, folder, dirs_exist_ok=True)
    return folder


def _make(kind: str, data: Path) -> None:
    environment = {name: value for name, value in os.environ.items() if "DAIBIAO" not in name}
    environment |= {"DAIBIAO_DATA": str(data), "DATABASE_URL": ""}
    for command in COMMANDS[kind]:
        subprocess.run(  # noqa: S603 - our own program
            [sys.executable, "-m", "daibiao", *command],
            env=environment,
            check=True,
            capture_output=True,
        )
