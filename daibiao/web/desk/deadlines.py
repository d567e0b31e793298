"""到期提醒: deadlines across all registers, with their owners, derivation and reminders."""

from __future__ import annotations

import io
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from daibiao.catalogue import BY_SLUG
from daibiao.documents import pdf
from daibiao.lib.date_text import format_month_day
from daibiao.lib.refusal import Refused
from daibiao.places.limits import limits_of
from daibiao.places.queries import calendar
from daibiao.plans.queries import year_plan
from daibiao.registers.due import Due
from daibiao.reminders.actions import urge
from daibiao.reminders.backlog import DISPUTE_OUTCOMES, settle
from daibiao.reminders.digest import build_sheet
from daibiao.reminders.models import Urging, Way
from daibiao.reminders.notifications import remind_unit
from daibiao.reminders.parties import PARTY_MODELS, PartyIndex, index_parties
from daibiao.reminders.queries import clock_of, dues_of, urged_lately
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.home.due_items import group_due_items
from daibiao.web.desk.rows.access import get_row, must_write

HEADINGS = {"unit": "承办单位", "village": "村", "deputy": "代表"}
UNIT_HAS_NO_ACCOUNT = "承办单位还没有能登录的账号，消息没有发出。请打电话，或者先给它开账号。"
PAUSES = (3, 7, 15, 30)  # days


@dataclass(frozen=True)
class FilterChoice:
    """One drop-down of the filter bar."""

    name: str
    heading: str
    options: Sequence[tuple[str, str]]
    chosen: str


@require_safe
def list_deadlines(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    today = timezone.localdate()
    everything = _dues(desk)
    parties = index_parties(everything)
    dues = [due for due in everything if _matches_filters(request, due, parties)]
    days = calendar()
    groups = group_due_items(dues, today, urged_lately(desk.town, today), days)
    context = {
        "desk": desk,
        "today": today,
        "groups": groups,
        "number": sum(group.number for group in groups),
        "choices": _choices(request, everything, parties),
        "is_narrowed": len(dues) < len(everything),
        "ways": Way.choices,
        "outcomes": DISPUTE_OUTCOMES,
        "pauses": PAUSES,
    }
    return render(request, "desk/due/page.html", context)


def _dues(desk: Desk) -> list[Due]:
    today = timezone.localdate()
    plan = year_plan(desk.town, today)
    return dues_of(desk.town, today, plan, desk.period, limits_of(desk.town, today), all_open=True)


def _matches_filters(request: HttpRequest, due: Due, parties: PartyIndex) -> bool:
    sides = [
        (side, int(key)) for side in PARTY_MODELS if (key := request.GET.get(side, "")).isdecimal()
    ]
    return request.GET.get("book", due.register) in {"", due.register} and parties.is_of(due, sides)


def _choices(request: HttpRequest, dues: Sequence[Due], parties: PartyIndex) -> list[FilterChoice]:
    """Only what has something due can be chosen."""
    register_slugs = dict.fromkeys(due.register for due in dues)
    options = [("book", "台账", [(slug, BY_SLUG[slug].name) for slug in register_slugs])]
    for side, names in parties.names.items():
        options.append((side, HEADINGS[side], [(str(key), name) for key, name in names.items()]))
    return [
        FilterChoice(name, heading, choices, request.GET.get(name, ""))
        for name, heading, choices in options
    ]


@require_POST
def record_reminder(request: HttpRequest) -> HttpResponse:
    """Record a reminder and the day for the next one; the deadline is unchanged."""
    desk = get_desk(request)
    must_write(desk)
    slug, row = request.POST.get("book", ""), request.POST.get("row", "")
    pause = request.POST.get("pause", "")
    if slug not in BY_SLUG or not row.isdecimal() or pause not in map(str, PAUSES):
        raise Http404
    get_row(desk, slug, int(row))  # 404 for another town's row
    today = timezone.localdate()
    urging = Urging(
        township=desk.town,
        register=slug,
        row=int(row),
        kind=request.POST.get("kind", ""),
        urged_on=today,
        quiet_until=today + timedelta(days=int(pause)),
        way=request.POST.get("way", ""),
        words=request.POST.get("words", "").strip(),
    )
    if urging.way == Way.MESSAGE and not _notify_units(desk, urging):
        messages.error(request, UNIT_HAS_NO_ACCOUNT)
        return redirect("dues")
    try:
        urge(urging=urging, by=desk.author)
    except ValidationError as error:
        messages.error(request, "；".join(error.messages))
    else:
        until = urging.quiet_until
        messages.success(request, f"已登记催办，期限照算。{format_month_day(until)}再催。")
    return redirect("dues")


def _notify_units(desk: Desk, urging: Urging) -> int:
    """Message the responsible units, and return the number of accounts notified."""
    clock = (urging.register, urging.row, urging.kind)
    dues = [due for due in _dues(desk) if clock_of(due) == clock]
    parties = index_parties(dues).of.get((urging.register, urging.row), ())
    units = [key for side, key in parties if side == "unit"]
    today = urging.urged_on
    return sum(
        remind_unit(town=desk.town, unit=unit, due=due, today=today)
        for due in dues
        for unit in units
    )


@require_safe
def print_digest(request: HttpRequest) -> FileResponse:
    """The list of the day on one sheet."""
    desk = get_desk(request)
    today = timezone.localdate()
    sheet = build_sheet(desk.town, today, _dues(desk))
    rows = tuple(tuple(map(desk.mask_text, row)) for row in sheet.rows)
    content = pdf.write_register(replace(sheet, rows=rows))
    name = f"{desk.town}人大待办清单{today:%Y%m%d}.pdf"
    return FileResponse(io.BytesIO(content), filename=name, content_type="application/pdf")


@require_POST
def close_backlog(request: HttpRequest) -> HttpResponse:
    """Close the ticked matters of the backlog."""
    desk = get_desk(request)
    must_write(desk)
    keys, reason = set(request.POST.getlist("matter")), request.POST.get("reason", "").strip()
    try:
        count = settle(
            town=desk.town,
            keys=keys,
            reason=reason,
            today=timezone.localdate(),
            by=desk.author,
            outcome=request.POST.get("outcome", ""),
        )
    except Refused as error:
        messages.error(request, str(error))
    except ValidationError as error:
        messages.error(request, "；".join(error.messages))
    else:
        messages.success(request, f"已按今天的日期办结{count}件，以往的统计不变。")
    return redirect("dues")
