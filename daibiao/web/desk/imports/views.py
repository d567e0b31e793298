"""Uploading, and the list of imports."""

from __future__ import annotations

import secrets
from collections.abc import Callable
from itertools import islice
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.exchange.background import jobs
from daibiao.exchange.background.jobs import NotUploaded, Upload
from daibiao.exchange.importing.interrupted import describe_incomplete, incomplete_batches
from daibiao.exchange.importing.left_over import close, files_of, left_by_year, left_in
from daibiao.exchange.models import ImportBatch
from daibiao.exchange.recovery.finding import find_overwrites
from daibiao.lib.refusal import Refused
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.imports.access import get_writable_desk
from daibiao.web.desk.imports.listing import abandoned_jobs, open_jobs, summarise_batch
from daibiao.web.kept import pop_saved_input
from daibiao.web.paging import Page

BATCHES_A_PAGE = 20
OVERWRITTEN_SHOWN = 20
STEPS = ("选文件", "对列名", "核对", "写入")
MIN_YEAR = 1980
YEARS_AHEAD = 1


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_imports(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    if request.method == "POST":
        return _upload(request)
    batches = ImportBatch.objects.filter(township=desk.town, going_since=None)
    page = Page.asked(request, batches.count(), BATCHES_A_PAGE)
    overwrites = find_overwrites(desk.town.pk) if desk.may_write else ()
    overwritten = list(islice(overwrites, OVERWRITTEN_SHOWN + 1))
    incomplete = incomplete_batches().filter(township=desk.town)
    context = {
        "overwritten": overwritten[:OVERWRITTEN_SHOWN],
        "more_overwritten": len(overwritten) > OVERWRITTEN_SHOWN,
        "desk": desk,
        "interrupted": [*filter(None, map(describe_incomplete, incomplete))],
        "steps": STEPS,
        "ticket": secrets.token_urlsafe(24),
        "year": (pop_saved_input(request) or QueryDict()).get("year") or desk.year,
        "limits": (jobs.MAX_FILES, jobs.MAX_FILE_BYTES >> 20, jobs.MAX_UPLOAD_BYTES >> 20),
        "unsettled": open_jobs(desk.town) if desk.may_write else [],
        "lefts": left_by_year(desk.town),
        "given_up": abandoned_jobs(desk.town) if desk.may_write else [],
        "batches": [summarise_batch(batch) for batch in batches[page.stretch]],
        "page": page,
    }
    return render(request, "desk/imports/list.html", context)


@require_POST
def resume_unwritten(request: HttpRequest) -> HttpResponse:
    """Reimport the workbooks that have unwritten rows, or dismiss those rows."""
    desk, by = get_writable_desk(request)
    year = _parse_year(request.POST.get("year", "")) or desk.year
    left = left_in(desk.town, year)
    if "close" in request.POST:
        close(township=desk.town, year=year, by=by)
        messages.info(request, f"剩下的 {left.words}不再登记，不再提醒。")
        return redirect("import")
    try:
        uploads = [
            Upload(name, len(content), _single_chunk(content)) for name, content in files_of(left)
        ]
        ticket = secrets.token_urlsafe(24)
        job = jobs.start(township=desk.town, year=year, uploads=uploads, ticket=ticket, by=by)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("import")
    return redirect("import-job", pk=job.pk)


def _single_chunk(content: bytes) -> Callable[[], list[bytes]]:
    return lambda: [content]


def _upload(request: HttpRequest) -> HttpResponse:
    desk, by = get_writable_desk(request)
    year = _parse_year(request.POST.get("year", ""))
    if year is None:
        messages.error(request, "年度要写四位数字，例如 2025。文件没有收下，请重新选。")
        return redirect("import")
    files = [*request.FILES.getlist("files"), *request.FILES.getlist("folder")]
    uploads = [read_upload(file) for file in files]
    ticket = request.POST.get("ticket", "")[:64] or secrets.token_urlsafe(24)
    try:
        job = jobs.start(township=desk.town, year=year, uploads=uploads, ticket=ticket, by=by)
    except NotUploaded as error:
        messages.error(request, str(error))
        return redirect("import")
    return redirect("import-job", pk=job.pk)


def read_upload(file: Any) -> Upload:
    return Upload(file.name or "没有名字的文件", file.size or 0, file.chunks)


def _parse_year(text: str) -> int | None:
    year = int(text) if text.isdecimal() and len(text) == len("2025") else 0
    return year if MIN_YEAR <= year <= timezone.localdate().year + YEARS_AHEAD else None
