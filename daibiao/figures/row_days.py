"""Read a counted row's own day as exactly as it is known: a day, a month or only a year."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.db.models import F, Model

from daibiao.figures.source import Source
from daibiao.lib.date_ranges import YearOnly, with_part_of_month

_PRECISION_MARKS = ("month_only", "year_only")


def day_columns(source: Source, model: type[Model]) -> dict[str, F]:
    """Return the annotations that `own_day` reads; none for a source without a day."""
    if not source.day:
        return {}
    register, event = source.register, source.day.removesuffix("held_on")
    if event.endswith("event__"):
        marks = {f"is_{mark}": F(event + mark) for mark in _PRECISION_MARKS}
    elif register and source.day == register.day:
        marks = {f"is_{mark}": F(mark) for mark in _PRECISION_MARKS if hasattr(model, mark)}
    else:
        marks = {}
    return {"on": F(source.day), **marks}


def own_day(row: Mapping[str, Any]) -> date | None:
    """Return the day of a row with those annotations, as YearOnly or MonthOnly if it is vague."""
    day: date | None = row.get("on")
    if day and row.get("is_year_only") and (day.month, day.day) == (1, 1):
        return YearOnly.of(day.year)
    return with_part_of_month(day, month_only=bool(row.get("is_month_only")))
