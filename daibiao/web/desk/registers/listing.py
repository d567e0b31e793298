"""One page of a register's rows, and by what they can be narrowed: a fixed number of queries.

Up to MANY rows every row is looked at once: the counts beside the options, the order and the page
follow from one query. Beyond that nothing is counted one by one, and only the book's own order
is offered, which an index gives without reading the rows.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from contextlib import nullcontext
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.core.exceptions import EmptyResultSet
from django.db import connection
from django.db.models import (
    Case,
    F,
    ForeignKey,
    IntegerField,
    Model,
    Q,
    QuerySet,
    TextField,
    Value,
    When,
)
from django.db.models.functions import Cast, Coalesce
from django.http import HttpRequest

from daibiao.places.models import Township
from daibiao.registers.index_order import prefer_index_order
from daibiao.registers.keys import Keys
from daibiao.registers.register import Register
from daibiao.web.desk.registers.asking import WantedRows
from daibiao.web.desk.registers.cells import path_of
from daibiao.web.desk.registers.facets import (
    Facet,
    Names,
    Option,
    condition,
    counts,
    facets_of,
    names_of,
)
from daibiao.web.desk.registers.finding import MANY, Found, places_of, rows_with
from daibiao.web.paging import Page

Rows = QuerySet[Model]
Values = tuple[Any, ...]
WALKED = 1_000  # rows with frequent words: each one is read until so many are found
COUNTED = 200_000  # rows of a whole book: an index counts them, but not for nothing


@dataclass(frozen=True, kw_only=True)
class ListedRows:
    """`keys` are the rows of the page in their order. `is_many`: there are more than `total`."""

    keys: list[int]
    page: Page
    total: int
    is_many: bool
    options: dict[str, list[Option]]
    facets: tuple[Facet, ...] = ()


def year_path(register: Register) -> str:
    """The column by which a row belongs to a year; empty for a stock, which has none."""
    return register.day or ("year" if path_of(register.model, "year") else "")


def in_year(register: Register, year: int | None) -> Q:
    path = year_path(register)
    if not path or year is None:
        return Q()
    if path == "year":
        return Q(year=year)
    return Q(**{f"{path}__range": (date(year, 1, 1), date(year, 12, 31))})


def of_town(register: Register, town: Township, year: int | None) -> Rows:
    """The town's rows; of a book kept by date those of one year, if a year is said."""
    rows: Rows = register.model._default_manager.filter(**{register.township: town})
    return rows.filter(in_year(register, year)).order_by()


def listed(
    register: Register, town: Township, year: int | None, wanted: WantedRows, request: HttpRequest
) -> ListedRows:
    """What stands on the page that the request asks for."""
    names = names_of(town, _named_tables(register, wanted))
    looked = rows_with(register, town, wanted.each_word, names) if wanted.words else None
    book = of_town(register, town, year)
    most = MANY if wanted.is_narrowed else _most_counted(register)
    there = _up_to(most, book) if looked is None else 0
    few = there <= MANY if looked is None else looked.keys is not None
    if not few and not wanted.is_narrowed:
        return _whole(register, book, there, wanted, names, request)
    rows = _searched(register, town, year, wanted, looked, few=few)
    most = WALKED if wanted.words and not few else MANY
    with prefer_index_order() if most == WALKED else nullcontext():
        values = _values(register, rows.order_by(*_order(register, wanted, few=few)), most)
    if len(values) > most:
        page = Page.asked(request, most, wanted.size)
        keys = [row[0] for row in values[page.stretch]]
        return _uncounted(register, keys, page, wanted, names)
    if wanted.sort and not few:
        values = _values(register, rows.order_by(*_order(register, wanted, few=True)), most)
    return _counted(register, values, wanted, names, request)


def all_keys(register: Register, town: Township, year: int | None, wanted: WantedRows) -> list[int]:
    """Every row that is asked for, however many there are."""
    names = names_of(town, _named_tables(register, wanted))
    looked = rows_with(register, town, wanted.each_word, names) if wanted.words else None
    rows = _searched(register, town, year, wanted, looked, few=False)
    return list(rows.order_by("pk").values_list("pk", flat=True))


def _named_tables(register: Register, wanted: WantedRows) -> set[type[Model]]:
    tables = {facet.linked for facet in facets_of(register) if facet.linked}
    return tables | {table for _, table in places_of(register).links} if wanted.words else tables


def _searched(
    register: Register,
    town: Township,
    year: int | None,
    wanted: WantedRows,
    looked: Found | None,
    *,
    few: bool,
) -> Rows:
    """The rows with the words; what is picked is left to the caller where they are few."""
    months = wanted.picked.get("month", [])
    if looked is None or looked.keys is None:
        # one range of days: a database would take the year's and leave the month's
        rows = of_town(register, town, None if months and year and not few else year)
    else:
        rows = _of_keys(register, town, year, looked.keys)
    rows = rows.filter(looked.condition) if looked else rows
    if few:
        return rows
    for facet in facets_of(register):
        if facet.name in wanted.picked:
            rows = rows.filter(condition(facet, wanted.picked[facet.name], year))
    return rows


