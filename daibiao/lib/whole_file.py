"""Atomic file writes: write a temporary file, fsync it, then rename it."""

from __future__ import annotations

import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO

from daibiao.lib.alone import hold
from daibiao.lib.patience import patiently

# Windows removes no file that is open; there a lock would keep its own writer out
NEEDS_LOCK = sys.platform != "win32"
READABLE = 0o644  # the temporary file is private until it is whole
ENDING = ".partial"
LEGACY_PARTIAL_GLOB = ".*.backup.????????"  # unfinished backups of the first release


def write_whole(path: Path, content: bytes) -> None:
    """Write atomically. On OSError the previous content is intact."""
    with in_the_making(path) as temporary:
        temporary.write_bytes(content)
        temporary.chmod(READABLE)


def copy_whole(source: IO[bytes], path: Path) -> None:
    """Atomically copy the rest of a stream to a file that only its owner can read."""
    with in_the_making(path) as temporary, temporary.open("wb") as copy:
        shutil.copyfileobj(source, copy)


@contextmanager
def in_the_making(path: Path) -> Iterator[Path]:
    """Yield a private temporary file that replaces `path` on success and is deleted on error."""
    handle, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.", suffix=ENDING)
    temporary = Path(name)
    try:
        try:
            if NEEDS_LOCK:
                hold(handle)  # for as long as this process lives
            yield temporary
            os.fsync(handle)
        finally:
            os.close(handle)
        patiently(lambda: temporary.replace(path))
        settle_names(path.parent)
    except BaseException as error:
        temporary.unlink(missing_ok=True)
        if isinstance(error, OSError) and error.filename is None:
            error.filename = str(path)  # ENOSPC carries no file name
        raise


def clear_unfinished(folder: Path) -> int:
    """Delete the temporary files of killed processes and return their number."""
    removed = 0
    for path in (*folder.glob(f".*{ENDING}"), *folder.glob(LEGACY_PARTIAL_GLOB)):
        with suppress(OSError):
            if not _is_being_written(path):
                path.unlink()
                removed += 1
    return removed


def _is_being_written(path: Path) -> bool:
    if not NEEDS_LOCK:
        return False  # on Windows, deleting an open file fails anyway
    with path.open("rb") as stream:
        return not hold(stream.fileno())


def settle_names(folder: Path) -> None:
    """Fsync the folder, where supported, so that a rename survives a power cut."""
    with suppress(OSError):
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)
