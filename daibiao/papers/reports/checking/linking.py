"""Tie a document's values to their records, and make numbers that match a total update with it."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from daibiao.lib.round_numbers import QUANTITY
from daibiao.papers.reports.check_results import (
    CheckedSentence,
    CheckedValue,
    ValueKind,
    ValueVerdict,
)
from daibiao.papers.reports.checking.draft_check import check_draft
from daibiao.papers.reports.checking.reading import read_paper
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip, CutsAChip, Draft, Piece
from daibiao.papers.reports.drafts.fields import ValueLink, follow_fields
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.rounding import says_truly
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import NO_LINKS, Links


def with_links(document: Document, links: Links, facts: ReportFacts) -> Document:
    """Return the document with `links` attached to its values by key; unknown keys are dropped."""
    places = read_paper(document.draft, facts).places if links else {}
    return document.with_links(
        ValueLink(*places[key].span_in(document.draft), key, link)
        for key, link in links.items()
        if key in places
    )


def links_in(draft: Draft, before: Document, facts: ReportFacts) -> list[ValueLink]:
    """Return the value links of `before`, moved to their offsets in a slightly edited `draft`.

    A key hashes its sentence's words, so that a link lapses when they are rewritten. Filling a
    blank or mending a slip is no rewriting, so each link gets the key that its value has now.
    """
    valid = read_paper(before.draft, facts).places if before.links else {}
    linked = [value for value in before.linked_values if value.key in valid]
    places = read_paper(draft, facts).places if linked else {}
    spans = {key: place.span_in(draft) for key, place in places.items()}
    keys = {start: key for key, (start, _) in spans.items()}
    lapsed = (
        ValueLink(*valid[value.key].span_in(before.draft), value.key, value.link)
        for value in linked
        if value.key not in spans
    )
    followed = follow_fields([*lapsed], before.draft.text, draft.text)
    renamed = (replace(value, key=keys[value.start]) for value in followed if value.start in keys)
    return [
        replace(value, start=spans[value.key][0], end=spans[value.key][1])
        for value in (*linked, *renamed)
        if value.key in spans
    ]


def with_values(document: Document, draft: Draft, facts: ReportFacts) -> Document:
    """Return the document with `draft` as its text, keeping its notes and links to records.

    `draft` must have the same sentences, and may differ only in their values.
    """
    if draft == document.draft:
        return document
    notes = carry_notes(document.notes, document.draft, draft)
    changed = replace(document, notes=()).with_text(draft)
    return replace(changed, notes=(*notes,)).with_links(links_in(draft, document, facts))


def link_numbers(
    draft: Draft,
    notes: Sequence[MarginNote],
    book: FactBook,
    skipped: Collection[str] = (),
    links: Links = NO_LINKS,
) -> tuple[Draft, list[MarginNote]]:
    """Make each number that agrees with a total a live one (chip); return the draft and notes.

    No word changes. Sentences with the identities `skipped` stay as they are.
    """
    linked = draft
    for sentence in check_draft(draft, notes, book, links=links):
        if sentence.identity in skipped:
            continue
        for start, chip in _chips_for(sentence):
            end = start + len(chip.text)
            if draft.text[start:end] != chip.text or draft.chips_in(start, end):
                continue
            try:
                linked = linked.changed(start, end, [chip])
            except CutsAChip:
                continue
    return linked, carry_notes(notes, draft, linked)


def carry_notes(notes: Sequence[MarginNote], before: Draft, after: Draft) -> list[MarginNote]:
    """Return the margin notes re-keyed for `after`, the same sentences with other values."""
    pairs = zip(sentences_of(before), sentences_of(after), strict=True)
    identities = {old.identity: new.identity for old, new in pairs}
    return [
        replace(note, identity=identities.get(note.identity, note.identity))
        if note.kind == NoteKind.OWN
        else note
        for note in notes
    ]


def corrected_pieces(value: CheckedValue) -> tuple[Piece, ...]:
    """Return what corrects a wrong value: a live number (chip) for a total, else plain text."""
    words = value.correction
    chip = _chip_for(replace(value, words=words, verdict=ValueVerdict.AGREES))
    return (chip, words.removeprefix(chip.text)) if chip else (words,)


def _chips_for(sentence: CheckedSentence) -> Iterator[tuple[int, Chip]]:
    for value in sentence.values:
        if chip := _chip_for(value):
            yield sentence.start + value.start, chip


def _chip_for(value: CheckedValue) -> Chip | None:
    """Return a live number (chip) for a written number that agrees with a total; else None.

    The chip keeps any rounding word, such as 近 or 余.
    """
    total = value.counterpart.total if value.counterpart else None
    if value.kind is not ValueKind.AMOUNT or value.verdict is not ValueVerdict.AGREES:
        return None
    number = QUANTITY.match(value.words)
    if total is None or not total.code or number is None or number[0] == "一":
        return None
    exact = Chip(total.code, total.said, total.per)
    is_scaled = any(sign in value.words[number.end() :] for sign in "千万亿")
    if is_scaled != bool(total.per) or not says_truly(number[0], exact):
        return None
    return replace(exact, text=number[0])
