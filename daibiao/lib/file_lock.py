"""Portable inter-process file locks, released when the holder exits."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

POLL_INTERVAL = 0.2  # seconds between two tries


def try_lock(handle: int) -> bool:
    """Try to lock the file without waiting; return whether it worked."""
    from filelock import lock_descriptor  # noqa: PLC0415 - most commands lock nothing

    try:
        return lock_descriptor(handle, blocking=False)
    except OSError:  # a file system without locks
        return False


@contextmanager
def exclusive_lock(file: Path, timeout: float) -> Iterator[bool]:
    """Wait up to `timeout` seconds for the lock and yield whether it was acquired."""
    deadline = time.monotonic() + timeout
    with file.open("ab") as stream:
        while not (held := try_lock(stream.fileno())) and time.monotonic() < deadline:
            time.sleep(POLL_INTERVAL)
        yield held
