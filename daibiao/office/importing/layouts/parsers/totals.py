"""Check the totals and section counts written in a table against the rows that were read."""

import itertools
import re
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_names import cell_name
from daibiao.office.importing.layouts.parsers.column import ColumnParser
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.flaws import TOTAL_DIFFERS
from daibiao.office.parsing.lines import ImportLine, LineStanding, ProblemSeverity, RowKind

_PART = re.compile(r"[（(]共?(\d+)[条件项户人名个次起场]?[）)][:：]?$")
TOLERANCE = 0.01
MAX_LIKELY_ROWS = 3
_NEVER_ADDED = frozenset({"balance", "rate"})


class _Sums:
    """Running sums of a table's fields: over all records, confirmed ones and unstruck ones."""

    def __init__(self, names: Iterable[str]) -> None:
        self.every = dict.fromkeys(names, 0.0)
        self.counted = dict(self.every)
        self.unstruck = dict(self.every)  # as `counted` will be if struck lines are void
        self.doubted: set[str] = set()
        self.by_row: dict[str, list[tuple[int, float]]] = {name: [] for name in self.every}

    def add(self, line: ImportLine) -> None:
        self.doubted |= {p.field for p in line.problems if p.kind is not ProblemSeverity.REPAIRED}
        for name in self.every:
            value: Any = line.values.get(name)
            if isinstance(value, int | float | Decimal):
                self.every[name] += float(value)
                if value and line.standing is LineStanding.CONFIRMED:
                    self.by_row[name].append((line.row, float(value)))
                self.counted[name] += float(value) if line.standing is LineStanding.CONFIRMED else 0
                if line.standing is LineStanding.CONFIRMED and not line.struck:
                    self.unstruck[name] += float(value)

    def agree(self, name: str, total: float) -> bool:
        sums = (self.every, self.counted, self.unstruck)
        return any(abs(totals[name] - total) < TOLERANCE for totals in sums)

    def explain(self, name: str, total: float) -> str:
        """Return a clause naming the rows that the written total may have left out, or ""."""
        rows, excess = self.by_row[name], self.counted[name] - total
        running = itertools.accumulate(value for _, value in rows)
        for (row, _), so_far in zip(rows, running, strict=True):
            if abs(so_far - total) < TOLERANCE:
                return f"；合计只加到第{row}行，后面的没有加上"
        left_out = [str(row) for row, value in rows if abs(value - excess) < TOLERANCE]
        if 0 < len(left_out) <= MAX_LIKELY_ROWS:
            return f"；差的正好是第{'或'.join(left_out)}行的数"
        return ""


class TotalCheck:
    """Compares the written totals with the sums of the lines read."""

    def __init__(self, body: TableBody, columns: Sequence[ColumnParser]) -> None:
        totals = [at for at, kind in body.kinds.items() if kind is RowKind.TOTAL]
        self.body, self.at = body, totals[0] if len(totals) == 1 else -1
        row = body.rows[self.at] if totals else []
        self.totals = {
            c.field.name: (c.index, float(value))
            for c in columns
            if self.at >= 0 and c.field.kind in (Kind.NUMBER, Kind.MONEY)
            if c.field.name not in _NEVER_ADDED
            if c.index < len(row) and isinstance(row[c.index], int | float)
            if (value := c.parse(row[c.index]).value)
        }
        self.parts = dict(_section_counts(body))

    def checked(self, lines: Iterator[ImportLine]) -> Iterator[ImportLine]:
        """Return the parsed records, with any wrong total reported on the last record."""
        return self._compared(lines) if self.totals or self.parts else lines

    def _compared(self, lines: Iterable[ImportLine]) -> Iterator[ImportLine]:
        sums = _Sums(self.totals)
        previous: ImportLine | None = None
        for line in lines:
            if previous is not None:
                yield previous
            previous = line
            sums.add(line)
        if previous is not None:
            self._compare(previous, sums)
            yield previous

    def _compare(self, last: ImportLine, sums: _Sums) -> None:
        for name, (column, total) in self.totals.items():
            if name not in sums.doubted and not sums.agree(name, total):
                self._report_difference(last, name, column, total, sums)
        for at, (written, actual) in self.parts.items():
            if written != actual:
                text = f"第{at + 1}行写明{written}条，下面读到{actual}行，请核对。"
                last.repair(TOTAL_DIFFERS, text, cell=cell_name(at + 1, 0))

    def _report_difference(
        self, line: ImportLine, name: str, column: int, total: float, sums: _Sums
    ) -> None:
        heading = next(
            (h.text.strip() for h in self.body.header.headings if h.column == column), ""
        )
        written, summed = _format_number(total), _format_number(sums.counted[name])
        why = sums.explain(name, total)
        text = f"表里“{heading}”的合计写的是{written}，读入的各行相加是{summed}{why}，请核对。"
        line.repair(TOTAL_DIFFERS, text, field=name, cell=cell_name(self.at + 1, column))


def _section_counts(body: TableBody) -> Iterator[tuple[int, tuple[int, int]]]:
    """Yield (row, (announced, actual)) for each section title with a count."""
    sections = [at for at, kind in body.kinds.items() if kind is RowKind.SECTION]
    for at, end in itertools.pairwise([*sections, body.end]):
        text = next((str(value) for value in body.rows[at] if value not in ("", None)), "")
        if match := _PART.search(text.strip()):
            yield at, (int(match[1]), sum(row not in body.kinds for row in range(at + 1, end)))


def _format_number(number: float) -> str:
    return f"{number:.2f}".rstrip("0").rstrip(".")
