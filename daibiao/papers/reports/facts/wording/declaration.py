"""The classes that declare how papers describe a register's records, and helpers for them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property, partial
from typing import Any, NamedTuple

from django.db.models import Q

from daibiao.figures.codes import require_figure
from daibiao.papers.reports.facts import queries
from daibiao.papers.reports.facts.details import RecordDetail, day_words, value_at
from daibiao.papers.reports.facts.queries import Rows
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.wording.story_forms import RESULT_ONLY, StoryForm
from daibiao.papers.reports.stories.sources import StorySource
from daibiao.papers.reports.stories.story import Story

RowQuery = Callable[[ReportScope], Rows]
DeputyFilter = Callable[[int], Q]
# A sentence pattern, or a function of the row that returns plain text.
Clause = str | Callable[[Any, ReportScope], str]


class RecordStatus(NamedTuple):
    """A record's status on the cut-off day: the `words` for it, and whether it is unsolved."""

    words: str = ""
    is_unsolved: bool = False


class ClosingDay(NamedTuple):
    """The date column on which a record was finished, and the verb for that: 办结, 完工."""

    column: str
    verb: str


@dataclass(frozen=True)
class RecordLine:
    """The template for a record's one-line description, used by chat models and text checks.

    The clauses of `opening` precede the record's problem and result, and those of `ending` follow
    them. A clause is left out if one of its details is unknown or held back. `{when}` stands for
    the register's day with a comma, and `{status}` for the words that `status` returns.

    With `quotes_reply`, an unsolved record without a problem or result ends with the handling
    unit's reply. With `closing`, the check also knows the day on which the record was finished.
    """

    opening: tuple[Clause, ...]
    ending: tuple[Clause, ...] = ()
    status: Callable[[Any, ReportScope, Story], RecordStatus] | None = None
    quotes_reply: bool = False
    closing: ClosingDay | None = None


@dataclass(frozen=True)
class RecordKind:
    """A set of rows that papers may cite, with the `details` that they may quote of each.

    Nothing but these details can reach a paper, and each says whether a chat model may get it. A
    paper's text is checked only against the kinds that have a `line`.
    """

    label: str
    rows: RowQuery
    details: Mapping[str, RecordDetail] = field(default_factory=dict)
    line: RecordLine | None = None
    order: tuple[str, ...] = ()  # columns that put the most important row first
    varied: tuple[str, ...] = ()  # details in which the chosen examples should differ
    identity: tuple[str, ...] = ()  # rows that agree in these details are cited once
    open_as: tuple[str, ...] = ()  # not cited as closed while one of these kinds has its duplicate
    field_detail: str = ""  # the detail that gives a row's policy area, such as roads
    parent: str = "pk"  # for rows of a child table, the column with the register's key
    prefetched: tuple[str, ...] = ()
    of_deputy: DeputyFilter | None = None  # narrows the rows in a deputy's own report
    is_related: bool = False  # `rows` itself narrows them in a paper on one event
    is_achievement: bool = False  # a row is cited only if it is shown done, or the clerk chose it
    needs_review: bool = True  # a person must read its quoted free text before a paper is signed
    register_slug: str = ""  # set by `RegisterWording`


@dataclass(frozen=True)
class Subset:
    """A `RecordKind` that selects other rows, but inherits the rest from the register's first.

    The options are those of `RecordKind`. The `line` is not inherited.
    """

    label: str
    rows: RowQuery | None = None
    line: RecordLine | None = None
    open_as: tuple[str, ...] = ()
    of_deputy: DeputyFilter | None = None
    is_related: bool = False
    is_achievement: bool = False
    needs_review: bool = True

    def applied_to(self, first: RecordKind) -> RecordKind:
        return replace(
            first,
            label=self.label,
            rows=self.rows or first.rows,
            line=self.line,
            open_as=self.open_as,
            of_deputy=self.of_deputy or first.of_deputy,
            is_related=self.is_related,
            is_achievement=self.is_achievement,
            needs_review=self.needs_review and first.needs_review,
        )


@dataclass(frozen=True)
class RegisterWording:
    """Declares which of a register's records papers may cite (`kinds`), and how to word them.

    The record's day, and the numbers and dates that the check compares, come from the `Register`.
    """

    slug: str
    kinds: Mapping[str, RecordKind | Subset] = field(default_factory=dict)
    # A row has the first kind's line whichever kind cited it, so that a sentence on a solved
    # suggestion keeps its fact when the suggestion is reopened.
    first_kind_holds_all: bool = False
    story: StoryForm = RESULT_ONLY
    # The row's own texts, as of a day, from which its problem and result are proposed.
    story_sources: Callable[[Any, date], list[StorySource]] | None = None
    is_restricted: bool = False  # not every reader of a paper may see its columns
    # Whether an event is a visit to somebody's home, so that even its title is held back.
    is_home_visit: Callable[[Any], bool] | None = None
    # No line reads a row without linking to it, so a write to one row renews only linked lines.
    is_standalone: bool = False

    @cached_property
    def resolved_kinds(self) -> dict[str, RecordKind]:
        """The kinds, each `Subset` made a `RecordKind`. Raises TypeError if the first is one."""
        resolved: dict[str, RecordKind] = {}
        for name, kind in self.kinds.items():
            if isinstance(kind, RecordKind):
                resolved[name] = replace(kind, register_slug=self.slug)
            elif resolved:
                resolved[name] = kind.applied_to(next(iter(resolved.values())))
            else:
                raise TypeError(f"{self.slug}: the first kind, {name}, cannot be a subset")
        return resolved

    @cached_property
    def worded_kinds(self) -> list[str]:
        """The names of the record kinds that declare a one-line description (`line`)."""
        return [name for name, kind in self.kinds.items() if kind.line]


event_kind = partial(RecordKind, of_deputy=queries.took_part)


def counted_by(code: str, *conditions: Q, **lookups: object) -> RowQuery:
    """Return a query for the rows that a statistic counts, so examples agree with the total."""
    require_figure(code)
    return lambda scope: queries.counted(code, scope).filter(*conditions, **lookups)


def all_rows(slug: str) -> RowQuery:
    """Return a query for a register's confirmed rows in the period."""
    return partial(queries.confirmed, slug)


def linked(path: str) -> DeputyFilter:
    """Return a filter for the rows whose column `path` is a given deputy."""
    return lambda key: Q(**{path: key})


def on_day(path: str, verb: str) -> Clause:
    """Return a clause of a date and `verb` (5月6日答复), omitted unless the date has passed."""

    def write(row: Any, scope: ReportScope) -> str:
        day = day_words(value_at(row, path), scope)
        return day and day + verb

    return write
