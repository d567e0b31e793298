"""Attach, caption and detach files, and delete unused ones."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model
from django.db.models.functions import Least

from daibiao.core.audit.actions import Note
from daibiao.core.audit.actions import note as note_in_audit
from daibiao.core.files import store
from daibiao.core.files.models import SIGN_IN_SHEET, Attachment
from daibiao.core.files.pictures import SHORT_SIDE, Picture, make_thumbnail, stored_side
from daibiao.core.files.pictures import normalize_picture as made_fit
from daibiao.core.files.rules import (
    EXTENSIONS,
    MAX_ATTACHMENT_BYTES,
    MAX_FILES_PER_ROW,
    FileKind,
    FileRejected,
    clean_file_name,
    kind_of,
)
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.core.registers.voiding import NeedsReason

_CONTENT_FIELDS = ("brought", "digest", "size", "width", "height")
EMPTY = "是空的（0 字节），请重新选一份"
FULL = f"没有加：一条最多 {MAX_FILES_PER_ROW} 个文件，请先移除不要的"


@dataclass(frozen=True)
class IncomingFile:
    """An uploaded file."""

    name: str
    content: bytes


def attach(*, row: Model, township: int, file: IncomingFile, by: Author) -> Attachment:
    """Store the file and attach it to `row`.

    Raises NotAllowed, or FileRejected with a message meant to follow the file name.
    """
    by.must_write(township)
    attachment = store_file(file)
    link_attachment(attachment=attachment, row=row, township=township, by=by)
    return attachment


def attach_sign_in_sheet(*, row: Model, township: int, file: IncomingFile, by: Author) -> None:
    """Attach a picture captioned as the sign-in sheet; one that is there only gets the caption.

    Raises NotAllowed, or FileRejected with a message meant to follow the file name.
    """
    by.must_write(township)
    attachment = store_file(file)
    if not attachment.is_picture:
        raise FileRejected("不是照片，请选 JPG 或 PNG 图片")
    same = Attachment.objects.filter(table=row._meta.label, row=row.pk, digest=attachment.digest)
    if stored := same.first():
        if not stored.is_sign_in_sheet:
            describe(attachment=stored, words=SIGN_IN_SHEET, by=by)
        return
    attachment.words = SIGN_IN_SHEET
    link_attachment(attachment=attachment, row=row, township=township, by=by)


def store_file(file: IncomingFile, side: int = SHORT_SIDE) -> Attachment:
    """Store the bytes and return an unsaved Attachment. Raises FileRejected.

    Cleanup spares unattached bytes for one day.
    """
    if not file.content:
        raise FileRejected(EMPTY)
    if len(file.content) > MAX_ATTACHMENT_BYTES:
        raise FileRejected(f"超过 {MAX_ATTACHMENT_BYTES // 1_000_000} MB，请缩小或拆开再加")
    return _store_upload(file, side)


@transaction.atomic
def link_attachment(
    *, attachment: Attachment, row: Model, township: int | None, by: Author
) -> None:
    """Link a stored attachment to `row`. Raises FileRejected, NotAllowed.

    For a county row `township` is None and the caller must check permission.
    """
    attachment.table, attachment.row, attachment.township_id = row._meta.label, row.pk, township
    attachment.added_by = by.name
    # Lock the row, so that concurrent uploads cannot exceed the limit.
    type(row)._default_manager.select_for_update().get(pk=row.pk)
    if (
        Attachment.objects.filter(table=attachment.table, row=attachment.row).count()
        >= MAX_FILES_PER_ROW
    ):
        raise FileRejected(FULL)
    try:
        if township is None:
            attachment.full_clean()
            attachment.save()
        else:
            save(row=attachment, township=township, by=by)
    except ValidationError as error:
        raise FileRejected("；".join(error.messages)) from error
    _audit(attachment, "attach", {"file": attachment.name}, by)


def attach_picture(
    *, row: Model, township: int | None, brought: str, picture: Picture, by: Author
) -> Attachment:
    """Attach an already processed picture; `brought` is the digest of its original.

    Raises FileRejected, NotAllowed.
    """
    if township is not None:
        by.must_write(township)
    attachment = Attachment(
        kind=FileKind.PICTURE, name=f"图{EXTENSIONS[FileKind.PICTURE]}", brought=brought
    )
    attachment.width, attachment.height, attachment.size = (
        picture.width,
        picture.height,
        len(picture.content),
    )
    attachment.digest = store.put(picture.content)
    store.put_thumbnail(attachment.digest, make_thumbnail(picture.content))
    link_attachment(attachment=attachment, row=row, township=township, by=by)
    return attachment


@transaction.atomic
def copy_attachments(
    *, files: Iterable[Attachment], row: Model, township: int | None, by: Author
) -> None:
    """Attach the same files to `row`, independently of the row they came from."""
    for file in files:
        store.touch(file.digest)
        values = {
            field: getattr(file, field) for field in (*_CONTENT_FIELDS, "kind", "name", "words")
        }
        link_attachment(attachment=Attachment(**values), row=row, township=township, by=by)


def _store_upload(file: IncomingFile, side: int) -> Attachment:
    """Store the bytes before any database row refers to them."""
    upload_digest = store.digest_of(file.content)
    kind = kind_of(file.content)
    copies = Attachment.objects.filter(brought=upload_digest)
    if kind is FileKind.PICTURE:  # a phone's copy is smaller than the office's
        copies = copies.alias(side=Least("width", "height"))
        copies = copies.filter(side=stored_side(file.content, side))
    existing = copies.first()
    if existing is not None and store.touch(existing.digest):
        return _reuse_stored(existing, file)
    attachment = Attachment(
        kind=kind, name=clean_file_name(file.name, kind, file.content), brought=upload_digest
    )
    content = file.content
    if kind is FileKind.PICTURE:
        picture = made_fit(content, side)
        content = picture.content
        attachment.width, attachment.height = picture.width, picture.height
    attachment.digest, attachment.size = store.put(content), len(content)
    if kind is FileKind.PICTURE:
        store.put_thumbnail(attachment.digest, make_thumbnail(content))
    return attachment


def _reuse_stored(existing: Attachment, file: IncomingFile) -> Attachment:
    """Build an attachment from an identical earlier upload, without processing it again."""
    kind = FileKind(existing.kind)
    values = {field: getattr(existing, field) for field in _CONTENT_FIELDS}
    return Attachment(kind=kind, name=clean_file_name(file.name, kind, file.content), **values)


@transaction.atomic
def replace_content(*, attachments: Iterable[Attachment], content: bytes, by: Author) -> None:
    """Give the attachments cleared bytes; the former ones go with the next cleanup."""
    digest = store.put(content)
    for attachment in attachments:
        attachment.digest = attachment.brought = digest
        attachment.size = len(content)
        attachment.save(update_fields=["digest", "brought", "size"])
        _audit(attachment, "attach", {"file": f"{attachment.name}（已去掉不显示的内容）"}, by)


@transaction.atomic
def describe(*, attachment: Attachment, words: str, by: Author) -> None:
    """Set the caption. Raises ValidationError, NotAllowed."""
    attachment.words = " ".join(words.split())
    save(row=attachment, township=attachment.township_id or 0, by=by)


@transaction.atomic
def detach(*, attachment: Attachment, reason: str, by: Author) -> None:
    """Detach the file and log the reason. Raises NeedsReason, NotAllowed."""
    by.must_write(attachment.township_id or 0)
    if not reason.strip():
        raise NeedsReason(NeedsReason.__doc__)
    _audit(attachment, "detach", {"why": f"{attachment.name}，{reason.strip()}"}, by)
    delete(rows=[attachment], township=attachment.township_id or 0, by=by, verb="detach")


@transaction.atomic
def detach_from_county_row(*, attachments: Iterable[Attachment], by: Author) -> None:
    """Detach a county's files, which are in no search index; the caller checks permission."""
    for attachment in attachments:
        _audit(attachment, "detach", {"file": attachment.name}, by)
        attachment.delete()


