"""What is to be imported, read and judged without a lock: the database is only asked."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from daibiao.audit.queries import newest_entry
from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.examining.deciding import Decisions, Place
from daibiao.exchange.examining.shared_words import load_remembered_answers
from daibiao.exchange.examining.verdicts import Verdict
from daibiao.exchange.examining.waiting import WaitingLine
from daibiao.exchange.importing.kept_books import Kept, PackedFile, awaited, digest_of, pack
from daibiao.exchange.importing.remembering import plans_for
from daibiao.exchange.importing.running import Listener, Run
from daibiao.exchange.merge.state import Merge
from daibiao.exchange.plan.model import SheetPlan
from daibiao.exchange.plan.reuse import PlanLibrary
from daibiao.exchange.storing.prepared import Prepared
from daibiao.places.models import Township


@dataclass(frozen=True, kw_only=True)
class ImportRequest:
    """What is to be imported, and how doubtful lines are to be decided.

    ``left_out`` are sheets, by file and name, that a person does not want this time; ``recalled``
    what was answered in imports that this one takes the place of. ``plans`` settle how sheets are
    read; ``void_missing`` voids the records whose rows have left a sheet.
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


@dataclass(frozen=True, kw_only=True)
class Judged:
    """All that an import needs to write; ``since`` is the newest entry of the log before it."""

    context: ImportContext
    decisions: Decisions
    prepared: Prepared
    verdict: Verdict
    along: list[Kept]
    waiting: list[WaitingLine]
    books: dict[str, PackedFile]
    since: int
    merge: Merge
    plans_to_save: list[SheetPlan]


def look(wish: ImportRequest) -> Verdict:
    """What an import would do. Raises UnreadableFile."""
    files = list(wish.files)
    run = _run(wish, _decisions(wish), _along(wish, files), None)
    return run.run(files)


def judge(wish: ImportRequest, files: list[tuple[str, Path]]) -> Judged:
    """Raises UnreadableFile."""
    since, prepared = newest_entry(), Prepared()
    decisions, along = _decisions(wish), _along(wish, files)
    run = _run(wish, decisions, along, prepared)
    verdict = run.run(files)
    waiting = run.waiting.collect_waiting(run.context)
    waited = {line.source.file for line in waiting if line.book is None}
    return Judged(
        context=run.context,
        decisions=decisions,
        prepared=prepared,
        verdict=verdict,
        along=along,
        waiting=waiting,
        books={n: pack(path, always=n in waited) for n, path in files},
        since=since,
        merge=run.merge,
        plans_to_save=run.plans_to_save,
    )


def _run(
    wish: ImportRequest, decisions: Decisions, along: list[Kept], prepared: Prepared | None
) -> Run:
    return Run(
        ImportContext(wish.township, wish.year, takes_names=wish.accept),
        decisions,
        prepared,
        progress=wish.progress,
        along=along,
        listener=wish.listener,
        lenient=wish.lenient,
        left_out=wish.left_out,
        expect=wish.expect,
        library=PlanLibrary(wish.plans, plans_for(wish.township)),
    )


def _along(wish: ImportRequest, files: list[tuple[str, Path]]) -> list[Kept]:
    """Kept books, but not those that are given again."""
    given = {digest_of(path) for _, path in files if path.is_file()}
    return awaited(wish.township, wish.year, given)


def _decisions(wish: ImportRequest) -> Decisions:
    return Decisions(
        wish.accept,
        wish.answers,
        load_remembered_answers(wish.township) | wish.recalled,
        void_missing=wish.void_missing,
    )
