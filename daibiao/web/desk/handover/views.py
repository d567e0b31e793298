"""Hand-over to a new clerk: the overview, its printed list and the archive."""

from __future__ import annotations

from django.http import FileResponse, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from daibiao.documents.docx import write
from daibiao.files.rules import MEDIA, FileKind
from daibiao.ops.archive import archive_to_send, years_of
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.handover.sections import as_paper, sections
from daibiao.web.desk.settings.rows import must_write


@require_safe
def handover(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    today = timezone.localdate()
    context = {
        "desk": desk,
        "today": today,
        "sections": sections(desk, today),
        "years": years_of(desk.town),
    }
    return render(request, "desk/handover/page.html", context)


@require_safe
def paper(request: HttpRequest) -> FileResponse:
    """The list as a Word file, so that places and signatures can be written into it."""
    desk = desk_of(request)
    must_write(desk)
    today = timezone.localdate()
    content = write(as_paper(desk, today, sections(desk, today)))
    response = FileResponse(
        iter([content]), as_attachment=True, filename=f"{desk.town}人大工作交接清单.docx"
    )
    response["Content-Type"] = MEDIA[FileKind.WORD]
    return response


@require_POST
def archive(request: HttpRequest) -> HttpResponse | FileResponse:
    """Download the archive of the chosen years, by default all."""
    desk = desk_of(request)
    must_write(desk)
    available = years_of(desk.town)
    first, last = (request.POST.get(name, "") for name in ("first", "last"))
    low = int(first) if first.isdecimal() else 0
    high = int(last) if last.isdecimal() else 9999
    years = [year for year in available if low <= year <= high]
    if not years:
        return render(
            request, "desk/handover/no_records.html", {"desk": desk, "years": available}, status=422
        )
    archive_file = archive_to_send(
        desk.town, years, desk.author, with_files="files" in request.POST
    )
    span = f"{years[0]}年" if len(years) == 1 else f"{years[0]}—{years[-1]}年"
    return FileResponse(
        archive_file, as_attachment=True, filename=f"{desk.town}人大台账存档{span}.zip"
    )
