"""The single write path for register rows: authorise, validate, seal, save, index and log."""

from collections.abc import Iterable, Mapping, Sequence
from operator import attrgetter
from typing import Any

from django.core.exceptions import ValidationError
from django.db import IntegrityError, models, transaction

from daibiao.core.audit.actions import BulkNote, Note, log_bulk_write
from daibiao.core.audit.actions import note as note_in_audit
from daibiao.core.audit.acts import IS_DELETED, IS_FINAL, IS_NEW, UNDOES, WAS
from daibiao.core.registers import indexing, number_sealing
from daibiao.core.registers.author import Author
from daibiao.core.registers.dependents import HasDependents, dependents_of
from daibiao.core.registers.deriving import derive_columns, derive_linked_rows
from daibiao.core.registers.field_validation import validate_fields, validate_rows
from daibiao.core.registers.number_parts import erase_numbers
from daibiao.core.registers.number_reading import has_mask
from daibiao.core.registers.references import (
    fill_foreign_keys,
    validate_references,
)
from daibiao.core.registers.registry import after_insert_of, after_save_of, pairing_of, register_of
from daibiao.core.registers.rule_validation import derive, enforce_rules
from daibiao.core.registers.sealed import SEALED
from daibiao.lib.refusal import Refused

BATCH_SIZE = 500
ERASE = "forget"  # the verb of a write that removes personal data
TAKE_BACK = "take-back"
REDACTED = "（不记入日志）"


class StillUsed(Refused):
    """后来的记录还用着这些内容，不能删除。"""


def unlogged_columns(table: type[models.Model]) -> frozenset[str]:
    """Return the columns whose values must stay out of the audit log."""
    return getattr(table, "NOT_LOGGED", frozenset[str]())


def redact_change(row: models.Model, change: dict[str, Any]) -> dict[str, Any]:
    """Return `change` with the values of unlogged columns redacted."""
    unlogged = unlogged_columns(type(row))
    return {
        name: REDACTED if name in unlogged and value else value for name, value in change.items()
    }


def values_of(row: models.Model) -> dict[str, Any]:
    """Return the row's column values by attribute name, without the primary key."""
    return {
        field.attname: field.value_from_object(row)
        for field in row._meta.concrete_fields
        if not field.primary_key
    }


@transaction.atomic
def save(
    *,
    row: models.Model,
    township: int,
    by: Author,
    verb: str = "",
    why: str = "",
    as_stated: bool = False,
) -> None:
    """Validate, save and log one row, then its dependents; `verb` and `why` go into the log.

    Derived columns follow, and so does an event's row in its other register. A caller that writes
    each register from a source of its own, as an import does, passes `as_stated`: then only a
    changed kind and the columns that the program had filled are followed.

    Raises NotAllowed, ValidationError, or its subclass ConfirmationNeeded if the author must
    confirm something; then nothing is written.
    """
    by.must_write(township)
    fill_foreign_keys([row])
    pairing, is_new = pairing_of(type(row)), row.pk is None
    if pairing and is_new and not as_stated:
        pairing.prepare(row)
    before = _load_stored_values(row)
    derive_columns(row, before, as_stated=as_stated)
    derive([row])
    row.full_clean()
    validate_references([row], township)
    enforce_rules([row], township, by, before)
    row.save()  # masks the row's texts; see `SealingModel`
    if before:
        indexing.change(row, before, township)
    else:
        indexing.add([row], township)
    after = values_of(row)
    change = {name: value for name, value in after.items() if before.get(name) != value}
    change |= {name: after[name] for name in number_sealing.fields_with_new_numbers(row)}
    if verb == ERASE:
        erase_numbers(row)
    if why:
        change["why"] = why
    note = Note(
        verb=verb or ("change" if before else "add"),
        table=row._meta.label,
        row=row.pk,
        township=township,
        change=redact_change(row, change),
        undo={IS_FINAL: True} if verb == ERASE else _undo_of(row, before, change),
    )
    note_in_audit(actor=by.user, actor_name=by.name, notes=[note])
    _update_dependents(row, before, after, township, by)
    if pairing:
        pairing.follow(row, {} if is_new else before, by, verb=verb, as_stated=as_stated)


