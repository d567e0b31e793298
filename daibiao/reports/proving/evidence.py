"""What the registers say about a text that somebody else wrote."""

from __future__ import annotations

from daibiao.proofreading.facts import Facts
from daibiao.reports.binding.as_typed import bound_in
from daibiao.reports.renewing.typed import pair_with_counts
from daibiao.reports.renewing.wanted import Wanted


def facts_of(text: str, context: Wanted) -> Facts:
    """Return proofreading facts that pair each bound number with its counted value."""
    return context.facts(pair_with_counts(bound_in(text, context.names), context.values))
