"""Find the part of a figure that a sentence names: a campaign, field, industry or project type."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.figures.codes import filter_columns, filtered_code, require_figure
from daibiao.papers.reports.figure_matching.binding.clause_patterns import column_values
from daibiao.text.prose.lexicon.vocabulary import Names

NARROWED_BY = {
    "attendance.participation": "event__campaign",
    "attendance.persons": "event__campaign",
    "activities.held": "event__campaign",
    "special_reports.heard": "area",
    "inspections.tours": "area",
    "training.practical": "event__industry",
    "leaders.deputies": "trade",
    "projects.supervised": "kind",
    "projects.visits": "kind",
}


def named_parts(code: str, text: str, names: Names) -> list[str]:
    """Return the codes of the parts of a figure that the text names."""
    if code not in NARROWED_BY:
        return []
    column = next(c for c in filter_columns(require_figure(code)) if c.field == NARROWED_BY[code])
    values = (value for words, value in column_values(column, names).items() if words in text)
    return [filtered_code(code, {column.field: value}) for value in dict.fromkeys(values)]


def all_named_parts(text: str, names: Names) -> Iterator[str]:
    """Yield every part that must be counted before the sentences of the text are checked."""
    for code in NARROWED_BY:
        yield from named_parts(code, text, names)
