"""Upload workbooks, list and undo imports, and review overwritten records."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import islice
from typing import Any

from django.contrib import messages
from django.db.models import Exists, OuterRef
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.core.people.double_seats import find_double_seats, join_double_seats
from daibiao.core.places.models import Township
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.office.importing.actions import undo as take_back
from daibiao.office.importing.jobs import lifecycle
from daibiao.office.importing.jobs.lifecycle import ImportUpload
from daibiao.office.importing.jobs.plan_changes import reopen
from daibiao.office.importing.models import BookBytes, ImportBatch, ImportJob, JobState
from daibiao.office.importing.models.jobs import OPEN
from daibiao.office.importing.queries import left_by_year, left_in
from daibiao.office.importing.review.recovery.detection import changes, find_overwrites
from daibiao.office.importing.review.recovery.restore import dismiss, restore
from daibiao.office.importing.write.interrupted_batches import (
    describe_incomplete,
    incomplete_batches,
)
from daibiao.office.importing.write.retained_workbooks import log_opened
from daibiao.office.importing.write.saved_choices import forget, list_remembered
from daibiao.office.importing.write.source_workbooks import current_sources
from daibiao.office.importing.write.unwritten_rows import close, files_of
from daibiao.papers.reports.totals.reporting_year import year_of_first_papers
from daibiao.records.catalogue import BY_SLUG
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.imports.access import get_batch, get_writable_desk
from daibiao.web.desk.imports.forms import (
    ImportUploadForm,
    OverwrittenForm,
    SourcesForm,
    UnwrittenRowsForm,
    new_ticket,
)
from daibiao.web.desk.pasting.folders import take_folder
from daibiao.web.form_input import describe_errors, status_of
from daibiao.web.paging import requested_page

UNDO_DAYS = 7
SETTLED_SHOWN = 5
TOO_LATE = f"已过 {UNDO_DAYS} 天，不能在这里撤销"

BATCHES_A_PAGE = 20
OVERWRITTEN_SHOWN = 20
SOURCES_A_PAGE = 20


# Open, written and abandoned imports, as shown in the list.


@dataclass(frozen=True)
class WrittenBatch:
    """A finished import as the list shows it; `registers` are (slug, name, new, changed)."""

    batch: ImportBatch
    files: list[str]
    registers: list[tuple[str, str, int, int]]
    until: datetime

    @property
    def new(self) -> int:
        return int(self.batch.told.get("counts", {}).get("new", 0))

    @property
    def changed(self) -> int:
        return int(self.batch.told.get("counts", {}).get("changed", 0))

    @property
    def same(self) -> int:
        return int(self.batch.told.get("counts", {}).get("same", 0))

    @property
    def news(self) -> int:
        return len(self.batch.told.get("news", ()))

    @property
    def may_undo(self) -> bool:
        return self.batch.undone_at is None and timezone.now() < self.until

    @property
    def name(self) -> str:
        return "、".join(self.files[:2]) + (f" 等 {len(self.files)} 个" if self.files[2:] else "")


def summarise_batch(batch: ImportBatch) -> WrittenBatch:
    """Return a finished import's files, counts per register and undo deadline, for the list."""
    summary: dict[str, Any] = batch.told or {}
    registers = [
        (slug, BY_SLUG[slug].name, counts.get("new", 0), counts.get("changed", 0))
        for slug, counts in summary.get("registers", {}).items()
        if slug in BY_SLUG and (counts.get("new") or counts.get("changed"))
    ]
    until = batch.made_at + timedelta(days=UNDO_DAYS)
    return WrittenBatch(batch, list(summary.get("files", [])), registers, until)


def open_jobs(town: Township) -> list[ImportJob]:
    return list(ImportJob.objects.filter(township=town, state__in=OPEN))


def abandoned_jobs(town: Township) -> list[ImportJob]:
    ended = (JobState.CANCELLED, JobState.FAILED)
    return list(ImportJob.objects.filter(township=town, state__in=ended)[:SETTLED_SHOWN])


