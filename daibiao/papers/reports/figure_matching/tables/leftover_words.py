"""Find the words of a cell's headings that its figure does not account for.

Running text is full of words that say nothing about a number, and its reader passes over them. A
heading has none: 缺额 beside 代表 asks for something else than the deputies.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cache

from daibiao.figures.codes import base_of, parts_of, require_figure
from daibiao.figures.everyday import everyday_names
from daibiao.papers.reports.figure_matching.matching.figure_words import SYNONYMS, WORDINGS
from daibiao.text.prose.lexicon.vocabulary import STOPS, Names, Role, Word, words_of

# Families of `idle.txt`, by their first words.
_FILLER = frozenset({"有", "合计", "累计", "和", "了", "开展", "安排", "达到", "金额"})
_WHOLE_PERIOD = "year"


def leftover_words(
    headings: str, code: str, names: Names, figure_for: Callable[[str], str]
) -> Iterator[str]:
    """Yield each word that is no filler, no wording of the figure, and makes no difference to it.

    `figure_for` returns the code that any words are read as, and so `code` for the `headings`.
    """
    for word in words_of(headings, 0, len(headings), names):
        written = headings[word.start : word.end]
        if not (_is_filler(word) or _is_wording_of(code, word, written)):
            without = headings[: word.start] + headings[word.end :]
            if word.role is Role.UNKNOWN or figure_for(without) == code:
                yield written


def _is_filler(word: Word) -> bool:
    if word.role is Role.WHEN:
        return word.meaning == _WHOLE_PERIOD
    is_idle = word.role is Role.IDLE and word.meaning in _FILLER
    return is_idle or word.role is Role.TOWN or word.meaning in STOPS


def _is_wording_of(code: str, word: Word, written: str) -> bool:
    terms, names = _wordings(code)
    return word.meaning in terms or any(written in name for name in names)


@cache
def _wordings(code: str) -> tuple[frozenset[str], tuple[str, ...]]:
    """Return the terms that may stand beside the figure's number, and the figure's names."""
    wholes = {base_of(part) for part in parts_of(code)}
    own = (wording.allowed for wording in WORDINGS if wording.code in {code, *wholes})
    terms = frozenset[str]().union(*own)
    figures = [*map(require_figure, wholes)]
    names = (name for figure in figures for name in (figure.name, *everyday_names(figure)))
    return terms | {word for word, meant in SYNONYMS if meant in terms}, tuple(names)
