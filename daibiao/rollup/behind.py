"""Each township's empty registers and overdue items, for the county."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet

from daibiao.catalogue import REGISTERS
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.lib.periods import Period
from daibiao.places.models import Township
from daibiao.registers.register import Register
from daibiao.rollup.books import Books, books_kept
from daibiao.rollup.models import TakenIn
from daibiao.rollup.reported import Reported
from daibiao.rollup.table import NO_FILES, Total, TownCell, table_of

LATE = tuple(
    BY_CODE[code] for code in ("suggestions.pending", "suggestions.overdue", "findings.overdue")
)
_SOURCES = {figure.source.register for figure in FIGURES}
# A year may rightly pass without an entry in these.
_OPTIONAL = frozenset({"bills", "bulletins", "awards", "house-rules"})
COUNTED = tuple(r for r in REGISTERS if r in _SOURCES and r.slug not in _OPTIONAL)


@dataclass(frozen=True)
class Behind:
    """A town's backlog.

    `late` has a cell for each figure in LATE. `missing` lists the counted registers without rows in
    the period. `latest` is the newest record's date up to the period's end. `file` is the source
    for a town that is not in this database.
    """

    town: Township
    late: Sequence[TownCell]
    missing: Sequence[Register]
    latest: date | None
    file: TakenIn | None = None


def behind(
    townships: QuerySet[Township], period: Period, files: Mapping[int, Reported] = NO_FILES
) -> tuple[list[Behind], Sequence[Total]]:
    """Return the towns in official order and the overdue totals, in a fixed number of queries."""
    table = table_of(townships, period, LATE, files)
    counts = books_kept(townships, period)
    rows = [
        _from_file(town, late, files[town.pk])
        if town.pk in files
        else _from_registers(town, late, counts.get(town.pk, {}))
        for town, late in table.rows
    ]
    return rows, table.totals


def _from_file(town: Township, cells: Sequence[TownCell], reported: Reported) -> Behind:
    missing = [register for register in COUNTED if register.slug not in reported.books]
    return Behind(town=town, late=cells, missing=missing, latest=None, file=reported.file)


def _from_registers(town: Township, cells: Sequence[TownCell], books: Books) -> Behind:
    days = [book.latest for book in books.values() if book.latest]
    return Behind(
        town=town,
        late=cells,
        missing=[
            register
            for register in COUNTED
            if register.slug not in books or not books[register.slug].rows
        ],
        latest=max(days, default=None),
    )
