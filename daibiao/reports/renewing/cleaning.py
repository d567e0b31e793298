"""Remove the debris of a copied text where there is only one correction."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from daibiao.proofreading.rule import CUT_OUT, MAY_BELONG, NOTHING_LOST, Finding
from daibiao.reports.renewing.edits import Edit

SEPARATORS = "mixed_separator"
_WRONG_SEPARATOR = re.compile(r"[＼\\]")


def is_cleaned(finding: Finding) -> bool:
    """Whether renewal fixes the finding automatically."""
    return is_cut_out(finding) or (
        finding.kind == SEPARATORS and bool(_WRONG_SEPARATOR.search(finding.quote))
    )


def cleaning_edits(findings: Iterable[Finding], other_edits: Sequence[Edit]) -> Iterator[Edit]:
    """Markers cut out, ＼ between names set to 、 — not where another edit writes already."""
    for finding in findings:
        if is_cut_out(finding):
            yield Edit(start=finding.start, end=finding.end, text="")
        elif is_cleaned(finding):
            yield from _separators(finding, other_edits)


def is_cut_out(finding: Finding) -> bool:
    """Whether the finding is safe to delete; an uncertain one may span real text."""
    is_sure = finding.kind in CUT_OUT and finding.suggestion != MAY_BELONG
    return is_sure or finding.suggestion == NOTHING_LOST


def _separators(finding: Finding, other_edits: Sequence[Edit]) -> Iterator[Edit]:
    for match in _WRONG_SEPARATOR.finditer(finding.quote):
        start = finding.start + match.start()
        if not any(edit.start <= start < edit.end for edit in other_edits):
            yield Edit(start=start, end=start + 1, text="、")
