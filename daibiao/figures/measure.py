"""How rows become a number: counted, added up, or counted once per thing."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum
from typing import Any

from django.db.models import CharField, Count, F, IntegerField, Q, Sum, Value
from django.db.models.aggregates import Aggregate
from django.db.models.expressions import Combinable
from django.db.models.functions import Cast, Coalesce, Concat

from daibiao.figures.distinct_keys import KEY_SEPARATOR, CountDistinctKeys, person_keys

Number = int | Decimal


class Aggregation(Enum):
    COUNT = "count"
    SUM = "sum"
    DISTINCT = "distinct"


@dataclass(frozen=True)
class Measure:
    """`of` is a row's contribution: its addend, or the thing counted once.

    With `has_several` it is a list of keys.
    """

    how: Aggregation
    of: Combinable
    has_several: bool = False

    def over(self, where: Q) -> Aggregate:
        """The aggregate over the rows for which the condition holds."""
        only = where or None
        if self.has_several:
            return CountDistinctKeys(
                self.of, filter=only, distinct=True, output_field=IntegerField()
            )
        if self.how is Aggregation.SUM:
            return Sum(self.of, filter=only)
        return Count(self.of, filter=only, distinct=self.how is Aggregation.DISTINCT)

    def of_rows(self, contributions: Iterable[object]) -> Number:
        """Compute the same number in Python from the rows' contributions, as a check."""
        values = [value for value in contributions if value is not None]
        if self.has_several:
            return len({key for value in values for key in str(value).split(KEY_SEPARATOR)})
        if self.how is Aggregation.SUM:
            return normalize_number(sum((Decimal(str(value)) for value in values), Decimal(0)))
        return len(set(values)) if self.how is Aggregation.DISTINCT else len(values)


COUNT = Measure(Aggregation.COUNT, F("pk"))


def total(*fields: str) -> Measure:
    """The sum of one field or of two over the rows; an empty field gives nothing."""
    if len(fields) == 1:
        return Measure(Aggregation.SUM, F(fields[0]))
    first, second = (Coalesce(F(field), 0) for field in fields)
    return Measure(Aggregation.SUM, first + second)


def total_of(expression: Combinable) -> Measure:
    return Measure(Aggregation.SUM, expression)


def distinct(*fields: str) -> Measure:
    """Each thing once; several fields name the thing together."""
    if len(fields) == 1:
        return Measure(Aggregation.DISTINCT, F(fields[0]))
    parts: list[Combinable] = []
    for field in fields:
        parts += [Cast(field, CharField()), Value("\u241f")]  # a sign that no name holds
    return Measure(Aggregation.DISTINCT, Concat(*parts))


def distinct_persons(first: str, others: Any) -> Measure:
    """Each person once, whether a row names them first or among the others."""
    return Measure(Aggregation.DISTINCT, person_keys(first, others), has_several=True)


def normalize_number(number: Number | None) -> Number:
    """Return whole numbers as int, and None as 0."""
    if number is None:
        return 0
    return int(number) if number == int(number) else number
