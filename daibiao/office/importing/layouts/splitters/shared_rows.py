"""When a row fills two registers, keep each one's columns out of the other's remark.

Each register protects its own columns: a secret speaker is hidden in an opinion, but would not be
in the remark of a reception day.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass

from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.unmapped_columns import label_of
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.yes_or_no import SECRET

REMARK_FIELDS = ("remark", "event__remark")


@dataclass(frozen=True)
class WithoutCopies:
    """Yields one register's records without remark text that another stores from that row.

    `own` and `other` are their column mappings; `has_row` tests whether the other takes a row.
    """

    lines: Iterable[ImportLine]
    own: RegisterMatch
    other: RegisterMatch
    has_row: Callable[[ImportLine], bool] = lambda _: True

    def __iter__(self) -> Iterator[ImportLine]:
        read = {name: h for name, h in self.other.headings.items() if name not in REMARK_FIELDS}
        labels = tuple(f"{label_of(heading)}：" for heading in self.other.headings.values())
        columns = {heading.column for heading in read.values()}
        copied = [name for name in REMARK_FIELDS if self.own.columns.get(name) in columns]
        for line in self.lines:
            if self.has_row(line):
                line.stored_elsewhere += tuple(
                    cell for cell in line.unmapped_cells if cell.startswith(labels)
                )
                for name in copied:
                    line.values.remove(name)
            yield line


@dataclass(frozen=True)
class WithoutHouseholdDetails:
    """Yields opinions raised at household visits, without household details in the remark.

    Those cells stay with the visit, where fewer people may read them.
    """

    opinions: Iterable[ImportLine]
    match: RegisterMatch

    def __iter__(self) -> Iterator[ImportLine]:
        own = {field.heading for field in self.match.kind.fields}
        own |= set(map(label_of, self.match.headings.values()))
        for line in self.opinions:
            line.stored_elsewhere += tuple(
                cell for cell in line.unmapped_cells if cell.partition("：")[0] not in own
            )
            yield line


@dataclass(frozen=True)
class WithoutSecretMatters:
    """Yields household visits, removing the problem text if its opinion may be confidential.

    A visit names the household, so it would reveal the speaker.
    """

    visits: Iterable[ImportLine]
    opinions: Iterable[ImportLine]

    def __iter__(self) -> Iterator[ImportLine]:
        secret_rows = {line.row for line in self.opinions if _may_be_secret(line)}
        for line in self.visits:
            if line.row in secret_rows:
                line.values.remove("matter")
            yield line


def _may_be_secret(line: ImportLine) -> bool:
    return bool(line.values.get(SECRET)) or any(p.field == SECRET for p in line.problems)
