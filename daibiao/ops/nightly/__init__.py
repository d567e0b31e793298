"""What `daibiao tick` does, in this order; the list is written by hand.

Each duty may be done any number of times a day: what is done already is left alone.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date

from daibiao.ops.nightly import attached, backups, sessions, telling, years


@dataclass(frozen=True)
class NightlyDuty:
    """`do` takes today and says in a sentence what it did; an empty one: there was nothing."""

    code: str
    name: str
    do: Callable[[date], str]


DUTIES = (
    NightlyDuty("backup", "备份", backups.do),
    NightlyDuty("files", "清理没有人用的照片和附件", attached.do),
    NightlyDuty("due", "说一说今天要办的", telling.do),
    NightlyDuty("sessions", "清理过期的登录", sessions.do),
    NightlyDuty("year", "开启新年度", years.do),
)
