"""Retry file operations on Windows, where virus scanners briefly lock new files."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable
from typing import TypeVar

RETRY_TIMEOUT = 3.0 if sys.platform == "win32" else 0.0  # seconds; elsewhere the error is permanent
POLL_INTERVAL = 0.05
Result = TypeVar("Result")


def retry_if_locked(step: Callable[[], Result]) -> Result:
    """Read, remove or replace a file; raises PermissionError if it stays locked."""
    deadline = time.monotonic() + RETRY_TIMEOUT
    while True:
        try:
            return step()
        except PermissionError:
            if time.monotonic() >= deadline:
                raise
            time.sleep(POLL_INTERVAL)
