"""Load the vocabulary tables: each word, its meaning and its source. See README.md here."""

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import NamedTuple

from daibiao.office.parsing.spelling import expand_word_patterns, plain

_HERE = Path(__file__).parent
# Unify the variants of tick, cross and circle.
_MARKS = str.maketrans("✓✔☑✅✗✘✖╳☓❌✕◯⭕", "√√√√×××××××○○")


class ListedWord(NamedTuple):
    """A normalised word; `meaning` is the field or value that it stands for."""

    text: str
    meaning: str


@cache
def table(name: str) -> tuple[ListedWord, ...]:
    """Return the words of `words/<name>.tsv`, patterns first so that explicit rows override
    them.
    """
    lines = list(_lines(name))
    expanded = [
        ListedWord(word, meaning)
        for meaning, pattern, _ in lines
        if "{" in pattern
        for word in sorted(expand_word_patterns(pattern))
    ]
    literal = [
        ListedWord(plain_cell(word), meaning) for meaning, word, _ in lines if "{" not in word
    ]
    return (*expanded, *literal)


def words_of(name: str, meaning: str) -> frozenset[str]:
    """Return the words of one table that have this meaning."""
    return _by_meaning(name).get(meaning, frozenset())


@cache
def _by_meaning(name: str) -> dict[str, frozenset[str]]:
    texts: dict[str, set[str]] = {}
    for meaning, words, _ in _lines(name):
        own = expand_word_patterns(words) if "{" in words else {plain_cell(words)}
        texts.setdefault(meaning, set()).update(own)
    return {meaning: frozenset(words) for meaning, words in texts.items()}


def _lines(name: str) -> Iterator[list[str]]:
    """Yield [meaning, word, source] rows; a missing table has none."""
    path = _HERE / f"{name}.tsv"
    if path.exists():
        for line in path.read_text(encoding="utf-8").splitlines()[1:]:
            yield line.split("\t")


def plain_cell(text: str) -> str:
    """Normalise a cell's word for comparison."""
    bare = plain(text) or text.strip()
    return bare if bare.isalnum() else bare.translate(_MARKS)
