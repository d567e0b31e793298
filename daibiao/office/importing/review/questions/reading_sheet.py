"""Write how each table was read to a sheet of the questions workbook; read corrections back."""

from collections.abc import Iterator, Sequence
from itertools import chain
from pathlib import Path
from typing import NamedTuple

from daibiao.lib.sheets import read
from daibiao.lib.sheets.table import SheetColumn, SheetRow, SheetTable
from daibiao.office.importing.execute.summary import TableSummary
from daibiao.office.importing.resolve.verdicts import ImportVerdict, SheetVerdict
from daibiao.office.parsing.cells import as_text
from daibiao.records.catalogue import BY_CODE

REGISTER = "台账"
COLUMN = "列"
WORD = "写法"
FIELD = "栏目"
EVENT = "活动"
BLANK = "（空）"
HEADINGS = (
    "文件",
    "工作表",
    "第几张表",
    "类别",
    "列名或栏目",
    "写法",
    "现在的读法",
    "改为",
    "第几行",
)
_WIDTHS = (24, 16, 10, 8, 20, 16, 36, 20, 12)
_TITLE = (
    "读法（读错的在“改为”里写台账名、栏目名、活动类型或这个词的意思；表里没有的栏目可以补填，"
    "只补几行的写明第几行）"
)
TOP_LINES = 10


class ReadingCorrection(NamedTuple):
    """A user's correction of a table's reading, from the 读法 sheet; `table` counts from 1."""

    file: str
    sheet: str
    table: str
    kind: str
    name: str
    word: str
    reading: str
    answer: str
    rows: str


def build_reading_sheet(
    verdict: ImportVerdict, corrections: Sequence[ReadingCorrection] = ()
) -> SheetTable:
    """Return the 读法 sheet, which shows how each table was read and takes corrections.

    The `corrections` made so far come first, so later ones override them.
    """
    lines = (
        (file.path, sheet.sheet, str(sheet.table + 1), *line, "", "")
        for file in verdict.files
        for sheet in file.sheets
        for line in _lines_of(sheet)
    )
    rows = (SheetRow(cells=cells) for cells in chain(corrections, lines))
    columns = (SheetColumn(heading=h, width=w) for h, w in zip(HEADINGS, _WIDTHS, strict=True))
    return SheetTable(tab="读法", title=_TITLE, columns=tuple(columns), rows=rows)


def _lines_of(sheet: SheetVerdict) -> Iterator[Sequence[str]]:
    if sheet.is_unknown:
        yield REGISTER, "", "", sheet.why
    if sheet.summary is not None:
        yield from _summary_lines(sheet.summary)


def _summary_lines(summary: TableSummary) -> Iterator[Sequence[str]]:
    """Yield the 读法 sheet's rows for a table: its register, columns, words and fields.

    A table's second register follows from the first, so only its words are listed for correction.
    """
    if summary.is_main:
        yield REGISTER, "", "", BY_CODE[summary.register].name
    for column in summary.columns:
        if summary.is_main:
            yield COLUMN, column.name, "", column.label
        for word in column.words:
            yield WORD, column.name, word.text or BLANK, f"{word.effect}（{word.rows}行）"
    for title, name in {title: name for _, title, name in summary.event_kinds}.items():
        yield EVENT, title, "", name
    for field in summary.fields if summary.is_main else ():
        if not field.source:
            yield FIELD, field.label, "", field.as_text()


def read_corrections(path: Path) -> list[ReadingCorrection]:
    """Return the corrections that a user entered on a questions workbook's 读法 sheet."""
    corrections = []
    for sheet in read(path):
        rows = [[as_text(cell) for cell in row] + [""] * len(HEADINGS) for row in sheet.rows]
        tops = (
            at for at, row in enumerate(rows[:TOP_LINES]) if tuple(row[: len(HEADINGS)]) == HEADINGS
        )
        if (top := next(tops, None)) is not None:
            lines = (ReadingCorrection(*row[: len(HEADINGS)]) for row in rows[top + 1 :])
            corrections += [line for line in lines if line.answer]
    return corrections
