"""A query over one register, its code, and the figure that counts it.

`query.suggestions@session=2026-01-22@topic=roads,water` counts rows. With `@sum=FIELD` it adds up a
column, and with `@distinct=FIELD` it counts that column's different values. Among a
condition's values, `_empty` takes the rows without one, and `_but` those with any other.
With `@earliest=KEY` it gives the earliest day in that column instead of a number.
`@in=days.…` counts it for those days instead of the period (`subperiods.py`).
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cache, reduce
from operator import add, and_, or_
from urllib.parse import quote, unquote

from daibiao.core.registers.columns import Kind as Holds
from daibiao.core.registers.incomplete_rows import is_empty
from daibiao.figures.comparisons import (
    AGAINST,
    LAST_YEAR,
    OtherDays,
    counted_in_stretch,
    counted_over,
)
from daibiao.figures.conditions import PeriodCondition, by_cut_off
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.list_figures import FIRST_DAY, list_figure
from daibiao.figures.measure import COUNT, Aggregation, distinct, total
from daibiao.figures.needs import Need, always_filled, classified, head_counts, kept, or_unknown
from daibiao.figures.register_queries.columns import (
    SESSION,
    UNTIL,
    DayColumn,
    QueryColumn,
    Selection,
)
from daibiao.figures.register_queries.registers import QUERY_REGISTERS, QueryRegister
from daibiao.figures.source import Source
from daibiao.figures.subperiods import (
    TIME,
    is_counted_apart,
    parse_iso_day,
    reaches_into,
    stretch_label,
)
from daibiao.lib.periods import Period

PREFIX = "query."
EARLIEST = "earliest"
EMPTY, ANY_BUT = "_empty", "_but"
MAX_CONDITIONS = 6
MAX_VALUES = 12  # of one condition
_NOT_IN_A_VALUE = re.compile(r"[\s\x00-\x1f【】#/@=%?,+]")
_PERSON_UNITS = frozenset({"人", "人次"})


@dataclass(frozen=True)
class Query:
    """`conditions` are the accepted values by a column's key. `of` is the measured field.

    `days` is a stretch that takes the place of the period. `earliest` is the key of a column of
    days, whose earliest is asked for instead of a number.
    """

    register: QueryRegister
    conditions: Mapping[str, Sequence[str]]
    how: Aggregation = Aggregation.COUNT
    of: str = ""
    is_of_last_year: bool = False
    days: str = ""
    earliest: str = ""

    @property
    def code(self) -> str:
        """The same for the same query, in whichever order it was written."""
        return self.own_code + (f"{AGAINST}{LAST_YEAR}" if self.is_of_last_year else "")

    @property
    def own_code(self) -> str:
        """The code for the paper's own period."""
        code = PREFIX + self.register.key
        if self.how is not Aggregation.COUNT:
            code += f"@{self.how.value}={self.of}"
        if self.earliest:
            code += f"@{EARLIEST}={self.earliest}"
        for key in self.register.columns:
            if values := sorted(set(self.conditions.get(key, ()))):
                code += f"@{key}={','.join(map(_escape, values))}"
        return f"{code}@{TIME.field}={self.days}" if self.days else code


def is_query(code: str) -> bool:
    return code.startswith(PREFIX)


def query_figure(code: str) -> Figure | None:
    """Return the figure of a query's code; None if any part of it is unknown."""
    query = parse_code(code)
    if query is None or query.code != code or len(query.conditions) > MAX_CONDITIONS:
        return None
    selections = []
    for key, values in query.conditions.items():
        selection = _any_of(query.register.columns[key], values)
        if selection is None:
            return None
        selections.append(selection)
    figure = _measured(_counting(query, selections), query)
    if query.earliest:
        return _earliest_day(figure, query)
    if query.days:
        named = replace(figure, name=stretch_label(query.days) + figure.name)
        is_known = is_counted_apart(query.days)
        if not is_known:
            return None
        return counted_in_stretch(named, query.days)
    first = _first_of_several_years(query)
    return counted_over(figure, _reaching_back_to(first)) if first else figure


def _earliest_day(counting: Figure, query: Query) -> Figure:
    column = query.register.columns[query.earliest]
    dated = replace(counting, day=column.path, where=counting.where & by_cut_off(column.path))
    name = f"{counting.name}最早的{column.heading}"
    return replace(list_figure(dated, FIRST_DAY), code=query.code, name=name)


def _first_of_several_years(query: Query) -> date | None:
    """Return the first day of a range of the rows' own days that runs over several years."""
    for value in query.conditions.get(query.register.source.day, ()):
        first, last = (parse_iso_day(end) for end in value.partition(UNTIL)[::2])
        if first and last and last - first > timedelta(days=366):
            return first
    return None


@cache
def _reaching_back_to(first: date) -> OtherDays:
    return lambda period: Period(min(first, period.first), period.last)


def _escape(value: str) -> str:
    return _NOT_IN_A_VALUE.sub(lambda match: quote(match[0], safe=""), value)


