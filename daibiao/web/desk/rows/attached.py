"""A row's attachments, visible to whoever may see that row."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from django.http import Http404, HttpRequest

from daibiao.entries.book_row import RegisterRow
from daibiao.files.models import Attachment
from daibiao.files.queries import files_of
from daibiao.files.rules import MAX_ATTACHMENT_BYTES, MAX_FILES_PER_ROW
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rows.asking import get_row, is_unmasked


@dataclass(frozen=True)
class RowAttachments:
    """A row's attachments; `covered` if hidden because they reveal a masked person."""

    all: list[Attachment]
    covered: bool

    @property
    def pictures(self) -> list[Attachment]:
        return [attachment for attachment in self.all if attachment.is_picture]

    @property
    def papers(self) -> list[Attachment]:
        return [attachment for attachment in self.all if not attachment.is_picture]

    @property
    def limits(self) -> tuple[int, int]:
        return MAX_ATTACHMENT_BYTES // 1_000_000, MAX_FILES_PER_ROW


def owner_of(entry: RegisterRow) -> Any:
    """Return the object that owns the attachments: the shared event or person, else the row."""
    return entry.row if entry.shared is None else entry.shared


def list_attachments(request: HttpRequest, desk: Desk, entry: RegisterRow) -> RowAttachments:
    return RowAttachments(
        files_of(owner_of(entry)), covered=are_attachments_masked(request, desk, entry)
    )


def are_attachments_masked(request: HttpRequest, desk: Desk, entry: RegisterRow) -> bool:
    """Return whether the attachments are hidden until the row is unmasked.

    Rows titled by a masked name show that person's home, and a recording would identify a speaker
    who asked for secrecy.
    """
    title = entry.register.title
    private = any(c.restricted for c in entry.register.columns if c.field == title)
    private = private or getattr(entry.row, "secret", False)
    return private and not is_unmasked(request, desk, entry)


def get_attachment(desk: Desk, slug: str, pk: int, file: int) -> tuple[RegisterRow, Attachment]:
    """Return the row and its attachment. Raises Http404 for another row's file."""
    entry = get_row(desk, slug, pk)
    for attachment in files_of(owner_of(entry)):
        if attachment.pk == file:
            return entry, attachment
    raise Http404
