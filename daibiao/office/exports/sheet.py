"""A register of one town and year as a sheet that can be imported again unchanged."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path
from typing import Any

from django.db.models import Model, Q

from daibiao.core.people.models import Mandate
from daibiao.core.people.visibility import may_see_numbers, may_unmask
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.past_view import end_of_past_year, past_day, rewind
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow, SheetTable, write_each
from daibiao.office.exports.cell_formatter import CellFormatter
from daibiao.office.exports.cells import Reader, follow_path, make_text_reader, shown_columns
from daibiao.office.exports.rounds import (
    EARLIER_ROUND_COLUMNS,
    earlier_round_rows,
    in_present_round,
    load_rounds,
)
from daibiao.office.exports.rows import (
    CHUNK_SIZE,
    hide_confidential,
    namesakes,
    rows_of,
    stream,
    unseal_rows,
)
from daibiao.office.exports.status_marks import is_struck, status_marks
from daibiao.records.catalogue import BY_CODE, BY_SLUG
from daibiao.records.catalogue.reader import OTHER_OFFICE, reader_of_register
from daibiao.records.catalogue.reader import Reader as TextReader
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.reworks import EARLIER_ROUNDS_TAB

CELL_FORMATS = {
    Kind.NUMBER: CellFormat.NUMBER,
    Kind.MONEY: CellFormat.MONEY,
    Kind.DATE: CellFormat.DAY,
    Kind.PHONE: CellFormat.CODE,
    Kind.ID_NUMBER: CellFormat.CODE,
}
WIDTHS = {
    Kind.NUMBER: 9,
    Kind.DATE: 16,
    Kind.ITEMS: 40,
    Kind.TEXT: 22,
    Kind.PERSONS: 28,
    Kind.ID_NUMBER: 21,
    Kind.PHONE: 15,
    Kind.VILLAGES: 28,
}
DEFAULT_WIDTH = 13
NUMBERED = SheetColumn(heading="序号", cell_format=CellFormat.NUMBER, width=6)


class UnknownRegister(Refused):
    """No register is called like that."""


class UnknownExtension(Refused):
    """The file's name says no kind that can be written."""


class NoPeriodEndSheet(Refused):
    """The register has no sheet as of a period's end, or the period still runs."""


@dataclass(frozen=True)
class ExportedSheet:
    """The sheet of one register; `count` is how many rows it holds once it is written.

    `annexes` returns the sheets that follow it; they are known once its rows have been read.
    """

    table: SheetTable
    count: int
    annexes: Callable[[], Iterable[SheetTable]] = tuple

    def workbook(self) -> bytes:
        """Return the sheet and its annexes as an .xlsx file. Raises TableTooLarge."""

        def tables() -> Iterator[SheetTable]:
            yield self.table
            yield from self.annexes()

        return write_each(tables())


def register_named(name: str) -> Register:
    """By slug, code or full name. Raises UnknownRegister with the slugs that there are."""
    register = BY_SLUG.get(name.lower()) or BY_CODE.get(name.upper())
    register = register or next(
        (candidate for candidate in BY_SLUG.values() if candidate.name == name), None
    )
    if register is None:
        known = "、".join(BY_SLUG)
        raise UnknownRegister(f"没有台账“{name}”。可以写：{known}。")
    return register


def export(
    register: Register, township: Township, year: int, path: Path, *, at_period_end: bool = False
) -> int:
    """Write the whole sheet for the operator, or nothing; returns how many rows.

    Raises UnknownExtension, TableTooLarge, NoPeriodEndSheet.
    """
    must_be_workbook(path)
    build = sheet_at_period_end if at_period_end else sheet_of
    exported = build(register, township, year, Author.operator())
    write_atomically(path, exported.workbook())
    return exported.count


def must_be_workbook(path: Path) -> None:
    """Raises UnknownExtension."""
    if path.suffix.lower() != ".xlsx":
        raise UnknownExtension(f"台账只能写成 .xlsx：{path.name}。请把文件名改成以 .xlsx 结尾。")


