"""Sentence and word boundaries."""

import re
from collections.abc import Iterator, Mapping
from functools import cache, lru_cache
from itertools import repeat
from pathlib import Path

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.spans import Span

# Both include the closing punctuation. A statement also ends at a semicolon.
SENTENCE = lazy_re(r"[^。！？\n]+[。！？]*[”’」]?")
STATEMENT = lazy_re(r"[^。！？；;\n]+[。！？；;]?")
MAX_WORD_LENGTH = 4
MAX_PHRASE_LENGTH = 6
UNKNOWN_COST = 18.0
_PADDING = " \t\r\u2002\u2003\u3000\xa0\ufeff"
_CLOSING = lazy_re("[。！？]+[”’」]?$")
_FREQUENCIES = Path(__file__).parent / "words" / "frequencies.txt"


def split_lines(text: str) -> Iterator[Span]:
    """Yield the lines that are not blank, without their padding."""
    for match in re.finditer(r"[^\n\r]+", text):
        yield from _trim(match.start(), match[0])


def split_sentences(text: str) -> Iterator[Span]:
    """Yield the sentences without their padding and closing punctuation."""
    for match in SENTENCE.finditer(text):
        yield from _trim(match.start(), _CLOSING.sub("", match[0]))


def _trim(start: int, text: str) -> Iterator[Span]:
    if inner := text.strip(_PADDING):
        start += text.index(inner)
        yield Span(start, start + len(inner), inner)


@cache
def rarity() -> Mapping[str, float]:
    """Map every dictionary word to its cost, the negative logarithm of its frequency."""
    costs: dict[str, float] = {}
    for line in _FREQUENCIES.read_text("utf-8").splitlines():
        if not line.startswith("#"):
            cost, *words = line.split(" ")
            costs.update(zip(words, repeat(float(cost))))
    return costs


@lru_cache(20_000)
def segment(text: str, longest: int = MAX_WORD_LENGTH) -> tuple[float, tuple[int, ...]]:
    """Return the cost and the word boundaries of the likeliest segmentation of a short text."""
    costs = rarity()
    best: list[tuple[float, tuple[int, ...]]] = [(0.0, (0,))]
    for end in range(1, len(text) + 1):
        cost, boundaries = min(
            (best[start][0] + costs.get(text[start:end], UNKNOWN_COST), best[start][1])
            for start in range(max(0, end - longest), end)
            if start == end - 1 or text[start:end] in costs
        )
        best.append((cost, (*boundaries, end)))
    return best[-1]


def unlikelihood(text: str, longest: int = MAX_PHRASE_LENGTH) -> float:
    """Return the cost of the likeliest segmentation."""
    return segment(text, longest)[0]
