"""Find the passages of a text that repeat other texts word for word."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import groupby

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import Span

MIN_WHOLE_TEXT = 4
_CLAUSE = lazy_re(r"\w+")


@dataclass(frozen=True)
class RepeatLength:
    """How long a match must be to count as a copy, in characters.

    A whole clause must have `clause` characters; of a longer clause, `run` are enough.
    """

    clause: int
    run: int


# Two people who write of one road share a few words. Only a copy shares so many.
COPY = RepeatLength(clause=6, run=10)
QUOTATION = RepeatLength(clause=4, run=6)


class RepeatFinder:
    """Finds where a text repeats, word for word, a passage from any of the added texts."""

    def __init__(self, texts: Iterable[str] = (), extent: RepeatLength = COPY) -> None:
        self._phrases: dict[int, set[str]] = {}  # by their length
        self.add(texts, extent)

    def add(self, texts: Iterable[str], extent: RepeatLength) -> None:
        self.add_phrases(phrase for text in set(texts) for phrase in _phrases(text, extent))

    def add_phrases(self, phrases: Iterable[str]) -> None:
        for phrase in phrases:
            self._phrases.setdefault(len(phrase), set()).add(phrase)

    def allow(self, public: str) -> None:
        """Stop matching the phrases that also occur in the text `public`."""
        for length, phrases in self._phrases.items():
            phrases.difference_update(public[at : at + length] for at in range(len(public)))

    def spans(self, text: str) -> list[Span]:
        """Return the spans of `text` that repeat an added text, with adjacent spans merged."""
        return merge_spans(self._matches(text))

    def found_in(self, text: str) -> bool:
        return any(self._matches(text))

    def _matches(self, text: str) -> Iterator[Span]:
        for length, phrases in self._phrases.items():
            for start in range(len(text) - length + 1):
                if text[start : start + length] in phrases:
                    yield start, start + length


def merge_spans(spans: Iterable[Span]) -> list[Span]:
    """Return the spans in order, with those that overlap or touch joined."""
    covered = sorted({at for start, end in spans for at in range(start, end)})
    groups = groupby(enumerate(covered), key=lambda pair: pair[1] - pair[0])
    runs = ([at for _, at in group] for _, group in groups)
    return [(run[0], run[-1] + 1) for run in runs]


def _phrases(text: str, extent: RepeatLength) -> Iterator[str]:
    clauses = _CLAUSE.findall(text)
    long = [clause for clause in clauses if len(clause) >= extent.clause]
    for clause in long:
        starts = range(max(1, len(clause) - extent.run + 1))
        yield from (clause[start : start + extent.run] for start in starts)
    whole = text.strip().rstrip("。！!")
    if len(long) < len(clauses) and len(whole) >= MIN_WHOLE_TEXT:
        # A short clause is recognised together with its neighbours.
        starts = range(max(1, len(whole) - COPY.run + 1))
        yield from (whole[start : start + COPY.run] for start in starts)
