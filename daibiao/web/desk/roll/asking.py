"""Find the event of a roll-call page."""

from __future__ import annotations

from django.http import Http404

from daibiao.entries.book_row import BookRow
from daibiao.entries.known import Known
from daibiao.events.models import Event
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rows.asking import row_of


def happening_of(desk: Desk, slug: str, pk: int) -> BookRow:
    """Return the row. Raises Http404 if it is missing, another town's, or not an event."""
    entry = row_of(desk, slug, pk)
    if not isinstance(entry.shared, Event):
        raise Http404
    return entry


def known_at(desk: Desk, event: Event) -> Known:
    """Return the town's lookups, with the event's year for dates typed without one."""
    return Known(desk.town, event.held_on.year if event.held_on else desk.year)
