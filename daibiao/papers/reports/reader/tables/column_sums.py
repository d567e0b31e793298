"""Compute a table's totals (合计), subtotals and rates from its other cells."""

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import groupby

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.tables.form_cells import (
    CellKind,
    FormSlot,
    form_cells,
    is_footnote,
    names_total,
)
from daibiao.papers.reports.reader.tables.row_rates import rate_columns, rate_words
from daibiao.papers.reports.values import format_number

COLUMN_SUM = "table.sum"  # the code of a chip that holds such a sum or rate
COLUMN_SUM_NAME = "照本表算出的数"
_NUMBER = lazy_re(r"[0-9]{1,12}(?:\.[0-9]{1,4})?")
_NOT_ADDED_UP = lazy_re(
    "[率比均%％‰]|排名|名次|得票|年龄(?!.*[0-9]周?岁)|年[度份]$|增[长幅]|标准|单价"
)
SUBTOTAL = "小计"
_HAS_TOTAL_OR_RATE = lazy_re("[计率比]")
_PART_OF_A_ROW = lazy_re("^其中|小计")


def column_sums(text: str, now: Mapping[int, str] | None = None) -> Iterator[tuple[FormSlot, str]]:
    """Yield each total, subtotal and rate cell of a text's tables with the value computed for it.

    The value is "" while a cell that it needs has no number. `now` overrides the text of the cells
    at these offsets. The cells of a table come in document order.
    """
    for cells in form_cells(text) if _HAS_TOTAL_OR_RATE.search(text) else ():
        known, results = dict(now or {}), dict[FormSlot, str]()
        for step in (_sums_of_sexes_in, _subtotals_in, _group_sums_in, _sums_in, _rates_in):
            results |= step(cells, known)
            known |= {cell.start: words for cell, words in results.items()}
        yield from sorted(results.items(), key=lambda pair: pair[0].start)


def _sums_of_sexes_in(
    cells: Sequence[FormSlot], now: Mapping[int, str]
) -> Iterator[tuple[FormSlot, str]]:
    """Yield each total that stands right before the columns 男 and 女, with the sum of the two."""
    for total, *parts in zip(cells, cells[1:], cells[2:], strict=False):
        *upper, heading = total.above or ("",)
        sexes = {(*upper, "男"), (*upper, "女")}
        is_split = {part.above for part in parts if part.line == total.line} == sexes
        if is_split and (heading == SUBTOTAL or names_total(heading)) and adds_up(upper):
            yield total, _sum_of([now.get(part.start, part.text) for part in parts])


def _subtotals_in(
    cells: Sequence[FormSlot], now: Mapping[int, str]
) -> Iterator[tuple[FormSlot, str]]:
    """Yield each subtotal (小计) cell with the sum of the other columns under its heading.

    A subtotal that stands first is left out: the columns behind it are often only some of its
    parts.
    """
    for (_, upper), group in groupby(cells, key=lambda cell: (cell.line, cell.above[:-1])):
        first, *others = group
        subtotals = [cell for cell in others if cell.above[-1:] == (SUBTOTAL,)]
        addends = [cell for cell in (first, *others) if cell not in subtotals]
        is_plain = all(is_addend(addend.above) and adds_up(addend.above) for addend in addends)
        if upper and len(subtotals) == 1 and addends[1:] and is_plain:
            yield subtotals[0], _sum_of([now.get(cell.start, cell.text) for cell in addends])


def _group_sums_in(
    cells: Sequence[FormSlot], now: Mapping[int, str]
) -> Iterator[tuple[FormSlot, str]]:
    """Yield each cell of a subtotal (小计) row with its column's sum over the rows of its group."""
    for total in (cell for cell in cells if cell.beside[1:2] == (SUBTOTAL,)):
        label, _, *unit = total.beside
        group = [
            cell for cell in cells if cell.column == total.column and cell.beside[:1] == (label,)
        ]
        addends = [cell for cell in group[:-1] if is_addend(cell.beside) and adds_up(cell.beside)]
        has_one_unit = all([*cell.beside[2:]] == unit for cell in addends)
        if group[-1] is total and addends[1:] and has_one_unit and adds_up(total.above):
            yield total, _sum_of([now.get(cell.start, cell.text) for cell in addends])


def _sums_in(cells: Sequence[FormSlot], now: Mapping[int, str]) -> Iterator[tuple[FormSlot, str]]:
    totals = [cell for cell in cells if cell.is_total]
    for total in totals if len({cell.line for cell in totals}) == 1 else ():
        if total.kind is CellKind.NUMBER and adds_up(total.above):
            yield total, _sum_above(total, cells, now)


def _rates_in(cells: Sequence[FormSlot], now: Mapping[int, str]) -> Iterator[tuple[FormSlot, str]]:
    for _, group in groupby(cells, key=lambda cell: cell.line):
        row = [*group]
        texts = [now.get(cell.start, cell.text) for cell in row]
        for at, (part, whole) in rate_columns([cell.above for cell in row]).items():
            yield row[at], rate_words(texts[part], texts[whole], "".join(row[at].above))


def adds_up(headings: Sequence[str]) -> bool:
    """Whether a column with these headings can be summed; rates, ranks and prices cannot."""
    return not _NOT_ADDED_UP.search("".join(headings))


def is_addend(labels: Sequence[str]) -> bool:
    """Whether a row goes into the sum: it is no total, no part of another row and no remark."""
    is_part = any(map(_PART_OF_A_ROW.search, labels))
    return not (is_part or any(map(names_total, labels)) or any(map(is_footnote, labels)))


def _sum_above(total: FormSlot, cells: Sequence[FormSlot], now: Mapping[int, str]) -> str:
    addends = [
        now.get(cell.start, cell.text)
        for cell in cells
        if cell.column == total.column and cell.above and is_addend(cell.beside)
        if not (cell.is_nameless and cell.is_blank)
    ]
    return _sum_of(addends)


def _sum_of(addends: Sequence[str]) -> str:
    if not (addends and all(map(_NUMBER.fullmatch, addends))):
        return ""
    return format_number(sum(map(Decimal, addends)))
