"""Several persons in one row, as one value; over many rows the database counts each once."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from django.db.models import (
    Aggregate,
    CharField,
    F,
    Func,
    ManyToManyField,
    OuterRef,
    Subquery,
    Value,
)
from django.db.models.functions import Cast, Coalesce

if TYPE_CHECKING:
    _TextField = CharField[str, Any]
else:  # generic only in the type stubs
    _TextField = CharField

BETWEEN = ","
NOBODY = "null"  # as both databases read it in a list
_ON_SQLITE = "(SELECT COUNT(DISTINCT value) FROM json_each('[' || {} || ']'))"
_ON_POSTGRESQL = "(SELECT COUNT(DISTINCT o) FROM unnest(string_to_array({}, ',', 'null')) o)"


class Keys(_TextField):
    """A single key is read as the number that it is."""

    def from_db_value(self, value: str | None, *_: object) -> int | str | None:
        told = [key for key in (value or "").split(BETWEEN) if key not in {"", NOBODY}]
        return int(told[0]) if len(told) == 1 else BETWEEN.join(told) or None


class _Joined(Aggregate):
    """The values of many rows behind one another."""

    function = "GROUP_CONCAT"
    allow_distinct = True
    whole = {"sqlite": "{}", "postgresql": "{}"}

    def as_sqlite(self, compiler: Any, connection: Any, **more: Any) -> Any:
        joined, params = self.as_sql(compiler, connection, **more)
        return self.whole["sqlite"].format(joined), params

    def as_postgresql(self, compiler: Any, connection: Any) -> Any:
        there = self.copy()
        there.function = "STRING_AGG"
        there.template = "%(function)s(%(distinct)s%(expressions)s, ',')"
        joined, params = there.as_sql(compiler, connection)
        return self.whole["postgresql"].format(joined), params


class EachOnce(_Joined):
    """How many different keys the lists of many rows hold."""

    whole = {"sqlite": _ON_SQLITE, "postgresql": _ON_POSTGRESQL}


class _BehindOneAnother(Func):
    """Nothing where one of them is nothing: Concat would leave a comma."""

    template = "(%(expressions)s)"
    arg_joiner = " || "


def keys_of(first: str, others: ManyToManyField[Any, Any]) -> Func:
    """The keys of who stands in the column `first` and of all others of a row."""
    through: Any = others.remote_field.through
    row, person = others.m2m_field_name(), f"{others.m2m_reverse_field_name()}_id"
    of_row = through._default_manager.filter(**{row: OuterRef("pk")}).order_by().values(row)
    joined = _Joined(Cast(person, CharField()), output_field=CharField())
    named = Subquery(of_row.annotate(all=joined).values("all"))
    also = Coalesce(_BehindOneAnother(Value(BETWEEN), named, output_field=CharField()), Value(""))
    led_by = Coalesce(Cast(F(first), CharField()), Value(NOBODY))
    return _BehindOneAnother(led_by, also, output_field=Keys())
