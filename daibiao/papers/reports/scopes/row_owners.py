"""Whom a table's row or column counts: the deputy, group, home or village that it names."""

from collections.abc import Iterable, Mapping

from daibiao.core.places.models import Township, Village
from daibiao.figures.subjects import Subject
from daibiao.papers.reports.facts.owner_codes import Owner
from daibiao.papers.reports.scopes.paper_scope import subjects_of


def owners_by_label(town: Township) -> dict[str, Owner]:
    """Return the town's villages, sessions, homes, groups and deputies by their labels.

    Deputies who share a name are found only by the label that tells them apart.
    """
    villages = Village.objects.filter(township=town).values_list("name", flat=True)
    subjects = {one.label: Subject(one.kind, one.row - town.pk) for one in subjects_of(town)}
    return {name: name for name in villages} | subjects


def first_owner(owners: Mapping[str, Owner], labels: Iterable[str]) -> Owner | None:
    for label in labels:
        if label in owners:
            return owners[label]
    return None
