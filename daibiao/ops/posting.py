"""Send daily digests and queued messages from the running server, without cron."""

from __future__ import annotations

import logging
from collections.abc import Callable
from datetime import date

from django.db import close_old_connections
from django.utils import timezone

from daibiao.messages.tasks import send_waiting
from daibiao.reminders.notifications import send_daily_digests

FIRST_HOUR = 7  # digests go out when the office opens
log = logging.getLogger(__name__)


def send_due_messages(last_day: date) -> date:
    """Send what is due and return the date of the latest digest. Failures are retried next time."""
    now = timezone.localtime()
    if (
        now.hour >= FIRST_HOUR
        and last_day < now.date()
        and _try_logged(lambda: send_daily_digests(now.date()))
    ):
        last_day = now.date()
    _try_logged(send_waiting)
    return last_day


def _try_logged(work: Callable[[], object]) -> bool:
    """Run `work` and return whether it succeeded, logging errors so that other messages go on."""
    try:
        work()
    except Exception:
        log.exception("messages")
        close_old_connections()
        return False
    return True
