"""Find an unknown column that counts people by group: 代表17+群众72 under 到课人员."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.exchange.layouts.columns.match import Match
from daibiao.exchange.layouts.tables.column_fit import Samples
from daibiao.lib import amounts
from daibiao.reading.headings import Heading

COMPOSITION = "composition"
_GROUPS = re.compile(r"代表|群众|村民|选民|居民|党员|干部|农户|牧民|职工|学生|其他")
MIN_CELLS = 3
MIN_GROUPED_SHARE = 0.8


def assign_composition(match: Match, cells: dict[int, Samples], unknown: Sequence[Heading]) -> None:
    """Assign the one unknown column that counts several groups of people."""
    field = next((field for field in match.open if field.name == COMPOSITION), None)
    counting = [heading for heading in unknown if field and _counts_groups(cells[heading.column])]
    if field is not None and len(counting) == 1:
        match.find(field, counting[0])


def _counts_groups(sample: Samples) -> bool:
    groups = [_group_labels(cell) for cell in sample.cells]
    several = sum(len(found) > 1 for found in groups)
    return several >= MIN_CELLS and sum(map(bool, groups)) >= MIN_GROUPED_SHARE * len(groups)


def _group_labels(cell: Any) -> list[str]:
    labels = [label for label, _ in amounts.labelled(cell)] if isinstance(cell, str) else []
    return labels if all(map(_GROUPS.search, labels)) else []