def _audit(attachment: Attachment, verb: str, change: dict[str, str], by: Author) -> None:
    """Log the change in the history of the row that owns the file."""
    entry = Note(
        verb=verb,
        table=attachment.table,
        row=attachment.row,
        township=attachment.township_id or 0,  # 0: no township
        change=dict(change),
    )
    note_in_audit(actor=by.user, actor_name=by.name, notes=[entry])


def clean(*, by: Author) -> int:
    """Delete attachments of deleted rows, then unreferenced files; return how many files."""
    tables = Attachment.objects.order_by().values_list("table", flat=True).distinct()
    for label in list(tables):
        _clean_table(label, by)
    used = set(Attachment.objects.values_list("digest", flat=True))
    unused = [
        path for path in store.find_stale_files() if path.name.removesuffix(store.SMALL) not in used
    ]
    for path in unused:
        path.unlink(missing_ok=True)
    return len({path.name.removesuffix(store.SMALL) for path in unused})


def _clean_table(label: str, by: Author) -> None:
    attachments = Attachment.objects.filter(table=label)
    existing = apps.get_model(label)._default_manager.values("pk")
    orphans: dict[int, list[Attachment]] = {}
    attachments.filter(township=None).exclude(row__in=existing).delete()
    for attachment in attachments.exclude(row__in=existing).exclude(township=None):
        orphans.setdefault(attachment.township_id or 0, []).append(attachment)
    for township, rows in orphans.items():
        delete(rows=rows, township=township, by=by, verb="detach")
