"""Find the stored events that a new event may duplicate, by date, title, place and organiser."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date
from functools import cached_property

from daibiao.core.places.models import Village
from daibiao.lib.date_ranges import YearOnly, is_year_only, known_day
from daibiao.lib.date_text import format_day, format_month
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.merge.agreement import agree, value_as_known
from daibiao.office.importing.merge.nearby_days import MAX_NEARBY, NearbyDays, is_same_day
from daibiao.office.importing.merge.questions import MAX_SHOWN
from daibiao.office.importing.merge.similarity import NUMERALS
from daibiao.office.importing.merge.titles import are_alike, is_renumbered, share_characters
from daibiao.office.importing.resolve.builders.events import ALSO_AN_ACTIVITY, may_share_hours
from daibiao.office.parsing.lookups.events import gist, session_number
from daibiao.office.parsing.lookups.spelling import is_abbreviation
from daibiao.records.events.models import Event, EventKind
from daibiao.records.events.standing import is_the_same

MIN_TOPIC_LENGTH = 3
_MEETINGS = (EventKind.SESSION, EventKind.PRESIDIUM)
_TOPICAL = (EventKind.TRAINING, EventKind.INSPECTION)


class NearEvents:
    """An index of a township's stored events by kind and date, for finding duplicates."""

    def __init__(self, context: ImportContext) -> None:
        self._context = context

    @cached_property
    def _stored(self) -> dict[str, NearbyDays[Event]]:
        stored: dict[str, NearbyDays[Event]] = defaultdict(NearbyDays)
        for event in self._context.events.values():
            if day := value_as_known(event, "held_on"):
                stored[event.kind].add(day, event)
        return stored

    def find(self, event: Event, source: LineAddress) -> Iterator[Event]:
        """Yield the events that `event` may duplicate, less those its sheet has matched."""
        day = value_as_known(event, "held_on") or YearOnly.of(self._context.year)
        for kind in _kinds_like(event.kind):
            for on, stored in self._stored[kind].near(day):
                if self._is_free(stored, event, source) and self._may_be(event, day, stored, on):
                    yield stored
        if is_year_only(day) or event.month_only:
            return
        # The sheets of one upload often divide a day's events among them, so words must agree.
        for other in self._context.event_lookup.on(day, EventKind(event.kind))[:MAX_NEARBY]:
            is_new = other.pk not in self._context.events and self._is_free(other, event, source)
            is_alike = is_new and are_alike(event.title, other.title, self._context.villages)
            if is_alike and self._may_be(event, day, other, day):
                yield other

    def is_restated(self, event: Event, stored: Event) -> bool:
        """Whether day and place agree, and one title only adds words to the other."""
        if event.kind != stored.kind or event.kind not in _TOPICAL:
            return False
        days = [value_as_known(side, "held_on") for side in (event, stored)]
        if not (all(map(known_day, days)) and agree(*days)) or self._are_far_apart(event, stored):
            return False
        places = _place_of(event), _place_of(stored)
        if all(places) and not is_same_day(*days) and not share_characters(*places):
            return False
        short, long = sorted((gist(side.title) for side in (event, stored)), key=len)
        is_renamed = NUMERALS.findall(short) != NUMERALS.findall(long)
        return len(short) >= MIN_TOPIC_LENGTH and is_abbreviation(short, long) and not is_renamed

    def _is_free(self, known: Event, event: Event, source: LineAddress) -> bool:
        is_taken = (self._context.uid(known), *source[:2]) in self._context.event_sheets
        return not is_taken and is_the_same(known.standing, event.standing)

    def _may_be(self, event: Event, day: date, stored: Event, on: date) -> bool:
        if event.kind == EventKind.DEPUTY_REPORT:
            reporters, uid = self._context.reporters, self._context.uid
            return reporters.get(uid(stored) or 0) == reporters.get(uid(event) or 0)
        if event.kind in _MEETINGS:
            return _may_be_one_meeting(event, day, stored, on)
        is_elsewhere = self._are_far_apart(event, stored)
        if event.kind == EventKind.RECEPTION:
            return is_same_day(day, on) and not is_elsewhere and may_share_hours(stored, event)
        is_alike = are_alike(event.title, stored.title, self._context.villages)
        if is_elsewhere:
            # Each village holds its own training, but one inspection goes to several.
            return is_alike and agree(day, on) and stored.kind == EventKind.INSPECTION
        if is_alike or not agree(day, on) or is_year_only(day) or is_year_only(on):
            return is_alike
        if is_renumbered(event.title, stored.title):
            return False
        if is_same_day(day, on) and event.kind == stored.kind == EventKind.INSPECTION:
            return True
        places = _place_of(event), _place_of(stored)
        if not all(places):
            return is_same_day(day, on)
        return share_characters(*places) or bool(self._villages(event) & self._villages(stored))

    def _are_far_apart(self, one: Event, other: Event) -> bool:
        """Whether two events were held at different homes, or in different villages."""
        if one.home and other.home:
            return one.home != other.home
        first, second = self._villages(one), self._villages(other)
        return bool(first and second) and first.isdisjoint(second)

    def _villages(self, event: Event) -> set[Village]:
        return set(self._context.villages.named_in(_place_of(event)))


def describe_event(event: Event) -> str:
    """Return the day, the title and the place, by which a question tells two events apart."""
    day = value_as_known(event, "held_on")
    format_when = format_month if event.month_only else format_day  # 中旬 is stored as the 11th
    words = (format_when(day) if day else "", event.title[:MAX_SHOWN], event.place[:MAX_SHOWN])
    return " ".join(word for word in words if word)


def _kinds_like(kind: str) -> tuple[str, ...]:
    """Return the kinds under which another register may have stored an event, its own first."""
    if kind == EventKind.ACTIVITY:
        return (kind, *ALSO_AN_ACTIVITY)
    return (kind, EventKind.ACTIVITY) if kind in ALSO_AN_ACTIVITY else (kind,)


def _may_be_one_meeting(event: Event, day: date, stored: Event, on: date) -> bool:
    """Whether two meetings may be the same; on different days their numbers must be equal."""
    if is_renumbered(event.title, stored.title):
        return False
    number = session_number(event.title)
    if number and number == session_number(stored.title) and not agree(day, on):
        return False  # `resolve/questions.py` has asked about its day
    is_numbered = all(NUMERALS.search(side.title) for side in (event, stored))
    return is_numbered or (agree(day, on) and not (is_year_only(day) or is_year_only(on)))


def _place_of(event: Event) -> str:
    return event.place or (event.home.name if event.home else "")
