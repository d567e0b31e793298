"""The county's sheet: townships down, items across, for one period. Each cell says its origin."""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import cached_property
from itertools import pairwise

from django.db.models import QuerySet
from django.utils import timezone

from daibiao.core.places.models import Township
from daibiao.county.county_table import CountyTotal, TownCell, build_county_table
from daibiao.county.given_values import Given, GivenValues, load_given
from daibiao.county.models import Circular, Returned
from daibiao.county.own_rates import total_of_ratio
from daibiao.county.request_answers import asked_items
from daibiao.county.sheet_items import SheetItem
from daibiao.figures.basis import Basis
from daibiao.figures.count import sum_values
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.reported_totals import TotalOrigin
from daibiao.papers.reports.values import format_number


@dataclass(frozen=True)
class SheetCell:
    """`of_figure` is the cell of an item that is a figure. `given` is the answer or the statement
    that stands in it, and `returned` an answer that was sent back. `note` says what shorter
    periods give for it, or which of them is missing.
    """

    town: Township
    item: SheetItem
    origin: TotalOrigin
    of_figure: TownCell | None = None
    given: Given | None = None
    returned: Given | None = None
    note: str = ""

    @property
    def key(self) -> tuple[int, str]:
        return self.town.pk, self.item.key

    @property
    def applies(self) -> bool:
        return self.of_figure is None or self.of_figure.applies

    @property
    def is_lower_bound(self) -> bool:
        return self.of_figure is not None and self.of_figure.counted.basis is Basis.AT_LEAST

    @property
    def is_lacking(self) -> bool:
        return self.applies and (self.origin is TotalOrigin.MISSING or self.is_lower_bound)

    @cached_property
    def is_open(self) -> bool:
        """Whether the county may type here. It sends back what a township has given in full."""
        is_own = self.is_lacking or self.origin is TotalOrigin.STATED
        return is_own and not self.item.is_rate

    @property
    def stated(self) -> str:
        return self.given.text if self.given and self.origin is TotalOrigin.STATED else ""

    @property
    def text(self) -> str:
        """The value in words; empty if it is missing."""
        if self.given:
            return self.given.text
        value = self.of_figure.value if self.of_figure else None
        return "" if value is None or isinstance(value, str | list) else format_number(value)

    @cached_property
    def number(self) -> Decimal | None:
        return self.item.number_in(self.text) if self.item.figure or self.item.adds_up else None


@dataclass(frozen=True)
class SheetTotal:
    """`text` is empty where nothing can be added. `lacking` are the townships that it lacks."""

    item: SheetItem
    text: str
    lacking: Sequence[Township]
    of_figure: CountyTotal | None = None


