"""Cache compiled SQL for repeated queries.

Django takes longer to compile a source's query than the database to run it. The statement and its
converters are cached; the rows are read each time.
"""

import re
from collections.abc import Callable, Hashable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property, lru_cache
from typing import Any

from django.apps import apps
from django.core.exceptions import EmptyResultSet
from django.db import connections
from django.db.models import SET_NULL, QuerySet

from daibiao.core.places.models import Township
from daibiao.figures.cut_off import counted_until
from daibiao.lib.periods import Period

CACHE_SIZE = 1500
# Impossible keys that stand in for the arguments of `Prepared.read`.
PLACEHOLDERS = (-8_000_000_000_000_001, -8_000_000_000_000_002)
ANY_TOWN = -8_000_000_000_000_003
Row = dict[str, Any]
Values = QuerySet[Any, Row]
_QUOTED = re.compile(r'"(\w+)"')


@dataclass(frozen=True)
class CountScope:
    """The towns and periods of a query, with a cache key computed once."""

    townships: QuerySet[Township]
    periods: tuple[Period, ...]
    town: int | None = None

    @classmethod
    def shared(cls, townships: QuerySet[Township], periods: Sequence[Period]) -> CountScope:
        """Return a scope whose statements serve every town, if `townships` is one town by its key.

        Its `townships` then selects ANY_TOWN, which `prepare` replaces: never evaluate it.
        """
        any_town = Township.objects.using(townships.db).filter(pk=ANY_TOWN)
        with suppress(EmptyResultSet):
            statement, parameters = townships.query.sql_with_params()
            if statement == any_town.query.sql_with_params()[0]:
                return cls(any_town, tuple(periods), parameters[0])
        return cls(townships, tuple(periods))

    @cached_property
    def key(self) -> Hashable:
        """None where there can be no rows."""
        try:
            return self.townships.db, self.townships.query.sql_with_params()
        except EmptyResultSet:
            return None

    @cached_property
    def days(self) -> tuple[tuple[Period, date], ...]:
        return tuple((period, counted_until(period)) for period in self.periods)


@dataclass(frozen=True)
class CompiledQuery:
    """A compiled query.

    `converters` are Django's, by column index. `table` is the label of the queried model, empty if
    the query cannot match. `reads` are the tables whose writes can change the result.
    """

    database: str = ""
    statement: str = ""
    params: tuple[Any, ...] = ()
    table: str = ""
    converters: dict[int, tuple[list[Callable[..., Any]], Any]] = field(default_factory=dict)
    reads: frozenset[str] = frozenset()

    def read(self, *arguments: int) -> Iterator[Row]:
        if not self.statement:
            return
        connection = connections[self.database]
        numbers = dict(zip(PLACEHOLDERS, arguments, strict=False))
        with connection.cursor() as cursor:
            cursor.execute(self.statement, [numbers.get(param, param) for param in self.params])
            names = [column[0] for column in cursor.description]
            rows = cursor.fetchall()
        for row in rows:
            values = list(row)
            for place, (converters, expression) in self.converters.items():
                for convert in converters:
                    values[place] = convert(values[place], expression, connection)
            yield dict(zip(names, values, strict=True))


def tables_read_by(statement: str) -> frozenset[str]:
    """Return the tables whose writes can change the result.

    This includes the targets of SET_NULL links, since deleting one clears the link without a
    log entry.
    """
    names = set(_QUOTED.findall(statement))
    models = [model for name, model in _tables().items() if name in names]
    links = (field for model in models for field in model._meta.fields if field.is_relation)
    nullable_targets = [
        link.related_model
        for link in links
        if link.remote_field.on_delete is SET_NULL and link.column in names
    ]
    return frozenset(model._meta.label for model in (*models, *nullable_targets))


@lru_cache
def _tables() -> dict[str, Any]:
    """By their names in the database."""
    models = apps.get_models(include_auto_created=True)
    return {model._meta.db_table: model for model in models}


_prepared: dict[Hashable, CompiledQuery] = {}


def prepare(
    name: Hashable,
    scope: CountScope,
    build_query: Callable[[], Values],
    only: Period | None = None,
) -> CompiledQuery:
    """Return the compiled query, calling `build_query` only on a cache miss.

    `name` and `scope` must identify it fully, with `only` in place of the scope's periods if it is
    given. Every column needs an alias, from `values(name=…)` or `annotate(name=…)`.
    """
    if scope.key is None:
        return CompiledQuery()
    key = (name, scope.key, (only, counted_until(only)) if only else scope.days)
    cached = _prepared.get(key)
    if cached is None:
        if len(_prepared) >= CACHE_SIZE:
            _prepared.clear()
        cached = _prepared[key] = _compile(build_query())
    if scope.town is None:
        return cached
    return replace(cached, params=tuple(scope.town if p == ANY_TOWN else p for p in cached.params))


def read_prepared(
    name: Hashable,
    townships: QuerySet[Township],
    periods: Sequence[Period],
    build_query: Callable[[], Values],
) -> list[Row]:
    """Prepare a query and return its rows."""
    return list(prepare(name, CountScope(townships, tuple(periods)), build_query).read())


def _compile(rows: Values) -> CompiledQuery:
    compiler = rows.query.get_compiler(rows.db)
    try:
        statement, params = compiler.as_sql()
    except EmptyResultSet:
        return CompiledQuery()
    columns = [column[0] for column in (compiler.select or ())[: compiler.col_count]]
    converters = compiler.get_converters(columns)
    table = rows.model._meta.label
    return CompiledQuery(
        rows.db, statement, tuple(params), table, converters, tables_read_by(statement)
    )
