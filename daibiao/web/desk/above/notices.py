"""县里的通知: the county's notices to this town, and its read receipts."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.lib.sheets.model import UnreadableFile
from daibiao.rollup.asking_tables import Brought, NotSent, send_back
from daibiao.rollup.circulars import confirm_read
from daibiao.rollup.models import Returned
from daibiao.rollup.queries import circulars_to
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.enclosed import saved
from daibiao.web.paging import Page

NOTICES_A_PAGE = 30


@require_safe
def notices(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    circulars = circulars_to(desk.town)
    page = Page.asked(request, circulars.count(), NOTICES_A_PAGE)
    context = {"desk": desk, "circulars": circulars[page.stretch], "page": page}
    return render(request, "desk/above/notices.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def notice(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a notice. Only a POST by the town marks it as read."""
    desk = desk_of(request)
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
def file(request: HttpRequest, pk: int, file: int) -> HttpResponseBase:
    """Download an enclosure."""
    receipt = get_object_or_404(circulars_to(desk_of(request).town), circular=pk)
    enclosure = get_object_or_404(receipt.circular.enclosures, pk=file)
    return saved(enclosure.name, enclosure.content)


@require_POST
def send(request: HttpRequest, pk: int) -> HttpResponse:
    """Return the filled table to the county; a later upload replaces it."""
    desk = desk_of(request)
    must_write(desk)
    receipt = get_object_or_404(circulars_to(desk.town), circular=pk)
    upload = request.FILES.get("table")
    if upload is None:
        messages.error(request, "请先选填好的表，再点“交回”。")
        return redirect("above-notice", pk=pk)
    try:
        file = Brought(upload.name or "填报表.xlsx", upload.read())
        send_back(receipt=receipt, file=file, by=desk.author)
        confirm_read(receipt=receipt, by=desk.author)
    except (NotSent, UnreadableFile) as error:
        messages.error(request, str(error))
    else:
        messages.success(request, "已交回。需要更正的，改好后再交一次。")
    return redirect("above-notice", pk=pk)
