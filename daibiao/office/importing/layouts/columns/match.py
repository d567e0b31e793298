"""The assignment of a table's columns to the fields of one register."""

import dataclasses
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from daibiao.lib.date_tokens import ANY_MONTH
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.layouts.columns.rules import ColumnRuleSet
from daibiao.office.parsing.clerical_columns import is_needless
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.schemas import REMARK, SEQ, ImportField, RegisterSchema

CONTENT_WEIGHT = 0.4
MONEY_FIELDS = ("income", "expense")
PERIOD_HEADING = lazy_re(rf"季度$|[上下]半年$|^{ANY_MONTH}份?$|^第[一二三四五六\d]+次$")
NAMED_BELOW = "表头一行"
SIGNATURE = re.compile(r"签名|签到|签字|签章|签收|盖章")


@dataclass
class RegisterMatch:
    """A mapping of a table's columns to one register's fields; `rest` holds the unmapped.

    `guessed` fields were inferred from their cells; `user_columns` were chosen by a user. In a
    cross table, `rest` holds the columns whose cells are records and `row_headings` the other
    unmapped ones. `content_columns` are not read, but a value there makes its row a record. An
    `outbid` column lost its best field to another column.
    """

    kind: RegisterSchema
    columns: dict[str, int] = dataclasses.field(default_factory=dict)
    headings: dict[str, ColumnHeading] = dataclasses.field(default_factory=dict)
    rest: list[ColumnHeading] = dataclasses.field(default_factory=list)
    row_headings: list[ColumnHeading] = dataclasses.field(default_factory=list)
    guessed: list[str] = dataclasses.field(default_factory=list)
    user_columns: dict[str, ColumnHeading] = dataclasses.field(default_factory=dict)
    score: float = 0.0
    contradicted: float = 0.0
    matrix: str = ""
    content_columns: set[int] = dataclasses.field(default_factory=set)
    outbid: set[int] = dataclasses.field(default_factory=set)
    # From the plan: constants, rows forced to be records, rules, and a final hook for each line.
    constants: dict[str, Any] = dataclasses.field(default_factory=dict)
    event_kinds: dict[str, str] = dataclasses.field(default_factory=dict)
    records: set[int] = dataclasses.field(default_factory=set)
    rules: ColumnRuleSet = dataclasses.field(default_factory=ColumnRuleSet)
    enforce: Callable[[ImportLine, dict[str, int]], None] | None = None

    def assign(self, field: ImportField, heading: ColumnHeading, weight: float) -> None:
        self.columns[field.name] = heading.column
        self.headings[field.name] = heading
        self.score += weight

    def find(self, field: ImportField, heading: ColumnHeading) -> None:
        """Assign an unassigned column to a field, noting it as guessed from its cells."""
        self.assign(field, heading, CONTENT_WEIGHT)
        self.rest.remove(heading)
        self.guessed.append(field.name)

    def free(self, name: str) -> ColumnHeading:
        """Unassign a field and return its heading."""
        del self.columns[name]
        self.guessed[:] = [other for other in self.guessed if other != name]
        heading = self.headings.pop(name)
        self.rest.append(heading)
        return heading

    @property
    def open(self) -> list[ImportField]:
        """The fields without a column."""
        return [field for field in self.kind.inferable if field.name not in self.columns]

    @property
    def unknown_headings(self) -> list[ColumnHeading]:
        """Headings of which this register knows nothing."""
        words = ((heading, heading.spellings[-1]) for heading in self.rest)
        return [
            heading
            for heading, word in words
            if not (word in REMARK or word in SEQ or word in self.kind.noted or is_needless(word))
        ]


def is_signature_heading(heading: ColumnHeading) -> bool:
    """Whether the heading asks for a signature (签名, 签到): who filled it in was there."""
    return bool(SIGNATURE.search(heading.spellings[-1]))
