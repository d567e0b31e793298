"""Compare two drafts of a report, paragraph by paragraph and word by word."""

from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher

from daibiao.papers.reports.drafts.draft import Draft

MIN_SIMILARITY = 0.4  # less similar paragraphs are shown as wholly different


@dataclass(frozen=True)
class ComparedText:
    """A run of text in a side-by-side diff; `is_own` if the other side lacks it."""

    words: str
    is_own: bool


Side = list[list[ComparedText]]  # paragraphs, each of its parts


def diff_drafts(earlier: Draft, later: Draft) -> list[tuple[Side, Side]]:
    """Return the paragraphs that differ, in pairs."""
    old, new = ([paragraph.text for paragraph in draft.paragraphs] for draft in (earlier, later))
    opcodes = SequenceMatcher(None, old, new, autojunk=False).get_opcodes()
    return [
        pair for tag, a, b, c, d in opcodes if tag != "equal" for pair in _pairs(old[a:b], new[c:d])
    ]


def _pairs(earlier: list[str], later: list[str]) -> Iterator[tuple[Side, Side]]:
    """Compare word by word if both sides have as many paragraphs, otherwise as blocks."""
    if len(earlier) != len(later):
        yield (
            [[ComparedText(text, is_own=True)] for text in earlier],
            [[ComparedText(t, is_own=True)] for t in later],
        )
        return
    for left, right in zip(earlier, later, strict=True):
        ours, theirs = compared_words(left, right)
        yield [ours], [theirs]


def compared_words(earlier: str, later: str) -> tuple[list[ComparedText], list[ComparedText]]:
    """Return both texts split into runs, each flagged as shared or found on one side only."""
    matcher = SequenceMatcher(None, earlier, later, autojunk=False)
    if matcher.quick_ratio() < MIN_SIMILARITY:
        return [ComparedText(earlier, is_own=True)], [ComparedText(later, is_own=True)]
    ops = matcher.get_opcodes()
    left = [ComparedText(earlier[a:b], tag != "equal") for tag, a, b, _, _ in ops if a < b]
    return left, [ComparedText(later[c:d], tag != "equal") for tag, _, _, c, d in ops if c < d]
