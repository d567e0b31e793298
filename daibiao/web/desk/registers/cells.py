"""Format the cells of a register list by their column declarations, masking personal data."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from functools import cache
from typing import Any

from django.core.exceptions import FieldDoesNotExist
from django.db.models import Model

from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.joined_fields import FormerMember
from daibiao.core.registers.masking import mask_value
from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.date_text import format_day, format_month, format_month_day
from daibiao.lib.masks import mask_phones
from daibiao.office.exports.cell_formatter import format_iso_dates, yes_or_no
from daibiao.records.catalogue import REGISTERS
from daibiao.records.matters.models import Opinion
from daibiao.web.readers import current_reader

_OWN_DAYS = frozenset((register.model, register.day) for register in REGISTERS)
_HEAD_COUNTS = frozenset((register.model, register.head_count_field) for register in REGISTERS)


def joined(things: Iterable[object]) -> str:
    return "、".join(str(thing) for thing in things)


def is_shown(model: type[Model], column: Column) -> bool:
    """Return False for import-only columns, which are a sheet's other ways to give a value."""
    return column.is_computed or bool(field_path(model, column.field))


@cache
def field_path(model: type[Model], field: str) -> tuple[Any, ...]:
    """Return the model fields along a lookup path, or () if there is no such path."""
    fields: list[Any] = []
    table: Any = model
    for name in field.split("__"):
        try:
            fields.append(table._meta.get_field(name))
        except FieldDoesNotExist, AttributeError:
            return ()
        table = fields[-1].related_model
    return tuple(fields)


def format_cell(row: Model, column: Column, year: int | None = None) -> str:
    """Return the masked text of a cell; dates in `year` omit the year."""
    if column.list_text is not None:
        return column.list_text(row)
    value = column.computed_value(row, None) if column.is_computed else _follow(row, column.field)
    if value is None and column.empty_label is not None:
        return column.empty_label(row)
    if value is None or value == "":
        return ""
    if isinstance(value, date) and _is_month_only(row, column.field):
        return f"{value.month}月" if value.year == year else format_month(value)
    if value and (type(row), column.field) in _HEAD_COUNTS:
        event: Any = _follow(row, "event")
        return str(event.head_count(value))
    text = _format_value(value, column, year)
    if column.restricted:
        return mask_value(text, column)
    if isinstance(row, Opinion) and column.field == "speaker" and row.secret:
        return mask_value(text, column)  # also in a list that shows the other speakers
    return mask_phones(current_reader().hide_people(text))


def _is_month_only(row: Model, field: str) -> bool:
    """Whether the field is the row's own day, of which the month but not the day is known."""
    if (type(row), field) not in _OWN_DAYS:
        return False
    mark = "__".join([*field.split("__")[:-1], "month_only"])
    if not field_path(type(row), mark):
        return False
    return bool(_follow(row, mark)) and not is_year_only(_follow(row, field))


def _follow(row: Any, field: str) -> object:
    for name in field.split("__"):
        if row is None:
            return None
        row = getattr(row, name)
    return row


def _format_value(value: object, column: Column, year: int | None) -> str:
    if column.choices:
        return column.label(value)
    if isinstance(value, bool):
        return yes_or_no(column, answer=value)
    if isinstance(value, date):
        return format_month_day(value) if value.year == year else format_day(value)
    if isinstance(value, int | Decimal):
        return f"{value.normalize():,f}" if isinstance(value, Decimal) else f"{value:,}"
    items: Any = value.all() if hasattr(value, "all") else value
    if hasattr(value, "all") or isinstance(value, list):
        text = joined(part for part in items if not isinstance(part, FormerMember))
    else:
        text = str(value)
    return format_iso_dates(text) if column.kind is Kind.MONTH else text