@transaction.atomic
def rewrite_texts(
    *,
    row: models.Model,
    texts: Mapping[str, Any],
    township: int,
    by: Author,
    verb: str,
    why: str = "",
) -> None:
    """Replace texts of a stored row to hide or restore something in them, then index and log it.

    No rule is checked, since an old row that breaks one must be protected too. No text may grow.
    Raises NotAllowed.
    """
    by.must_write(township)
    before, values = values_of(row), dict(texts)
    if counter := getattr(row, "SAVE_COUNTER", ""):  # so that an open editor cannot undo this
        values[counter] = before[counter] + 1
    vars(row).update(values)
    row.save(update_fields=values)
    indexing.change(row, before, township)
    after = values_of(row)
    change = {
        name: after[name]
        for name in texts
        if isinstance(after[name], str) and after[name] != before[name]
    }
    if why:
        change["why"] = why
    note = Note(
        verb=verb,
        table=row._meta.label,
        row=row.pk,
        township=township,
        change=redact_change(row, change),
        undo={IS_FINAL: True},
    )
    note_in_audit(actor=by.user, actor_name=by.name, notes=[note])


def _undo_of(
    row: models.Model, before: Mapping[str, Any], changed: Iterable[str]
) -> dict[str, Any]:
    """Return what the log must keep so that this save can be taken back."""
    if not before:
        return {IS_NEW: True}
    was = {name: before[name] for name in changed if name in before}
    unlogged = unlogged_columns(type(row))
    # Restoring a mask would keep the new number, if that has the same mask.
    is_lost = number_sealing.fields_with_new_numbers(row) or any(
        value and (name in unlogged or isinstance(row._meta.get_field(name), SEALED))
        for name, value in was.items()
    )
    return {IS_FINAL: True} if is_lost else {WAS: was}


@transaction.atomic
def put_back(
    *,
    row: models.Model,
    values: Mapping[str, Any],
    act: str,
    township: int,
    by: Author,
    is_own: bool = False,
) -> None:
    """Store and log the values that a row had before `act`; it may have been deleted since.

    No rule applies and nothing follows, since the act's other writes are put back too. Only the
    register's `guard_change` does, or its `guard_own_undo` if the act `is_own` of the author.
    """
    by.must_write(township)
    before, register = _load_stored_values(row), register_of(type(row))
    vars(row).update(values)
    guard = register and (register.guard_own_undo if is_own else register.guard_change)
    if before and guard:
        guard(row, before, by)
    row.save()
    if before:
        indexing.change(row, before, township)
    else:
        indexing.add([row], township)
    note = Note(
        verb=TAKE_BACK,
        table=row._meta.label,
        row=row.pk,
        township=township,
        change=redact_change(row, {name: vars(row)[name] for name in values}),
        undo={UNDOES: act},
    )
    note_in_audit(actor=by.user, actor_name=by.name, notes=[note])


def _update_dependents(
    row: models.Model, before: dict[str, Any], after: dict[str, Any], township: int, by: Author
) -> None:
    if isinstance(row, HasDependents):
        _save_dependents(dependents_of(row, before, after), township, by)
    for linked in derive_linked_rows(row, before):
        save(row=linked, township=township, by=by.asked_already(), as_stated=True)
    if after_save := after_save_of(type(row)):
        after_save(row, before, by)


def _save_dependents(rows: Iterable[models.Model], township: int, by: Author) -> None:
    for row in rows:
        save(row=row, township=township, by=by)


def _load_stored_values(row: models.Model) -> dict[str, Any]:
    if row.pk is None:
        return {}
    stored = type(row)._default_manager.filter(pk=row.pk).first()
    return values_of(stored) if stored else {}


