"""Clear up half-written batches left by releases that wrote large imports in pieces."""

from contextlib import suppress

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.office.importing.models import ImportBatch, ImportedRow
from daibiao.office.importing.write.undo import check_untouched, revert_rows


def incomplete_batches() -> QuerySet[ImportBatch]:
    """Return the batches that were cut off and still have rows in the registers."""
    return ImportBatch.objects.filter(last_entry__gt=0, undone_at=None).exclude(
        told__has_key="files"
    )


def revert_interrupted() -> None:
    """Remove the rows of unfinished batches. An upgrade does this once, while nobody else writes.

    A batch that somebody has worked on since is kept, and listed by `incomplete_batches`.
    """
    unfinished = ImportBatch.objects.filter(going_since__isnull=False)
    for batch in unfinished.filter(undone_at=None):
        with suppress(Refused, ValidationError), transaction.atomic():
            check_untouched(batch)
            revert_rows(batch.rows.order_by("-pk"), batch.township_id, Author.operator())
            batch.rows.all().delete()
            unfinished.filter(pk=batch.pk).update(undone_at=timezone.now())
    unfinished.update(going_since=None)


def describe_incomplete(batch: ImportBatch) -> str:
    """Return a message on how to finish an interrupted import; "" if it was imported again."""
    last = batch.rows.last()
    if last is None:
        return ""
    again = ImportedRow.objects.filter(table=last.table, row=last.row, batch__undone_at=None)
    if again.filter(batch__gt=batch.pk).exists():
        return ""
    rows = batch.rows.order_by().values("file", "sheet", "line").distinct().count()
    return (
        f"第{batch.pk}批导入（{last.file}）写到一半中断，已写入 {rows} 行，数字不全。"
        "请再导入一次这个文件补齐，已写入的行不会重复。"
    )
