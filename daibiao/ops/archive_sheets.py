"""The workbooks of an archive: registers to import again, and past years as they stood.

The title of a sheet that is only for reading says 存档, so an import of the folder skips it.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from django.utils import timezone

from daibiao.core.people.visibility import may_unmask
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.former_values import FormerWord, owner_of
from daibiao.core.registers.past_view import end_of_past_year
from daibiao.core.registers.register import Register
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.figure import Kind
from daibiao.lib.date_text import format_day
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow, SheetTable
from daibiao.office.entries.dating import list_dated_changes
from daibiao.office.entries.register_row import wrap_row
from daibiao.office.exports.rows import rows_of
from daibiao.office.exports.sheet import ExportedSheet, ended_period, sheet_at_period_end, sheet_of
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.reports.values import as_cell
from daibiao.records.catalogue import REGISTERS

PERMANENT_FOLDER = "长期台账"
NamedSheet = tuple[str, ExportedSheet]  # with its path in the archive, less the extension
CHANGE_COLUMNS = (
    SheetColumn(heading="台账", width=18),
    SheetColumn(heading="记录号", cell_format=CellFormat.CODE),
    SheetColumn(heading="名称", width=28),
    SheetColumn(heading="栏目", width=18),
    SheetColumn(heading="变动日期", cell_format=CellFormat.DAY, width=16),
    SheetColumn(heading="变动前", width=20),
    SheetColumn(heading="变动后", width=20),
)
FIGURE_COLUMNS = (
    SheetColumn(heading="名称", width=32),
    SheetColumn(heading="数字", cell_format=CellFormat.NUMBER),
    SheetColumn(heading="单位", width=8),
    SheetColumn(heading="说明", width=40),
    SheetColumn(heading="代码", width=30),
)


def register_sheets(
    register: Register, town: Township, years: Sequence[int], by: Author
) -> Iterator[tuple[int, NamedSheet]]:
    """Yield the register's sheets with their years; some may be empty."""
    if _is_yearly(register):
        for year in years:
            yield from ((year, named) for named in _sheets_of_year(register, town, year, by))
        return
    if not years:
        return
    present = _loaded(sheet_of(register, town, years[-1], by, up_to_date=True))
    for year in years:
        if past := _differing_year_end(present, register, town, year, by):
            yield year, (f"{year}年/{register.name}", past)
            if year == years[-1]:
                present = _as_present(present, register, town)
    yield years[-1], (f"{PERMANENT_FOLDER}/{register.name}", present)


def _sheets_of_year(
    register: Register, town: Township, year: int, by: Author
) -> Iterator[NamedSheet]:
    path, present = f"{year}年/{register.name}", sheet_of(register, town, year, by, up_to_date=True)
    if not present.count:
        return
    if register.past_view:
        present = _loaded(present)
    if past := _differing_year_end(present, register, town, year, by):
        yield path, past
        yield f"{path}（现状）", _as_present(present, register, town)
    else:
        yield path, present
    if ended_period(register, town, year):
        yield f"{path}（期末）", sheet_at_period_end(register, town, year, by)


def _differing_year_end(
    present: ExportedSheet, register: Register, town: Township, year: int, by: Author
) -> ExportedSheet | None:
    """Return the sheet as of the end of a past year, unless it has the rows of `present`."""
    day = end_of_past_year(year)
    if day is None or register.past_view is None or not present.count:
        return None
    past = _loaded(sheet_of(register, town, year, by))
    if past.table.rows == present.table.rows:
        return None
    title = f"{past.table.title}（截至{format_day(day)}，存档）"
    return replace(past, table=replace(past.table, title=title))


def _as_present(sheet: ExportedSheet, register: Register, town: Township) -> ExportedSheet:
    """The year leaves the title. It stays in the line below, since incomes are those of a year."""
    return replace(sheet, table=replace(sheet.table, title=f"{town.name}{register.name}（现状）"))


def _loaded(sheet: ExportedSheet) -> ExportedSheet:
    """Read the rows, which a sheet otherwise yields only once."""
    return replace(sheet, table=replace(sheet.table, rows=list(sheet.table.rows)))


def _is_yearly(register: Register) -> bool:
    fields = register.model._meta.concrete_fields
    return bool(register.day) or "year" in {field.name for field in fields}


def figures_sheet(town: Township, year: int) -> NamedSheet:
    """Return the year's totals as pages and papers give them, the confirmed ones included."""
    period = period_of(town, year)
    figures = [figure for figure in FIGURES if figure.kind is not Kind.NAME]
    totals = totals_of(town, period, figures)
    rows = []
    for figure in figures:
        total = totals[figure.code]
        name, value = town.wording(figure.name), as_cell(total.value, total.basis)
        rows.append(SheetRow(cells=[name, value, figure.unit, total.basis.note, figure.code]))
    table = SheetTable(
        tab="统计数据",
        title=f"{town.name}{year}年统计数据（存档）",
        lines=(f"统计期间：{format_day(period.first)}至{format_day(period.last)}",),
        columns=FIGURE_COLUMNS,
        rows=rows,
    )
    return f"{year}年/统计数据", ExportedSheet(table, len(rows))


def changes_sheet(town: Township, by: Author) -> NamedSheet:
    """Return all dated changes, in the registers whose personal data `by` may see."""
    rows = [
        row
        for register in REGISTERS
        if register.dated_columns and may_unmask(by, register, town.pk)
        for row in _change_rows(register, town)
    ]
    title = f"{town.name}情况变动记录（存档）"
    table = SheetTable(tab="情况变动记录", title=title, columns=CHANGE_COLUMNS, rows=rows)
    return f"{PERMANENT_FOLDER}/情况变动记录", ExportedSheet(table, len(rows))


def _change_rows(register: Register, town: Township) -> Iterator[SheetRow]:
    year = timezone.localdate().year
    owner, link, _ = owner_of(register.model, register.dated_columns[0])
    changed = FormerWord.objects.filter(table=owner._meta.label).values("row")
    for row in rows_of(register, town, None).filter(**{f"{link or 'pk'}__in": changed}):
        for change in reversed(list_dated_changes(wrap_row(register.slug, row, town, year))):
            record = (register.name, str(row.pk), str(row))
            yield SheetRow(cells=[*record, change.heading, change.on, change.before, change.after])
