"""After an import: the figures of its books that are 0 only because a column is empty."""

from __future__ import annotations

from collections.abc import Collection

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.count import count
from daibiao.figures.figure import Figure
from daibiao.figures.unfilled import unfilled_warnings
from daibiao.places.models import Township
from daibiao.places.queries import period_of


def uncountable(
    town: Township, year: int, slugs: Collection[str]
) -> list[tuple[str, list[Figure]]]:
    """Each reason once, with its figures."""
    figures = [f for f in FIGURES if f.source.register and f.source.register.slug in slugs]
    alone, period = Township.objects.filter(pk=town.pk), period_of(town, year)
    by_reason: dict[str, list[Figure]] = {}
    for code, why in unfilled_warnings(
        count(alone, period, figures).values(), alone, period
    ).items():
        by_reason.setdefault(why, []).append(BY_CODE[code])
    return [*by_reason.items()]
