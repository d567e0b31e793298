"""The messages of an office without a nightly clock: told and sent while the program runs."""

from __future__ import annotations

import logging
from collections.abc import Callable
from datetime import date

from django.db import close_old_connections
from django.utils import timezone

from daibiao.messages.tasks import send_waiting
from daibiao.reminders.notifications import send_daily_digests

FIRST_HOUR = 7  # of the day: what is due is told when the office opens
log = logging.getLogger(__name__)


def post(last_day: date) -> date:
    """The last day of which everybody has been told; whatever fails is tried again next time."""
    now = timezone.localtime()
    if (
        now.hour >= FIRST_HOUR
        and last_day < now.date()
        and _is_done(lambda: send_daily_digests(now.date()))
    ):
        last_day = now.date()
    _is_done(send_waiting)
    return last_day


def _is_done(work: Callable[[], object]) -> bool:
    """Whether the work ended well. A mistake is logged, so that it does not stop the other
    messages."""
    try:
        work()
    except Exception:
        log.exception("messages")
        close_old_connections()
        return False
    return True
