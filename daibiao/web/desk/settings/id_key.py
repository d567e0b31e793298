"""Print, enter or reset the recovery code for encrypted identity numbers."""

from __future__ import annotations

from http import HTTPStatus

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.http import content_disposition_header
from django.utils.safestring import mark_safe
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.documents import docx, pdf
from daibiao.documents.html import fragment
from daibiao.documents.paper import Paper
from daibiao.files.rules import MEDIA, FileKind
from daibiao.lib.refusal import Refused
from daibiao.ops.backup import manual
from daibiao.ops.id_key import add_recovery_code, key_state, reset_key
from daibiao.ops.recovery_sheet import recovery_sheet
from daibiao.places.models import Township
from daibiao.web.desk.access import Desk
from daibiao.web.desk.settings.backups import require_backup_manager

CONFIRMATION_WORD = "清空"
WRITERS = {"docx": (docx.write, FileKind.WORD), "pdf": (pdf.write, FileKind.PDF)}


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def enter_recovery_code(request: HttpRequest) -> HttpResponse:
    """Take a recovery code. A wrong one is redisplayed, but only to the user who typed it."""
    desk, error_message = require_backup_manager(request), ""
    if request.method == "POST":
        try:
            key = add_recovery_code(code=request.POST.get("code", ""), by=desk.author)
        except Refused as error:
            error_message = str(error)
        else:
            messages.success(request, f"恢复码对了，{key.numbers - key.closed}个号码都能显示。")
            return redirect("settings-id-key")
    context = {
        "desk": desk,
        "key": key_state(),
        "wrong": error_message,
        "typed": request.POST.get("code", ""),
        "phrase": CONFIRMATION_WORD,
    }
    return render(
        request,
        "desk/settings/recovery_key.html",
        context,
        status=HTTPStatus.UNPROCESSABLE_ENTITY if error_message else HTTPStatus.OK,
    )


@never_cache
@require_POST
def show_recovery_sheet(request: HttpRequest) -> HttpResponse:
    """Show the recovery sheet as HTML, Word or PDF; every view is logged."""
    desk = require_backup_manager(request)
    try:
        paper = recovery_sheet(office_of(desk), desk.author)
    except Refused as error:
        messages.error(request, str(error))
        return redirect("settings-id-key")
    ending = request.POST.get("as", "")
    if ending in WRITERS:
        return _file(paper, ending)
    context = {"desk": desk, "paper": mark_safe(fragment(paper))}  # noqa: S308 - our own words
    return render(request, "desk/settings/recovery_sheet.html", context)


def office_of(desk: Desk) -> str:
    return desk.town.name if Township.objects.count() == 1 else "全部乡镇"


def _file(paper: Paper, ending: str) -> HttpResponse:
    write, kind = WRITERS[ending]
    response = HttpResponse(write(paper), content_type=MEDIA[kind])
    name = content_disposition_header(True, f"恢复码.{ending}")  # noqa: FBT003 - its own order
    response.headers["Content-Disposition"] = name or ""
    return response


@require_POST
def reset_id_key(request: HttpRequest) -> HttpResponse:
    """For a lost code: back up, erase the undecryptable numbers and create a new key."""
    desk = require_backup_manager(request)
    if request.POST.get("said", "").strip() != CONFIRMATION_WORD:
        messages.error(request, f"没有清空：请在框里写上“{CONFIRMATION_WORD}”两个字。")
        return redirect("settings-id-key")
    backup = manual.create_manual_backup()
    erased = reset_key(by=desk.author)
    messages.success(
        request,
        f"已清空{erased}个打不开的号码，换了新的密钥，请打印新的恢复码。"
        f"清空以前备份了一份：{backup.name}。",
    )
    return redirect("settings-id-key")
