"""The nightly work of an office without cron: done while the program runs, once a day."""

from __future__ import annotations

import logging
from datetime import datetime
from datetime import time as hour

from daibiao.ops.nightly import DUTIES
from daibiao.ops.nightly.doing import run_duties

EARLIEST_TIME = hour(1, 30)
log = logging.getLogger(__name__)


def run_nightly_if_due(now: datetime) -> None:
    """Run the duties, unless it is too early or they already ran today, for example from cron."""
    if now.time() < EARLIEST_TIME:
        return
    for result in run_duties(DUTIES, once=True):
        if result["failed"]:
            log.error("%s：%s", result["name"], result["failed"])
