"""Reads and evaluates an import without writing or locking."""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from daibiao.core.audit.queries import newest_entry
from daibiao.core.places.models import Township
from daibiao.office.importing.detect.tables import detect
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.pipeline import Detector
from daibiao.office.importing.plan.model import SheetPlan
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.resolve.decisions import Place, RowDecisions
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.resolve.waiting_lines import WaitingLine
from daibiao.office.importing.resolve.word_meanings import load_remembered_answers
from daibiao.office.importing.write.import_run import ImportRun, Listener
from daibiao.office.importing.write.retained_workbooks import (
    PackedFile,
    RetainedWorkbook,
    digest_of,
    load_retained,
    pack,
)
from daibiao.office.importing.write.rows.pending_writes import PendingWrites
from daibiao.office.importing.write.saved_choices import plans_for


@dataclass(frozen=True, kw_only=True)
class ImportRequest:
    """What to import, and how to decide doubtful rows.

    `left_out` lists the (file, sheet) pairs to skip. `recalled` holds the answers of the imports
    that this one replaces. `plans` fix how sheets are read. `void_missing` voids the records whose
    rows have left a sheet. `confirm_tables` vouches that every table is the congress's.
    `shows_defaults` previews the tables as they are read once a user confirms their grids.
    """

    township: Township
    year: int
    files: Iterable[tuple[str, Path]]
    accept: bool = False
    answers: dict[Place, str] = field(default_factory=dict)
    progress: Callable[[str], None] = lambda _: None
    listener: Listener = lambda *_: None
    lenient: bool = False
    left_out: Collection[tuple[str, str]] = ()
    expect: Callable[[int], None] = lambda _: None
    recalled: dict[str, str] = field(default_factory=dict)
    plans: Sequence[SheetPlan] = ()
    void_missing: bool = False
    confirm_tables: bool = False
    shows_defaults: bool = False


@dataclass(frozen=True, kw_only=True)
class EvaluatedImport:
    """Everything needed to write an import; `since` is the last audit entry before it."""

    context: ImportContext
    decisions: RowDecisions
    prepared: PendingWrites
    verdict: ImportVerdict
    along: list[RetainedWorkbook]
    waiting: list[WaitingLine]
    workbooks: dict[str, PackedFile]
    since: int
    merge: MergeState
    plans_to_save: list[SheetPlan]


def preview_import(request: ImportRequest) -> ImportVerdict:
    """Return what an import would do. Raises UnreadableFile."""
    files = list(request.files)
    run = _create_run(request, _decisions(request), _retained_workbooks(request, files), None)
    return run.run(files)


def evaluate_import(
    request: ImportRequest, files: list[tuple[str, Path]], detector: Detector = detect
) -> EvaluatedImport:
    """Return the import ready for writing. Raises UnreadableFile."""
    since, prepared = newest_entry(), PendingWrites()
    decisions, retained = _decisions(request), _retained_workbooks(request, files)
    run = _create_run(request, decisions, retained, prepared)
    run.detector = detector
    verdict = run.run(files)
    waiting = run.waiting.collect_waiting(run.context)
    waited = {line.source.file for line in waiting if line.workbook_id is None}
    return EvaluatedImport(
        context=run.context,
        decisions=decisions,
        prepared=prepared,
        verdict=verdict,
        along=retained,
        waiting=waiting,
        workbooks={n: pack(path, always=n in waited) for n, path in files},
        since=since,
        merge=run.merge,
        plans_to_save=run.plans_to_save,
    )


def _create_run(
    request: ImportRequest,
    decisions: RowDecisions,
    retained: list[RetainedWorkbook],
    prepared: PendingWrites | None,
) -> ImportRun:
    return ImportRun(
        ImportContext(request.township, request.year, takes_names=request.accept),
        decisions,
        prepared,
        progress=request.progress,
        along=retained,
        listener=request.listener,
        lenient=request.lenient,
        left_out=request.left_out,
        expect=request.expect,
        library=PlanLibrary(request.plans, plans_for(request.township)),
    )


def _retained_workbooks(
    request: ImportRequest, files: list[tuple[str, Path]]
) -> list[RetainedWorkbook]:
    """Return the stored workbooks with rows that wait for data, except those uploaded again."""
    given = {digest_of(path) for _, path in files if path.is_file()}
    return load_retained(request.township, request.year, given)


def _decisions(request: ImportRequest) -> RowDecisions:
    return RowDecisions(
        request.accept,
        request.answers,
        load_remembered_answers(request.township) | request.recalled,
        void_missing=request.void_missing,
        confirm_tables=request.confirm_tables,
        shows_defaults=request.shows_defaults,
    )
