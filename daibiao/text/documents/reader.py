"""Read a past report as plain text, detecting its format by content."""

from dataclasses import replace
from pathlib import Path

from daibiao.lib.file_content import (
    ARCHIVES,
    GIF,
    JPEG,
    OLE_SIGNATURE,
    PDF,
    PNG,
    RTF,
    detect_media_type,
)
from daibiao.text.documents.blanks import mark_empty_cells
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.parsed_document import ParsedDocument, document_from_lines, word_origins
from daibiao.text.documents.reader_doc import (
    convert_to_docx,
    convert_to_xlsx,
    read_plain_doc,
    with_cells_apart,
)
from daibiao.text.documents.reader_docx import docx_lines
from daibiao.text.documents.reader_html import html_lines, is_html
from daibiao.text.documents.reader_pdf import read_pdf
from daibiao.text.documents.reader_text import plain_text
from daibiao.text.documents.reader_xlsx import is_workbook, read_workbook

MAX_FILE_BYTES = 30_000_000
MAX_TEXT_CHARS = 100_000  # characters: two hundred pages
_OLE_KINDS = (
    (
        "EncryptedPackage",
        "文件加了打开密码，读不了。请在 Word 或 WPS 中输入密码打开，取消密码后另存，再重试。",
    ),
    ("Workbook", "这是 Excel 表格，不是报告。台账请从“导入台账”进入；要填的表请另存为 .xlsx。"),
    ("PowerPoint Document", "这是演示文稿，不是报告。请把文字另存为 .docx 或 .txt 后再试。"),
)
_FOREIGN = {
    RTF: "这是 RTF 文件。请用 Word 或 WPS 打开，另存为 .docx 后再试。",
    **dict.fromkeys(ARCHIVES, "这是压缩包。请先解压，再选择里面的 .docx 或 .txt 文件。"),
    **dict.fromkeys((JPEG, PNG, GIF), "这是图片，读不出文字。请用 .docx 或 .txt 文件再试。"),
}


def read(source: Path | bytes) -> str:
    """The words of the file, one paragraph a line."""
    return parse_document(source).text


def parse_document(source: Path | bytes, *, with_blanks: bool = False) -> ParsedDocument:
    """Return a file's text and structure. Raises UnreadableDocument.

    `with_blanks` is for a file to fill: underlined gaps and empty cells read as underscores, and
    it may be an Excel form.
    """
    data = source if isinstance(source, bytes) else read_bytes(source)
    if len(data) > MAX_FILE_BYTES:
        raise UnreadableDocument("文件超过30兆，太大了。请删去图片另存后再试。")
    if not data.strip(b"\0 \t\r\n"):
        raise UnreadableDocument("文件是空的，没有内容。请检查是否选对了文件。")
    document = _parse_by_signature(data, with_blanks=with_blanks)
    if with_blanks and not document.package:
        document = replace(document, text=mark_empty_cells(document.text))
    body = document.text.split("\n")[: min(document.margins, default=None)]
    if not "".join(body).strip():
        raise UnreadableDocument(
            "文件里没有文字（可能只有图片）。请换成有文字的 .docx 或 .txt 文件。"
        )
    # The limit of a workbook is in cells, and each empty one reads as three characters.
    limit = MAX_TEXT_CHARS * (3 if is_workbook(document.package) else 1)
    if len(document.text) > limit:
        raise UnreadableDocument(
            f"文字有{len(document.text)}个，最多{limit}个。请检查是否选对了文件，或者拆开再试。"
        )
    return document


def read_bytes(path: Path) -> bytes:
    """Return a file's bytes, up to one more than may be read. Raises UnreadableDocument."""
    try:
        with path.open("rb") as file:
            return file.read(MAX_FILE_BYTES + 1)
    except FileNotFoundError as error:
        raise UnreadableDocument(f"找不到文件：{path.name}。请检查路径和文件名。") from error
    except OSError as error:
        raise UnreadableDocument(
            f"打不开文件：{path.name}。请检查它是不是文件夹，有没有读取权限。"
        ) from error


def _parse_by_signature(data: bytes, *, with_blanks: bool) -> ParsedDocument:
    if data.startswith(b"PK"):  # a ZIP archive, however little is left of it
        if with_blanks and is_workbook(data):
            return read_workbook(data)
        return _docx(data, with_blanks=with_blanks)
    if data.startswith(OLE_SIGNATURE):
        return _ole(data, with_blanks=with_blanks)
    media_type = detect_media_type(data)
    if media_type == PDF:
        return read_pdf(data)
    if media_type in _FOREIGN:
        raise UnreadableDocument(_FOREIGN[media_type])
    if is_html(data):
        lines, lost = html_lines(data)
        return ParsedDocument("".join(f"{line}\n" for line in lines), lost=tuple(lost))
    if data[:200].lstrip(b"\xef\xbb\xbf \t\r\n").startswith(b"<?xml"):
        raise UnreadableDocument("这是 XML 文件。请用 Word 或 WPS 打开，另存为 .docx 后再试。")
    return ParsedDocument(plain_text(data))


def _docx(data: bytes, *, with_blanks: bool) -> ParsedDocument:
    lines, collector = docx_lines(data, with_blanks=with_blanks)
    origins = word_origins(lines, collector.roots)
    return replace(document_from_lines(lines, collector), package=data, origins=origins)


def _ole(data: bytes, *, with_blanks: bool) -> ParsedDocument:
    if "WordDocument".encode("utf-16-le") not in data:
        is_form = with_blanks and "Workbook".encode("utf-16-le") in data
        if is_form and (converted := convert_to_xlsx(data)):
            return read_workbook(converted)
        raise UnreadableDocument(_ole_error_message(data))
    converted = convert_to_docx(data)
    if not converted:
        return read_plain_doc(data)
    return with_cells_apart(_docx(converted, with_blanks=with_blanks), data)


def _ole_error_message(data: bytes) -> str:
    for name, message in _OLE_KINDS:
        if name.encode("utf-16-le") in data:
            return message
    return "这是旧版 Office 格式的文件，或者已经损坏。请用 Word 或 WPS 打开，另存为 .docx 后再试。"
