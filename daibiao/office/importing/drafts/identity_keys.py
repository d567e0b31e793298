"""The keys by which two database rows count as the same record."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from functools import cache
from typing import Any

from django.db.models import Model

from daibiao.core.people.models import Group, GroupRole, HandlingUnit, Person
from daibiao.core.places.models import Home
from daibiao.core.registers.registry import register_of
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household, IncomeSurvey, Pairing
from daibiao.records.matters.models import Opinion

# rows that other rows point at: found by looking them up, never by their values
LOOKED_UP: tuple[type[Model], ...] = (Person, Home, Group, HandlingUnit, Event, Household)

MIN_UNCACHED_LENGTH = 12  # longer texts seldom recur
plain_uncached = plain.__wrapped__
STANDINGS = {standing: plain(standing) for standing in Standing}
UNCONVERTED_TYPES = frozenset({int, date, type(None)})

# columns moved aside on a confidential row, and where they go
HIDDEN: dict[type[Model], dict[str, str]] = {
    Opinion: {name: f"hidden_{name}" for name in ("speaker", "phone", "content", "village", "home")}
}
# child tables, which have no register
CHILD_IDENTITY: dict[type[Model], tuple[str, ...]] = {
    GroupRole: ("group", "person", "part"),
    Pairing: ("household", "deputy"),
    IncomeSurvey: ("household", "year"),
}


@cache
def identity_of(table: type[Model]) -> tuple[str, ...]:
    """Return the fields that identify a row of the table, which follow no relations."""
    register = register_of(table)
    return register.import_hints.identity if register else CHILD_IDENTITY.get(table, ())


@cache
def defaulted_identity(table: type[Model]) -> frozenset[str]:
    """Return the optional identifying choices that get a default, such as a visit's form."""
    register = register_of(table)
    defaults = {default.field for default in register.import_hints.defaults} if register else set()
    choices = {field.name for field in table._meta.concrete_fields if field.choices and field.blank}
    return frozenset(identity_of(table)) & defaults & choices


def part_of_key(value: Any) -> Any:
    """Normalise a value for a key: text loses its punctuation, a Decimal becomes a float."""
    if isinstance(value, str):
        return plain(value)
    if isinstance(value, Decimal):
        return float(value)
    return value


def key_of(row: Model, context: ImportContext) -> tuple[Any, ...]:
    """Return the normalised values that identify a row, whether or not it is saved."""
    table = type(row)
    if table in LOOKED_UP:
        return (context.uid(row),)
    values, links = vars(row), row._state.fields_cache
    key: list[Any] = []
    for name, column in _key_columns(table):
        value = values[column]
        kind = type(value)
        if kind is str:
            key.append(plain(value) if len(value) < MIN_UNCACHED_LENGTH else plain_uncached(value))
        elif value is None and (linked := links.get(name)) is not None:
            key.append(context.uid(linked))  # what it points at may be as new
        elif kind in UNCONVERTED_TYPES:
            key.append(value)
        else:
            key.append(STANDINGS[value] if kind is Standing else part_of_key(value))
    return tuple(key)


@cache
def _key_columns(table: type[Model]) -> tuple[tuple[str, str], ...]:
    """Return (field name, column name) for each field that identifies a row of the table."""
    columns = {field.name: field.attname for field in table._meta.concrete_fields}
    return tuple((name, columns[name]) for name in identity_of(table))


def keys_in(table: type[Model], rows: Iterable[tuple[Any, ...]]) -> Iterable[tuple[int, int]]:
    """Yield (hash of the identity key, primary key) for rows given as (pk, *key values)."""
    for pk, *values in rows:
        yield hash(tuple(part_of_key(value) for value in values)), pk
