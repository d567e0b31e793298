"""Users' earlier answers about unknown headings: which register and which column.

A heading is recognised by its words in any workbook of the same township.
"""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from daibiao.reading.headings import Heading
from daibiao.reading.spelling import plain

LEFT_OUT = ""  # the user chose to skip a heading or a sheet
MAX_HINTED_HEADER_ROW = 50
MIN_HINTED_HEADINGS = 2


@dataclass(frozen=True)
class Hints:
    """`fields` maps (register code, heading) to a field, `sheets` a header's hash to a register."""

    fields: Mapping[tuple[str, str], str] = field(default_factory=dict)
    sheets: Mapping[str, str] = field(default_factory=dict)

    def __bool__(self) -> bool:
        return bool(self.fields or self.sheets)

    def field(self, code: str, heading: Heading) -> str | None:
        """Return the field chosen for the heading, or None if the user has not chosen one."""
        return self.fields.get((code, hint_key(heading)))

    def register(self, headings: Sequence[Heading]) -> str | None:
        """Return the register chosen for these headings, or None if the user has not chosen one."""
        return self.sheets.get(header_fingerprint(headings)) if self.sheets else None

    def begins(self, row: Sequence[Any], at: int) -> bool:
        """Return whether the user has mapped at least half of the row's cells, making it a
        header.
        """
        if at >= MAX_HINTED_HEADER_ROW or not self.fields:
            return False
        texts = [plain(value) for value in row if isinstance(value, str) and value.strip()]
        hits = sum(text in self._words for text in texts if text)
        return hits >= MIN_HINTED_HEADINGS and hits * 2 >= len(texts)

    @cached_property
    def _words(self) -> Collection[str]:
        return frozenset(word for _, words in self.fields for word in words.split(" "))


NO_HEADING_HINTS = Hints()


def hint_key(heading: Heading) -> str:
    """Return the key under which a heading is stored: its parent, then its own words."""
    parent, own = plain(heading.parent), plain(heading.text)
    return f"{parent} {own}" if parent and parent != own else own


def header_fingerprint(headings: Sequence[Heading]) -> str:
    """Hash a header's words, ignoring their order and position."""
    words = sorted({hint_key(heading) for heading in headings} - {""})
    return hashlib.blake2b("|".join(words).encode(), digest_size=12).hexdigest()
