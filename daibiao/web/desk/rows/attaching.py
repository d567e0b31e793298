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

from daibiao.entries.book_row import RegisterRow
from daibiao.files.actions import IncomingFile, attach, describe, detach
from daibiao.files.rules import MAX_ATTACHMENT_BYTES, FileRejected
from daibiao.registers.voiding import NeedsReason
from daibiao.web.attached import attachment_response
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.rows.asking import get_row, must_write, title_of
from daibiao.web.desk.rows.attached import (
    are_attachments_masked,
    get_attachment,
    list_attachments,
    owner_of,
)

COVERED = "这一条的照片和附件已隐藏。请回到这一条，按“显示个人信息”再看，查看会留痕。"
NO_FILE_CHOSEN = "还没有选文件。请先选照片或文件，再按“上传”。"
HTTP_UNPROCESSABLE = 422
MAX_ERRORS_SHOWN = 8


@require_POST
def add_attachments(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Attach the valid uploads, and report why the others were refused."""
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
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


def _attach_all(desk: Desk, entry: RegisterRow, uploads: Iterable[Any]) -> tuple[int, list[str]]:
    added, refused = 0, []
    for file in uploads:
        name = file.name or "没有名字的文件"
        # one byte more than is taken is enough to refuse it
        upload = IncomingFile(name, file.read(MAX_ATTACHMENT_BYTES + 1))
        try:
            attach(row=owner_of(entry), township=desk.town.pk, file=upload, by=desk.author)
        except FileRejected as error:
            refused.append(f"“{name}”{error}。")
        else:
            added += 1
    return added, refused


@require_safe
def show_attachment(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    """One file large, with its neighbours: works without any script."""
    desk = get_desk(request)
    entry, _ = get_attachment(desk, slug, pk, file)
    return _page(request, desk, entry, file)


def _page(
    request: HttpRequest, desk: Desk, entry: RegisterRow, file: int, wrong: str = ""
) -> HttpResponse:
    files = list_attachments(request, desk, entry)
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
def serve_attachment(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    """Serve a picture inline and any other file as a download."""
    desk = get_desk(request)
    entry, attachment = get_attachment(desk, slug, pk, file)
    if are_attachments_masked(request, desk, entry):
        raise PermissionDenied(COVERED)
    return attachment_response(request, attachment)


@require_POST
def edit_caption(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    entry, attachment = get_attachment(desk, slug, pk, file)
    try:
        describe(attachment=attachment, words=request.POST.get("words", ""), by=desk.author)
    except ValidationError as error:
        return _page(request, desk, entry, file, "；".join(error.messages))
    messages.success(request, "说明已改。")
    return redirect("row-file", slug=slug, pk=pk, file=file)


@require_POST
def remove_attachment(request: HttpRequest, slug: str, pk: int, file: int) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    entry, attachment = get_attachment(desk, slug, pk, file)
    try:
        detach(attachment=attachment, reason=request.POST.get("reason", ""), by=desk.author)
    except NeedsReason:
        return _page(request, desk, entry, file, "请写明移除原因，例如：传错了、有重复。")
    messages.success(request, f"已移除“{attachment}”，原因记在历史里。")
    return redirect("row", slug=slug, pk=pk)
