"""The kinds of record that a form can list: every register, villages, and mixed events."""

import csv
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache, cached_property
from importlib.resources import files

from django.db.models import QuerySet

from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Kind
from daibiao.core.registers.register import Register
from daibiao.figures.codes import require_figure
from daibiao.figures.conditions import ALWAYS, PeriodCondition
from daibiao.figures.cut_off import counted_until
from daibiao.figures.register_queries.columns import ChoiceColumn, NameColumn, QueryColumn
from daibiao.figures.register_queries.registers import QUERY_REGISTERS, QueryRegister
from daibiao.figures.source import Source, register_source
from daibiao.figures.subjects import KINDS_BY_SLUG, SubjectKind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.records.catalogue import REGISTERS
from daibiao.records.events.models import Event, EventKind

DEPUTIES, VILLAGES, EVENTS = SubjectKind.DEPUTY.register_slug, "villages", "events"
_MEETINGS = (EventKind.SESSION, EventKind.PRESIDIUM, EventKind.OTHER)
_KIND_OF_BOOK = lazy_re("(?:登记簿|登记|台账|记录|安排|发放表|汇编|名册)$")
_OTHER_WORDS = "|"  # in `wordings.tsv`, between a register's nouns and the rest of its titles
_ROWS = {DEPUTIES: "一名代表", "groups": "一个代表小组", "suggestions": "一件代表建议"}


@dataclass(frozen=True, eq=False)
class ListedRegister:
    """A kind of listable record: the rows of `source` that meet `where`; `query` filters them."""

    slug: str
    name: str
    row_name: str
    source: Source
    where: PeriodCondition = ALWAYS
    query: QueryRegister | None = None

    @property
    def register(self) -> Register | None:
        return self.source.register if self.query else None

    @property
    def subject_kind(self) -> SubjectKind | None:
        return KINDS_BY_SLUG.get(self.slug)

    @property
    def has_counts(self) -> bool:
        """Whether statistics can be counted for each of its rows, as for a deputy or a village."""
        return self.subject_kind is not None or self.slug == VILLAGES

    @property
    def default_order(self) -> str:
        return "选区" if self.slug == DEPUTIES else "日期" if self.source.day else "登记的先后"

    @cached_property
    def conditions(self) -> Mapping[str, QueryColumn]:
        """The columns by which its rows can be chosen, by key."""
        columns = self.query.columns.items() if self.query else ()
        return {key: one for key, one in columns if isinstance(one, ChoiceColumn | NameColumn)}

    @cached_property
    def title_words(self) -> list[str]:
        """The words of a list's title that name this register but filter nothing, longest first."""
        own = _KIND_OF_BOOK.sub("", self.name)
        return sorted(
            {own, *wordings_of(self.slug, "")} - {_OTHER_WORDS}, key=lambda word: (-len(word), word)
        )

    @cached_property
    def nouns(self) -> list[str]:
        """The words for this register's records; a heading may begin with one: 建议标题."""
        words = wordings_of(self.slug, "")
        named = words[: words.index(_OTHER_WORDS)] if _OTHER_WORDS in words else words
        return [_KIND_OF_BOOK.sub("", self.name), *named]


@cache
def listed_registers() -> dict[str, ListedRegister]:
    """Return all that a form can list, by slug: the registers, villages and mixed events."""
    queries = {
        query.register.slug: query for query in QUERY_REGISTERS.values() if not query.part_name
    }
    listed = [_listed(register, queries.get(register.slug)) for register in REGISTERS]
    villages = require_figure("villages.total")
    listed.append(
        ListedRegister(VILLAGES, "村（社区）", "一个村（社区）", villages.source, villages.where)
    )
    events = Source(
        name=EVENTS,
        register=None,
        rows=_events,
        township="township",
        title="title",
        noted_as=(),
        day="held_on",
    )
    listed.append(ListedRegister(EVENTS, "各类活动合在一起", "一次活动、培训或接待日", events))
    return {register.slug: register for register in listed}


def _events(townships: QuerySet[Township], period: Period) -> QuerySet[Event]:
    """Return what deputies did outside the meetings, whichever register holds it."""
    days = (period.first, counted_until(period))
    held = Event.objects.counted().filter(township__in=townships, held_on__range=days)
    return held.exclude(kind__in=_MEETINGS)


def _listed(register: Register, query: QueryRegister | None) -> ListedRegister:
    row_name = f"一{query.unit[0]}{query.subject}" if query else f"{register.name}的一条记录"
    if query is None:
        stored = {field.name for field in register.model._meta.concrete_fields}
        choices = (
            column.field for column in register.columns if column.kind in {Kind.CHOICE, Kind.YES_NO}
        )
        stock = require_figure("groups.count") if register.slug == "groups" else None
        query = QueryRegister(
            stock.source if stock else register_source(register),
            register.name,
            "条",
            fixed=tuple(field for field in choices if field in stored),
            where=stock.where if stock else ALWAYS,
        )
    elif query.unit not in {"件", "条", "次", "个", "项", "起", "场次"}:
        row_name = f"{register.name}的一条记录"
    row_name = _ROWS.get(register.slug, row_name)
    return ListedRegister(register.slug, register.name, row_name, query.source, query.where, query)


def wordings_of(slug: str, column: str) -> list[str]:
    """Return the other headings that forms use for a column; for "", the words of their titles."""
    return _wordings().get((slug, column), [])


def figures_worded(slug: str, words: str) -> list[str]:
    """Return the column sources of the statistics that the heading `words` means in a register."""
    rows = _wordings().items()
    return [link for (own, link), known in rows if own == slug and ":" in link and words in known]


@cache
def _wordings() -> dict[tuple[str, str], list[str]]:
    text = files(__package__).joinpath("wordings.tsv").read_text(encoding="utf-8")
    rows = csv.DictReader(text.splitlines(), delimiter="\t")
    return {(row["register"], row["column"]): row["wordings"].split() for row in rows}
