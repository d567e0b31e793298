"""Public entry points: preview, confirm and undo an import."""

from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from daibiao.core.audit.queries import newest_entry
from daibiao.core.registers.author import Author
from daibiao.lib.gc_tuning import reduced_gc
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.review.questions.trial_run import (
    YearFigures,
    count_year_after,
    watching_earlier_years,
)
from daibiao.office.importing.write.before_roster import is_first_roster, undo_pre_roster_imports
from daibiao.office.importing.write.commit import OnWritten, run_with_lock_retry, write_batch
from daibiao.office.importing.write.evaluation import (
    EvaluatedImport,
    ImportRequest,
    evaluate_import,
    preview_import,
)
from daibiao.office.importing.write.rows.conflicts import ConcurrentWrite, check_no_conflict
from daibiao.office.importing.write.undo import undo
from daibiao.office.importing.write.zip_archives import expand_archives

__all__ = ["ImportRequest", "confirm", "preview", "preview_with_figures", "undo"]
MAX_UNLOCKED_ATTEMPTS = 2  # after that the import is evaluated under the write lock


@reduced_gc()
def preview(*, wish: ImportRequest) -> ImportVerdict:
    """Return what an import would do, without writing. Raises UnreadableFile."""
    with TemporaryDirectory(prefix="daibiao-") as folder:
        return preview_import(replace(wish, files=expand_archives(wish.files, Path(folder))))


@reduced_gc()
def preview_with_figures(*, wish: ImportRequest) -> tuple[ImportVerdict, YearFigures]:
    """Return what an import would do, and the year's figures after it. Raises UnreadableFile."""
    with TemporaryDirectory(prefix="daibiao-") as folder:
        evaluated = evaluate_import(wish, expand_archives(wish.files, Path(folder)))
        return evaluated.verdict, count_year_after(evaluated)


@reduced_gc()
def confirm(*, wish: ImportRequest, by: Author, also: OnWritten = lambda _: None) -> ImportVerdict:
    """Write what is new or changed, all or nothing; ``also`` is done in the same transaction.

    Everything is read and evaluated before the lock is taken, so that others go on working.
    Raises UnreadableFile, NotAllowed.
    """
    by.must_write(wish.township.pk)
    with TemporaryDirectory(prefix="daibiao-") as folder:
        return _confirm(wish, expand_archives(wish.files, Path(folder)), by, also)


def _confirm(
    request: ImportRequest, files: list[tuple[str, Path]], by: Author, also: OnWritten
) -> ImportVerdict:
    for _ in range(MAX_UNLOCKED_ATTEMPTS):
        evaluated = evaluate_import(request, files)
        if is_first_roster(evaluated.context, request.year):
            return _write_with_first_roster(request, files, by, also)
        try:
            return _write(evaluated, request, by, also)
        except ConcurrentWrite:
            continue
    with transaction.atomic():  # concurrent writes keep winning, so block them
        return write_batch(evaluate_import(request, files), request, by, also)


def _write_with_first_roster(
    request: ImportRequest, files: list[tuple[str, Path]], by: Author, also: OnWritten
) -> ImportVerdict:
    """Import the first roster of deputies, and redo the imports made before it."""
    file_names = {name for name, _ in files}
    with transaction.atomic(), TemporaryDirectory(prefix="daibiao-") as folder:
        earlier = undo_pre_roster_imports(
            request.township, request.year, given=file_names, folder=Path(folder), by=by
        )
        request = replace(request, recalled=earlier.answers, plans=[*request.plans, *earlier.plans])
        return write_batch(evaluate_import(request, [*files, *earlier.files]), request, by, also)


def _write(
    evaluated: EvaluatedImport, request: ImportRequest, by: Author, also: OnWritten
) -> ImportVerdict:
    """Write an evaluated import under the lock. On ConcurrentWrite nothing is written."""

    def write() -> ImportVerdict:
        check_no_conflict(evaluated.prepared, request.township, evaluated.since)
        with watching_earlier_years(evaluated):
            return write_batch(evaluated, request, by, also)

    try:
        return run_with_lock_retry(write)
    except (ValidationError, IntegrityError) as error:
        # a person or a home that the lines name may have been removed meanwhile
        if newest_entry() > evaluated.since:
            raise ConcurrentWrite from error
        raise
