"""Take back an act: put back all that it wrote, on any row, unless somebody has built on it."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import IntegrityError
from django.db.models import CASCADE, JSONField, Model

from daibiao.core.audit.actions import Note, note
from daibiao.core.audit.acts import IS_DELETED, IS_FINAL, IS_NEW, UNDOES, WAS, undoable
from daibiao.core.audit.models import Entry
from daibiao.core.audit.queries import RowRef, entries_of_act, writes_about
from daibiao.core.registers.actions import TAKE_BACK, StillUsed, delete, put_back
from daibiao.core.registers.author import Author
from daibiao.core.registers.registry import all_registers
from daibiao.lib.refusal import Refused


class CannotUndo(Refused):
    """这一步不能撤销，请用“修改”更正。"""


@dataclass(frozen=True)
class Act:
    """The log entries of one act, oldest first."""

    token: str
    entries: Sequence[Entry]

    @property
    def first(self) -> Entry:
        return self.entries[0]

    @property
    def writes(self) -> list[Entry]:
        return [entry for entry in self.entries if entry.undo]

    @property
    def created(self) -> set[RowRef]:
        return {place_of(entry) for entry in self.entries if _says(entry, IS_NEW)}

    @property
    def is_final(self) -> bool:
        return any(_says(entry, IS_FINAL) for entry in self.entries)

    def concerns(self, places: Collection[RowRef]) -> bool:
        return any(place_of(entry) in places for entry in self.entries)

    def changed_columns(self, place: RowRef) -> set[str]:
        own = (entry for entry in self.entries if place_of(entry) == place)
        return {name for entry in own for name in _says(entry, WAS) or ()}


def place_of(entry: Entry) -> RowRef:
    return entry.table, entry.row or 0


def _says(entry: Entry, key: str) -> Any:
    return (entry.undo or {}).get(key)


def load_act(token: str) -> Act | None:
    entries = entries_of_act(token) if token else []
    return Act(token, entries) if entries else None


def standing_writes(places: Collection[RowRef], after: int = 0) -> list[Entry]:
    """Return the writes to the rows, oldest first, without undone acts and their undoing."""
    entries = writes_about(places, after)
    undoing = [entry for entry in entries if _says(entry, UNDOES)]
    cancelled = {act for entry in undoing for act in (entry.act, _says(entry, UNDOES))}
    return [entry for entry in entries if entry.act not in cancelled]


def is_taken_back(act: Act) -> bool:
    later = writes_about({place_of(entry) for entry in act.writes}, act.first.pk)
    return any(_says(entry, UNDOES) == act.token for entry in later)


def with_parts(places: Iterable[RowRef], *, and_users: bool = False) -> set[RowRef]:
    """Return the rows and their child rows; `and_users` adds all others that refer to them."""
    keys: dict[str, set[int]] = {}
    for table, key in places:
        keys.setdefault(table, set()).add(key)
    found = {(table, key) for table, own in keys.items() for key in own}
    for table, own in keys.items():
        for link in links_to(apps.get_model(table)):
            if and_users or link.on_delete is CASCADE:
                rows = link.related_model._default_manager.filter(**{f"{link.field.name}__in": own})
                label = link.related_model._meta.label
                found |= {(label, key) for key in rows.values_list("pk", flat=True)}
    return found


def links_to(table: type[Model]) -> Iterator[Any]:
    """Yield the foreign keys that point at the table, also those of its many-to-many tables."""
    for link in table._meta.get_fields(include_hidden=True):
        if link.auto_created and not link.concrete and (link.one_to_many or link.one_to_one):
            yield link


def find_later_writes(act: Act, related: Collection[RowRef] = ()) -> list[Entry]:
    """Return what was written since to the act's rows, to their parts, or about rows it made.

    A write to one of the `related` rows counts too.
    """
    written = {place_of(entry) for entry in act.writes}
    tables = {register.model._meta.label for register in all_registers()}
    records = {place for place in written if place[0] in tables}
    places = written | {*related} | with_parts(records) | with_parts(act.created, and_users=True)
    return [entry for entry in standing_writes(places, act.first.pk) if entry.act != act.token]


def restore(act: Act, *, township: int, by: Author, kept_tables: Collection[str] = ()) -> None:
    """Reverse the act's writes, the last first, except those to `kept_tables`.

    The caller has made sure that nothing was built on it. Raises CannotUndo or NotAllowed.
    """
    if act.is_final:
        raise CannotUndo("这一步改动了不记入历史的内容，不能撤销，请用“修改”更正。")
    try:
        with undoable():
            for entry in reversed(act.writes):
                if entry.table not in kept_tables:
                    _reverse(entry, act, township, by)
            # The rows that carry the undoing may be gone, so a row that only tells of it says so.
            told = {place_of(entry) for entry in act.entries} - {*map(place_of, act.writes)}
            for place in sorted(told):
                note_undone(act, place, township, by)
    except (IntegrityError, StillUsed, ValidationError) as error:
        raise CannotUndo("原来的内容与后来的记录冲突，没有撤销。请用“修改”更正。") from error


def _reverse(entry: Entry, act: Act, township: int, by: Author) -> None:
    table = apps.get_model(entry.table)
    if _says(entry, IS_DELETED):
        row, logged = table(pk=entry.row), entry.change
    else:
        row, logged = table._default_manager.filter(pk=entry.row).first(), _says(entry, WAS)
    if row is None:
        raise CannotUndo(CannotUndo.__doc__)
    if _says(entry, IS_NEW):
        delete(rows=[row], township=township, by=by, verb=TAKE_BACK)
        note_undone(act, place_of(entry), township, by)
    else:
        values, is_own = _parse(row, logged), by.user is not None and entry.actor == by.user
        put_back(row=row, values=values, act=act.token, township=township, by=by, is_own=is_own)


def note_undone(act: Act, place: RowRef, township: int, by: Author) -> None:
    """Log on a row that the act is undone, so that it no longer counts as the row's last."""
    table, row = place
    undone = Note(verb=TAKE_BACK, table=table, row=row, township=township, undo={UNDOES: act.token})
    note(actor=by.user, actor_name=by.name, notes=[undone])


def _parse(row: Model, logged: dict[str, Any]) -> dict[str, Any]:
    """Return logged values as the row holds them. Raises ValidationError for a link to nothing."""
    values = {}
    for field in row._meta.concrete_fields:
        if field.attname in logged:
            value = logged[field.attname]
            values[field.attname] = (
                value if isinstance(field, JSONField) else field.to_python(value)
            )
            target: Any = field.related_model
            if target and value and not target._default_manager.filter(pk=value).exists():
                raise ValidationError(field.name)
    return values
