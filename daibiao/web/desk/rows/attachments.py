"""Look up, add, view, caption and remove the attachments of a register row."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST, require_safe

from daibiao.entries.register_row import RegisterRow
from daibiao.files.actions import IncomingFile, attach, describe, detach
from daibiao.files.models import Attachment
from daibiao.files.queries import files_of
from daibiao.files.rules import MAX_ATTACHMENT_BYTES, MAX_FILES_PER_ROW, FileRejected
from daibiao.registers.voiding import NeedsReason
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.rows.access import get_row, is_unmasked, must_write, title_of
from daibiao.web.downloads import attachment_response

COVERED = "这一条的照片和附件已隐藏。请回到这一条，按“显示个人信息”再看，查看会留痕。"
NO_FILE_CHOSEN = "还没有选文件。请先选照片或文件，再按“上传”。"
MAX_ERRORS_SHOWN = 8


@dataclass(frozen=True)
class RowAttachments:
    """A row's attachments; `covered` if hidden because they reveal a masked person."""

    all: list[Attachment]
    covered: bool

    @property
    def pictures(self) -> list[Attachment]:
        return [attachment for attachment in self.all if attachment.is_picture]

    @property
    def papers(self) -> list[Attachment]:
        return [attachment for attachment in self.all if not attachment.is_picture]

    @property
    def limits(self) -> tuple[int, int]:
        return MAX_ATTACHMENT_BYTES // 1_000_000, MAX_FILES_PER_ROW


def owner_of(entry: RegisterRow) -> Any:
    """Return the object that owns the attachments: the shared event or person, else the row."""
    return entry.row if entry.shared is None else entry.shared


def list_attachments(request: HttpRequest, desk: Desk, entry: RegisterRow) -> RowAttachments:
    return RowAttachments(
        files_of(owner_of(entry)), covered=are_attachments_masked(request, desk, entry)
    )


def are_attachments_masked(request: HttpRequest, desk: Desk, entry: RegisterRow) -> bool:
    """Return whether the attachments are hidden until the row is unmasked.

    Rows titled by a masked name show that person's home, and a recording would identify a speaker
    who asked for secrecy.
    """
    private = entry.register.is_titled_by_person or getattr(entry.row, "secret", False)
    return private and not is_unmasked(request, desk, entry)


def get_attachment(desk: Desk, slug: str, pk: int, file: int) -> tuple[RegisterRow, Attachment]:
    """Return the row and its attachment. Raises Http404 for another row's file."""
    entry = get_row(desk, slug, pk)
    for attachment in files_of(owner_of(entry)):
        if attachment.pk == file:
            return entry, attachment
    raise Http404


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
        "register": entry.register,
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
        request,
        "desk/files/page.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if wrong else HTTPStatus.OK,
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
