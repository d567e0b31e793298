"""Pair the numbers of a text written elsewhere with the registers' values, for proofreading."""

from __future__ import annotations

from daibiao.papers.reports.renewing.report_context import ReportContext
from daibiao.papers.reports.renewing.typed_numbers import pair_with_counts
from daibiao.text.proofreading.facts import Facts


def facts_of(text: str, context: ReportContext) -> Facts:
    """Return proofreading facts that pair each bound number with its counted value."""
    return context.facts(pair_with_counts(context.figures_in(text), context.values))
