"""The rows and sheets that imports left unwritten, tracked until they are settled."""

import zlib
from collections.abc import Collection, Iterable, Iterator, Sequence

from django.db import transaction
from django.utils import timezone

from daibiao.core.audit.actions import Note, note
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.office.importing.models import BookBytes, ImportBatch, ImportSource
from daibiao.office.importing.models.unwritten import FOREIGN, INCOMPLETE, LeftBook
from daibiao.office.importing.queries import UnwrittenWork, left_in
from daibiao.office.importing.resolve.verdicts import FileVerdict, ImportVerdict, RowState
from daibiao.office.importing.write.retained_workbooks import (
    PackedFile,
    RetainedWorkbook,
    store_bytes,
    sweep,
)


class NotKept(Refused):
    """A workbook was too large to store, or its import was undone."""


WRITTEN_STATES = (RowState.NEW, RowState.CHANGED, RowState.SAME)


def record_leftovers(
    batch: ImportBatch,
    verdict: ImportVerdict,
    workbooks: dict[str, PackedFile],
    along: Sequence[RetainedWorkbook],
) -> None:
    """Record what this batch leaves unwritten, replacing earlier entries for its workbooks."""
    before = left_in(batch.township, batch.year).workbooks
    sources = ImportSource.objects.filter(replaced_by=batch)
    outdated = set(sources.values_list("digest", flat=True)) if before else set()
    _replace(
        [workbook for workbook in before if workbook.digest in outdated and not workbook.sheets],
        batch,
    )
    for file in verdict.files:
        workbook = workbooks[file.path]
        _replace([earlier for earlier in before if _is_same(earlier, file, workbook)], batch)
        if file.is_left:
            store_bytes(workbook)
            lines = [*_unwritten_lines(file), *((*line, INCOMPLETE) for line in file.incomplete)]
            _create_entry(batch, file.path, workbook.digest, lines, file.unknown)
    for retained, file in zip(along, verdict.along, strict=True):
        lines_read = _lines_read(file)
        for earlier in before:
            rest = [line for line in earlier.lines if tuple(line[:3]) not in lines_read]
            if earlier.digest == retained.digest and len(rest) < len(earlier.lines):
                _replace([earlier], batch)
                if rest or earlier.sheets:
                    _create_entry(batch, earlier.file, earlier.digest, rest, earlier.sheets)
    sweep()


def _unwritten_lines(file: FileVerdict) -> Iterator[tuple[object, ...]]:
    """Yield (sheet, register, row) of each unwritten row, plus FOREIGN if no deputy proposed it."""
    foreign = {
        (sheet.sheet, sheet.register, asked.row)
        for sheet in file.sheets
        for asked in sheet.problems
        if asked.problem.code == "signer_not_deputy"
    }
    for line in file.left:
        yield (*line, FOREIGN) if line in foreign else line


def _is_same(before: LeftBook, file: FileVerdict, workbook: PackedFile) -> bool:
    """Whether an uploaded file is the earlier workbook, or a newer copy under the same name."""
    repeats = any(sheet.counts["same"] for sheet in file.sheets)
    return before.digest == workbook.digest or (before.file == file.path and repeats)


def _lines_read(file: FileVerdict) -> set[tuple[str, str, int]]:
    return {
        (sheet.sheet, sheet.register or "", row)
        for sheet in file.sheets
        for row, state in sheet.states.items()
        if state in WRITTEN_STATES and row not in sheet.incomplete
    }


def _replace(workbooks: Iterable[LeftBook], batch: ImportBatch) -> None:
    LeftBook.objects.filter(pk__in=[workbook.pk for workbook in workbooks]).update(
        replaced_by=batch
    )


def _create_entry(
    batch: ImportBatch,
    file: str,
    digest: str,
    lines: Collection[Sequence[object]],
    sheets: Collection[str],
) -> None:
    LeftBook.objects.create(
        batch=batch, file=file, digest=digest, lines=list(map(list, lines)), sheets=list(sheets)
    )


def files_of(left: UnwrittenWork) -> list[tuple[str, bytes]]:
    """Return the name and bytes of each workbook with unwritten rows. Raises NotKept."""
    digests = [workbook.digest for workbook in left.workbooks]
    contents = {
        stored.digest: stored.content for stored in BookBytes.objects.filter(digest__in=digests)
    }
    if gone := [workbook.file for workbook in left.workbooks if workbook.digest not in contents]:
        raise NotKept(f"{'、'.join(gone)} 没有留存，请在这里重新选这些文件。")
    return [
        (workbook.file, zlib.decompress(contents[workbook.digest])) for workbook in left.workbooks
    ]


@transaction.atomic
def close(*, township: Township, year: int, by: Author) -> int:
    """Stop tracking a year's unwritten import rows; return how many. Raises NotAllowed."""
    by.must_write(township.pk)
    left = left_in(township, year)
    notes = [
        Note(
            verb="leave",
            table=LeftBook._meta.label,
            row=workbook.pk,
            township=township.pk,
            change={"file": workbook.file, "lines": len(workbook.lines), "sheets": workbook.sheets},
        )
        for workbook in left.workbooks
    ]
    LeftBook.objects.filter(pk__in=[workbook.pk for workbook in left.workbooks]).update(
        closed_at=timezone.now(), closed_by=by.name
    )
    note(actor=by.user, actor_name=by.name, notes=notes)
    sweep()
    return left.rows
