"""One import from files to verdict: read everything, ask everything, write at most once."""

from __future__ import annotations

import logging
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby, islice
from pathlib import Path

from daibiao.catalogue import BY_CODE, BY_SLUG
from daibiao.exchange.builders import AFTER, ORDER
from daibiao.exchange.builders.roster import levels_listed
from daibiao.exchange.builders.stages import note_stages
from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.drafting.corrections import correction_key
from daibiao.exchange.drafting.drafts import Draft
from daibiao.exchange.examining.deciding import Decisions
from daibiao.exchange.examining.facts import DEFINES_PERSONS
from daibiao.exchange.examining.headcounts import HEAD_COUNTS, HeadCounts
from daibiao.exchange.examining.line import Examined, Examiner
from daibiao.exchange.examining.piece import (
    Piece,
    books_first,
    let_rows_go,
    only_fill,
    points_at,
    state_of,
)
from daibiao.exchange.examining.questions import Questions
from daibiao.exchange.examining.uncounted import lacked, summed
from daibiao.exchange.examining.verdicts import Asked, FileVerdict, RowState, SheetVerdict, Verdict
from daibiao.exchange.examining.waiting import MAY_WAIT, Waiting
from daibiao.exchange.explained.own_codes import may_explain
from daibiao.exchange.importing.first_pass import find_corrections
from daibiao.exchange.importing.kept_books import Kept
from daibiao.exchange.importing.learning import hints_of
from daibiao.exchange.importing.opening import sets_year
from daibiao.exchange.models import Did
from daibiao.exchange.sheets.pages import pages
from daibiao.exchange.storing.prepared import Prepared
from daibiao.exchange.storing.store import Store
from daibiao.homes.queries import furniture_of
from daibiao.lib.sheets import NotAWorkbook, UnreadableFile, Workbook, read
from daibiao.reading.lines import Book, RowKind
from daibiao.reading.usual import last_day

log = logging.getLogger(__name__)
NOT_READ = "程序读这个文件时出了错，整个文件没有读入。请把各张表分开另存后再导入，并告诉管理员。"
_OUR_FAULTS = (LookupError, ValueError, TypeError, AttributeError, ArithmeticError)

CHUNK = 4000
Progress = Callable[[str], None]
Listener = Callable[["Piece", "Sequence[Examined]", "Sequence[RowState]"], None]


