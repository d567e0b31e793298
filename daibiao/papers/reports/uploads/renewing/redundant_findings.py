"""Drop findings that repeat a question which the clerk is already asked."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator
from typing import Protocol

from daibiao.papers.reports.uploads.renewing.last_years import KIND, MARK
from daibiao.text.proofreading.rule import Finding

_UNCOUNTED = "no_evidence"
_YEAR_RULE_CODES = frozenset({"R001", "Y110", "Y111"})
_BLANK_KINDS = frozenset({"leftover_placeholder", "missing_number", "no_evidence", "other_year"})
_BLANK_KINDS |= {
    "figure_mismatch"
}  # the open place offers the figure, and says why it was not put in


class HasSpan(Protocol):
    @property
    def start(self) -> int: ...
    @property
    def end(self) -> int: ...


def drop_redundant_findings(
    findings: Iterable[Finding], blanks: Iterable[HasSpan], typed: Iterable[HasSpan] = ()
) -> Iterator[Finding]:
    """Yield the findings, except those that only point at one of `blanks` or its 【待核】.

    Also dropped are year findings on what is borrowed or marked as last year's, and "no evidence"
    on a `typed` number, whose source is asked for at sign-off.
    """
    places = sorted((place.start, place.end) for place in blanks)
    by_hand = {(place.start, place.end) for place in typed}
    all_findings = list(findings)
    dated = [finding for finding in all_findings if finding.kind in {KIND, "borrowed"}]
    for finding in all_findings:
        if finding.code in _YEAR_RULE_CODES and any(
            asked.start < finding.end and finding.start < asked.end for asked in dated
        ):
            continue
        if finding.quote == MARK and finding.kind != KIND:
            continue  # the mark is no blank: its sentence is asked about
        if finding.kind == _UNCOUNTED and (finding.start, finding.end) in by_hand:
            continue
        last = bisect_left(places, (finding.end, 0)) - 1
        is_listed = last >= 0 and places[last][1] >= finding.start
        if finding.kind not in _BLANK_KINDS or not is_listed:
            yield finding
