"""县里的通知: the county's notices to this town, and its read receipts."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.lib.sheets.model import UnreadableFile
from daibiao.rollup.asking_tables import EnclosureRejected, UploadedTable, send_back
from daibiao.rollup.circulars import confirm_read
from daibiao.rollup.models import Returned
from daibiao.rollup.queries import circulars_to
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.enclosed import download_response
from daibiao.web.paging import Page

NOTICES_A_PAGE = 30


@require_safe
def list_notices(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    circulars = circulars_to(desk.town)
    page = Page.asked(request, circulars.count(), NOTICES_A_PAGE)
    context = {"desk": desk, "circulars": circulars[page.stretch], "page": page}
    return render(request, "desk/above/notices.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def show_notice(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a notice. Only a POST by the town marks it as read."""
    desk = get_desk(request)
    receipt = get_object_or_404(circulars_to(desk.town), circular=pk)
    if request.method == "POST":
        must_write(desk)
        confirm_read(receipt=receipt, by=desk.author)
        messages.success(request, "已告知县里：已阅。")
        return redirect("above-notice", pk=pk)
    context = {"desk": desk, "receipt": receipt, "notice": receipt.circular}
    context["kept_at"] = "above-notice-file"
    context["form"] = receipt.circular.enclosures.filter(is_form=True).first()
    context["returned"] = Returned.objects.filter(receipt=receipt).first()
    return render(request, "desk/above/notice.html", context)


@require_safe
def download_enclosure(request: HttpRequest, pk: int, file: int) -> HttpResponseBase:
    """Download an enclosure."""
    receipt = get_object_or_404(circulars_to(get_desk(request).town), circular=pk)
    enclosure = get_object_or_404(receipt.circular.enclosures, pk=file)
    return download_response(enclosure.name, enclosure.content)


@require_POST
def return_table(request: HttpRequest, pk: int) -> HttpResponse:
    """Return the filled table to the county; a later upload replaces it."""
    desk = get_desk(request)
    must_write(desk)
    receipt = get_object_or_404(circulars_to(desk.town), circular=pk)
    upload = request.FILES.get("table")
    if upload is None:
        messages.error(request, "请先选填好的表，再点“交回”。")
        return redirect("above-notice", pk=pk)
    try:
        file = UploadedTable(upload.name or "填报表.xlsx", upload.read())
        send_back(receipt=receipt, file=file, by=desk.author)
        confirm_read(receipt=receipt, by=desk.author)
    except (EnclosureRejected, UnreadableFile) as error:
        messages.error(request, str(error))
    else:
        messages.success(request, "已交回。需要更正的，改好后再交一次。")
    return redirect("above-notice", pk=pk)
