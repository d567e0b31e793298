"""Cache the descriptions of a period's records, and rebuild only those that a write affects.

A description depends on every table that was read to word its kind of record. In the table of a
register that `is_standalone`, it depends only on the rows that its record refers to.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import cache
from typing import Any, NamedTuple

from django.apps import apps
from django.db import connection
from django.db.models import ForeignKey, Model
from django.utils import timezone

from daibiao.core.audit.queries import READING_VERBS, RowRef
from daibiao.core.audit.versions import LoggedWrite
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.sql_cache import tables_read_by
from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.facts.kinds import KINDS, REGISTER_WORDINGS
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.facts.store import MAX_CANDIDATES, CitableRecord, ReportFacts
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event

MAX_RECORDS = 1000  # of each kind in a town; a county has only the most important
_STANDALONE = frozenset(
    BY_SLUG[wording.slug].model._meta.label
    for wording in REGISTER_WORDINGS
    if wording.is_standalone
) | {Event._meta.label}
_KEPT = "worded records"
Address = tuple[str, int]
WordRecords = Callable[[Sequence[CitableRecord], ReportFacts], Iterable[Fact | None]]


class _Line(NamedTuple):
    fact: Fact | None
    address: Address
    rows: frozenset[RowRef]  # those of the standalone tables that it was worded from


@dataclass(frozen=True)
class _WordedKind:
    lines: Mapping[int, _Line]  # by the key of the row, the most important first
    tables: frozenset[str]


@dataclass(frozen=True)
class _Worded:
    """The cached descriptions of all records as of `last_write`, with the inputs they depend on.

    `searched` are the texts in which the names of residents were looked for.
    """

    kinds: Mapping[str, _WordedKind]
    last_write: LoggedWrite
    setting: object
    notes: Mapping[Address, object]
    residents: ResidentNames
    searched: set[str]


@dataclass
class _Changes:
    """What was written since the cache was built: whole tables, single rows and notes."""

    notes: Collection[Address] = ()
    tables: set[str] = field(default_factory=set)
    whole_tables: set[str] = field(default_factory=set)
    rows: set[RowRef] = field(default_factory=set)

    def add(self, write: LoggedWrite) -> None:
        self.tables.add(write.table)
        if write.table in _STANDALONE and write.row is not None:
            keys = range(write.row, (write.last or write.row) + 1)
            self.rows.update((write.table, key) for key in keys)
        else:
            self.whole_tables.add(write.table)

    def affect(self, name: str, worded: _WordedKind) -> bool:
        has_note = any(slug == KINDS[name].register_slug for slug, _ in self.notes)
        return has_note or not self.tables.isdisjoint(worded.tables)

    def unaffected_lines(self, worded: _WordedKind) -> dict[int, _Line]:
        if not self.whole_tables.isdisjoint(worded.tables):
            return {}
        return {
            key: line
            for key, line in worded.lines.items()
            if line.address not in self.notes and self.rows.isdisjoint(line.rows)
        }


def worded_records(facts: ReportFacts, kinds: Iterable[str], word: WordRecords) -> list[Fact]:
    """Return the facts of all records of these kinds, calling `word` only for uncached ones."""
    setting, notes = _setting_of(facts), _notes_of(facts)
    earlier: _Worded | None = facts.kept.get(_KEPT)
    changes = (
        _changes_since(earlier, facts, notes) if earlier and earlier.setting == setting else None
    )
    worded = {}
    for name in kinds:
        if not (earlier and changes):
            worded[name] = _word_kind(name, facts, word, _WordedKind({}, frozenset()))
        elif changes.affect(name, before := earlier.kinds[name]):
            left = _WordedKind(changes.unaffected_lines(before), before.tables)
            worded[name] = _word_kind(name, facts, word, left)
        else:
            worded[name] = before
    if facts.log:
        searched = facts.residents.searched | (earlier.searched if earlier and changes else set())
        last_write = facts.log.writes[-1]
        facts.kept[_KEPT] = _Worded(worded, last_write, setting, notes, facts.residents, searched)
    return [line.fact for kind in worded.values() for line in kind.lines.values() if line.fact]


def _setting_of(facts: ReportFacts) -> object:
    """Return the inputs, other than residents' names, whose change invalidates the whole cache."""
    answers = {code: answer.value for code, answer in facts.stated.items() if code not in BY_CODE}
    return timezone.localdate(), facts.scope.speech_day, answers, facts.confidential_texts


