"""Assign columns with unknown headings that hold headcounts or amounts of money."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from daibiao.exchange.detect.scoring.misplaced_columns import Cells
from daibiao.exchange.layouts.columns.match import Match
from daibiao.exchange.layouts.tables.column_fit import Samples
from daibiao.lib import amounts
from daibiao.reading.headings import Heading, is_auxiliary_heading
from daibiao.reading.spelling import plain
from daibiao.registers.columns import Kind

COMPOSITION = "composition"
_GROUPS = re.compile(r"代表|群众|村民|选民|居民|党员|干部|农户|牧民|职工|学生|其他")
MIN_CELLS = 3
MIN_GROUPED_SHARE = 0.8

MIN_COLUMNS = 3
MIN_FIT = 0.95


# Finds an unknown column that counts people by group: 代表17+群众72 under 到课人员.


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


__all__ = ["assign_composition"]


def assign_grouped_sums(match: Match, cells: Cells) -> None:
    """Assign a group's columns in order, if it has as many as there are free money fields."""
    groups: dict[str, list[Heading]] = {}
    for heading in [h for h in match.rest if h.parent and not is_auxiliary_heading(plain(h.text))]:
        groups.setdefault(plain(heading.parent)[-2:], []).append(heading)
    for parent, unknown in groups.items():
        sums = [
            field
            for field in match.kind.fields
            if field.kind is Kind.MONEY and parent in field.heading
        ]
        free_fields = [field for field in sums if field.name not in match.columns]
        if len(sums) < MIN_COLUMNS or len(free_fields) != len(unknown):
            continue
        places = {
            field.name: h.column for field, h in zip(free_fields, unknown, strict=True)
        } | match.columns
        order = [places[field.name] for field in sums]
        if order == sorted(order) and all(
            cells[h.column].fit(field) >= MIN_FIT
            for field, h in zip(free_fields, unknown, strict=True)
        ):
            for field, heading in zip(free_fields, unknown, strict=True):
                match.find(field, heading)
