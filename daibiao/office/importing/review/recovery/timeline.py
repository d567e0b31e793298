"""A row's earlier values, reconstructed from the audit log."""

from collections.abc import Mapping
from typing import Any

from django.db.models import Model

from daibiao.core.audit.models import Entry
from daibiao.core.audit.queries import unmasked_history_of
from daibiao.core.registers.actions import unlogged_columns, values_of
from daibiao.office.importing.models import ImportedRow

Moment = tuple[bool, int]  # the log of an office that joined this one sorts before our own
START: Moment = (False, 0)


def decode(table: type[Model], logged: Mapping[str, Any], offset: int = 0) -> dict[str, Any]:
    """Convert logged JSON to column values, adding `offset` to foreign keys."""
    values = {}
    for field in table._meta.concrete_fields:
        if field.attname in logged and field.attname not in unlogged_columns(table):
            value = field.to_python(logged[field.attname])
            values[field.attname] = value + offset if field.is_relation and value else value
    return values


class RowTimeline:
    """The audit entries of one row, oldest first."""

    def __init__(self, row: Model, township: int) -> None:
        self.row, self.township = row, township
        self.entries = unmasked_history_of([(row._meta.label, row.pk)])

    def offset(self, entry: Entry) -> int:
        """Return the amount added to all ids since the entry by a merge into another office."""
        return self.township - (entry.township or self.township)

    def moment(self, entry: Entry) -> Moment:
        return (not self.offset(entry), entry.pk)

    def entry_of(self, note: ImportedRow) -> Entry | None:
        """Return the entry of the change that an import recorded in `note`."""
        batch = note.batch
        changes = [e for e in self.entries if e.verb == "change" and e.change.keys() & note.before]
        if batch.last_entry > 0:
            return next(
                (e for e in changes[::-1] if self.moment(e) <= (True, batch.last_entry)), None
            )
        return next((entry for entry in changes if entry.at >= batch.made_at), None)

    def values_before(self, moment: Moment) -> dict[str, Any]:
        """Return the row's values as they were just before `moment`."""
        table, values = type(self.row), values_of(self.row)
        earlier = values_of(table())
        for entry in self.entries:
            change = decode(table, entry.change)
            if self.moment(entry) < moment:
                earlier |= change
            else:
                values |= {name: earlier[name] for name in change if name in earlier}
        return values

    def last_write(self, column: str) -> Entry | None:
        return next((entry for entry in self.entries[::-1] if column in entry.change), None)

    @property
    def is_erased(self) -> bool:
        """Whether personal data was deleted from the row at somebody's request."""
        return any(entry.verb == "forget" for entry in self.entries)
