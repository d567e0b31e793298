"""The assumptions made in reading a table, and the user's answers to them."""

import hashlib
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from daibiao.office.parsing.lines import LineProblem, ProblemSeverity


class GuessKind(StrEnum):
    """What an import may have to assume about a table; the values are question codes."""

    OWNER = "table_unconfirmed"
    FOLDER = "guessed_owner"
    OTHER_TOWN = "other_town"
    COLUMN = "guessed_column"
    UNFIT_COLUMN = "unfit_column"
    UNDECIDED_COLUMN = "undecided_column"
    UNIT = "unclear_unit"
    UNREAD_WORDS = "unread_words"
    SUBTOTAL = "subtotal_or_record"
    RELATED = "guessed_register"
    DAY = "guessed_day"
    HELD = "plan_or_held"
    CONTINUED = "table_continued"
    TOTAL = "total_unconfirmed"
    EQUAL_LINES = "equal_lines"
    PLAN_YEAR = "plan_year"
    CHANGE_DAY = "change_day"
    GROUPS = "new_groups"
    DISTRICTS = "new_districts"
    HOMES = "new_homes"


_SEEN_ON_THE_GRID = (
    GuessKind.COLUMN,
    GuessKind.RELATED,
    GuessKind.FOLDER,
    GuessKind.CONTINUED,
    GuessKind.TOTAL,
)


class SettledBy(StrEnum):
    NOBODY = ""
    SHEET = "sheet"  # the table's own total or balance
    DEFAULT = "default"  # nothing speaks against it; a user may still answer otherwise
    SUGGESTION = "suggestion"  # all backed suggestions were accepted
    PAGE = "page"  # the grid shows the table read this way, for a user to confirm
    USER = "user"
    EARLIER = "earlier"  # an answer in an earlier import


@dataclass
class TableGuess:
    """An assumption about a whole table, which is put to the clerk in one sentence.

    The first of `choices` confirms it. With `evidence` from other cells of the upload, it is
    confirmed when the clerk accepts all suggestions. Until answered, a guess that `holds` keeps
    `rows` (all, if empty) from being written; any other is not applied. With `holds_values` the
    rows are written meanwhile, without that column's values.

    `subject` is the column, field or register concerned. The reply is remembered under `key`. By
    choice, `leaves_out` has the rows kept out of the import and `uses` the column's use.
    `opposites` has each word's meaning if a yes/no column is to be read the other way round.
    """

    kind: GuessKind
    key: str
    sentence: str
    choices: tuple[str, ...]
    cell: str
    subject: str = ""
    evidence: str = ""
    holds: bool = True
    rows: list[int] = field(default_factory=list)
    leaves_out: dict[str, list[int]] = field(default_factory=dict)
    opposites: dict[str, str] = field(default_factory=dict)
    uses: dict[str, str] = field(default_factory=dict)
    holds_values: bool = False
    answer: str = ""
    settled_by: SettledBy = SettledBy.NOBODY

    @property
    def is_agreed(self) -> bool:
        return self.answer == self.choices[0]

    @property
    def preselected(self) -> str:
        """The choice that the preview shows until a user picks one; "" if one must be picked.

        A guessed column goes to the remark unless there is evidence for its field, or the rows need
        it.
        """
        is_needed = self.holds or self.holds_values
        if self.kind is GuessKind.COLUMN and not (self.evidence or is_needed):
            return self.choices[-1]
        is_spare = self.kind is GuessKind.UNDECIDED_COLUMN and not is_needed
        is_seen = is_spare or self.kind in _SEEN_ON_THE_GRID or self.evidence
        return self.choices[0] if is_seen else ""

    @property
    def is_notice(self) -> bool:
        """Whether the user has nothing to choose, and only acknowledges the message."""
        return len(self.choices) == 1

    @property
    def row(self) -> int:
        return int(self.cell.lstrip("ABCDEFGHIJKLMNOPQRSTUVWXYZ"))

    def as_problem(self) -> LineProblem:
        return LineProblem(
            ProblemSeverity.DOUBTFUL,
            self.kind.value,
            self.sentence,
            cell=self.cell,
            evidence=self.evidence or None,
            choices=self.choices,
            key=self.key,
        )

    def as_json(self) -> dict[str, Any]:
        return {
            "question": self.key,
            "code": self.kind.value,
            "message": self.sentence,
            "choices": list(self.choices),
            "cell": self.cell,
            "subject": self.subject,
            "evidence": self.evidence or None,
            "holds_rows": self.holds,
            "answer": self.answer or None,
            "settled_by": self.settled_by.value or None,
        }


def guess_key(*parts: object) -> str:
    """Return a short hash of the parts, which stays the same from one import to the next."""
    return hashlib.blake2b(repr(parts).encode(errors="replace"), digest_size=8).hexdigest()
