"""Read an uploaded report into text, pictures and a list of what was lost."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path

from daibiao.documents.between import EmbeddedPicture, Omission
from daibiao.documents.paper import Picture as PaperPicture
from daibiao.documents.past import describe_omissions
from daibiao.documents.reading import parse_document
from daibiao.documents.reading_docx import read_picture_part
from daibiao.files.pictures import Picture, of_a_paper
from daibiao.files.rules import MOST_IN_A_ROW, NotTaken
from daibiao.reports.brought.carried import SourceInset, SourceStructure
from daibiao.reports.brought.contents import without_contents

PICTURE_KEY_CHARS = 16  # a digest prefix, unique within one report


@dataclass(frozen=True)
class UploadedReport:
    """A parsed upload. `pictures` is keyed by digest; `left_out` says what was lost and where."""

    text: str
    carried: SourceStructure = field(default_factory=SourceStructure)
    pictures: Mapping[str, Picture] = field(default_factory=dict)
    left_out: tuple[str, ...] = ()
    notice: str = ""
    lacks_text: bool = False

    @property
    def shown(self) -> dict[str, PaperPicture]:
        """The pictures by their key in the text, with sizes in pixels."""
        return {
            digest[:PICTURE_KEY_CHARS]: PaperPicture(picture.content, picture.width, picture.height)
            for digest, picture in self.pictures.items()
        }


def read_uploaded_report(source: Path | bytes) -> UploadedReport:
    """Parse a file or its bytes. Raises Unreadable."""
    past_report = parse_document(source)
    pictures: dict[str, Picture] = {}
    insets, lost = [], [*past_report.lost]
    for inset in past_report.insets:
        picture = inset.picture
        if picture is None:
            insets.append(SourceInset(inset.at, joins=inset.joins or ""))
            continue
        digest = _collect_picture(past_report.package, picture, pictures)
        if digest:
            insets.append(SourceInset(inset.at, digest[:PICTURE_KEY_CHARS], picture.width))
        else:
            lost.append(Omission("图片", near=picture.near))
    structure = SourceStructure(past_report.headings, frozenset(past_report.notes), tuple(insets))
    text, contents = without_contents(past_report.text)
    return UploadedReport(
        text,
        structure,
        pictures,
        describe_omissions([*lost, *[Omission("目录")] * contents]),
        past_report.notice,
        past_report.lacks_text,
    )


def _collect_picture(data: bytes, picture: EmbeddedPicture, pictures: dict[str, Picture]) -> str:
    """Add the cropped picture to `pictures` and return its digest, or "" if it is refused."""
    content = read_picture_part(data, picture.part)
    digest = sha256(content + repr(picture.cut).encode() * any(picture.cut)).hexdigest()
    if digest not in pictures:
        if not content or len(pictures) >= MOST_IN_A_ROW:
            return ""
        try:
            pictures[digest] = of_a_paper(content, picture.cut)
        except NotTaken:
            return ""
    return digest
