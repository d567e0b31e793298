"""Attendance tables that give headcounts for each event, or name only the absentees."""

import itertools
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from daibiao.lib import amounts
from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.names import read_names
from daibiao.lib.numbered_items import numbered
from daibiao.lib.rows import cell_at
from daibiao.lib.surnames import is_named_like_them, may_be_names
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import (
    NAME_COLUMNS_FACT,
    ImportLine,
    ImportPage,
    LineStanding,
    RowKind,
)
from daibiao.office.parsing.origins import WHOLE_CELL, LineValues
from daibiao.office.parsing.subjects import registers_named_by
from daibiao.records.catalogue import BY_SLUG, EVENT_REGISTERS
from daibiao.records.events.models import Presence

ATTENDANCE = BY_SLUG["attendance"]
DUE = "due"
PRESENT = "present"
LEAVE = "leave"
ABSENT = "absent"
_ATTENDANCE_TITLE = re.compile(
    r"出席|考勤|出勤|[些个位]人?没来|点名|缺席|请假|到会|参会|签到|参加[^，。]{0,6}(?:会议|活动)"
)
_WHO_STAYED_AWAY = re.compile(r"(?:哪[些个位]|谁)人?没[来到]")
# 没请假没来的 is no leave, and 实到 no absence
_REASON_HEADING = re.compile(r"原因|事由|理由")
_ROLE_PATTERNS = (
    (ABSENT, re.compile(r"缺[席勤]|无故|旷|[没未]请假|[没未]请?假?也?[没未]?[来到]|不到会")),
    (LEAVE, re.compile(r"假")),
    (
        DUE,
        re.compile(
            r"(?:应|该)(?:到|来|签到|出席|参加|参会|出勤)|(?<![到席会场勤加])代表总?数|通知人数"
            r"|(?:在[任职册]|现[任有]|实有|全体|全部|本级)[^，。]{0,4}代表"
        ),
    ),
    (PRESENT, re.compile(r"实到|实际|已签到|到会|到场|出席|参会|出勤|参加人|[到来]了的")),
)
_A_NAME = re.compile(r"[一-鿿㐀-䶿]{2,4}")
MIN_MATCHING_SHARE = 0.8
_A_GROUP = re.compile(r"(?:[团组村片]|社区|选区|单位)$|^(?:[小合总共]计|计)")
_PRESENCE = {LEAVE: Presence.LEAVE, ABSENT: Presence.ABSENT}
_LABELLED = re.compile(r"[假席勤到][:：]")
_PARTS = re.compile(r"[；;。\n]+|[\s，,、]+(?=[^\s，,、:：]{1,6}[:：])")
_EVENT_FIELDS = ("event__title", "event__held_on")


@dataclass(frozen=True)
class HeadcountTable:
    """Yields an attendance record with each event's headcounts, and one per named absentee.

    With `is_only_reader` no other register gets the rows, so an unusable one is refused here.
    """

    lines: Iterable[ImportLine]
    rows: Sequence[Sequence[Any]]
    columns: dict[str, list[int]]
    is_only_reader: bool = field(default=False, kw_only=True)

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.lines:
            if line.standing is not LineStanding.CONFIRMED:
                continue
            event = line.values.only(_EVENT_FIELDS)
            numbers = _derive_headcounts(self._cells(self.rows[line.row - 1]))
            if len(event) < len(_EVENT_FIELDS) or DUE not in numbers:
                yield from self._refusal(line)
                continue
            yield ImportLine(
                ATTENDANCE.code,
                line.row,
                event.changed(numbers, WHOLE_CELL),
                line.columns,
                kind=RowKind.NUMBERS,
            )
            yield from self._person_lines(line, event)

    def _refusal(self, line: ImportLine) -> Iterator[ImportLine]:
        if not self.is_only_reader:
            return
        missing = [ATTENDANCE.column(n).heading for n in _EVENT_FIELDS if n not in line.values]
        why = f"没有读到“{'”和“'.join(missing)}”" if missing else "人数不全或对不上"
        event = line.values.only(_EVENT_FIELDS)
        refused = ImportLine(ATTENDANCE.code, line.row, event, line.columns, kind=RowKind.NUMBERS)
        refused.refuse("unusable_headcount", f"这一行{why}，没有计入考勤。请核对后重新导入。")
        yield refused

    def _person_lines(
        self, line: ImportLine, event: LineValues, presences: Mapping[str, Presence] = _PRESENCE
    ) -> Iterator[ImportLine]:
        row = self.rows[line.row - 1]
        for name, presence in presences.items():
            for column in self.columns[name]:
                places = line.columns | dict.fromkeys(("person", "presence"), column)
                for person, how in _parse_absentees(cell_at(row, column), presence):
                    values = event.changed({"person": person, "presence": how}, WHOLE_CELL)
                    facts = {NAME_COLUMNS_FACT: frozenset({"person"})}
                    yield ImportLine(ATTENDANCE.code, line.row, values, places, facts=facts)

    def _cells(self, row: Sequence[Any]) -> dict[str, list[Any]]:
        return {
            name: [row[column] for column in columns if column < len(row)]
            for name, columns in self.columns.items()
        }


