"""Compute the cells of a form's table of records, from each record and its column's source."""

from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import cached_property
from itertools import batched

from daibiao.core.places.models import Township
from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.count import FigureResult
from daibiao.figures.rounding import scale_amount
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.lib.strokes import stroke_sort_key
from daibiao.office.exports.cell_formatter import CellFormatter
from daibiao.office.exports.rows import namesakes
from daibiao.papers.reports.drafts.draft import chip, piece_text
from daibiao.papers.reports.drafts.list_rows import CellPieces, cell_text, row_code
from daibiao.papers.reports.facts.owner_codes import code_for
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.columns import (
    CellWording,
    columns_of,
    names_of,
    naming_columns,
)
from daibiao.papers.reports.filling.lists.records import (
    MAX_LISTED_ROWS,
    ListedRecord,
    index_by_name,
    load_records,
)
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.settings import (
    COLUMN,
    FIGURE,
    TICK,
    TOWN,
    WHETHER,
    ListSettings,
    column_of_link,
)
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.reports.values import MULTIPLES, format_number

MAX_LISTED_CELLS = 30_000
FIGURES_AT_ONCE = 200  # one statement counts them, and may have only so many columns
TICK_MARK = "√"
_NUMBERS = lazy_re(r"([0-9]+(?:\.[0-9]+)?)")
_TEN_THOUSAND = "万"


class TooManyRows(Refused):
    def __init__(self, name: str) -> None:
        super().__init__(
            f"这张表要列的“{name}”超过{MAX_LISTED_ROWS}行或{MAX_LISTED_CELLS}格，没有填。"
            "请缩短统计期间，或者加一个条件。"
        )


class ListCells:
    """Selects the records of one list in a form, and computes their cells."""

    def __init__(self, settings: ListSettings, scope: ReportScope, town: Township) -> None:
        self.settings, self.scope, self.town = settings, scope, town
        self.listed = listed_registers()[settings.register_slug]
        self.columns = columns_of(self.listed)
        self._totals: dict[str, FigureResult] = {}

    @cached_property
    def _showing(self) -> CellWording:
        return CellWording(CellFormatter(self.scope.year, namesakes(self.town)), self.scope)

    @cached_property
    def selected(self) -> list[ListedRecord]:
        return load_records(self.listed, self.settings.conditions, self.scope, self.town)

    @cached_property
    def by_name(self) -> dict[str, ListedRecord]:
        """The records by each name, title or number that only one of them has."""
        columns = [self.columns[name] for name in naming_columns(self.listed)]

        def names(record: ListedRecord) -> list[str]:
            own = (column.words(record, self._showing) for column in columns)
            return [name for words in own for name in names_of(record, self.listed, words)]

        return index_by_name((record, names(record)) for record in self.selected)

    def in_order(self) -> list[ListedRecord]:
        """Return the records in the list's order, empty cells last. Raises TooManyRows."""
        records, settings = self.selected, self.settings
        if len(records) > MAX_LISTED_ROWS or len(records) * len(settings.links) > MAX_LISTED_CELLS:
            raise TooManyRows(self.listed.name)
        if settings.order in {"", f"{COLUMN}district"}:
            return records[::-1] if settings.is_descending else records
        pairs = [*zip(records, self.column(settings.order, records), strict=True)]
        filled = sorted(
            (pair for pair in pairs if pair[1]),
            key=lambda pair: _sort_key(piece_text(pair[1][0])),
            reverse=settings.is_descending,
        )
        return [record for record, _ in (*filled, *(pair for pair in pairs if not pair[1]))]

    def column(
        self, link: str, records: Sequence[ListedRecord], heading: str = ""
    ) -> list[CellPieces]:
        """Return each record's cell from source `link`, in the heading's unit; () if unknown."""
        if link.startswith(WHETHER):
            answers = zip(records, self._answers(link.removeprefix(WHETHER), records), strict=True)
            return [
                (chip(row_code(record.key), words),) if words else () for record, words in answers
            ]
        if link.startswith(FIGURE):
            return self._counts(link.removeprefix(FIGURE), records, heading)
        texts = ((record, self._words(link, record, heading)) for record in records)
        return [(chip(row_code(record.key), words),) if words else () for record, words in texts]

    def _answers(self, link: str, records: Sequence[ListedRecord]) -> Iterator[str]:
        """Yield 是 (yes) for each record with a tick or a count above 0, else 否; "" if unknown."""
        cells = self.column(link, records)
        known = self.column(COLUMN + column_of_link(link), records) if TICK in link else cells
        for cell, value in zip(cells, known, strict=True):
            yield "" if not value else "否" if cell_text(cell) in {"", "0"} else "是"

    def why_unknown(self, link: str, records: Sequence[ListedRecord]) -> str:
        """Return why a count is not known for some record, after `column` was asked for it."""
        codes = (code_for(one.owner, link.partition(FIGURE)[2]) for one in records)
        totals = (self._totals[code] for code in codes if code in self._totals)
        return next((total.note for total in totals if total.basis.is_partial), "")

    def _words(self, link: str, record: ListedRecord, heading: str) -> str:
        name, _, choice = link.partition(":")[2].partition("=")
        if not (link.startswith((COLUMN, TICK)) and name in self.columns):
            return self.town.name if link == TOWN else ""
        column = self.columns[name]
        words = column.words(record, self._showing)
        if choice:
            return TICK_MARK if choice in words.split("、") or choice == words else ""
        if column.is_number and words.replace(".", "", 1).isdecimal():
            return _in_unit_of(heading, Decimal(words), column.unit) + _percent_sign(
                heading, column.unit
            )
        return mask_id_numbers(words)

    def _counts(self, code: str, records: Sequence[ListedRecord], heading: str) -> list[CellPieces]:
        codes = [code_for(record.owner, code) if figure_of(code) else "" for record in records]
        wanted = [
            require_figure(record_code)
            for record_code in codes
            if record_code and record_code not in self._totals
        ]
        for figures in batched(wanted, FIGURES_AT_ONCE, strict=False):
            self._totals |= totals_of(self.town, self.scope.period, figures)
        return [
            _count_cell(self._totals[record_code], heading) if record_code else ()
            for record_code in codes
        ]


def _sort_key(words: str) -> list[object]:
    """Return a key that sorts numbers and dates by size, and Chinese words by stroke order."""
    parts = enumerate(_NUMBERS.split(words))
    return [Decimal(part) if at % 2 else stroke_sort_key(part) for at, part in parts]


def _count_cell(total: FigureResult, heading: str) -> CellPieces:
    """Return a statistic's cell in the heading's unit; empty if it is unknown or a lower bound."""
    if total.basis.is_partial or not isinstance(total.value, int | Decimal):
        return ()
    unit = total.figure.unit
    per = _TEN_THOUSAND if unit == "元" and "万元" in heading else ""
    value = chip(total.figure.code, _in_unit_of(heading, Decimal(total.value), unit), per)
    return (value, sign) if (sign := _percent_sign(heading, unit)) else (value,)


def _in_unit_of(heading: str, number: Decimal, unit: str) -> str:
    times = dict(MULTIPLES)[_TEN_THOUSAND]
    if unit == "元" and "万元" in heading:
        return format_number(scale_amount(number, times))
    is_in_yuan = unit == "万元" and "元" in heading and "万元" not in heading
    return format_number(number * times if is_in_yuan else number)


def _percent_sign(heading: str, unit: str) -> str:
    return "%" if unit == "%" and not {"%", "％"} & {*heading} else ""
