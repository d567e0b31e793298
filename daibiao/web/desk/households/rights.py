"""A household's data rights: a copy of its data, and erasure."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.http import content_disposition_header
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.documents import docx
from daibiao.entries.actions import log_data_copy
from daibiao.files.rules import MEDIA, FileKind
from daibiao.households.actions import withdraw_incomes
from daibiao.households.forgetting import anonymize_household
from daibiao.registers.voiding import NeedsReason
from daibiao.web.desk.households.paper import build_data_copy
from daibiao.web.desk.households.views import (
    REGISTER_SLUG,
    SENT,
    HouseholdContext,
    get_household_context,
)
from daibiao.web.desk.rows.asking import ONLY_THE_CLERK, may_unmask


def _household_for_clerk(request: HttpRequest, pk: int) -> HouseholdContext:
    home = get_household_context(request, pk)
    if not may_unmask(home.desk, REGISTER_SLUG):
        raise PermissionDenied(ONLY_THE_CLERK)
    return home


@require_http_methods(["GET", "POST"])
def download_data_copy(request: HttpRequest, pk: int) -> HttpResponse:
    """On POST, download the Word file and log that it was made."""
    home = _household_for_clerk(request, pk)
    if request.method == "GET":
        return render(request, "desk/households/copy.html", {"desk": home.desk, "home": home})
    content = docx.write(build_data_copy(home.entry))
    log_data_copy(entry=home.entry, by=home.desk.author)
    response = HttpResponse(content, content_type=MEDIA[FileKind.WORD])
    name = f"联系户资料第{pk}号.docx"
    response.headers["Content-Disposition"] = content_disposition_header(True, name) or ""  # noqa: FBT003 - its own order
    return response


@require_POST
def withdraw_household(request: HttpRequest, pk: int) -> HttpResponse:
    home = _household_for_clerk(request, pk)
    years = withdraw_incomes(household=home.row, by=home.desk.author)
    messages.success(request, f"已按本人要求删除{years}年的收入，页面和以后的导出里都没有了。")
    return redirect("household", pk=pk)


@require_http_methods(["GET", "POST"])
def erase_household(request: HttpRequest, pk: int) -> HttpResponse:
    home = _household_for_clerk(request, pk)
    error = ""
    if request.method == "POST":
        try:
            rows = anonymize_household(
                household=home.row, reason=request.POST.get("reason", ""), by=home.desk.author
            )
        except NeedsReason:
            error = "请写明提出人和日期，例如：户主本人11月18日来电要求。"
        else:
            messages.success(
                request, f"个人信息已从 {rows} 条登记里删除，户数、户次和收入的合计不变。"
            )
            return redirect("household", pk=pk)
    context = {"desk": home.desk, "home": home, "wrong": error}
    return render(request, "desk/households/forget.html", context, status=SENT if error else 200)
