"""Decide which year reports are on; in a year's first months that is often the previous year."""

from collections import Counter
from collections.abc import Collection
from datetime import date

from daibiao.core.places.models import County, ReportYear
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Opinion

# Ends the season for an office that does not record its sessions.
LAST_MONTH_OF_SEASON = 6
LAST_MONTH_OF_SPRING = 4
JANUARY = 1


def awaiting_session(townships: Collection[int], today: date) -> set[int]:
    """Return the keys of those townships whose yearly session has not ended yet."""
    if today.month > LAST_MONTH_OF_SEASON:
        return set()
    ended = (
        Event.objects.counted()
        .filter(
            township__in=townships,
            kind=EventKind.SESSION,
            held_on__year=today.year,
            held_on__lt=today,
        )
        .exclude(ended_on__gte=today)
    )
    return set(townships) - set(ended.values_list("township", flat=True))


def _looking_back(townships: Collection[int], day: date) -> set[int]:
    """Return the keys of those townships that report on the previous year on `day`."""
    waiting = set(townships) if day.month == JANUARY else awaiting_session(townships, day)
    if not waiting:
        return set()
    year = day.year - 1
    stored = ReportYear.objects.filter(township__in=waiting, year=year)
    events = Event.objects.filter(township__in=waiting, held_on__year=year)
    opinions = Opinion.objects.filter(township__in=waiting, received_on__year=year)
    first, *others = (
        rows.order_by().values_list("township", flat=True) for rows in (stored, events, opinions)
    )
    return set(first.union(*others))


def year_reported_on(township: int, day: date) -> int:
    """Return the year that the township's papers, tables and figures look back on, on `day`.

    That is the previous year throughout January, and then until the yearly session has ended or
    June is over. An office that kept no records in the previous year reports on the running one.
    """
    return day.year - 1 if _looking_back([township], day) else day.year


def year_heard_at_session(township: int, first_day: date) -> int:
    """Return the year that a session's reports cover; until April always the previous year."""
    if first_day.month <= LAST_MONTH_OF_SPRING:
        return first_day.year - 1
    return year_reported_on(township, first_day)


def year_of_first_papers(township: int, day: date) -> int:
    """Return the default year of uploaded papers: last year in January if there are no records."""
    if day.month != JANUARY:
        return day.year
    has_records = (
        Event.objects.filter(township=township).exists()
        or Opinion.objects.filter(township=township).exists()
    )
    return day.year if has_records else day.year - 1


def most_reported_year(county: County, today: date) -> int:
    """Return the year that most townships of the county report on; of a tie the earlier.

    A township that has stopped keeping records here counts with its newest year.
    """
    stored = ReportYear.objects.filter(township__county=county, year__lte=today.year)
    newest = dict(stored.order_by("year").values_list("township", "year"))
    looking_back = _looking_back(newest.keys(), today)
    votes = Counter(
        today.year - 1 if town in looking_back else year for town, year in newest.items()
    )
    # A county whose townships keep no records here collects the past year in January.
    usual = today.year - 1 if today.month == JANUARY else today.year
    return int(max(sorted(votes), key=votes.__getitem__, default=usual))
