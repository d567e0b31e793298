"""Find the recorded events that a pasted text may be about."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import Q

from daibiao.core.places.models import Township
from daibiao.lib.date_ranges import DateValue, Month, first_day
from daibiao.lib.date_text import format_month_day
from daibiao.office.entries.attendance_counts import NOT_HELD, main_register_slug
from daibiao.papers.reports.models import RecordNote
from daibiao.records.activities.event_types import EVENT_TYPES
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event, EventKind

NEARBY = timedelta(days=21)
MAX_OFFERED = 20


@dataclass(frozen=True)
class RecordedEvent:
    """An event with its row in its main register."""

    event: Event
    register: str
    row: int

    @property
    def key(self) -> str:
        return f"{self.register}:{self.row}"

    @property
    def day(self) -> str:
        held_on = self.event.held_on
        if held_on is None:
            return ""
        return f"{held_on.month}月" if self.event.month_only else format_month_day(held_on)


def material_of(recorded: RecordedEvent) -> str:
    """Return the text of the news items that are kept with the event."""
    notes = RecordNote.objects.filter(
        township=recorded.event.township_id, book=recorded.register, row=recorded.row
    )
    return "".join(notes.values_list("material", flat=True))


def events_on(township: Township, *days: date | None) -> list[RecordedEvent]:
    return _recorded(township, Q(held_on__in=[day for day in days if day], month_only=False))


def events_around(township: Township, day: date | None) -> list[RecordedEvent]:
    """Return the events whose vaguer time, such as 6月 or 6月中旬, has that day."""
    if day is None:
        return []
    in_month = Q(month_only=True, held_on__year=day.year, held_on__month=day.month)
    return _recorded(township, in_month | Q(held_on__lt=day, ended_on__gte=day))


def events_named(township: Township, title: str, day: date) -> list[RecordedEvent]:
    """Return the events of that name in the day's month; one of the two may lack its day."""
    return _recorded(township, Q(title=title, held_on__year=day.year, held_on__month=day.month))


def events_beside(township: Township, when: DateValue | None, title: str) -> list[RecordedEvent]:
    """Return every event of that day; where either has only a month, those of the same name."""
    if when is None:
        return []
    named = events_named(township, title, first_day(when))
    if isinstance(when, Month):
        return named
    return [*events_on(township, first_day(when)), *(one for one in named if one.event.month_only)]


def events_holding(township: Township, text: str) -> list[RecordedEvent]:
    """Return the events with which this text is kept as material."""
    notes = RecordNote.objects.filter(
        township=township, material__contains="\n".join(text.splitlines())
    )
    slugs = {kind.event_register for kind in EVENT_TYPES.values()}
    keys = [
        key
        for book, row in notes.filter(book__in=slugs).values_list("book", "row")
        for (key,) in BY_SLUG[book].model._default_manager.filter(pk=row).values_list("event")
    ]
    return recorded_events(township, keys)


def recorded_events(township: Township, keys: Collection[int]) -> list[RecordedEvent]:
    return _recorded(township, Q(pk__in=keys)) if keys else []


def events_near(township: Township, today: date) -> list[RecordedEvent]:
    """Return the events of the weeks around today, the nearest first."""
    found = _recorded(township, Q(held_on__range=(today - NEARBY, today + NEARBY)))
    return sorted(found, key=lambda one: abs((one.event.held_on or today) - today))[:MAX_OFFERED]


def _recorded(township: Township, when: Q) -> list[RecordedEvent]:
    """A deputy's report is left out: each has an event of its own, which nobody else attends."""
    links = {kind.register: BY_SLUG[kind.register].event_relation for kind in EVENT_TYPES.values()}
    links = {slug: link for slug, link in links.items() if slug != "deputy-reports"}
    events = Event.objects.filter(when, township=township).exclude(
        Q(standing__in=NOT_HELD) | Q(kind=EventKind.DEPUTY_REPORT)
    )
    return [
        RecordedEvent(event, slug, row.pk)
        for event in events.select_related(*links.values())
        if (slug := main_register_slug(event)) in links
        and (row := getattr(event, links[slug], None))
    ]
