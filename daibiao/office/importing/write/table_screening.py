"""Decide which of an upload's tables to import, and attach the assumptions to be confirmed."""

import logging
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, field, replace
from pathlib import PurePosixPath

from daibiao.office.importing.detect.evidence import (
    ANSWERS,
    IMPORT_IT,
    LEAVE_IT,
    DeputyNames,
    TableEvidence,
    TableSupport,
    deputy_names,
    weigh_evidence,
)
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.execute.summary import PageSummariser
from daibiao.office.importing.execute.tables import unread_page
from daibiao.office.importing.models import ImportedRow
from daibiao.office.importing.pipeline import PARSER_ERRORS, SHEET_FAILED, SheetReading
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess, guess_key
from daibiao.office.importing.plan.model import UNWANTED, PlanError, TablePlan
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.page_state import PageState
from daibiao.office.importing.resolve.register_doubts import doubt_register
from daibiao.office.importing.resolve.remark_facts import ROSTER_SLUG
from daibiao.office.importing.resolve.roster_offers import find_offers
from daibiao.office.importing.resolve.sheet_checks import ask_about_other_town, check_page
from daibiao.office.importing.resolve.verdicts import FileVerdict, RowProblem, SheetVerdict
from daibiao.office.importing.write.guess_answers import settle_guesses
from daibiao.office.parsing.lines import ImportPage
from daibiao.office.parsing.values import first_of
from daibiao.records.catalogue import BY_CODE

log = logging.getLogger(__name__)

MIN_VOUCHING_TABLES = 2


@dataclass
class _Table:
    file: FileVerdict
    reading: SheetReading
    at: int
    evidence: TableEvidence = field(default_factory=lambda: TableEvidence(TableSupport.OWN))
    guesses: list[TableGuess] = field(default_factory=list)

    @property
    def plan(self) -> TablePlan:
        return self.reading.plan.tables[self.at]

    @property
    def pages(self) -> list[ImportPage]:
        return self.reading.pages[self.at]

    @property
    def folder(self) -> PurePosixPath:
        return PurePosixPath(self.file.path).parent

    def summariser(self, page: ImportPage) -> PageSummariser:
        plan = self.reading.read_by.get(self.at, self.plan)
        return PageSummariser(self.reading.source, plan, self.reading.shaped(self.at), page)

    def leave_unread(self, plan: TablePlan) -> None:
        self.reading.pages[self.at] = [unread_page(self.reading.source, plan)]

    def fail(self, error: Exception) -> None:
        log.error("the lines of a table could not be read", exc_info=error)
        self.leave_unread(replace(self.plan, status="unknown", reason=SHEET_FAILED))


def screen(
    readings: Sequence[tuple[FileVerdict, SheetReading]],
    context: ImportContext,
    decisions: RowDecisions,
) -> Iterator[PageState]:
    """Add every table's result to its file, and yield the tables to import with their questions."""
    tables = [
        _Table(file, reading, at) for file, reading in readings for at in range(len(reading.pages))
    ]
    _weigh(tables, context)
    vouched = _vouched_folders(tables)
    checks: dict[int, list[TableGuess]] = {}

    for table in tables:
        try:
            if doubt := doubt_register(table.plan, table.pages, context):
                reason, offered = doubt
                plan = replace(table.plan, status="unknown", reason=reason, alternatives=offered)
                table.reading.plan.tables[table.at] = replace(
                    plan, register=None, columns=[], feeds=[]
                )
                table.leave_unread(plan)
                continue
            _ask_whose(table, context, decisions, vouched=table.folder in vouched)
            table.guesses += settle_guesses(table.reading, table.at, decisions)
            table.guesses = [
                guess
                for guess in table.guesses
                if guess.kind is not GuessKind.HELD or not _lies_ahead(table, context)
            ]
            title, town = table.plan.fingerprint.title, context.township.name
            checks |= {
                id(page): [
                    *ask_about_other_town(page, title, town),
                    *check_page(page, context.year),
                ]
                for page in table.pages
                if page.register
            }
        except (*PARSER_ERRORS, PlanError) as error:
            table.fail(error)
    uploaded = [page for table in tables for page in table.pages if page.register]
    for table in tables:
        for page in table.pages:
            verdict = _add_verdict(table, page)
            if verdict.register:
                page_state = PageState(
                    table.file.path, page, verdict, summariser=table.summariser(page)
                )
                _add_guesses(page_state, table, checks[id(page)], decisions)
                _add_offers(page_state, context, uploaded, decisions)
                yield page_state


def _lies_ahead(table: _Table, context: ImportContext) -> bool:
    """Whether all the table's days are still to come, so that none of its events was held."""
    register = BY_CODE[table.plan.register or ""]
    lines = (line for page in table.pages if page.register == register.code for line in page.lines)
    days = (first_of(line.values.get(register.day)) for line in lines)
    return all(day is not None and day > context.today for day in days)


