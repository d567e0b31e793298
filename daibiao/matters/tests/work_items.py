"""A town's open matters as the work list has them."""

from __future__ import annotations

from datetime import date

from daibiao.matters.deadlines import STANDARD
from daibiao.matters.status import DeadlineContext
from daibiao.places.models import Township
from daibiao.places.queries import calendar
from daibiao.registers.due import Due, Limits
from daibiao.reminders.worklists import open_in_town


def due(town: Township, today: date, limits: Limits = STANDARD) -> list[Due]:
    """Return the next step of each open matter."""
    statuses = open_in_town(town, DeadlineContext(today, limits, calendar()))
    return [status.due for status in statuses if status.due]
