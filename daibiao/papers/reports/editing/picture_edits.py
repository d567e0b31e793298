"""Insert a photograph into a report, or replace last year's."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from hashlib import sha256

from django.db import transaction

from daibiao.core.files.actions import attach_picture
from daibiao.core.files.pictures import Picture, convert_document_picture
from daibiao.core.files.rules import kind_of
from daibiao.core.registers.author import Author
from daibiao.papers.reports.drafts.charts import end_of_section
from daibiao.papers.reports.drafts.draft import (
    BODY,
    PICTURE_KEY_CHARS,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    merge_text,
)
from daibiao.papers.reports.editing.storage import UndoableAction, write_draft
from daibiao.papers.reports.export.pictures import picture_files
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.uploads.renewing.last_years import MARK

LANDSCAPE_WIDTH_MM = 130
PORTRAIT_WIDTH_MM = 80
NO_CROP = (0.0, 0.0, 0.0, 0.0)


@dataclass(frozen=True, kw_only=True)
class UploadedPhoto:
    """A photo to add at the end of paragraph `after`'s section, or to replace `instead`."""

    content: bytes
    words: str = ""
    after: int = 0
    instead: str = ""


@transaction.atomic
def add_photo(*, report: Report, version: int, photo: UploadedPhoto, by: Author) -> None:
    """Attach a photo to the report, and insert it or replace an old one with it.

    Raises FileRejected for a non-image, Refused, NotAllowed or DraftConflict.
    """
    report.must_be_written_by(by)
    kind_of(photo.content)  # refuses videos and HEIC files with advice
    digest, picture = (
        sha256(photo.content).hexdigest(),
        convert_document_picture(photo.content, NO_CROP),
    )
    if digest[:PICTURE_KEY_CHARS] not in picture_files(report):
        attach_picture(
            row=report, township=report.township_id, brought=digest, picture=picture, by=by
        )
    inset, draft = DraftInset(digest[:PICTURE_KEY_CHARS], _width(picture)), draft_of_report(report)
    if photo.instead:
        changed = _replace_picture(draft, photo.instead, inset)
    else:
        inserted = [Paragraph(BODY, (inset,))]
        if photo.words:
            inserted.append(Paragraph(BODY, (photo.words,)))
        at = end_of_section(draft, photo.after)
        changed = Draft((*draft.paragraphs[:at], *inserted, *draft.paragraphs[at:]))
    write_draft(
        report,
        version,
        changed,
        by,
        UndoableAction(words="换了照片" if photo.instead else "放了照片"),
    )


def _width(picture: Picture) -> int:
    return LANDSCAPE_WIDTH_MM if picture.width >= picture.height else PORTRAIT_WIDTH_MM


def _replace_picture(draft: Draft, old: str, new: DraftInset) -> Draft:
    """Return the draft with picture `old` replaced at the same width, less its last-year flag."""
    return Draft(
        tuple(
            replace(paragraph, pieces=merge_text(_replace_in_paragraph(paragraph, old, new)))
            if old in paragraph.pictures
            else paragraph
            for paragraph in draft.paragraphs
        )
    )


def _replace_in_paragraph(paragraph: Paragraph, old: str, new: DraftInset) -> Iterator[Piece]:
    follows_old = False
    for piece in paragraph.pieces:
        is_old = isinstance(piece, DraftInset) and piece.key == old
        if isinstance(piece, DraftInset) and is_old:
            yield replace(new, width=piece.width)
        else:
            yield piece.removeprefix(MARK) if isinstance(piece, str) and follows_old else piece
        follows_old = is_old
