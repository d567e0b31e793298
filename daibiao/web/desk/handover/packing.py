"""Start, watch, stop and download the background export of all of a town's data."""

from __future__ import annotations

from django.contrib import messages
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.ops.archive import years_of
from daibiao.ops.packing import FILE, begin, folder, packing_of, stop
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.settings.rows import must_write


def _writing_desk(request: HttpRequest) -> Desk:
    """Raises PermissionDenied for a read-only user."""
    desk = desk_of(request)
    must_write(desk)
    return desk


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def pack(request: HttpRequest) -> HttpResponse:
    desk = _writing_desk(request)
    if request.method == "POST":
        first, last = (request.POST.get(name, "") for name in ("first", "last"))
        low = int(first) if first.isdecimal() else 0
        high = int(last) if last.isdecimal() else 9999
        available = years_of(desk.town)
        years = [year for year in available if low <= year <= high]
        if not years:
            context = {"desk": desk, "years": available}
            return render(request, "desk/handover/no_records.html", context, status=422)
        with_files = "files" in request.POST
        begin(township=desk.town, years=years, with_files=with_files, by=desk.author)
        return redirect("handover-pack")
    packing = packing_of(desk.town)
    if packing is None:
        return redirect("handover")
    return render(request, "desk/handover/archive.html", {"desk": desk, "packing": packing})


@never_cache
@require_safe
def progress(request: HttpRequest) -> HttpResponse:
    """Render the fragment that the page polls every two seconds."""
    desk = _writing_desk(request)
    packing = packing_of(desk.town)
    if packing and not packing.made_at and not packing.failed:
        return render(request, "desk/handover/progress.html", {"packing": packing})
    return HttpResponse(headers={"HX-Refresh": "true"})


@require_POST
def end(request: HttpRequest) -> HttpResponse:
    """Stop the export, or delete the finished file."""
    desk = _writing_desk(request)
    packing = packing_of(desk.town)
    stop(township=desk.town, by=desk.author)
    ended = packing is None or packing.made_at or packing.failed
    messages.info(request, "这里的一份已经删掉，台账没有变。" if ended else "已停止，台账没有变。")
    return redirect("handover")


@never_cache
@require_safe
def file(request: HttpRequest) -> FileResponse:
    """Raises Http404 where none is ready."""
    desk = _writing_desk(request)
    packing = packing_of(desk.town)
    if packing is None or packing.made_at is None:
        raise Http404
    ready = (folder(desk.town) / FILE).open("rb")
    name = f"{desk.town}人大全部资料{packing.made_at:%Y-%m-%d}.zip"
    return FileResponse(ready, as_attachment=True, filename=name)
