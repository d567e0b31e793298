"""One page of the rows behind a figure, with the workbook line that each came from."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Q, QuerySet
from django.urls import reverse

from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column
from daibiao.core.registers.due import ActionPage
from daibiao.core.registers.masking import mask_value
from daibiao.figures.catalogue.follow_ups import FOLLOW_UPS
from daibiao.figures.figure import Figure
from daibiao.figures.measure import Aggregation
from daibiao.figures.rows import CountedRow, counted_by, list_counted_rows
from daibiao.figures.source import Source
from daibiao.lib.date_ranges import MonthOnly
from daibiao.lib.periods import Period
from daibiao.office.exports.cell_formatter import day
from daibiao.office.importing.models import ImportedRow
from daibiao.records.catalogue import BY_SLUG
from daibiao.web.desk.row_urls import row_url


@dataclass(frozen=True)
class Evidence:
    """`weighs` says whether a row counts as what it `gives`, or as one.

    `page` is the page of the row; empty where its table is not the register's own.
    """

    date: date | None
    title: str
    register: str
    register_name: str
    gives: object
    weighs: bool
    page: str
    source: ImportedRow | None

    @property
    def vague_day(self) -> str:
        """The day as it was written, if it is not exact: 6月中旬, or a year. Else ""."""
        cell = day(self.date, month_only=isinstance(self.date, MonthOnly))
        return cell if isinstance(cell, str) else ""


def page_of_rows(
    figure: Figure, towns: QuerySet[Township], period: Period, stretch: slice
) -> list[Evidence]:
    """Return a slice of the figure's rows, in two queries."""
    rows = list(list_counted_rows(figure, towns, period, stretch))
    shown, sources = counted_by(figure), _import_sources(rows)
    return [_to_evidence(row, shown, sources) for row in rows]


def _to_evidence(
    row: CountedRow, figure: Figure, sources: dict[tuple[str, int], ImportedRow]
) -> Evidence:
    column = _column_of_titles(figure.source)
    register = BY_SLUG.get(row.register)
    return Evidence(
        date=row.date,
        title=mask_value(row.title, column) if column and column.restricted else row.title,
        register=row.register,
        register_name=register.name if register else "",
        gives=row.gives,
        weighs=figure.measure.how is Aggregation.SUM,
        page=_row_url(row, figure.source),
        source=next((sources[key] for key in row.noted_as if key in sources), None),
    )


def _row_url(row: CountedRow, source: Source) -> str:
    """Return "" for child rows, which link only to their register."""
    if source is FOLLOW_UPS:
        return reverse("follow-up", args=[row.id])
    if not row.register or source.register is None or source.name != source.register.slug:
        return ""
    return row_url(ActionPage.ROW, row.register, str(row.id))


def _column_of_titles(source: Source) -> Column | None:
    """The column that the titles come from: names of residents are personal data."""
    columns = source.register.columns if source.register else ()
    own = source.title.rpartition("__")[2]
    return next((column for column in columns if column.field == own), None)


def _import_sources(rows: Sequence[CountedRow]) -> dict[tuple[str, int], ImportedRow]:
    keys_by_table: dict[str, set[int]] = defaultdict(set)
    for table, key in _pairs(rows):
        keys_by_table[table].add(key)
    if not keys_by_table:
        return {}
    condition = Q()
    for table, keys in keys_by_table.items():
        condition |= Q(table=table, row__in=keys)
    imported = ImportedRow.objects.filter(condition, batch__undone_at=None).order_by("-pk")
    return {(row.table, row.row): row for row in imported}


def _pairs(rows: Iterable[CountedRow]) -> Iterable[tuple[str, int]]:
    return (pair for row in rows for pair in row.noted_as)
