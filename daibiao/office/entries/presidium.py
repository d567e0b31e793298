"""The members of the presidium on the day of one of its meetings, from the register of posts."""

from datetime import date

from django.db.models import Max
from django.utils import timezone

from daibiao.core.people.models import Person
from daibiao.core.people.queries import members_on
from daibiao.core.registers.standing import Standing
from daibiao.records.congress.models import Tenure
from daibiao.records.congress.queries import office_holders
from daibiao.records.congress.roles import bare_name
from daibiao.records.congress.rules import is_chair
from daibiao.records.events.models import Event, EventKind

BODY = "主席团"


def newly_elected_presidium(event: Event) -> list[int]:
    """Return the keys of the sitting chairs and members, the chairs first.

    Empty if the register knows no members, or if the clerk has listed them for a meeting since
    their election: the clerk's list then holds.
    """
    day = event.held_on or timezone.localdate()
    posts = list(office_holders(event.township, day))
    members = [row for row in posts if row.post.startswith(BODY)]
    if not members or _was_listed_since(event, max(row.started_on or date.min for row in members)):
        return []
    chairs = sorted((row for row in posts if is_chair(row.post)), key=lambda row: "副" in row.post)
    deputies = list(members_on(day, event.township).select_related("village"))
    holders = (_find_holder(row, deputies) for row in (*chairs, *members))
    return list(dict.fromkeys(person.pk for person in holders if person))


def _was_listed_since(event: Event, elected_on: date) -> bool:
    meetings = Event.objects.filter(
        township=event.township_id,
        kind=EventKind.PRESIDIUM,
        delegations__isnull=False,
        held_on__lte=event.held_on or timezone.localdate(),
    ).exclude(standing=Standing.VOID)
    last = meetings.exclude(pk=event.pk).aggregate(last=Max("held_on"))["last"]
    return last is not None and last > elected_on


def _find_holder(post: Tenure, deputies: list[Person]) -> Person | None:
    """A post names its holder in words; of namesakes only the village tells which one."""
    named = [person for person in deputies if person.name == bare_name(post.name)]
    if len(named) > 1:
        named = [person for person in named if person.village and person.village.name in post.name]
    return named[0] if len(named) == 1 else None
