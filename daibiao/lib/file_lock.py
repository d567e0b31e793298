"""Portable inter-process file locks, released when the holder exits."""

from __future__ import annotations

import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

if sys.platform == "win32":
    import msvcrt
else:
    import fcntl

POLL_INTERVAL = 0.2  # seconds between two tries


def try_lock(handle: int) -> bool:
    """Try to lock the file without waiting; return whether it worked."""
    try:
        if sys.platform == "win32":
            msvcrt.locking(handle, msvcrt.LK_NBLCK, 1)
        else:
            fcntl.flock(handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        return False
    return True


@contextmanager
def exclusive_lock(file: Path, timeout: float) -> Iterator[bool]:
    """Wait up to `timeout` seconds for the lock and yield whether it was acquired."""
    deadline = time.monotonic() + timeout
    with file.open("ab") as stream:
        while not (held := try_lock(stream.fileno())) and time.monotonic() < deadline:
            time.sleep(POLL_INTERVAL)
        yield held
