"""Which files may be attached, judged by content and never by name."""

import re
from io import BytesIO
from zipfile import BadZipFile, ZipFile

from django.db.models import TextChoices

from daibiao.core.files.audio_formats import MEDIA as OF_SOUNDS
from daibiao.core.files.audio_formats import detect_audio_format
from daibiao.lib.file_content import (
    GIF,
    JPEG,
    OLE_SIGNATURE,
    PDF,
    PNG,
    ZIP_SIGNATURES,
    detect_media_type,
)
from daibiao.lib.refusal import Refused

MAX_ATTACHMENT_BYTES = 30_000_000  # bytes of one file
MAX_FILES_PER_ROW = 40
MACROS = "vbaProject.bin"
MAX_NAME_LENGTH = 120


class FileKind(TextChoices):
    """What a file is by its first bytes."""

    PICTURE = "picture", "图片"
    PDF = "pdf", "PDF"
    WORD = "word", "Word 文件"
    SHEET = "sheet", "Excel 表格"
    VOICE = "voice", "录音"


EXTENSIONS = {
    FileKind.PICTURE: ".jpg",
    FileKind.PDF: ".pdf",
    FileKind.WORD: ".docx",
    FileKind.SHEET: ".xlsx",
}
MEDIA = {
    FileKind.PICTURE: "image/jpeg",
    FileKind.PDF: "application/pdf",
    FileKind.WORD: "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    FileKind.SHEET: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
}
PARTS = {"word/document.xml": FileKind.WORD, "xl/workbook.xml": FileKind.SHEET}


class FileRejected(Refused):
    """This file cannot be attached."""


KINDS_OF_MEDIA = {
    **dict.fromkeys((JPEG, PNG, "image/webp"), FileKind.PICTURE),
    PDF: FileKind.PDF,
}
# Common wrong uploads by the start of their media type, each with advice.
UNSUPPORTED_FORMATS = {
    ("image/hei",): (
        "是手机的 HEIC 照片，要先转成 JPG：在手机微信里发给“文件传输助手”（不选“原图”），"
        "再从电脑微信另存；电脑上能打开的，也可以用“画图”另存为 JPG"
    ),
    ("video/",): "是录像，请选照片或录音",
    ("image/tiff",): "是 TIFF 扫描件，请在扫描仪上改存 PDF 或 JPG",
    ("image/x-ms-bmp", GIF): "是 BMP 或 GIF 图片，请另存为 JPG 或 PNG",
}
PROGRAM_SIGNATURES = (b"MZ", b"\x7fELF")  # puremagic gives these no media type of their own
PROGRAM_MESSAGE = "是程序，不是照片或文件，不能加进台账"
OLD_OFFICE_MESSAGE = "是旧版文件，请另存为 docx、xlsx 或 PDF"
UNKNOWN_FORMAT_MESSAGE = "不是照片、扫描件或文件，请选 JPG、PNG、WebP、PDF、docx 或 xlsx"


def kind_of(content: bytes) -> FileKind:
    """Detect the file type. Raises FileRejected with a message meant to follow the file name."""
    if content.startswith(ZIP_SIGNATURES):
        return _detect_office_kind(content)
    if content.startswith(OLE_SIGNATURE):
        raise FileRejected(OLD_OFFICE_MESSAGE)
    if content.startswith(PROGRAM_SIGNATURES):
        raise FileRejected(PROGRAM_MESSAGE)
    media_type = detect_media_type(content)
    if media_type in KINDS_OF_MEDIA:
        return KINDS_OF_MEDIA[media_type]
    if detect_audio_format(content):
        return FileKind.VOICE
    advice = (text for types, text in UNSUPPORTED_FORMATS.items() if media_type.startswith(types))
    raise FileRejected(next(advice, UNKNOWN_FORMAT_MESSAGE))


def _detect_office_kind(content: bytes) -> FileKind:
    try:
        with ZipFile(BytesIO(content)) as parts:
            names = parts.namelist()
    except BadZipFile as error:
        raise FileRejected("已损坏，打不开，请重新存一份") from error
    if any(name.endswith(MACROS) for name in names):
        raise FileRejected("带有宏（小程序），请另存为不带宏的 docx 或 xlsx")
    file_kind = next((kind for part, kind in PARTS.items() if part in names), None)
    if file_kind is None:
        raise FileRejected("是压缩包，请解开后把里面的照片一起选上")
    return file_kind


def clean_file_name(name: str, kind: FileKind, content: bytes) -> str:
    """Return the name without folders or control characters, and with its true extension."""
    bare = re.split(r"[/\\]", name)[-1]
    bare = re.sub(r"[\x00-\x1f\x7f\u202a-\u202e\u2066-\u2069]", "", bare).strip(" .")
    sound = detect_audio_format(content) if kind is FileKind.VOICE else None
    ending = sound.ending if sound else EXTENSIONS[kind]
    stem = bare.rpartition(".")[0] or bare or kind.label
    return stem[: MAX_NAME_LENGTH - len(ending)] + ending


def mime_type_of(kind: str, name: str) -> str:
    """Return the MIME type."""
    if kind == FileKind.VOICE:
        return OF_SOUNDS[name[name.rindex(".") :]]
    return MEDIA[FileKind(kind)]
