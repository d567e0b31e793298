"""Count what each table would give, by writing the import in a transaction that is rolled back."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from functools import reduce
from operator import or_
from typing import Any

from django.core.exceptions import ValidationError
from django.db import DatabaseError, transaction
from django.db.models import Q, Value

from daibiao.exchange.models import ImportBatch, ImportJob, JobRow, JobSheet
from daibiao.exchange.write.evaluation import EvaluatedImport
from daibiao.exchange.write.rows.writer import Writer
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import normalize_number
from daibiao.figures.source import Source
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.places.models import Township
from daibiao.registers.author import Author

# The trial holds the write lock, so larger imports go without figures.
MAX_ROWS = 10_000
MAX_CHANGES = 500  # these are saved one by one


def record_figures(job: ImportJob, number: int, judged: EvaluatedImport) -> None:
    """Store the figures on the sheets of round `number`, each with its value a round earlier.

    This uses up `judged`.
    """
    changes = judged.verdict.counts["changed"] + len(judged.prepared.withdrawn)
    if judged.prepared.rows > MAX_ROWS or changes > MAX_CHANGES:
        return
    sheets = list(job.sheets.filter(round=number).exclude(register=""))
    earlier = {_identity(sheet): sheet.figures for sheet in job.sheets.filter(round=number - 1)}
    try:
        with transaction.atomic():
            batch = _write(job, judged)
            for sheet in sheets:
                before = {one["code"]: one["value"] for one in earlier.get(_identity(sheet), ())}
                counted = _count_figures(batch, sheet, judged.context.period)
                sheet.figures = [
                    one | {"was": before.get(one["code"], one["value"])} for one in counted
                ]
            transaction.set_rollback(True)
    except (ValidationError, Refused, DatabaseError):
        return  # somebody wrote meanwhile; the real write judges again
    JobSheet.objects.bulk_update(sheets, ["figures"])


def _identity(sheet: JobSheet) -> tuple[Any, ...]:
    return sheet.file, sheet.sheet, sheet.table, sheet.register


def _write(job: ImportJob, judged: EvaluatedImport) -> ImportBatch:
    # With a key of its own the trial uses up no batch number on PostgreSQL.
    batch = ImportBatch.objects.create(pk=-job.pk, township=job.township, year=job.year)
    writer = Writer(judged.context, batch, Author.operator())
    while judged.prepared.write_next(writer):
        pass
    judged.prepared.settle(writer, judged.context)
    return batch


def _written_keys(batch: ImportBatch, sheet: JobSheet) -> dict[str, set[int]]:
    """Return the keys, by table, of the rows from this table and not others on its sheet."""
    same = {"sheet__file": sheet.file, "sheet__sheet": sheet.sheet}
    lines = JobRow.objects.filter(job=sheet.job_id, round=sheet.round, **same).values_list(
        "sheet", "line"
    )
    others = {line for _, line in lines} - {line for pk, line in lines if pk == sheet.pk}
    keys = defaultdict(set)
    for table, row, line in batch.rows.filter(file=sheet.file, sheet=sheet.sheet).values_list(
        "table", "row", "line"
    ):
        if line not in others:
            keys[table].add(row)
    return keys


def _count_figures(batch: ImportBatch, sheet: JobSheet, period: Period) -> Iterator[dict[str, str]]:
    written = _written_keys(batch, sheet)
    townships = Township.objects.filter(pk=batch.township_id)
    by_source: dict[Source, list[Figure]] = {}
    for figure in FIGURES:
        register = figure.source.register
        if (
            register
            and register.code == sheet.register
            and figure.kind in (Kind.STOCK, Kind.FLOW)
            and not figure.numerator
        ):
            by_source.setdefault(figure.source, []).append(figure)
    for source, figures in by_source.items():
        conditions = (Q(**{f"{path}__in": written[table]}) for table, path in source.noted_as)
        rows = source.rows(townships, period).order_by()
        imported_keys = rows.model._default_manager.filter(
            reduce(or_, conditions, Q(pk=None))
        ).values_list("pk", flat=True)
        # Django builds this several times faster than the same question put to aggregate().
        whole = rows.filter(pk__in=list(imported_keys)).values(whole=Value(1))
        measures = {f"n{at}": f.measure.over(f.where(period)) for at, f in enumerate(figures)}
        values: dict[str, Any] = next(iter(whole.annotate(**measures)), {})
        for at, figure in enumerate(figures):
            value = str(normalize_number(values.get(f"n{at}")))
            yield {"code": figure.code, "name": figure.name, "unit": figure.unit, "value": value}
