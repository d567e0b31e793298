"""Write an evaluated import in one transaction, whatever its size."""

import time
from collections import Counter, defaultdict
from collections.abc import Callable
from typing import Any

from django.db import OperationalError, transaction
from django_tasks_db.utils import is_locked_database_exception

from daibiao.core.audit.queries import newest_entry
from daibiao.core.registers.author import Author
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.write.before_roster import retain_until_roster
from daibiao.office.importing.write.evaluation import EvaluatedImport, ImportRequest
from daibiao.office.importing.write.report_years import find_main_years, open_years
from daibiao.office.importing.write.retained_workbooks import record_waiting
from daibiao.office.importing.write.rows.writer import BatchWriter
from daibiao.office.importing.write.saved_choices import save_plans
from daibiao.office.importing.write.source_workbooks import record_sources
from daibiao.office.importing.write.unwritten_rows import record_leftovers

OnWritten = Callable[[ImportVerdict], None]
LOCK_TIMEOUT = 900  # seconds


def write_batch(
    evaluated: EvaluatedImport, request: ImportRequest, by: Author, also: OnWritten
) -> ImportVerdict:
    """Write an evaluated import and return its results; call within a transaction."""
    batch = ImportBatch.objects.create(
        township=request.township, year=request.year, made_by=by.name
    )
    writer = BatchWriter(evaluated.context, batch, by)
    while evaluated.prepared.write_next(writer):
        request.progress("写入")
    return _finish(evaluated, batch, by, also)


def run_with_lock_retry[T](work: Callable[[], T]) -> T:
    """Run `work` in its own transaction, retrying while the database is locked.

    SQLite's lock is not fair, so the wait can be long when many users are saving.
    """
    until = time.monotonic() + LOCK_TIMEOUT
    while True:
        begun = False
        try:
            with transaction.atomic():
                begun = True
                return work()
        except OperationalError as error:
            if begun or not is_locked_database_exception(error) or time.monotonic() > until:
                raise


def _finish(
    evaluated: EvaluatedImport, batch: ImportBatch, by: Author, also: OnWritten
) -> ImportVerdict:
    verdict, writer = evaluated.verdict, BatchWriter(evaluated.context, batch, by)
    evaluated.prepared.settle(writer, evaluated.context)
    save_plans(batch, evaluated.plans_to_save)
    record_sources(batch, verdict, evaluated.workbooks, evaluated.merge)
    record_waiting(
        batch, evaluated.waiting, evaluated.workbooks, evaluated.along, verdict.wrote_along
    )
    record_leftovers(batch, verdict, evaluated.workbooks, evaluated.along)
    years = find_main_years(verdict.years, batch.year)
    open_years(batch.township, years, by)
    batch.answers = evaluated.decisions.fresh
    batch.told = batch.told | summarise_batch(verdict) | {"years": years}
    retain_until_roster(batch, evaluated.context, evaluated.workbooks)
    batch.last_entry = newest_entry()
    batch.save(update_fields=["answers", "told", "last_entry"])
    verdict.committed, verdict.batch = True, batch.pk
    also(verdict)
    return verdict


def summarise_batch(verdict: ImportVerdict) -> dict[str, Any]:
    """Return the summary stored on a batch: its files and the row counts by register."""
    registers: dict[str, Counter[str]] = defaultdict(Counter)
    for file in (*verdict.files, *verdict.along):
        for sheet in file.sheets:
            if sheet.register:
                registers[sheet.register].update(sheet.counts)
    return {
        "files": [file.path for file in verdict.files],
        "counts": dict(verdict.counts),
        "voided": sum(m.void for file in verdict.files for s in file.sheets for m in s.missing),
        "registers": {slug: dict(counts) for slug, counts in registers.items()},
    }
