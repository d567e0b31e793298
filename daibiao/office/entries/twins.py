"""Find the events that were probably recorded twice, however each of them came in."""

from collections import defaultdict
from datetime import date
from difflib import SequenceMatcher
from itertools import combinations

from django.db import transaction

from daibiao.core.audit.actions import Note, note
from daibiao.core.audit.models import Entry
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.date_ranges import Month
from daibiao.lib.periods import Period
from daibiao.records.events.models import Event, EventKind

DISTINCT = "distinct"  # the verb under which the log keeps that two events are not one
MID_MONTH = 11  # the day as which 中旬 is stored
MIN_SHARED_CHARACTERS = 4


def find_twins(township: Township, period: Period) -> list[tuple[Event, Event]]:
    """Return the likely pairs of the period that nobody has told apart, the older record first."""
    events = Event.objects.counted().filter(
        township=township, held_on__range=(period.first, period.last), year_only=None
    )
    by_month = defaultdict[tuple[str, int], list[Event]](list)
    # Each deputy's report is an event of its own, and a meeting has several.
    for event in events.exclude(kind=EventKind.DEPUTY_REPORT).order_by("pk"):
        by_month[event.kind, _days_of(event)[0].month].append(event)
    pairs = [
        pair for same in by_month.values() for pair in combinations(same, 2) if _are_twins(*pair)
    ]
    if not pairs:
        return []
    keys = [first.pk for first, _ in pairs]
    logged = Entry.objects.filter(table=Event._meta.label, row__in=keys, verb=DISTINCT)
    distinct = {(row, change["other"]) for row, change in logged.values_list("row", "change")}
    return [(first, second) for first, second in pairs if (first.pk, second.pk) not in distinct]


@transaction.atomic
def tell_apart(*, one: Event, other: Event, by: Author) -> None:
    """Log that these are two events, so that nobody is asked again. Raises NotAllowed."""
    by.must_write(one.township_id)
    first, second = sorted((one.pk, other.pk))
    entry = Note(
        verb=DISTINCT,
        table=Event._meta.label,
        row=first,
        township=one.township_id,
        change={"other": second},
    )
    note(actor=by.user, actor_name=by.name, notes=[entry])


def _are_twins(one: Event, other: Event) -> bool:
    (first, last), (other_first, other_last) = _days_of(one), _days_of(other)
    if first > other_last or other_first > last or _are_apart(one, other):
        return False
    if one.title == other.title:
        return True
    # Rows of a ledger with exact days and other titles were told apart by whoever wrote them.
    if not any(event.month_only or event.is_from_news for event in (one, other)):
        return False
    shared = SequenceMatcher(None, one.title, other.title).find_longest_match().size
    return shared >= MIN_SHARED_CHARACTERS


def _are_apart(one: Event, other: Event) -> bool:
    """Return whether their homes, groups, hours or places differ, where both have them."""
    for name in ("home_id", "group_id", "hours", "length"):
        values = getattr(one, name), getattr(other, name)
        if all(values) and values[0] != values[1]:
            return True
    return one.place not in other.place and other.place not in one.place


def _days_of(event: Event) -> tuple[date, date]:
    """Return the first and the last day on which it may have been: 6月中旬 is 11 to 20 June."""
    first = event.held_on or date.min
    if event.month_only and not event.ended_on:
        if first.day == MID_MONTH:
            return first, first.replace(day=MID_MONTH + 9)
        return first, Month(first.year, first.month).last
    return first, event.ended_on or first
