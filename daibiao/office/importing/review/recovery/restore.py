"""Restore an overwritten record beside the one that replaced it.

The replacement keeps the row, since all later work was done on it. The old record gets a new row
and takes along what was attached or entered before the overwrite.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model

from daibiao.core.audit import actions as audit
from daibiao.core.registers.actions import save, values_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.registry import register_of
from daibiao.lib.refusal import Refused
from daibiao.office.importing.merge.fields import ALWAYS_COMPARED, NOT_COMPARED, is_blank_or_default
from daibiao.office.importing.merge.similarity import key_columns
from daibiao.office.importing.models import Did, ImportedRow
from daibiao.office.importing.review.recovery.detection import (
    Overwrite,
    OverwriteDetector,
    changes,
    is_missing,
)
from daibiao.office.importing.review.recovery.timeline import START, RowTimeline, decode

# Tables that refer to a record by `row` and this column instead of by a foreign key. Given by
# label because some belong to higher layers.
GENERIC_LINKS = {
    "files.Attachment": "table",
    "consents.Consent": "table",
    "matters.FormerWord": "table",
    "congress.AgendaItem": "book",
    "supervision.FollowUp": "book",
    "plans.PlanItem": "register",
    "dossier.Objection": "register",
    "reminders.Urging": "register",
}
# Resetting these would disclose a name, or count a record that somebody voided.
NEVER_RESET = frozenset(
    {
        "secret",
        "hidden_speaker",
        "hidden_phone",
        "hidden_content",
        "hidden_village_id",
        "hidden_home_id",
        "hidden_title",
        "hidden_name",
        "standing",
    }
)


@dataclass
class RestoreOutcome:
    """How many records were restored, and a message for each that could not be."""

    restored: int = 0
    failures: list[str] = field(default_factory=list)


def restore(*, numbers: Iterable[int], by: Author) -> RestoreOutcome:
    """Restore the overwritten records with these numbers, each in its own transaction.

    Those already restored or dismissed are skipped. Raises NotAllowed.
    """
    outcome, detector = RestoreOutcome(), OverwriteDetector()
    for number in sorted(numbers):
        try:
            with transaction.atomic():
                if overwrite := _review(number, detector, by, restored=True):
                    _Splitter(overwrite, detector, by).split(overwrite.row, overwrite.old)
                    outcome.restored += 1
        except (ValidationError, Refused) as error:
            reason = "；".join(getattr(error, "messages", [str(error)])).rstrip("。")
            outcome.failures.append(f"编号{number}未恢复：{reason}。请核对后手工补登。")
    return outcome


@transaction.atomic
def dismiss(*, numbers: Iterable[int], by: Author) -> int:
    """Mark these overwrites as deliberate and return how many were open. Raises NotAllowed."""
    detector = OverwriteDetector()
    return sum(_review(number, detector, by, restored=False) is not None for number in numbers)


def _review(
    number: int, detector: OverwriteDetector, by: Author, *, restored: bool
) -> Overwrite | None:
    """Mark an overwrite as restored or dismissed and return it; None if it needs no decision."""
    note = changes().select_for_update(of=["self"]).filter(pk=number, restored=None).first()
    if note is None:
        return None
    township = note.batch.township_id
    by.must_write(township)
    overwrite = detector.overwrite_of(note)
    if overwrite is None or not is_missing(overwrite):
        return None
    note.restored = restored
    note.save(update_fields=["restored"])
    change = {"restored": restored}
    entry = audit.Note(
        verb="change", table=note._meta.label, row=number, township=township, change=change
    )
    audit.note(actor=by.user, actor_name=by.name, notes=[entry])
    return overwrite


class _Splitter:
    """Separates an overwritten record from its replacement, dividing their related rows."""

    def __init__(self, overwrite: Overwrite, detector: OverwriteDetector, by: Author) -> None:
        self.overwrite, self.by = overwrite, by.asked_already()
        self.batch = overwrite.note.batch
        self.township = self.batch.township_id
        # If the row was overwritten more than once, older things belong to an older record.
        note = overwrite.note
        earlier = changes().filter(table=note.table, row=note.row, pk__lt=note.pk)
        found = map(detector.overwrite_of, earlier.exclude(restored=False).reverse())
        previous = next(filter(None, found), None)
        self.start = previous.moment if previous else START

    def split(self, row: Model, old: dict[str, Any]) -> None:
        """Save `old` as a new row, and give it the related rows from before the overwrite."""
        restored = type(row)(**old)
        self._save(restored, f"恢复被第{self.batch.pk}批导入覆盖的记录")
        self._copy_source(row, restored)
        for table, column, scope in _references(type(row)):
            for child in table._default_manager.filter(**scope, **{column: row.pk}):
                self._divide(child, column, restored)
            if _is_list(table, type(row)):
                self._recreate(table, column, row, restored)
        if register_of(type(row)) or row is self.overwrite.row:
            self._reset_manual_edits(row)
            why = f"被第{self.batch.pk}批导入覆盖的原记录已另行恢复"
            shared = "、".join(_maybe_inherited(row, old))
            self._save(row, f"{why}；{shared}可能沿用自原记录，请核对" if shared else why)

    def _divide(self, child: Model, column: str, restored: Model) -> None:
        """Move a related row to the restored record, copy it if both have it, or leave it."""
        timeline = RowTimeline(child, self.township)
        linked = timeline.last_write(column)
        if linked is None or timeline.moment(linked) > self.overwrite.moment:
            return
        notes = ImportedRow.objects.filter(table=child._meta.label, row=child.pk)
        imported_again = notes.filter(batch__gte=self.batch.pk, batch__undone_at=None).exists()
        if imported_again or _is_list(type(child), type(restored)):
            self.split(child, timeline.values_before(self.overwrite.moment) | {column: restored.pk})
        elif timeline.moment(linked) > self.start:
            setattr(child, column, restored.pk)
            self._save(child)

    def _recreate(self, table: type[Model], column: str, row: Model, restored: Model) -> None:
        """Bring back the list items, such as cosponsors, that the import deleted."""
        note = self.overwrite.note
        source = {"file": note.file, "sheet": note.sheet, "line": note.line}
        for deleted in self.batch.rows.filter(table=table._meta.label, did=Did.CHANGED, **source):
            values = decode(table, deleted.before, self.overwrite.key_offset)
            if values.get(column) == row.pk:
                self._save(table(**values | {column: restored.pk}))

    def _reset_manual_edits(self, row: Model) -> None:
        """Revert on the replacing record the edits that users made for the overwritten one."""
        table, timeline = type(row), RowTimeline(row, self.township)
        notes = changes().filter(table=row._meta.label, row=row.pk)
        imported = {entry.pk for entry in map(timeline.entry_of, notes) if entry}
        for name in values_of(row).keys() - NEVER_RESET - {*key_columns(table)}:
            edits = [
                timeline.moment(entry)
                for entry in timeline.entries[1:]
                if name in entry.change and timeline.moment(entry) > self.start
            ]
            if edits and edits[-1] < self.overwrite.moment and edits[-1][1] not in imported:
                setattr(row, name, timeline.values_before(edits[0])[name])

    def _copy_source(self, row: Model, restored: Model) -> None:
        """Link the restored row to its sheet, so that a corrected sheet finds it again."""
        source = ImportedRow.objects.filter(
            table=row._meta.label, row=row.pk, batch__lt=self.batch.pk, batch__undone_at=None
        ).last()
        if source is not None:
            ImportedRow.objects.create(
                batch=source.batch,
                table=source.table,
                row=restored.pk,
                file=source.file,
                sheet=source.sheet,
                line=source.line,
                did=Did.ADDED,
            )

    def _save(self, row: Model, why: str = "") -> None:
        save(row=row, township=self.township, by=self.by, why=why)


def _maybe_inherited(row: Model, old: dict[str, Any]) -> Iterator[str]:
    """Yield the names of the filled columns that the replacement shares with the old record.

    An empty cell never cleared a value, and the history cannot tell it from an equal cell.
    """
    for column in row._meta.concrete_fields:
        value = column.value_from_object(row)
        is_shared = value == old.get(column.attname) and not is_blank_or_default(column, value)
        if is_shared and column.name not in (*NOT_COMPARED, *ALWAYS_COMPARED):
            yield str(column.verbose_name)


def _references(table: type[Model]) -> Iterator[tuple[type[Model], str, dict[str, Any]]]:
    """Yield each table that can refer to `table`, with the column and any further filter."""
    relation: Any
    for relation in table._meta.get_fields(include_hidden=True):
        if relation.auto_created and (relation.one_to_many or relation.one_to_one):
            yield relation.related_model, relation.field.attname, {}
    register = register_of(table)
    names = [table._meta.label, *([register.slug] if register else [])]
    for label, column in GENERIC_LINKS.items():
        yield apps.get_model(label), "row", {f"{column}__in": names}


def _is_list(table: type[Model], owner: type[Model]) -> bool:
    """Whether `table` holds the child rows that one list-valued column of `owner` stands for."""
    register = register_of(owner)
    parts = (
        [owner._meta.get_field(name).related_model for name, _ in register.child_parsers]
        if register
        else []
    )
    return bool(table._meta.auto_created) or table in parts
