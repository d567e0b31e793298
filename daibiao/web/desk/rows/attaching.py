"""Add, view, caption and remove a row's attachments."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST, require_safe

from daibiao.entries.book_row import BookRow
from daibiao.files.actions import Brought, attach, describe, take_off
from daibiao.files.rules import LARGEST, NotTaken
from daibiao.registers.voiding import NeedsReason
from daibiao.web.attached import with_file
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.rows.asking import must_write, row_of, title_of
from daibiao.web.desk.rows.attached import file_of, files_at, is_covered, owner_of

COVERED = "这一条的照片和附件已隐藏。请回到这一条，按“显示个人信息”再看，查看会留痕。"
NO_FILE_CHOSEN = "还没有选文件。请先选照片或文件，再按“上传”。"
HTTP_UNPROCESSABLE = 422
MAX_ERRORS_SHOWN = 8


@require_POST
def add(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Attach the valid uploads, and report why the others were refused."""
    desk = desk_of(request)
    must_write(desk)
    entry = row_of(desk, slug, pk)
    uploads = request.FILES.getlist("files")
    added, refused = _attach_all(desk, entry, uploads)
    if added:
        messages.success(request, f"已加 {added} 个文件。")
    for sentence in refused[:MAX_ERRORS_SHOWN]:
        messages.error(request, sentence)
    if refused[MAX_ERRORS_SHOWN:]:
        messages.error(request, f"另有 {len(refused) - MAX_ERRORS_SHOWN} 个也没有加。")
    if not uploads:
        messages.error(request, NO_FILE_CHOSEN)
    return redirect(f"{reverse('row', args=[slug, pk])}#files")


def _attach_all(desk: Desk, entry: BookRow, uploads: Iterable[Any]) -> tuple[int, list[str]]:
    added, refused = 0, []
    for file in uploads:
        name = file.name or "没有名字的文件"
        # one byte more than is taken is enough to refuse it
        upload = Brought(name, file.read(LARGEST + 1))
        try:
            attach(row=owner_of(entry), township=desk.town.pk, file=upload, by=desk.author)
        except NotTaken as error:
            refused.append(f"“{name}”{error}。")
        else:
            added += 1
    return added, refused


@require_safe
def page(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    """One file large, with its neighbours: works without any script."""
    desk = desk_of(request)
    entry, _ = file_of(desk, slug, pk, file)
    return _page(request, desk, entry, file)


def _page(
    request: HttpRequest, desk: Desk, entry: BookRow, file: int, wrong: str = ""
) -> HttpResponse:
    files = files_at(request, desk, entry)
    if files.covered:
        raise PermissionDenied(COVERED)
    index = next(at for at, attachment in enumerate(files.all) if attachment.pk == file)
    context = {
        "desk": desk,
        "book": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "files": files,
        "attachment": files.all[index],
        "number": index + 1,
        "before": files.all[index - 1] if index else None,
        "after": files.all[index + 1] if index + 1 < len(files.all) else None,
        "wrong": wrong,
    }
    return render(
        request, "desk/files/page.html", context, status=HTTP_UNPROCESSABLE if wrong else 200
    )


@require_safe
def content(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    """Serve a picture inline and any other file as a download."""
    desk = desk_of(request)
    entry, attachment = file_of(desk, slug, pk, file)
    if is_covered(request, desk, entry):
        raise PermissionDenied(COVERED)
    return with_file(request, attachment)


@require_POST
def words(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    entry, attachment = file_of(desk, slug, pk, file)
    try:
        describe(attachment=attachment, words=request.POST.get("words", ""), by=desk.author)
    except ValidationError as error:
        return _page(request, desk, entry, file, "；".join(error.messages))
    messages.success(request, "说明已改。")
    return redirect("row-file", slug=slug, pk=pk, file=file)


@require_POST
def remove(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    desk = desk_of(request)
    must_write(desk)
    entry, attachment = file_of(desk, slug, pk, file)
    try:
        take_off(attachment=attachment, reason=request.POST.get("reason", ""), by=desk.author)
    except NeedsReason:
        return _page(request, desk, entry, file, "请写明移除原因，例如：传错了、有重复。")
    messages.success(request, f"已移除“{attachment}”，原因记在历史里。")
    return redirect("row", slug=slug, pk=pk)