def _notes_of(facts: ReportFacts) -> dict[Address, object]:
    return {
        address: [getattr(note, column.attname) for column in note._meta.concrete_fields]
        for address, note in facts.notes.items()
    }


def _changes_since(
    earlier: _Worded, facts: ReportFacts, notes: Mapping[Address, object]
) -> _Changes | None:
    """Return the writes since the cache was built; None if the whole cache is invalid."""
    writes = facts.log.writes if facts.log else ()
    if earlier.last_write not in writes:
        return None
    if not facts.residents.finds_the_same(earlier.residents, earlier.searched):
        return None
    changes = _Changes(
        {at for at in {*notes, *earlier.notes} if notes.get(at) != earlier.notes.get(at)}
    )
    for write in writes[writes.index(earlier.last_write) + 1 :]:
        if write.verb not in READING_VERBS:
            changes.add(write)
    return changes if changes.tables <= _tables_read_by_queries() else None


@cache
def _tables_read_by_queries() -> frozenset[str]:
    """Return the labels of the tables whose use shows in the SQL: all but those of `places`.

    A `ReportScope` already holds its town, and reads it without a query.
    """
    models = apps.get_models(include_auto_created=True)
    return frozenset(m._meta.label for m in models if m._meta.app_label != "places")


def _word_kind(name: str, shared: ReportFacts, word: WordRecords, left: _WordedKind) -> _WordedKind:
    """Return the descriptions of one kind's records, reusing the still valid ones in `left`."""
    facts = shared.without_records()  # or what an earlier kind has loaded would not be noticed
    limit, lines = MAX_RECORDS if facts.scope.town else MAX_CANDIDATES, dict(left.lines)
    with _noting_statements() as statements:
        rows = facts.first_rows(name, limit)
        keys = [*rows.prefetch_related(None).values_list("pk", flat=True)] if lines else []
        if lines:
            rows = facts.rows(name).filter(pk__in=[key for key in keys if key not in lines])
        records = [CitableRecord(name, row) for row in dict.fromkeys(rows)]
        for record, fact in zip(records, word(records, facts) if records else (), strict=True):
            lines[record.row.pk] = _Line(fact, record.address, _standalone_rows(record.row))
    in_order = {key: lines[key] for key in keys if key in lines} if left.lines else lines
    own_table = rows.model._meta.label  # a query that cannot match is not run
    return _WordedKind(in_order, left.tables | tables_read_by(" ".join(statements)) | {own_table})


@contextmanager
def _noting_statements() -> Iterator[set[str]]:
    statements: set[str] = set()

    def note(execute: Callable[..., Any], statement: str, *arguments: Any) -> Any:
        statements.add(statement)
        return execute(statement, *arguments)

    with connection.execute_wrapper(note):
        yield statements


def _standalone_rows(first: Model) -> frozenset[RowRef]:
    """Return the `_STANDALONE` rows that a row and its loaded relations are or refer to."""
    found: set[RowRef] = set()
    rows, seen = [first], {id(first)}
    for row in rows:
        found.update((table, getattr(row, column)) for table, column in _links_of(type(row)))
        children = vars(row).get("_prefetched_objects_cache", {}).values()
        for other in (*row._state.fields_cache.values(), *(c for of in children for c in of)):
            if other is not None and id(other) not in seen:
                seen.add(id(other))
                rows.append(other)
    return frozenset(found)


@cache
def _links_of(model: type[Model]) -> list[tuple[str, str]]:
    """Return (table, column) for each key column of a model that points to `_STANDALONE`."""
    links = (link for link in model._meta.concrete_fields if isinstance(link, ForeignKey))
    columns = [(link.remote_field.model._meta.label, link.attname) for link in links]
    columns.append((model._meta.label, "pk"))
    return [(table, column) for table, column in columns if table in _STANDALONE]