@dataclass(frozen=True)
class GroupCounts(HeadcountTable):
    """A headcount table with one row for each group, summed by event."""

    counts: dict[str, list[int]]

    def __iter__(self) -> Iterator[ImportLine]:
        lines = []
        for line in (line for line in self.lines if line.standing is LineStanding.CONFIRMED):
            if all(name in line.values for name in _EVENT_FIELDS):
                lines.append(line)
            else:
                yield from self._refusal(line)
        for _, event_lines in itertools.groupby(
            lines, lambda line: [line.values[n] for n in _EVENT_FIELDS]
        ):
            group = [*event_lines]
            event = group[0].values.only(_EVENT_FIELDS)
            total = Counter[str]()
            for line in group:
                row = self.rows[line.row - 1]
                cells = {
                    n: [row[c] for c in columns if c < len(row)]
                    for n, columns in self.counts.items()
                }
                total.update(_derive_headcounts(cells))
            first = group[0]
            yield ImportLine(
                ATTENDANCE.code,
                first.row,
                event.changed(total, WHOLE_CELL),
                first.columns,
                kind=RowKind.NUMBERS,
            )
            for line in group:
                yield from self._person_lines(line, event)


@dataclass(frozen=True)
class NamedAttendance(HeadcountTable):
    """A table whose rows name everyone present, on leave and absent at an event."""

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.lines:
            event = line.values.only(_EVENT_FIELDS)
            for named in self._person_lines(line, event, {PRESENT: Presence.PRESENT} | _PRESENCE):
                named.standing = line.standing
                named.problems = [
                    problem for problem in line.problems if problem.field in _EVENT_FIELDS
                ]
                yield named


def _named_attendance_page(
    page: ImportPage, match: RegisterMatch, rows: Sequence[Sequence[Any]]
) -> ImportPage | None:
    """Return attendance records from columns that list who came, had leave or was absent.

    Returns None unless those columns hold only names.
    """
    headings = (*match.headings.values(), *match.rest)
    columns = {
        name: [h.column for h in headings if _attendance_role(h) == name]
        for name, _ in _ROLE_PATTERNS
    }
    name_columns = [*columns[PRESENT], *columns[LEAVE], *columns[ABSENT]]
    if len(columns[PRESENT]) != 1 or len(name_columns) == 1:
        return None
    # beside 签到情况 or 未到原因, 参会代表 are those who were due
    if any(
        match.columns.get(name, name_columns[0]) not in name_columns
        for name in ("person", "presence")
    ):
        return None
    if any(_REASON_HEADING.search(h.text) for h in headings if h.column in name_columns):
        return None
    body = [rows[line.row - 1] for line in page.lines]
    cells = (row[c] for row in body for c in name_columns if c < len(row) and row[c])
    if not all(_parse_names(cell) or is_nothing(str(cell)) for cell in cells):
        return None
    unread = [
        column for column in page.unread if not _attendance_role(ColumnHeading(0, column.heading))
    ]
    return replace(page, source=NamedAttendance(page.source, rows, columns), unread=unread)


