"""Where a table says its measures: in each cell (30人次, 90%), or once, in ten thousands."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from daibiao.figures.narrowing import figure_of
from daibiao.prose.cells import PLAIN, tables_in
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.fitting.bound import Binding
from daibiao.reports.fitting.reasons import Evidence, Reason
from daibiao.reports.renewing.edits import Edit, apply_edits
from daibiao.reports.renewing.tables.headings import HOMES_LABEL, is_informative

_IN_WAN = re.compile("^万元$|(?<=[（(])万元(?=[）)])")
_FEW_YUAN = 1000


def measured_cells(text: str, slots: Sequence[Slot]) -> Iterator[Slot]:
    """The slots that fill a cell in a table whose headings tell of them: 上半年, 去年, 办结率.

    Below 数量 a row is a sentence, and is read as one; 代表之家 alone is none.
    """
    by_span = {(slot.start, slot.text): slot for slot in slots if PLAIN.match(slot.text)}
    for heads, *rows in tables_in(text):
        if any((head.start, head.text) in by_span for head in heads):
            continue
        cells = (pair for row in rows for pair in zip(heads[1:], row[1:], strict=False))
        filled = [(head, at) for head, cell in cells if (at := (cell.start, cell.text)) in by_span]
        is_told = any(head.text and is_informative(head.text) for head, _ in filled)
        if is_told or any(not row[0].text for row in rows):  # a first cell over several rows
            yield from (by_span[at] for _, at in filled)
        else:
            named = (cell for row in rows if HOMES_LABEL.fullmatch(row[0].text) for cell in row[1:])
            yield from filter(None, (by_span.get((cell.start, cell.text)) for cell in named))


def without_measures(text: str, slots: Iterable[Slot]) -> str:
    """The text, as long as it was, with spaces behind their numbers."""
    numbers = ((slot, PLAIN.match(slot.text)) for slot in slots)
    edits = [
        Edit(start=slot.start, end=slot.end, text=number[0].ljust(len(slot.text)))
        for slot, number in numbers
        if number
    ]
    return apply_edits(text, edits).text


def measure_of(slot: Slot) -> str:
    """As a heading would say it."""
    return f"（{slot.unit.lstrip('余多万')}）"


def in_yuan(label: str) -> str:
    return _IN_WAN.sub("元", label)


def in_its_measure(binding: Binding, labels: Sequence[str], over: str) -> Binding:
    """Money in ten thousands, where the headings or what stands `over` the table say so."""
    figure = figure_of(binding.figure or "")
    if figure is None or figure.unit != "元":
        return binding
    said = next((words for words in ("\n".join(labels), over) if "元" in words), "")
    if "万元" in said:
        return replace(binding, per="万")
    was = binding.slot.value
    if not said and isinstance(was, int | float) and was < _FEW_YUAN:
        why = "表里没有写是元还是万元，请核对"
        return binding.rejected(Evidence(Reason.TABLE_HEADINGS, why), beside=(figure.code,))
    return binding