def _weigh(tables: list[_Table], context: ImportContext) -> None:
    names = set[str]()
    by_sheet: dict[tuple[str, str], _Table] = {}
    # Rosters come first: their names vouch for the other tables.
    for table in sorted(tables, key=lambda screened: not _roster_pages(screened.pages)):
        roster = DeputyNames(
            lambda n: n in names or context.people.is_known(n), context.has_roster or bool(names)
        )
        first = by_sheet.get((table.file.path, table.plan.continues))
        by_sheet[table.file.path, table.reading.plan.sheet] = table
        try:
            table.evidence = (
                first.evidence
                if first and not table.plan.confirmed
                else weigh_evidence(table.reading.source, table.plan, table.pages, roster)
            )
            if table.evidence.support >= TableSupport.NONE:
                names.update(
                    deputy_names([line for p in _roster_pages(table.pages) for line in p.lines])
                )
        except PARSER_ERRORS as error:
            table.fail(error)


def _roster_pages(pages: list[ImportPage]) -> list[ImportPage]:
    return [p for p in pages if p.register and BY_CODE[p.register].slug == ROSTER_SLUG]


def _vouched_folders(tables: list[_Table]) -> set[PurePosixPath]:
    """Return the folders where most tables are clearly the congress's; all if most overall are."""
    read = [table for table in tables if any(page.register for page in table.pages)]
    every = Counter(table.folder for table in read)
    own = Counter(table.folder for table in read if table.evidence.support is TableSupport.OWN)

    def is_mostly_own(good: int, total: int) -> bool:
        return good >= MIN_VOUCHING_TABLES and good * 2 > total

    is_whole = is_mostly_own(own.total(), every.total())
    return {folder for folder in every if is_whole or is_mostly_own(own[folder], every[folder])}


def _ask_whose(
    table: _Table, context: ImportContext, decisions: RowDecisions, *, vouched: bool
) -> None:
    """Ask whether to import a table that may not be the People's Congress's.

    It stays unread until the clerk confirms it. Without strong evidence against it, a table in a
    `vouched` folder or one imported before is read all the same.
    """
    (support, doubt), plan, sheet = table.evidence, table.plan, table.reading.plan.sheet
    if support is TableSupport.OWN:
        return
    vouched = support > TableSupport.AGAINST and (vouched or _was_imported(table, context))
    if vouched and support is TableSupport.NONE:
        return
    code, source = plan.register or "", LineAddress(table.file.path, sheet, plan.first_row)
    sentence = f"格式像“{BY_CODE[code].name}”，但{doubt}。请确认是否导入"
    guess = TableGuess(
        GuessKind.OWNER, guess_key(source), sentence, ANSWERS, f"A{plan.first_row}", code
    )
    if vouched:
        guess.kind = GuessKind.FOLDER  # no evidence: its own title speaks against its neighbours
    if decisions.confirm_tables:
        guess.answer, guess.settled_by = IMPORT_IT, SettledBy.USER
    # The plan remembers the answer: it follows the table into a file of another name.
    decisions.settle(guess, source.file, sheet, remember=False)
    table.guesses.append(guess)
    if guess.settled_by is SettledBy.USER:
        plan.confirmed = plan.edited = table.reading.is_own = True
    if guess.answer == LEAVE_IT:
        plan.status, plan.reason = "skip", UNWANTED
        table.leave_unread(plan)
    elif guess.answer != IMPORT_IT and not vouched:
        table.leave_unread(replace(plan, status="unknown", reason=sentence, alternatives=[code]))


def _was_imported(table: _Table, context: ImportContext) -> bool:
    """Return whether a sheet of this name and file has given records to this register before."""
    return ImportedRow.objects.filter(
        batch__township=context.township,
        batch__undone_at=None,
        table=BY_CODE[table.plan.register or ""].model._meta.label,
        file=table.file.path,
        sheet=table.reading.plan.sheet,
    ).exists()


def _add_verdict(table: _Table, page: ImportPage) -> SheetVerdict:
    slug = BY_CODE[page.register].slug if page.register else None
    verdict = SheetVerdict(page.sheet, slug, page.register, page.why, page=page.shown())
    verdict.table, verdict.cuts = table.at, table.reading.original.cuts
    if not slug:
        for guess in table.guesses:
            verdict.guesses.append(guess)
            if guess.kind is GuessKind.OWNER and not guess.answer:
                verdict.problems = [
                    RowProblem(guess.row, "", guess.as_problem(), register=guess.subject)
                ]
                verdict.doubt = guess.sentence
    table.file.sheets.append(verdict)
    return verdict


def _add_guesses(
    page_state: PageState, table: _Table, own: list[TableGuess], decisions: RowDecisions
) -> None:
    """Attach the assumptions about a table to its state, answering the `own` ones from replies.

    A table that gives rows to several registers shows its assumptions under only one.
    """
    for guess in own:
        decisions.settle(guess, page_state.file, page_state.page.sheet)
    page_state.guesses = [*table.guesses, *own]
    is_shown = page_state.page is next(
        (page for page in table.pages if page.register == table.plan.register), table.pages[0]
    )
    page_state.verdict.guesses += page_state.guesses if is_shown else own


def _add_offers(
    page_state: PageState,
    context: ImportContext,
    uploaded: Collection[ImportPage],
    decisions: RowDecisions,
) -> None:
    for offer in find_offers(page_state.page, context, uploaded):
        decisions.settle(offer.guess, page_state.file, page_state.page.sheet)
        page_state.verdict.guesses.append(offer.guess)
        if offer.guess.is_agreed:
            for row, facts in offer.facts.items():
                page_state.facts.setdefault(row, {}).update(facts)
