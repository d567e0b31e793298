"""Lines that say something twice in a row: 人次人次, 一年来，一年来，."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.searching.holding import Lines

_BYTES = 4  # of a character


def lines_saying_twice(lines: Lines, sizes: range) -> set[int]:
    """Those with so many characters that stand there once more at once."""
    return {lines.number_at(at) for size in sizes for at in _twice(lines.text, size)}


def _twice(text: str, size: int) -> Iterator[int]:
    """Laid over itself, moved by `size`, the text leaves zeros where both are the same."""
    signs = int.from_bytes(text.encode("utf-32-le", "surrogatepass"), "little")
    laid_over = (signs ^ (signs >> 8 * _BYTES * size)).to_bytes(_BYTES * len(text), "little")
    same = bytes(_BYTES * size)
    at = laid_over.find(same)
    while at >= 0:
        yield -(-at // _BYTES)
        at = laid_over.find(same, at + len(same))