def sheet_of(
    register: Register, township: Township, year: int, viewer: Author, *, up_to_date: bool = False
) -> ExportedSheet:
    """Return the register's sheet for the year, with the personal data that the viewer may see.

    A past year shows people as they were at its end, unless the sheet is to be `up_to_date`.
    """
    day = None if up_to_date else end_of_past_year(year)
    rows = rows_of(register, township, year, day)
    shown = rewind(register.past_view, stream(register, rows), day)
    table, annexes = _tables(register, township, year, shown, viewer)
    return ExportedSheet(table=table, count=rows.count(), annexes=annexes)


def ended_period(register: Register, township: Township, year: int) -> Period | None:
    """Return the office's period of the year, if `sheet_at_period_end` can be made for it."""
    if register.volume_view is None:
        return None
    period = period_of(township, year)
    return period if past_day(period.last) else None


def sheet_at_period_end(
    register: Register, township: Township, year: int, viewer: Author
) -> ExportedSheet:
    """Return the matters that the period's figures count, as they stood on its last day.

    The title says 存档, so an import skips the sheet and reopens nothing. Raises NoPeriodEndSheet.
    """
    view, period = register.volume_view, ended_period(register, township, year)
    if view is None:
        raise NoPeriodEndSheet(
            "只有群众意见、代表建议、议案、矛盾纠纷、问题整改和年度计划可以按期末导出。其他台账请直接导出。"
        )
    if period is None:
        raise NoPeriodEndSheet(f"{year}年的统计期间还没有结束，不能按期末导出。请直接导出。")
    is_counted = Q()
    for path in filter(None, (register.day, *view.counted_on)):
        is_counted |= Q(**{f"{path}__range": (period.first, period.last)})
    rows = rows_of(register, township, year).filter(is_counted, standing=Standing.CONFIRMED)
    shown = rewind(view, stream(register, rows), period.last)
    table, annexes = _tables(register, township, year, shown, viewer)

    def dated(sheet: SheetTable) -> SheetTable:
        return replace(sheet, title=f"{sheet.title}（截至{format_day(period.last)}，存档）")

    return ExportedSheet(
        table=dated(table), count=rows.count(), annexes=lambda: map(dated, annexes())
    )


@dataclass(frozen=True, kw_only=True)
class SheetPart:
    """Selected rows of one year or of all years, with the personal data that `viewer` may see.

    `cut_off` is the last day of the volume that the rows are for.
    """

    keys: frozenset[int]
    year: int | None
    viewer: Author
    cut_off: date | None = None

    def load(self, register: Register, township: Township) -> Iterator[Model]:
        """Yield the year's rows, as they were on the last day if that is past.

        Rows that are not selected may be among them: a running total depends on them.
        """
        day = past_day(self.cut_off) if self.cut_off else end_of_past_year(self.year)
        rows = rows_of(register, township, self.year, day)
        if len(self.keys) <= CHUNK_SIZE and not any(c.running_total for c in register.columns):
            rows = rows.filter(pk__in=self.keys)
        view = register.volume_view if self.cut_off else None
        return rewind(view or register.past_view, stream(register, rows), day)


def part_of(register: Register, township: Township, part: SheetPart, today: int) -> ExportedSheet:
    """Return the selected rows in register order, as a sheet that can be imported again."""
    selected = (row for row in part.load(register, township) if row.pk in part.keys)
    table, annexes = _tables(register, township, part.year or today, selected, part.viewer)
    return ExportedSheet(table=table, count=len(part.keys), annexes=annexes)


def mask_rows(rows: Iterable[SheetRow], reader: TextReader) -> Iterable[SheetRow]:
    """Mask the names and numbers in the rows' texts that the reader may not see."""
    if reader.sees_everything:
        return rows
    mask = reader.clear
    return (
        replace(
            row,
            cells=[mask(cell) if isinstance(cell, str) else cell for cell in row.cells],
            note=mask(row.note),
        )
        for row in rows
    )


