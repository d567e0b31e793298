"""Download a notice's enclosures, the tables that towns returned, and their total."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_safe

from daibiao.lib.sheets.model import UnreadableFile
from daibiao.rollup.asking_tables import EnclosureRejected, sum_returned_tables
from daibiao.rollup.models import Enclosure, Returned
from daibiao.rollup.queries import circulars_of
from daibiao.web.county.access import get_county_context
from daibiao.web.enclosed import download_response


@require_safe
def download_enclosure(request: HttpRequest, pk: int, file: int) -> HttpResponseBase:
    office = get_county_context(request)
    enclosure = get_object_or_404(Enclosure, pk=file, circular=pk, circular__county=office.county)
    return download_response(enclosure.name, enclosure.content)


@require_safe
def download_returned_table(request: HttpRequest, pk: int, town: str) -> HttpResponseBase:
    office = get_county_context(request)
    returned_tables = Returned.objects.filter(
        receipt__circular=pk, receipt__circular__county=office.county
    )
    table = get_object_or_404(
        returned_tables.select_related("receipt__township"), receipt__township__code=town
    )
    return download_response(f"{table.receipt.township}-{table.name}", table.content)


@require_safe
def download_total(request: HttpRequest, pk: int) -> HttpResponseBase:
    """A row for each town and a total; without `?towns`, a form of items keeps its own layout."""
    office = get_county_context(request)
    circular = get_object_or_404(circulars_of(office.county), pk=pk)
    try:
        summary = sum_returned_tables(circular)
    except (EnclosureRejected, UnreadableFile) as error:
        messages.error(request, str(error))
        return redirect("county-notice", pk=pk)
    return download_response(
        summary.name,
        summary.content if "towns" in request.GET else summary.in_form or summary.content,
    )
