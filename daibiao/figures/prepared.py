"""Questions that are asked again and again are put together once.

Django takes longer to write the statement of a source than a database to answer it. The statement
is kept, with the conversions of what comes back; the rows are read anew each time.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from typing import Any

from django.apps import apps
from django.core.exceptions import EmptyResultSet
from django.db import connections
from django.db.models import SET_NULL, QuerySet

from daibiao.figures.cut_off import counted_until
from daibiao.lib.periods import Period
from daibiao.places.models import Township

MOST = 1500  # a county of fifteen townships has about six hundred a day
# numbers that no row has: where one stands in a question, another is given when it is asked
GIVEN = (-8_000_000_000_000_001, -8_000_000_000_000_002)
Row = dict[str, Any]
Values = QuerySet[Any, Row]
_QUOTED = re.compile(r'"(\w+)"')


@dataclass(frozen=True)
class CountScope:
    """Of which townships and periods something is asked; written down once for many questions."""

    townships: QuerySet[Township]
    periods: tuple[Period, ...]

    @cached_property
    def key(self) -> Hashable:
        """None where there can be no rows."""
        days = tuple((period, counted_until(period)) for period in self.periods)
        try:
            return self.townships.db, self.townships.query.sql_with_params(), days
        except EmptyResultSet:
            return None


@dataclass(frozen=True)
class Prepared:
    """`converters` by the place of the column, as Django's compiler gives them.

    `table` holds the rows that are asked for; empty where there can be none.
    """

    database: str = ""
    statement: str = ""
    params: tuple[Any, ...] = ()
    table: str = ""
    converters: dict[int, tuple[list[Callable[..., Any]], Any]] = field(default_factory=dict)

    def read(self, *given: int) -> Iterator[Row]:
        if not self.statement:
            return
        connection = connections[self.database]
        numbers = dict(zip(GIVEN, given, strict=False))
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

    @cached_property
    def reads(self) -> frozenset[str]:
        """The tables by which its answer may change: a write of any other leaves it as it is.

        A link may be taken away without a word in the log, where the row that it leads to goes.
        """
        names = set(_QUOTED.findall(self.statement))
        models = [model for name, model in _tables().items() if name in names]
        links = (field for model in models for field in model._meta.fields if field.is_relation)
        ending = [
            link.related_model
            for link in links
            if link.remote_field.on_delete is SET_NULL and link.column in names
        ]
        return frozenset(model._meta.label for model in (*models, *ending))


@lru_cache
def _tables() -> dict[str, Any]:
    """By their names in the database."""
    models = apps.get_models(include_auto_created=True)
    return {model._meta.db_table: model for model in models}


_prepared: dict[Hashable, Prepared] = {}


def prepare(what: Hashable, scope: CountScope, make: Callable[[], Values]) -> Prepared:
    """The question of `make`, which is called only where this was not asked before.

    `what` and the scope say the whole question; every column has a name of its own by
    `values(name=…)` or `annotate(name=…)`.
    """
    if scope.key is None:
        return Prepared()
    key = (what, scope.key)
    known = _prepared.get(key)
    if known is None:
        if len(_prepared) >= MOST:
            _prepared.clear()
        known = _prepared[key] = _written_down(make())
    return known


def read(
    what: Hashable,
    townships: QuerySet[Township],
    periods: Sequence[Period],
    make: Callable[[], Values],
) -> list[Row]:
    """The rows of a question that is prepared."""
    return list(prepare(what, CountScope(townships, tuple(periods)), make).read())


def _written_down(rows: Values) -> Prepared:
    compiler = rows.query.get_compiler(rows.db)
    try:
        statement, params = compiler.as_sql()
    except EmptyResultSet:
        return Prepared()
    columns = [column[0] for column in (compiler.select or ())[: compiler.col_count]]
    converters = compiler.get_converters(columns)
    table = rows.model._meta.label
    return Prepared(rows.db, statement, tuple(params), table, converters)
