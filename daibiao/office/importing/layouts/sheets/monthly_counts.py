"""Parse a grid of visitor counts by deputies' home and month into receptions."""

import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.splitters.equipment_lists import ReaddressedLines
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.importing.layouts.tables.row_kinds import total_kind
from daibiao.office.parsing.lines import ImportPage, WorkbookContext
from daibiao.office.parsing.schemas import schemas_by_code
from daibiao.office.parsing.subjects import registers_named_by

_REGISTERS = {"receptions": ("G14", "visitors", "event__home")}
_PEOPLE = re.compile(r"人次|人数|几人|多少人|（人）|\(人\)|单位[:：]人")
_EACH_MONTH = re.compile(r"每个?月(?:的)?(\d{1,2})[日号](?![、，,和及]\s*\d)")
_ONCE = re.compile(r"每个?月(?:开展|组织|接待|安排|搞)?[一1]次|一月一次")
_A_PLACE = re.compile(r"[^，。；]{1,20}(?:之家|联络站|家站|工作站|活动室|接待点|接待站|村|社区)")
_NOT_HELD = re.compile(r"[-—–/／\\×xX]+|无|未开展|没有?(?:开展|搞|接待)?|停")
MIN_ENTRIES = 3
SAMPLE_ROWS = 60


class _MonthCell(NamedTuple):
    """One visitor count in the grid, with its cell position, its home (`place`) and its month."""

    row: int
    column: int
    place: str
    time: str
    number: int


def read_monthly_counts(sheet: Sheet, workbook: WorkbookContext, tab: str) -> ImportPage | None:
    """Return a reception record for each cell of a grid of visitor counts by home and month.

    Returns None for any other sheet, or if the reception dates are unclear.
    """
    rows = sheet.rows[:SAMPLE_ROWS]
    text = " ".join(remove_spaces(c) for r in rows for c in r if isinstance(c, str) and len(c) > 1)
    title = " ".join(str(c) for row in rows[:MIN_ENTRIES] for c in row if c and len(row) > 0)
    slug = next(
        (slug for slug in _REGISTERS if slug in registers_named_by(_title(rows) or tab)), ""
    )
    if not slug or not _PEOPLE.search(title + text):
        return None
    rows = sheet.rows
    counts = [*_find_counts(rows)] or [
        _swap_axes(count) for count in _find_counts([*_transpose(rows)])
    ]
    days = {match[1] for match in _EACH_MONTH.finditer(text)}
    exact = all(_has_day(count.time) for count in counts)
    if not counts or not (exact or len(days) == 1 or _ONCE.search(text)):
        return None
    if any(count.number == 0 for count in counts) and not _has_not_held_marks(rows):
        return None  # 0 may be a day on which nobody came, and one that was not held
    code, number, place = _REGISTERS[slug]
    kind = schemas_by_code()[code]
    names = (kind.day, place, number)
    headings = {name: field.heading for name in names if (field := kind.field(name))}
    day = f"{days.pop()}日" if len(days) == 1 and not exact else ""
    lines: list[list[Any]] = [[f"{count.time}{day}", count.place, count.number] for count in counts]
    table = build_table(code, headings, lines, sheet.name, workbook)
    return ImportPage(
        sheet.name,
        code,
        f"逐月写的是人次，一格登记为一次，登记到“{kind.name}”",
        layout=LOG,
        headings={name: heading.text for name, heading in table.match.headings.items()},
        source=ReaddressedLines(table, [(count.row + 1, count.column) for count in counts]),
    )


def _title(rows: Sequence[Sequence[Any]]) -> str:
    """Return the first row that has a single cell."""
    alone = ([c for c in row if c not in ("", None)] for row in rows)
    return next((str(cells[0]) for cells in alone if len(cells) == 1), "")


def _find_counts(rows: Sequence[Sequence[Any]]) -> Iterator[_MonthCell]:
    """Yield each number under a month and beside a place; nothing if other text occurs."""
    head = next((at for at, row in enumerate(rows) if len(_times(row)) >= MIN_ENTRIES), None)
    if head is None:
        return
    times, found = _times(rows[head]), []
    for at, row in enumerate(rows[head + 1 :], head + 1):
        words = [remove_spaces(c) for c in row[: min(times)] if isinstance(c, str) and c.strip()]
        cells = {column: row[column] for column in times if column < len(row)}
        if not words or any(map(total_kind, words)) or not any(c != "" for c in cells.values()):
            continue
        if not _A_PLACE.fullmatch(words[-1]):
            return
        for column, cell in cells.items():
            if cell in ("", None) or _NOT_HELD.fullmatch(str(cell).strip()):
                continue
            number = str(cell).strip().removesuffix(".0").removesuffix("人").removesuffix("人次")
            if not number.isdigit():
                return
            found.append(_MonthCell(at, column, words[-1], times[column], int(number)))
    yield from found


def _times(row: Sequence[Any]) -> dict[int, str]:
    """Return the month or date of each column, as parseable text."""
    return {column: time for column, cell in enumerate(row) if (time := _time(cell))}


def _time(cell: Any) -> str:
    if isinstance(cell, str) and (month := dates.read_month(remove_spaces(cell))):
        return month.in_words
    if cell in ("", None) or isinstance(cell, int | float):
        return ""
    days = dates.read(cell).days
    return days[0].in_words if len(days) == 1 and days[0].month and days[0].day else ""


def _has_day(time: str) -> bool:
    return time.endswith("日")


def _transpose(rows: Sequence[Sequence[Any]]) -> Iterator[list[Any]]:
    for column in range(max(map(len, rows), default=0)):
        yield [cell_at(row, column) for row in rows]


def _swap_axes(cell: _MonthCell) -> _MonthCell:
    return cell._replace(row=cell.column, column=cell.row)


def _has_not_held_marks(rows: Sequence[Sequence[Any]]) -> bool:
    return any(
        isinstance(cell, str) and _NOT_HELD.fullmatch(cell.strip()) for row in rows for cell in row
    )
