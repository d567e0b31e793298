"""Look up a township's or county's inspection checklist, and whether an event was reported."""

from dataclasses import replace

from django.db.models import Q, QuerySet

from daibiao.core.places.models import County, Township
from daibiao.papers.binder.checklist import (
    EXAMPLE,
    STREET_EXAMPLE,
    Item,
    from_stored,
    parse_checklist,
)
from daibiao.papers.binder.models import Checklist, PlatformMark
from daibiao.records.events.models import Event


def own_checklists(place: Township | County) -> QuerySet[Checklist]:
    """Return the checklists stored for this township or county itself, which it may change."""
    if isinstance(place, County):
        return Checklist.objects.filter(county=place)
    return Checklist.objects.filter(township=place)


def checklists_for(place: Township | County) -> list[Checklist]:
    """Return the stored checklists that apply, the one in force first: the town's own."""
    if isinstance(place, County):
        return list(own_checklists(place))
    rows = Checklist.objects.filter(Q(township=place) | Q(county=place.county_id or 0))
    return sorted(rows, key=lambda row: (row.is_handed_down, row.county_id is None))


def items_in_force(checklists: list[Checklist], place: Township | County) -> list[Item]:
    """Return the items of the first checklist given, or else of the built-in checklist."""
    if checklists:
        return from_stored(checklists[0].items)
    if isinstance(place, County):
        return parse_checklist(EXAMPLE)
    items = parse_checklist(STREET_EXAMPLE if place.is_street else EXAMPLE)
    return [replace(item, heading=place.wording(item.heading)) for item in items]


def platform_mark_of(event: Event) -> PlatformMark | None:
    return PlatformMark.objects.filter(event=event).first()
