"""Assign the deputies of a new term to the groups of their villages."""

from __future__ import annotations

from django.db import transaction
from django.db.models import QuerySet

from daibiao.elections.models import Election
from daibiao.people.models import Group, GroupRole, Mandate
from daibiao.registers.actions import save_new
from daibiao.registers.author import Author


def seated_mandates(election: Election) -> QuerySet[Mandate]:
    """The deputies whose mandates this election began."""
    return Mandate.objects.filter(
        person__township=election.township,
        level=election.level,
        term__number=election.term,
        standing="confirmed",
    )


def mandates_without_group(election: Election) -> QuerySet[Mandate]:
    inside = GroupRole.objects.filter(
        left=False, person__in=seated_mandates(election).values("person")
    )
    return seated_mandates(election).exclude(person__in=inside.values("person"))


@transaction.atomic
def join_groups(*, election: Election, by: Author) -> int:
    """Add each deputy whose district's villages have exactly one group; return how many.

    The others are left for the clerk to assign.
    """
    groups = Group.objects.filter(township=election.township, dissolved_on=None)
    groups_by_village: dict[int, set[int]] = {}
    for group in groups.prefetch_related("villages"):
        for village in group.villages.all():
            groups_by_village.setdefault(village.pk, set()).add(group.pk)
    rows = []
    unassigned = mandates_without_group(election).select_related("person", "district")
    for mandate in unassigned.prefetch_related("district__villages"):
        villages = (
            [village.pk for village in mandate.district.villages.all()] if mandate.district else []
        )
        matching = {group for village in villages for group in groups_by_village.get(village, ())}
        if len(matching) == 1:
            role = GroupRole(
                group=groups.get(pk=matching.pop()), person=mandate.person, part="member"
            )
            role.since = mandate.started_on
            rows.append(role)
    save_new(rows=rows, township=election.township_id, by=by)
    return len(rows)
