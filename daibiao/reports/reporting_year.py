"""Choose the year to report on: the previous one, until the annual session has heard its report."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from datetime import date

from django.db.models import Max, Q

from daibiao.events.models import Event, EventKind
from daibiao.places.models import County, ReportYear
from daibiao.registers.standing import Standing

# Ends the season for an office that does not record its sessions.
LAST_MONTH_OF_SEASON = 6


def awaiting_session(townships: Collection[int], today: date) -> set[int]:
    """Return the keys of those townships whose yearly session has not ended yet."""
    if today.month > LAST_MONTH_OF_SEASON:
        return set()
    ended = Event.objects.filter(
        township__in=townships,
        kind=EventKind.SESSION,
        standing=Standing.CONFIRMED,
        held_on__year=today.year,
        held_on__lt=today,
    ).exclude(ended_on__gte=today)
    return set(townships) - set(ended.values_list("township", flat=True))


def most_reported_year(county: County, today: date) -> int:
    """Return the year that most townships of the county report on; of a tie the earlier."""
    towns = (
        ReportYear.objects.filter(township__county=county, year__lte=today.year)
        .values_list("township")
        .annotate(newest=Max("year"), ended=Max("year", filter=Q(year=today.year - 1)))
    )
    waiting = awaiting_session([town for town, _, _ in towns], today)
    votes = Counter(ended if ended and town in waiting else newest for town, newest, ended in towns)
    return int(max(sorted(votes), key=votes.__getitem__, default=today.year))
