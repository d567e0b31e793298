"""Pair the edited rows of a re-imported sheet with the records they correct.

Row positions and serial numbers play no part. A row corrects a record only if the record came from
a sheet of the same name and is now missing from the import, the two differ in one identifying cell,
neither has another such partner, and the sheet as a whole is a later version of the earlier one.
Any other row is a new record: a duplicate can be voided, an overwritten record goes unnoticed.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any

from django.db.models import Max, Model

from daibiao.catalogue import BY_SLUG
from daibiao.events.models import Event
from daibiao.exchange.drafting.context import NEW, ImportContext
from daibiao.exchange.drafting.drafts import Draft, Source
from daibiao.exchange.drafting.keys import LOOKED_UP, identity_of, part_of_key
from daibiao.exchange.drafting.similarity import (
    BLANK,
    WEEK,
    Similarity,
    Values,
    compare_cell,
    content_key,
    contradicts,
    key_columns,
)
from daibiao.exchange.models import ImportedRow
from daibiao.registers.register import Register

MAX_RIVALS = 20  # missing records compared with one row; the limit keeps the cost linear


@dataclass(slots=True, eq=False)
class Version:
    """A record as stored or as a sheet has it.

    `ref` is the primary key of a stored record, the `correction_key` of a sheet's row. `batch` is
    the last import whose sheet contained the stored record.
    """

    key: Values
    details: Values
    ref: Any
    batch: int = 0


@dataclass(frozen=True, slots=True)
class Pair:
    """A stored record and the row that may correct it in `column`."""

    old: Version
    new: Version
    column: str
    similarity: Similarity

    @property
    def only_completes(self) -> bool:
        """Whether no identifying value is replaced, so that the pair needs no further support."""
        return self.old.key.get(self.column) in BLANK


def correction_key(row: Model, source: Source) -> tuple[Any, ...]:
    """Identify a proposed row across the two passes over one upload."""
    return (type(row), source, *content_key(type(row), vars(row)).values())


class CorrectionFinder:
    """Collects the drafts of a first pass over an upload and pairs them with stored records."""

    def __init__(self, context: ImportContext) -> None:
        self._context = context
        self._sheets: dict[tuple[type[Model], str, str, str], _Sheet] = {}
        self._present: dict[type[Model], set[int]] = defaultdict(set)

    def add(self, slug: str, drafts: Sequence[Draft], *, outdated: bool) -> None:
        """Take note of the drafts made from one line of the register `slug`.

        An `outdated` line is from the kept copy of a file that has been uploaded again: it does not
        show that its record is still in the file.
        """
        if BY_SLUG[slug].happening:
            self._add_events(BY_SLUG[slug], drafts, outdated=outdated)
            return
        for draft in drafts:
            table = type(draft.row)
            if draft.known is not None or table in LOOKED_UP or identity_of(table) == ("event",):
                continue
            sheet, mark = self._sheet(table, slug, draft.source), hash(draft.key)
            is_new = mark not in sheet.marks
            if sheet.marks and is_new and mark not in self._present[table]:
                ref = correction_key(draft.row, draft.source)
                sheet.new.append(_record(table, self._values(draft.row), ref))
            if is_new or not outdated:
                self._present[table].add(mark)

    def _add_events(self, register: Register, drafts: Sequence[Draft], *, outdated: bool) -> None:
        """The drafts alternate between an event and the register's own row for it."""
        for event, own in zip(drafts[::2], drafts[1::2], strict=True):
            if event.known is None:
                ref = correction_key(event.row, event.source)
                version = _event(register, self._values(event.row), self._values(own.row), ref)
                self._sheet(Event, register.slug, event.source).new.append(version)
            elif not outdated:
                self._present[Event].add(event.known.pk)

    def corrections(self) -> dict[tuple[Any, ...], int]:
        """Return the primary key of each corrected record by the row's `correction_key`."""
        pairs = [
            (table, pair)
            for (table, slug, *_), sheet in self._sheets.items()
            if sheet.new and sheet.batches
            for pair in sheet.pairs(BY_SLUG[slug], self._present[table])
        ]
        claims = Counter((table, pair.old.ref) for table, pair in pairs)
        return {p.new.ref: p.old.ref for table, p in pairs if claims[table, p.old.ref] == 1}

    def _sheet(self, table: type[Model], slug: str, source: Source) -> _Sheet:
        key = (table, slug, source.file, source.sheet)
        if key not in self._sheets:
            self._sheets[key] = _Sheet(table, source, self._context.township.pk)
        return self._sheets[key]

    def _values(self, row: Model) -> Values:
        """Return the row's values; a link to an unsaved row must not look like an empty cell."""
        links = row._state.fields_cache.items()
        return vars(row) | {f"{name}_id": NEW for name, to in links if to and to.pk is None}


