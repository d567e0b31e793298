"""Undo a whole import within seven days."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.exchange.actions import undo as take_back
from daibiao.lib.refusal import Refused
from daibiao.web.desk.imports.access import get_batch
from daibiao.web.desk.imports.listing import TOO_LATE, summarise_batch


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
