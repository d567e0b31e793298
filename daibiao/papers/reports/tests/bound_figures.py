"""List the figures that the numbers of a text are bound to."""

from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.tests.word_table_samples import NAMES, TITLE
from daibiao.papers.reports.uploads.renewing.tables.doubts import doubts_in_tables


def bound_figures(passage: str) -> list[str | None]:
    """The figure of each number, in the order of the text."""
    text = TITLE + passage
    bindings = name_figures(text, TownSetting(names=NAMES))
    doubts = doubts_in_tables(text, bindings, NAMES)
    ordered = sorted(bindings, key=lambda binding: binding.slot.start)
    return [None if binding.slot.start in doubts else binding.figure for binding in ordered]
