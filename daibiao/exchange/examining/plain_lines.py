"""Lines that say one new row and raise no question: most of a long book.

What `resolving.py`, `questions.py` and `builders/` would make of one is made at once, each name
looked up once for its whole page. A line that is in any way unusual gets no draft here, and goes
their way.
"""

from __future__ import annotations

import datetime as dt
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cache, partial
from typing import Any

from django.db.models import Model
from django.db.models.base import ModelState

from daibiao.catalogue import BY_CODE
from daibiao.exchange.builders import BUILDERS
from daibiao.exchange.builders.common import field_converters, many_to_many_columns, row_template
from daibiao.exchange.builders.households import build_visits
from daibiao.exchange.builders.plain import build_opinions
from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.drafting.drafts import Draft, Source
from daibiao.exchange.drafting.keys import key_of
from daibiao.exchange.examining.questions import NOTHING, for_the_import, must_of
from daibiao.exchange.examining.resolving import named_by
from daibiao.lib.names import Name, households_in
from daibiao.reading.lines import AMONG_NAMES, Line, RowKind
from daibiao.reading.lines import Standing as LineStanding
from daibiao.reading.values import Convert, as_text, first_of
from daibiao.registers.columns import Kind
from daibiao.registers.right import refusing
from daibiao.registers.rules import Check
from daibiao.registers.standing import Standing

ONE_ROW = (
    None,
    build_opinions,
    build_visits,
)  # builders that make one row of a line that says one thing
ONE = frozenset({int, float, bool, Decimal, dt.date})  # beside texts: values that say one thing
MOST = {Kind.ITEMS: 1, Kind.NAMES: 1000}  # how many things in a cell are still one text
HARMLESS = {AMONG_NAMES}  # a fact about its table, asked only of names that nobody knows


class Known(dict[Any, tuple[Model, Any] | None]):
    """What a cell names, asked once, with its key; None where the line must be looked at."""

    def __init__(self, find: Callable[[Any], Model | None]) -> None:
        super().__init__()
        self._find = find

    def __missing__(self, value: Any) -> tuple[Model, Any] | None:
        row = self._find(value)
        self[value] = found = None if row is None else (row, row.pk)
        return found


Everybody = Callable[[Any], Sequence[Model] | None]
Step = tuple[str, Convert, Known | None, int]


@dataclass(frozen=True, slots=True)
class Way:
    """From the values of a register's lines to its rows.

    Of each field its column, how a value is put there, what it names, and how many it may hold.
    Texts and days stand in most columns as they are. ``asks_all``: no other rule of the register
    refuses a row. ``household`` is the column that has a row for each household that it names.
    """

    table: type[Model]
    steps: Mapping[str, Step]
    texts: Mapping[str, str]
    days: Mapping[str, str]
    empty: Mapping[str, Any]
    links: Mapping[str, Model]
    remark: str
    must: tuple[str, ...]
    rules: tuple[Check, ...]
    derive: Callable[[Any], None] | None
    asks_all: bool
    lists: Mapping[str, Everybody]
    connect: Callable[[Any, ImportContext], None] | None
    household: str

    def listed(self, told: Mapping[str, Any]) -> dict[str, Sequence[Model]] | None:
        """Whom each list of a line names; None where one of them must be looked at."""
        many: dict[str, Sequence[Model]] = {}
        for name, everybody in self.lists.items():
            named = () if (value := told.get(name)) is None else everybody(value)
            if named is None:
                return None
            many[name] = named
        return many

    def row(self, told: Mapping[str, Any]) -> Model | None:
        """The row of a line, by its values; None where one of them says more than most do."""
        values, links = {**self.empty}, {**self.links}
        texts, days = self.texts, self.days
        for name, value in told.items():
            kind = type(value)
            if kind is str and name in texts:
                values[texts[name]] = value
                continue
            if kind is dt.date and name in days:
                values[days[name]] = value
                continue
            if value is None or (step := self.steps.get(name)) is None:
                continue
            column, convert, known, most = step
            if known is not None:
                if (linked := known[value]) is None:
                    return None
                links[name], values[column] = linked
            elif type(value) in ONE or (type(value) is tuple and 0 < len(value) <= most):
                values[column] = convert(value)
            else:
                return None
        row = self.table.__new__(self.table)
        row.__dict__ = values
        row._state = state = ModelState()
        state.fields_cache = links
        return row


