"""Convert parsed values to the types of model fields: text, date and number."""

import datetime as dt
from collections.abc import Callable
from decimal import Decimal
from typing import Any

from django.db.models import CharField, DateField, DecimalField, TextField

from daibiao.lib.date_ranges import Month, MonthOnly, Span
from daibiao.lib.names import Name

PARTS_OF_A_MONTH = {"中旬": 11, "下旬": 21, "下半月": 16}
LAST_DAYS = ("底", "末")
Convert = Callable[[Any], Any]


def as_text(value: Any) -> str:
    """Return a parsed value as text."""
    if type(value) is tuple and len(value) == 1:
        value = value[0]
    if type(value) is str:
        return value
    if value is None:
        return ""
    if isinstance(value, Name):
        return f"{value.text}（{value.note}）" if value.note else value.text
    if isinstance(value, tuple | list):
        if len(value) == 1:
            return as_text(value[0])
        separator = "、" if all(isinstance(part, Name) for part in value) else "；"
        return separator.join(as_text(part) for part in value)
    return str(value)


def first_of(value: Any) -> dt.date | None:
    """Return the first day of a day, a month, a span, several days."""
    if isinstance(value, dt.date):
        return value
    if isinstance(value, Span):
        return value.first
    if isinstance(value, Month):
        return day_in(value)
    if isinstance(value, tuple) and value:
        return first_of(value[0])
    return None


def last_of(value: Any) -> dt.date | None:
    """Return the last day of a span; None for one day."""
    return value.last if isinstance(value, Span) and value.last != value.first else None


def day_in(month: Month) -> dt.date:
    """Return the date under which a month without a day is stored."""
    if month.part in LAST_DAYS:
        return month.last
    return month.first.replace(day=PARTS_OF_A_MONTH.get(month.part, 1))


def as_month_only(month: Month, field: str) -> dt.date:
    """Return the date to store in a field: its month, since 中旬 or 月底 names no day.

    A deadline or an end keeps its part of the month, or it would move up to the 1st.
    """
    day = day_in(month)
    is_end = field in {"due_on", "perform_by", "ended_on"} or field.endswith("until")
    return day if is_end and day.day != 1 else MonthOnly(day.year, day.month, 1)


def same(value: Any) -> Any:
    return value


def as_decimal(value: Any) -> Any:
    return Decimal(str(value)) if isinstance(value, int | float) else value


def converter(field_: Any) -> Convert:
    """Return the function that converts a parsed value for a model field."""
    if isinstance(field_, DateField):
        return first_of
    if isinstance(field_, CharField | TextField):
        return as_text
    return as_decimal if isinstance(field_, DecimalField) else same
