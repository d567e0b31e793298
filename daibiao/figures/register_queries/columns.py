"""The kinds of column by which a query narrows a register, and the rows that a value selects."""

from abc import ABC, abstractmethod
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import Q

from daibiao.figures.conditions import PeriodCondition, by_cut_off, has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.needs import Needs, Probe, column_in_use, no_row, none_blank, some_row
from daibiao.figures.source import Source
from daibiao.figures.subperiods import parse_iso_day
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period

UNTIL = "~"
SESSION = "session"  # the key of a `SessionColumn`
_NO_ROW = has(pk__isnull=True)


@dataclass(frozen=True)
class Selection:
    """The rows that have one value, what must be recorded to count them, and the value in words.

    `aliases` are the other words in which forms ask for it.
    """

    label: str
    where: PeriodCondition
    needs: Needs
    aliases: tuple[str, ...] = ()


@dataclass(frozen=True, eq=False)
class QueryColumn(ABC):
    """`key` names it in a code. It is in use where some row has a value at the lookup `path`.

    `aliases` are its other headings.
    """

    key: str
    heading: str
    path: str
    source: Source
    aliases: tuple[str, ...] = field(default=(), kw_only=True)

    @abstractmethod
    def select(self, value: str) -> Selection | None:
        """Return None for a value that the column cannot have."""

    def empty(self) -> Selection:
        """Return the rows without a value. If the column is never filled, that says nothing."""
        blank, source = has(**{f"{self.path}__isnull": True}), self.source
        return Selection("空", blank, some_row(source, f"“{self.heading}”每一行都空着", ~blank))


@dataclass(frozen=True, eq=False)
class ChoiceColumn(QueryColumn):
    """A choice, a yes or no, or a state. A state is taken on the cut-off day, not from `path`.

    If it `is_ordered`, its options ascend.
    """

    options: Mapping[str, Selection]
    is_state: bool = False
    is_ordered: bool = False

    def select(self, value: str) -> Selection | None:
        return self.options.get(value)

    def empty(self) -> Selection:
        any_choice = reduce(or_, (option.where for option in self.options.values()))
        needs = some_row(self.source, f"“{self.heading}”每一行都空着", any_choice)
        return Selection("空", ~any_choice, needs)


@dataclass(frozen=True, eq=False)
class NameColumn(QueryColumn):
    """A village, a home or a unit. A name that no row has may have been changed, so it is no 0."""

    def select(self, value: str) -> Selection:
        where, source = has(**{self.path: value}), self.source
        needs = none_blank(source, self.key, self.heading)
        return Selection(
            value, where, some_row(source, f"没有{self.heading}为“{value}”的记录", where) + needs
        )


@dataclass(frozen=True, eq=False)
class SessionColumn(QueryColumn):
    """The session at which a suggestion was submitted; the value is its first day."""

    def select(self, value: str) -> Selection | None:
        day = parse_iso_day(value)
        if day is None:
            return None
        where, label = has(**{self.path: day}), f"{_day_words(day)}的会议"
        unplaced = Probe(self.source, has(session=None, in_session=True))
        needs = some_row(self.source, f"没有{label}上提出的建议", where) + no_row(
            "有{rows}件会上提出的建议看不出是哪次会议的", unplaced
        )
        return Selection(label, where, needs)


@dataclass(frozen=True, eq=False)
class DayColumn(QueryColumn):
    """The value is a range of days: 2025-03-01~2025-06-30.

    A row that is dated only by its month or year counts if the range holds all of that. If the
    range holds only a part, the row makes the count a lower bound. The path of a list inside a
    register's rows begins with `links_to_register`.
    """

    links_to_register: int = 0

    def select(self, value: str) -> Selection | None:
        first, _, last = value.partition(UNTIL)
        ends = [parse_iso_day(first), parse_iso_day(last)]
        if ends[0] is None or ends[1] is None or ends[0] > ends[1]:
            return None
        days = Period(ends[0], ends[1])
        label = "至".join(dict.fromkeys(map(_day_words, (days.first, days.last))))
        where, unclear = self._rows_within(days)
        return Selection(label, where & by_cut_off(self.path), self._needs(days, where, unclear))

    def empty(self) -> Selection:
        """What was done after the cut-off day had no day then."""
        return replace(super().empty(), where=~by_cut_off(self.path))

    def _needs(self, days: Period, where: PeriodCondition, unclear: PeriodCondition) -> Needs:
        source = self.source

        def begins_outside(period: Period) -> Q:
            return Q(pk__isnull=period.first <= days.first <= counted_until(period))

        # A paper may have the wrong day, and then nothing was recorded on it. That is no 0.
        if self.path == source.day:
            recorded = some_row(source, "这几天没有记录", where)
        else:
            recorded = column_in_use(source, self.path, self.heading)
        return (
            recorded
            + no_row("这几天不全在统计期间内", Probe(source, PeriodCondition(begins_outside)))
            + no_row(f"有{{rows}}条记录的“{self.heading}”不知道是哪一天", Probe(source, unclear))
        )

    def _rows_within(self, days: Period) -> tuple[PeriodCondition, PeriodCondition]:
        """Return the rows that lie within the days, and those that may."""

        def between(first: date, end: date) -> PeriodCondition:
            return has(**{f"{self.path}__gte": first, f"{self.path}__lt": end})

        by_month, by_year = self._inexact_rows()
        before, after = days.first - timedelta(days=1), days.last + timedelta(days=1)
        whole_months = between(months_after(before.replace(day=1), 1), after.replace(day=1))
        whole_years = between(date(before.year + 1, 1, 1), date(after.year, 1, 1))
        months = between(days.first.replace(day=1), months_after(days.last.replace(day=1), 1))
        years = between(date(days.first.year, 1, 1), date(days.last.year + 1, 1, 1))
        within = (
            (~by_month & ~by_year & between(days.first, after))
            | (by_month & ~by_year & whole_months)
            | (by_year & whole_years)
        )
        return within, ((by_month & months) | (by_year & years)) & ~within

    def _inexact_rows(self) -> tuple[PeriodCondition, PeriodCondition]:
        """Return the rows whose date stands for a month, and those where it stands for a year."""
        *links, name = self.path.split("__")
        owner: Any = self.source.register.model if self.source.register else None
        for link in links[self.links_to_register :]:
            owner = owner._meta.get_field(link).related_model
        prefix, fields = self.path.removesuffix(name), {one.name for one in owner._meta.fields}
        by_month = by_year = _NO_ROW
        if "month_only" in fields and self.path == self.source.day:
            by_month |= has(**{f"{prefix}month_only": True})
        if "known_by_month" in fields:
            by_month |= has(**{f"{prefix}known_by_month__regex": f"(^| ){name}( |$)"})
            new_year = {f"{self.path}__month": 1, f"{self.path}__day": 1}
            by_year = has(**{f"{prefix}year_only": True}, **new_year)
        return by_month, by_year


def _day_words(day: date) -> str:
    return f"{day.year}年{day.month}月{day.day}日"
