"""A table of inspections, and the figures that a table's numbers are bound to."""

from __future__ import annotations

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, Names
from daibiao.text.prose.quantities.slots import find_slots

TOURS = "inspections.tours"


def figures(passage: str, names: Names = NO_NAMES) -> list[str | None]:
    text = f"青山镇2024年人大工作汇报\n\n{passage}"
    return [binding.figure for binding in bind(text, find_slots(text), names)]
