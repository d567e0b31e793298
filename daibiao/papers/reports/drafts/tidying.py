"""Make a paper of a parsed file: tidy its text, classify its lines and drop the empty ones."""

from collections.abc import Callable, Iterator
from dataclasses import replace

from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    BODY,
    MARGIN,
    NOTE,
    Draft,
    DraftInset,
    Paragraph,
    merge_text,
    without_controls,
)
from daibiao.papers.reports.drafts.edits import Edit, EditedDocument, is_empty
from daibiao.text.documents.line_roles import classify_lines
from daibiao.text.prose.normalization.tidy import Tidied, tidy_text

WHITESPACE = " \u3000\xa0\r"


def as_written(document: Document, clean: Callable[[str], str] = str) -> Draft:
    """Return a parsed file as a tidied draft, with nothing filled in; `clean` rewrites its text."""

    def cleaned(paragraph: Paragraph) -> Paragraph:
        pieces = (without_controls(clean(p)) if isinstance(p, str) else p for p in paragraph.pieces)
        return replace(paragraph, pieces=merge_text(pieces))

    draft = with_kinds(Draft(tuple(map(cleaned, tidied(document).document.draft.paragraphs))))
    return trimmed(EditedDocument(Document(draft))).document.draft


def tidied(document: Document) -> EditedDocument:
    """Return the document with `tidy_text` applied, except inside its live values (chips)."""
    draft = document.draft
    edits = _tidying_edits(tidy_text(draft.text))
    return EditedDocument(document).then(e for e in edits if not draft.chips_over(e.start, e.end))


def _tidying_edits(tidy: Tidied) -> Iterator[Edit]:
    """Yield an edit for each changed character, and for each gap between the kept ones."""
    if tidy.is_as_given:
        return
    old = new = 0
    places = [*tidy.places, len(tidy.given)]
    for index, place in enumerate(places):
        if places[index + 1 : index + 2] == [place]:
            continue  # an inserted character has the place of the one after it
        inserted, sign = tidy.text[new:index], tidy.text[index : index + 1]
        if sign != tidy.given[place : place + 1]:
            yield Edit(place, place + 1, (inserted + sign,))
            inserted = ""
        if old < place or inserted:
            yield Edit(old, place, (inserted,))
        old, new = place + 1, index + 1


def trimmed(edited: EditedDocument) -> EditedDocument:
    """Return the document without empty paragraphs, and without white space around the others."""
    draft = edited.document.draft
    if all(is_empty(paragraph.pieces) for paragraph in draft.paragraphs):
        return replace(edited, document=Document(Draft(())))
    return edited.then(_trimming_edits(draft))


def _trimming_edits(draft: Draft) -> Iterator[Edit]:
    last = max(at for at, line in enumerate(draft.paragraphs) if not is_empty(line.pieces))
    begin = 0  # of the empty paragraphs above
    for index, paragraph in enumerate(draft.paragraphs[: last + 1]):
        if is_empty(paragraph.pieces):
            continue
        head, tail = (
            p if isinstance(p, str) else "" for p in (paragraph.pieces[0], paragraph.pieces[-1])
        )
        start, end = draft.starts[index], draft.starts[index] + len(paragraph.text)
        start += len(head) - len(head.lstrip(WHITESPACE))
        words_end = end - len(tail) + len(tail.rstrip(WHITESPACE))
        gaps = ((begin, start), (words_end, len(draft.text) if index == last else end))
        yield from (Edit(*gap) for gap in gaps if gap[0] < gap[1])
        begin = end + 1


def with_kinds(draft: Draft) -> Draft:
    """Return a parsed text with its lines classified as title, body and so on.

    Word's own heading levels, footnotes, headers and footers stay.
    """
    worded = {
        index: paragraph.text
        for index, paragraph in enumerate(draft.paragraphs)
        if paragraph.text.strip() and paragraph.kind not in {NOTE, MARGIN}
    }
    kinds = dict(zip(worded, classify_lines([*worded.values()]), strict=True))
    return Draft(
        tuple(
            replace(paragraph, kind=_kind_of(paragraph, kinds.get(index)))
            for index, paragraph in enumerate(draft.paragraphs)
        )
    )


def _kind_of(paragraph: Paragraph, classified: str | None) -> str:
    """Return a paragraph's final kind; a line with pictures in cells or a merged cell is a row."""
    if classified is None:
        if paragraph.kind in {NOTE, MARGIN} and paragraph.text.strip():
            return paragraph.kind
        return "row" if "\t" in paragraph.text else BODY
    if classified != BODY and not classified.startswith("heading"):
        return classified
    if any(isinstance(piece, DraftInset) and piece.joins for piece in paragraph.pieces):
        return "row"
    return paragraph.kind if paragraph.level else classified
