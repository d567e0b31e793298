"""Turn the readings of an upload into pieces, holding back tables that a user must confirm."""

from __future__ import annotations

import hashlib
import logging
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.catalogue import BY_CODE
from daibiao.exchange.detect.evidence import (
    ANSWERS,
    IMPORT_IT,
    LEAVE_IT,
    Roster,
    deputy_names,
    find_doubts,
)
from daibiao.exchange.drafts.context import ImportContext
from daibiao.exchange.drafts.draft import Source
from daibiao.exchange.execute.tables import unread_page
from daibiao.exchange.pipeline import PARSER_ERRORS, SHEET_FAILED, SheetReading
from daibiao.exchange.plan.model import UNWANTED
from daibiao.exchange.resolve.decisions import Decisions
from daibiao.exchange.resolve.page_state import PageState
from daibiao.exchange.resolve.remark_facts import ROSTER_SLUG
from daibiao.exchange.resolve.verdicts import FileVerdict, RowProblem, SheetVerdict
from daibiao.reading.lines import Page, Problem, Severity

log = logging.getLogger(__name__)


def screen(
    readings: Sequence[tuple[FileVerdict, SheetReading]],
    context: ImportContext,
    decisions: Decisions,
) -> Iterator[PageState]:
    """Add each table's verdicts to its file, and yield the pages that are to be imported."""
    tables = [(file, reading, at) for file, reading in readings for at in range(len(reading.pages))]
    names, doubts = set[str](), {}
    # Rosters come first: their names vouch for the other tables.
    for file, reading, at in sorted(tables, key=lambda t: not _roster_pages(t[1].pages[t[2]])):
        roster = Roster(
            lambda n: n in names or context.people.is_known(n), context.has_roster or bool(names)
        )
        try:
            doubts[id(reading), at] = _hold_back(file, reading, at, roster, decisions)
            names.update(
                deputy_names([line for p in _roster_pages(reading.pages[at]) for line in p.lines])
            )
        except PARSER_ERRORS:
            log.exception("the lines of a table could not be read")
            failed = replace(reading.plan.tables[at], status="unknown", reason=SHEET_FAILED)
            reading.pages[at] = [unread_page(reading.source, failed)]
    for file, reading, at in tables:
        for page in reading.pages[at]:
            slug = BY_CODE[page.register].slug if page.register else None
            verdict = SheetVerdict(page.sheet, slug, page.register, page.why, page=page.shown())
            verdict.table, verdict.cuts = at, reading.original.cuts
            if asked := doubts.get((id(reading), at)):
                verdict.problems, verdict.doubt = [asked], asked.problem.message
            file.sheets.append(verdict)
            if slug:
                yield PageState(file.path, page, verdict)


def _roster_pages(pages: list[Page]) -> list[Page]:
    return [p for p in pages if p.register and BY_CODE[p.register].slug == ROSTER_SLUG]


def _hold_back(
    file: FileVerdict, reading: SheetReading, at: int, roster: Roster, decisions: Decisions
) -> RowProblem | None:
    """Replace the pages of a doubted table, and return the question unless it is answered."""
    plan, code = reading.plan.tables[at], reading.plan.tables[at].register or ""
    doubts = find_doubts(reading.source, plan, reading.pages[at], roster)
    if not doubts:
        return None
    source = Source(file.path, reading.plan.sheet, plan.first_row)
    message = f"格式像“{BY_CODE[code].name}”，但{'；'.join(doubts)}。请确认是否导入"
    key = hashlib.blake2b(repr(source).encode(), digest_size=8).hexdigest()
    problem = Problem(
        Severity.DOUBTFUL,
        "table_unconfirmed",
        message,
        cell=f"A{plan.first_row}",
        choices=ANSWERS,
        key=key,
    )
    answer = decisions.choice(source, problem)
    if answer:
        plan.confirmed = plan.edited = reading.is_own = True
    if answer == LEAVE_IT:
        plan.status, plan.reason = "skip", UNWANTED
    if answer != IMPORT_IT:
        held = (
            plan if answer else replace(plan, status="unknown", reason=message, alternatives=[code])
        )
        reading.pages[at] = [unread_page(reading.source, held)]
    return None if answer else RowProblem(plan.first_row, "", problem, register=code)
