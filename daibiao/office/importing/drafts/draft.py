"""The database rows that a spreadsheet row proposes, before comparison with stored records."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any, NamedTuple

from django.db.models import Model

from daibiao.office.importing.models import Did
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity


class LineAddress(NamedTuple):
    """Where a spreadsheet row is: its file, its sheet and its row number (`line`)."""

    file: str
    sheet: str
    line: int

    def __str__(self) -> str:
        return f"《{self.file}》{self.sheet} 第{self.line}行"


@dataclass(slots=True, eq=False)
class RowDraft:
    """A database row that one spreadsheet row proposes to write.

    `key` identifies the record within its table. `row` is the row as if new, and `known` the
    existing row for the same record. `many` holds many-to-many rows by field, `parts` child rows
    that are replaced together, and `story` the texts of the record's problem, action and result.

    `is_repeat`: the event's own register already has it. `fills`: only empty fields may be written.
    `may_grow`: later rows of this import may add to it. `is_valid`: it may be written as it is.
    """

    row: Model
    key: tuple[Any, ...]
    source: LineAddress
    known: Model | None = None
    fills: bool = False
    many: dict[str, Sequence[Model]] = field(default_factory=dict)
    parts: dict[str, Sequence[Model]] = field(default_factory=dict)
    story: Mapping[str, str] | None = None
    did: Did = Did.ADDED
    twin: LineAddress | None = None
    is_repeat: bool = False
    is_separate: bool = False  # another record than those that earlier lines gave for its key
    wrong: str = ""
    wrong_field: str = ""
    before: dict[str, Any] = field(default_factory=dict)
    may_grow: bool = False
    is_valid: bool = False
    table_day: str = ""  # the column of a new row that holds the day chosen for its table
    # For the merge: fields that the line empties on purpose, fields whose file value becomes the
    # next merge's base, and its questions and notices.
    clears: frozenset[str] = frozenset()
    stated: Sequence[str] = ()
    problems: tuple[LineProblem, ...] = ()
    # Fields that the line only implies, which replace no stored value.
    implied: frozenset[str] = frozenset()
    # Categories and lists that no cell states, which replace only what the same file gave before.
    inferred: tuple[str, ...] = ()
    # A head count that the line does not divide; one of the row's counts holds all of it.
    total: int | None = None
    # Counts of the items that a cell happens to name, which lower no stored count.
    minimums: tuple[str, ...] = ()
    # Choices given by a general word, as (field, the stored choices that the word covers).
    general: tuple[tuple[str, tuple[str, ...]], ...] = ()
    # What changes beside the columns in `before`, as (label, old, new) in words.
    other_changes: tuple[tuple[str, str, str], ...] = ()
    # The columns that change from a day, as (column, day, value), the earliest first.
    dated: tuple[tuple[str, date, Any], ...] = ()
    # The table does not say whether this suggestion is closed, so that its rating decides.
    leaves_closing_open: bool = False
    # Settled drafts of rows that are written with this one, such as a further round.
    dependents: tuple[RowDraft, ...] = ()

    @property
    def is_disputed(self) -> bool:
        return any(problem.kind is ProblemSeverity.DOUBTFUL for problem in self.problems)

    @property
    def target(self) -> Model:
        """The row that the draft is written to: the matched record, or else the new row."""
        return self.known or self.row
