"""Where imported rows came from, and what imports left unwritten."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import reduce
from operator import or_
from typing import Any

from django.db.models import Q, QuerySet

from daibiao.core.places.models import Township
from daibiao.office.importing.models import ImportedRow
from daibiao.office.importing.models.unwritten import FOREIGN, INCOMPLETE, OPEN, LeftBook


def find_source_lines(rows: Iterable[tuple[str, int]]) -> list[ImportedRow]:
    """Return the workbook lines that contributed to these (table, key) pairs, newest first."""
    about_row = reduce(or_, (Q(table=table, row=row) for table, row in rows))
    imported = ImportedRow.objects.filter(about_row, batch__undone_at=None)
    lines = list(imported.select_related("batch").order_by("-pk"))
    unique = {(line.file, line.sheet, line.line): line for line in reversed(lines)}
    return list(unique.values())[::-1]


@dataclass(frozen=True)
class UnwrittenWork:
    """The rows and sheets that a township's imports for one year have not yet written."""

    year: int
    workbooks: Sequence[LeftBook]

    def __bool__(self) -> bool:
        return bool(self.workbooks)

    @property
    def rows(self) -> int:
        return sum(len(workbook.lines) for workbook in self.workbooks)

    @property
    def sheets(self) -> int:
        return sum(len(workbook.sheets) for workbook in self.workbooks)

    @property
    def words(self) -> str:
        """The amount of unwritten rows and sheets, as a Chinese phrase for a message."""
        lines = (line for workbook in self.workbooks for line in workbook.lines)
        incomplete = sum(line[-1] == INCOMPLETE for line in lines)
        parts = [f"{self.rows - incomplete} 行"] if self.rows > incomplete else []
        if incomplete:
            parts.append(f"{incomplete} 行里存疑的格")
        if self.sheets:
            parts.append(f"{self.sheets} 张表")
        return " 和 ".join(parts) + " "

    def as_json(self) -> dict[str, Any]:
        files = [workbook.file for workbook in self.workbooks]
        return {"rows": self.rows, "sheets": self.sheets, "files": files}

    @property
    def files(self) -> str:
        names = [f"《{workbook.file}》" for workbook in self.workbooks]
        return "、".join(names[:3]) + (f" 等 {len(names)} 个文件" if names[3:] else "")


def left_in(township: Township, year: int) -> UnwrittenWork:
    open_workbooks = LeftBook.objects.filter(batch__township=township, batch__year=year, **OPEN)
    return UnwrittenWork(year, list(open_workbooks.select_related("batch")))


@dataclass(frozen=True)
class WaitingRows:
    """The number of a register's imported rows of one year that await the clerk's reply.

    If `written`, those rows are stored and lack only a doubtful value.
    """

    register: str
    year: int
    written: bool
    rows: int


def waiting_rows_by_town(
    townships: QuerySet[Township], last_year: int
) -> dict[int, list[WaitingRows]]:
    """Return, by township id, the counts of imported rows that await the clerk's reply.

    Covers the years up to `last_year`; a township without such rows is left out.
    """
    workbooks = LeftBook.objects.filter(
        batch__township__in=townships, batch__year__lte=last_year, **OPEN
    )
    counted = Counter(
        (town, line[1], year, line[-1] == INCOMPLETE)
        for town, year, lines in workbooks.values_list("batch__township", "batch__year", "lines")
        for line in lines
        if line[-1] != FOREIGN
    )
    by_town: dict[int, list[WaitingRows]] = {}
    for (town, register, year, written), rows in counted.items():
        by_town.setdefault(town, []).append(WaitingRows(register, year, written, rows))
    return by_town


def left_by_year(township: Township) -> list[UnwrittenWork]:
    """Return the rows and sheets that imports left unwritten, for each year, newest first."""
    by_year: dict[int, list[LeftBook]] = {}
    open_workbooks = LeftBook.objects.filter(batch__township=township, **OPEN).select_related(
        "batch"
    )
    for workbook in open_workbooks.order_by("-batch__year", "pk"):
        by_year.setdefault(workbook.batch.year, []).append(workbook)
    return [UnwrittenWork(year, workbooks) for year, workbooks in by_year.items()]
