"""Print a register as a table, either whole or reduced to what inspectors may see."""

from dataclasses import replace

from django.utils import timezone

from daibiao.core.people.visibility import may_see, may_unmask
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.lib.date_text import format_day
from daibiao.office.exports.printed_rows import PrintedRows, format_printed_rows
from daibiao.office.exports.sheet import SheetPart
from daibiao.papers.binder.evidence import Scope
from daibiao.records.matters.models import Opinion
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister

READER = Author()  # whoever is handed the volume: nobody of the office
NUMBERED = PrintedColumn(heading="序号", is_number=True, is_key=True)
FREE_TEXT = {Kind.TEXT, Kind.ITEMS}
FORM_SUFFIXES = ("簿", "账", "登记", "表", "名册", "记录", "计划", "安排")


def build_printout(
    register: Register, town: Township, year: int | None, printed: PrintedRows
) -> PrintedRegister:
    """Return a register's rows as a printable table with title, header lines and row numbers."""
    when = f"年度：{year}年" if year else f"截至：{format_day(timezone.localdate())}"
    names = (register.day, register.title, register.title.rpartition("__")[0])
    return PrintedRegister(
        title=f"{town.name}{f'{year}年' if year else ''}{form_title(town.wording(register.name))}",
        lines=(f"填报单位：{town.office}", when, f"共{len(printed.rows)}条"),
        columns=(NUMBERED, *(_column(column, names) for column in printed.columns)),
        rows=tuple((str(number), *row) for number, row in enumerate(printed.rows, start=1)),
    )


def form_title(name: str) -> str:
    """Return a register's name as the title of a printed form, adding 登记表 if needed."""
    return name if name.endswith(FORM_SUFFIXES) else f"{name}登记表"


def _column(column: Column, names: tuple[str, ...]) -> PrintedColumn:
    # A news item gives the hour at which an event began, not when people gathered for it.
    heading = "开始时间" if column.field == "event__hours" else column.heading
    return PrintedColumn(
        heading=f"{heading}（{unit}）" if (unit := unit_of(column)) else heading,
        is_number=column.kind in {Kind.NUMBER, Kind.MONEY, Kind.DATE},
        is_key=column.field in names,
    )


def unit_of(column: Column) -> str:
    return column.unit or ("元" if column.kind is Kind.MONEY else "")


def read_volume_rows(
    register: Register, scope: Scope, keys: frozenset[int]
) -> tuple[PrintedRows, str]:
    """Return a register's rows redacted for outsiders, and a line with their count (共12条).

    A confidential opinion is only counted: its words and village could give its speaker away.
    """
    town = scope.township
    secret = _confidential_keys(register, town) & keys
    part = SheetPart(keys=keys - secret, year=scope.year, viewer=READER, cut_off=scope.period.last)
    count = f"共{len(keys)}条" + (f"，其中{len(secret)}条要求保密，未列出" if secret else "")
    printed = format_printed_rows(register, town, part, scope.year) if keys else PrintedRows((), ())
    filters = [
        scope.filter_for(register) if column.kind in FREE_TEXT else str
        for column in printed.columns
    ]
    rows = tuple(
        tuple(clear(text) for clear, text in zip(filters, row, strict=True)) for row in printed.rows
    )
    return replace(printed, rows=rows), count


def build_volume_table(register: Register, scope: Scope, keys: frozenset[int]) -> PrintedRegister:
    """Return a register's table for the volume, without empty columns and private ones."""
    town = scope.township
    printed, count = read_volume_rows(register, scope, keys)
    shown = [
        at
        for at, column in enumerate(printed.columns)
        if is_shown(register, column, town) and any(row[at] for row in printed.rows)
        if not (scope.home and column.running_total)  # a balance is the whole town's
    ]
    filled = PrintedRows(
        tuple(printed.columns[at] for at in shown),
        tuple(tuple(row[at] for at in shown) for row in printed.rows),
    )
    table = build_printout(register, town, scope.year, filled)
    title = (
        f"{scope.home.name}{scope.year}年{form_title(scope.township.wording(register.name))}"
        if scope.home
        else ""
    )
    return replace(table, title=title or table.title, lines=(*table.lines[:-1], count), signed=())


def is_shown(register: Register, column: Column, town: Township) -> bool:
    """Whether an outsider may see the column; free text about a household is private."""
    if column.field == "secret":
        return False
    is_about_household = register.personal_data is PersonalData.HOUSEHOLD
    is_private = column.restricted or (is_about_household and column.kind in FREE_TEXT)
    return not is_private or may_unmask(READER, register, town.pk)


def _confidential_keys(register: Register, town: Township) -> frozenset[int]:
    if register.model is not Opinion or may_see(READER, PersonalData.CONFIDENTIAL_SPEAKER, town.pk):
        return frozenset()
    return frozenset(
        Opinion.objects.filter(township=town, secret=True).values_list("pk", flat=True)
    )
