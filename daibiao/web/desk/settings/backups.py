"""Create, download and restore backups."""

from __future__ import annotations

import os
from http import HTTPStatus
from pathlib import Path

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.lib.refusal import Refused
from daibiao.ops.backup import manual, second_copy
from daibiao.ops.backup.encryption import decrypted
from daibiao.ops.error_messages import describe_error
from daibiao.ops.id_key import try_code
from daibiao.registers.author import Author
from daibiao.registers.id_keys import get_key_ring
from daibiao.web.desk.access import Desk, get_desk, may_manage_backups

NOT_YOURS = "备份里有几个乡镇的台账和全部账号，只有系统管理员可以保存和恢复。"
CONFIRMATION_WORD = "恢复"
EXAMPLE_PLACE = r"E:\ 或 \\192.168.1.5\共享" if os.name == "nt" else "/media/用户名/U盘"


def require_backup_manager(request: HttpRequest) -> Desk:
    """Return the desk, or raise PermissionDenied if the user may not manage backups."""
    desk = get_desk(request)
    if not may_manage_backups(desk):
        raise PermissionDenied(NOT_YOURS)
    return desk


@require_http_methods(["GET", "POST"])
def list_backups(request: HttpRequest) -> HttpResponse:
    desk = require_backup_manager(request)
    if request.method == "POST":
        path = manual.create_manual_backup()
        copy = second_copy.synchronize()
        is_copied = copy.folder and not copy.problem
        advice = "第二份也已存好。" if is_copied else "请下载一份，存到U盘或另一台电脑上。"
        messages.success(request, f"已备份：{path.name}。{advice}")
        return redirect("settings-backups")
    return _page(request, desk)


def _page(request: HttpRequest, desk: Desk, status: int = HTTPStatus.OK) -> HttpResponse:
    context = {
        "desk": desk,
        "kept": manual.list_backups(),
        "phrase": CONFIRMATION_WORD,
        "room": manual.free_bytes(),
        "copy": second_copy.load(),
        "places": second_copy.suggested_places(),
        "place": request.POST.get("place", ""),
        "example": EXAMPLE_PLACE,
        "is_printed": get_key_ring().is_printed,
    }
    return render(request, "desk/settings/backups.html", context, status=status)


@require_POST
def choose_second_place(request: HttpRequest) -> HttpResponse:
    desk = require_backup_manager(request)
    # Windows' "copy as path" puts quotation marks around it.
    place = request.POST.get("drive") or request.POST.get("place", "").strip().strip('"')
    if "stop" in request.POST:
        second_copy.disable(desk.author)
        messages.success(request, "不再存第二份备份。已经存过去的没有删除。")
    elif not place:
        messages.error(request, "请填写存放位置。")
    else:
        try:
            second_copy.set_destination(Path(place), desk.author)
        except (Refused, OSError) as error:
            messages.error(request, describe_error(error))
            return _page(request, desk, status=HTTPStatus.UNPROCESSABLE_ENTITY)
        messages.success(request, "第二份备份已存好，以后每天自动存。")
    return redirect("settings-backups")


@require_safe
def download_backup(request: HttpRequest, name: str) -> FileResponse:
    desk = require_backup_manager(request)
    path = manual.find_backup(name)
    if path is None:
        raise Http404
    manual.log_use("export", path, desk.author)
    return FileResponse(path.open("rb"), as_attachment=True, filename=path.name)


@require_POST
def restore_backup(request: HttpRequest) -> HttpResponse:
    """Restore the uploaded backup, else the chosen stored one; everyone must log in again."""
    by = Author(
        name=require_backup_manager(request).author.name
    )  # the account may be gone afterwards
    if request.POST.get("said", "").strip() != CONFIRMATION_WORD:
        messages.error(request, f"没有恢复：请在框里写上“{CONFIRMATION_WORD}”两个字。")
        return redirect("settings-backups")
    code = request.POST.get("code", "").strip()
    upload = request.FILES.get("file")
    path = (
        manual.save_upload(upload.chunks())
        if upload
        else manual.find_backup(request.POST.get("name", ""))
    )
    if path is None:
        messages.error(request, "没有恢复：请选一份备份。")
        return redirect("settings-backups")
    try:
        with decrypted(path, code) as plain:
            _, before = manual.replace_with(plain)
    except Refused as error:
        messages.error(request, f"没有恢复，现在的台账没有变。{error}")
        return redirect("settings-backups")
    finally:
        if upload:
            path.unlink(missing_ok=True)
    manual.log_use("restore", path, by)
    request.session.flush()  # its row is gone, and saving it would turn this page into a 400
    closed, wrong = try_code(code, by)
    context = {"before": before.name, "closed": closed, "wrong": wrong}
    return render(request, "desk/settings/restored.html", context)
