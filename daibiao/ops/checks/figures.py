"""Recount every figure of every town and year from its rows."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.count import count
from daibiao.figures.figure import Kind
from daibiao.figures.rows import list_counted_rows, recount_rows
from daibiao.lib.periods import Period
from daibiao.places.models import ReportYear, Township

NUMERIC_FIGURES = tuple(figure for figure in FIGURES if figure.kind is not Kind.NAME)


def check_figures() -> Iterator[str]:
    for year in ReportYear.objects.select_related("township").order_by("township", "year"):
        yield from _check_year(year)


def _check_year(year: ReportYear) -> Iterator[str]:
    town = Township.objects.filter(pk=year.township_id)
    period = Period(year.first, year.cut_off)
    counts = count(town, period, NUMERIC_FIGURES)
    for figure in NUMERIC_FIGURES:
        counted = counts[figure.code]
        recounted = recount_rows(figure, list_counted_rows(figure, town, period))
        number = counted.of_rows
        if recounted != number:
            yield f"{year}“{figure.name}”是 {number}，逐行加起来是 {recounted}。请告诉维护人员。"
