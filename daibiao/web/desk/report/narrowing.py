"""The filters offered for a figure: its register's columns with their values in the period."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal

from django.db.models import QuerySet

from daibiao.figures.comparisons import AGAINST
from daibiao.figures.count import count
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Number
from daibiao.figures.narrowing import (
    as_number,
    base_of,
    filter_columns,
    filtered_code,
    filters_of,
    parts_of,
    require_figure,
)
from daibiao.figures.series import BreakdownPart, by_part
from daibiao.figures.subperiods import TIME, Stretch
from daibiao.lib.periods import Period
from daibiao.places.models import Township
from daibiao.registers.columns import Column
from daibiao.registers.columns import Kind as Holds

MAX_COLUMNS = 6
ALWAYS_OFFERED = frozenset({"topic", "area", "event__campaign", "event__industry"})
PREFERRED_KINDS = (Holds.VILLAGE, Holds.HOME, Holds.PERSON, Holds.PERSONS, Holds.UNIT, Holds.CHOICE)


@dataclass(frozen=True)
class PartChoice:
    """`number` is what the part alone would count; None for a part of a rate."""

    value: str
    label: str
    number: Number | None
    is_chosen: bool


@dataclass(frozen=True)
class ColumnFilter:
    field: str
    heading: str
    choices: Sequence[PartChoice]


def build_filters(figure: Figure, towns: QuerySet[Township], period: Period) -> list[ColumnFilter]:
    """Return the filters, time and owner first, without columns that have only one value."""
    if len(parts_of(figure.code)) > 1 or AGAINST in figure.code:
        return []  # each of its figures has columns of its own
    figure = require_figure(as_number(figure.code))
    whole = require_figure(base_of(figure.code))
    kinds = [*PREFERRED_KINDS, *Holds]
    columns = sorted(filter_columns(whole), key=lambda c: (c != TIME, kinds.index(c.kind)))
    chosen = [only.column for only in filters_of(figure.code)]
    shown = [
        c
        for n, c in enumerate(columns)
        if n < MAX_COLUMNS or c in chosen or c.field in ALWAYS_OFFERED
    ]
    candidates = ((c, list(_choices(figure, c, towns, period))) for c in shown)
    return [
        ColumnFilter(column.field, column.heading, choices)
        for column, choices in candidates
        if len(choices) > 1 or any(choice.is_chosen for choice in choices)
    ]


def _choices(
    figure: Figure, column: Column, towns: QuerySet[Township], period: Period
) -> Iterator[PartChoice]:
    """Yield the column's values, counted under the filters on the other columns."""
    filters = {only.column.field: only for only in filters_of(figure.code)}
    chosen = filters.pop(column.field, None)
    within = require_figure(
        filtered_code(figure.code, {name: only.value for name, only in filters.items()})
    )
    if column == TIME:
        yield from _time_choices(within, chosen.value if chosen else "", towns, period)
        return
    is_rate = within.kind is Kind.RATE
    sides = map(require_figure, (within.denominator, within.numerator)) if is_rate else [within]
    side = next(side for side in sides if column in filter_columns(side))
    parts = by_part(side, towns, period, column)
    by_value = {_value(column, part): part for part in parts if part.key is not None}
    if chosen and chosen.value not in by_value:
        yield PartChoice(chosen.value, chosen.label, None if is_rate else 0, is_chosen=True)
    for value, part in by_value.items():
        is_chosen = chosen is not None and chosen.value == value
        yield PartChoice(value, part.label, None if is_rate else part.value, is_chosen)


def _time_choices(
    within: Figure, chosen: str, towns: QuerySet[Township], period: Period
) -> Iterator[PartChoice]:
    """Yield the parts of the period that have rows, and the chosen one."""
    codes = {
        value: filtered_code(within.code, _filters_with_time(within, value))
        for value in Stretch.values
    }
    counted = count(towns, period, [require_figure(code) for code in codes.values()])
    for value, code in codes.items():
        part = counted[code]
        if part.rows or value == chosen:
            number = part.value if isinstance(part.value, int | Decimal) else None
            shown = None if within.kind is Kind.RATE else number
            yield PartChoice(value, str(Stretch(value).label), shown, value == chosen)


def _filters_with_time(within: Figure, stretch: str) -> dict[str, str]:
    return {only.column.field: only.value for only in filters_of(within.code)} | {
        TIME.field: stretch
    }


def _value(column: Column, part: BreakdownPart) -> str:
    return str(part.key) if column.kind is Holds.CHOICE else part.label
