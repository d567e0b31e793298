"""Find records that an import overwrote with different ones, from the import and audit history."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db.models import Model, QuerySet

from daibiao.core.registers.masking import mask_value
from daibiao.core.registers.register import Register
from daibiao.core.registers.registry import register_of
from daibiao.office.importing.drafts.identity_keys import LOOKED_UP
from daibiao.office.importing.merge.similarity import (
    BLANK,
    Similarity,
    Values,
    are_distinct,
    compare_cell,
    content_key,
    distinguishing_columns,
    key_columns,
)
from daibiao.office.importing.models import Did, ImportedRow
from daibiao.office.importing.review.recovery.timeline import Moment, RowTimeline, decode
from daibiao.office.importing.write.rows.comparison import township_path
from daibiao.records.catalogue import REGISTERS
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household

SUMMARY_LENGTH = 40
BY_EVENT_KIND = {register.event_kind: register for register in REGISTERS if register.event_kind}


@dataclass(frozen=True)
class Overwrite:
    """A record that an import overwrote with a different one: `old` and `new` are its values.

    `note.pk` is the number by which users refer to it.
    """

    note: ImportedRow
    row: Model
    register: Register
    moment: Moment
    key_offset: int
    old: dict[str, Any]
    new: dict[str, Any]

    @property
    def old_summary(self) -> str:
        return self._summary(self.old)

    @property
    def new_summary(self) -> str:
        return self._summary(self.new)

    def _summary(self, values: Values) -> str:
        """Return the identifying values as text, with personal data masked as in lists."""
        table = type(self.row)
        row, parts = table(**values), []
        columns = {c.field.removeprefix("event__"): c for c in self.register.columns}
        for attname in (*key_columns(table), *distinguishing_columns(table)[:1]):
            name = attname.removesuffix("_id")
            value, column = getattr(row, name, None), columns.get(name)
            if value not in BLANK:
                text = str(column.choices(value).label if column and column.choices else value)
                parts.append(mask_value(text, column) if column and column.restricted else text)
        return " · ".join(part[:SUMMARY_LENGTH] for part in dict.fromkeys(parts))


@cache
def _tables() -> dict[str, type[Model]]:
    own = [r.model for r in REGISTERS if not r.event_kind and r.model not in LOOKED_UP]
    return {table._meta.label: table for table in own} | {Event._meta.label: Event}


def changes() -> QuerySet[ImportedRow]:
    """Return the changes to records made by finished imports that were not undone."""
    return ImportedRow.objects.filter(
        did=Did.CHANGED, table__in=_tables(), batch__undone_at=None
    ).select_related("batch__township")


def find_overwrites(township: int | None = None) -> Iterator[Overwrite]:
    """Yield the overwritten records that are still missing and unreviewed, oldest first."""
    notes = changes().filter(restored=None)
    if township is not None:
        notes = notes.filter(batch__township=township)
    detector = OverwriteDetector()
    for note in notes:
        overwrite = detector.overwrite_of(note)
        if overwrite is not None and is_missing(overwrite):
            yield overwrite


def is_missing(overwrite: Overwrite) -> bool:
    """Return whether an overwritten record is still absent: not entered again, nor erased."""
    table, old, township = type(overwrite.row), overwrite.old, overwrite.note.batch.township_id
    household = old.get("household_id")
    if household and RowTimeline(Household(pk=household), township).is_erased:
        return False
    same = {name: old[name] for name in key_columns(table)} | {township_path(table): township}
    return all(
        are_distinct(table, old, row) for row in table._default_manager.filter(**same).values()
    )


class OverwriteDetector:
    """Separates overwrites from corrections; caches what it learns about each sheet."""

    def __init__(self) -> None:
        self._sheets: dict[tuple[Any, ...], tuple[int, Counter[tuple[str, ...]]]] = {}

    def overwrite_of(self, note: ImportedRow) -> Overwrite | None:
        """Return the overwritten record behind an import's change `note`; None if it is none."""
        change = _identity_change(note)
        if change is None:
            return None
        similarity = _similarity(change)
        if similarity is Similarity.LIKELY:
            return None
        return None if similarity and self._is_revised_sheet(note) else change

    def _is_revised_sheet(self, note: ImportedRow) -> bool:
        """Return whether the sheet has as many certain rows as uncertain changes like this one."""
        key = (note.batch_id, note.table, note.file, note.sheet)
        if key not in self._sheets:
            rows = note.batch.rows.filter(table=note.table, file=note.file, sheet=note.sheet)
            found = filter(None, map(_identity_change, rows.filter(did=Did.CHANGED)))
            uncertain = Counter(
                _columns(c.note) for c in found if _similarity(c) < Similarity.LIKELY
            )
            matched = rows.exclude(did=Did.ADDED).order_by().values("row").distinct().count()
            self._sheets[key] = (matched - uncertain.total(), uncertain)
        certain, uncertain = self._sheets[key]
        return uncertain[_columns(note)] <= certain


def _columns(note: ImportedRow) -> tuple[str, ...]:
    return tuple(name for name in key_columns(_tables()[note.table]) if name in note.before)


def _identity_change(note: ImportedRow) -> Overwrite | None:
    """Return the old and new values if an import changed an identifying column; else None."""
    table = _tables()[note.table]
    columns = (*key_columns(table), *distinguishing_columns(table)[:1])
    if all(note.before.get(name) in BLANK for name in columns):
        return None
    row = table._default_manager.filter(pk=note.row).first()
    if row is None or (table is Event and _completes_event(note)):
        return None
    register = BY_EVENT_KIND.get(row.kind) if isinstance(row, Event) else register_of(table)
    timeline = RowTimeline(row, note.batch.township_id)
    entry = timeline.entry_of(note)
    if register is None or entry is None or timeline.is_erased:
        return None
    moment, offset = timeline.moment(entry), timeline.offset(entry)
    old = timeline.values_before(moment) | decode(table, note.before, offset)
    new = old | decode(table, entry.change)
    return Overwrite(note, row, register, moment, offset, old, new)


def _completes_event(note: ImportedRow) -> bool:
    """Return whether the event came from another workbook, which may name it differently."""
    earlier = ImportedRow.objects.filter(table=note.table, row=note.row, batch__lt=note.batch_id)
    return "kind" in note.before or not earlier.filter(file=note.file, sheet=note.sheet).exists()


def _similarity(change: Overwrite) -> Similarity:
    table = type(change.row)
    old, new = content_key(table, change.old), content_key(table, change.new)
    changed = [name for name in old if old[name] not in (*BLANK, new[name])]
    if change.register.default_title and not change.register.import_hints.identity[1:]:
        changed = [name for name in changed if name != "title"]  # generated from other cells
    ratings = [compare_cell(table, name, old[name], new[name]) for name in changed]
    if are_distinct(table, change.old, change.new):
        return Similarity.DIFFERENT
    weakest = min(ratings, default=Similarity.LIKELY)
    if change.register.default_title and changed:  # reception days and the like recur weekly
        weakest = min(weakest, Similarity.POSSIBLE)
    return Similarity.DIFFERENT if ratings[1:] and weakest < Similarity.LIKELY else weakest
