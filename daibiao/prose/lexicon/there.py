"""Words that mean something else where they stand than elsewhere: 多 in 培训多办了5场."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.prose.words import rows

_CONTEXT_PATTERNS = tuple(
    (re.compile(pattern), role, "".join(meaning))
    for pattern, role, *meaning in rows("claims/there")
)


def find_contextual_meanings(
    text: str, start: int, end: int
) -> Iterator[tuple[int, int, str, str]]:
    """Yield (start, end, role, meaning) for words that depend on context: 多 in 培训多办了5场."""
    for pattern, role, meaning in _CONTEXT_PATTERNS:
        for match in pattern.finditer(text, start, end):
            yield *match.span(1), role, meaning
