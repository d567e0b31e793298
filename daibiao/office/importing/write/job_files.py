"""The folder of one import job: its uploads under random names, detected plans and progress.

Progress and stop requests are files, so that they are visible while the import's transaction is
open.
"""

import json
import os
import secrets
import shutil
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from django.conf import settings

OWNER_ONLY = 0o600
OWNER_ONLY_FOLDER = 0o700
PROGRESS = "progress"
STOP = "stop"
DETECTED = "detected"
CORRECTION = "correction"
PROGRESS_INTERVAL = 0.3  # seconds between two notes of progress


class JobStopped(Exception):
    """A user asked to stop the import job; nothing is to be written."""


class JobInterrupted(Exception):
    """The program is shutting down; the import job resumes at the next start."""


@dataclass(frozen=True)
class JobProgress:
    done: int = 0
    total: int = 0
    message: str = ""

    @property
    def percent(self) -> int:
        return min(99, 100 * self.done // self.total) if self.total else 0


@dataclass(frozen=True)
class CorrectedFile:
    """The one file of a job whose reading was corrected since the last full preview.

    `counted` is the number of replies and corrections that the file's own preview includes.
    """

    file: str
    counted: int = 0


def new_name() -> str:
    return secrets.token_hex(16)


def folder(name: str) -> Path:
    return Path(settings.MEDIA_ROOT) / "imports" / name


def store_upload(name: str, chunks: Iterable[bytes]) -> tuple[str, int]:
    """Store an upload in the job folder `name`; return its random file name and its size."""
    directory = folder(name)
    directory.mkdir(mode=OWNER_ONLY_FOLDER, parents=True, exist_ok=True)
    stored, size = new_name(), 0
    handle = os.open(directory / stored, os.O_WRONLY | os.O_CREAT | os.O_EXCL, OWNER_ONLY)
    with os.fdopen(handle, "wb") as file:
        for chunk in chunks:
            size += file.write(chunk)
    return stored, size


def remove(name: str) -> None:
    shutil.rmtree(folder(name), ignore_errors=True)


def write_list(name: str, file: str, entries: list[dict[str, Any]]) -> None:
    """Store a JSON list in the job's folder, unless the job was given up meanwhile."""
    path = folder(name) / file
    with suppress(OSError):
        path.touch(mode=OWNER_ONLY)
        path.write_text(json.dumps(entries), encoding="utf-8")


def read_list(name: str, file: str) -> list[dict[str, Any]]:
    """Return what `write_list` stored; nothing if it is missing or incomplete."""
    try:
        return list(json.loads((folder(name) / file).read_text(encoding="utf-8")))
    except OSError, ValueError:
        return []


def write_correction(name: str, correction: CorrectedFile) -> None:
    temporary = folder(name) / new_name()
    with suppress(OSError):  # the job was given up meanwhile
        temporary.touch(mode=OWNER_ONLY)
        temporary.write_text(json.dumps(asdict(correction)), encoding="utf-8")
        temporary.replace(folder(name) / CORRECTION)


def read_correction(name: str) -> CorrectedFile | None:
    try:
        return CorrectedFile(**json.loads((folder(name) / CORRECTION).read_text(encoding="utf-8")))
    except OSError:
        return None


def forget_correction(name: str) -> None:
    with suppress(OSError):
        (folder(name) / CORRECTION).unlink()


def ask_to_stop(name: str) -> None:
    if folder(name).is_dir():
        (folder(name) / STOP).touch(mode=OWNER_ONLY)


def forget_stop(name: str) -> None:
    (folder(name) / STOP).unlink(missing_ok=True)


def wants_to_stop(name: str) -> bool:
    return (folder(name) / STOP).exists()


def stop_is_overdue(since: float, patience: float) -> bool:
    """Whether a stop request made after `since` has waited more than `patience` seconds."""
    requests = (Path(settings.MEDIA_ROOT) / "imports").glob(f"*/{STOP}")
    now = time.time()
    for request in requests:
        try:
            if since < request.stat().st_mtime < now - patience:
                return True
        except OSError:  # it was granted meanwhile
            continue
    return False


def progress_of(name: str) -> JobProgress:
    try:
        progress = json.loads((folder(name) / PROGRESS).read_text(encoding="utf-8"))
        return JobProgress(progress["done"], progress["total"], progress["words"])
    except OSError, ValueError, KeyError:
        return JobProgress()


def silent_for(name: str) -> float:
    """Return the seconds since the job last reported progress."""
    try:
        return time.time() - (folder(name) / PROGRESS).stat().st_mtime
    except OSError:
        return float("inf")


class ShutdownFlag:
    """Set by the worker when this process is shutting down."""

    now = False


class ProgressReporter:
    """Records a job's progress; raises JobStopped or JobInterrupted when the job must end."""

    def __init__(self, name: str) -> None:
        self._folder = folder(name)
        self._due = 0.0
        self.done = self.total = 0
        self.report_status("开始")

    def expect(self, total: int) -> None:
        self.done, self.total = 0, total
        self.report_status("读完，开始逐行核对")

    def report_status(self, message: str) -> None:
        """Write the job's progress to its folder. Raises JobStopped, JobInterrupted."""
        if ShutdownFlag.now:
            raise JobInterrupted
        if (self._folder / STOP).exists():
            raise JobStopped
        if time.monotonic() < self._due or not self._folder.is_dir():
            return
        self._due = time.monotonic() + PROGRESS_INTERVAL
        temporary = self._folder / f"{PROGRESS}.new"
        progress = {"done": self.done, "total": self.total, "words": message}
        temporary.write_text(json.dumps(progress, ensure_ascii=False), encoding="utf-8")
        temporary.chmod(OWNER_ONLY)
        with suppress(PermissionError):  # on Windows, while somebody reads it: the next note comes
            temporary.replace(self._folder / PROGRESS)
