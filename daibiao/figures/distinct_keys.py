"""SQL for counting distinct persons when each row names several."""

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

KEY_SEPARATOR = ","
NULL_KEY = "null"  # as both databases read it in a list
_ON_SQLITE = "(SELECT COUNT(DISTINCT value) FROM json_each('[' || {} || ']'))"
_ON_POSTGRESQL = "(SELECT COUNT(DISTINCT o) FROM unnest(string_to_array({}, ',', 'null')) o)"


class KeyListField(_TextField):
    """Comma-separated keys; a single key is read as an int."""

    def from_db_value(self, value: str | None, *_: object) -> int | str | None:
        keys = [key for key in (value or "").split(KEY_SEPARATOR) if key not in {"", NULL_KEY}]
        return int(keys[0]) if len(keys) == 1 else KEY_SEPARATOR.join(keys) or None


class _GroupConcat(Aggregate):
    function = "GROUP_CONCAT"
    allow_distinct = True
    wrappers = {"sqlite": "{}", "postgresql": "{}"}

    def as_sqlite(self, compiler: Any, connection: Any, **extra: Any) -> Any:
        joined, params = self.as_sql(compiler, connection, **extra)
        return self.wrappers["sqlite"].format(joined), params

    def as_postgresql(self, compiler: Any, connection: Any) -> Any:
        clone = self.copy()
        clone.function = "STRING_AGG"
        clone.template = "%(function)s(%(distinct)s%(expressions)s, ',')"
        joined, params = clone.as_sql(compiler, connection)
        return self.wrappers["postgresql"].format(joined), params


class CountDistinctKeys(_GroupConcat):
    """How many different keys the lists of many rows hold."""

    wrappers = {"sqlite": _ON_SQLITE, "postgresql": _ON_POSTGRESQL}


class _StrictConcat(Func):
    """NULL if any operand is NULL; `Concat` would leave a comma."""

    template = "(%(expressions)s)"
    arg_joiner = " || "


def person_keys(first: str, others: ManyToManyField[Any, Any]) -> Func:
    """Return an expression listing the key in the column `first` and those of `others`."""
    through: Any = others.remote_field.through
    row, person = others.m2m_field_name(), f"{others.m2m_reverse_field_name()}_id"
    of_row = through._default_manager.filter(**{row: OuterRef("pk")}).order_by().values(row)
    joined = _GroupConcat(Cast(person, CharField()), output_field=CharField())
    named = Subquery(of_row.annotate(all=joined).values("all"))
    also = Coalesce(_StrictConcat(Value(KEY_SEPARATOR), named, output_field=CharField()), Value(""))
    led_by = Coalesce(Cast(F(first), CharField()), Value(NULL_KEY))
    return _StrictConcat(led_by, also, output_field=KeyListField())