class _Sheet:
    """The records of one table imported from a sheet earlier, and the sheet's unmatched rows."""

    def __init__(self, table: type[Model], source: Source, township: int) -> None:
        self.table = table
        self.new: list[Version] = []
        notes = ImportedRow.objects.filter(
            batch__township=township,
            batch__undone_at=None,
            table=table._meta.label,
            file=source.file,
            sheet=source.sheet,
        ).order_by()
        self.batches: dict[int, int] = dict(notes.values_list("row").annotate(Max("batch")))
        self._rows = table._default_manager.filter(pk__in=notes.values("row")).order_by()
        self._columns = [*key_columns(table)]
        self._columns += [name for name in ("standing", "hidden_speaker") if hasattr(table, name)]
        # Hashes only: an unchanged sheet of 100,000 rows is never held in memory.
        self.marks = {pk: pk for pk in self.batches} if table is Event else dict(self._marks())

    def _marks(self) -> Iterator[tuple[int, int]]:
        names = identity_of(self.table)
        for row in self._rows.values("pk", *{*names, *self._columns}).iterator():
            yield hash(tuple(part_of_key(row[name]) for name in names)), row["pk"]
            if row.get("hidden_speaker"):
                row["speaker"] = row["hidden_speaker"]
                yield hash(tuple(part_of_key(row[name]) for name in names)), row["pk"]

    def pairs(self, register: Register, present: set[int]) -> list[Pair]:
        """Return the corrections; `present` holds the marks of all rows of the upload."""
        kept = {pk for mark, pk in self.marks.items() if mark in present}
        if len(kept) == len(self.batches):
            return []
        missing, unchanged = list[Version](), list[Version]()
        for version in self._stored(register):
            version.batch = self.batches[version.ref]
            if version.ref in kept:
                version.details = {}
            (unchanged if version.ref in kept else missing).append(version)
        candidates = _candidates(self.table, missing, self.new)
        return list(_supported(_not_recurring(candidates, unchanged), missing, unchanged))

    def _stored(self, register: Register) -> Iterator[Version]:
        if self.table is not Event:
            yield from (
                _record(self.table, row, row["id"]) for row in self._rows.values().iterator()
            )
            return
        events = self._rows.filter(kind=register.happening)
        by_pk = {event["id"]: event for event in events.values()}
        for own in register.model._default_manager.filter(event__in=events).values():
            yield _event(register, by_pk[own["event_id"]], own, own["event_id"])


@cache
def _detail_columns(table: type[Model]) -> tuple[str, ...]:
    """Return the describing columns, without those that change as a matter is handled."""
    skipped = {"id", "township_id", "event_id", "household_id", "remark", "hidden_speaker"}
    skipped |= {"answer", "progress", *key_columns(table)}
    return tuple(
        field.attname
        for field in table._meta.concrete_fields
        if field.attname not in skipped
        and not (field.choices or field.has_default() or field.name.endswith("_on"))
    )


