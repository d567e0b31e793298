"""Find the election tables in a workbook and parse their cells.

A layout only names the columns. Headers, merged cells, kinds of rows and values are read by the
importer.
"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from functools import cached_property
from itertools import islice, pairwise
from types import MappingProxyType
from typing import Any

from daibiao.core.places.models import Village
from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.lib.refusal import Refused
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet, read_bytes
from daibiao.office.importing.layouts.tables.headers import TableHeader, read_header
from daibiao.office.importing.layouts.tables.marked_rows import MarkedRow, mark_rows
from daibiao.office.parsing import cells
from daibiao.office.parsing.flaws import MESSAGES
from daibiao.office.parsing.lines import RowKind
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.similarity import same_head_similarity
from daibiao.office.parsing.spelling import plain
from daibiao.papers.elections.import_preview import SKIP, ListQuestion
from daibiao.records.elections.models import Contest, Election

MIN_HEADINGS = 2  # known headings needed in a header row
MIN_SIMILARITY = 0.75
DISTRICT = ("选区", "选区号", "选区编号", "所在选区", "选区名称")
# The field that a user chose for each heading; "" leaves its column unread.
ChosenColumns = Mapping[str, str]
NONE_CHOSEN: ChosenColumns = MappingProxyType({})
# A row of one cell may be a name alone.
LISTED = frozenset({RowKind.DATA, RowKind.SECTION, RowKind.NUMBERED_EMPTY})
STRUCK = "画了删除线，可能不该列入"
KEEP = ("keep", "照常导入")
_MAY_EXCLUDE = re.compile(
    r"死亡|去世|[已病亡]故|迁[出走]|注销|剥夺|服刑|精神病|不(?:列入|登记|参选)|除名|删除|重复|作废"
    r"|退出|撤回|取消|(?:已在|另在|转到?).{1,12}(?:登记|参选)"
)


@dataclass(frozen=True)
class ListHeading:
    """A column's kind and accepted headings. `choices` names a choice list of the cell parsers."""

    kind: Kind
    aliases: tuple[str, ...]
    choices: str = ""


@dataclass(frozen=True)
class ListLine:
    """One data row: `raw` holds cells by field, `others` those under unknown headings.

    `doubt` says why the row may not be meant to count.
    """

    sheet: str
    number: int
    raw: Mapping[str, Any]
    others: Mapping[str, Any] = field(default_factory=dict)
    doubt: str = ""
    is_incomplete: bool = False

    @property
    def questions(self) -> list[ListQuestion]:
        if self.is_incomplete:
            return [ListQuestion("listed", self.doubt, (SKIP,), SKIP[0])]
        return [ListQuestion("listed", self.doubt, (SKIP, KEEP))] if self.doubt else []


