"""Create, download and restore backups."""

from __future__ import annotations

import os
from pathlib import Path

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.lib.refusal import Refused
from daibiao.ops.backup import manual, second_copy
from daibiao.ops.backup.encryption import decrypted
from daibiao.ops.error_messages import describe_error
from daibiao.ops.id_key import try_code
from daibiao.registers.author import Author
from daibiao.registers.id_keys import get_key_ring
from daibiao.web.desk.access import Desk, get_desk, may_manage_backups
from daibiao.web.desk.settings.forms import ConfirmationForm
from daibiao.web.form_input import (
    PresenceField,
    status_of,
)

NOT_YOURS = "备份里有几个乡镇的台账和全部账号，只有系统管理员可以保存和恢复。"
CONFIRMATION_WORD = "恢复"
EXAMPLE_PLACE = r"E:\ 或 \\192.168.1.5\共享" if os.name == "nt" else "/media/用户名/U盘"


class SecondPlaceForm(forms.Form):
    """A typed `place`, the button of a `drive` that was found, or the button `stop`."""

    place = forms.CharField(label="存放位置", required=False)
    drive = forms.CharField(required=False, strip=False, widget=forms.HiddenInput)
    stop = PresenceField()

    def clean(self) -> None:
        if self.errors:
            return
        cleaned = self.cleaned_data
        # Windows' "copy as path" puts quotation marks around it.
        cleaned["place"] = cleaned["drive"] or cleaned["place"].strip('"')
        if not cleaned["place"] and not cleaned["stop"]:
            self.add_error("place", "请填写存放位置。")


class RestoreForm(ConfirmationForm):
    """An uploaded `file`, or else the stored backup `name`."""

    word = CONFIRMATION_WORD
    name = forms.CharField(label="用哪一份", required=False)
    file = forms.FileField(label="备份文件", required=False)
    code = forms.CharField(label="恢复码", required=False)

    def clean(self) -> None:
        cleaned = self.cleaned_data
        cleaned["stored"] = manual.find_backup(cleaned.get("name", ""))
        if not cleaned.get("file") and cleaned["stored"] is None:
            self.add_error("name", "没有恢复：请选一份备份。")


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


def _page(
    request: HttpRequest,
    desk: Desk,
    *,
    second: SecondPlaceForm | None = None,
    restore: RestoreForm | None = None,
) -> HttpResponse:
    context = {
        "desk": desk,
        "kept": manual.list_backups(),
        "phrase": CONFIRMATION_WORD,
        "room": manual.free_bytes(),
        "copy": second_copy.load(),
        "places": second_copy.suggested_places(),
        "second": second,
        "restore": restore,
        "example": EXAMPLE_PLACE,
        "is_printed": get_key_ring().is_printed,
    }
    return render(request, "desk/settings/backups.html", context, status=status_of(second, restore))


@require_POST
def choose_second_place(request: HttpRequest) -> HttpResponse:
    desk = require_backup_manager(request)
    form = SecondPlaceForm(request.POST)
    if form.is_valid():
        try:
            if form.cleaned_data["stop"]:
                second_copy.disable(desk.author)
                messages.success(request, "不再存第二份备份。已经存过去的没有删除。")
            else:
                second_copy.set_destination(Path(form.cleaned_data["place"]), desk.author)
                messages.success(request, "第二份备份已存好，以后每天自动存。")
        except (Refused, OSError) as error:
            form.add_error("place", describe_error(error))
        else:
            return redirect("settings-backups")
    return _page(request, desk, second=form)


@require_safe
def download_backup(request: HttpRequest, name: str) -> FileResponse:
    desk = require_backup_manager(request)
    path = manual.find_backup(name)
    if path is None:
        raise Http404
    manual.log_use("export", path, desk.author)
    return FileResponse(path.open("rb"), as_attachment=True, filename=path.name)


@never_cache
@sensitive_post_parameters("code")
@require_POST
def restore_backup(request: HttpRequest) -> HttpResponse:
    """Restore the uploaded backup, else the chosen stored one; everyone must log in again."""
    desk = require_backup_manager(request)
    by = Author(name=desk.author.name)  # the account may be gone afterwards
    form = RestoreForm(request.POST, request.FILES, auto_id="%s")
    if not form.is_valid():
        return _refuse_restore(request, desk, form)
    code, upload = form.cleaned_data["code"], form.cleaned_data["file"]
    path = manual.save_upload(upload.chunks()) if upload else form.cleaned_data["stored"]
    try:
        with decrypted(path, code) as plain:
            _, before = manual.replace_with(plain)
    except Refused as error:
        form.add_error("file" if upload else "name", f"没有恢复，现在的台账没有变。{error}")
        return _refuse_restore(request, desk, form)
    finally:
        if upload:
            path.unlink(missing_ok=True)
    manual.log_use("restore", path, by)
    request.session.flush()  # its row is gone, and saving it would turn this page into a 400
    closed, wrong = try_code(code, by)
    context = {"before": before.name, "closed": closed, "wrong": wrong}
    return render(request, "desk/settings/restored.html", context)


def _refuse_restore(request: HttpRequest, desk: Desk, form: RestoreForm) -> HttpResponse:
    if form["file"].data and not form.has_error("file"):
        # Browsers empty a file field, so the next attempt would fall back on a stored backup.
        form.add_error("file", "请重新选择备份文件。")
    return _page(request, desk, restore=form)