@dataclass(slots=True)
class Run:
    """Everything that one import holds while it reads and judges; it never writes a row.

    What is to be written is put into ``prepared``, where there is one. ``expect`` is told how many
    rows there are, ``listener`` of every line that is settled; a ``lenient`` run names a file that
    it cannot read and goes on.
    """

    context: ImportContext
    decisions: Decisions = field(default_factory=Decisions)
    prepared: Prepared | None = None
    progress: Progress = lambda _: None
    verdict: Verdict = field(default_factory=Verdict)
    heads: HeadCounts = field(default_factory=HeadCounts)
    along: Sequence[Kept] = ()
    waiting: Waiting = field(default_factory=Waiting)
    listener: Listener = lambda *_: None
    lenient: bool = False
    left_out: Collection[tuple[str, str]] = ()
    expect: Callable[[int], None] = lambda _: None
    total: int = 0

    def run(self, files: Iterable[tuple[str, Path]]) -> Verdict:
        """Raises UnreadableFile; then nothing is written."""
        pieces = books_first([*self._read(files), *self._read_along()])
        pieces.sort(key=lambda piece: (ORDER[piece.slug], piece.file, piece.is_undated))
        self.expect(self.total)
        note_stages(self.context, ((piece.file, piece.slug, piece.page) for piece in pieces))
        rosters = (piece.page for piece in pieces if piece.slug == DEFINES_PERSONS)
        self.context.listed = levels_listed(rosters)
        for piece in pieces:
            if piece.slug in HEAD_COUNTS and piece.page.register:
                self.heads.read(piece.page.register, piece.page.lines)
        self.context.corrections = find_corrections(
            pieces, self.context, self.decisions, self.heads, self.progress
        )
        let_rows_go(pieces)
        store = Store(self.context)
        questions = Questions(self.heads)
        for slug, same in groupby(pieces, key=lambda piece: piece.slug):
            for piece in same:
                self._piece(piece, Examiner(self.context, questions, self.decisions), store)
            if slug in AFTER:  # one sheet counts who came, another names who stayed away
                drafts = AFTER[slug](self.context)
                store.settle(drafts)
                self._prepare(drafts)
        for piece in pieces:
            piece.verdict.problems.sort(key=lambda asked: asked.row)
        return self.verdict

    def _read(self, files: Iterable[tuple[str, Path]]) -> list[Piece]:
        book, wanted = book_of(self.context), list(files)
        pieces = []
        verdicts = {name: FileVerdict(name) for name, _ in wanted}
        self.verdict.files += verdicts.values()
        for name, path in sorted(wanted, key=lambda file: not may_explain(file[0])):
            self.progress(f"读取 {name}")
            file_verdict = verdicts[name]
            try:
                pieces += self._pages(file_verdict, read(path, called=name), book)
            except UnreadableFile as error:
                harmless = len(wanted) > 1 and isinstance(error, NotAWorkbook)
                if not (harmless or self.lenient):
                    raise UnreadableFile(f"{name}：{error}") from error
                # a letter or a photo lies among the books: it is named and left alone
                file_verdict.leave(str(error))
            except _OUR_FAULTS:
                log.exception("a book could not be read")
                file_verdict.leave(NOT_READ)  # the other books of the year need not wait for it
        return pieces

    def _pages(self, said: FileVerdict, workbook: Workbook, book: Book) -> list[Piece]:
        pieces = []
        self.total += sum(len(sheet.rows) for sheet in workbook)
        for page in pages(workbook, called(book, said.path)):
            slug = BY_CODE[page.register].slug if page.register else None
            verdict = SheetVerdict(page.sheet, slug, page.register, page.why, page=page.shown())
            verdict.left_out = (said.path, page.sheet) in self.left_out
            verdict.cuts = workbook.cuts_of(page.sheet)
            said.sheets.append(verdict)
            pieces += [Piece(said.path, page, verdict)] if slug else []
        return pieces

    def _read_along(self) -> list[Piece]:
        """The waiting lines of books that earlier imports have read."""
        book, pieces = book_of(self.context), []
        for place, kept in enumerate(self.along):
            self.progress(f"重读 {kept.file}")
            file_verdict = FileVerdict(kept.file)
            self.verdict.along.append(file_verdict)
            for page in pages(kept.workbook(), called(book, kept.file)):
                slug = BY_CODE[page.register].slug if page.register else ""
                rows = kept.rows.get((page.sheet, slug))
                if rows is not None:
                    verdict = SheetVerdict(page.sheet, slug, page.register, page.why)
                    file_verdict.sheets.append(verdict)
                    pieces.append(Piece(kept.file, page, verdict, place, rows))
        return pieces

    def _piece(self, piece: Piece, examiner: Examiner, store: Store) -> None:
        lines, register = piece.lines, BY_SLUG[piece.slug]
        day = register.day if sets_year(register) and piece.says_its_year else ""
        while chunk := list(islice(lines, CHUNK)):
            done = [examiner.examine(line, piece.source(line.row)) for line in chunk]
            for examined in done if piece.rows else ():
                only_fill(examined, written=piece.was_written(examined.line.row))
            self._settle(piece, done, store)
            days = Counter(e.line.values.get(day) for e in done if day and e.drafts)
            for said, times in days.items():
                if (date := last_day(said)) is not None:
                    self.verdict.years[date.year] += times
            self.progress(f"核对 {piece.file} {piece.page.sheet} 到第{chunk[-1].row}行")
        piece.verdict.uncounted = summed(piece.verdict.lacking)
        if piece.rows is None:
            lined = piece.verdict.states.keys()
            piece.verdict.ignored = sum(row not in lined for row in piece.page.kinds)

    def _settle(self, piece: Piece, done: list[Examined], store: Store) -> None:
        store.settle([draft for examined in done for draft in examined.drafts])
        done = self._without_outdated(piece, done)
        states = [examined.state or state_of(examined) for examined in done]
        self._drop(done, states)
        self.listener(piece, done, states)
        writable: list[Draft] = []
        slug = piece.slug
        for examined, state in zip(done, states, strict=True):
            if state is not RowState.WRONG:
                writable += examined.drafts
                if examined.drafts and (why := lacked(slug, examined.drafts)):
                    piece.verdict.lacking[why] += 1
            if examined.problems or examined.lost or slug in MAY_WAIT:
                self.waiting.note(slug, examined, state, piece.book)
            if examined.line.kind is not RowKind.SECTION or examined.problems:
                piece.verdict.state(examined.line.row, state)
            for problem, answered in examined.problems:
                column = piece.page.headings.get(problem.field, "")
                piece.verdict.problems.append(
                    Asked(examined.line.row, column, problem, answered, examined.line.register)
                )
        # Re-reading a kept copy must not record its rows as seen in this batch's upload.
        self._prepare(
            [
                d
                for d in writable
                if not (d.did is Did.SAME and piece.rows and piece.rows.get(d.source.line))
            ]
        )

    def _without_outdated(self, piece: Piece, done: list[Examined]) -> list[Examined]:
        """Drop the lines of a kept copy whose records the upload corrects.

        They would write the old values back, or wait on and return later as duplicates.
        """
        corrections = self.context.corrections
        if piece.book is None or not corrections:
            return done
        corrected = {(key[0], pk) for key, pk in corrections.items()}

        def is_outdated(draft: Draft) -> bool:
            return (type(draft.row), draft.target.pk) in corrected and correction_key(
                draft.row, draft.source
            ) not in corrections

        return [line for line in done if not any(map(is_outdated, line.drafts))]

    def _drop(self, done: list[Examined], states: list[RowState]) -> None:
        """A wrong line takes with it the new rows that it proposed, and what points at them."""
        if RowState.WRONG not in states:
            return
        lost: set[int] = set()
        for at, examined in enumerate(done):
            led = lost and any(points_at(draft.row, lost) for draft in examined.drafts)
            if led or states[at] is RowState.WRONG:
                states[at] = RowState.WRONG
                for draft in examined.drafts:
                    if draft.did is Did.ADDED:
                        lost.add(id(draft.row))
                        self.context.forget(draft.row)

    def _prepare(self, drafts: list[Draft]) -> None:
        if self.prepared is not None:
            self.prepared.add(drafts)


def book_of(context: ImportContext) -> Book:
    """What the reader must know of the office beforehand."""
    return Book(
        year=context.year,
        town=context.township.name,
        villages=tuple(village.name for village in context.villages.all),
        first=context.period.first,
        cutoff=context.period.last,
        hints=hints_of(context.township),
        furniture=furniture_of(context.township),
    )


def called(book: Book, file: str) -> Book:
    """The name of a file may say what no sheet in it does."""
    return replace(book, called=Path(file).stem)


def walk(paths: Iterable[Path]) -> Iterator[tuple[str, Path]]:
    """Every file that is meant, named relative to what was given, in a fixed order."""
    for path in paths:
        if path.is_dir():
            for file in sorted(p for p in path.rglob("*") if p.is_file()):
                if not file.name.startswith((".", "~$")):
                    yield file.relative_to(path).as_posix(), file
        else:
            yield path.name, path