def _tables(
    register: Register,
    township: Township,
    year: int,
    rows: Iterable[Model],
    viewer: Author,
) -> tuple[SheetTable, Callable[[], Iterator[SheetTable]]]:
    """Return the register's table, and the `annexes` of an `ExportedSheet`."""
    # A hidden column is left out, not masked: the masks would be imported over the real values.
    unmasked = may_unmask(viewer, register, township.pk)
    columns = [column for column in shown_columns(register) if unmasked or not column.restricted]
    reader = viewer if unmasked else OTHER_OFFICE
    text_reader = reader_of_register(reader, register, township.pk)
    rows = hide_confidential(load_rounds(register, township, rows), viewer, township.pk)
    if may_see_numbers(reader, township.pk):
        rows = unseal_rows(register, rows)
    showing = CellFormatter(year=year, namesakes=namesakes(township))
    readers = [make_text_reader(register, column, showing) for column in columns]
    reworked: list[tuple[int, Opinion]] = []

    def present_rows() -> Iterator[Model]:
        for number, row in enumerate(rows, start=1):
            if isinstance(row, Opinion) and row.related("reworks"):
                reworked.append((number, row))
            yield in_present_round(row)

    def annexes() -> Iterator[SheetTable]:
        if reworked:
            yield SheetTable(
                tab=EARLIER_ROUNDS_TAB,
                title=f"{township.name}{year}年群众意见{EARLIER_ROUNDS_TAB}情况",
                columns=EARLIER_ROUND_COLUMNS,
                rows=mask_rows(earlier_round_rows(reworked), text_reader),
            )

    rows_in_sheet = _sheet_rows(register, present_rows(), readers)
    if register.model is Mandate:
        rows_in_sheet = _join_seats(rows_in_sheet, columns.index(register.column("level")) + 1)
    table = SheetTable(
        tab=register.name,
        title=f"{township.name}{year}年{register.name}",
        lines=(f"填报单位：{township.name}    年度：{year}年",),
        columns=(NUMBERED, *(sheet_column(column) for column in columns)),
        rows=mask_rows(rows_in_sheet, text_reader),
    )
    return table, annexes


def _sheet_rows(
    register: Register, rows: Iterable[Model], readers: Sequence[Reader]
) -> Iterator[SheetRow]:
    remark = next(c.field for c in register.columns if c.field.endswith("remark")).split("__")
    standing = register.standing.split("__")
    for number, row in enumerate(rows, start=1):
        row_standing = follow_path(row, standing)
        yield SheetRow(
            cells=[number, *(read(row) for read in readers)],
            note="；".join(status_marks(follow_path(row, remark), row_standing, row)),
            struck=is_struck(row_standing),
        )


def _join_seats(rows: Iterable[SheetRow], level: int) -> Iterator[SheetRow]:
    """Join the roster's rows that differ only in the cell `level`, and number them anew."""
    levels: dict[tuple[Any, ...], tuple[SheetRow, list[str]]] = {}
    for row in rows:
        rest = (*row.cells[1:level], *row.cells[level + 1 :], row.note, row.struck)
        is_namesake = rest in levels and row.cells[level] in levels[rest][1]
        key = (*rest, row.cells[0]) if is_namesake else rest
        levels.setdefault(key, (row, []))[1].append(str(row.cells[level]))
    for number, (row, names) in enumerate(levels.values(), start=1):
        cells = [number, *row.cells[1:level], "、".join(names), *row.cells[level + 1 :]]
        yield replace(row, cells=cells)


def sheet_column(column: Column, **more: Any) -> SheetColumn:
    """Return the workbook column; `more` holds the hints and choices of a blank sheet."""
    unit = "（元）" if column.kind is Kind.MONEY else ""
    return SheetColumn(
        heading=column.heading + unit,
        cell_format=CELL_FORMATS.get(column.kind, CellFormat.TEXT),
        width=WIDTHS.get(column.kind, DEFAULT_WIDTH),
        **more,
    )
