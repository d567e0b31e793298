"""One fault is told once, under the kind that says most of it."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from daibiao.proofreading.rule import Finding

# what is cut out as a whole, the more telling kind first
DEBRIS = ("paywall_marker", "injected_ad", "web_residue", "page_number", "encoding_garbage")
_REPEATED = frozenset(
    ["duplicate_row", "duplicate_paragraph", "duplicate_heading", "duplicate_clause"]
)
# what a word or a number seems to suffer from where debris has cut it in two
_OF_A_CUT_WORD = frozenset(["typo", "missing_word", "missing_unit", "punctuation"])


def told_once(text: str, found: Iterable[Finding]) -> list[Finding]:
    """The findings without those that only follow from another, in reading order."""
    findings = sorted(set(found))
    debris = [*_joined(text, (f for f in findings if f.kind in DEBRIS))]
    others = (f for f in findings if f.kind not in DEBRIS and not _is_of_debris(f, debris))
    return sorted((*debris, *_repeated_once(_mended_once(others))))


def _joined(text: str, pieces: Iterable[Finding]) -> Iterator[Finding]:
    """Debris that overlaps is one piece; so is debris of one kind with nothing between."""
    last = None
    for piece in pieces:
        if last and piece.start < last.end + (piece.kind == last.kind):
            start, end = last.start, max(last.end, piece.end)
            told = min(last, piece, key=_rank)
            message = told.message.replace(told.quote, text[start:end], 1)
            right = told.suggestion if (told.start, told.end) == (start, end) else None
            last = replace(
                told, start=start, end=end, quote=text[start:end], message=message, suggestion=right
            )
            continue
        if last:
            yield last
        last = piece
    if last:
        yield last


def _rank(piece: Finding) -> tuple[int, int]:
    return DEBRIS.index(piece.kind), piece.start - piece.end


def _is_of_debris(finding: Finding, debris: Sequence[Finding]) -> bool:
    """Whether it begins or ends in what will be cut out; a sum that reaches across it stays."""
    at = bisect_left(debris, finding.start, key=lambda piece: piece.end)
    for piece in debris[at : at + 2]:
        if piece.start <= finding.start and finding.end <= piece.end:
            return True
        is_cut = any(piece.start < edge < piece.end for edge in (finding.start, finding.end))
        is_short = finding.end - finding.start <= 2 * (piece.end - piece.start)
        if (is_cut and is_short) or (finding.kind in _OF_A_CUT_WORD and piece.start <= finding.end):
            return True
    return False


def _mended_once(findings: Iterable[Finding]) -> Iterable[Finding]:
    """Two rules that would mend a place alike speak once, the one that says why."""
    by_change: dict[object, Finding] = {}
    for finding in findings:
        key = _change(finding) if finding.suggestion else finding
        before = by_change.get(key)
        if before is None or _plainness(finding) < _plainness(before):
            by_change[key] = finding
    return by_change.values()


def _repeated_once(findings: Iterable[Finding]) -> Iterator[Finding]:
    """What stands twice is cut out as a whole: a row is no paragraph, too, nor its sentences."""
    reached = 0
    for finding in sorted(findings, key=lambda f: (f.start, -f.end, f.kind != "duplicate_row")):
        if finding.kind in _REPEATED and finding.end <= reached:
            continue
        if finding.kind in _REPEATED:
            reached = finding.end
        yield finding


def _change(finding: Finding) -> tuple[int, str, str]:
    """Where the suggestion differs from the text, and how: both without what they share."""
    start, told, right = finding.start, finding.quote, finding.suggestion or ""
    while told and told[:1] == right[:1]:
        start, told, right = start + 1, told[1:], right[1:]
    while told and told[-1:] == right[-1:]:
        told, right = told[:-1], right[:-1]
    return start, told, right


def _plainness(finding: Finding) -> tuple[bool, str]:
    """A word used for another says why; a mere slip stands before the name that it spoils."""
    return finding.kind != "word_substitution", finding.code
