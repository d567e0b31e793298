"""Figures of the imported registers that are 0 only because a column is empty."""

from __future__ import annotations

from collections.abc import Collection

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.count import count
from daibiao.figures.figure import Figure
from daibiao.figures.unfilled import unfilled_warnings
from daibiao.places.models import Township
from daibiao.places.queries import period_of


def find_uncountable_figures(
    town: Township, year: int, slugs: Collection[str]
) -> list[tuple[str, list[Figure]]]:
    """Return (reason, figures) pairs, one per reason."""
    figures = [f for f in FIGURES if f.source.register and f.source.register.slug in slugs]
    towns, period = Township.objects.filter(pk=town.pk), period_of(town, year)
    by_reason: dict[str, list[Figure]] = {}
    for code, reason in unfilled_warnings(
        count(towns, period, figures).values(), towns, period
    ).items():
        by_reason.setdefault(reason, []).append(BY_CODE[code])
    return [*by_reason.items()]
