"""Join the rows of a record that continues below, with one more item in each row."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.core.registers.rules import ListLengthRule
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.written_texts import STORY, add_to_story
from daibiao.office.parsing.cells import counts_items
from daibiao.office.parsing.line_checks import LISTED_OPINIONS
from daibiao.office.parsing.lines import ImportLine, RowKind
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.records.catalogue import BY_CODE


@dataclass
class ContinuationRule:
    """Joins rows that have no title or date, only one more item, to the record above."""

    match: RegisterMatch
    rows: Sequence[Sequence[Any]]

    def __post_init__(self) -> None:
        register, columns = BY_CODE[self.match.kind.code], self.match.columns
        self.keys = [columns[n] for n in (register.title, register.day) if n in columns]
        fields = [field for field in self.match.kind.fields if field.name in columns]
        lists = (Kind.ITEMS,)  # one topic of a meeting a line, one measure of a plan
        listed = [f.name for f in fields if counts_items(f) or f.kind in lists]
        self.items = listed if self.keys else []
        self.sums = [] if register.event_kind else [f.name for f in fields if f.kind is Kind.MONEY]
        self.sums += [rule.number for rule in register.rules if isinstance(rule, ListLengthRule)]
        text_kinds = (Kind.TEXT,) if register.event_kind else ()
        self.text_fields = [
            f.name for f in fields if f.kind in text_kinds or f.name.endswith("remark")
        ]
        # 1月3日 again beside the next topic: an export repeats what a clerk leaves out
        lists_items = [f.name for f in fields if f.kind in lists] if register.event_kind else []
        self.listed = lists_items if register.day in columns else []
        same = {f.name for f in fields} - {*self.listed, *self.text_fields}
        self.same = [columns[name] for name in same]

    def joined(self, lines: Iterable[ImportLine]) -> Iterator[ImportLine]:
        if not self.items:
            yield from lines
            return
        record: ImportLine | None = None
        for line in lines:
            if record is not None and self.listed and self._repeats_event(record, line):
                self._extend_items(record, line, self.listed)
                continue
            if record is not None and self._is_continuation(record, line):
                self._add(record, line)
                continue
            if record is not None:
                yield record
            record = line
        if record is not None:
            yield record

    def _is_continuation(self, record: ImportLine, line: ImportLine) -> bool:
        row = self.rows[line.row - 1]
        for index in self.keys:
            if cell_at(row, index) not in ("", None):
                return False  # as nearly every line: it names its own
        if RowKind.SECTION in (record.kind, line.kind):
            return False
        shared = {problem.field for problem in line.problems if problem.code == "merged_sum"}
        return any(n in shared or isinstance(line.values.get(n), int | tuple) for n in self.items)

    def _repeats_event(self, record: ImportLine, line: ImportLine) -> bool:
        """Whether `line` repeats the event of `record` with only another agenda item."""
        if RowKind.SECTION in (record.kind, line.kind):
            return False
        before, row = self.rows[record.row - 1], self.rows[line.row - 1]
        width = min(len(before), len(row))
        alike = all(before[c] == row[c] for c in self.same if c < width)
        return alike and all(record.values.get(n) != line.values.get(n) for n in self.listed)

    def _is_written(self, line: ImportLine, name: str) -> bool:
        """Whether the value is in this row itself, and not filled down."""
        place, row = self.match.columns.get(name), self.rows[line.row - 1]
        return place is None or cell_at(row, place) not in ("", None)

    def _add(self, record: ImportLine, line: ImportLine) -> None:
        self._extend_items(
            record, line, [name for name in self.items if self._is_written(line, name)]
        )
        for name in self.sums:
            if self._is_written(line, name) and name in line.values:
                record.values.set(
                    name, record.values.get(name, 0) + line.values[name], line.values.origin(name)
                )
        for name in self.text_fields:
            both = (record.values.get(name), line.values.get(name))
            if both[1] and both[0] != both[1]:
                record.values.set(name, "；".join(str(text) for text in both if text), WHOLE_CELL)
        record.unmapped_cells += line.unmapped_cells
        record.facts.pop(LISTED_OPINIONS, None)  # its first cell is no longer the whole list
        for part, text in line.facts.get(STORY, {}).items():
            add_to_story(record, part, text)

    @staticmethod
    def _extend_items(record: ImportLine, line: ImportLine, names: Iterable[str]) -> None:
        for name in names:
            more: Any = line.values.get(name)
            if isinstance(more, int | tuple):
                before: Any = record.values.get(name)
                record.values.set(name, before + more if before else more, WHOLE_CELL)
