"""A photograph is put into a report, or takes the place of last year's."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from hashlib import sha256

from django.db import transaction

from daibiao.files.actions import hang_picture
from daibiao.files.pictures import Picture, of_a_paper
from daibiao.files.rules import kind_of
from daibiao.registers.author import Author
from daibiao.reports.brought.bringing import PICTURE_KEY_CHARS
from daibiao.reports.drafts.charts import end_of_section
from daibiao.reports.drafts.draft import BODY, Draft, Inset, Paragraph, Piece, merge_text
from daibiao.reports.models import Report
from daibiao.reports.pictures import picture_files
from daibiao.reports.queries import draft_of_report
from daibiao.reports.renewing.last_years import MARK
from daibiao.reports.writing import Pressed, write

# millimetres of one that lies, of one that stands
WIDE = 130
NARROW = 80
WHOLE = (0.0, 0.0, 0.0, 0.0)


@dataclass(frozen=True, kw_only=True)
class Photo:
    """`after` is the paragraph whose section it ends; `instead` the key of the one that goes."""

    content: bytes
    words: str = ""
    after: int = 0
    instead: str = ""


@transaction.atomic
def illustrate(*, report: Report, version: int, photo: Photo, by: Author) -> None:
    """Raises NotTaken for what is no picture, Refused, NotAllowed, Conflict."""
    report.must_be_written_by(by)
    kind_of(photo.content)  # says what to do with a film or a HEIC
    digest, picture = sha256(photo.content).hexdigest(), of_a_paper(photo.content, WHOLE)
    if digest[:PICTURE_KEY_CHARS] not in picture_files(report):
        hang_picture(
            row=report, township=report.township_id, brought=digest, picture=picture, by=by
        )
    inset, draft = Inset(digest[:PICTURE_KEY_CHARS], _width(picture)), draft_of_report(report)
    if photo.instead:
        changed = _exchanged(draft, photo.instead, inset)
    else:
        made = [Paragraph(BODY, (inset,))]
        made += [Paragraph(BODY, (photo.words,))] if photo.words else []
        at = end_of_section(draft, photo.after)
        changed = Draft((*draft.paragraphs[:at], *made, *draft.paragraphs[at:]))
    write(report, version, changed, by, Pressed(words="换了照片" if photo.instead else "放了照片"))


def _width(picture: Picture) -> int:
    return WIDE if picture.width >= picture.height else NARROW


def _exchanged(draft: Draft, old: str, new: Inset) -> Draft:
    """As wide as the one before, and no longer one of last year."""
    return Draft(
        tuple(
            replace(paragraph, pieces=merge_text(_renewed(paragraph, old, new)))
            if old in paragraph.pictures
            else paragraph
            for paragraph in draft.paragraphs
        )
    )


def _renewed(paragraph: Paragraph, old: str, new: Inset) -> Iterator[Piece]:
    is_behind = False
    for piece in paragraph.pieces:
        is_old = isinstance(piece, Inset) and piece.key == old
        if isinstance(piece, Inset) and is_old:
            yield replace(new, width=piece.width)
        else:
            yield piece.removeprefix(MARK) if isinstance(piece, str) and is_behind else piece
        is_behind = is_old
