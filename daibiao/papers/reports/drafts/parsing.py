"""Parse an uploaded file into a document, its pictures and a list of what was lost."""

import re
from collections import deque
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from pathlib import Path

from daibiao.core.files.pictures import Picture, convert_document_picture
from daibiao.core.files.rules import MAX_FILES_PER_ROW, FileRejected
from daibiao.lib.file_content import PDF, detect_media_type
from daibiao.papers.reports.drafts.contents_tables import without_contents
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import (
    BODY,
    MARGIN,
    NOTE,
    PICTURE_KEY_CHARS,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    merge_text,
)
from daibiao.text.documents.paper import Picture as PaperPicture
from daibiao.text.documents.parsed_document import Origin, ParsedDocument, describe_omissions
from daibiao.text.documents.reader import parse_document, read_bytes
from daibiao.text.documents.reader_docx import read_picture_part
from daibiao.text.documents.reader_insets import EmbeddedPicture, Omission
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.text.prose.lexicon.times import SESSION
from daibiao.text.prose.quantities.blanks import find_name_blanks
from daibiao.text.prose.quantities.slots import find_slots
from daibiao.text.prose.reported_year import YEAR


@dataclass(frozen=True)
class UploadedReport:
    """A parsed upload. `pictures` is keyed by digest; `left_out` says what was lost and where.

    The `document` has a paragraph for each line of the file, empty or not, with its origin. Only
    the kinds that the file states are set; `tidying.as_written` makes a paper of it.
    `is_word_file`, also set for an Excel form, means that it can be given back filled with no loss.
    """

    document: Document
    pictures: Mapping[str, Picture] = field(default_factory=dict)
    left_out: tuple[str, ...] = ()
    notice: str = ""
    lacks_text: bool = False
    package: bytes = field(default=b"", compare=False, repr=False)  # the .docx or .xlsx
    is_word_file: bool = False

    @property
    def text(self) -> str:
        return self.document.draft.text

    @property
    def ending(self) -> str:
        """The extension of the filled file that is given back: "xlsx" or "docx"."""
        return "xlsx" if is_workbook(self.package) else "docx"

    @property
    def shown(self) -> dict[str, PaperPicture]:
        """The pictures by their key in the text, with sizes in pixels."""
        return {
            digest[:PICTURE_KEY_CHARS]: PaperPicture(picture.content, picture.width, picture.height)
            for digest, picture in self.pictures.items()
        }


def parse_file(source: Path | bytes, *, with_blanks: bool = True) -> UploadedReport:
    """Parse an uploaded file, given by path or as bytes. Raises UnreadableDocument.

    `with_blanks` is for a file to fill: its underlined gaps and empty cells read as underscores,
    and a header or footer with something to fill or update follows the text.
    """
    data = source if isinstance(source, bytes) else read_bytes(source)
    parsed = parse_document(data, with_blanks=with_blanks)
    lines = parsed.text.split("\n")
    for number in (margin for margin in parsed.margins if not _may_change(lines[margin])):
        lines[number] = " " * len(lines[number])  # later offsets stay
    text, contents = without_contents("\n".join(lines))
    pictures: dict[str, Picture] = {}
    insets, lost = [], [*parsed.lost, *[Omission("目录")] * contents]
    for inset in parsed.insets:
        if (picture := inset.picture) is None:
            insets.append((inset.at, DraftInset(joins=str(inset.joins or ""))))
        elif digest := _collect_picture(parsed.package, picture, pictures):
            insets.append((inset.at, DraftInset(digest[:PICTURE_KEY_CHARS], picture.width)))
        else:
            lost.append(Omission("图片", near=picture.near))
    kinds = {number: f"heading{level}" for number, level in parsed.headings.items()}
    kinds |= dict.fromkeys(parsed.notes, NOTE) | dict.fromkeys(parsed.margins, MARGIN)
    return UploadedReport(
        plain_document(text, kinds, insets, parsed.origins),
        pictures,
        describe_omissions(lost),
        parsed.notice or (_format_notice(data, parsed) if with_blanks else ""),
        parsed.lacks_text,
        parsed.package,
        is_word_file=with_blanks and bool(parsed.package),
    )


def plain_document(
    text: str,
    kinds: Mapping[int, str] | None = None,
    insets: Iterable[tuple[int, DraftInset]] = (),
    origins: Sequence[Origin] = (),
) -> Document:
    """Return a document with exactly this text, and the pictures and footnotes of `insets`.

    `insets` are given with their offsets, `kinds` and `origins` by line. Any other line is a row if
    it has a tab.
    """
    waiting, paragraphs, start = deque(insets), list[Paragraph](), 0
    for number, line in enumerate(text.split("\n")):
        pieces, end = list[Piece](), start + len(line)
        while waiting and waiting[0][0] <= end:
            at, inset = waiting.popleft()
            pieces += (text[start:at], inset)
            start = at
        kind = (kinds or {}).get(number, "row" if "\t" in line else BODY)
        origin = origins[number] if number < len(origins) else None
        paragraphs.append(Paragraph(kind, merge_text([*pieces, text[start:end]]), origin=origin))
        start = end + 1
    return Document(Draft(tuple(paragraphs)))


def _format_notice(data: bytes, document: ParsedDocument) -> str:
    if document.package and document.package is not data:
        if is_workbook(document.package):
            return "旧版 Excel 文件已转成 .xlsx 再填，请看一看版式有没有走样。"
        return "旧版 Word 文件已转成 .docx 再填，请看一看版式有没有走样。"
    if detect_media_type(data) == PDF:
        return "PDF 不能填回原文件，只能重新排版。要保留版式，请用它的 Word 原稿。"
    return ""


def _may_change(margin: str) -> bool:
    has_blank = find_name_blanks(margin) or any(one.is_placeholder for one in find_slots(margin))
    return bool(has_blank or YEAR.search(margin) or re.search(SESSION, margin))


def _collect_picture(data: bytes, picture: EmbeddedPicture, pictures: dict[str, Picture]) -> str:
    """Add the cropped picture to `pictures` and return its digest, or "" if it is refused."""
    content = read_picture_part(data, picture.part)
    cropping = repr(picture.cut).encode() if any(picture.cut) else b""
    digest = sha256(content + cropping).hexdigest()
    if digest not in pictures:
        if not content or len(pictures) >= MAX_FILES_PER_ROW:
            return ""
        try:
            pictures[digest] = convert_document_picture(content, picture.cut)
        except FileRejected:
            return ""
    return digest
