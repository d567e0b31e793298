"""Export a town's workbooks, reports and an index as a zip that needs no installation."""

import hashlib
import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import chain
from pathlib import Path
from tempfile import TemporaryFile
from typing import IO
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from django.db.models import Max, Min, QuerySet

from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of
from daibiao.core.files.rules import FileKind
from daibiao.core.people.visibility import may_see, may_unmask
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.file_names import safe_file_name
from daibiao.lib.text_filter import filter_file_name, filtering_text
from daibiao.office.dossier.records import REGISTERS_BY_EVENT_KIND
from daibiao.office.exports.audit_log import log_export
from daibiao.ops.archive_index import ArchivedFile, build_html_index, build_text_index
from daibiao.ops.archive_sheets import changes_sheet, figures_sheet, register_sheets
from daibiao.papers.meetings.facts import load_meeting_facts
from daibiao.papers.meetings.output import meetings_held, papers_of
from daibiao.papers.reports.export.masking import hide_in_draft
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.filling.lists.personal_cells import hidden_cells
from daibiao.papers.reports.models import Edition, Report, StatedFact, Template
from daibiao.papers.reports.queries import draft_of_report, dress_of
from daibiao.records.catalogue import REGISTERS
from daibiao.records.catalogue.reader import Reader
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.escalation import confidential_files
from daibiao.text.documents.docx import write as as_word

ATTACHMENT_FOLDER = "照片和附件"
_UNSAFE_FILENAME_CHARS = re.compile(r'[\\/:*?"<>|\x00-\x1f]')
Progress = Callable[[str], None]


@dataclass(frozen=True)
class ArchiveDocument:
    """One file of the archive; `rows` None for a report."""

    name: str
    content: bytes
    rows: int | None

    @property
    def listed(self) -> ArchivedFile:
        return ArchivedFile(self.name, self.rows, hashlib.sha256(self.content).hexdigest())


def write_archive(
    *,
    township: Township,
    years: Sequence[int],
    to: Path | IO[bytes],
    by: Author,
    report_progress: Progress,
    with_files: bool = False,
) -> int:
    """Write all registers and reports of `years`, and return the number of files.

    Personal data that `by` may not see is left out. `with_files` adds the attachments. Each
    register can be imported again, and its export is audited.
    """
    listed: list[ArchivedFile] = []
    reader = Reader(by, [township.pk])
    with ZipFile(to, "w", ZIP_DEFLATED) as archive, filtering_text(lambda: reader.star):
        attached = _attachments(township, by) if with_files else ()
        for named in chain(iter_documents(township, years, by), attached):
            paper = replace(named, name=filter_file_name(named.name))
            is_packed = paper.name.startswith(ATTACHMENT_FOLDER)  # a photograph grows no smaller
            archive.writestr(paper.name, paper.content, ZIP_STORED if is_packed else ZIP_DEFLATED)
            listed.append(paper.listed)
            report_progress(paper.name)
        archive.writestr("目录.txt", build_text_index(township, years, listed))
        archive.writestr("目录.html", build_html_index(township, years, listed))
    return len(listed)


def build_archive_file(
    township: Township, years: Sequence[int], by: Author, *, with_files: bool
) -> IO[bytes]:
    """Return the archive as a temporary file, which the caller must close.

    Ten years of photographs do not fit in memory.
    """
    file = TemporaryFile()  # noqa: SIM115
    write_archive(
        township=township,
        years=years,
        to=file,
        by=by,
        report_progress=lambda _: None,
        with_files=with_files,
    )
    file.seek(0)
    return file


def years_with_rows(township: Township) -> list[int]:
    """The years in which the office has rows, the first to the last."""
    years: set[int] = set()
    for register in REGISTERS:
        rows = register.model._default_manager.filter(**{register.township: township})
        if register.day:
            ends = rows.order_by().aggregate(first=Min(register.day), last=Max(register.day))
            years |= {day.year for day in ends.values() if day}
    return list(range(min(years), max(years) + 1)) if years else []


