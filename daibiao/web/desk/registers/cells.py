"""What stands in a cell of a list: the column's declaration decides, personal data is masked."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from typing import Any

from django.core.exceptions import FieldDoesNotExist
from django.db.models import Model

from daibiao.exports.showing import in_chinese, yes_or_no
from daibiao.lib.masks import mask_phones
from daibiao.registers.columns import Column, Kind
from daibiao.registers.joined import FormerMember
from daibiao.registers.masking import mask_value


def joined(things: Iterable[object]) -> str:
    return "、".join(str(thing) for thing in things)


def is_shown(model: type[Model], column: Column) -> bool:
    """Columns that only an import knows (how a sheet says the same thing) are not listed."""
    return column.is_reckoned or bool(path_of(model, column.field))


def path_of(model: type[Model], field: str) -> list[Any]:
    """The fields that a lookup path runs through; empty where the table has no such path."""
    fields: list[Any] = []
    table: Any = model
    for name in field.split("__"):
        try:
            fields.append(table._meta.get_field(name))
        except (FieldDoesNotExist, AttributeError):
            return []
        table = fields[-1].related_model
    return fields


def cell(row: Model, column: Column, year: int | None = None) -> str:
    """The words of one cell; days of that year are said without it."""
    if column.listed is not None:
        return column.listed(row)
    value = column.reckoned(row, None) if column.is_reckoned else _follow(row, column.field)
    if value is None and column.instead is not None:
        return column.instead(row)
    words = in_words(value, column, year)
    return mask_value(words, column) if column.restricted else mask_phones(words)


def _follow(row: Any, field: str) -> object:
    for name in field.split("__"):
        if row is None:
            return None
        row = getattr(row, name)
    return row


def in_words(value: object, column: Column, year: int | None) -> str:
    if value is None or value == "":
        return ""
    if column.choices:
        return column.label(value)
    if isinstance(value, bool):
        return yes_or_no(column, answer=value)
    if isinstance(value, date):
        return ("" if value.year == year else f"{value.year}年") + f"{value.month}月{value.day}日"
    if isinstance(value, int | Decimal):
        return f"{value.normalize():,f}" if isinstance(value, Decimal) else f"{value:,}"
    several: Any = value.all() if hasattr(value, "all") else value
    several = several if hasattr(value, "all") or isinstance(value, list) else [value]
    words = joined(part for part in several if not isinstance(part, FormerMember))
    return in_chinese(words) if column.kind is Kind.MONTH else words
