"""Which registers and features an office uses, so that it is shown only those."""

from __future__ import annotations

from collections.abc import Collection

from django.db.models import Exists, Model, OuterRef

from daibiao.catalogue import BY_SLUG
from daibiao.catalogue.groups import starting_registers
from daibiao.dossier.models import Announcement, Handout
from daibiao.elections.models import Election
from daibiao.places.models import Township
from daibiao.rollup.models import HandedUp, Receipt

ELECTIONS = "elections"
# Features that are no register, with the tables that hold their records.
FEATURES: dict[str, tuple[type[Model], ...]] = {
    ELECTIONS: (Election,),
    "announcements": (Announcement, Handout),
    "circulars": (Receipt,),
    "submissions": (HandedUp,),
}


def find_recorded(town: Township, keys: Collection[str]) -> frozenset[str]:
    """Return those slugs and features that have a record of any year, void ones too; one query."""
    tests = [(key, test) for key in keys for test in _record_tests(key)]
    found = Township.objects.filter(pk=town.pk).values_list(*(test for _, test in tests)).get()
    return frozenset(key for (key, _), has_rows in zip(tests, found, strict=True) if has_rows)


def usage_key(town: Township) -> str:
    """Return the cache key of what the menu has found, which every write at the desk drops."""
    return f"recorded:{town.pk}"


def shown_when_empty(town: Township) -> frozenset[str]:
    """Return what every office of its kind starts with, and what this one has switched on."""
    return starting_registers(town) | set(town.switched_on.split())


def _record_tests(key: str) -> list[Exists]:
    register = BY_SLUG.get(key)
    models, path = (
        ((register.model,), register.township) if register else (FEATURES[key], "township")
    )
    return [Exists(model._default_manager.filter(**{path: OuterRef("pk")})) for model in models]