def is_absentee_list(title: str) -> bool:
    """Whether the title announces only absentees (哪些人没来); events are recorded elsewhere."""
    return bool(_WHO_STAYED_AWAY.search(remove_spaces(title)))


def is_only_attendance(title: str) -> bool:
    """Whether the title announces only attendance, so the table should create no event records."""
    return registers_named_by(title) == {ATTENDANCE.slug} or is_absentee_list(title)


def headcount_page(
    page: ImportPage, match: RegisterMatch, rows: Sequence[Sequence[Any]], title: str
) -> ImportPage | None:
    """Return attendance records for a table of headcounts or name lists per event, else None."""
    if match.kind.slug == ATTENDANCE.slug and not match.matrix:
        return _group_counts_page(page, match, rows) or _named_attendance_page(page, match, rows)
    is_about = _ATTENDANCE_TITLE.search(title) or ATTENDANCE.slug in registers_named_by(title)
    if match.kind.slug not in EVENT_REGISTERS or match.matrix or not is_about:
        return None
    columns: dict[str, list[int]] = {name: [] for name, _ in _ROLE_PATTERNS}
    read_as = {heading: name for name, heading in match.headings.items() if name in columns}
    for heading in (*match.headings.values(), *match.rest):
        if name := _attendance_role(heading) or read_as.get(heading):
            columns[name].append(heading.column)
    lists = sum(bool(columns[name]) for name in (PRESENT, LEAVE, ABSENT))
    has_due = columns[DUE] or (columns[PRESENT] and columns[ABSENT])  # their sum is the number due
    if not has_due or len(columns[DUE]) > 1 or not lists or len(columns[PRESENT]) > 1:
        return None
    is_only_reader = is_only_attendance(title)
    source = HeadcountTable(page.source, rows, columns, is_only_reader=is_only_reader)
    if _has_row_per_group([*page.lines], rows):
        source = GroupCounts(page.source, rows, columns, columns, is_only_reader=is_only_reader)
    why = f"按表名认定为“{ATTENDANCE.name}”"
    return replace(page, register=ATTENDANCE.code, source=source, unread=[], kinds={}, why=why)


def _has_row_per_group(lines: Sequence[ImportLine], rows: Sequence[Sequence[Any]]) -> bool:
    events = Counter(str([line.values.get(name) for name in _EVENT_FIELDS]) for line in lines)
    if len(events) * 2 > len(lines):
        return False
    body = [rows[line.row - 1] for line in lines]
    columns = range(min(map(len, body), default=0))
    named = (sum(bool(_A_GROUP.search(str(row[c]).strip())) for row in body) for c in columns)
    return any(groups > MIN_MATCHING_SHARE * len(body) for groups in named)


def counts_groups(headings: Sequence[ColumnHeading], rows: Sequence[Sequence[Any]]) -> bool:
    """Whether each row is a group or village with its numbers of people expected and present."""
    roles = {_attendance_role(heading) for heading in headings}
    first = min(heading.column for heading in headings)
    names = [str(row[first]) for row in rows if len([v for v in row if v not in ("", None)]) > 1]
    groups = sum(bool(_A_GROUP.search(name.strip())) for name in names)
    return {DUE, PRESENT} <= roles and groups > MIN_MATCHING_SHARE * len(names) - 1 > 0


def adapt_to_group_counts(match: RegisterMatch) -> RegisterMatch:
    """Unassign the event's title if it was mapped to a headcount column; return the match."""
    title = match.headings.get("event__title")
    if title is not None and _attendance_role(title):
        match.free("event__title")
        match.guessed = [name for name in match.guessed if name in match.headings]
    return match