def _record(table: type[Model], values: Values, ref: Any) -> Version:
    details = {name: values[name] for name in _detail_columns(table) if values[name]}
    return Version(content_key(table, values), details, ref)


def _event(register: Register, event: Values, own: Values, ref: Any) -> Version:
    key = content_key(Event, event)
    if register.entitled:  # the title is generated from other cells
        key["title"] = str(own.get("number") or "")
    key |= {"reporter": own.get("deputy_id"), "organiser": own.get("organiser")}
    details = {name: own[name] for name in _detail_columns(register.model) if name not in key}
    return Version(key, details, ref)


def _without(version: Version, column: str) -> tuple[Any, ...]:
    return (column, *(value for name, value in version.key.items() if name != column))


def _candidates(table: type[Model], missing: list[Version], new: list[Version]) -> list[Pair]:
    """Return the unambiguous pairs that differ in at most one identifying cell."""
    found: dict[tuple[Version, Version], Pair] = {}
    # First those that differ only in standing: they must not compete for other partners.
    for columns in (("",), tuple(new[0].key)):
        taken = {version for both in found for version in both}
        for column in columns:
            buckets = defaultdict[Any, list[Version]](list)
            for old in (version for version in missing if version not in taken):
                buckets[_without(old, column)].append(old)
            for row in (version for version in new if version not in taken):
                bucket = buckets.get(_without(row, column), [])
                for old in bucket if len(bucket) <= MAX_RIVALS else ():
                    if pair := _pair(table, old, row, column):
                        found[old, row] = pair
    partners = Counter(version for both in found for version in both)
    return [pair for pair in found.values() if partners[pair.old] == partners[pair.new] == 1]


def _pair(table: type[Model], old: Version, new: Version, column: str) -> Pair | None:
    if column and any(contradicts(was, new.details.get(name)) for name, was in old.details.items()):
        return None
    similarity = compare_cell(table, column, old.key.get(column), new.key.get(column))
    if column == "held_on" and not (old.key.get("title") and any(old.details.values())):
        # Without a title and head counts, an event a few days later may well be the next one.
        similarity = min(similarity, Similarity.POSSIBLE)
    return Pair(old, new, column, similarity) if similarity else None


def _not_recurring(pairs: list[Pair], unchanged: list[Version]) -> Iterator[Pair]:
    """Drop pairs that look like the next of a series: January removed, March added."""
    columns = {pair.column for pair in pairs}
    series = {hash(_without(version, column)) for version in unchanged for column in columns}
    for pair in pairs:
        old, new = pair.old.key.get(pair.column), pair.new.key.get(pair.column)
        far = isinstance(old, date) and isinstance(new, date) and abs((new - old).days) >= WEEK
        moved = far or pair.column == "event_id"
        if not (moved and hash(_without(pair.old, pair.column)) in series):
            yield pair


def _supported(
    pairs: Iterable[Pair], missing: list[Version], unchanged: list[Version]
) -> Iterator[Pair]:
    """Keep the pairs whose sheet is recognisably a later version of the one imported before.

    Most earlier records must be found again, and uncertain changes in one column must not outnumber
    the certain rows: the same visits with every date changed are next month's visits.
    """
    by_batch: dict[int, list[Pair]] = defaultdict(list)
    for pair in pairs:
        by_batch[pair.old.batch].append(pair)
    kept, gone = Counter(v.batch for v in unchanged), Counter(v.batch for v in missing)
    for batch, group in by_batch.items():
        uncertain = Counter(p.column for p in group if p.similarity is Similarity.POSSIBLE)
        certain = kept[batch] + len(group) - uncertain.total()
        accepted = [
            p for p in group if p.similarity is Similarity.LIKELY or uncertain[p.column] <= certain
        ]
        is_revision = (kept[batch] + len(accepted)) * 2 > kept[batch] + gone[batch]
        yield from (pair for pair in accepted if is_revision or pair.only_completes)