@dataclass(frozen=True)
class Layout:
    """The columns of one kind of election table, for finding and parsing it in a workbook.

    A table needs one of the `required` columns. With `spans_rows`, one record may take several
    rows.
    """

    headings: Mapping[str, ListHeading]
    required: tuple[str, ...]
    spans_rows: bool = False
    lists_people: bool = False

    @cached_property
    def readers(self) -> Mapping[str, Callable[[Any], cells.ParsedCell]]:
        return {
            name: cells.cell_parser_for(
                ImportField(
                    name,
                    heading.aliases[0],
                    heading.kind,
                    frozenset(heading.aliases),
                    heading.choices,
                )
            )
            for name, heading in self.headings.items()
            if heading.kind not in {Kind.DATE, Kind.MONTH}
        }

    def columns(self, header: TableHeader, chosen: ChosenColumns = NONE_CHOSEN) -> dict[str, int]:
        """Map each field to a column index: chosen by the user, by heading, or by similarity."""
        columns = {chosen[h.text]: h.column for h in header.headings[::-1] if chosen.get(h.text)}
        if len(columns) < sum(bool(chosen.get(text)) for text in {h.text for h in header.headings}):
            raise Refused("有两栏选成了同一项，请只留一栏。")
        free = [heading for heading in header.headings if heading.text not in chosen]
        for spellings in ({h: (plain(h.text),) for h in free}, {h: h.spellings for h in free}):
            for name, heading in self.headings.items():
                fitting = (h for a in heading.aliases for h in free if plain(a) in spellings[h])
                if name not in columns and (found := next(fitting, None)):
                    columns[name] = found.column
                    free.remove(found)
        if columns.keys().isdisjoint(self.required):
            aliases = frozenset(self.headings[self.required[0]].aliases)
            scores = {h.column: same_head_similarity(plain(h.text), aliases) for h in free}
            if max(scores.values(), default=0) >= MIN_SIMILARITY:
                columns[self.required[0]] = max(scores, key=scores.__getitem__)
        return columns

    def read_headings(self, data: bytes, name: str) -> dict[str, str]:
        """Map each heading in the file to its field, or to "". Raises UnreadableFile."""
        fields: dict[str, str] = {}
        for _, header, _ in self._tables(data, name, NONE_CHOSEN):
            names = {column: name for name, column in self.columns(header).items()}
            for heading in header.headings:
                fields[heading.text] = fields.get(heading.text) or names.get(heading.column, "")
        return fields

    def lines(self, data: bytes, name: str, chosen: ChosenColumns = NONE_CHOSEN) -> list[ListLine]:
        """Return the data rows of all matching tables. Raises Refused without a required column."""
        tables = [
            (*table, self.columns(table[1], chosen)) for table in self._tables(data, name, chosen)
        ]
        if not (
            whole := [table for table in tables if not table[3].keys().isdisjoint(self.required)]
        ):
            wanted = "或".join(f"“{self.headings[field].aliases[0]}”" for field in self.required)
            raise Refused(f"“{name}”里没有找到{wanted}一栏，请核对是不是这种表，或者指定是哪一栏。")
        return [line for table in whole for line in self._lines(*table)]

    def _tables(
        self, data: bytes, name: str, chosen: ChosenColumns
    ) -> Iterator[tuple[Sheet, TableHeader, list[MarkedRow]]]:
        """Yield (sheet, header, rows) for each table in the workbook.

        If no row has known headings, the first row of words without digits is the header.
        """
        known = {
            *chosen,
            *(plain(a) for heading in self.headings.values() for a in heading.aliases),
        }

        def is_header(row: list[Any]) -> bool:
            words = {cell for cell in row if type(cell) is str and cell}
            return sum(word in known or plain(word) in known for word in words) >= MIN_HEADINGS

        for sheet in read_bytes(data, name=name):
            first = [*islice(filter(_is_worded, sheet.rows), 1)]
            marked = [*mark_rows(sheet, is_header)] or [*mark_rows(sheet, first.__contains__)]
            tops = [n for n, row in enumerate(marked) if row.kind is RowKind.HEADER]
            headers = {n: read_header(sheet.rows, marked[n].index) for n in tops}
            tops = [n for n in tops if n - 1 not in headers or headers[n - 1].height == 1]
            for top, end in pairwise([*tops, len(marked)]):
                yield sheet, headers[top], marked[top + headers[top].height : end]

    def _lines(
        self, sheet: Sheet, header: TableHeader, rows: list[MarkedRow], columns: Mapping[str, int]
    ) -> Iterator[ListLine]:
        keys = [columns[name] for name in self.required if name in columns]
        unknown = [h for h in header.headings if h.column not in columns.values()]
        above: dict[str, Any] = {}
        # Where a list repeats its district on each row, a blank was only left out.
        written = [cell_at(row.cells, columns.get("contest", 0)) for row in rows]
        carries = self.spans_rows or not any(a == b != "" for a, b in pairwise(written))
        for row in rows:
            is_continued = not (self.spans_rows or row.merged.keys().isdisjoint(keys))
            if row.kind not in LISTED or is_continued:
                continue
            raw = {name: row.merged.get(n, cell_at(row.cells, n)) for name, n in columns.items()}
            above = raw = _with_district_above(raw, above) if carries else raw
            others = {heading.text: cell_at(row.cells, heading.column) for heading in unknown}
            if any(raw.get(name, "") != "" for name in self.required):
                is_struck = row.is_struck or (row.index, keys[0]) in sheet.struck
                doubt = STRUCK if is_struck else self._remark_doubt(others, row.comments)
                yield ListLine(sheet.name, row.index + 1, raw, others, doubt)
            elif sum(cell_at(row.cells, n) != "" for n in columns.values()) > 1:
                doubt = f"没有写{self.headings[self.required[0]].aliases[0]}"
                yield ListLine(sheet.name, row.index + 1, raw, others, doubt, is_incomplete=True)

    def _remark_doubt(self, others: Mapping[str, Any], comments: Iterable[str]) -> str:
        if not self.lists_people:
            return ""
        remarks = (text for text in (*others.values(), *comments) if type(text) is str)
        remark = next(filter(_MAY_EXCLUDE.search, remarks), "")
        return f"旁注“{remark.strip()}”，可能不该列入" if remark else ""

    def values_of(
        self, line: ListLine, only: Collection[str] = ()
    ) -> tuple[dict[str, Any], list[tuple[str, str]]]:
        """Return the parsed values by field, and (flaw code, message) for each bad cell."""
        values: dict[str, Any] = {}
        flaws = []
        for name, read in self.readers.items():
            if only and name not in only:
                continue
            raw = line.raw.get(name, "")
            if str(raw if raw is not None else "").strip() == "":
                values[name] = None
                continue
            value = read(raw)
            values[name] = value.value
            if value.flaw:
                heading = self.headings[name].aliases[0]
                note = "…" if self.headings[name].kind is Kind.ID_NUMBER else str(raw).strip()
                flaws.append((value.flaw, MESSAGES[value.flaw].format(name=heading, note=note)))
        return values, flaws


