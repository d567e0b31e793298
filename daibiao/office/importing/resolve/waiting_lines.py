"""Track the imported rows that wait for data which a later workbook may supply."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.office.importing.resolve.verdicts import RowState
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from daibiao.records.catalogue import BY_SLUG, REGISTERS

# somebody or something is named that is not known
UNKNOWN_NAME_CODES = frozenset({"deputy_unknown", "home_unknown", "signer_not_deputy"})
# another register may settle these; a line with a suggestion does not wait
UNCLEAR_VALUE_CODES = frozenset(
    {"approximate_number", "not_a_number", "same_name_deputies", "deputy_name_unclear"}
)
# a list of leave is understood as a whole or not at all
WHOLE_SHEET_REGISTERS = frozenset(register.slug for register in REGISTERS if register.is_roll)
DEPENDENT_REGISTERS = frozenset(
    register.slug for register in REGISTERS if register.import_hints.depends_on
)
MAY_WAIT = DEPENDENT_REGISTERS | {"deputies"}


@dataclass(slots=True)
class WaitingLine:
    """A row that waits for data, such as a deputy, that a later import may supply.

    If it is `written`, only its empty fields may be filled later. `workbook_id` is the index of its
    stored workbook, or None for a new upload.
    """

    source: LineAddress
    register: str
    written: bool
    workbook_id: int | None = None


@dataclass(slots=True)
class WaitingTracker:
    """Finds the rows of an import to read again once a later workbook supplies their data."""

    lines: list[WaitingLine] = field(default_factory=list)
    _groupless: list[tuple[str, str, WaitingLine]] = field(default_factory=list)
    _dependent: list[tuple[str, WaitingLine]] = field(default_factory=list)

    def note(
        self, register: str, examined: ExaminedLine, state: RowState, workbook_id: int | None = None
    ) -> None:
        if state is RowState.IGNORED:
            return
        open_problems = [problem for problem, answered in examined.problems if not answered]
        waits = examined.lost or any(map(_may_resolve_later, open_problems))
        if not waits and register not in MAY_WAIT:
            return
        written = state not in (RowState.DOUBTFUL, RowState.WRONG)
        line = WaitingLine(examined.source, register, written, workbook_id)
        if waits:
            self.lines.append(line)
        elif register == "deputies" and (group := examined.line.values.get("group")):
            self._groupless.append(
                (str(group), str(examined.line.values.get("person__name")), line)
            )
        elif register in DEPENDENT_REGISTERS:
            self._dependent.append((register, line))

    def collect_waiting(self, context: ImportContext) -> list[WaitingLine]:
        """Return the rows that wait for later data; an attendance sheet waits as a whole."""
        dependent = [
            line for register, line in self._dependent if _is_dependency_empty(register, context)
        ]
        groupless = [
            line
            for group, name, line in self._groupless
            if not context.knows_group(group) and context.people.has_namesakes(name)
        ]
        waiting = [*self.lines, *dependent, *groupless]
        pages = {
            (w.source.file, w.source.sheet) for w in waiting if w.register in WHOLE_SHEET_REGISTERS
        }
        pages |= {(source.file, source.sheet) for source in context.incomplete}
        listed = {w.source for w in waiting}
        for register, line in self._dependent:
            where = (line.source.file, line.source.sheet)
            if register in WHOLE_SHEET_REGISTERS and where in pages and line.source not in listed:
                waiting.append(line)
        return waiting


def _may_resolve_later(problem: LineProblem) -> bool:
    if problem.kind is ProblemSeverity.REPAIRED:
        return False
    return problem.code in UNKNOWN_NAME_CODES or (
        problem.code in UNCLEAR_VALUE_CODES
        and not (problem.suggestion is not None and problem.evidence)
    )


def _is_dependency_empty(register: str, context: ImportContext) -> bool:
    known = {
        "homes": context.has_homes,
        "households": context.households,
        "deputies": context.seats,
    }
    return not known[BY_SLUG[register].import_hints.depends_on]


def group_by_workbook(lines: Iterable[WaitingLine]) -> dict[str | int, list[list[Any]]]:
    """Return [sheet, register, row, written] entries by workbook, as they are stored.

    The key is the index of a stored workbook, or the file name of a new one.
    """
    by_workbook: dict[str | int, list[list[Any]]] = {}
    for line in lines:
        entry = [line.source.sheet, line.register, line.source.line, line.written]
        workbook_id = line.source.file if line.workbook_id is None else line.workbook_id
        by_workbook.setdefault(workbook_id, []).append(entry)
    return by_workbook
