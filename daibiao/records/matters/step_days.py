"""The day that the office's form for a step offers."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, timedelta
from typing import Any

from django.utils import timezone

from daibiao.core.audit.queries import history_of
from daibiao.lib.date_ranges import is_month_only, known_day
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.steps import WORKFLOWS

# Steps that report what was done elsewhere. A decision or a hand-over is made today.
REPORTED = frozenset({"consult", "reply", "rate", "close", "explain", "tell"})
LONG_AGO = timedelta(days=30)


def day_to_offer(row: object, verb: str, today: date) -> date | None:
    """Return the day that fits the record, which for a matter in progress is today.

    An answer on the spot is of the day received, and closing follows the rating. A matter whose
    latest day is long ago, but was entered today, is being copied from paper and goes on from that
    day. For any other, no day is offered that would change an earlier year; None leaves it open.
    """
    latest = _latest_day(row) if isinstance(row, Opinion | Suggestion) else None
    if latest is None or latest >= today:
        return today
    is_immediate = verb in {"answer", "conclude"}
    if is_immediate and latest.year == today.year:
        return latest
    is_old = verb in REPORTED and today - latest > LONG_AGO
    if (is_immediate or is_old) and _was_entered_on(row, latest, today):
        return latest
    return None if verb == "answer" else today


def day_after_session(session: Event, waiting: Iterable[Suggestion], today: date) -> date:
    """Return the day to offer for handing over a session's suggestions.

    That is today, unless the session was long ago and is being copied from paper.
    """
    days = (session.held_on, session.ended_on, *(paper.received_on for paper in waiting))
    latest = max((day for day in days if day and known_day(day)), default=today)
    return latest if today - latest > LONG_AGO else today


def _was_entered_on(row: Any, value: date, day: date) -> bool:
    return any(
        timezone.localdate(entry.at) == day and value.isoformat() in entry.change.values()
        for entry in history_of([(row._meta.label, row.pk)])
    )


def _latest_day(row: Opinion | Suggestion) -> date | None:
    slug = "opinions" if isinstance(row, Opinion) else "suggestions"
    days = [getattr(row, name) for name in WORKFLOWS[slug].timeline_fields]
    if isinstance(row, Suggestion):
        days += [day for one in row.rounds.all() for day in (one.handed_over_on, one.replied_on)]
        days += [rating.said_on for rating in row.ratings.all()]
    return max((day for day in days if known_day(day) and not is_month_only(day)), default=None)
