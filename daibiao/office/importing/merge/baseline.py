"""Find the values that an import last wrote to a record that users have edited since.

This is rebuilt from the audit log, so it also exists for what earlier releases imported.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cached_property
from typing import Any

from django.db.models import Model, QuerySet

from daibiao.core.audit.models import Entry
from daibiao.core.audit.queries import edited_rows, shift_references, unmasked_history_of
from daibiao.core.registers.actions import REDACTED, unlogged_columns
from daibiao.core.registers.number_reading import Unsealer
from daibiao.office.importing.models import Did, ImportedRow
from daibiao.records.matters.models import Rework

Values = dict[str, Any]
UNKNOWN = object()  # the log keeps no identity numbers
ROWS_PER_QUERY = 200


class Baseline:
    """What earlier imports wrote to a township's records; each table is loaded on first use."""

    def __init__(self, township: int) -> None:
        self._township = township
        self._edits: dict[type[Model], dict[int, Values]] = {}
        self._table_days: dict[type[Model], set[int]] = {}
        self._children: dict[type[Model], dict[int, list[Values]]] = {}

    def notes(self, table: type[Model]) -> QuerySet[ImportedRow]:
        return ImportedRow.objects.filter(
            batch__township=self._township, batch__undone_at=None, table=table._meta.label
        )

    def starts_on_table_day(self, record: Model) -> bool:
        """Return whether an import, lacking a start date, gave the record its table's date."""
        table = type(record)
        if table not in self._table_days:
            added = self.notes(table).filter(did=Did.ADDED).only("row", "before")
            self._table_days[table] = {note.row for note in added if note.before}
        return record.pk in self._table_days[table]

    @cached_property
    def reworks(self) -> dict[int, list[Values]]:
        """The further rounds of handling of reopened opinions, by opinion id."""
        rounds = defaultdict(list)
        for row in Unsealer().dicts(Rework.objects.filter(opinion__township=self._township)):
            rounds[row["opinion_id"]].append(row)
        return dict(rounds)

    def edits(self, table: type[Model]) -> dict[int, Values]:
        """Return, by primary key, the last imported values of the columns edited since."""
        if table not in self._edits:
            chunks = in_chunks(edited_rows(table._meta.label, self._township))
            self._edits[table] = {
                pk: base for keys in chunks for pk, base in self._load(table, keys) if base
            }
        return self._edits[table]

    def _load(self, table: type[Model], keys: list[int]) -> Iterator[tuple[int, Values]]:
        notes = defaultdict[int, list[ImportedRow]](list)
        for note in self.notes(table).filter(row__in=keys).prefetch_related("batch"):
            notes[note.row].append(note)
        histories = _histories(table, notes)
        unsealer = Unsealer()
        for row in unsealer.dicts(table._default_manager.filter(pk__in=list(histories))):
            base = _typed(table, _imported_values(notes[row["id"]], histories[row["id"]]))
            base = unsealer.values(table, row["id"], base, earliest=True)
            base |= {
                n: UNKNOWN
                for n in unlogged_columns(table) & base.keys()
                if base[n] in (None, REDACTED)
            }
            yield (
                row["id"],
                {n: v for n, v in base.items() if v != row[n] and (v, row[n]) != (None, "")},
            )

    def children(self, table: type[Model], owner: str) -> dict[int, list[Values]]:
        """Return a child table's rows as last imported, by the parent id in column `owner`."""
        if table not in self._children:
            keys: set[int] = set()
            for row, did in self.notes(table).values_list("row", "did"):
                (keys.add if did == Did.ADDED else keys.discard)(row)
            found = self._children[table] = defaultdict(list)
            for chunk in in_chunks(keys):
                stored = Unsealer().dicts(table._default_manager.filter(pk__in=chunk))
                rows = {row["id"]: row | self.edits(table).get(row["id"], {}) for row in stored}
                deleted = _histories(table, {*chunk} - rows.keys()).values()
                for values in (*rows.values(), *(entries[0].change for entries in deleted)):
                    found[values.get(owner, 0)].append(values)
        return self._children[table]


def in_chunks(keys: Iterable[int]) -> Iterator[list[int]]:
    ordered = sorted(keys)
    return (ordered[at : at + ROWS_PER_QUERY] for at in range(0, len(ordered), ROWS_PER_QUERY))


def _histories(table: type[Model], keys: Iterable[int]) -> dict[int, list[Entry]]:
    places, found = [(table._meta.label, pk) for pk in keys], defaultdict(list)
    if places:
        for entry in unmasked_history_of(places):
            found[entry.row or 0].append(entry)
    return found


def _imported_values(notes: list[ImportedRow], history: list[Entry]) -> Values:
    """Return the last imported value of each column that something other than an import wrote."""
    first, base = notes[0], Values()
    # A record typed in the product starts as it stood when a file first matched it.
    typed = [e for e in history if e.pk <= first.batch.last_entry and first.did != Did.ADDED]
    imported = typed or history[:1]
    for entry in imported:
        base |= entry.change
    for note in notes:
        if note.did == Did.CHANGED and not note.restored and (own := _entry_of(note, history)):
            imported.append(own)
            base |= own.change
        base |= _stated_values(note, history)
    edited = {name for entry in history if entry not in imported for name in entry.change}
    return {name: base.get(name) for name in edited}


def _stated_values(note: ImportedRow, history: list[Entry]) -> Values:
    """Return the values that a file gave for columns which the import did not overwrite.

    Foreign keys are renumbered if the town's data has since been merged into another office's.
    """
    batch = note.batch
    if batch.last_entry >= 0:
        return note.stated or {}
    offset = batch.township_id - (history[0].township or batch.township_id)
    return shift_references(note.table, note.stated or {}, offset)


def _entry_of(note: ImportedRow, history: list[Entry]) -> Entry | None:
    batch = note.batch
    entries = [e for e in history[1:] if e.at >= batch.made_at and e.change.keys() & note.before]
    if batch.last_entry <= 0:  # from an office that joined: its log was numbered differently
        return next(iter(entries), None)
    return next((entry for entry in reversed(entries) if entry.pk <= batch.last_entry), None)


def _typed(table: type[Model], values: Values) -> Values:
    fields = (field for field in table._meta.concrete_fields if field.attname in values)
    return {field.attname: field.to_python(values[field.attname]) for field in fields}
