"""List, assign and close the review opinions (审议意见) and decisions (议定事项) of a meeting."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from daibiao.congress.models import PresidiumMeeting
from daibiao.lib.numbered_items import listed
from daibiao.lib.typed_dates import Timing
from daibiao.registers.author import Author
from daibiao.supervision.actions import Entry, close, follow_ups, hand_over, list_follow_ups
from daibiao.supervision.models import FollowUp, SpecialReport
from daibiao.web.date_fields import read_day
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.meeting.access import parse_key
from daibiao.web.desk.rows.access import get_row, must_write, title_of

NAMES = {
    "special-reports": "审议意见",
    "presidium-meetings": "议定事项",
    "sessions": "会议交办事项",
}


@require_http_methods(["GET", "HEAD", "POST"])
def manage_follow_ups(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    if slug not in NAMES:
        raise Http404
    register_row = get_row(desk, slug, pk)
    entry = (desk.town, slug, pk)
    if request.method == "POST":
        must_write(desk)
        try:
            messages.success(request, _handle_post(entry, request.POST, desk.author))
        except ValidationError as error:
            messages.error(request, "；".join(error.messages))
        else:
            return redirect("follow-ups", slug=slug, pk=pk)
    rows = follow_ups(entry)
    context = {
        "desk": desk,
        "register": register_row.register,
        "row": register_row.row,
        "title": title_of(register_row),
        "name": NAMES[slug],
        "rows": rows,
        "waiting": sum(row.handed_over_on is None for row in rows),
        "closed": sum(row.closed_on is not None for row in rows),
        "proposed": request.POST.get("texts") or _unlisted_decisions(register_row.row, rows),
        "sent": request.POST,
        "today": timezone.localdate(),
    }
    return render(request, "desk/supervision/follow_up.html", context)


def _unlisted_decisions(row: Any, rows: Iterable[FollowUp]) -> str:
    """Return a presidium meeting's decisions that have no follow-up yet, one per line."""
    listed = {follow_up.text for follow_up in rows}
    decision = getattr(row, "decision", "") if isinstance(row, PresidiumMeeting) else ""
    lines = (line.strip(" 。") for line in re.split(r"[；;\n]", decision))
    return "\n".join(line for line in lines if line and line not in listed)


def _handle_post(entry: Entry, posted: QueryDict, by: Author) -> str:
    """Return the success message. Raises ValidationError."""
    today = timezone.localdate()
    if "texts" in posted:
        texts = listed(posted.get("texts", ""))
        return _list(entry, texts, by)
    if "unit" in posted:
        deadline = posted.get("until", "").strip()
        on = read_day(posted.get("on", "").strip() or "今天")
        until = read_day(deadline, Timing.FUTURE, after=on) if deadline else None
        count = hand_over(entry=entry, unit=posted.get("unit", ""), on=on, until=until, by=by)
        return f"已转交{count}条。"
    township, register, row = entry
    rows = FollowUp.objects.filter(township=township, book=register, row=row)
    follow_up = get_object_or_404(rows, pk=parse_key(posted.get("close", "")))
    close(follow_up=follow_up, outcome=posted.get("outcome", ""), on=today, by=by)
    return "已销号。"


def _list(entry: Entry, texts: Iterable[str], by: Author) -> str:
    """List the follow-ups and say what that means for the count recorded with the report."""
    _, register, row = entry
    recorded = SpecialReport.objects.get(pk=row).opinions if register == "special-reports" else None
    message = f"已列出{list_follow_ups(entry=entry, texts=texts, by=by)}条。"
    total = len(follow_ups(entry))
    if not recorded or recorded == total:
        return message
    if recorded > total:
        return f"{message}台账登记的审议意见仍为{recorded}条，还有{recorded - total}条未列出。"
    return f"{message}台账登记的审议意见由{recorded}条改为{total}条。"
