"""Assigns unknown money columns under one parent heading to the fields of that name."""

from __future__ import annotations

from daibiao.exchange.columns.match import Match
from daibiao.exchange.detect.scoring.misplaced import Cells
from daibiao.reading.headings import Heading, is_auxiliary_heading
from daibiao.reading.spelling import plain
from daibiao.registers.columns import Kind

MIN_COLUMNS = 3
MIN_FIT = 0.95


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
