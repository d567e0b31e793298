"""Verify a town's signing key by check digits read out over the telephone."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_POST

from daibiao.rollup.actions import accept_key, forget_key
from daibiao.rollup.queries import taken_by
from daibiao.web.county.access import get_county_context


@require_POST
def accept_town_key(request: HttpRequest, pk: int) -> HttpResponse:
    office = get_county_context(request)
    received = get_object_or_404(taken_by(office.county), pk=pk)
    try:
        accept_key(sender=received.sender, heard=request.POST.get("heard", ""), by=office.author)
    except ValidationError as error:
        messages.error(request, error.messages[0])
    else:
        messages.success(
            request, f"{received.sender}的核对码一致。以后这个镇的文件直接收，不用再问。"
        )
    return redirect("county-file", pk=pk)


@require_POST
def forget_town_key(request: HttpRequest, pk: int) -> HttpResponse:
    """Forget a town's key: it has a new computer, or the file came from someone else."""
    office = get_county_context(request)
    received = get_object_or_404(taken_by(office.county), pk=pk)
    forget_key(sender=received.sender, by=office.author)
    if received.trusted:
        message = f"已忘掉{received.sender}原来的密钥。收下一份时请再打电话核对。"
        messages.success(request, message)
        return redirect("county-file", pk=pk)
    messages.success(request, "那份核对码不一致的文件已删除。")
    return redirect("county-files")
