"""Read an import's files, check their rows and prepare the writes, without writing."""

import logging
from collections import ChainMap, Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby, islice
from pathlib import Path

from daibiao.lib.sheets import NotAWorkbook, UnreadableFile, read
from daibiao.lib.sheets.archives import is_archive
from daibiao.office.importing.detect.tables import detect
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.drafts.identity_keys import defaulted_identity
from daibiao.office.importing.layouts.legends.code_tables import may_define_codes
from daibiao.office.importing.layouts.parsers.written_texts import BELOW_VILLAGE
from daibiao.office.importing.merge.baseline import Baseline
from daibiao.office.importing.merge.pairing import (
    ImportedSheet,
    PairFinder,
    SheetId,
    correction_key,
)
from daibiao.office.importing.merge.questions import FURTHER_REPLY, OTHER_RECORD
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.models import Did
from daibiao.office.importing.pipeline import PARSER_ERRORS, Detector, SheetReading, read_workbook
from daibiao.office.importing.plan.guesses import TableGuess
from daibiao.office.importing.plan.model import SheetPlan
from daibiao.office.importing.plan.reuse import PlanLibrary
from daibiao.office.importing.resolve.builders import AFTER_REGISTER, ORDER
from daibiao.office.importing.resolve.builders.roster import levels_listed
from daibiao.office.importing.resolve.builders.stages import detect_stages
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.effect import is_published_by, name_addition
from daibiao.office.importing.resolve.headcounts import HEAD_COUNTS, HeadcountIndex
from daibiao.office.importing.resolve.line import ExaminedLine, LineExaminer
from daibiao.office.importing.resolve.near_matters import NearMatters
from daibiao.office.importing.resolve.page_state import (
    PageState,
    drop_redundant_logs,
    mark_emptied,
    mark_implied,
    mark_inferred,
    points_at,
    release_rows,
    restrict_to_filling,
    state_of,
)
from daibiao.office.importing.resolve.questions import QuestionFinder
from daibiao.office.importing.resolve.remark_facts import ROSTER_SLUG
from daibiao.office.importing.resolve.shared_records import SharedRecords
from daibiao.office.importing.resolve.sheet_checks import check_page
from daibiao.office.importing.resolve.uncounted_rows import note_uncounted, summarize_uncounted
from daibiao.office.importing.resolve.unused_replies import describe_unused_replies
from daibiao.office.importing.resolve.verdicts import (
    FileVerdict,
    ImportVerdict,
    RowProblem,
    RowState,
    SheetVerdict,
)
from daibiao.office.importing.resolve.waiting_lines import MAY_WAIT, WaitingTracker
from daibiao.office.importing.write.corrected_rolls import CorrectedRolls
from daibiao.office.importing.write.first_pass import find_pairings, settle_pairings
from daibiao.office.importing.write.guess_answers import settle_guesses
from daibiao.office.importing.write.removed_rows import Withdrawals
from daibiao.office.importing.write.report_years import sets_year
from daibiao.office.importing.write.retained_workbooks import RetainedWorkbook, digest_of
from daibiao.office.importing.write.rows.comparison import RowMatcher
from daibiao.office.importing.write.rows.dated_columns import date_changes
from daibiao.office.importing.write.rows.new_records import has_earlier_records
from daibiao.office.importing.write.rows.pending_writes import PendingWrites
from daibiao.office.importing.write.source_workbooks import RereadSheet, find_rereads, find_versions
from daibiao.office.importing.write.table_screening import screen
from daibiao.office.parsing.defaults import last_day
from daibiao.office.parsing.lines import ImportPage, Name, ProblemSeverity, RowKind, WorkbookContext
from daibiao.records.catalogue import BY_CODE, BY_SLUG
from daibiao.records.homes.queries import required_equipment

log = logging.getLogger(__name__)
NOT_READ = "程序读这个文件时出了错，整个文件没有读入。请把各张表分开另存后再导入，并告诉管理员。"
CHUNK = 4000
Progress = Callable[[str], None]
Listener = Callable[["PageState", "Sequence[ExaminedLine]", "Sequence[RowState]"], None]


