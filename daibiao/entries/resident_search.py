"""Find a resident's records by the whole name or telephone number, and log it as a viewing."""

from __future__ import annotations

import re

from django.db.models import Q, Value

from daibiao.catalogue import BY_SLUG
from daibiao.entries.actions import load, open_row
from daibiao.entries.lookups import TownLookups
from daibiao.entries.register_row import RegisterRow
from daibiao.people.visibility import may_see_all
from daibiao.registers.author import Author

MAX_FOUND = 10
_NAME_OR_PHONE = re.compile(r"[\u4e00-\u9fff·]{2,12}|[\d-]{7,13}")
_COLUMNS = {
    "opinions": ("speaker", "phone", "hidden_speaker", "hidden_phone"),
    "visits": ("head",),
    "households": ("head",),
}


def find_resident_rows(word: str, known: TownLookups, by: Author) -> list[RegisterRow]:
    """Return the newest rows about that resident, opinions first; only the clerk finds any.

    A part of a name finds nothing, so that the search cannot be used to list residents.
    """
    town = known.township
    if not (_NAME_OR_PHONE.fullmatch(word) and may_see_all(by, town.pk)):
        return []
    conditions = {
        slug: Q(*((column, word) for column in columns), _connector=Q.OR)
        for slug, columns in _COLUMNS.items()
    }
    conditions["disputes"] = Q(parties__regex=f"(^|[、，, 与和]){word}($|[、，, 与和（(])")
    first, *others = (
        BY_SLUG[slug]
        .model._default_manager.filter(condition, township=town)
        .order_by()
        .values_list(Value(slug), "pk")
        for slug, condition in conditions.items()
    )
    order = [*conditions]
    found = sorted(first.union(*others, all=True), key=lambda hit: (order.index(hit[0]), -hit[1]))
    entries = [load(slug, pk, known) for slug, pk in found[:MAX_FOUND]]
    for entry in entries:
        open_row(entry=entry, by=by)
    return entries