def _of_keys(register: Register, town: Township, year: int | None, keys: frozenset[int]) -> Rows:
    """Rows that are known by their keys: town and year are asked so that no index is walked."""
    rows: Rows = register.model._default_manager.filter(pk__in=Keys(keys)).order_by()
    rows = rows.annotate(its_town=Coalesce(F(register.township), F(register.township)))
    rows = rows.filter(its_town=town.pk)
    if year_path(register) == register.day and register.day and year is not None:
        rows = rows.annotate(its_day=Coalesce(F(register.day), F(register.day)))
        return rows.filter(its_day__range=(date(year, 1, 1), date(year, 12, 31)))
    return rows.filter(in_year(register, year))


def _most_counted(register: Register) -> int:
    """Up to how many rows are counted: fewer where no index of the town helps."""
    return MANY if "__" in register.township else COUNTED


def _up_to(most: int, rows: Rows) -> int:
    """How many there are; one more than `most` stands for all that are beyond."""
    return rows.values("pk")[: most + 1].count()


def _values(register: Register, rows: Rows, most: int) -> list[Values]:
    """The key and the value of each facet of up to `most` rows and one more.

    As the database says them: ten thousand days need not become dates to be counted by month.
    """
    read = [
        Cast(facet.path, TextField()) if facet.name == "month" else facet.value
        for facet in facets_of(register)
    ]
    query = rows.values_list("pk", *read)[: most + 1].query
    try:
        statement, params = query.sql_with_params()
    except EmptyResultSet:
        return []
    with connection.cursor() as cursor:
        cursor.execute(statement, params)
        return list(cursor.fetchall())


def _counted(
    register: Register, values: list[Values], wanted: WantedRows, names: Names, request: HttpRequest
) -> ListedRows:
    facets = facets_of(register)
    left, counted = counts(facets, values, wanted.picked)
    page = Page.asked(request, len(left), wanted.size)
    return ListedRows(
        keys=[row[0] for row in left[page.stretch]],
        page=page,
        total=len(left),
        is_many=False,
        options={f.name: _options(f, counted[f.name], wanted, names) for f in facets},
        facets=facets,
    )


def _whole(
    register: Register,
    rows: Rows,
    total: int,
    wanted: WantedRows,
    names: Names,
    request: HttpRequest,
) -> ListedRows:
    """A page of the whole book in its own order, for lists too long to be counted by facet."""
    most = _most_counted(register)
    page = Page.asked(request, min(total, most), wanted.size)
    keys = _stretch(register, rows, page, is_whole=total <= most)
    return replace(_uncounted(register, keys, page, wanted, names), is_many=total > most)


def _uncounted(
    register: Register, keys: list[int], page: Page, wanted: WantedRows, names: Names
) -> ListedRows:
    facets = facets_of(register)
    return ListedRows(
        keys=keys,
        page=page,
        total=page.total,
        is_many=True,
        options={f.name: _options(f, None, wanted, names) for f in facets},
        facets=facets,
    )


def _stretch(register: Register, rows: Rows, page: Page, *, is_whole: bool) -> list[int]:
    """The keys of one page; of a book counted to its end, a late page is found from there."""
    keys = rows.values_list("pk", flat=True)
    if page.start <= page.total // 2 or not is_whole:
        return list(keys.order_by(*_own_order(register))[page.stretch])
    backwards = [_turned(name) for name in _own_order(register)]
    before_end = page.total - page.last_row
    page_keys = keys.order_by(*backwards)[before_end : before_end + page.last_row - page.start]
    return list(reversed(page_keys))


def _turned(name: str) -> str:
    return name[1:] if name.startswith("-") else f"-{name}"


def _own_order(register: Register) -> list[str]:
    return [f"-{register.day}", "-pk"] if register.day else ["pk"]


def _order(register: Register, wanted: WantedRows, *, few: bool) -> list[Any]:
    if not wanted.sort or not few:
        return list(_own_order(register))
    name = wanted.sort.removeprefix("-")
    by = _sort_key(register, name)
    is_down = wanted.sort.startswith("-")
    first = by.desc(nulls_last=True) if is_down else by.asc(nulls_last=True)
    return [first, *_own_order(register)]


def _sort_key(register: Register, name: str) -> Any:
    """Choices in the order in which they were declared, linked rows by name."""
    column, path = register.column(name), path_of(register.model, name)
    if column.choices and path[-1].choices:
        places = [When(**{name: value}, then=at) for at, value in enumerate(column.choices.values)]
        return Case(*places, default=Value(len(places)), output_field=IntegerField())
    return F(f"{name}__name") if isinstance(path[-1], ForeignKey) else F(name)


def _options(
    facet: Facet, counted: Counter[str] | None, wanted: WantedRows, names: Names
) -> list[Option]:
    """Those that some row has or that are picked; all of them where nothing was counted."""
    picked: Sequence[str] = wanted.picked.get(facet.name, ())
    options = []
    for value, label in facet.words(names).items():
        rows = None if counted is None else counted[value]
        if rows != 0 or value in picked:
            options.append(Option(value, label, rows, value in picked))
    return options
