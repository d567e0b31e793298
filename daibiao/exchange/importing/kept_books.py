"""Books that hold waiting lines: kept with a batch, read along with the next, then removed.

The bytes lie in the database, not beside it: they appear and vanish in the transaction of the
import, are covered by its backup, and whoever may not read the database cannot read them.
"""

from __future__ import annotations

import hashlib
import zlib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from typing import Any

from django.db.models import F, Q
from django.utils import timezone

from daibiao.audit.models import Entry
from daibiao.exchange.examining.waiting import WaitingLine, group_by_workbook
from daibiao.exchange.kinds.left import OPEN, LeftBook
from daibiao.exchange.models import BookBytes, ImportBatch, ImportedRow, ImportSource, KeptBook
from daibiao.lib.sheets import Workbook, read_bytes
from daibiao.places.models import Township

LARGEST = 30 * 1024 * 1024  # bytes of a file that is kept in the database
BY_NAME = "by_name"  # in what is told of a batch: its books, kept until there is a roster
REPLACED_KEPT = timedelta(days=7)  # undoing the later version makes a source current again
BACK = 2  # of how many imports it stays known what waited: undoing the newest must find it


@dataclass(frozen=True, slots=True)
class Kept:
    """A book of an earlier import; which of its rows wait: (sheet, register) → row → written."""

    file: str
    digest: str
    origin: int
    rows: dict[tuple[str, str], dict[int, bool]]

    def workbook(self) -> Workbook:
        content = BookBytes.objects.get(digest=self.digest).content
        return read_bytes(zlib.decompress(content), name=Path(self.file).stem)


def awaited(township: Township, year: int, given: Collection[str] = ()) -> list[Kept]:
    """The kept books of the newest import, but for those that are given again byte by byte."""
    newest = _batches(township, year).first()
    if newest is None:
        return []
    books = newest.kept.exclude(digest__in=given).exclude(lines=[])
    return [_kept(book) for book in books]


def _kept(book: KeptBook) -> Kept:
    rows: dict[tuple[str, str], dict[int, bool]] = {}
    for sheet, register, row, written in book.lines:
        rows.setdefault((sheet, register), {})[row] = written
    return Kept(book.file, book.digest, book.origin_id, rows)


def _batches(township: Township, year: int) -> Any:
    whole = {"undone_at": None, "going_since": None}
    mine = ImportBatch.objects.filter(township=township, year=year, **whole)
    return mine.order_by("-pk")


@dataclass(frozen=True, slots=True)
class PackedFile:
    """A file as it is kept: packed before the database is asked for its lock."""

    digest: str
    content: bytes | None = None


def pack(path: Path, *, always: bool) -> PackedFile:
    """Compress the file; the bytes of a huge one are left out unless ``always``."""
    if not always and path.stat().st_size > LARGEST:
        return PackedFile(digest_of(path))
    content = path.read_bytes()
    # workbooks are packed already
    level = 1 if content.startswith(b"PK") else 6
    return PackedFile(hashlib.sha256(content).hexdigest(), zlib.compress(content, level))


def digest_of(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def keep(
    batch: ImportBatch,
    waiting: Iterable[WaitingLine],
    books: dict[str, PackedFile],
    along: Sequence[Kept],
    wrote: Collection[int],
) -> None:
    """Note what still waits after this batch; ``wrote``: which of ``along`` gave new rows."""
    lines = group_by_workbook(waiting)
    for place, book in enumerate(along):
        left = lines.pop(place, [])
        if left or place in wrote:
            _note(batch, book.origin, book.file, book.digest, left, wrote=place in wrote)
    for name, left in lines.items():
        store(books[str(name)])
        _note(batch, batch.pk, str(name), books[str(name)].digest, left, wrote=False)
    _forget_old(batch)


def store(book: PackedFile) -> None:
    if book.content is not None:
        BookBytes.objects.get_or_create(digest=book.digest, defaults={"content": book.content})


def _note(
    batch: ImportBatch, origin: int, file: str, digest: str, lines: list[list[Any]], *, wrote: bool
) -> None:
    KeptBook.objects.create(
        batch=batch, origin_id=origin, file=file, digest=digest, lines=lines, wrote=wrote
    )


def drop(batch: ImportBatch) -> None:
    """The batch is taken back: what it kept, and what others kept of its books, goes."""
    KeptBook.objects.filter(batch=batch).delete()
    KeptBook.objects.filter(origin=batch).delete()
    LeftBook.objects.filter(replaced_by=batch).update(replaced_by=None)
    ImportSource.objects.filter(replaced_by=batch).update(replaced_by=None)
    sweep()


def written_later(batch: ImportBatch) -> int | None:
    """The import that wrote lines which had waited in the books of this batch."""
    later = KeptBook.objects.filter(origin=batch, wrote=True, batch__undone_at=None)
    return later.order_by("-batch").values_list("batch", flat=True).first()


def _forget_old(batch: ImportBatch) -> None:
    recent = list(_batches(batch.township, batch.year).values_list("pk", flat=True)[:BACK])
    old = KeptBook.objects.filter(batch__township=batch.township, batch__year=batch.year).exclude(
        batch__in=recent
    )
    old.filter(wrote=False).delete()
    old.update(lines=[])
    sweep()


def _erased() -> set[str]:
    """Return the digests of workbooks that hold personal data since erased on request."""
    erased, digests = Entry.objects.filter(verb="forget").order_by(), set[str]()
    for table in erased.values_list("table", flat=True).distinct():
        rows = erased.filter(table=table).values("row")
        notes = ImportedRow.objects.filter(
            table=table, row__in=rows, batch__sources__file=F("file")
        )
        digests.update(notes.values_list("batch__sources__digest", flat=True))
    return digests


def sweep() -> None:
    """Bytes that no source and no waiting line needs are removed."""
    needed = set(KeptBook.objects.exclude(lines=[]).values_list("digest", flat=True))
    needed.update(LeftBook.objects.filter(**OPEN).values_list("digest", flat=True))
    current = Q(replaced_by=None) | Q(replaced_by__made_at__gt=timezone.now() - REPLACED_KEPT)
    sources = ImportSource.objects.filter(current, batch__undone_at=None).exclude(
        digest__in=_erased()
    )
    batches = ImportBatch.objects.filter(undone_at=None, told__has_key=BY_NAME)
    for books in batches.values_list(f"told__{BY_NAME}", flat=True):
        needed.update(digest for _, digest in books)
    BookBytes.objects.exclude(digest__in=needed).exclude(
        digest__in=sources.values("digest")
    ).delete()
