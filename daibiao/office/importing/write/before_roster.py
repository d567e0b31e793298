"""Redoes the imports that preceded a township's first roster.

They know deputies only by name. When the roster arrives they are undone and written again in its
transaction, so that namesakes, typos and signers who are not deputies are detected.
"""

import zlib
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from django.db import transaction

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.detection import is_damaged
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.models import BookBytes, ImportBatch, SavedPlan
from daibiao.office.importing.plan.files import load_plans
from daibiao.office.importing.plan.model import SheetPlan
from daibiao.office.importing.write.retained_workbooks import (
    BY_NAME,
    PackedFile,
    store_bytes,
    sweep,
)
from daibiao.office.importing.write.undo import undo
from daibiao.office.importing.write.unwritten_rows import NotKept


@dataclass(frozen=True)
class EarlierImports:
    """The workbooks, answers and plans of the undone imports."""

    files: list[tuple[str, Path]] = field(default_factory=list)
    answers: dict[str, str] = field(default_factory=dict)
    plans: list[SheetPlan] = field(default_factory=list)


def is_first_roster(context: ImportContext, year: int) -> bool:
    """Whether this import has the first roster, and earlier imports await it."""
    first = context.has_roster and not context.had_roster
    return first and _pre_roster_batches(context.township, year).exists()


def retain_until_roster(
    batch: ImportBatch, context: ImportContext, workbooks: dict[str, PackedFile]
) -> None:
    """Keep a batch's workbooks to import again later, if deputies were named without a roster."""
    if context.has_roster:
        return
    if context.new_names or _pre_roster_batches(batch.township, batch.year).exists():
        for workbook in workbooks.values():
            store_bytes(workbook)
        batch.told |= {BY_NAME: [[name, workbook.digest] for name, workbook in workbooks.items()]}


def undo_pre_roster_imports(
    township: Township, year: int, *, given: Collection[str], folder: Path, by: Author
) -> EarlierImports:
    """Undo the imports made before the first roster, and return their inputs for a rerun.

    Call within a transaction. Nothing is undone if their records were edited, or a workbook is
    missing or damaged.
    """
    batches = list(_pre_roster_batches(township, year).order_by("-pk"))
    workbooks = {
        name: digest for batch in reversed(batches) for name, digest in batch.told[BY_NAME]
    }
    answers = {k: v for batch in reversed(batches) for k, v in batch.answers.items()}
    wanted = {name: digest for name, digest in workbooks.items() if name not in given}
    files = list(_restore_files(wanted, folder))
    try:
        with transaction.atomic():
            if len(files) < len(wanted):  # too large to be kept: what is written stays
                raise NotKept("有的台账太大，没有留存。")
            if any(is_damaged(path.read_bytes()) for _, path in files):
                raise NotKept("有的台账不完整，不能重新导入。")
            for batch in batches:
                undo(batch=batch.pk, by=by)
    except Refused:
        for batch in batches:
            batch.told.pop(BY_NAME)
            batch.save(update_fields=["told"])
        sweep()
        return EarlierImports()
    saved = SavedPlan.objects.filter(batch__in=batches).values_list("plan", flat=True)
    return EarlierImports(files, answers, load_plans(saved))


def _restore_files(workbooks: dict[str, str], folder: Path) -> Iterator[tuple[str, Path]]:
    stored = BookBytes.objects.filter(digest__in=workbooks.values()).values_list(
        "digest", "content"
    )
    content = dict(stored)
    for index, (name, digest) in enumerate(workbooks.items()):
        if digest in content:
            path = folder / f"{index}{Path(name).suffix}"
            path.write_bytes(zlib.decompress(content[digest]))
            yield name, path


def _pre_roster_batches(township: Township, year: int) -> Any:
    batches = ImportBatch.objects.filter(township=township, year=year, undone_at=None)
    return batches.filter(told__has_key=BY_NAME)
