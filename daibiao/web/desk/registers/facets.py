"""The filters of a register list, derived from its columns."""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache, cached_property
from operator import itemgetter
from typing import Any

from django.db.models import ForeignKey, Model, Q, Value

from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.office.exports.cell_formatter import yes_or_no
from daibiao.records.matters.models.opinions import ROUND_FIELDS, Opinion
from daibiao.records.matters.models.reworks import present_round_matches, present_value
from daibiao.web.desk.registers.cells import field_path

LINKED = {Kind.VILLAGE, Kind.HOME, Kind.UNIT}
EMPTY_VALUE = "-"  # the URL value that selects empty cells
MONTHS = tuple((str(month), f"{month}月") for month in range(1, 13))
STANDINGS = tuple((str(value), str(label)) for value, label in Standing.choices)

Picks = Mapping[str, Sequence[str]]
Names = Mapping[type[Model], Mapping[int, str]]


@dataclass(frozen=True)
class Facet:
    """One filter. `path` is the lookup of a row's value; `option_of` makes it a URL value.

    With `by_round`, a reopened opinion counts under the value of its present round.
    """

    name: str
    heading: str
    path: str
    options: tuple[tuple[str, str], ...] = ()
    linked: type[Model] | None = None
    by_round: bool = False

    @cached_property
    def value(self) -> Any:
        """The lookup or expression to select for each row."""
        return present_value(self.path) if self.by_round else self.path

    def option_of(self, value: Any) -> str:
        if value is None or value == "":
            return EMPTY_VALUE
        if isinstance(value, bool):
            return "1" if value else "0"
        # Dates arrive as raw database text: 2025-03-05.
        return str(int(str(value)[5:7])) if self.name == "month" else str(value)

    def option_labels(self, names: Names) -> dict[str, str]:
        """Return the option labels by URL value, in display order."""
        if self.linked is None:
            return {**dict(self.options), EMPTY_VALUE: "未填"}
        known = names.get(self.linked, {})
        return {**{str(key): name for key, name in known.items()}, EMPTY_VALUE: "未填"}


@dataclass(frozen=True)
class Option:
    """One choice of a facet. `rows` None: too many to be counted."""

    value: str
    label: str
    rows: int | None
    is_on: bool


@cache
def build_facets(register: Register) -> tuple[Facet, ...]:
    """Standing, month and village first, then the other columns in their order."""
    facets = [Facet("standing", "状态", register.standing, STANDINGS)]
    if register.day:
        facets.append(Facet("month", "月份", register.day, MONTHS))
    rest = [facet for column in register.columns if (facet := _facet(register, column))]
    return (*facets, *sorted(rest, key=lambda facet: facet.name.rpartition("__")[2] != "village"))


def _facet(register: Register, column: Column) -> Facet | None:
    path = field_path(register.model, column.field)
    if not path or column.restricted:
        return None
    if column.kind in LINKED and isinstance(path[-1], ForeignKey):
        return Facet(column.field, column.heading, f"{column.field}_id", (), path[-1].related_model)
    if column.choices and path[-1].choices:
        options = tuple((str(value), str(label)) for value, label in column.choices.choices)
        by_round = is_by_round(register, column.field)
        return Facet(column.field, column.heading, column.field, options, by_round=by_round)
    if column.kind is Kind.YES_NO:
        return Facet(column.field, column.heading, column.field, _yes_no(column))
    return None


def is_by_round(register: Register, field: str) -> bool:
    """Whether each round of handling has its own value in this column."""
    return register.model is Opinion and field in ROUND_FIELDS


def _yes_no(column: Column) -> tuple[tuple[str, str], ...]:
    return ("1", yes_or_no(column, answer=True)), ("0", yes_or_no(column, answer=False))


def condition(facet: Facet, values: Sequence[str], year: int | None) -> Q:
    """Return the condition that a row's value is one of `values`."""
    if facet.name == "month":
        return _in_months(facet.path, sorted(map(int, values)), year)
    matches = Q(**{f"{facet.path}__in": [value for value in values if value != EMPTY_VALUE]})
    if EMPTY_VALUE in values:
        matches |= Q(**{f"{facet.path}__isnull": True})
        if not facet.linked:
            matches |= Q(**{facet.path: ""})
    return present_round_matches(matches) if facet.by_round else matches


def _in_months(path: str, months: list[int], year: int | None) -> Q:
    """Filter by a date range, and by month as well only if the months have gaps."""
    if year is None:
        return Q(**{f"{path}__month__in": months})
    matches = Q(**{f"{path}__gte": date(year, months[0], 1)})
    matches &= Q(**{f"{path}__lt": date(year + months[-1] // 12, months[-1] % 12 + 1, 1)})
    if len(months) <= months[-1] - months[0]:
        matches &= Q(**{f"{path}__month__in": months})
    return matches


def counts(
    facets: Sequence[Facet], rows: Sequence[tuple[Any, ...]], picks: Picks, lines: Mapping[int, Any]
) -> tuple[list[tuple[Any, ...]], dict[str, Counter[str]]]:
    """Return the rows that match all picks, and the row count of each facet's options.

    A row is (key, value of the first facet, …). A facet is counted under the other facets' picks
    only, so that a second option can be added to a first. Rows whose keys have one value in
    `lines` count once.
    """
    tests = {
        f.name: _make_predicate(at, f, picks[f.name])
        for at, f in enumerate(facets, 1)
        if f.name in picks
    }
    remaining = _filter_rows(rows, tests.values())
    counts = {}
    for at, facet in enumerate(facets, start=1):
        others = [test for name, test in tests.items() if name != facet.name]
        among = _filter_rows(rows, others) if facet.name in tests else remaining
        if lines:
            among = [*{(lines.get(row[0], row[0]), row[at]): row for row in among}.values()]
        counts[facet.name] = _count_options(facet, map(itemgetter(at), among))
    return remaining, counts


def _make_predicate(
    at: int, facet: Facet, values: Sequence[str]
) -> Callable[[tuple[Any, ...]], bool]:
    return lambda row: facet.option_of(row[at]) in values


def _filter_rows(rows: Sequence[tuple[Any, ...]], tests: Iterable[Any]) -> list[tuple[Any, ...]]:
    remaining = list(rows)
    for test in tests:
        remaining = [row for row in remaining if test(row)]
    return remaining


def _count_options(facet: Facet, values: Iterable[Any]) -> Counter[str]:
    counts: Counter[str] = Counter()
    for value, rows in Counter(values).items():
        counts[facet.option_of(value)] += rows
    return counts


def load_names(
    township: Township, tables: Iterable[type[Model]]
) -> dict[type[Model], dict[int, str]]:
    """Return {model: {key: name}} for the town's rows of small tables, in one query."""
    by_label = {table._meta.label: table for table in tables}
    names: dict[type[Model], dict[int, str]] = {table: {} for table in by_label.values()}
    statements = [
        _name_query(table).filter(township=township) for _, table in sorted(by_label.items())
    ]
    if statements:
        first, *others = statements
        rows = first.union(*others, all=True).order_by() if others else first
        for label, key, name in rows:
            names[by_label[label]][key] = name
    return names


@cache
def _name_query(table: type[Model]) -> Any:
    """Return the query for the names of all towns; cached, as it is slow to build."""
    rows = table._default_manager.order_by()
    return rows.annotate(label=Value(table._meta.label)).values_list("label", "pk", "name")
