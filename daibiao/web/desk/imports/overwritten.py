"""Restore or dismiss the overwritten records listed on the import page."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from daibiao.exchange.recovery.finding import changes
from daibiao.exchange.recovery.restoring import dismiss, restore
from daibiao.web.desk.imports.access import get_writable_desk

MAX_DIGITS = 18


@require_POST
def review_overwritten(request: HttpRequest) -> HttpResponse:
    """Restore each posted `number` of the user's township, or dismiss it if `dismiss` is set."""
    desk, by = get_writable_desk(request)
    posted = [n for n in request.POST.getlist("number") if n.isdecimal() and len(n) <= MAX_DIGITS]
    own = changes().filter(batch__township=desk.town, pk__in=posted)
    numbers = list(own.values_list("pk", flat=True))
    if "dismiss" in request.POST:
        count, failures = dismiss(numbers=numbers, by=by), list[str]()
        success = f"已确认{count}条记录无需恢复，不再提醒。"
    else:
        outcome = restore(numbers=numbers, by=by)
        count, failures = outcome.restored, outcome.failures
        success = f"已恢复{count}条记录。现记录可能沿用了原记录的电话、办理情况等内容，请核对。"
    for failure in failures:
        messages.error(request, failure)
    if count:
        messages.success(request, success)
    elif not failures:
        messages.info(request, "所选记录已处理，无需重复操作。")
    return redirect("import")
