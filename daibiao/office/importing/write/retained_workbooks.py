"""Store workbooks whose rows wait for other data, so that the next import reads them again.

The bytes are in the database, so they share the import's transaction, the backup and the database's
access control.
"""

import hashlib
import io
import zlib
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from typing import Any

from django.db.models import F, Q
from django.utils import timezone

from daibiao.core.audit.actions import Note, note
from daibiao.core.audit.models import Entry
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.sheets import Workbook, read_bytes
from daibiao.office.importing.models import (
    BookBytes,
    ImportBatch,
    ImportedRow,
    ImportSource,
    KeptBook,
)
from daibiao.office.importing.models.unwritten import OPEN, LeftBook
from daibiao.office.importing.resolve.waiting_lines import WaitingLine, group_by_workbook

PIECE_BYTES = 1 << 18
MAX_STORED_BYTES = 30 * 1024 * 1024
BY_NAME = "by_name"  # key in a batch's summary: its workbooks, stored until a roster arrives
REPLACED_RETENTION = timedelta(days=7)  # undoing the later version makes a source current again
TRACKED_BATCHES = 2  # undoing the newest batch needs the previous one's waiting lines


@dataclass(frozen=True, slots=True)
class RetainedWorkbook:
    """An earlier workbook with rows that wait for data: (sheet, register) → row → is written."""

    file: str
    digest: str
    origin: int
    rows: dict[tuple[str, str], dict[int, bool]]

    def workbook(self) -> Workbook:
        content = BookBytes.objects.get(digest=self.digest).content
        return read_bytes(zlib.decompress(content), name=Path(self.file).stem, allow_damage=True)


def load_retained(
    township: Township, year: int, given: Collection[str] = ()
) -> list[RetainedWorkbook]:
    """Return the newest import's retained workbooks, except those with a digest in `given`."""
    newest = _batches(township, year).first()
    if newest is None:
        return []
    workbooks = newest.kept.exclude(digest__in=given).exclude(lines=[])
    return [_from_model(workbook) for workbook in workbooks]


def _from_model(workbook: KeptBook) -> RetainedWorkbook:
    rows: dict[tuple[str, str], dict[int, bool]] = {}
    for sheet, register, row, written in workbook.lines:
        rows.setdefault((sheet, register), {})[row] = written
    return RetainedWorkbook(workbook.file, workbook.digest, workbook.origin_id, rows)


def _batches(township: Township, year: int) -> Any:
    batches = ImportBatch.objects.filter(township=township, year=year, undone_at=None)
    return batches.order_by("-pk")


@dataclass(frozen=True, slots=True)
class PackedFile:
    """A file's digest and bytes, compressed before the write lock is taken."""

    digest: str
    content: bytes | None = None


def pack(path: Path, *, always: bool) -> PackedFile:
    """Return a file's digest and compressed bytes; a huge one's only digest, unless `always`."""
    if not always and path.stat().st_size > MAX_STORED_BYTES:
        return PackedFile(digest_of(path))
    digest, packed = hashlib.sha256(), io.BytesIO()
    with path.open("rb") as file:
        is_packed_already = file.peek(2).startswith(b"PK")
        compressor = zlib.compressobj(1 if is_packed_already else 6)
        while piece := file.read(PIECE_BYTES):  # an import's memory is at its peak by now
            digest.update(piece)
            packed.write(compressor.compress(piece))
    packed.write(compressor.flush())
    return PackedFile(digest.hexdigest(), packed.getvalue())


