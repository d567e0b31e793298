"""One-click fixes for findings that have a single correction. Chips are never split."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from daibiao.proofreading.rule import Finding
from daibiao.reports.drafts.draft import Chip, CutsAChip, Draft, Piece
from daibiao.reports.renewing.captions import CAPTION
from daibiao.reports.renewing.last_years import KIND, MARK


def apply_fix(draft: Draft, finding: Finding) -> Draft | None:
    """Return the corrected draft, or None if the finding has no one-click fix."""
    replacement = finding.replacement
    if replacement is None or replacement == finding.quote:
        return None
    chips = draft.chips_in(finding.start, finding.end)
    try:
        if finding.kind == KIND:
            return _delete_with_caption(draft, finding)
        start = finding.start - (not replacement and _is_a_clause(draft.text, finding))
        return draft.changed(start, finding.end, tuple(_with_chips(replacement, chips)))
    except CutsAChip:
        return None


def _is_a_clause(text: str, finding: Finding) -> bool:
    """Whether deleting the finding would leave two punctuation marks side by side."""
    before, after = text[finding.start - 1 : finding.start], text[finding.end : finding.end + 1]
    return (before in {*"，,、"} and after in {*"，,、；;。"}) or before == after == "。"


def _delete_with_caption(draft: Draft, finding: Finding) -> Draft:
    """Delete the finding's range and, for a picture, the caption below it."""
    number, shortened = draft.paragraph_at(finding.start), draft.without(finding.start, finding.end)
    left = shortened.paragraphs
    is_caption = (
        draft.paragraphs[number].is_pictured and left[number:] and CAPTION.match(left[number].text)
    )
    return Draft(left[:number] + left[number + 1 :]) if is_caption else shortened


def remove_marks(draft: Draft, finding: Finding) -> Draft | None:
    """Return the draft without the finding's last-year marks, or None if it has none."""
    if finding.kind != KIND:
        return None
    start = draft.text.rfind(MARK, finding.start, finding.end)
    if start < 0:
        return None
    while start >= 0:  # a row of pictures has several
        draft = draft.changed(start, start + len(MARK), ())
        start = draft.text.rfind(MARK, finding.start, start)
    return draft


def _with_chips(replacement: str, chips: Sequence[Chip]) -> Iterator[Piece]:
    """Yield the replacement with the chips restored. Raises CutsAChip if one is missing."""
    if not replacement:
        return
    at = 0
    for chip in chips:
        start = replacement.find(chip.text, at)
        if start < 0:
            raise CutsAChip
        yield replacement[at:start]
        yield chip
        at = start + len(chip.text)
    yield replacement[at:]