@dataclass(slots=True)
class ImportRun:
    """The state of one import while it reads and examines; it never writes a row.

    Rows to write go into `prepared`, if given. `expect` receives the total number of rows and
    `listener` each finished chunk. A `lenient` run reports an unreadable file and continues.
    """

    context: ImportContext
    decisions: RowDecisions = field(default_factory=RowDecisions)
    prepared: PendingWrites | None = None
    progress: Progress = lambda _: None
    verdict: ImportVerdict = field(default_factory=ImportVerdict)
    heads: HeadcountIndex = field(default_factory=HeadcountIndex)
    along: Sequence[RetainedWorkbook] = ()
    waiting: WaitingTracker = field(default_factory=WaitingTracker)
    listener: Listener = lambda *_: None
    lenient: bool = False
    left_out: Collection[tuple[str, str]] = ()
    expect: Callable[[int], None] = lambda _: None
    total: int = 0
    library: PlanLibrary = field(default_factory=PlanLibrary)
    plans_to_save: list[SheetPlan] = field(default_factory=list)
    detector: Detector = detect
    merge: MergeState = field(init=False)
    withdrawals: Withdrawals = field(init=False)
    rolls: CorrectedRolls = field(init=False)
    near: NearMatters = field(init=False)
    shared: SharedRecords = field(init=False)

    def __post_init__(self) -> None:
        self.merge = MergeState(Baseline(self.context.township.pk), self.decisions.choice)
        self.withdrawals = Withdrawals(self.merge, self.decisions)
        self.rolls = CorrectedRolls(self.merge)
        self.near = NearMatters(self.context, self.merge, self.decisions)

    def run(self, files: Iterable[tuple[str, Path]]) -> ImportVerdict:
        """Examine the files and return the result, writing nothing. Raises UnreadableFile."""
        page_states = drop_redundant_logs([*self._read(files), *self._read_retained()])
        page_states.sort(
            key=lambda page_state: (ORDER[page_state.slug], page_state.file, page_state.is_undated)
        )
        self.expect(self.total)
        detect_stages(
            self.context,
            ((page_state.file, page_state.slug, page_state.page) for page_state in page_states),
        )
        rosters = (page_state.page for page_state in page_states if page_state.slug == ROSTER_SLUG)
        self.context.listed = levels_listed(rosters)
        for page_state in page_states:
            if page_state.slug in HEAD_COUNTS and page_state.page.register:
                self.heads.read(page_state.page.register, page_state.page.lines)
        rereads = self._pair(page_states)
        page_states = [
            page_state for page_state in page_states if not self._is_superseded(page_state)
        ]
        release_rows(page_states)
        store = RowMatcher(self.context, self.merge)
        self.shared = SharedRecords(self.context, self.decisions, store.count_stored)
        questions = QuestionFinder(self.heads)
        for slug, same in groupby(page_states, key=lambda page_state: page_state.slug):
            for page_state in same:
                held = self.merge.questions if page_state.workbook_id is None else {}
                self._process_piece(
                    page_state, LineExaminer(self.context, questions, self.decisions, held), store
                )
            if slug in AFTER_REGISTER:  # one sheet counts who came, another names who stayed away
                drafts = AFTER_REGISTER[slug](self.context)
                store.settle(drafts)
                self._prepare(drafts)
        for page_state in page_states:
            page_state.verdict.problems += _unattached_guesses(page_state)
            page_state.verdict.problems.sort(key=lambda asked: asked.row)
            page_state.verdict.unused_replies = describe_unused_replies(
                self.decisions.answers, page_state.file, page_state.verdict
            )
        self._find_missing(rereads)
        return self.verdict

    def _pair(self, page_states: list[PageState]) -> dict[SheetId, RereadSheet]:
        """Match uploaded rows with earlier imports; return the sheets imported unchanged before."""
        context = self.context
        rereads = find_rereads(context.township, context.year, self.verdict, self.merge)
        by_line = {
            sheet: reread.origins[:1] for sheet, reread in rereads.items() if reread.same_lines
        }
        finder = PairFinder(self.merge.baseline, by_line)
        pairings = find_pairings(
            page_states, context, finder, self.decisions, self.heads, self.progress
        )
        settle_pairings(pairings, context, self.merge)
        find_versions(self.verdict, self.merge)
        return rereads

    def _is_superseded(self, page_state: PageState) -> bool:
        """Return whether the table is from a stored copy of a sheet that is uploaded again."""
        if page_state.workbook_id is None:
            return False
        origin = ImportedSheet(
            self.along[page_state.workbook_id].origin, page_state.file, page_state.page.sheet
        )
        return any(origin in origins for origins in self.merge.lineage.values())

    def _find_missing(self, rereads: dict[SheetId, RereadSheet]) -> None:
        for file in self.verdict.files:
            for name, verdicts in groupby(file.sheets, key=lambda verdict: verdict.sheet):
                sheet = (file.path, name)
                self.withdrawals.check_sheet(sheet, list(verdicts), rereads.get(sheet))
        removed = list(self.rolls.find_removed())
        if self.prepared is not None:
            self.prepared.withdrawn = self.withdrawals.records
            self.prepared.removed = removed

    def _read(self, files: Iterable[tuple[str, Path]]) -> list[PageState]:
        workbook_context, wanted = build_workbook_context(self.context), list(files)
        readings: list[tuple[FileVerdict, SheetReading]] = []
        verdicts = {name: FileVerdict(name) for name, _ in wanted}
        self.verdict.files += verdicts.values()
        for name, path in sorted(wanted, key=lambda file: not may_define_codes(file[0])):
            self.progress(f"读取 {name}")
            file_verdict = verdicts[name]
            try:
                workbook = read(path, called=name)
                found = read_workbook(
                    workbook,
                    with_file_name(workbook_context, name),
                    self.library,
                    name,
                    digest_of(path),
                    detector=self.detector,
                )
                readings += [(file_verdict, reading) for reading in found]
            except UnreadableFile as error:
                harmless = len(wanted) > 1 and (isinstance(error, NotAWorkbook) or is_archive(path))
                if not (harmless or self.lenient):
                    raise UnreadableFile(f"{name}：{error}") from error
                # a letter or photo among the workbooks is reported and skipped
                file_verdict.leave(str(error))
            except PARSER_ERRORS:
                log.exception("a book could not be read")
                file_verdict.leave(NOT_READ)  # the other books of the year need not wait for it
        return self._screen(readings)

    def _screen(self, readings: list[tuple[FileVerdict, SheetReading]]) -> list[PageState]:
        page_states = list(screen(readings, self.context, self.decisions))
        for file, reading in readings:
            plan = reading.plan
            file.plans.append(plan)
            self.total += len(reading.original.rows)
            if reading.is_own and (plan.edited or plan.key):
                self.plans_to_save.append(plan)
            if reading.is_revised and plan.has_chosen_columns:
                self.merge.revised.add((file.path, plan.sheet))
        for file in self.verdict.files:
            for sheet in file.sheets:
                sheet.left_out = (file.path, sheet.sheet) in self.left_out
        return page_states

    def _read_retained(self) -> list[PageState]:
        """Read the earlier workbooks again, and return their tables that have waiting rows."""
        workbook_context, page_states = build_workbook_context(self.context), []
        for index, retained in enumerate(self.along):
            self.progress(f"重读 {retained.file}")
            file_verdict = FileVerdict(retained.file)
            self.verdict.along.append(file_verdict)
            library = PlanLibrary(saved=self.library.saved)
            readings = read_workbook(
                retained.workbook(),
                with_file_name(workbook_context, retained.file),
                library,
                retained.file,
                retained.digest,
                detector=self.detector,
            )
            for page, guesses in self._settled_pages(readings):
                slug = BY_CODE[page.register].slug if page.register else ""
                rows = retained.rows.get((page.sheet, slug))
                if rows is not None:
                    verdict = SheetVerdict(page.sheet, slug, page.register, page.why)
                    file_verdict.sheets.append(verdict)
                    own = list(check_page(page, self.context.year))
                    for guess in own:
                        self.decisions.settle(guess, retained.file, page.sheet)
                    page_states.append(
                        PageState(retained.file, page, verdict, index, rows, guesses + own)
                    )
        return page_states

    def _settled_pages(
        self, readings: Iterable[SheetReading]
    ) -> Iterator[tuple[ImportPage, list[TableGuess]]]:
        for reading in readings:
            for at in range(len(reading.pages)):
                guesses = settle_guesses(reading, at, self.decisions)
                yield from ((page, guesses) for page in reading.pages[at])

    def _process_piece(
        self, page_state: PageState, examiner: LineExaminer, store: RowMatcher
    ) -> None:
        lines, register = page_state.lines, BY_SLUG[page_state.slug]
        day = register.day if sets_year(register) and page_state.has_explicit_year else ""
        self.context.headings = page_state.page.headings
        page_state.adds_to_records = has_earlier_records(
            page_state.slug, self.context.township, self._digest_of(page_state)
        )
        waits = any(guess.holds and not guess.answer for guess in page_state.guesses)
        may_imply = (
            page_state.is_undated
            or register.import_hints.steps
            or defaulted_identity(register.model)
        )
        while chunk := list(islice(lines, CHUNK)):
            examined_lines = []
            for line in chunk:
                waits_for = page_state.holding(line.row) if waits else ()
                examined = examiner.examine(line, page_state.source(line.row), waits_for)
                if page_state.workbook_id is None or not page_state.was_written(line.row):
                    self.shared.check(examined, examiner)
                examined_lines.append(examined)
                mark_inferred(examined)
                if line.problems or may_imply:
                    mark_implied(examined)
            self.shared.close_chunk()
            if page_state.rows:
                for examined in examined_lines:
                    restrict_to_filling(examined, written=page_state.was_written(examined.line.row))
            sheet = (page_state.file, page_state.page.sheet)
            if page_state.workbook_id is None and self.merge.lineage[sheet]:
                for examined in examined_lines:
                    mark_emptied(examined, revised=sheet in self.merge.revised)
            self._process_chunk(page_state, examined_lines, store)
            days = Counter(
                e.line.values.get(day) for e in examined_lines if day and (e.drafts or waits)
            )
            for day_value, times in days.items():
                if (date := last_day(day_value)) is not None:
                    self.verdict.years[date.year] += times
                    if date > self.context.period.last and date.year == self.context.year:
                        page_state.verdict.after_cutoff += times
            self.progress(f"核对 {page_state.file} {page_state.page.sheet} 到第{chunk[-1].row}行")
        self._close_piece(page_state)

    def _digest_of(self, page_state: PageState) -> str:
        if page_state.workbook_id is not None:
            return self.along[page_state.workbook_id].digest
        return next(
            file.plans[0].digest for file in self.verdict.files if file.path == page_state.file
        )

    def _close_piece(self, page_state: PageState) -> None:
        for row in page_state.left_out_rows:
            page_state.verdict.state(row, RowState.IGNORED)
        if page_state.summariser:
            confirmed = ChainMap(self.decisions.fresh, self.decisions.remembered)
            page_state.verdict.summary, page_state.summariser = (
                page_state.summariser.result(confirmed),
                None,
            )
        page_state.verdict.uncounted = summarize_uncounted(page_state.verdict.lacking)
        if page_state.rows is None:
            data_rows = page_state.verdict.states.keys()
            page_state.verdict.ignored = sum(row not in data_rows for row in page_state.page.kinds)

    def _process_chunk(
        self, page_state: PageState, examined_lines: list[ExaminedLine], store: RowMatcher
    ) -> None:
        store.settle([draft for examined in examined_lines for draft in examined.drafts])
        examined_lines = self._without_outdated(page_state, examined_lines)
        self.near.check(examined_lines, store.settle)
        date_changes(page_state, examined_lines, self.context, self.merge, self.decisions)
        states = [examined.state or state_of(examined) for examined in examined_lines]
        self._drop_wrong_lines(examined_lines, states)
        self.context.awaited.update(_waiting_deputies(page_state, examined_lines, states))
        page_state.verdict.count_remark_cells(
            cell for examined in examined_lines for cell in examined.line.remark_cells
        )
        _summarise(page_state, examined_lines, states)
        self.listener(page_state, examined_lines, states)
        self.withdrawals.hold(examined for examined in examined_lines if examined.state)
        writable: list[RowDraft] = []
        slug = page_state.slug
        for examined, state in zip(examined_lines, states, strict=True):
            if state is not RowState.WRONG:
                writable += examined.drafts
                if state is RowState.NEW:
                    page_state.verdict.effect.add_record(examined.drafts)
                if state is not RowState.NEW or len(examined.drafts) > 1:
                    page_state.verdict.effect.add(examined.drafts)
                self.rolls.note(examined, page_state)
                note_uncounted(page_state.verdict, slug, examined.line.row, examined.drafts)
            if examined.problems or examined.lost or slug in MAY_WAIT:
                self.waiting.note(slug, examined, state, page_state.workbook_id)
            if examined.line.kind is not RowKind.SECTION or examined.problems:
                page_state.verdict.state(examined.line.row, state)
            if examined.recalled:
                page_state.verdict.recalled.update(examined.recalled)
            for problem, answered in examined.problems:
                column = page_state.page.headings.get(problem.field, "")
                page_state.verdict.problems.append(
                    RowProblem(examined.line.row, column, problem, answered, examined.line.register)
                )
        # Re-reading a kept copy must not record its rows as seen in this batch's upload.
        self._prepare(
            [
                d
                for d in writable
                if not (
                    d.did is Did.SAME and page_state.rows and page_state.rows.get(d.source.line)
                )
                and not _is_undecided(d)
            ]
        )

    def _without_outdated(
        self, page_state: PageState, examined_lines: list[ExaminedLine]
    ) -> list[ExaminedLine]:
        """Return a reread earlier workbook's rows, except those whose records were corrected.

        Those would write the old values back, or keep waiting and return later as duplicates.
        """
        corrections = self.context.corrections
        if page_state.workbook_id is None:
            return examined_lines
        origin = ImportedSheet(
            self.along[page_state.workbook_id].origin, page_state.file, page_state.page.sheet
        )
        examined_lines = [
            examined
            for examined in examined_lines
            if not _has_lost_its_record(page_state, examined, origin, self.merge.baseline)
        ]
        corrected = {(key[0], pk) for key, pk in corrections.items()}

        def is_outdated(draft: RowDraft) -> bool:
            return (type(draft.row), draft.target.pk) in corrected and correction_key(
                draft.row, draft.source
            ) not in corrections

        return [line for line in examined_lines if not any(map(is_outdated, line.drafts))]

    def _drop_wrong_lines(self, examined_lines: list[ExaminedLine], states: list[RowState]) -> None:
        """Discard the new records of invalid rows, and mark rows that refer to them as invalid."""
        if RowState.WRONG not in states:
            return
        lost: set[int] = set()
        for at, examined in enumerate(examined_lines):
            depends_on_dropped = lost and any(
                points_at(draft.row, lost) for draft in examined.drafts
            )
            if depends_on_dropped or states[at] is RowState.WRONG:
                states[at] = RowState.WRONG
                for draft in examined.drafts:
                    if draft.did is Did.ADDED:
                        lost.add(id(draft.row))
                        self.context.forget(draft.row)

    def _prepare(self, drafts: list[RowDraft]) -> None:
        if self.prepared is not None:
            self.prepared.add(drafts)


