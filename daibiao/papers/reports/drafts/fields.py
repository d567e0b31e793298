"""Annotated spans of a paper's text (former blanks, links to records), which move with edits."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.word_changes import find_text_changes, follow_span
from daibiao.papers.reports.links import Link

MAX_VALUE_CHARS = 20
_SENTENCE = lazy_re(r"[^。\n]+")


@dataclass(frozen=True, order=True)
class TemplatePlace:
    """A span of a paper where its template had a blank or another value.

    `before` is that value, and `blank` that blank, whatever has been written into it since.
    `is_left`: the clerk chose to leave it empty. `link` is what the clerk said it stands for
    (`blanks.py`). `is_held`: a person wrote a number that differs from the
    records, and a recount must not change it. The `id` is assigned when it is first stored.
    """

    start: int
    end: int
    before: str = ""
    is_left: bool = False
    blank: str = ""
    link: str = ""
    is_held: bool = False
    id: str = field(default="", compare=False)

    def outlasts(self, words: str) -> bool:
        """Return whether this span is kept when its text is replaced by `words`."""
        return bool(self.blank or (self.before and len(words) <= MAX_VALUE_CHARS))


@dataclass(frozen=True)
class ValueLink:
    """A span of the text with a `link` to the recorded value that it means.

    The link is valid while the value in the text has this `key`.
    """

    start: int
    end: int
    key: str
    link: Link
    id: str = field(default="", compare=False)

    def outlasts(self, words: str) -> bool:
        """Return whether the link is kept when its text is replaced by `words`: unless empty."""
        return bool(words)


type Field = TemplatePlace | ValueLink


def overlap(one: Field, other: Field) -> bool:
    return one.start < other.end and other.start < one.end


def follow_fields[F: Field](fields: Sequence[F], old: str, new: str) -> list[F]:
    """Return the annotated spans of `old` at their offsets in `new`, without those deleted."""
    if old == new or not fields:
        return [*fields]
    starts_after, followed, edited = _unique_sentences(new), [], []
    starts_before = _unique_sentences(old)
    for span in fields:
        start = max(old.rfind("。", 0, span.start), old.rfind("\n", 0, span.start)) + 1
        sentence = match[0] if (match := _SENTENCE.match(old, start)) else ""
        is_inside = span.end <= start + len(sentence)
        if is_inside and sentence in starts_before and sentence in starts_after:
            shift = starts_after[sentence] - start
            followed.append(replace(span, start=span.start + shift, end=span.end + shift))
        else:
            edited.append(span)
    return [*followed, *_follow_words(edited, old, new)]


def _unique_sentences(text: str) -> dict[str, int]:
    """Return the offset of each sentence or row that the text has only once."""
    matches = [*_SENTENCE.finditer(text)]
    counts = Counter(match[0] for match in matches)
    return {match[0]: match.start() for match in matches if counts[match[0]] == 1}


def _follow_words[F: Field](fields: Sequence[F], old: str, new: str) -> Iterator[F]:
    changes = [*find_text_changes(old, new)] if fields else []
    for span in fields:
        start, end = follow_span(span.start, span.end, changes)
        words = new[start:end]
        if words == old[span.start : span.end] or (words and span.outlasts(words)):
            yield replace(span, start=start, end=end)
