"""Turn the changes of an incoming text into paragraphs that keep their links to the records.

A name stays linked only where it stands untouched, and a number where the words around it are the
same. All else becomes plain text, which the check compares with the sentence's source records.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import chain

from daibiao.lib.round_numbers import QUANTITY
from daibiao.lib.word_changes import find_changes, follow_span
from daibiao.papers.reports.assistant.revisions.comparison import ParagraphChange
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    BODY,
    KINDS,
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    merge_text,
)
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.papers.reports.drafts.rounding import says_truly
from daibiao.papers.reports.drafts.sentences import (
    DraftSentence,
    Pieces,
    chips_of,
    plain_text,
    sentences_of,
    split_sentences,
)
from daibiao.text.documents.outline import MAX_LEAD_CHARS, classify_heading

CONTEXT_CHARS = 2  # beside a chip they must be the same, or it may stand for something else


@dataclass(frozen=True)
class RevisedParagraph:
    """A proposed change, with the `old` paragraph that it replaces and the new `paragraph`."""

    change: ParagraphChange
    old: Paragraph | None
    paragraph: Paragraph

    @property
    def stays(self) -> bool:
        return bool(self.paragraph.text.strip() or self.paragraph.pictures)

    @property
    def changed(self) -> list[tuple[str, str]]:
        """The (old, new) text of each number linked to the records that the revision changed."""
        before = {chip.code: chip for chip in chips_of(self.old.pieces if self.old else ())}
        linked = (chip for chip in chips_of(self.paragraph.pieces) if chip.code in before)
        pairs = ((before[chip.code], chip.text) for chip in linked if chip.is_quantity)
        return [(old.text, new) for old, new in pairs if not says_truly(new, old)]


def relink(draft: Draft, changes: Sequence[ParagraphChange]) -> list[RevisedParagraph]:
    """Return each change as a paragraph that keeps the old one's live values, pictures and kind."""
    touched = {change.index for change in changes if not change.is_new}
    sentences = [sentence for sentence in sentences_of(draft) if sentence.paragraph in touched]
    revisions = []
    for change in changes:
        old = None if change.is_new else draft.paragraphs[change.index]
        kind = change.kind if change.kind in KINDS else _kind_of(change.text, old)
        if (
            change.model
            and old
            and old.level
            and not change.text.startswith(old.text.partition("。")[0])
        ):
            kind = _kind_of(change.text, None)
        source = old
        if old and change.model:
            # The check links a model's numbers, and the program must not write into its paragraph.
            source = Paragraph(
                kind, merge_text(p.text if isinstance(p, Chip) else p for p in old.pieces)
            )
        untouched = _with_untouched(change.text, source) if source else (change.text,)
        linked = (_linked(pieces, sentences) for pieces in split_sentences(untouched))
        recipe, origin = source.recipe if source else None, old.origin if old else None
        new = Paragraph(kind, merge_text(chain(*linked)), recipe, origin)
        revisions.append(RevisedParagraph(change, old, new))
    return revisions


def apply_revisions(draft: Draft, revisions: Sequence[RevisedParagraph]) -> Draft:
    """Return the draft with the revisions, which are in the order of the text."""
    for revision in reversed(revisions):
        at, new = revision.change.index, revision.paragraph
        draft = draft.spliced(at, at + (revision.old is not None), [new] if revision.stays else [])
    return draft


def _kind_of(text: str, old: Paragraph | None) -> str:
    """Return the kind for a paragraph's new text: heading, body or row; other old kinds stay."""
    if old and old.kind != BODY and not old.level:
        return old.kind
    if "\t" in text:
        return "row"
    kind = classify_heading(text)[0].value
    was_unnumbered = old and old.level and classify_heading(old.text)[0].value == BODY
    if old and was_unnumbered and kind == BODY:
        lead, old_lead = text.partition("。")[0], old.text.partition("。")[0]
        is_no_longer = text.count("。") <= old.text.count("。") and len(lead) <= MAX_LEAD_CHARS
        if lead == old_lead or is_no_longer:
            return old.kind
    return kind


def _with_untouched(text: str, old: Paragraph) -> Pieces:
    """Return the text with the old paragraph's pictures, footnotes and still valid live values."""
    draft, changes = Draft((old,)), [*find_changes(old.text, text)]
    edits = (
        Edit(change.start, change.end, (text[change.new_start : change.new_end],))
        for change in changes
    )
    plain = apply_edits(Document(draft.without_chips()), edits)
    chips = []
    for placed in draft.chips:
        start, end = follow_span(placed.start, placed.end, changes)
        before = old.text[max(0, placed.start - CONTEXT_CHARS) : placed.start]
        after = old.text[placed.end : placed.end + CONTEXT_CHARS]
        sides, words = (
            (text.endswith(before, 0, start), text.startswith(after, end)),
            text[start:end],
        )
        # Between the same words even another number is that figure, and can be refreshed.
        is_number = placed.chip.is_quantity and all(sides) and QUANTITY.fullmatch(words)
        is_name = not placed.chip.is_quantity and any(sides) and words == placed.chip.text
        if is_number or is_name:
            chips.append(Edit(start, end, (replace(placed.chip, text=words),)))
    lines = apply_edits(plain, chips).draft.paragraphs
    return merge_text(piece for line in lines for piece in line.pieces)


def _linked(pieces: Pieces, old: Sequence[DraftSentence]) -> Pieces:
    """Return the sentence with the live values (chips) of an old one that has the same text."""
    text = plain_text(pieces)
    same = [sentence for sentence in old if sentence.text == text]
    if any(sentence.pieces == pieces for sentence in same):
        return pieces
    if len(same) == 1 and not any(isinstance(piece, DraftInset) for piece in pieces):
        return same[0].pieces
    return pieces
