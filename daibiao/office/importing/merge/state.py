"""Tell which earlier imports of a sheet added, changed or matched a stored record."""

from collections import defaultdict
from dataclasses import dataclass, field

from django.db.models import Model

from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.merge.baseline import Baseline
from daibiao.office.importing.merge.pairing import ImportedSheet, SheetId
from daibiao.office.importing.merge.questions import Ask
from daibiao.office.importing.models import Did
from daibiao.office.parsing.lines import LineProblem


@dataclass
class MergeState:
    """What a merge knows of earlier imports, by (file, sheet) of this upload.

    `lineage` has each sheet's earlier versions; a `revised` sheet is read by a changed plan.
    `versions` are those of the lineage that have its file name or its columns, and `same_file`
    those that are this very file, or a version with exactly its headings.

    `questions` keep rows from being written and are about the `undecided` records. `seen` are the
    stored records that the upload matched.
    """

    baseline: Baseline
    ask: Ask = lambda *_: ""
    lineage: dict[SheetId, set[ImportedSheet]] = field(default_factory=lambda: defaultdict(set))
    versions: dict[SheetId, set[ImportedSheet]] = field(default_factory=lambda: defaultdict(set))
    same_file: dict[SheetId, set[ImportedSheet]] = field(default_factory=lambda: defaultdict(set))
    revised: set[SheetId] = field(default_factory=set)
    questions: dict[LineAddress, list[LineProblem]] = field(default_factory=dict)
    undecided: set[tuple[type[Model], int]] = field(default_factory=set)
    seen: dict[type[Model], set[int]] = field(default_factory=lambda: defaultdict(set))

    def adding_version(self, sheet: SheetId, record: Model) -> ImportedSheet | None:
        """Return the earlier version of this sheet that added the record, if one did."""
        if not (record.pk and self.versions[sheet]):
            return None
        notes = self.baseline.notes(type(record)).filter(row=record.pk, did=Did.ADDED)
        origins = (ImportedSheet(*note) for note in notes.values_list("batch", "file", "sheet"))
        return next((origin for origin in origins if origin in self.versions[sheet]), None)

    def has_matched(self, sheet: SheetId, record: Model) -> bool:
        """Return whether an earlier version of this sheet matched the record but did not add it."""
        if not (record.pk and self.versions[sheet]):
            return False
        notes = self.baseline.notes(type(record)).filter(row=record.pk).exclude(did=Did.ADDED)
        origins = (ImportedSheet(*note) for note in notes.values_list("batch", "file", "sheet"))
        return any(origin in self.versions[sheet] for origin in origins)

    def has_written(self, sheet: SheetId, record: Model) -> bool:
        """Return whether an earlier version of this sheet added, changed or matched the record."""
        if not (record.pk and self.lineage[sheet]):
            return False
        notes = self.baseline.notes(type(record)).filter(row=record.pk)
        origins = (ImportedSheet(*note) for note in notes.values_list("batch", "file", "sheet"))
        return any(origin in self.lineage[sheet] for origin in origins)

    def may_withdraw(self, sheet: SheetId, record: Model, column: str = "") -> bool:
        """Return whether a file that is read anew may remove the record, or empty `column`.

        It may if its plan has changed, the same file added the record or filled the empty column,
        and no other file has listed the record since.
        """
        if not (record.pk and sheet in self.revised):
            return False
        notes = self.baseline.notes(type(record)).filter(row=record.pk)
        for note in reversed(list(notes)):
            if ImportedSheet(note.batch_id, note.file, note.sheet) not in self.same_file[sheet]:
                return False
            if note.did == Did.ADDED or note.before.get(column, True) in (None, ""):
                return True
        return False

    def owns(self, sheet: SheetId, record: Model) -> bool:
        """Return whether one line of this sheet added the record and no other has matched it."""
        notes = list(self.baseline.notes(type(record)).filter(row=record.pk).defer("before"))
        origins = {ImportedSheet(note.batch_id, note.file, note.sheet) for note in notes}
        if len({(note.batch_id, note.line) for note in notes}) > len(origins):
            return False
        return bool(notes) and notes[0].did == Did.ADDED and origins <= self.lineage[sheet]
