"""Merge the rows of an event that is listed once for each attendee."""

from collections.abc import Iterable, Iterator

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import is_ditto
from daibiao.lib.names import read_names
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.parsers.written_texts import ATTENDEES
from daibiao.office.parsing.lines import ImportLine, ProblemSeverity
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.records.catalogue import BY_CODE

_COUNTED_NAMES = "counted_names"
Names = dict[str, set[tuple[str, str]]]


class AttendeeRowsRule:
    """Merges the rows of an event that is listed once for each attendee into one record.

    Otherwise each row would overwrite the event's count and names with its own.
    """

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        fields = match.kind.fields if BY_CODE[match.kind.code].event_kind else ()
        self._rows = body.sheet.rows
        self._remarks = [field.name for field in fields if field.name.endswith("remark")]
        self._columns = {
            field.name: match.columns[field.name]
            for field in fields
            if field.kind is Kind.NUMBER and field.of_people and field.name in match.columns
        }
        cells = (cell_at(row, at) for at in self._columns.values() for _, row in body.data())
        self.applies = any(isinstance(cell, str) and cell[:2].isalpha() for cell in cells)

    def joined(self, lines: Iterable[ImportLine]) -> Iterator[ImportLine]:
        """Yield the records, merging those that differ only in their attendees' names."""
        events: dict[object, list[tuple[ImportLine, Names]]] = {}
        for line in lines:
            # The names are taken at once, because a long table frees the rows that it has read.
            events.setdefault(self._event_key(line), []).append((line, self._names(line)))
        for rows in events.values():
            first, first_names = rows[0]
            if len(rows) > 1:
                for field in first_names:
                    distinct = {name for _, names in rows for name in names[field]}
                    # a ditto mark has a count, but no names of its own
                    first.values.set(
                        field, max(len(distinct), first.values.get(field, 0)), WHOLE_CELL
                    )
                self._merge_texts([line for line, _ in rows])
            yield first

    def _counted_fields(self, line: ImportLine) -> set[str]:
        return {p.field for p in line.problems if p.code == _COUNTED_NAMES} & self._columns.keys()

    def _event_key(self, line: ImportLine) -> object:
        counted = self._counted_fields(line)
        if not counted:
            return object()
        values = {n: v for n, v in line.values.items() if n not in (*counted, *self._remarks)}
        doubts = {
            (p.field, p.code, p.text) for p in line.problems if p.kind != ProblemSeverity.REPAIRED
        }
        marks = line.standing, line.hidden, line.struck
        return repr((sorted(counted), sorted(values.items()), sorted(doubts), marks))

    def _names(self, line: ImportLine) -> Names:
        """Return the names in each counted field, with the notes that tell namesakes apart."""
        row = self._rows[line.row - 1]
        cells = {f: str(cell_at(row, self._columns[f]) or "") for f in self._counted_fields(line)}
        return {
            field: {
                (name.text, name.note)
                for name in read_names(cell)
                if not (is_ditto(cell) or name.stayed_away)
            }
            for field, cell in cells.items()
        }

    def _merge_texts(self, lines: list[ImportLine]) -> None:
        first = lines[0]
        for field in self._remarks:
            if texts := [str(line.values[field]) for line in lines if line.values.get(field)]:
                first.values.set(field, "；".join(dict.fromkeys(texts)), WHOLE_CELL)
        if attendees := [name for line in lines for name in line.facts.get(ATTENDEES, ())]:
            first.facts[ATTENDEES] = tuple(attendees)
        cells = (cell for line in lines for cell in line.unmapped_cells)
        first.unmapped_cells = tuple(dict.fromkeys(cells))
        rows = "、".join(str(line.row) for line in lines)
        message = f"第{rows}行是同一次活动，已合为一条，按姓名计算人数。"
        first.repair("attendee_rows", message)