# Uploading, and the list of imports.


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_imports(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    if request.method == "POST":
        return _upload(request)
    year = desk.year
    if not desk.is_year_chosen:
        year = min(year, year_of_first_papers(desk.town.pk, timezone.localdate()))
    return _render_list(request, desk, ImportUploadForm(initial={"year": year}))


def _render_list(request: HttpRequest, desk: Desk, form: ImportUploadForm) -> HttpResponse:
    batches = ImportBatch.objects.filter(township=desk.town)
    page = requested_page(request, batches.count(), BATCHES_A_PAGE)
    overwrites = find_overwrites(desk.town.pk) if desk.may_write else ()
    overwritten = list(islice(overwrites, OVERWRITTEN_SHOWN + 1))
    incomplete = incomplete_batches().filter(township=desk.town)
    context = {
        "overwritten": overwritten[:OVERWRITTEN_SHOWN],
        "double_seats": find_double_seats(desk.town.pk) if desk.may_write else [],
        "more_overwritten": len(overwritten) > OVERWRITTEN_SHOWN,
        "desk": desk,
        "interrupted": [*filter(None, map(describe_incomplete, incomplete))],
        "form": form,
        "limits": (
            lifecycle.MAX_FILES,
            lifecycle.MAX_FILE_BYTES >> 20,
            lifecycle.MAX_UPLOAD_BYTES >> 20,
        ),
        "unsettled": open_jobs(desk.town) if desk.may_write else [],
        "may_open": desk.may_see(PersonalData.WORKBOOK),
        "lefts": left_by_year(desk.town),
        "given_up": abandoned_jobs(desk.town) if desk.may_write else [],
        "batches": [summarise_batch(batch) for batch in batches[page.bounds]],
        "page": page,
    }
    return render(request, "desk/imports/list.html", context, status=status_of(form))


@require_POST
def resume_unwritten(request: HttpRequest) -> HttpResponse:
    """Reimport the workbooks that have unwritten rows, or dismiss those rows."""
    desk, by = get_writable_desk(request)
    form = UnwrittenRowsForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return redirect("import")
    year = form.cleaned_data["year"] or desk.year
    left = left_in(desk.town, year)
    if form.cleaned_data["close"]:
        close(township=desk.town, year=year, by=by)
        messages.info(request, f"剩下的 {left.words}不再登记，不再提醒。")
        return redirect("import")
    desk.must_see(PersonalData.WORKBOOK)
    try:
        uploads = [
            ImportUpload(name, len(content), _single_chunk(content))
            for name, content in files_of(left)
        ]
        log_opened(left.workbooks, desk.town, by)
        ticket = new_ticket()
        job = lifecycle.start(township=desk.town, year=year, uploads=uploads, ticket=ticket, by=by)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("import")
    return redirect("import-job", pk=job.pk)


def _single_chunk(content: bytes) -> Callable[[], list[bytes]]:
    return lambda: [content]


def _upload(request: HttpRequest) -> HttpResponse:
    desk, _ = get_writable_desk(request)
    form = ImportUploadForm(request.POST, request.FILES)
    if form.is_valid():
        data = form.cleaned_data
        files = [*data["files"], *data["folder"]]
        try:
            return take_folder(
                request, desk, files, data["year"], has_news=data["has_news"], ticket=data["ticket"]
            )
        except Refused as error:
            form.add_error("files", str(error))
    return _render_list(request, desk, form)


# Restore or dismiss the overwritten records listed on the import page.


@require_POST
def review_overwritten(request: HttpRequest) -> HttpResponse:
    """Restore or `dismiss` each posted `number` of the user's township, or `join_seats`."""
    desk, by = get_writable_desk(request)
    form = OverwrittenForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return redirect("import")
    if form.cleaned_data["join_seats"]:
        joined = join_double_seats(township=desk.town.pk, by=by)
        messages.success(request, f"已合并{joined}条重复的代表资格。")
        return redirect("import")
    own = changes().filter(batch__township=desk.town, pk__in=form.cleaned_data["number"])
    numbers = list(own.values_list("pk", flat=True))
    if form.cleaned_data["dismiss"]:
        count, failures = dismiss(numbers=numbers, by=by), list[str]()
        success = f"已确认{count}条记录无需恢复，不再提醒。"
    else:
        outcome = restore(numbers=numbers, by=by)
        count, failures = outcome.restored, outcome.failures
        success = f"已恢复{count}条记录。现记录可能沿用了原记录的电话、办理情况等内容，请核对。"
    for failure in failures:
        messages.error(request, failure)
    if count:
        messages.success(request, success)
    elif not failures:
        messages.info(request, "所选记录已处理，无需重复操作。")
    return redirect("import")


# Imported workbooks, whose reading can be corrected, and what imports remember.


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_sources(request: HttpRequest) -> HttpResponse:
    desk, by = get_writable_desk(request)
    current = current_sources(desk.town).select_related("batch")
    form = SourcesForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
    elif (chosen := form.cleaned_data["source"]) is not None:
        desk.must_see(PersonalData.WORKBOOK)
        try:
            job = reopen(source=get_object_or_404(current, pk=chosen), by=by)
        except Refused as error:
            messages.error(request, str(error))
        else:
            return redirect("import-job", pk=job.pk)
    elif key := form.cleaned_data["forget"]:
        forget(township=desk.town, key=key, by=by)
        messages.success(request, "已删除，下次导入不再采用。已写入的记录不变。")
    if request.method == "POST":
        return redirect("import-sources")
    is_kept = Exists(BookBytes.objects.filter(digest=OuterRef("digest")))
    page = requested_page(request, current.count(), SOURCES_A_PAGE)
    context = {
        "desk": desk,
        "page": page,
        "sources": current.defer("plans", "batch__answers").annotate(is_kept=is_kept)[page.bounds],
        "may_open": desk.may_see(PersonalData.WORKBOOK),
        "remembered": list(list_remembered(desk.town)),
    }
    return render(request, "desk/imports/sources.html", context)


# Undo a whole import within seven days.


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def undo_import(request: HttpRequest, pk: int) -> HttpResponse:
    desk, batch, by = get_batch(request, pk)
    outcome = summarise_batch(batch)
    if request.method != "POST":
        return render(request, "desk/imports/undo.html", {"desk": desk, "outcome": outcome})
    if batch.undone_at is None and not outcome.may_undo:
        message = f"{TOO_LATE}。确实要撤销，请系统管理员在本机运行 daibiao undo-import {pk}。"
        messages.error(request, message)
        return redirect("import")
    try:
        take_back(batch=pk, by=by)
    except Refused as error:
        messages.error(request, str(error))
    else:
        messages.success(request, f"第 {pk} 批导入已经整批撤销，它写入的行都收回了。")
    return redirect("import")
