"""Delete the stored workbooks, uploads and previews that mention a person being erased."""

import re
import zlib
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from itertools import chain

from django.apps import apps
from django.db import transaction
from django.db.models import Model

from daibiao.core.registers.text_fields import text_fields
from daibiao.lib.file_content import ENCODINGS, detect_media_type
from daibiao.lib.personal_numbers import find_numbers
from daibiao.lib.sheets import UnreadableFile, read_bytes
from daibiao.lib.sheets.ocr import PICTURES
from daibiao.office.importing import tasks
from daibiao.office.importing.models import (
    BookBytes,
    ImportBatch,
    ImportedRow,
    ImportJob,
    ImportSource,
    JobState,
    KeptBook,
    LeftBook,
)
from daibiao.office.importing.models.jobs import OPEN
from daibiao.office.importing.write import job_files
from daibiao.office.importing.write.retained_workbooks import BY_NAME, digest_of, digests_of_rows

CANCELLED = "文件里有已经删除的个人信息，上传的文件随之删除。还要导入的话，请去掉这些内容再选文件。"
_WORD = re.compile(r"[^\W\d]{2,}|\d{7,}X?")  # a name that stands alone, or a long number
MIN_NAME_INSIDE = 3  # two characters inside running text may be any word


def erase_workbooks(township: int, rows: Sequence[Model], identifiers: Iterable[str]) -> None:
    """Delete each workbook that one of the rows came from, or that has such a name or number."""
    words = _words_in(identifiers)
    digests: set[str] = set()
    for table in {row._meta.label for row in rows}:
        keys = [row.pk for row in rows if row._meta.label == table]
        digests |= digests_of_rows(table, keys)
        _erase_earlier_values(table, keys)
    if words:
        kept = BookBytes.objects.filter(digest__in=_kept_digests(township) - digests)
        for workbook in kept.iterator(chunk_size=1):
            if workbook.content and _file_names(zlib.decompress(workbook.content), words):
                digests.add(workbook.digest)
    BookBytes.objects.filter(digest__in=digests).delete()
    KeptBook.objects.filter(digest__in=digests).update(lines=[])  # nothing is left to wait
    for job in ImportJob.objects.filter(township=township, state__in=OPEN):
        if _job_holds(job, digests, words):
            _cancel(job)


def _erase_earlier_values(table: str, keys: list[int]) -> None:
    """Delete these rows' old texts, kept by imports for an undo that erasure rules out."""
    model: type[Model] = apps.get_model(table)
    personal = {field.attname for field in text_fields(model)}
    for note in ImportedRow.objects.filter(table=table, row__in=keys):
        before = {name: value for name, value in note.before.items() if name not in personal}
        stated = note.stated and {n: value for n, value in note.stated.items() if n not in personal}
        if (before, stated) != (note.before, note.stated):
            ImportedRow.objects.filter(pk=note.pk).update(before=before, stated=stated)


def _kept_digests(township: int) -> set[str]:
    digests: set[str] = set()
    for model in (ImportSource, KeptBook, LeftBook):
        digests.update(
            model._default_manager.filter(batch__township=township).values_list("digest", flat=True)
        )
    batches = ImportBatch.objects.filter(township=township, told__has_key=BY_NAME)
    for workbooks in batches.values_list(f"told__{BY_NAME}", flat=True):
        digests.update(digest for _, digest in workbooks)
    return digests


def _words_in(texts: Iterable[object]) -> set[str]:
    joined = "\n".join(str(text) for text in texts if text).upper()
    return {*_WORD.findall(joined), *(found.digits for found in find_numbers(joined))}


def _mentions(texts: Iterable[object], words: set[str]) -> bool:
    """Whether one of the words stands alone in a text or, if it is a long name, inside one."""
    found = _words_in(texts)
    running = "\n".join(word for word in found if len(word) > MIN_NAME_INSIDE)
    names = (word for word in words if len(word) >= MIN_NAME_INSIDE and word.isalpha())
    return not words.isdisjoint(found) or any(name in running for name in names)


def _file_names(content: bytes, words: set[str]) -> bool:
    """Return whether a cell or comment holds one of the words; a photograph is not read again."""
    if detect_media_type(content) in PICTURES:
        return False
    try:
        workbook = read_bytes(content, name="")
    except UnreadableFile:  # earlier releases kept damaged text tables
        return any(word.encode(encoding) in content for word in words for encoding in ENCODINGS)
    return any(
        _mentions(chain([sheet.name], sheet.comments.values(), *sheet.rows), words)
        for sheet in workbook.sheets
    )


def _job_holds(job: ImportJob, digests: set[str], words: set[str]) -> bool:
    paths = [job_files.folder(job.folder) / stored for _, stored, _ in job.files]
    return any(
        digest_of(path) in digests or _file_names(path.read_bytes(), words)
        for path in paths
        if path.is_file()
    ) or _mentions(_preview_texts(job), words)


def _preview_texts(job: ImportJob) -> Iterator[object]:
    """Yield a preview's texts to search for personal data; it also quotes stored records."""
    yield from job.sheets.values_list("missing", flat=True)
    yield from job.rows.values_list("cells", "more", "problems").iterator()


def _cancel(job: ImportJob) -> None:
    ImportJob.objects.filter(pk=job.pk).update(
        state=JobState.CANCELLED, words=CANCELLED, answers=[]
    )
    tasks.delete_preview(job)
    # Files cannot be rolled back, so they go once the erasure is certain.
    transaction.on_commit(partial(job_files.remove, job.folder))
