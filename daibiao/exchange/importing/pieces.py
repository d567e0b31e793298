"""Writing what was judged: at once, or, of a large import, in pieces between which others write.

All pieces are one batch. Until the last one it is unfinished: who finds one whose writer is gone
takes it back before anything else is imported.
"""

from __future__ import annotations

import time
from collections import Counter, defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, TypeVar

from django.db import OperationalError, transaction
from django.utils import timezone

from daibiao.audit.queries import newest_entry, written_since
from daibiao.exchange.examining.verdicts import Verdict
from daibiao.exchange.importing.before_roster import note_names
from daibiao.exchange.importing.jobfiles import Interrupted
from daibiao.exchange.importing.judging import Judged, Wish
from daibiao.exchange.importing.kept_books import keep
from daibiao.exchange.importing.left_over import note_left
from daibiao.exchange.importing.opening import open_years, spoken_of
from daibiao.exchange.importing.undoing import EDITED, LaterEdits, NoSuchBatch, undo
from daibiao.exchange.models import Did, ImportBatch
from daibiao.exchange.storing.overtaking import demand_first
from daibiao.exchange.storing.prepared import Prepared
from daibiao.exchange.storing.writing import Writer
from daibiao.lib.refusal import Refused
from daibiao.registers.author import Author

Also = Callable[[Verdict], None]
T = TypeVar("T")
MOST_AT_ONCE = 12_000  # rows: others wait for them about half a second
PIECE = 10_000
PATIENCE = 900  # seconds
PAUSE = 0.15  # seconds: who waits for SQLite's lock asks ten times a second
SILENT = timedelta(seconds=60)  # after that the writer of an unfinished batch is taken for dead


class TakenBack(Refused):
    """Nothing of the import is left."""


def write_at_once(judged: Judged, wish: Wish, by: Author, also: Also) -> Verdict:
    """Must stand in a transaction."""
    batch = _begin(wish, by)
    writer = Writer(judged.context, batch, by)
    while judged.prepared.write_next(writer):
        wish.progress("写入")
    return _finish(judged, batch, by, also)


def write_in_pieces(judged: Judged, wish: Wish, by: Author, also: Also) -> Verdict:
    """Raises Overtaken and whatever else stops it; then all is taken back."""
    pieces = _Pieces(judged, wish, by, judged.since)
    try:
        while judged.prepared.rows:
            begun = time.monotonic()
            patiently(pieces.write_next)
            wish.progress(f"写入，还有{judged.prepared.rows}行")
            if judged.prepared.rows:  # behind the last piece comes only the batch's small end
                _give_way(pieces.since, time.monotonic() - begun)
        return patiently(lambda: _finish(judged, pieces.begin(), by, also))
    except Interrupted:
        raise  # there is no time: whoever goes on takes it back
    except BaseException:
        if pieces.batch is not None:
            take_back(pieces.batch, by)
        raise


def _give_way(since: int, took: float) -> None:
    """Leave the lock to others; where somebody uses it, for as long as the last piece took."""
    time.sleep(PAUSE)
    if newest_entry() > since:
        time.sleep(max(took - PAUSE, 0))


@dataclass(slots=True)
class _Pieces:
    """``since`` is the newest entry of the log when the last piece was written."""

    judged: Judged
    wish: Wish
    by: Author
    since: int
    batch: ImportBatch | None = None

    def begin(self) -> ImportBatch:
        """The batch goes on, if nobody wrote what makes the rest wrong. Raises Overtaken."""
        demand_first(self.judged.prepared, self.wish.township, self.since)
        if self.batch is None:
            self.batch = _begin(self.wish, self.by, unfinished=True)
        else:
            self.batch = _still(self.batch)
            _note_edits(self.batch, self.since)
        return self.batch

    def write_next(self) -> None:
        batch = self.begin()
        _write_piece(self.judged.prepared, Writer(self.judged.context, batch, self.by))
        self.since = _note_piece(batch)