@dataclass(frozen=True)
class CountySheet:
    period: Period
    items: Sequence[SheetItem]
    rows: Sequence[tuple[Township, Sequence[SheetCell]]]
    totals: Sequence[SheetTotal]

    @cached_property
    def cells(self) -> dict[tuple[int, str], SheetCell]:
        return {cell.key: cell for _, cells in self.rows for cell in cells}

    @property
    def silent(self) -> list[Township]:
        """The townships of which it has no value at all."""
        return [town for town, cells in self.rows if not any(c.text or c.note for c in cells)]

    @property
    def incomplete(self) -> list[tuple[Township, list[SheetCell]]]:
        """The other townships that lack something, with those cells."""
        lacks = (
            (town, [cell for cell in cells if cell.is_lacking and cell.is_open])
            for town, cells in self.rows
            if any(cell.text or cell.note for cell in cells)
        )
        return [(town, cells) for town, cells in lacks if cells]

    def split(self, most: int) -> list[CountySheet]:
        """Split into sheets of similar width, with at most `most` items each."""
        number = max(1, -(-len(self.items) // most))
        ends = [len(self.items) * n // number for n in range(number + 1)]
        return [self.only(self.items[start:end]) for start, end in pairwise(ends)]

    def only(self, items: Collection[SheetItem]) -> CountySheet:
        keys = {item.key for item in items}
        rows = [(town, [c for c in cells if c.item.key in keys]) for town, cells in self.rows]
        totals = [total for total in self.totals if total.item.key in keys]
        return CountySheet(self.period, [total.item for total in totals], rows, totals)


def build_county_sheet(
    townships: QuerySet[Township], period: Period, items: Sequence[SheetItem], given: GivenValues
) -> CountySheet:
    """Build the sheet in a number of queries that does not depend on the townships."""
    figures = [item.figure for item in items if item.figure]
    table = build_county_table(townships, period, figures, given.files, given.totals)
    rows = []
    for town, counted in table.rows:
        by_code = {cell.counted.figure.code: cell for cell in counted}
        rows.append((town, [_cell(town, item, by_code.get(item.key), given) for item in items]))
    sums = {total.figure.code: total for total in table.totals}
    columns = [[cells[at] for _, cells in rows] for at, _ in enumerate(items)]
    totals = [
        _ratio_total(item, cells, columns)
        if item.is_ratio and not item.figure
        else _total(item, cells, sums.get(item.key))
        for item, cells in zip(items, columns, strict=True)
    ]
    return CountySheet(period, items, rows, totals)


def period_of_request(circular: Circular) -> Period:
    """A request of an earlier release has none: most answers' period stands for it, or its day."""
    if circular.period:
        return circular.period
    tables = Returned.objects.filter(receipt__circular=circular, rejection="").defer("content")
    periods = Counter(table.period for table in tables if table.period)
    day = timezone.localdate(circular.sent_at)
    return max(periods, key=periods.__getitem__, default=Period(day, day))


def load_request(circular: Circular) -> tuple[QuerySet[Township], Period, GivenValues]:
    """Return the townships that a request went to, its period, and what was given for it."""
    towns = Township.objects.filter(pk__in=circular.receipts.values("township"))
    period = period_of_request(circular)
    given = load_given(circular.county, period, circular)
    if not circular.period:  # nobody asked for these days, so no records are counted for them
        given = replace(given, files={}, away=frozenset(town.pk for town in towns))
    return towns, period, given


def sheet_of_request(circular: Circular) -> CountySheet:
    towns, period, given = load_request(circular)
    return build_county_sheet(towns, period, asked_items(circular), given)


def _cell(
    town: Township, item: SheetItem, counted: TownCell | None, given: GivenValues
) -> SheetCell:
    answer, stated = given.answers.get((town.pk, item.key)), given.stated.get((town.pk, item.key))
    returned = answer if answer and answer.is_returned else None
    if returned or (counted and answer and answer.number is None):
        answer = None
    if counted:
        origin = counted.origin if counted.is_reported else TotalOrigin.MISSING
    else:
        origin = (
            TotalOrigin.SENT if answer else TotalOrigin.STATED if stated else TotalOrigin.MISSING
        )
    standing = (
        None if item.is_rate else {TotalOrigin.SENT: answer, TotalOrigin.STATED: stated}.get(origin)
    )
    note = (
        given.notes.get((town.pk, item.key), "")
        if standing or origin is TotalOrigin.MISSING
        else ""
    )
    return SheetCell(town, item, origin, counted, standing, returned, note)


def _total(item: SheetItem, cells: Sequence[SheetCell], counted: CountyTotal | None) -> SheetTotal:
    lacking = [cell.town for cell in cells if cell.is_lacking]
    if counted:
        known = "" if counted.value is None else format_number(counted.value)
        return SheetTotal(item, known and counted.basis.prefix + known, lacking, counted)
    numbers = [cell.number for cell in cells if cell.number is not None]
    if not numbers:
        return SheetTotal(item, "", lacking)
    lacking = [cell.town for cell in cells if cell.number is None]
    basis = Basis.AT_LEAST if lacking else Basis.COUNTED
    return SheetTotal(item, basis.prefix + format_number(sum_values(numbers)), lacking)


def _ratio_total(
    item: SheetItem, cells: Sequence[SheetCell], columns: Sequence[Sequence[SheetCell]]
) -> SheetTotal:
    stated = {cell.town.pk: cell.text for cell in cells if cell.text}
    numbers = [{c.town.pk: c.number for c in one if c.number is not None} for one in columns]
    lacking = [cell.town for cell in cells if cell.is_lacking]
    return SheetTotal(item, total_of_ratio(item, stated, numbers), lacking)