def _is_worded(row: list[Any]) -> bool:
    words = [cell for cell in row if cell != ""]
    return len(words) > 1 and not any(sign.isdigit() for cell in words for sign in str(cell))


def _with_district_above(raw: dict[str, Any], above: Mapping[str, Any]) -> dict[str, Any]:
    """Return the row with its empty district and ballot box copied from the row above.

    Nothing is copied if the row names a different village.
    """
    if raw.get("contest", "") != "" or raw.get("village", "") not in ("", above.get("village")):
        return raw
    return raw | {n: above[n] for n in ("contest", "station") if n in above and raw[n] == ""}


def parse_day_cell(raw: Any) -> date | None:
    """Return the full date in a cell, or None."""
    if isinstance(raw, datetime):
        return raw.date()
    if isinstance(raw, date):
        return raw
    year, month, day = _parse_date_parts(raw)
    return date(year, month, day) if year and month and day else None


def parse_month_cell(raw: Any) -> str:
    """Return "1971-03" for 1971.03, 1971年3月 or a full date; "" if there is no month."""
    if isinstance(raw, date):
        return f"{raw:%Y-%m}"
    if isinstance(raw, float):  # 1971.1 is October: the table has dropped its nought
        raw = f"{raw:.2f}"
    year, month, _ = _parse_date_parts(raw)
    return f"{year}-{month:02d}" if year and month else ""


def _parse_date_parts(raw: Any) -> tuple[int, int, int]:
    written = dates.read(raw)
    day = written.days[0] if len(written.days) == 1 and not written.impossible else None
    return (day.year or 0, day.month or 0, day.day or 0) if day else (0, 0, 0)


class ListContext:
    """The town's villages by name and the election's districts by number."""

    def __init__(self, election: Election) -> None:
        self.election = election
        villages = Village.objects.filter(township=election.township)
        self.villages = {village.name: village for village in villages}
        rows = election.contests.filter(standing="confirmed").prefetch_related("villages")
        self.contests = {contest.number: contest for contest in rows}
        self.of_village: dict[int, list[Contest]] = {}
        for contest in self.contests.values():
            for village in contest.villages.all():
                self.of_village.setdefault(village.pk, []).append(contest)

    def contest(self, number: Any, village: Village | None) -> Contest | None:
        """Return the district with this number or, without one, the village's only district."""
        if number is not None:
            return self.contests.get(int(number))
        of_village = self.of_village.get(village.pk, []) if village else []
        return of_village[0] if len(of_village) == 1 else None
