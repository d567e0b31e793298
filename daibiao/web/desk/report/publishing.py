"""Publish an edition behind the QR code on a home's wall, or withdraw it."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.registers.author import NotAllowed
from daibiao.reports.signing.publishing import publish, unpublish
from daibiao.web.desk.report.editions import get_edition


@require_POST
def publish_edition(request: HttpRequest, report: int, edition: int) -> HttpResponse:
    desk, row = get_edition(request, report, edition)
    is_withdrawal = request.POST.get("do") == "back"
    try:
        if is_withdrawal:
            unpublish(edition=row, by=desk.author)
        else:
            publish(edition=row, on=timezone.localdate(), by=desk.author)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    message = (
        "不再公开，几分钟后群众就看不到了。"
        if is_withdrawal
        else "已公开：扫代表之家的码就能看到。"
    )
    messages.success(request, message)
    return redirect("report-edition", report, edition)
