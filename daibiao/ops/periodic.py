"""The work that a running server does by the clock, each kind in a thread of its own."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable
from datetime import date

from django.db import connections
from django.utils import timezone

from daibiao.exchange.background.recovering import sweep
from daibiao.ops.backup import second_copy
from daibiao.ops.idle import activity
from daibiao.ops.nights import run_nightly_if_due
from daibiao.ops.posting import send_due_messages

MINUTE = 60
log = logging.getLogger(__name__)


def start() -> None:
    reminded_on = date.min

    def send_messages() -> None:
        nonlocal reminded_on
        reminded_on = send_due_messages(reminded_on)

    _repeat(sweep, first=5, every=60 * MINUTE)
    _repeat(send_messages, first=MINUTE, every=MINUTE)
    _repeat(second_copy.synchronize, first=MINUTE, every=5 * MINUTE)
    # a computer that is off at night catches up soon after it is switched on
    _repeat(lambda: run_nightly_if_due(timezone.localtime()), first=10 * MINUTE, every=10 * MINUTE)


def _repeat(work: Callable[[], object], *, first: float, every: float) -> None:
    def loop() -> None:
        time.sleep(first)
        while True:
            with activity.busy():
                if activity.is_retired:
                    return
                try:
                    work()
                except Exception:  # tried again next time
                    log.exception("periodic work")
                connections.close_all()
            time.sleep(every)

    threading.Thread(target=loop, name="periodic", daemon=True).start()