def parse_code(code: str) -> Query | None:
    key, *parts = code.removeprefix(PREFIX).split("@")
    if key not in QUERY_REGISTERS:
        return None
    register = QUERY_REGISTERS[key]
    written = {name: value for name, _, value in (part.partition("=") for part in parts)}
    conditions = {
        name: [*map(unquote, value.split(","))]
        for name, value in written.items()
        if name in register.columns
    }
    if isinstance(register.columns.get(written.get(EARLIEST, "")), DayColumn):
        return Query(register, conditions, earliest=written[EARLIEST])
    query = Query(register, conditions, days=written.get(TIME.field, ""))
    measured = {Aggregation.SUM: register.summed, Aggregation.DISTINCT: register.distinct}
    for how, fields in measured.items():
        if written.get(how.value) in fields:
            return replace(query, how=how, of=written[how.value])
    return query


def may_count_in(code: str, days: Period) -> bool:
    """Whether rows of these days can count: not so for a query of other days or their session."""
    query = parse_code(code) if is_query(code) and AGAINST not in code else None
    if query is None:
        return True
    if query.days:
        return reaches_into(query.days, days)
    dating = (query.conditions.get(key, ()) for key in (query.register.source.day, SESSION))
    return all(
        ANY_BUT in values or any(_overlaps(value, days) for value in values)
        for values in dating
        if values
    )


def _overlaps(value: str, days: Period) -> bool:
    """Whether a day or a range of days may lie in the period; an empty cell may."""
    ends = value.split(UNTIL)
    first, last = parse_iso_day(ends[0]), parse_iso_day(ends[-1])
    return first is None or last is None or (first <= days.last and days.first <= last)


def _any_of(column: QueryColumn, values: Sequence[str]) -> Selection | None:
    named = [value for value in values if value != ANY_BUT]
    selected = (column.empty() if v == EMPTY else column.select(v) for v in named[:MAX_VALUES] if v)
    known = [one for one in selected if one]
    if not known or len(known) != len(named):
        return None
    labels = "或".join(one.label for one in known)
    where, needs = (
        reduce(or_, (one.where for one in known)),
        reduce(add, (one.needs for one in known)),
    )
    if ANY_BUT not in values:
        return Selection(f"{column.heading}为{labels}", where, needs)
    # A row whose cell is blank may have the value that is left out.
    return Selection(f"{column.heading}不是{labels}", ~where, or_unknown(needs))


def _counting(query: Query, selections: Sequence[Selection]) -> Figure:
    register, source = query.register, query.register.source
    narrowed = "、".join(one.label for one in selections)
    stock = register.stock
    needs = stock.needs if stock else kept(source)
    for one in selections:
        others = [_possible_rows(other, source) for other in selections if other is not one]
        among = reduce(and_, others, register.where)
        required = tuple(_only_among(need, source, among) for need in one.needs.required)
        needs += replace(one.needs, required=required, closed_by_zero=frozenset())
    return Figure(
        code=query.code,
        name=f"（{narrowed}）" if narrowed else "",
        unit=register.unit,
        kind=Kind.STOCK if stock else Kind.FLOW,
        source=source,
        measure=stock.measure if stock else COUNT,
        counts=(stock.counts if stock else f"期内的{register.subject}")
        + (f"；只数{narrowed}的" if narrowed else ""),
        where=reduce(and_, (one.where for one in selections), register.where),
        needs=needs,
    )


def _finds_unclear_rows(need: Need, source: Source) -> bool:
    return need.finds_faults and need.probes[0].source is source


def _possible_rows(selection: Selection, source: Source) -> PeriodCondition:
    """Return the selected rows, and those of which the records do not say."""
    needs = (need for need in selection.needs.required if _finds_unclear_rows(need, source))
    return reduce(or_, (need.probes[0].where for need in needs), selection.where)


def _only_among(need: Need, source: Source, rows: PeriodCondition) -> Need:
    """A blank cell matters only in a row that the other conditions may select."""
    if not _finds_unclear_rows(need, source):
        return need
    first, *others = need.probes
    return replace(need, probes=(replace(first, where=first.where & rows), *others))


def _measured(counting: Figure, query: Query) -> Figure:
    """Return the figure with the query's measure, and the name and the unit of that."""
    register, source, field = query.register, counting.source, query.of
    if query.how is Aggregation.COUNT:
        unit = _unit_of_persons(query) if counting.unit in _PERSON_UNITS else counting.unit
        return replace(counting, name=register.subject + counting.name, unit=unit)
    column = register.register.column(field)
    if query.how is Aggregation.SUM:
        has_persons = column.unit in _PERSON_UNITS and not register.stock
        needs = (head_counts if has_persons else always_filled)(source, field)
        return replace(
            counting,
            name=f"{register.subject}的{column.heading}合计{counting.name}",
            unit=_unit_of_persons(query) if has_persons else column.unit.replace("㎡", "平方米"),
            measure=total(field),
            needs=counting.needs + needs,
        )
    blank = PeriodCondition(lambda _: is_empty(register.register.model, field))
    needs = classified(source, field, counting.where)
    return replace(
        counting,
        name=f"{register.subject}涉及的{column.heading}{counting.name}",
        unit="名" if column.kind is Holds.PERSON else "个",
        measure=distinct(field),
        where=counting.where & ~blank,
        needs=counting.needs + needs,
    )


def _unit_of_persons(query: Query) -> str:
    """Return 人 for a single day, else 人次: over several days, somebody may have come twice."""
    days = query.conditions.get(query.register.source.day, ())
    is_one_day = len(days) == 1 and UNTIL in days[0] and len(set(days[0].split(UNTIL))) == 1
    return "人" if is_one_day else "人次"
