"""The pending writes of an import, in dependency order.

Reading and evaluating are slow but need no lock; only the writes run in a transaction.
"""

from collections import deque
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field

from django.db.models import Model

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.models import Did
from daibiao.office.importing.resolve.builders.final_drafts import FINAL_BUILDERS
from daibiao.office.importing.write.rows.comparison import RowMatcher
from daibiao.office.importing.write.rows.writer import BatchWriter


@dataclass(slots=True)
class PendingWrites:
    """The drafts that an import will write, in the groups in which they were evaluated.

    The `withdrawn` records will be voided, and the `removed` rows deleted.
    """

    groups: deque[list[RowDraft]] = field(default_factory=deque)
    withdrawn: list[tuple[Model, LineAddress]] = field(default_factory=list)
    removed: Sequence[tuple[Model, LineAddress]] = ()

    @property
    def rows(self) -> int:
        """The number of proposed rows that are still to be written."""
        return sum(map(len, self.groups))

    def add(self, drafts: Sequence[RowDraft]) -> None:
        if drafts:
            self.groups.append(list(drafts))

    def write_next(self, writer: BatchWriter) -> bool:
        """Write the next group, or return False if none is left. Call within a transaction."""
        while self.withdrawn:  # first: their numbers and names become free
            writer.withdraw(*self.withdrawn.pop())
        for row, source in self.removed:
            writer.remove(row, source)
        self.removed = ()
        if not self.groups:
            return False
        writer.write(self.groups.popleft())
        return True

    def settle(self, writer: BatchWriter, context: ImportContext) -> None:
        """Write the drafts that combine registers, after all groups. Call within a transaction."""
        for build in FINAL_BUILDERS:
            drafts = build(context)
            RowMatcher(context).settle(drafts)  # a new one: it sees the rows just written
            writer.write(drafts)

    def changes(self, table: type[Model], rows: Collection[int]) -> bool:
        """Whether the import changes, voids or deletes a row with one of these primary keys."""
        leaving = (*self.withdrawn, *self.removed)
        withdrawn = any(type(row) is table and row.pk in rows for row, _ in leaving)
        return withdrawn or any(
            draft.did is Did.CHANGED and type(draft.row) is table and draft.target.pk in rows
            for draft in self._drafts()
        )

    def added(self, table: type[Model]) -> list[Model]:
        """Return the unsaved rows that the import adds to a table."""
        return [
            draft.row
            for draft in self._drafts()
            if draft.did is Did.ADDED and type(draft.row) is table
        ]

    def marks(self, table: type[Model]) -> set[int]:
        """Return the key hashes of the table's new rows."""
        drafts = (draft for draft in self._drafts() if draft.did is Did.ADDED)
        return {hash(draft.key) for draft in drafts if type(draft.row) is table}

    def _drafts(self) -> Iterator[RowDraft]:
        return (draft for group in self.groups for draft in group)