def digest_of(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def record_waiting(
    batch: ImportBatch,
    waiting: Iterable[WaitingLine],
    workbooks: dict[str, PackedFile],
    retained: Sequence[RetainedWorkbook],
    wrote: Collection[int],
) -> None:
    """Store the rows that still wait for other data, with their workbooks, for a later import.

    `wrote` has the indexes of the `retained` workbooks from which this batch wrote rows.
    """
    lines = group_by_workbook(waiting)
    for index, workbook in enumerate(retained):
        remaining = lines.pop(index, [])
        if remaining or index in wrote:
            _create_entry(
                batch,
                workbook.origin,
                workbook.file,
                workbook.digest,
                remaining,
                wrote=index in wrote,
            )
    for name, remaining in lines.items():
        store_bytes(workbooks[str(name)])
        _create_entry(
            batch, batch.pk, str(name), workbooks[str(name)].digest, remaining, wrote=False
        )
    _forget_old(batch)


def store_bytes(workbook: PackedFile) -> None:
    if workbook.content is not None:
        BookBytes.objects.get_or_create(
            digest=workbook.digest, defaults={"content": workbook.content}
        )


def _create_entry(
    batch: ImportBatch, origin: int, file: str, digest: str, lines: list[list[Any]], *, wrote: bool
) -> None:
    KeptBook.objects.create(
        batch=batch, origin_id=origin, file=file, digest=digest, lines=lines, wrote=wrote
    )


def release_batch(batch: ImportBatch) -> None:
    """Delete an undone batch's stored workbooks, and make current those that it replaced."""
    KeptBook.objects.filter(batch=batch).delete()
    KeptBook.objects.filter(origin=batch).delete()
    LeftBook.objects.filter(replaced_by=batch).update(replaced_by=None)
    ImportSource.objects.filter(replaced_by=batch).update(replaced_by=None)
    sweep()


def written_later(batch: ImportBatch) -> int | None:
    """Return the id of a later batch that wrote rows this batch had left waiting, or None."""
    later = KeptBook.objects.filter(origin=batch, wrote=True, batch__undone_at=None)
    return later.order_by("-batch").values_list("batch", flat=True).first()


def _forget_old(batch: ImportBatch) -> None:
    recent = list(
        _batches(batch.township, batch.year).values_list("pk", flat=True)[:TRACKED_BATCHES]
    )
    old = KeptBook.objects.filter(batch__township=batch.township, batch__year=batch.year).exclude(
        batch__in=recent
    )
    old.filter(wrote=False).delete()
    old.update(lines=[])
    sweep()


def _erased_digests() -> set[str]:
    """Return the digests of workbooks that hold personal data since erased on request."""
    erased, digests = Entry.objects.filter(verb="forget").order_by(), set[str]()
    for table in erased.values_list("table", flat=True).distinct():
        digests |= digests_of_rows(table, erased.filter(table=table).values("row"))
    return digests


def digests_of_rows(table: str, rows: Iterable[Any]) -> set[str]:
    """Return the digests of the workbooks that added, changed or matched these rows."""
    notes = ImportedRow.objects.filter(table=table, row__in=rows, batch__sources__file=F("file"))
    return set(notes.values_list("batch__sources__digest", flat=True))


def log_opened(
    workbooks: Iterable[ImportSource | LeftBook], township: Township, by: Author
) -> None:
    """Log that kept workbooks were opened, as the unmasking of a row is logged."""
    notes = [
        Note(
            verb="show",
            table=workbook._meta.label,
            row=workbook.pk,
            township=township.pk,
            change={"opened": f"原表《{workbook.file}》"},
        )
        for workbook in workbooks
    ]
    note(actor=by.user, actor_name=by.name, notes=notes)


def sweep() -> None:
    """Delete the stored workbook contents that no import still needs."""
    needed = set(KeptBook.objects.exclude(lines=[]).values_list("digest", flat=True))
    needed.update(LeftBook.objects.filter(**OPEN).values_list("digest", flat=True))
    current = Q(replaced_by=None) | Q(replaced_by__made_at__gt=timezone.now() - REPLACED_RETENTION)
    sources = ImportSource.objects.filter(current, batch__undone_at=None).exclude(
        digest__in=_erased_digests()
    )
    batches = ImportBatch.objects.filter(undone_at=None, told__has_key=BY_NAME)
    for workbooks in batches.values_list(f"told__{BY_NAME}", flat=True):
        needed.update(digest for _, digest in workbooks)
    BookBytes.objects.exclude(digest__in=needed).exclude(
        digest__in=sources.values("digest")
    ).delete()
