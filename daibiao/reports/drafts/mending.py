"""A finding with exactly one right answer, as a change of the draft; chips stay whole."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from daibiao.proofreading.rule import Finding
from daibiao.reports.drafts.draft import Chip, CutsAChip, Draft, Piece
from daibiao.reports.renewing.captions import CAPTION
from daibiao.reports.renewing.last_years import KIND, MARK


def mended(draft: Draft, finding: Finding) -> Draft | None:
    """The draft without the fault, or None where one press cannot mend it."""
    answer = finding.replacement
    if answer is None or answer == finding.quote:
        return None
    chips = draft.chips_in(finding.start, finding.end)
    try:
        if finding.kind == KIND:
            return _without_its_caption(draft, finding)
        start = finding.start - (not answer and _is_a_clause(draft.text, finding))
        return draft.changed(start, finding.end, tuple(_with_chips(answer, chips)))
    except CutsAChip:
        return None


def _is_a_clause(text: str, finding: Finding) -> bool:
    """Whether the mark before it would be left beside another stop."""
    before, behind = text[finding.start - 1 : finding.start], text[finding.end : finding.end + 1]
    return (before in {*"，,、"} and behind in {*"，,、；;。"}) or before == behind == "。"


def _without_its_caption(draft: Draft, finding: Finding) -> Draft:
    """The draft without a picture and the caption below it."""
    number, gone = draft.paragraph_at(finding.start), draft.without(finding.start, finding.end)
    left = gone.paragraphs
    is_caption = (
        draft.paragraphs[number].is_pictured and left[number:] and CAPTION.match(left[number].text)
    )
    return Draft(left[:number] + left[number + 1 :]) if is_caption else gone


def unmarked(draft: Draft, finding: Finding) -> Draft | None:
    """The draft in which a matter of last year stays, without its mark."""
    if finding.kind != KIND:
        return None
    start = draft.text.rfind(MARK, finding.start, finding.end)
    if start < 0:
        return None
    while start >= 0:  # a row of pictures has several
        draft = draft.changed(start, start + len(MARK), ())
        start = draft.text.rfind(MARK, finding.start, start)
    return draft


def _with_chips(answer: str, chips: Sequence[Chip]) -> Iterator[Piece]:
    """The chips stand where the answer says their words. Raises CutsAChip where it does not."""
    if not answer:
        return
    at = 0
    for chip in chips:
        start = answer.find(chip.text, at)
        if start < 0:
            raise CutsAChip
        yield answer[at:start]
        yield chip
        at = start + len(chip.text)
    yield answer[at:]
