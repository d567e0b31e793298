"""Search hits, and helpers shared by all kinds of search."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db.models import Model

from daibiao.catalogue import REGISTERS
from daibiao.registers.register import Register
from daibiao.registers.search_schema import indexed_fields

SHOWN = 5


@dataclass(frozen=True, kw_only=True)
class Hit:
    """`slug` and `row` lead to the row itself; `other` is the address where there is none."""

    title: str
    note: str
    slug: str = ""
    row: int | None = None
    other: str = ""


@dataclass(frozen=True)
class HitGroup:
    heading: str
    icon: str
    hits: list[Hit]


def contains_all(row: Model, terms: Iterable[str]) -> bool:
    """Return whether every word is in one of the row's texts; the index gives false positives."""
    texts = [str(getattr(row, name)).lower() for name in indexed_fields()[type(row)]]
    return all(any(word.lower() in text for text in texts) for word in terms)


@cache
def kinds_of_event() -> dict[str, Register]:
    """Return the registers that extend Event one-to-one, by reverse accessor name."""
    kinds = {}
    for register in REGISTERS:
        if register.township == "event__township":
            field: Any = register.model._meta.get_field("event")
            if field.one_to_one:
                kinds[field.remote_field.get_accessor_name()] = register
    return kinds