def _has_lost_its_record(
    page_state: PageState, examined: ExaminedLine, origin: ImportedSheet, baseline: Baseline
) -> bool:
    """Whether a reread row that once wrote a record no longer matches it with certainty."""
    model = BY_SLUG[page_state.slug].model
    drafts = [draft for draft in examined.drafts if type(draft.row) is model]
    if len(drafts) != 1 or not page_state.was_written(examined.line.row):
        return False
    if drafts[0].did is not Did.ADDED and not _is_undecided(drafts[0]):
        return False
    return baseline.notes(model).filter(**origin._asdict(), line=examined.line.row).exists()


def _is_undecided(draft: RowDraft) -> bool:
    """Whether the clerk has yet to say if the row corrects its matched record.

    Such a row is not saved as the record's source, or the next import of the file would overwrite
    the record unasked.
    """
    choices = (choice for problem in draft.problems for choice in problem.choices)
    return draft.did is Did.SAME and any(
        choice in (OTHER_RECORD, FURTHER_REPLY) for choice in choices
    )


def _summarise(
    page_state: PageState, examined_lines: list[ExaminedLine], states: list[RowState]
) -> None:
    """Add the rows to their table's summary, and note those written with a value unknown."""
    lacks_column = any(guess.holds_values and not guess.answer for guess in page_state.guesses)
    for examined, state in zip(examined_lines, states, strict=True):
        if state is RowState.IGNORED:
            continue
        if BELOW_VILLAGE in examined.line.facts:
            page_state.verdict.below_village += 1
        if any(is_published_by(draft, BY_SLUG[page_state.slug]) for draft in examined.drafts):
            page_state.verdict.published += 1
        waiting = examined.open_fields if examined.problems else []
        if (waiting or lacks_column) and state not in (RowState.DOUBTFUL, RowState.WRONG):
            page_state.verdict.incomplete.add(examined.line.row)
        is_compound = state is RowState.NEW and len(examined.drafts) > 1
        if is_compound and (name := name_addition(examined.drafts, BY_SLUG[page_state.slug].model)):
            page_state.verdict.added_to_stored[name].add(examined.line.row)
        if page_state.summariser:
            asked = [p.field for p, _ in examined.problems if p.kind is ProblemSeverity.DOUBTFUL]
            page_state.summariser.add(examined.line, asked, waiting)


