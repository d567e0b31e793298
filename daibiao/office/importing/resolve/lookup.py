"""The intermediate results of looking up the names in one parsed row."""

from dataclasses import dataclass, field
from typing import Any

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress
from daibiao.office.parsing.lines import ImportLine, LineProblem, ProblemSeverity
from daibiao.office.parsing.values import as_text

REMARKS = ("remark", "event__remark")


@dataclass(slots=True)
class LookupResult:
    """The result of looking up a row's names; `lost` and `unmatched` texts go to the remark."""

    context: ImportContext
    line: ImportLine
    source: LineAddress
    slug: str
    values: dict[str, Any] = field(default_factory=dict)
    facts: dict[str, Any] = field(default_factory=dict)
    problems: list[LineProblem] = field(default_factory=list)
    by_name: bool = False
    lost: list[str] = field(default_factory=list)
    unmatched: list[str] = field(default_factory=list)

    @property
    def remark(self) -> str:
        return " ".join(as_text(self.line.values.get(name)) for name in REMARKS)

    def add_problem(
        self, severity: ProblemSeverity, code: str, message: str, name: str, **more: Any
    ) -> None:
        cell = self.line.cell(name)
        self.problems.append(LineProblem(severity, code, message, name, cell, **more))
