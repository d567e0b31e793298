"""The page that lists personal data past its retention period, for the clerk to decide on."""

from __future__ import annotations

import re
from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.lib.refusal import Refused
from daibiao.ops.error_messages import describe_error
from daibiao.ops.retention import Category, erase, expired_rows, retention_periods
from daibiao.people.models import Role
from daibiao.web.desk.access import Desk, get_desk

MAX_SHOWN = 100
ONLY_THE_CLERK = "到期的个人信息由本乡镇人大干事处理。"


@require_http_methods(["GET", "HEAD", "POST"])
def review_expired_data(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    if desk.identity.role != Role.CLERK:
        raise PermissionDenied(ONLY_THE_CLERK)
    if request.method == "POST":
        data = request.POST
        keys = [int(key) for key in data.getlist("row") if re.fullmatch(r"[0-9]{1,15}", key)]
        try:
            count = erase(
                desk.town, data.get("category", ""), keys, data.get("reason", ""), desk.author
            )
        except (Refused, ValidationError) as error:
            messages.error(request, describe_error(error))
        else:
            messages.success(request, f"已删除{count}条记录里的个人信息。")
        return redirect("settings-retention")
    sections = [_section(desk, *period) for period in retention_periods(desk.town).items()]
    return render(request, "desk/settings/retention.html", {"desk": desk, "sections": sections})


def _section(desk: Desk, category: Category, years: int | None) -> dict[str, object]:
    section: dict[str, object] = {
        "category": category,
        "years": years,
        "can_erase": category.erase is not None,
    }
    if years is not None:
        rows = expired_rows(desk.town, category, years)
        section["total"] = rows.count()
        section["rows"] = [(row, *_describe(category, row)) for row in rows[:MAX_SHOWN]]
    return section


def _describe(category: Category, row: Any) -> tuple[str, str]:
    """Return a label that names no member of the public, and the record's URL if it has one."""
    match category.code:
        case "speakers":
            return f"群众意见第{row.pk}号", reverse("row", args=["opinions", row.pk])
        case "households":
            return f"联系户第{row.pk}号", reverse("household", args=[row.pk])
        case "voters":
            return str(row), reverse("election", args=[row.pk])
    return f"{row.person}，{row}", ""
