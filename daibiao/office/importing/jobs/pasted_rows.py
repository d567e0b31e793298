"""Import cells that were copied from a spreadsheet as a sheet of one register."""

import csv
import io
import secrets
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.register import Register
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.text_files import read_copied_cells
from daibiao.office.importing.detect.scoring.matching import match_as
from daibiao.office.importing.jobs.lifecycle import GivenChoices, ImportUpload, start
from daibiao.office.importing.layouts.tables.headers import is_header, read_header
from daibiao.office.importing.models import ImportJob
from daibiao.office.importing.plan.files import dump_plans
from daibiao.office.importing.plan.model import PlanEdit, SheetPlan, TablePlan
from daibiao.office.parsing.schemas import register_schema
from daibiao.office.parsing.spelling import plain

MAX_ROWS = 500
MAX_COLUMNS = 60
MAX_CHARACTERS = 100_000
MAX_LINES_ABOVE_HEADER = 5
TOO_LARGE = (
    f"一次最多粘贴{MAX_ROWS}行、{MAX_COLUMNS}栏、{MAX_CHARACTERS // 10_000}万字，"
    "更多的请用“从 Excel 导入”。"
)


@dataclass(frozen=True)
class PastedSheet:
    """Pasted cells as rows of equal width; `header` and `skipped` are indexes of rows."""

    register: Register
    rows: list[list[str]]
    header: int = 0
    skipped: Collection[int] = ()

    @property
    def body(self) -> list[list[str]]:
        return self.rows[self.header + read_header(self.rows, self.header).height :]

    def find_columns(self) -> Mapping[str, int]:
        """Return, by field name, the index of the column that the field is read from."""
        headings = read_header(self.rows, self.header).headings
        return match_as(register_schema(self.register.code), headings, self.body).columns

    def with_column(self, field: str, cells: Sequence[str]) -> PastedSheet:
        """Return the sheet with a further column, which has a cell for each row of the body."""
        column = [""] * (len(self.rows) - len(cells)) + [*cells]
        column[self.header] = self.register.column(field).heading
        return replace(
            self, rows=[[*row, cell] for row, cell in zip(self.rows, column, strict=True)]
        )


def read_cells(text: str) -> list[list[str]]:
    """Return the copied rows, all of one width. Raises Refused for an empty or large text."""
    if len(text) > MAX_CHARACTERS:
        raise Refused(TOO_LARGE)
    rows = [[cell.strip() for cell in row] for row in read_copied_cells(text.replace("\0", ""))]
    width = max((at + 1 for row in rows for at, cell in enumerate(row) if cell), default=0)
    if width > MAX_COLUMNS or len(rows) > MAX_ROWS:
        raise Refused(TOO_LARGE)
    if not width:
        raise Refused("粘贴的内容里没有可以登记的行。")
    return [(row + [""] * width)[:width] for row in rows]


def find_header(rows: Sequence[list[str]], register: Register) -> int | None:
    """Return the index of the row of headings, if one was copied."""
    names = {name for field in register_schema(register.code).fields for name in field.called}
    for at, row in enumerate(rows[: MAX_LINES_ABOVE_HEADER + 1]):
        words = [plain(cell) for cell in row if cell]
        # Detection knows no table of one or two columns; in a list they are common.
        if is_header(row) or (not at and words and names.issuperset(words)):
            return at
    return None


def as_sheet(rows: list[list[str]], register: Register, beneath: Sequence[str]) -> PastedSheet:
    """Return pasted rows as a sheet; if they lack a header, add one for the fields `beneath`."""
    if (header := find_header(rows, register)) is not None:
        return PastedSheet(register, rows, header)
    known = {column.field: column.heading for column in register.columns}
    headings = [known.get(name, "") for name in beneath] + [""] * len(rows[0])
    return PastedSheet(register, [headings[: len(rows[0])], *rows])


def start_pasted(*, sheet: PastedSheet, township: Township, year: int, by: Author) -> ImportJob:
    """Queue the preview of the sheet. Raises NotAllowed."""
    # Under the name of an earlier paste, it would be taken for a corrected version of that one.
    name = f"粘贴-{ImportJob.objects.filter(township=township).count() + 1}"
    text = io.StringIO()
    csv.writer(text, quoting=csv.QUOTE_ALL).writerows(sheet.rows)
    content = text.getvalue().encode("utf-8-sig")
    table = TablePlan(
        register=sheet.register.code,
        first_row=sheet.header + 1,
        header_size=read_header(sheet.rows, sheet.header).height,
        related=False,
        confirmed=True,
        edited=True,
    )
    edits = [PlanEdit(at + 1, action="skip") for at in sheet.skipped]
    plan = SheetPlan(name, f"{name}.csv", tables=[table], edits=edits)
    return start(
        township=township,
        year=year,
        uploads=[ImportUpload(plan.file, len(content), lambda: [content])],
        ticket=secrets.token_urlsafe(),
        by=by,
        given=GivenChoices(plans=dump_plans([plan])),
    )
