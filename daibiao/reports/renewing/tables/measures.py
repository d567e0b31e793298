"""The units of a table: in each cell (30人次, 90%), or stated once as 万元."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from daibiao.figures.narrowing import figure_of
from daibiao.prose.cells import PLAIN_NUMBER, tables_in
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.matching.reasons import Evidence, Reason
from daibiao.reports.matching.result import Binding
from daibiao.reports.renewing.edits import Edit, apply_edits
from daibiao.reports.renewing.tables.headings import HOMES_LABEL, is_informative

_IN_WAN = re.compile("^万元$|(?<=[（(])万元(?=[）)])")
_MIN_CERTAIN_YUAN = 1000


def measured_cells(text: str, slots: Sequence[Slot]) -> Iterator[Slot]:
    """Yield the slots that fill a cell under informative headings: 上半年, 去年, 办结率.

    Under 数量 a row is read as a sentence instead, unless its label is only 代表之家.
    """
    by_span = {(slot.start, slot.text): slot for slot in slots if PLAIN_NUMBER.match(slot.text)}
    for heads, *rows in tables_in(text):
        if any((head.start, head.text) in by_span for head in heads):
            continue
        cells = (pair for row in rows for pair in zip(heads[1:], row[1:], strict=False))
        filled = [(head, at) for head, cell in cells if (at := (cell.start, cell.text)) in by_span]
        has_informative_heading = any(head.text and is_informative(head.text) for head, _ in filled)
        if has_informative_heading or any(
            not row[0].text for row in rows
        ):  # a first cell over several rows
            yield from (by_span[at] for _, at in filled)
        else:
            named = (cell for row in rows if HOMES_LABEL.fullmatch(row[0].text) for cell in row[1:])
            yield from filter(None, (by_span.get((cell.start, cell.text)) for cell in named))


def without_measures(text: str, slots: Iterable[Slot]) -> str:
    """Return the text with the slots' units replaced by spaces, keeping offsets."""
    numbers = ((slot, PLAIN_NUMBER.match(slot.text)) for slot in slots)
    edits = [
        Edit(start=slot.start, end=slot.end, text=number[0].ljust(len(slot.text)))
        for slot, number in numbers
        if number
    ]
    return apply_edits(text, edits).text


def unit_heading(slot: Slot) -> str:
    return f"（{slot.unit.lstrip('余多万')}）"


def in_yuan(label: str) -> str:
    return _IN_WAN.sub("元", label)


def apply_money_scale(binding: Binding, labels: Sequence[str], text_above: str) -> Binding:
    """Scale money by 万 if the table says so; reject a small amount that has no unit."""
    figure = figure_of(binding.figure or "")
    if figure is None or figure.unit != "元":
        return binding
    unit_text = next((words for words in ("\n".join(labels), text_above) if "元" in words), "")
    if "万元" in unit_text:
        return replace(binding, per="万")
    value = binding.slot.value
    if not unit_text and isinstance(value, int | float) and value < _MIN_CERTAIN_YUAN:
        why = "表里没有写是元还是万元，请核对"
        return binding.rejected(Evidence(Reason.TABLE_HEADINGS, why), alternatives=(figure.code,))
    return binding
