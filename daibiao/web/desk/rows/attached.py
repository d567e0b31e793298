"""A row's attachments, visible to whoever may see that row."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from django.http import Http404, HttpRequest

from daibiao.entries.book_row import BookRow
from daibiao.files.models import Attachment
from daibiao.files.queries import files_of
from daibiao.files.rules import LARGEST, MOST_IN_A_ROW
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rows.asking import is_opened, row_of


@dataclass(frozen=True)
class Files:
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
        return LARGEST // 1_000_000, MOST_IN_A_ROW


def owner_of(entry: BookRow) -> Any:
    """Return the object that owns the attachments: the shared event or person, else the row."""
    return entry.row if entry.shared is None else entry.shared


def files_at(request: HttpRequest, desk: Desk, entry: BookRow) -> Files:
    return Files(files_of(owner_of(entry)), covered=is_covered(request, desk, entry))


def is_covered(request: HttpRequest, desk: Desk, entry: BookRow) -> bool:
    """Return whether the attachments are hidden until the row is unmasked.

    Rows titled by a masked name show that person's home, and a recording would identify a speaker
    who asked for secrecy.
    """
    title = entry.register.title
    private = any(c.restricted for c in entry.register.columns if c.field == title)
    private = private or getattr(entry.row, "secret", False)
    return private and not is_opened(request, desk, entry)


def file_of(desk: Desk, slug: str, pk: int, file: int) -> tuple[BookRow, Attachment]:
    """Return the row and its attachment. Raises Http404 for another row's file."""
    entry = row_of(desk, slug, pk)
    for attachment in files_of(owner_of(entry)):
        if attachment.pk == file:
            return entry, attachment
    raise Http404