def _waiting_deputies(
    page_state: PageState, examined_lines: list[ExaminedLine], states: list[RowState]
) -> Iterator[str]:
    """Yield the deputies' names in those rows of a roster that wait for the user's answer."""
    if page_state.slug != ROSTER_SLUG:
        return
    for examined, state in zip(examined_lines, states, strict=True):
        name = examined.line.values.get("person__name")
        if name and state is RowState.DOUBTFUL:
            yield name.text if isinstance(name, Name) else str(name)


def _unattached_guesses(page_state: PageState) -> Iterator[RowProblem]:
    """Yield the unanswered questions about a table that block none of its rows."""
    for guess in page_state.verdict.guesses:
        if not (guess.answer or guess.holds or guess.is_notice):
            yield RowProblem(
                guess.row, "", guess.as_problem(), register=page_state.verdict.code or ""
            )


def build_workbook_context(context: ImportContext) -> WorkbookContext:
    """Return the township's settings that the parsers need."""
    return WorkbookContext(
        year=context.year,
        town=context.township.name,
        villages=tuple(village.name for village in context.villages.all),
        first=context.period.first,
        cutoff=context.period.last,
        furniture=required_equipment(context.township),
    )


def with_file_name(workbook_context: WorkbookContext, file: str) -> WorkbookContext:
    """Return `workbook_context` with the file's name, which may say what no sheet does."""
    return replace(workbook_context, called=Path(file).stem)


def walk(paths: Iterable[Path]) -> Iterator[tuple[str, Path]]:
    """Yield (relative name, path) for the given files and those in the given folders."""
    for path in paths:
        if path.is_dir():
            for file in sorted(p for p in path.rglob("*") if p.is_file()):
                if not file.name.startswith((".", "~$")):
                    yield file.relative_to(path).as_posix(), file
        else:
            yield path.name, path