def patiently(work: Callable[[], T]) -> T:
    """In a transaction of its own, asked for again and again.

    SQLite lets in who happens to ask: where many save all the time, one asks for long.
    """
    until = time.monotonic() + PATIENCE
    while True:
        begun = False
        try:
            with transaction.atomic():
                begun = True
                return work()
        except OperationalError:
            if begun or time.monotonic() > until:
                raise


def _write_piece(prepared: Prepared, writer: Writer) -> None:
    before = prepared.rows
    while before - prepared.rows < PIECE and prepared.write_next(writer):
        pass


def wait_for_others(wish: Wish, by: Author) -> None:
    """Wait until no other large import of the township is written; take back a dead one."""
    mine = ImportBatch.objects.filter(township=wish.township, **UNFINISHED)
    while batch := mine.first():
        if is_dead(batch):
            take_back(batch, by)
        else:
            wish.progress("等另一次导入写完")
            time.sleep(1)


UNFINISHED: dict[str, Any] = {"going_since__isnull": False, "undone_at": None}


def is_dead(batch: ImportBatch) -> bool:
    return batch.going_since is not None and batch.going_since < timezone.now() - SILENT


def take_back(batch: ImportBatch, by: Author) -> None:
    """What somebody has changed meanwhile stays, with all that was written beside it."""
    try:
        patiently(lambda: undo(batch=batch.pk, by=by))
    except NoSuchBatch:
        return  # somebody was quicker
    except LaterEdits:
        ImportBatch.objects.filter(pk=batch.pk).update(going_since=None)


def _begin(wish: Wish, by: Author, *, unfinished: bool = False) -> ImportBatch:
    since = timezone.now() if unfinished else None
    return ImportBatch.objects.create(
        township=wish.township, year=wish.year, made_by=by.name, going_since=since
    )


def _still(batch: ImportBatch) -> ImportBatch:
    """The batch, unless somebody took it back or its writer for dead. Raises TakenBack."""
    going = ImportBatch.objects.select_for_update().filter(pk=batch.pk, **UNFINISHED).first()
    if going is None:
        raise TakenBack(f"第{batch.pk}批导入写到一半时被撤销了，没有写完。请再导入一次。")
    return going


def _note_edits(batch: ImportBatch, since: int) -> None:
    """Whether others have changed, since the last piece, what this batch has written."""
    mine = batch.rows.exclude(did=Did.SAME)
    for table, rows in written_since(since, batch.township_id):
        if mine.filter(table=table, row__gte=rows.start, row__lt=rows.stop).exists():
            batch.told = {EDITED: True}


def _note_piece(batch: ImportBatch) -> int:
    batch.going_since, batch.last_entry = timezone.now(), newest_entry()
    batch.save(update_fields=["going_since", "last_entry", "told"])
    return batch.last_entry


def _finish(judged: Judged, batch: ImportBatch, by: Author, also: Also) -> Verdict:
    verdict, writer = judged.verdict, Writer(judged.context, batch, by)
    judged.prepared.settle(writer, judged.context)
    keep(batch, judged.waiting, judged.books, judged.along, verdict.wrote_along)
    note_left(batch, verdict, judged.books, judged.along)
    years = spoken_of(verdict.years, batch.year)
    open_years(batch.township, years, by)
    batch.answers = judged.decisions.fresh
    batch.told = batch.told | told_of(verdict) | {"years": years}
    note_names(batch, judged.context, judged.books)
    batch.last_entry, batch.going_since = newest_entry(), None
    batch.save(update_fields=["answers", "told", "last_entry", "going_since"])
    verdict.committed, verdict.batch = True, batch.pk
    also(verdict)
    return verdict


def told_of(verdict: Verdict) -> dict[str, Any]:
    """What is kept to be read again: the files, and what was written into which register."""
    registers: dict[str, Counter[str]] = defaultdict(Counter)
    for file in (*verdict.files, *verdict.along):
        for sheet in file.sheets:
            if sheet.register:
                registers[sheet.register].update(sheet.counts)
    return {
        "files": [file.path for file in verdict.files],
        "counts": dict(verdict.counts),
        "registers": {slug: dict(counts) for slug, counts in registers.items()},
    }
