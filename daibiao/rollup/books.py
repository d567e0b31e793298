"""Which books each township of a county keeps: whether anything stands in them, and since when."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Count, DateField, F, Max, Q, QuerySet, Value
from django.db.models.functions import Cast

from daibiao.catalogue import REGISTERS
from daibiao.figures.prepared import Values, read_prepared
from daibiao.lib.periods import Period
from daibiao.places.models import Township
from daibiao.registers.register import Register
from daibiao.registers.standing import Standing

NO_DAY = Cast(Value(None), DateField())


@dataclass(frozen=True)
class BookCount:
    """`rows` are those inside the period, `latest` the last day by which any row is kept.

    A book that is not kept by date has all its rows inside, and no latest day.
    """

    rows: int
    latest: date | None


Books = dict[str, BookCount]


def books_kept(
    townships: QuerySet[Township], period: Period, registers: Sequence[Register] = REGISTERS
) -> dict[int, Books]:
    """By township and by the book's slug; one query. A book without any confirmed row is absent."""

    def asked() -> Values:
        first, *others = [_asked(register, townships, period) for register in registers]
        together: Values = first.union(*others, all=True) if others else first
        return together

    by_town: dict[int, Books] = {}
    slugs = tuple(register.slug for register in registers)
    for row in read_prepared(("books", slugs), townships, [period], asked) if registers else ():
        kept = BookCount(row["kept_rows"], row["kept_last"])
        by_town.setdefault(row["kept_by"], {})[row["kept_book"]] = kept
    return by_town


def _asked(register: Register, townships: QuerySet[Township], period: Period) -> Values:
    conditions: dict[str, Any] = {
        f"{register.township}__in": townships,
        register.standing: Standing.CONFIRMED,
    }
    if any(field.name == "year" for field in register.model._meta.concrete_fields):
        conditions["year"] = period.last.year
    inside = Q()
    if register.day:
        conditions[f"{register.day}__lte"] = period.last
        inside = Q(**{f"{register.day}__gte": period.first})
    rows = register.model._default_manager.filter(**conditions).order_by()
    kept: Values = rows.values(
        kept_by=F(register.township), kept_book=Value(register.slug)
    ).annotate(
        kept_rows=Count("pk", filter=inside),
        kept_last=Max(F(register.day)) if register.day else NO_DAY,
    )
    return kept
