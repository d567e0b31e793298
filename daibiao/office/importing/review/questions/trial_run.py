"""Compute the year's statistics before and after an import, by a write that is rolled back."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from typing import Any

from django.core.exceptions import ValidationError
from django.db import DatabaseError, transaction
from django.db.models import QuerySet, Value

from daibiao.core.places.models import ReportYear, Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import normalize_number
from daibiao.figures.source import Source
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.office.importing.companion import load_companion
from daibiao.office.importing.models import ImportBatch, ImportJob, JobSheet
from daibiao.office.importing.models.jobs import FILE_ROUND
from daibiao.office.importing.write.evaluation import EvaluatedImport
from daibiao.office.importing.write.rows.writer import BatchWriter

# The trial holds the write lock, so larger imports go without figures.
MAX_ROWS = 10_000
MAX_CHANGES = 500  # these are saved one by one
MAX_MOVED_FIGURES = 4
_KEY_WITHOUT_JOB = 1 - 2**31
# By register code: the name, value and unit of each of its figures.
YearFigures = dict[str, list[tuple[str, str, str]]]


def previewed_values(job: ImportJob, number: int) -> dict[str, str]:
    """Return the values of the statistics stored with preview `number`, by figure code."""
    sheets = job.sheets.filter(round=number)
    return {figure["code"]: figure["value"] for sheet in sheets for figure in sheet.figures}


def record_figures(
    job: ImportJob, number: int, evaluated: EvaluatedImport, earlier: dict[str, str] | None = None
) -> None:
    """Store on each sheet of preview `number` its register's statistics, by a trial write.

    `before` is the stored value, `value` the one after the import, and `was` that of the `earlier`
    preview, by default the previous one. `evaluated` cannot be used afterwards.
    """
    if _is_too_large(evaluated):
        return
    sheets = list(job.sheets.filter(round=number).exclude(register=""))
    earlier = previewed_values(job, number - 1) if earlier is None else earlier
    context, codes = evaluated.context, {sheet.register for sheet in sheets}
    try:
        with transaction.atomic():
            before = _count(context.township, context.period, codes)
            with watching_earlier_years(evaluated):
                _write(evaluated, key=-job.pk)
            after = _count(context.township, context.period, codes)
            if number != FILE_ROUND:
                load_companion().preview_items(job)
            transaction.set_rollback(True)
    except ValidationError, Refused, DatabaseError:
        return  # somebody wrote meanwhile; the real write evaluates again
    for sheet in sheets:
        sheet.figures = [
            {"code": figure.code, "name": figure.name, "unit": figure.unit}
            | {"before": old, "value": new, "was": earlier.get(figure.code, new)}
            for (figure, old), (_, new) in zip(
                before[sheet.register], after[sheet.register], strict=True
            )
        ]
    JobSheet.objects.bulk_update(sheets, ["figures"])
    for sheet in sheets:
        if sheet.summary and (moved := evaluated.verdict.earlier_years.get(sheet.register)):
            sheet.summary["warnings"] += moved
            sheet.save(update_fields=["summary"])


@contextmanager
def watching_earlier_years(evaluated: EvaluatedImport) -> Iterator[None]:
    """Record in the import's result how the enclosed write changes earlier years' statistics."""
    township, year, verdict = evaluated.context.township, evaluated.context.year, evaluated.verdict
    # Last year may have been typed in, without a report year or an import to show for it.
    years = {year - 1} if verdict.counts["changed"] else set()
    for model in (ReportYear, ImportBatch):
        used = model.objects.filter(township=township, year__lt=year)
        years.update(used.values_list("year", flat=True))
    periods = {earlier: period_of(township, earlier) for earlier in sorted(years)}
    before = {year: count_year(township, period, verdict.codes) for year, period in periods.items()}
    yield
    verdict.earlier_years = {}
    for earlier, period in periods.items():
        for code, figures in count_year(township, period, verdict.codes).items():
            moved = [
                f"{name}由{old}{unit}变为{new}{unit}"
                for (name, old, unit), (_, new, _) in zip(
                    before[earlier][code], figures, strict=True
                )
                if old != new
            ]
            if moved:
                more = f"等{len(moved)}项" if moved[MAX_MOVED_FIGURES:] else ""
                text = f"{earlier}年的数字随之变动：{'，'.join(moved[:MAX_MOVED_FIGURES])}{more}"
                verdict.earlier_years.setdefault(code, []).append(text)


def count_year(township: Township, period: Period, codes: Iterable[str]) -> YearFigures:
    """Return the stored records' statistics for these registers and this period."""
    return {
        code: [(figure.name, value, figure.unit) for figure, value in counted]
        for code, counted in _count(township, period, codes).items()
    }


def _count(
    township: Township, period: Period, codes: Iterable[str]
) -> dict[str, list[tuple[Figure, str]]]:
    townships = Township.objects.filter(pk=township.pk)
    counted: dict[str, list[tuple[Figure, str]]] = {code: [] for code in codes}
    for code, listed in counted.items():
        for source, figures in _figures_by_source(code).items():
            rows = source.rows(townships, period).order_by()
            is_empty = not rows.exists()  # far cheaper than building the measures
            values = ["0"] * len(figures) if is_empty else _measure(rows, figures, period)
            listed.extend(zip(figures, values, strict=True))
    return counted


def count_year_after(evaluated: EvaluatedImport) -> YearFigures:
    """Return the statistics that the import would give, by a write that is rolled back.

    Empty if the import is too large or the write fails. `evaluated` cannot be used afterwards.
    """
    if _is_too_large(evaluated):
        return {}
    context = evaluated.context
    try:
        with transaction.atomic():
            with watching_earlier_years(evaluated):
                _write(evaluated, key=_KEY_WITHOUT_JOB)
            counted = count_year(context.township, context.period, evaluated.verdict.codes)
            transaction.set_rollback(True)
    except ValidationError, Refused, DatabaseError:
        return {}
    return counted


def _is_too_large(evaluated: EvaluatedImport) -> bool:
    changes = evaluated.verdict.counts["changed"] + len(evaluated.prepared.withdrawn)
    return evaluated.prepared.rows > MAX_ROWS or changes > MAX_CHANGES


def _write(evaluated: EvaluatedImport, *, key: int) -> None:
    # With a key of its own the trial uses up no batch number on PostgreSQL.
    context = evaluated.context
    batch = ImportBatch.objects.create(pk=key, township=context.township, year=context.year)
    writer = BatchWriter(evaluated.context, batch, Author.operator())
    while evaluated.prepared.write_next(writer):
        pass
    evaluated.prepared.settle(writer, evaluated.context)


def _figures_by_source(code: str) -> dict[Source, list[Figure]]:
    by_source: dict[Source, list[Figure]] = {}
    for figure in FIGURES:
        register = figure.source.register
        if (
            register
            and register.code == code
            and figure.kind in (Kind.STOCK, Kind.FLOW)
            and not figure.numerator
        ):
            by_source.setdefault(figure.source, []).append(figure)
    return by_source


def _measure(rows: QuerySet[Any], figures: list[Figure], period: Period) -> list[str]:
    measures = {f"n{at}": f.measure.over(f.where(period)) for at, f in enumerate(figures)}
    # Django builds this several times faster than the same question put to aggregate().
    values: dict[str, Any] = next(iter(rows.values(whole=Value(1)).annotate(**measures)), {})
    return [str(normalize_number(values.get(name))) for name in measures]