@transaction.atomic
def save_new(*, rows: Sequence[models.Model], township: int, by: Author, why: str = "") -> None:
    """Validate, insert and log new rows of one model, atomically. Raises as `save` does."""
    if not rows:
        return
    by.must_write(township)
    fill_foreign_keys(rows)
    derive(rows)
    validate_references(rows, township)
    for row in rows:
        validate_fields(row)  # the database checks the constraints
    enforce_rules(rows, township, by)
    masked = number_sealing.take_numbers_of_new(rows)
    _insert(rows)
    number_sealing.store_numbers(masked)
    indexing.add(rows, township)
    _log_rows(rows, "add", township, by, why=why)
    if after_insert := after_insert_of(type(rows[0])):
        after_insert(rows, township)
    if isinstance(rows[0], HasDependents) and rows[0].DECIDES_WHEN_NEW:
        for row in rows:
            _save_dependents(dependents_of(row, {}, values_of(row)), township, by)


@transaction.atomic
def save_changed(
    *, rows: Sequence[models.Model], names: Sequence[str], township: int, by: Author, why: str = ""
) -> None:
    """Validate, store and log the fields `names` of many rows of one model, sorted by key.

    It is for a plain table: no register, no search, no dependents. The change cannot be taken
    back. Raises NotAllowed or ValidationError.
    """
    by.must_write(township)
    validate_rows(rows)
    for row in rows:
        number_sealing.take_numbers(row, names)
    type(rows[0])._default_manager.bulk_update(rows, names, BATCH_SIZE)
    number_sealing.store_numbers(rows)
    _log_rows(rows, "change", township, by, IS_FINAL, why=why)


def _insert(rows: Sequence[models.Model]) -> None:
    for row in rows:
        row.pk = None  # it may have one from a write that was rolled back
    try:
        with transaction.atomic():
            type(rows[0])._default_manager.bulk_create(rows, BATCH_SIZE)
    except IntegrityError as error:
        for row in rows:
            row.full_clean()  # raises with the message of the violated constraint
        raise ValidationError("这批登记里有重复的记录，请合并后再写入。") from error


@transaction.atomic
def delete(*, rows: Iterable[models.Model], township: int, by: Author, verb: str = "undo") -> None:
    """Delete and log rows of one model: those of an undone import, or child rows.

    Register rows are otherwise voided. Raises StillUsed if other rows refer to them, or NotAllowed.
    """
    by.must_write(township)
    doomed = sorted(rows, key=attrgetter("pk"))
    if not doomed:
        return
    table = type(doomed[0])
    is_lost = unlogged_columns(table) or any(has_mask(values_of(row)) for row in doomed)
    _log_rows(doomed, verb, township, by, IS_FINAL if is_lost else IS_DELETED)
    for start in range(0, len(doomed), BATCH_SIZE):
        keys = [row.pk for row in doomed[start : start + BATCH_SIZE]]
        indexing.remove(table, keys, township)
        number_sealing.delete_numbers(table, keys)
        try:
            _, deleted = table._default_manager.filter(pk__in=keys).delete()
        except models.ProtectedError as error:
            raise StillUsed(StillUsed.__doc__) from error
        if set(deleted) - {table._meta.label}:
            raise StillUsed(StillUsed.__doc__)
    if isinstance(doomed[0], HasDependents) and verb != TAKE_BACK:
        for row in doomed:
            _save_dependents(dependents_of(row, values_of(row), {}), township, by)


def _log_rows(
    rows: Sequence[models.Model],
    verb: str,
    township: int,
    by: Author,
    effect: str = IS_NEW,
    *,
    why: str = "",
) -> None:
    """Log a bulk write; `rows` must be sorted by primary key."""
    table = type(rows[0])
    unlogged = unlogged_columns(table)
    names = (name for name in values_of(rows[0]) if name not in unlogged)
    logged = {name: [*map(attrgetter(name), rows)] for name in names}
    if why:
        logged["why"] = [why] * len(rows)
    entry = BulkNote(
        verb=verb,
        table=table._meta.label,
        township=township,
        keys=[row.pk for row in rows],
        columns=logged,
        undo={effect: True},
    )
    log_bulk_write(actor=by.user, actor_name=by.name, notes=entry)
