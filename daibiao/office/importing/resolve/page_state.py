"""Track one parsed table during an import, and work out the resulting state of its rows."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cache
from typing import Any

from django.db.models import Model

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.import_defaults import Basis
from daibiao.lib.date_ranges import Month
from daibiao.office.importing.detect.guesses import ONLY_PLANNED
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.drafts.identity_keys import defaulted_identity
from daibiao.office.importing.execute.summary import PageSummariser
from daibiao.office.importing.layouts.parsers.matrix import MatrixParser
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.importing.models import Did
from daibiao.office.importing.plan.guesses import GuessKind, TableGuess
from daibiao.office.importing.resolve.builders.common import YEAR_FACT
from daibiao.office.importing.resolve.effect import list_changes
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.office.importing.resolve.sheet_checks import numbered
from daibiao.office.importing.resolve.verdicts import RowState, SheetVerdict
from daibiao.office.parsing.lines import (
    ImportLine,
    ImportPage,
    LineProblem,
    LineStanding,
    ProblemSeverity,
)
from daibiao.office.parsing.origins import FROM_OTHER_CELLS, FROM_TITLE
from daibiao.office.parsing.undated_steps import undated_steps
from daibiao.records.catalogue import BY_CODE, BY_SLUG


@dataclass(slots=True)
class PageState:
    """The rows that one table gives one register during an import, and their results.

    For a stored workbook that is read again, `workbook_id` is its index, and `rows` maps each row
    to examine to whether it is already written. `guesses` are the assumptions about its table, and
    `facts` what the replies to them add, by row. `summariser` collects how an uploaded table is
    read.
    """

    file: str
    page: ImportPage
    verdict: SheetVerdict
    workbook_id: int | None = None
    rows: dict[int, bool] | None = None
    guesses: Sequence[TableGuess] = ()
    facts: dict[int, dict[str, Any]] = field(default_factory=dict)
    summariser: PageSummariser | None = None
    adds_to_records: bool = False  # its deputies or households come after others that are stored

    @property
    def slug(self) -> str:
        return BY_CODE[self.page.register].slug if self.page.register else ""

    @property
    def is_undated(self) -> bool:
        """Whether the table has no date column; dated tables are read first."""
        return BY_SLUG[self.slug].day not in self.page.headings

    @property
    def has_explicit_year(self) -> bool:
        """Whether the sheet gives the year of its dates, instead of assuming the import's."""
        table = self.page.source
        if not isinstance(table, TableParser) or "_year" in table.context:
            return True
        return table.body.writes_years(table.match.columns.get(table.kind.day))

    def source(self, row: int) -> LineAddress:
        return LineAddress(self.file, self.page.sheet, row)

    @property
    def lines(self) -> Iterator[ImportLine]:
        """The parsed rows to examine, changed or left out by the replies about the table."""
        lines, rows = self.page.lines, self.rows
        if left_out := self.left_out_rows:
            lines = (line for line in lines if line.row not in left_out)
        if self.guesses or self.facts:
            lines = map(self._as_answered, lines)
        return lines if rows is None else (line for line in lines if line.row in rows)

    @property
    def left_out_rows(self) -> set[int]:
        return {row for guess in self.guesses for row in guess.leaves_out.get(guess.answer, ())}

    def _as_answered(self, line: ImportLine) -> ImportLine:
        for guess in self.guesses:
            if guess.kind is GuessKind.PLAN_YEAR and guess.is_agreed:
                line = replace(line, facts=line.facts | {YEAR_FACT: int(guess.answer)})
            if not guess.answer or guess.is_agreed:
                continue
            if guess.kind is GuessKind.HELD and line.standing is LineStanding.CONFIRMED:
                line = replace(line, standing=LineStanding.PLANNED)
            elif guess.kind is GuessKind.EQUAL_LINES and line.row in guess.rows:
                line = numbered(line, guess.rows.index(line.row) + 2)
        facts = self.facts.get(line.row)
        return replace(line, facts=line.facts | facts) if facts else line

    def holding(self, row: int) -> list[LineProblem]:
        """Return the unanswered questions about the table that keep this row from being written."""
        return [
            guess.as_problem()
            for guess in self.guesses
            if guess.holds and not guess.answer and (not guess.rows or row in guess.rows)
            if not self.was_written(row)
        ]

    def was_written(self, row: int) -> bool:
        return self.rows is not None and self.rows[row]


def drop_redundant_logs(page_states: Iterable[PageState]) -> list[PageState]:
    """Return the tables except those derived from a log whose register has a table of its own."""
    every, remaining = list(page_states), []
    fields_by_slug: dict[str, set[str]] = {}
    for page_state in every:
        is_plan = any(guess.answer == ONLY_PLANNED for guess in page_state.guesses)
        if page_state.page.layout != LOG and not is_plan:
            fields_by_slug.setdefault(page_state.slug, set()).update(page_state.page.headings)
    for page_state in every:
        if (
            page_state.page.layout == LOG
            and page_state.slug in fields_by_slug
            and not _supplies_members(page_state, fields_by_slug)
        ):
            page_state.verdict.why = "另有这种台账，这里不再重复登记"
        else:
            remaining.append(page_state)
    return remaining


