"""Residents known from the registers: deputies and heads of households."""

from __future__ import annotations

from collections.abc import Iterator

from django.utils import timezone

from daibiao.elections.unlisted import KnownPerson
from daibiao.households.models import Household
from daibiao.people.queries import mandates_in_office
from daibiao.places.models import Township
from daibiao.registers.standing import Standing


def iter_known_residents(town: Township) -> Iterator[KnownPerson]:
    """Yield them in two queries. Those without a village are skipped: they may live elsewhere."""
    sitting = mandates_in_office(timezone.localdate()).filter(
        person__township=town, person__village__isnull=False
    )
    people = sitting.values_list("person__name", "person__village__name", "person__birth")
    for name, village, born in people.distinct():
        yield KnownPerson(name, "代表名册", village, born)
    heads = Household.objects.filter(
        township=town, village__isnull=False, standing=Standing.CONFIRMED
    )
    for name, village in heads.values_list("head", "village__name"):
        yield KnownPerson(name, "联系户", village)
