"""List the figures that the numbers of a text are bound to."""

from __future__ import annotations

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.figure_matching.tables.numbers import with_cells
from daibiao.papers.reports.renewing.tables.doubts import doubts_in_tables
from daibiao.papers.reports.tests.word_table_samples import NAMES, TITLE
from daibiao.text.prose.quantities.slots import find_slots


def bound_figures(passage: str) -> list[str | None]:
    """The figure of each number, in the order of the text."""
    text = TITLE + passage
    slots = find_slots(text)
    bindings = with_cells(text, bind(text, slots, NAMES), NAMES)
    doubts = doubts_in_tables(text, bindings, NAMES)
    ordered = sorted(bindings, key=lambda binding: binding.slot.start)
    return [None if binding.slot.start in doubts else binding.figure for binding in ordered]
