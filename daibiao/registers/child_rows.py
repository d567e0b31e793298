"""Carry stored details over to the child rows (topics, measures) of a list that is rewritten."""

from __future__ import annotations

from collections.abc import Iterable

from django.db.models import Model

from daibiao.registers.actions import values_of


def inherit_details(part: Model, existing: Iterable[Model]) -> None:
    """Copy extra values, such as a completion date, from the matching stored part."""
    filled = {name: value for name, value in values_of(part).items() if value not in (None, "")}
    for old in existing:
        values = values_of(old)
        if filled.items() <= values.items():
            for name in values.keys() - filled.keys():
                setattr(part, name, values[name])
            return
