"""Read an uploaded report into text, pictures and a list of what was lost."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from hashlib import sha256
from itertools import groupby
from pathlib import Path

from daibiao.core.files.pictures import Picture, convert_document_picture
from daibiao.core.files.rules import MAX_FILES_PER_ROW, FileRejected
from daibiao.lib.file_content import PDF, detect_media_type
from daibiao.papers.reports.uploads.structure import PICTURE_KEY_CHARS, SourceInset, SourceStructure
from daibiao.text.documents.paper import Picture as PaperPicture
from daibiao.text.documents.parsed_document import ParsedDocument, describe_omissions
from daibiao.text.documents.reader import parse_document, read_bytes
from daibiao.text.documents.reader_docx import read_picture_part
from daibiao.text.documents.reader_insets import EmbeddedPicture, Omission
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.text.prose.lexicon.times import SESSION
from daibiao.text.prose.quantities.blanks import find_name_blanks
from daibiao.text.prose.quantities.slots import find_slots
from daibiao.text.prose.reported_year import YEAR

MAX_ENTRY_CHARS = 200  # characters of a line, with its dots
_HEADING = re.compile(r"目[录次]")
_ENTRY = re.compile(
    r"(?P<words>[^\t]+?(?:\t[^\t]+?)?)(?:\t|…|[.．·—_-]{3})[\s….．·—_-]*[（(]?\d{1,3}[）)\s—-]*"
)


def without_contents(text: str) -> tuple[str, int]:
    """Return the text with tables of contents blanked, offsets intact, and their count.

    Their page numbers are those of the old paper.
    """
    lines = text.split("\n")
    filled = [number for number, line in enumerate(lines) if line.strip()]
    tables = list(_find_tables([lines[number].strip() for number in filled]))
    for number in (filled[at] for table in tables for at in table):
        lines[number] = " " * len(lines[number])
    return "\n".join(lines), len(tables)


def _find_tables(lines: Sequence[str]) -> Iterator[range]:
    """Yield the line ranges of tables of contents: below 目录, or repeating later headings."""
    entries = [_ENTRY.fullmatch(line) if len(line) <= MAX_ENTRY_CHARS else None for line in lines]
    for is_entry, group in groupby(range(len(lines)), key=lambda at: entries[at] is not None):
        numbers = list(group)
        if not is_entry:
            continue
        first, end = numbers[0], numbers[-1] + 1
        above = lines[first - 1] if first else ""
        if _HEADING.fullmatch(_strip_spaces(above)):
            yield range(first - 1, end)
        elif numbers[1:] and "\t" not in above:
            below = set(map(_strip_spaces, lines[end:]))
            known = sum(
                _strip_spaces(entry["words"]) in below for entry in entries[first:end] if entry
            )
            if known * 2 > len(numbers):
                yield range(first, end)


def _strip_spaces(words: str) -> str:
    return "".join(words.split())


@dataclass(frozen=True)
class UploadedReport:
    """A parsed upload. `pictures` is keyed by digest; `left_out` says what was lost and where.

    `is_word_file`, also set for an Excel form, means that it can be given back filled with no loss.
    """

    text: str
    carried: SourceStructure = field(default_factory=SourceStructure)
    pictures: Mapping[str, Picture] = field(default_factory=dict)
    left_out: tuple[str, ...] = ()
    notice: str = ""
    lacks_text: bool = False
    package: bytes = field(default=b"", compare=False, repr=False)  # the .docx or .xlsx
    is_word_file: bool = False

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


def read_uploaded_report(source: Path | bytes) -> UploadedReport:
    """Parse a file or its bytes. Raises UnreadableDocument."""
    return _uploaded(parse_document(source))


def read_template(source: Path | bytes) -> UploadedReport:
    """Parse a file that is to be filled. Raises UnreadableDocument.

    Its underlined gaps and empty cells read as underscores. A header or footer with something to
    fill or renew follows the text.
    """
    data = source if isinstance(source, bytes) else read_bytes(source)
    document = parse_document(data, with_blanks=True)
    lines = document.text.split("\n")
    margins = frozenset(number for number in document.margins if _may_change(lines[number]))
    for number in set(document.margins) - margins:
        lines[number] = " " * len(lines[number])  # later offsets stay
    upload = _uploaded(replace(document, text="\n".join(lines)))
    return replace(
        upload,
        carried=replace(upload.carried, margins=margins),
        is_word_file=bool(document.package),
        notice=upload.notice or _format_notice(data, document),
    )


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


def _uploaded(past_report: ParsedDocument) -> UploadedReport:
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
        past_report.package,
    )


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