def _supplies_members(page_state: PageState, fields_by_slug: dict[str, set[str]]) -> bool:
    """Whether this table lists the group members that the table of groups itself lacks."""
    who = {"members", "member"}
    return page_state.slug == "groups" and fields_by_slug[page_state.slug].isdisjoint(who)


def release_rows(page_states: Iterable[PageState]) -> None:
    """Let ordinary tables free their rows from memory during the next pass, which is the last."""
    sources = [page_state.page.source for page_state in page_states]
    tables = [
        source
        for source in sources
        if isinstance(source, TableParser) and not isinstance(source, MatrixParser)
    ]
    used = Counter(id(table.sheet.rows) for table in tables)
    for table in tables:
        table.releases_rows = used[id(table.sheet.rows)] == 1


def restrict_to_filling(examined: ExaminedLine, *, written: bool) -> None:
    """Restrict a row that was already written to filling the fields that are still empty."""
    if written:
        for draft in examined.drafts:
            draft.fills = True


def mark_emptied(examined: ExaminedLine, *, revised: bool) -> None:
    """Set `clears` on the row's drafts to the fields whose cells are empty.

    If the sheet's plan was `revised`, fields without a column count too.
    """
    line = examined.line
    names = {c.field for c in BY_CODE[line.register].columns} if revised else set(line.columns)
    if not revised:  # remarks gather text from many places and move no figure
        names -= {"remark", "event__remark"}
    names -= {*line.values, *(problem.field for problem in line.problems)}
    clears = frozenset(name.rpartition("__")[2] for name in names)
    for draft in examined.drafts:
        draft.clears = clears


def mark_implied(examined: ExaminedLine) -> None:
    """Set the drafts' `implied` to the fields no cell states: assumed, or dated by a title."""
    line = examined.line
    assumed = (name for name, origin in line.values.guesses() if origin.basis is Basis.ASSUMPTION)
    register = BY_CODE[line.register]
    usual = [
        default.field
        for default in register.import_hints.defaults
        if default.field in defaulted_identity(register.model)
        and line.values.origin(default.field).words == default.explanation
    ]
    is_month = isinstance(line.values.get(register.day), Month)
    if is_month and line.values.origin(register.day) is FROM_TITLE:
        usual.append(register.day)
    if implied := frozenset((*undated_steps(line), *assumed, *usual)):
        for draft in examined.drafts:
            draft.implied = implied


@cache
def _inferable_categories(code: str) -> tuple[str, ...]:
    """Return a register's choice fields that an import gives a default, except the status.

    A status that follows from a closing date is certain, and not merely inferred.
    """
    register = BY_CODE[code]
    names = {default.field for default in register.import_hints.defaults}
    names -= {register.state, "state"}
    return tuple(c.field for c in register.columns if c.field in names and c.kind is Kind.CHOICE)


def mark_inferred(examined: ExaminedLine) -> None:
    """Add to the drafts' `inferred` the categories taken from a title, other cells or a guess."""
    line = examined.line
    for name in _inferable_categories(line.register):
        if name not in line.values:
            continue
        is_proposed = name not in line.columns and any(
            (problem.field, problem.suggestion) == (name, line.values[name])
            for problem in line.problems
        )
        if is_proposed or line.values.origin(name) in (FROM_TITLE, FROM_OTHER_CELLS):
            for draft in examined.drafts:
                draft.inferred += (name,)


def state_of(examined: ExaminedLine) -> RowState:
    """Return whether the row is new, changed or otherwise; copy its drafts' problems to it."""
    if len(examined.drafts) == 1 and examined.drafts[0].did is Did.ADDED:
        first = examined.drafts[0]
        if not (first.wrong or first.is_repeat or first.problems):
            return RowState.NEW  # the common case
    wrong = [draft for draft in examined.drafts if draft.wrong]
    if wrong:
        text, name = "；".join(draft.wrong for draft in wrong), wrong[0].wrong_field
        # a table's own field may stand behind a link: name is person__name of the roster
        name = next((c for c in examined.line.columns if c.rpartition("__")[2] == name), "")
        problem = LineProblem(
            ProblemSeverity.WRONG, "invalid", f"{text}。", name, examined.line.cell(name)
        )
        examined.problems.append((problem, False))
        return RowState.WRONG
    for problem in (problem for draft in examined.drafts for problem in draft.problems):
        name = next(
            (c for c in examined.line.columns if c.rpartition("__")[2] == problem.field), ""
        )
        examined.problems.append(
            (replace(problem, field=name, cell=examined.line.cell(name)), False)
        )
    if any(draft.is_disputed for draft in examined.drafts):
        return RowState.DOUBTFUL
    did = {draft.did for draft in examined.drafts}
    if Did.CHANGED in did and any(change.replaces for change in list_changes(examined.drafts)):
        return RowState.CHANGED  # also if the line adds another record
    if any(draft.is_repeat for draft in examined.drafts):
        return RowState.SAME
    if Did.ADDED in did:
        return RowState.NEW
    return RowState.CHANGED if Did.CHANGED in did else RowState.SAME


def points_at(row: Model, lost: set[int]) -> bool:
    """Whether a row has a foreign key to an object whose `id()` is in `lost`, the unwritten."""
    cached = row._state.fields_cache.values()  # no query must be made
    return any(id(target) in lost for target in cached)
