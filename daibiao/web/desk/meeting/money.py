"""误工补贴 of a meeting: proposed from who came, corrected, signed for, paid, perhaps returned."""

from __future__ import annotations

from datetime import datetime, time
from decimal import Decimal, InvalidOperation
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from daibiao.congress.actions import sitting_of
from daibiao.entries.meeting import members_of
from daibiao.events.models import Event
from daibiao.events.presence import Span
from daibiao.lib.refusal import Refused
from daibiao.money.actions import come_back, draw_up, keep_card, pay, take_off_list
from daibiao.money.models import Subsidy
from daibiao.money.payments import budgeted, cards_in, list_of, payees, spent, total
from daibiao.places.queries import parameter
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason
from daibiao.web.days import read_day
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.meeting.asking import meeting_of, writing
from daibiao.web.desk.roll.asking import known_at

FROM, TO = time(8), time(17)  # of a day whose hours nobody has written down
EVERYBODY = 2
MOST_DAYS = Decimal(30)


def held(event: Event) -> Span:
    """From the opening to the end; whole days where they were not noted on the days themselves."""
    first = event.held_on or timezone.localdate()
    last, sitting = event.ended_on or first, sitting_of(event)
    opened, closed = sitting.opened_at, sitting.closed_at
    if opened and closed and first <= timezone.localtime(opened).date() <= last:
        return opened, closed
    zone = timezone.get_current_timezone()
    return datetime.combine(first, FROM, zone), datetime.combine(last, TO, zone)


@require_safe
def page(request: HttpRequest, pk: int) -> HttpResponse:
    desk = desk_of(request)
    event = meeting_of(desk, pk)
    rows, known = list_of(event), known_at(desk, event)
    context = {
        "desk": desk,
        "event": event,
        "here": "money",
        "sitting": sitting_of(event),
        "rows": [(row, known.called(row.deputy) if row.deputy else "") for row in rows],
        "waiting": sum(row.standing == Standing.PLANNED for row in rows),
        "total": total(rows),
        **proposal(desk, event),
        **_budget(desk, event),
    }
    return render(request, "desk/meeting/money.html", context)


def proposal(desk: Desk, event: Event) -> dict[str, Any]:
    """By the local rule and the rate that hold on the day of the meeting."""
    on = event.held_on or timezone.localdate()
    rate, whom = (parameter(f"subsidy.{name}", desk.town, on) for name in ("per_day", "whom"))
    people = payees(event, held(event), members_of(event), everybody=whom.value == EVERYBODY)
    paid = [payee for payee in people if not payee.why_not]
    return {
        "rate": rate,
        "whom": whom,
        "payees": paid,
        "others": [payee for payee in people if payee.why_not],
        "proposed": sum((payee.days for payee in paid), Decimal())
        * Decimal(f"{rate.value or 0}.00"),
    }


def _budget(desk: Desk, event: Event) -> dict[str, Any]:
    on = event.held_on or timezone.localdate()
    line = budgeted(desk.town, on.year)
    if line is None:
        line = Decimal(parameter("subsidy.per_year", desk.town, on).value or 0)
    used = spent(desk.town, on.year)
    left = line - used
    return {"budget": line, "spent": used, "left": left, "over": -left, "year": on.year}


@require_POST
def draw(request: HttpRequest, pk: int) -> HttpResponse:
    """The days may have been corrected by hand; who is not ticked is not paid."""
    desk, event = writing(request, pk)
    proposed = proposal(desk, event)
    if proposed["rate"].value is None:
        messages.error(request, "先在“设置 › 本地参数”里设定误工补贴标准（按天）。")
        return redirect("meeting-money", pk=pk)
    ticked = set(request.POST.getlist("payee"))
    days = {
        payee.person.pk: _days(request.POST.get(f"days-{payee.person.pk}", ""), payee.days)
        for payee in proposed["payees"]
        if str(payee.person.pk) in ticked
    }
    rows = draw_up(event=event, days=days, rate=Decimal(proposed["rate"].value), by=desk.author)
    messages.success(request, f"发放表已生成，{len(rows)}人，共{total(rows):,.2f}元。")
    return redirect("meeting-money", pk=pk)


def _days(text: str, otherwise: Decimal) -> Decimal:
    """The days as typed, in halves; anything else leaves those of the roll."""
    try:
        days = Decimal(text.strip())
    except InvalidOperation:
        return otherwise
    return days if 0 <= days <= MOST_DAYS and days * 2 % 1 == 0 else otherwise


@require_POST
def paid(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = writing(request, pk)
    try:
        on = read_day(request.POST.get("paid_on", "").strip())
        count = pay(event=event, on=on, by=desk.author)
    except Refused as error:
        messages.error(request, str(error))
    except ValidationError as error:
        messages.error(request, "".join(error.messages))
    else:
        messages.success(request, f"已登记发放{count}笔，计入误工补贴台账。")
    return redirect("meeting-money", pk=pk)


@require_POST
def returned(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """The bank sent it back, or it was put on the list by mistake."""
    desk, event = writing(request, pk)
    subsidy = get_object_or_404(Subsidy, event=event, pk=row)
    if subsidy.standing == Standing.PLANNED:
        take_off_list(row=subsidy, by=desk.author)
    elif subsidy.standing == Standing.CONFIRMED:
        try:
            come_back(row=subsidy, why=request.POST.get("why", ""), by=desk.author)
        except NeedsReason:
            messages.error(request, "写明退回原因，例如：卡号有误。")
        else:
            messages.success(request, "已登记退回，这一笔重新列入待发放。")
    return redirect("meeting-money", pk=pk)


@require_POST
def cards(request: HttpRequest, pk: int) -> HttpResponse:
    """Two columns pasted from a sheet: name, number of the card."""
    desk, event = writing(request, pk)
    known = known_at(desk, event)
    persons = {known.called(person): person for person in known.persons}
    kept, wrong = 0, []
    for line, person, number in cards_in(request.POST.get("cards", ""), persons):
        if person is None:
            wrong.append(f"“{line[:12]}”没有认出是哪位代表")
            continue
        try:
            keep_card(person=person, number=number, by=desk.author)
            kept += 1
        except ValidationError as error:
            wrong += error.messages
    if kept:
        messages.success(request, f"已保存{kept}张银行卡。")
    if wrong:
        messages.error(request, "；".join(wrong[:5]) + "。")
    return redirect("meeting-money", pk=pk)
