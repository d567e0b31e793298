"""Where a table says its measures: in each cell (30人次, 90%), or once, in ten thousands."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from daibiao.prose.cells import PLAIN, tables_in
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.renewing.edits import Edit, apply
from daibiao.reports.renewing.tables.headings import says_something

_IN_WAN = re.compile("^万元$|(?<=[（(])万元(?=[）)])")


def measured_cells(text: str, slots: Sequence[Slot]) -> Iterator[Slot]:
    """The slots that fill a cell in a table whose headings tell of them: 上半年, 去年, 办结率.

    Below 数量 a row is a sentence, and is read as one.
    """
    by_span = {(slot.start, slot.text): slot for slot in slots if PLAIN.match(slot.text)}
    for heads, *rows in tables_in(text):
        if any((head.start, head.text) in by_span for head in heads):
            continue
        cells = (pair for row in rows for pair in zip(heads[1:], row[1:], strict=False))
        filled = [(head, at) for head, cell in cells if (at := (cell.start, cell.text)) in by_span]
        if any(head.text and says_something(head.text) for head, _ in filled):
            yield from (by_span[at] for _, at in filled)


def without_measures(text: str, slots: Iterable[Slot]) -> str:
    """The text, as long as it was, with spaces behind their numbers."""
    numbers = ((slot, PLAIN.match(slot.text)) for slot in slots)
    edits = [
        Edit(start=slot.start, end=slot.end, text=number[0].ljust(len(slot.text)))
        for slot, number in numbers
        if number
    ]
    return apply(text, edits).text


def measure_of(slot: Slot) -> str:
    """As a heading would say it."""
    return f"（{slot.unit.lstrip('余多万')}）"


def in_yuan(label: str) -> str:
    return _IN_WAN.sub("元", label)
