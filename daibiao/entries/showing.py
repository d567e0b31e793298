"""Format a stored row as the texts of its form, worded as in an export."""

from __future__ import annotations

import datetime as dt
from decimal import Decimal
from typing import Any

from django.db.models import Model

from daibiao.entries.blanks import Blank, How, blanks_of
from daibiao.entries.book_row import BookRow
from daibiao.entries.joined_blanks import joined_values
from daibiao.entries.known import Known
from daibiao.exports.showing import day, in_chinese, numbered, spelled
from daibiao.people.models import Person
from daibiao.registers.columns import Kind


def texts_of(entry: BookRow, known: Known) -> dict[str, str]:
    """Return each form field's text; parsing it gives back the stored value."""
    joined = joined_values(entry)
    texts = {}
    for blank in blanks_of(entry.slug):
        value = joined[blank.name] if blank.name in joined else _stored_value(entry, blank)
        texts[blank.name] = as_text(blank, value, known, entry)
    return texts


def _stored_value(entry: BookRow, blank: Blank) -> Any:
    owner, name = entry.owner(blank.name)
    value: Any = getattr(owner, name, None) if _is_readable(owner, name) else None
    if not hasattr(value, "all"):
        return value
    return list(value.all()) if owner.pk is not None else []


def _is_readable(owner: Any, name: str) -> bool:
    """A new row has no links yet, and asking it for them would raise."""
    if owner.pk is not None:
        return True
    field = owner._meta.get_field(name)
    return not (field.many_to_many or field.one_to_many) and (
        not field.is_relation or getattr(owner, field.attname) is not None or field.is_cached(owner)
    )


def as_text(blank: Blank, value: Any, known: Known, entry: BookRow) -> str:
    if value is None or value == "":
        return ""
    if isinstance(value, list | tuple):
        return _format_list(blank, list(value), known)
    if isinstance(value, Person):
        return known.called(value)
    if blank.how is How.EVENT:
        return str(value.pk)
    return str(value) if isinstance(value, Model) else _format_scalar(blank, value, entry)


def _format_list(blank: Blank, values: list[Any], known: Known) -> str:
    if blank.how is How.ITEMS:
        return numbered([str(value) for value in values])
    names = (known.called(v) if isinstance(v, Person) else str(v) for v in values)
    return "、".join(names)


def _format_scalar(blank: Blank, value: Any, entry: BookRow) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, dt.date):
        return _format_day(blank, value, entry)
    if isinstance(value, Decimal):
        return f"{value.normalize():f}"
    return in_chinese(str(value)) if blank.column.kind is Kind.MONTH else str(value)


def _format_day(blank: Blank, value: dt.date, entry: BookRow) -> str:
    if blank.name != entry.register.day:
        return spelled(value)
    owner, _ = entry.owner(blank.name)
    month_only = getattr(owner, "month_only", False)
    when = day(value, month_only=month_only, until=getattr(owner, "ended_on", None))
    return spelled(when) if isinstance(when, dt.date) else str(when)
