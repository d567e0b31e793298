"""What is frozen with a report: each figure with the rows it was counted from, and one seal.

Nothing here reads the registers; a frozen figure can be held against them ever after.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from hashlib import sha256
from typing import Any


@dataclass(frozen=True, kw_only=True)
class FrozenFigure:
    """A figure as signed.

    `rows` lists the keys of its rows as ranges (`3-7,12`). `digest` covers each row's contribution,
    so that corrections are detected as well as additions and removals.
    """

    code: str
    name: str
    unit: str
    value: str
    rows: str
    digest: str

    @property
    def keys(self) -> set[int]:
        return set(parse_ranges(self.rows))


def freeze_figure(
    *, code: str, name: str, unit: str, value: str, contributions: Mapping[int, object]
) -> FrozenFigure:
    """Build a frozen figure from each row's contribution, by key."""
    keys = sorted(contributions)
    lines = "\n".join(f"{key}\t{contributions[key]}" for key in keys)
    return FrozenFigure(
        code=code, name=name, unit=unit, value=value, rows=format_ranges(keys), digest=digest(lines)
    )


def digest(text: str) -> str:
    """SHA-256 in hexadecimal."""
    return sha256(text.encode()).hexdigest()


def seal(content: Mapping[str, Any]) -> str:
    """A digest of all that an edition holds, whatever the order of its names."""
    return digest(json.dumps(content, ensure_ascii=False, sort_keys=True, separators=(",", ":")))


def format_ranges(keys: Iterable[int]) -> str:
    """Format sorted keys as ranges: 3, 4, 5, 9 become `3-5,9`."""
    pairs: list[list[int]] = []
    for key in keys:
        if pairs and key == pairs[-1][1] + 1:
            pairs[-1][1] = key
        else:
            pairs.append([key, key])
    return ",".join(str(a) if a == b else f"{a}-{b}" for a, b in pairs)


def parse_ranges(ranges: str) -> Iterator[int]:
    for key_range in filter(None, ranges.split(",")):
        first, _, last = key_range.partition("-")
        yield from range(int(first), int(last or first) + 1)
