"""What two books say together: settled after every line of the import has been written."""

from __future__ import annotations

from typing import Any

from django.db.models import Model

from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.drafting.drafts import Draft
from daibiao.exchange.drafting.keys import part_of_key
from daibiao.people.kinds.mandates import Level
from daibiao.people.models import Mandate, MandateChange


def is_stored(row: Model) -> bool:
    """A look at the files writes nobody down."""
    return row.pk is not None


def seats_of_districts(context: ImportContext) -> list[Draft]:
    """Who was elected where: the book of districts says it, the roster's mandates hold it."""
    held: dict[int, list[Any]] = {}
    for person, since, until in context.seats.values():
        if is_stored(person) and until is None:
            held.setdefault(person.pk, []).append(since)
    drafts = []
    for district, persons in context.elected:
        for person in persons:
            for since in held.get(person.pk, ()):
                row = Mandate(
                    person_id=person.pk,
                    level=Level.TOWNSHIP,
                    started_on=since,
                    district_id=district.target.pk,
                )
                key = (person.pk, part_of_key(str(Level.TOWNSHIP)), since)
                drafts.append(Draft(row, key, district.source))
    return drafts


def ends_of_the_roster(context: ImportContext) -> list[Draft]:
    """An end that a remark of the roster tells is noted in the book of changes too."""
    sources = {person.pk: source for person, source in context.ended if is_stored(person)}
    if not sources:
        return []
    noted = MandateChange.objects.filter(deputy__in=list(sources)).values_list("deputy", "level")
    known = set(noted)
    over = Mandate.objects.filter(person__in=list(sources), ended_on__isnull=False)
    return [
        Draft(
            _change(context, mandate),
            (mandate.person_id, mandate.level, mandate.ended_on),
            sources[mandate.person_id],
        )
        for mandate in over
        if (mandate.person_id, mandate.level) not in known
    ]


def _change(context: ImportContext, mandate: Mandate) -> MandateChange:
    return MandateChange(
        township=context.township,
        deputy_id=mandate.person_id,
        level=mandate.level,
        reason=mandate.end_reason or MandateChange._meta.get_field("reason").get_default(),
        happened_on=mandate.ended_on,
    )


AT_THE_END = (seats_of_districts, ends_of_the_roster)
