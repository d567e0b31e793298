"""Read the box's text, file and photographs, and carry photographs to the confirmation."""

from base64 import b64encode
from collections.abc import Sequence
from dataclasses import dataclass, field

from django.core import signing
from django.core.files.uploadedfile import UploadedFile

from daibiao.core.files import store
from daibiao.core.files.actions import IncomingFile, store_file
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import thumbnail_of
from daibiao.core.files.rules import MAX_ATTACHMENT_BYTES, FileKind
from daibiao.lib.refusal import Refused
from daibiao.news.file_kinds import (
    PICTURE_ENDINGS,
    TEXT_ENDINGS,
    Dropped,
    identify,
    is_picture,
)
from daibiao.news.news_items import describe_losses, text_of
from daibiao.news.pictures import store_pictures
from daibiao.text.documents.reader import parse_document

SALT = "daibiao.web.pasting"
MAX_TEXTS = 30
PHOTO_FIELDS = ("name", "brought", "digest", "size", "width", "height")


@dataclass
class PastedText:
    """A text about one event, pasted or read from the file `name` in a folder of `year`.

    `is_further`: one event has already been recorded from it. `guessed` are photographs that may,
    but need not, belong to it.
    """

    text: str
    name: str = ""
    photos: list[Attachment] = field(default_factory=list)
    year: int | None = None
    is_further: bool = False
    guessed: list[Attachment] = field(default_factory=list)


@dataclass
class Uploads:
    texts: list[PastedText] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)


def is_folder(text: str, files: Sequence[UploadedFile[bytes]]) -> bool:
    """Whether an upload is handled as a folder: several documents, a report or a lone table."""
    others = [file for file in files if not (file.name or "").lower().endswith(PICTURE_ENDINGS)]
    if len(others) != 1:
        return len(others) > 1
    name, content = others[0].name or "", others[0].read(MAX_ATTACHMENT_BYTES + 1)
    others[0].seek(0)
    try:
        kind = identify(name, content).kind
    except Refused:
        return False
    # A sign-up list that was saved as text has no sentences either.
    is_table = kind is Dropped.TABLE and not name.lower().endswith(TEXT_ENDINGS)
    return kind is Dropped.REPORT or (is_table and not text)


def sort_uploads(text: str, files: Sequence[UploadedFile[bytes]]) -> Uploads:
    """Return a text for the pasted words and for each document; photographs go to the first."""
    uploads, photos = Uploads([PastedText(text)] if text else []), []
    for file in files:
        name, content = file.name or "", file.read(MAX_ATTACHMENT_BYTES + 1)
        try:
            if name.lower().endswith(PICTURE_ENDINGS) or is_picture(content):
                photos.append(store_file(IncomingFile(name, content)))
            else:
                _add_document(uploads, name, content)
        except Refused as error:
            uploads.warnings.append(f"“{name}”没有读入：{error}")
    if photos and not uploads.texts:
        uploads.texts.append(PastedText(""))
    if photos:
        uploads.texts[0].photos += photos
    return uploads


def _add_document(uploads: Uploads, name: str, content: bytes) -> None:
    """Raises Refused."""
    document = parse_document(content)
    text, pictures = text_of(document), store_pictures(document, name)
    uploads.warnings += [*describe_losses(document, name), *pictures.warnings]
    uploads.texts.append(PastedText(text, name, pictures.stored))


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
