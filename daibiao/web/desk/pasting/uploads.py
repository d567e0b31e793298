"""Sort uploaded files into texts and photographs, and carry photographs to the confirmation."""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from django.core import signing
from django.core.files.uploadedfile import UploadedFile

from daibiao.documents.parsed_document import ParsedDocument, describe_omissions
from daibiao.documents.reader import parse_document
from daibiao.documents.reader_docx import read_picture_part
from daibiao.files import store
from daibiao.files.actions import IncomingFile, store_file
from daibiao.files.models import Attachment
from daibiao.files.queries import thumbnail_of
from daibiao.files.rules import (
    MAX_ATTACHMENT_BYTES,
    MAX_FILES_PER_ROW,
    FileKind,
    FileRejected,
    kind_of,
)
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.detection import read_bytes
from daibiao.lib.sheets.model import UnreadableFile
from daibiao.pasting.proposal import MAX_CHARACTERS

SALT = "daibiao.web.pasting"
MAX_TEXTS = 30
PHOTO_FIELDS = ("name", "brought", "digest", "size", "width", "height")
PICTURE_ENDINGS = (".jpg", ".jpeg", ".png", ".webp", ".heic", ".gif", ".bmp")
WORD_ENDINGS = (".docx", ".doc", ".wps")
_LEFT_BY_PROGRAMS = re.compile(r"\.|~\$|Thumbs\.db$|desktop\.ini$")


@dataclass
class PastedText:
    """A text about one event, from the box or from the file `name`."""

    text: str
    name: str = ""
    photos: list[Attachment] = field(default_factory=list)


@dataclass
class Uploads:
    texts: list[PastedText] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def sort_uploads(text: str, files: Sequence[UploadedFile[bytes]]) -> Uploads:
    """Return one text for each event. Loose photographs join it if there is only one."""
    uploads, photos = Uploads([PastedText(text)] if text else []), []
    for file in files:
        name, content = file.name or "", file.read(MAX_ATTACHMENT_BYTES + 1)
        try:
            if name.lower().endswith(PICTURE_ENDINGS) or _is_picture(content):
                photos.append(store_file(IncomingFile(name, content)))
            else:
                _add_document(uploads, name, content)
        except Refused as error:
            uploads.warnings.append(f"“{name}”没有读入：{error}")
    if photos and not uploads.texts:
        uploads.texts.append(PastedText(""))
    if len(uploads.texts) == 1:
        uploads.texts[0].photos += photos
    elif photos:
        uploads.warnings.append(f"{len(photos)}张照片看不出属于哪一件，请登记后到各条记录里添加。")
    return uploads


def news_items_among(files: Sequence[UploadedFile[bytes]]) -> list[UploadedFile[bytes]]:
    """Return the files if they are Word documents without tables and their photographs, else []."""
    wanted = [file for file in files if not _LEFT_BY_PROGRAMS.match(file.name or "")]
    documents = [f for f in wanted if not (f.name or "").lower().endswith(PICTURE_ENDINGS)]
    return wanted if documents and all(map(_is_prose, documents)) else []


def _is_prose(file: UploadedFile[bytes]) -> bool:
    if not (file.name or "").lower().endswith(WORD_ENDINGS):
        return False
    content = file.read(MAX_ATTACHMENT_BYTES + 1)
    file.seek(0)
    with suppress(UnreadableFile):
        read_bytes(content)
        return False  # it has a table
    try:
        return bool(parse_document(content).text.strip())
    except Refused:
        return False


def _is_picture(content: bytes) -> bool:
    try:
        return kind_of(content) is FileKind.PICTURE
    except FileRejected:
        return False


def _add_document(uploads: Uploads, name: str, content: bytes) -> None:
    """Raises Refused."""
    if len(uploads.texts) >= MAX_TEXTS:
        raise Refused(f"一次最多读{MAX_TEXTS}份，请下一次再选。")
    document = parse_document(content)
    if len(document.text) > MAX_CHARACTERS:
        raise Refused("超过了1万字。")
    if document.lacks_text:
        uploads.warnings.append(
            f"“{name}”中有{'、'.join(describe_omissions(document.lost))}没有读入。"
        )
    elif document.notice:
        uploads.warnings.append(f"“{name}”：{document.notice}")
    uploads.texts.append(
        PastedText(document.text.strip(), name, _pictures_of(document, uploads, name))
    )


def _pictures_of(document: ParsedDocument, uploads: Uploads, name: str) -> list[Attachment]:
    parts = dict.fromkeys(inset.picture.part for inset in document.insets if inset.picture)
    stored = []
    for number, part in enumerate([*parts][:MAX_FILES_PER_ROW], 1):
        content = read_picture_part(document.package, part)
        if _is_picture(content):
            try:
                stored.append(store_file(IncomingFile(f"图{number}", content)))
            except FileRejected as error:
                uploads.warnings.append(f"“{name}”的第{number}张图{error}。")
    return stored


def sign_photo(photo: Attachment) -> str:
    """Return a form value for a stored photograph; signed, so that no other file can be claimed."""
    return signing.dumps([getattr(photo, name) for name in PHOTO_FIELDS], salt=SALT)


def load_photo(signed: str) -> Attachment | None:
    """Return the unsaved attachment, or None if it is forged or cleanup has removed its file."""
    try:
        values = dict(zip(PHOTO_FIELDS, signing.loads(signed, salt=SALT), strict=True))
    except signing.BadSignature:
        return None
    return Attachment(kind=FileKind.PICTURE, **values) if store.touch(values["digest"]) else None


def thumbnail_address(photo: Attachment) -> str:
    """Return the thumbnail as a data URL: a photograph has no address until it is linked."""
    return f"data:image/jpeg;base64,{b64encode(thumbnail_of(photo)).decode()}"
