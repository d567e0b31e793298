"""Words that a register does not have, in a column that would be its list of choices."""

from __future__ import annotations

from daibiao.exchange.columns.match import Match
from daibiao.exchange.tables.fitting import Samples
from daibiao.registers.columns import Kind

# shares of unknown words in a choice column
FULL_PENALTY_SHARE = 0.8
PARTIAL_PENALTY_SHARE = 0.4
MIN_CONTRADICTION_CELLS = 8


def measure_contradiction(match: Match, cells: dict[int, Samples]) -> float:
    """Return how far choice columns contradict the register: 走访慰问 is no training type."""
    worst = 0.0
    for field in [field for field in match.kind.fields if field.kind is Kind.CHOICE]:
        sample = cells[match.columns[field.name]].texts if field.name in match.columns else None
        if sample is not None and _has_few_distinct_values(sample):
            share = 1 - sample.fit(field)
            worst = max(
                worst,
                1.0 if share > FULL_PENALTY_SHARE else 2 * share * (share > PARTIAL_PENALTY_SHARE),
            )
    return worst


def _has_few_distinct_values(sample: Samples) -> bool:
    return len(sample.cells) >= MIN_CONTRADICTION_CELLS and len(set(sample.cells)) * 2 <= len(
        sample.cells
    )