def iter_documents(
    township: Township, years: Sequence[int], by: Author
) -> Iterator[ArchiveDocument]:
    """Yield the non-empty registers, figures and dated changes, reports and meeting papers."""
    for register in REGISTERS:
        for year, (path, sheet) in register_sheets(register, township, years, by):
            if sheet.count:
                yield ArchiveDocument(f"{path}.xlsx", sheet.workbook(), sheet.count)
                log_export(register, township, year, sheet.count, by)
    stated = StatedFact.objects.filter(township=township).values_list("year", flat=True)
    recorded = {*years_with_rows(township), *stated}
    summaries = [figures_sheet(township, year) for year in years if year in recorded]
    for path, sheet in (*summaries, changes_sheet(township, by)):
        if sheet.count:
            yield ArchiveDocument(f"{path}.xlsx", sheet.workbook(), sheet.count)
    for report in Report.objects.filter(township=township, year__in=years).order_by("year", "pk"):
        name = _UNSAFE_FILENAME_CHARS.sub("", report.name).strip(". ") or "报告"
        draft = draft_of_report(report)
        cells = hidden_cells(report, draft, Reader(by, [township.pk]))
        draft = hide_in_draft(draft, Reader(by, [township.pk], cells=cells).star)
        paper = paper_of(draft, (), dress_of(report), pictures_of(report, draft))
        yield ArchiveDocument(f"{report.year}年/报告/{report.pk}-{name}.docx", as_word(paper), None)
    for year in years:
        yield from _meeting_documents(township, year)


def _meeting_documents(township: Township, year: int) -> Iterator[ArchiveDocument]:
    """A folder for each meeting that was held on its page."""
    for event in meetings_held(township, year):
        folder = _UNSAFE_FILENAME_CHARS.sub("", event.title).strip(". ")
        for name, content in papers_of(load_meeting_facts(event)):
            yield ArchiveDocument(f"{year}年/会议文件/{event.pk}-{folder}/{name}", content, None)


def _attachments(township: Township, viewer: Author) -> Iterator[ArchiveDocument]:
    """Yield attachments in a folder per register. All years are included: rows may be undated."""
    folders = {register.model._meta.label: register.name for register in REGISTERS}
    folders |= {Report._meta.label: "报告", Template._meta.label: "往年报告"}
    folders[Edition._meta.label] = "定稿的报告"
    event_folders = _event_folders(township)
    for attachment in _visible_attachments(township, viewer).order_by("table", "row", "pk"):
        folder = _UNSAFE_FILENAME_CHARS.sub("", folders.get(attachment.table, "其他"))
        if attachment.table == Event._meta.label:
            folder = event_folders.get(attachment.row, folder)
        with suppress(FileNotFoundError):  # doctor names the lost ones
            name = _UNSAFE_FILENAME_CHARS.sub("", attachment.name)
            yield ArchiveDocument(
                f"{ATTACHMENT_FOLDER}/{folder}/{attachment.row}-{attachment.pk}-{name}",
                content_of(attachment),
                None,
            )


def _event_folders(township: Township) -> dict[int, str]:
    """Return each event's folder inside its register's: 视察调研登记簿/2025-06-12 河道."""
    folders = {}
    for event in Event.objects.filter(township=township):
        register = REGISTERS_BY_EVENT_KIND.get(EventKind(event.kind))
        known = "%Y" if event.year_only else "%Y-%m"
        day = f"{event.held_on:{known}}" if event.held_on and event.month_only else event.held_on
        name = safe_file_name(f"{day or '未定日期'} {event.title}")
        folders[event.pk] = f"{register.name if register else '会议活动'}/{name}"
    return folders


def _visible_attachments(township: Township, viewer: Author) -> QuerySet[Attachment]:
    hidden = [
        register.model._meta.label
        for register in REGISTERS
        if register.is_titled_by_person and not may_unmask(viewer, register, township.pk)
    ]
    attachments = Attachment.objects.filter(township=township).exclude(table__in=hidden)
    if may_see(viewer, PersonalData.CONFIDENTIAL_SPEAKER, township.pk):
        return attachments
    # An uploaded Word file may name anybody, in a comment if not in its text.
    papers = [model._meta.label for model in (Template, Report, Edition)]
    attachments = attachments.exclude(table__in=papers, kind=FileKind.WORD)
    return attachments.exclude(confidential_files(township.pk))
