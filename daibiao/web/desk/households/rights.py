"""A household's data rights: a copy of its data, and erasure."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.http import content_disposition_header
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.documents import docx
from daibiao.entries.actions import note_copy
from daibiao.files.rules import MEDIA, FileKind
from daibiao.households.actions import withdraw_incomes
from daibiao.households.forgetting import forget
from daibiao.registers.voiding import NeedsReason
from daibiao.web.desk.households.paper import paper_of
from daibiao.web.desk.households.views import BOOK, SENT, Home, home_of
from daibiao.web.desk.rows.asking import ONLY_THE_CLERK, may_open


def _household_for_clerk(request: HttpRequest, pk: int) -> Home:
    home = home_of(request, pk)
    if not may_open(home.desk, BOOK):
        raise PermissionDenied(ONLY_THE_CLERK)
    return home


@require_http_methods(["GET", "POST"])
def copy(request: HttpRequest, pk: int) -> HttpResponse:
    """On POST, download the Word file and log that it was made."""
    home = _household_for_clerk(request, pk)
    if request.method == "GET":
        return render(
            request, "desk/households/export_personal_data.html", {"desk": home.desk, "home": home}
        )
    content = docx.write(paper_of(home.entry))
    note_copy(entry=home.entry, by=home.desk.author)
    response = HttpResponse(content, content_type=MEDIA[FileKind.WORD])
    name = f"联系户资料第{pk}号.docx"
    response.headers["Content-Disposition"] = content_disposition_header(True, name) or ""  # noqa: FBT003 - its own order
    return response


@require_POST
def withdraw(request: HttpRequest, pk: int) -> HttpResponse:
    home = _household_for_clerk(request, pk)
    years = withdraw_incomes(household=home.row, by=home.desk.author)
    messages.success(request, f"已按本人要求删除{years}年的收入，页面和以后的导出里都没有了。")
    return redirect("household", pk=pk)


@require_http_methods(["GET", "POST"])
def forgetting(request: HttpRequest, pk: int) -> HttpResponse:
    home = _household_for_clerk(request, pk)
    error = ""
    if request.method == "POST":
        try:
            rows = forget(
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
    return render(
        request, "desk/households/erase_personal_data.html", context, status=SENT if error else 200
    )
