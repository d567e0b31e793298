"""Keep each imported workbook with its reading plan, so that the reading can be corrected."""

import zlib
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any

from django.db.models import QuerySet

from daibiao.core.places.models import Township
from daibiao.office.importing.merge.pairing import ImportedSheet, SheetId
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.models import BookBytes, ImportBatch, ImportedRow, ImportSource
from daibiao.office.importing.plan.files import dump_plans, load_plans
from daibiao.office.importing.plan.model import SheetPlan
from daibiao.office.importing.plan.reuse import shares_header
from daibiao.office.importing.resolve.verdicts import FileVerdict, ImportVerdict
from daibiao.office.importing.write.retained_workbooks import PackedFile, store_bytes, sweep
from daibiao.office.importing.write.unwritten_rows import NotKept

_METADATA_FIELDS = {"fingerprint", "reason", "alternatives", "set_aside", "confirmed"}


@dataclass(frozen=True)
class RereadSheet:
    """A sheet of a file that was imported before, byte for byte.

    `origins` are those imports, newest first; `registers` and `registers_now` the codes of the
    registers that it gave rows to. `same_lines`: the layout is unchanged, so row numbers still
    match.
    """

    origins: list[ImportedSheet]
    registers: list[str]
    registers_now: list[str]
    same_lines: bool


def current_sources(township: Township) -> QuerySet[ImportSource]:
    """Return the newest version of each imported workbook."""
    return ImportSource.objects.filter(
        batch__township=township, batch__undone_at=None, replaced_by=None
    )


def superseded_digests(township: Township) -> set[str]:
    """Return the digests of the workbooks of which a later version has been imported."""
    imported = ImportSource.objects.filter(batch__township=township, batch__undone_at=None)
    older = imported.exclude(digest__in=current_sources(township).values("digest"))
    return set(older.values_list("digest", flat=True))


def content_of(source: ImportSource) -> bytes:
    """Return the stored bytes of an imported workbook. Raises NotKept."""
    sweep()  # data that was erased a moment ago must not come back
    stored = BookBytes.objects.filter(digest=source.digest).first()
    if stored is None or not stored.content:
        raise NotKept(f"《{source.file}》没有留存，请重新上传这个文件，再修改读法。")
    return zlib.decompress(stored.content)


def find_rereads(
    township: Township, year: int, verdict: ImportVerdict, merge: MergeState
) -> dict[SheetId, RereadSheet]:
    """Return the sheets whose very file was imported before; record those imports in `merge`."""
    digests = {plan.digest for file in verdict.files for plan in file.plans}
    in_year = ImportSource.objects.filter(batch__township=township, batch__year=year)
    sources, found = list(in_year.filter(batch__undone_at=None, digest__in=digests)), {}
    for file, plan in ((f, plan) for f in verdict.files for plan in f.plans):
        # A file's name may say whose rows they are: two homes can send identical lists.
        same = [s for s in sources if (s.digest, s.file) == (plan.digest, file.path)]
        old = next(
            (p for s in same[:1] for p in load_plans(s.plans) if p.sheet == plan.sheet), None
        )
        if old is None:
            continue
        sheet = (file.path, plan.sheet)
        origins = [ImportedSheet(source.batch_id, *sheet) for source in same]
        ancestors = (ImportedSheet(*origin) for origin in same[0].ancestors.get(plan.sheet, ()))
        merge.lineage[sheet] |= {*origins, *ancestors}
        if _comparable_plan(old) != _comparable_plan(plan) and (
            old.edited or plan.edited or plan.has_chosen_columns
        ):
            merge.revised.add(sheet)
        same_lines = len({table.layout for table in (*old.tables, *plan.tables)}) == 1
        before, now = (codes.get(plan.sheet, []) for codes in (same[0].registers, _registers(file)))
        found[sheet] = RereadSheet(origins, before, now, same_lines)
    return found


def find_versions(verdict: ImportVerdict, merge: MergeState) -> None:
    """Record in `merge` which related earlier sheets are versions of each sheet, or its file."""
    for file in verdict.files:
        for plan in file.plans:
            sheet, new, was_read = (file.path, plan.sheet), _headers([plan]), False
            for origin in merge.lineage[sheet]:
                earlier, is_named_alike = _plans_of(origin), origin.file == file.path
                pairs = [(was, now) for was in _headers(earlier) for now in new]
                if is_named_alike or not pairs or any(shares_header(*pair) for pair in pairs):
                    merge.versions[sheet].add(origin)
                # The first releases kept no workbooks; there the name has to do.
                is_this = earlier[0].digest == plan.digest if earlier else is_named_alike
                was_read = was_read or is_this
                if is_this or any({*was} - {0} == {*now} - {0} for was, now in pairs):
                    merge.same_file[sheet].add(origin)
            if not was_read:
                merge.revised.discard(sheet)  # the first reading of a file revises nothing


def _plans_of(origin: ImportedSheet) -> list[SheetPlan]:
    sources = ImportSource.objects.filter(batch=origin.batch, file=origin.file)
    return [p for source in sources for p in load_plans(source.plans) if p.sheet == origin.sheet]


def _headers(plans: list[SheetPlan]) -> list[list[int]]:
    return [t.fingerprint.header for plan in plans for t in plan.tables if t.fingerprint.header]


def _comparable_plan(plan: SheetPlan) -> tuple[Any, ...]:
    tables = [
        {name: value for name, value in asdict(table).items() if name not in _METADATA_FIELDS}
        for table in plan.tables
    ]
    return tables, plan.edits, plan.disabled


def _registers(file: FileVerdict) -> dict[str, list[str]]:
    codes: dict[str, list[str]] = {}
    for sheet in file.sheets:
        if sheet.code:
            codes.setdefault(sheet.sheet, []).append(sheet.code)
    return codes


def _has_same_layout(source: ImportSource, verdict: ImportVerdict) -> bool:
    """Whether an uploaded file has the earlier workbook's content, name or column headings.

    An export repeats a workbook's records too, but is no version of it.
    """
    plans = [plan for file in verdict.files for plan in file.plans]
    old = [table.fingerprint.header for plan in load_plans(source.plans) for table in plan.tables]
    new = [table.fingerprint.header for plan in plans for table in plan.tables]
    same_file = any(plan.digest == source.digest or plan.file == source.file for plan in plans)
    return same_file or any(shares_header(before, now) for before in old for now in new)


def record_sources(
    batch: ImportBatch,
    verdict: ImportVerdict,
    workbooks: Mapping[str, PackedFile],
    merge: MergeState,
) -> None:
    """Record the batch's workbooks. A source is replaced once all its sheets have new versions."""
    continued = set[ImportedSheet]().union(*merge.lineage.values())
    earlier = current_sources(batch.township).filter(batch__in={o.batch for o in continued})
    for source in earlier:
        notes = ImportedRow.objects.filter(batch=source.batch_id, file=source.file).order_by()
        sheets = {*notes.values_list("sheet", flat=True).distinct()}
        own = {origin.sheet for origin in continued if origin[:2] == (source.batch_id, source.file)}
        if own and sheets <= own and _has_same_layout(source, verdict):
            ImportSource.objects.filter(pk=source.pk).update(replaced_by=batch)
    for file in verdict.files:
        ancestors = {p.sheet: sorted(merge.lineage[file.path, p.sheet]) for p in file.plans}
        if _registers(file) or any(ancestors.values()):
            store_bytes(workbooks[file.path])
            ImportSource.objects.create(
                batch=batch,
                file=file.path,
                digest=workbooks[file.path].digest,
                plans=dump_plans(file.plans),
                registers=_registers(file),
                ancestors=ancestors,
            )