@dataclass(slots=True)
class PlainLines:
    """Of one page: what its lines name does not change while it is read."""

    context: ImportContext
    _ways: dict[str, Way | None] = field(default_factory=dict)

    def draft(self, line: Line, source: Source) -> Draft | None:
        if line.problems or line.kind is not RowKind.DATA:
            return None
        if line.facts and line.facts.keys() != HARMLESS:
            return None
        if line.register not in self._ways:
            self._ways[line.register] = self._way(line.register)
        way = self._ways[line.register]
        if way is None or line.standing is not LineStanding.CONFIRMED:
            return None
        for name in way.must:
            if line.values.get(name) in NOTHING:
                return None
        if way.household and not _is_one_household(line.values.get(way.household)):
            return None
        return self._drafted(way, line, source)

    def _drafted(self, way: Way, line: Line, source: Source) -> Draft | None:
        day = first_of(line.values.get(BY_CODE[line.register].day))
        if day is not None and day > self.context.today:  # it will be asked about
            return None
        many = way.listed(line.values) if way.lists else {}
        if many is None or (row := way.row(line.values)) is None:
            return None
        if line.beside:  # what no field can hold stays readable
            told = vars(row)
            told[way.remark] = "；".join(filter(None, (told[way.remark], *line.beside)))
        if way.derive is not None:
            way.derive(row)
        if way.connect is not None:
            way.connect(row, self.context)
        for rule in way.rules:
            if not rule.holds(row):
                return None
        return Draft(row, key_of(row, self.context), source, many=many, asked=way.asks_all)

    def _way(self, code: str) -> Way | None:
        """None for a register whose lines may always say more than a row."""
        register = BY_CODE[code]
        table, rules, (_, named, remark) = (
            register.model,
            for_the_import(register.slug),
            named_by(code),
        )
        links, empty, changing = row_template(table)
        fields, lists = (
            field_converters(register.slug, table, ""),
            many_to_many_columns(register.slug),
        )
        if (
            register.happening
            or register.parts
            or register.slug in self.context.stages
            or BUILDERS.get(register.slug) not in ONE_ROW
            or any(register.column(name).kind is not Kind.PERSONS for name in lists)
            or any(column.implied_by for column in register.columns)
            or any(column.named_in or name not in {*fields, *lists} for name, column, _ in named)
            or not all(isinstance(rule, Check) for rule in rules)
            or changing
            or remark not in fields
        ):
            return None
        finders = {name: Known(_finder(column.kind, self.context)) for name, column, _ in named}
        everybody = cache(partial(_everybody, self.context))
        most = {column.field: MOST.get(column.kind, 0) for column in register.columns}
        steps = {
            name: (
                links[short][0] if short in links else short,
                convert,
                finders.get(name),
                most.get(name, 0),
            )
            for name, (short, convert) in fields.items()
        }
        given: dict[str, Any] = {"standing": Standing.CONFIRMED, "year": self.context.year}
        own = {name: value for name, value in given.items() if name in empty}
        here = {"township": self.context.township} if "township" in links else {}
        own |= {links[name][0]: row.pk for name, row in here.items()}
        checks = tuple(rule for rule in rules if isinstance(rule, Check))
        must = must_of(register.slug)
        return Way(
            table=table,
            steps=steps,
            texts={name: step[0] for name, step in steps.items() if step[2] is None},
            days={name: step[0] for name, step in steps.items() if step[1] is first_of},
            empty=empty | own,
            links=here,
            remark=remark,
            must=must,
            rules=checks,
            derive=register.derive,
            asks_all=all(rule in checks for rule in refusing(table)),
            lists=dict.fromkeys(lists, everybody),
            connect=register.connect,
            household=register.title if BUILDERS.get(register.slug) is build_visits else "",
        )


def _finder(kind: Kind, context: ImportContext) -> Callable[[Any], Model | None]:
    finders: dict[Kind, Callable[[Any], Model | None]] = {
        Kind.VILLAGE: partial(_village, context),
        Kind.HOME: lambda value: context.homes.find(as_text(value)),
        Kind.PERSON: partial(_person, context),
        Kind.UNIT: lambda value: context.unit(as_text(value)),
    }
    return finders.get(kind, lambda _: None)


def _village(context: ImportContext, value: Any) -> Model | None:
    match = context.villages.find(as_text(value))
    return None if match.repaired or match.several else match.village


def _person(context: ImportContext, value: Any) -> Model | None:
    """Whoever alone has exactly that name, of which nothing more is said."""
    if not isinstance(value, Name) or value.note or not context.has_roster:
        return None
    match = context.people.only(value.text)
    return match.person if match else None


def _is_one_household(named: Any) -> bool:
    """Whether a cell has only one name, behind which nothing stands and which is no number."""
    if type(named) is not tuple or len(named) != 1 or type(named[0]) is not Name:
        return False
    return not named[0].note and households_in(named[0].text) == 1


def _everybody(context: ImportContext, names: Any) -> Sequence[Model] | None:
    """Each of them, once; None where one is not known for certain."""
    named = [_person(context, name) for name in (names if type(names) is tuple else (names,))]
    found = {id(person): person for person in named if person is not None}
    return tuple(found.values()) if None not in named else None
