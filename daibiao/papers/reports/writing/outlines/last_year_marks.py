"""Tag sentences as last year's in the text, and remove the tag from those the clerk has edited."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain

from rapidfuzz import fuzz

from daibiao.papers.reports.drafts.draft import Draft, Paragraph, Piece, merge_text
from daibiao.papers.reports.drafts.sections import OUTLOOK, fault_paragraphs, is_prose
from daibiao.papers.reports.drafts.sentences import Pieces, plain_text, split_sentences
from daibiao.papers.reports.uploads.renewing.last_years import MARK

MIN_EDITED_RATIO = 60


def mark_sentence(sentence: Pieces) -> Pieces:
    *front, last = sentence
    if MARK in plain_text(sentence):
        return sentence
    if isinstance(last, str):
        return (*front, re.sub("(?:[。！？]+[”’」]?)?$", rf"{MARK}\g<0>", last, count=1))
    return (*sentence, MARK)


def strip_marks(pieces: Iterable[Piece]) -> Pieces:
    return merge_text(p.replace(MARK, "") if isinstance(p, str) else p for p in pieces)


def with_shortcomings_marked(draft: Draft) -> Draft:
    """Return the draft with its sentences on shortcomings marked as last year's.

    They name no event, so they would otherwise pass as text that is valid every year.
    """
    faults = set(fault_paragraphs(draft))
    return Draft(
        tuple(
            replace(p, pieces=merge_text(_marked_faults(p)))
            if n in faults and p.recipe is None
            else p
            for n, p in enumerate(draft.paragraphs)
        )
    )


def _marked_faults(paragraph: Paragraph) -> Iterator[Piece]:
    is_ahead = False
    for number, sentence in enumerate(split_sentences(paragraph.pieces)):
        is_ahead |= bool(number and OUTLOOK.search(plain_text(sentence)))
        is_title = paragraph.level == 1 and not number
        yield from sentence if is_ahead or is_title else mark_sentence(sentence)


def with_edits_unmarked(draft: Draft, before: Draft) -> Draft:
    """Return the draft without the "last year's" tag on sentences edited since `before`."""
    old = {plain_text(s) for p in before.paragraphs for s in split_sentences(p.pieces)}
    marked = [sentence for sentence in old if MARK in sentence]

    def is_edited(sentence: Pieces) -> bool:
        text = plain_text(sentence)
        if MARK not in text or text in old:
            return False
        # Undo brings marked sentences back whole: they are like none that was marked before.
        removed = (other for other in marked if other not in draft.text)
        return any(fuzz.ratio(text, other) >= MIN_EDITED_RATIO for other in removed)

    def unmark_edited(paragraph: Paragraph) -> Paragraph:
        sentences = (
            strip_marks(s) if is_edited(s) else s for s in split_sentences(paragraph.pieces)
        )
        return replace(paragraph, pieces=merge_text(chain(*sentences)))

    paragraphs = (unmark_edited(p) if is_prose(p) and marked else p for p in draft.paragraphs)
    return Draft(tuple(paragraph for paragraph in paragraphs if paragraph.pieces))
