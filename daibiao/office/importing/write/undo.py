"""Undo a whole import, unless something has been changed since."""

from collections.abc import Iterable
from itertools import groupby
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max, Model
from django.utils import timezone

from daibiao.core.audit.queries import changed_since
from daibiao.core.registers.actions import StillUsed, delete, save
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.office.importing.companion import load_companion
from daibiao.office.importing.models import Did, ImportBatch, ImportedRow
from daibiao.office.importing.write.retained_workbooks import release_batch, written_later

EDITED = "edited"  # key in a batch's summary: its rows were edited before it finished


class NoSuchBatch(Refused):
    """There is no such import, or it has been undone already."""


class LaterEdits(Refused):
    """Something was changed after the import, and undoing the import would lose that."""


@transaction.atomic
def undo(*, batch: int, by: Author) -> ImportBatch:
    """Undo an import, all or nothing. Raises NoSuchBatch, LaterEdits, NotAllowed."""
    import_batch = ImportBatch.objects.select_for_update().filter(pk=batch).first()
    if import_batch is None:
        raise NoSuchBatch(f"没有第{batch}批导入，请核对批号。")
    by.must_write(import_batch.township_id)
    if import_batch.undone_at is not None:
        raise NoSuchBatch(f"第{batch}批导入已经撤销过了。")
    check_untouched(import_batch)
    if later := written_later(import_batch):
        raise LaterEdits(f"第{batch}批导入里等着的行后来由第{later}批写入了，请先撤销第{later}批。")
    load_companion().undo_items(import_batch, by)
    try:
        notes = import_batch.rows.order_by("-pk").iterator(chunk_size=2000)
        revert_rows(notes, import_batch.township_id, by)
    except ValidationError as error:
        reasons = "；".join(error.messages)
        raise LaterEdits(f"第{batch}批导入以前的内容不能再写回：{reasons}没有撤销。") from error
    except StillUsed as error:
        raise LaterEdits(f"第{batch}批导入的内容后来已被别的记录引用，不能整批撤销。") from error
    import_batch.undone_at = timezone.now()
    import_batch.save(update_fields=["undone_at"])
    release_batch(import_batch)
    return import_batch


def check_untouched(batch: ImportBatch) -> None:
    """Raise LaterEdits if a later import or a user changed what this batch wrote."""
    if batch.last_entry < 0:  # ops/town_merge: what was changed since stands in another log
        raise LaterEdits(f"第{batch.pk}批是并入以前在别的电脑上导入的，不能整批撤销。")
    if batch.told.get(EDITED):
        raise LaterEdits(
            f"第{batch.pk}批导入还在写入时，已有人改过其中的内容，整批撤销会丢掉这些修改，没有撤销。"
        )
    if batch.rows.filter(did=Did.CHANGED, restored=True).exists():
        raise LaterEdits(
            f"第{batch.pk}批导入覆盖的记录已经恢复，不能整批撤销。请逐条作废不需要的记录。"
        )
    written = batch.rows.exclude(did=Did.SAME)
    later = ImportedRow.objects.filter(
        batch__township=batch.township, batch__pk__gt=batch.pk, batch__undone_at=None
    )
    changed = later.filter(did=Did.CHANGED).values_list("table", "row")
    written_keys = set(written.values_list("table", "row"))
    if any(place in written_keys for place in changed):
        newest = later.aggregate(newest=Max("batch"))["newest"]
        raise LaterEdits(
            f"第{batch.pk}批导入的内容后来又被第{newest}批导入改过，请先撤销第{newest}批。"
        )
    if touched := changed_since(batch.last_entry, written_keys):
        raise LaterEdits(
            f"第{batch.pk}批导入后有{touched}处内容已被修改，整批撤销会丢掉这些修改，没有撤销。"
        )


def revert_rows(notes: Iterable[ImportedRow], township: int, by: Author) -> None:
    """Revert the changes in an import's `notes`, newest first.

    Raises ValidationError, StillUsed.
    """
    written = (note for note in notes if note.did != Did.SAME)
    for (label, _), rows in groupby(written, key=lambda note: (note.table, note.did)):
        _revert_table(label, list(rows), township, by.asked_already())


def _revert_table(label: str, rows: list[ImportedRow], township: int, by: Author) -> None:
    table: type[Model] = apps.get_model(label)
    stored = table._default_manager.in_bulk([row.row for row in rows])
    if rows[0].did == Did.ADDED:
        gone = [stored[row.row] for row in rows if row.row in stored]
        delete(rows=gone, township=township, by=by)
        return
    for row in rows:
        restored = stored.get(row.row) or table(pk=row.row)
        _restore_fields(restored, row.before)
        save(row=restored, township=township, by=by, verb="undo", as_stated=True)


def _restore_fields(row: Model, before: dict[str, Any]) -> None:
    for name, value in before.items():
        field_ = next(f for f in row._meta.concrete_fields if f.attname == name)
        setattr(row, name, field_.to_python(value))