def _group_counts_page(
    page: ImportPage, match: RegisterMatch, rows: Sequence[Sequence[Any]]
) -> ImportPage | None:
    """Return attendance summed by event for a table with one row of counts per group, or None."""
    columns: dict[str, list[int]] = {name: [] for name, _ in _ROLE_PATTERNS}
    counts: dict[str, list[int]] = {name: [] for name, _ in _ROLE_PATTERNS}
    read = {line.row - 1 for line in page.lines}
    for heading in (*match.headings.values(), *match.rest):
        if name := _attendance_role(heading):
            column = heading.column
            cells = [row[column] for at, row in enumerate(rows) if at in read and column < len(row)]
            cells = [cell for cell in cells if cell not in ("", None)]
            numbers = sum(_number(cell) is not None for cell in cells)
            is_count = numbers > MIN_MATCHING_SHARE * len(cells) and not any(
                map(_parse_names, cells)
            )
            (counts if is_count else columns)[name].append(column)
    if len(counts[DUE]) != 1 or len(counts[PRESENT]) != 1:
        return None
    source = GroupCounts(page.source, rows, columns, counts)
    why = f"每行是一个组的人数，按会议、活动合计登记到“{ATTENDANCE.name}”"
    return replace(page, source=source, unread=[], why=why)


def _attendance_role(heading: ColumnHeading) -> str:
    if remove_spaces(heading.text).endswith("率"):
        return ""
    for words in (heading.text, heading.parent or ""):
        for name, pattern in _ROLE_PATTERNS:
            if pattern.search(remove_spaces(words)):
                return name
    return ""


def _derive_headcounts(cells: dict[str, list[Any]]) -> dict[str, int]:
    """Return the headcounts, inferring missing ones: of 53 due and 4 on leave, 49 came."""
    numbers = {name: number for name, raw in cells.items() if (number := _sum(raw)) is not None}
    due, present = numbers.get(DUE), numbers.get(PRESENT)
    if due is None and present is not None and (LEAVE in numbers or ABSENT in numbers):
        due = numbers[DUE] = present + numbers.get(LEAVE, 0) + numbers.get(ABSENT, 0)
    if due is None:
        return {}
    away = numbers.get(LEAVE, 0) + numbers.get(ABSENT, 0)
    if present is None:
        numbers[PRESENT] = due - away
    elif ABSENT in numbers and present + numbers[ABSENT] == due:
        numbers[ABSENT] -= numbers.get(LEAVE, 0)  # 缺席 held those on leave, too
    return numbers if numbers[PRESENT] >= 0 and numbers.get(ABSENT, 0) >= 0 else {}


def _number(raw: Any) -> Any:
    """Return the number in a cell, or None; the list 1.张志军 2.宋宝芬 is no number."""
    return None if isinstance(raw, str) and numbered(raw) else amounts.read(raw).value


def _sum(cells: Sequence[Any]) -> int | None:
    """Return the cells' sum (病假 plus 事假), or else how many people they name; None if blank."""
    numbers = [_number(raw) for raw in cells if raw not in ("", None)]
    written = [int(number) for number in numbers if number is not None]
    named = sum(len(_parse_names(raw)) for raw in cells)
    if not written and not named:
        return 0 if numbers else None
    return sum(written) if any(written) else named


def _parse_absentees(raw: Any, default: Presence) -> Iterator[tuple[Any, Presence]]:
    """Yield (name, presence) for each person in a cell such as 病假：莫汉明；缺席：蒙丽萍."""
    if not isinstance(raw, str) or not _LABELLED.search(raw):
        yield from ((person, default) for person in _parse_names(raw))
        return
    for part in _PARTS.split(raw):
        label, _, names = part.replace(":", "：").partition("：")
        role = next((name for name, pattern in _ROLE_PATTERNS if pattern.search(label)), "")
        yield from (
            (person, _PRESENCE.get(role, default)) for person in _parse_names(names, role=role)
        )


def _parse_names(raw: Any, role: str = "") -> tuple[Any, ...]:
    """Return the names in a cell; after a label that gave `role`, the check is more lenient."""
    if not isinstance(raw, str) or is_nothing(raw) or _number(raw) is not None:
        return ()
    names = read_names(raw)
    texts = [name.text for name in names]
    surely = bool(role) and all(map(_A_NAME.fullmatch, texts))
    return names if surely or may_be_names(texts) or all(map(is_named_like_them, texts)) else ()
