"""Save an import's rows through the registers' actions, noting each one's spreadsheet row."""

import json
from collections.abc import Sequence
from copy import copy
from typing import Any

from django.conf import settings
from django.core.serializers.json import DjangoJSONEncoder
from django.db.models import Model
from django.utils.module_loading import import_string

from daibiao.core.audit.queries import history_of
from daibiao.core.people.visibility import may_see
from daibiao.core.registers.actions import BATCH_SIZE, delete, save, save_new, values_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.dated_changes import change_from_day
from daibiao.core.registers.former_values import former_values_of
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.registry import register_of
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.drafts.identity_keys import LOOKED_UP
from daibiao.office.importing.merge.similarity import key_columns
from daibiao.office.importing.models import Did, ImportBatch, ImportedRow
from daibiao.office.importing.write.rows.related_rows import diff_related
from daibiao.records.activities.models import Activity
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.step_records import corrected_records

ADDED = str(Did.ADDED)
NOTE_COLUMNS = ("batch_id", "table", "row", "did", "before", "file", "sheet", "line")


class BatchWriter:
    """Saves one import batch's rows and notes their sources, in the caller's transaction."""

    def __init__(self, context: ImportContext, batch: ImportBatch, by: Author) -> None:
        self._context = context
        self._batch = batch
        self._by = by.asked_already()  # each line's questions were asked during evaluation
        self._township_id = context.township.pk
        self._pending_notes: list[tuple[Any, ...]] = []

    def write(self, drafts: Sequence[RowDraft]) -> None:
        """Save placeholders first, then the rows that others refer to, then the rest."""
        if not drafts:
            return
        self._write_placeholders(drafts[0].source)
        tables: dict[type[Model], list[RowDraft]] = {table: [] for table in LOOKED_UP}
        for draft in drafts:
            tables.setdefault(type(draft.row), []).append(draft)
            for dependent in draft.dependents:
                tables.setdefault(type(dependent.row), []).append(dependent)
        # An activity whose kind changes would write its training itself, before the line does.
        tables[Activity] = tables.pop(Activity, [])
        for table, group in tables.items():
            self._write_rows(group)
            self._write_related(table, group)
        for draft in tables.get(Suggestion, ()):
            self._correct_steps(draft)
        for draft in (draft for draft in drafts if draft.story and draft.twin is None):
            self._write_story(draft)
        self._flush_notes()
        for draft in (draft for draft in drafts if draft.stated):
            self._note_stated(draft)
        for draft in (draft for draft in drafts if draft.table_day):
            notes = self._batch.rows.filter(table=draft.row._meta.label, row=draft.target.pk)
            notes.filter(did=Did.ADDED).update(before={draft.table_day: None})
        for draft in (draft for draft in drafts if draft.before):
            is_completed = not draft.before.keys().isdisjoint(key_columns(type(draft.row)))
            if is_completed or draft.stated or draft.source in self._context.paired_lines:
                self._note_deliberate(draft)

    def _correct_steps(self, draft: RowDraft) -> None:
        """Update a changed suggestion's handling-step records to match its imported columns."""
        paper = draft.target
        if not (draft.did is Did.CHANGED and isinstance(paper, Suggestion)):
            return
        changed = {name.removesuffix("_id") for name in draft.before}
        assistant = draft.before.get("assist_unit_id", paper.assist_unit_id)
        for record in corrected_records(paper, changed, assistant, self._context.today):
            before = values_of(type(record)._default_manager.get(pk=record.pk))
            save(row=record, township=self._township_id, by=self._by)
            self._note(record, draft.source, Did.CHANGED, before)

    def _write_story(self, draft: RowDraft) -> None:
        """Save the problem, action and result that a row gives for its event, in this batch."""
        record: Any = draft.target
        register = register_of(type(draft.target))
        if register is None or record.pk is None:
            return
        day = record.event.held_on
        built = import_string(settings.IMPORTED_STORY_BUILDER)(
            register=register.slug,
            row=record.pk,
            township=self._context.township,
            year=day.year if day else self._context.year,
            texts=draft.story,
            is_replaceable=self._is_as_imported,
        )
        if built is None:
            return
        row, before = built
        if row.pk is None:
            self._add([row], [draft.source])
        else:
            save(row=row, township=self._township_id, by=self._by)
            self._note(row, draft.source, Did.CHANGED, before)

    def _is_as_imported(self, row: Model) -> bool:
        """Whether an import added the row, and only imports have written it since."""
        label = row._meta.label
        notes = ImportedRow.objects.filter(table=label, row=row.pk, batch__undone_at=None)
        return (
            notes.filter(did=Did.ADDED).exists()
            and len(history_of([(label, row.pk)])) <= notes.count()
        )

    def _note_deliberate(self, draft: RowDraft) -> None:
        """Mark a correction as deliberate, so that it is not listed as an overwritten record."""
        notes = self._batch.rows.filter(table=draft.row._meta.label, row=draft.target.pk)
        notes.filter(did=Did.CHANGED).update(restored=False)

    def _note_stated(self, draft: RowDraft) -> None:
        values: dict[str, Any] = {}
        for name in draft.stated:
            value = getattr(draft.row, name)
            values |= {f"{name}_id": value.pk} if isinstance(value, Model) else {name: value}
        notes = self._batch.rows.filter(table=draft.row._meta.label, row=draft.target.pk)
        notes.update(stated=as_json(values))

    def withdraw(self, record: Model, source: LineAddress) -> None:
        """Void a record, or delete it if its table has no status; undoing the batch restores it."""
        row: Any = type(record)._default_manager.filter(pk=record.pk).first()
        if hasattr(row, "standing"):
            self._note(row, source, Did.CHANGED, {"standing": row.standing})
            row.standing = Standing.VOID
            save(
                row=row,
                township=self._township_id,
                by=self._by,
                why=f"《{source.file}》里已没有这条记录",
            )
        elif row is not None:
            self._remove([row], source)
        self._flush_notes()

    def remove(self, row: Model, source: LineAddress) -> None:
        """Delete a row. Undoing the batch restores it."""
        self._remove(list(type(row)._default_manager.filter(pk=row.pk)), source)
        self._flush_notes()

    def _flush_notes(self) -> None:
        notes = (dict(zip(NOTE_COLUMNS, note, strict=True)) for note in self._pending_notes)
        ImportedRow.objects.bulk_create([ImportedRow(**note) for note in notes], BATCH_SIZE)
        self._pending_notes = []

    def _write_placeholders(self, source: LineAddress) -> None:
        context = self._context
        for rows in (context.new_units(), context.new_by_name(), context.new_homes()):
            self._add(rows, [source] * len(rows))

    def _write_rows(self, group: list[RowDraft]) -> None:
        # Changes come first: a seat must have ended before the next one is added.
        for draft in group:
            if draft.did is Did.CHANGED and draft.before:
                self._keep_former_values(draft)
                self._keep_confidential_remark(draft)
                save(row=draft.target, township=self._township_id, by=self._by, as_stated=True)
                self._note(draft.target, draft.source, Did.CHANGED, draft.before)
        added = [draft for draft in group if draft.did is Did.ADDED]
        self._add([draft.row for draft in added], [draft.source for draft in added])
        for draft in group:
            is_written = draft.did is Did.ADDED or (draft.did is Did.CHANGED and draft.before)
            if not is_written and draft.known is not None and draft.known.pk:
                self._note(draft.known, draft.source, Did.SAME)

    def _keep_confidential_remark(self, draft: RowDraft) -> None:
        """Append to a confidential opinion's remark, not replace it, if the user cannot read it."""
        row, stored = draft.target, draft.before.get("remark")
        if not (stored and isinstance(row, Opinion) and row.secret):
            return
        if not may_see(self._by, PersonalData.CONFIDENTIAL_SPEAKER, self._township_id):
            added = row.remark.removeprefix(stored).lstrip("；\n")
            row.remark = stored if added in stored else f"{stored}\n{added}"

    def _keep_former_values(self, draft: RowDraft) -> None:
        """Apply the draft's changes that start on a date, and note the history rows for an undo."""
        if not draft.dated:
            return
        record = copy(draft.target)
        vars(record).update(draft.before)
        before = set(former_values_of(record))
        for column, day, value in draft.dated:
            change_from_day(
                row=record,
                column=column,
                value=value,
                on=day,
                township=self._township_id,
                by=self._by,
            )
        after = set(former_values_of(record))
        for former in before - after:
            self._note(former, draft.source, Did.CHANGED, values_of(former))
        for former in after - before:
            self._note(former, draft.source, Did.ADDED)

    def _add(self, rows: Sequence[Model], sources: Sequence[LineAddress]) -> None:
        if not rows:
            return
        save_new(rows=rows, township=self._township_id, by=self._by)
        self._note_new(type(rows[0]), [row.pk for row in rows], sources)

    def _note_new(
        self, table: type[Model], keys: Sequence[int], sources: Sequence[LineAddress]
    ) -> None:
        batch, label = self._batch.pk, table._meta.label
        self._pending_notes += [
            (batch, label, key, ADDED, {}, *source)
            for key, source in zip(keys, sources, strict=True)
        ]

    def _note(
        self, row: Model, source: LineAddress, did: Did, before: dict[str, Any] | None = None
    ) -> None:
        what = (self._batch.pk, row._meta.label, row.pk, did, as_json(before) if before else {})
        self._pending_notes.append((*what, *source))

    def _write_related(self, table: type[Model], group: list[RowDraft]) -> None:
        new: list[Model] = []
        sources: list[LineAddress] = []
        for difference in diff_related(table, group):
            if difference.gone:
                self._remove(difference.gone, difference.draft.source)
            new += difference.new
            sources += [difference.draft.source] * len(difference.new)
        kinds = {type(row) for row in new}
        for kind in sorted(kinds, key=lambda model: model.__name__):
            pairs = [(r, s) for r, s in zip(new, sources, strict=True) if type(r) is kind]
            self._add([row for row, _ in pairs], [source for _, source in pairs])

    def _remove(self, gone: Sequence[Model], source: LineAddress) -> None:
        for row in gone:
            self._note(row, source, Did.CHANGED, values_of(row))
        delete(rows=gone, township=self._township_id, by=self._by)


def as_json(values: dict[str, Any]) -> dict[str, Any]:
    """Return the values as JSON-safe data, with dates and amounts as text."""
    stored: dict[str, Any] = json.loads(json.dumps(values, cls=DjangoJSONEncoder))
    return stored
