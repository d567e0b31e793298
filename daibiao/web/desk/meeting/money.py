"""误工补贴 of a meeting: proposed from who came, corrected, signed for, paid, perhaps returned."""

from __future__ import annotations

from decimal import Decimal, InvalidOperation
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from daibiao.congress.actions import sitting_of
from daibiao.congress.sittings import Timetable
from daibiao.entries.meeting import members_of
from daibiao.entries.meeting_subsidies import days_attended, duration
from daibiao.events.models import Event
from daibiao.lib.refusal import Refused
from daibiao.money.actions import come_back, correct_payment, draw_up, keep_card, pay, take_off_list
from daibiao.money.models import Subsidy
from daibiao.money.payments import (
    STANDS,
    ProposedPayment,
    budgeted,
    cards_in,
    list_of,
    paid_elsewhere,
    payees,
    shared_cards,
    spent,
    total,
)
from daibiao.places.queries import parameter
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import NeedsReason
from daibiao.web.days import read_day
from daibiao.web.desk.access import Desk, desk_of
from daibiao.web.desk.meeting.asking import meeting_of, message_of, writing
from daibiao.web.desk.roll.asking import known_at

EVERYBODY = 2
MAX_DAYS = Decimal(30)


class PaymentForm(forms.Form):
    days = forms.DecimalField(
        min_value=0, max_value=MAX_DAYS, step_size=Decimal("0.5"), decimal_places=1
    )
    rate = forms.DecimalField(min_value=0, max_digits=8, decimal_places=2, required=False)
    deducted = forms.DecimalField(min_value=0, max_digits=8, decimal_places=2, required=False)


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
        "has_shared_cards": bool(shared_cards(rows)),
        "warnings": _warnings(event, rows),
        **proposal(desk, event),
        **_budget(desk, event),
    }
    return render(request, "desk/meeting/allowances.html", context)


def _warnings(event: Event, rows: list[Subsidy]) -> list[str]:
    rows, attended = [row for row in rows if row.standing in STANDS], days_attended(event)
    warnings = [f"{names}的银行卡号相同，请核对。" for names in shared_cards(rows)]
    if missing := [str(row.deputy) for row in rows if not hasattr(row.deputy, "bank_card")]:
        warnings.append(f"{len(missing)}人没有银行卡号，不列入银行代发表：{'、'.join(missing)}。")
    days = [(row, attended.get(row.deputy_id or 0, Decimal())) for row in rows]
    if differing := [
        f"{row.deputy}（点名{due.normalize():f}天）" for row, due in days if row.days != due
    ]:
        warnings.append(f"天数与点名不同：{'、'.join(differing)}。需要修改的，请点“更正”。")
    return warnings


def proposal(desk: Desk, event: Event) -> dict[str, Any]:
    """Propose payments by the local rule and rate in force on the day of the meeting."""
    on = event.held_on or timezone.localdate()
    rate, whom = (parameter(f"subsidy.{name}", desk.town, on) for name in ("per_day", "whom"))
    people = payees(
        event,
        duration(event),
        members_of(event),
        missed=Timetable(event).missed_halves(),
        everybody=whom.value == EVERYBODY,
    )
    listed = {row.deputy_id for row in list_of(event) if row.standing in STANDS}
    paid = [payee for payee in people if not payee.why_not]
    elsewhere, per_day = paid_elsewhere(event), Decimal(rate.value or 0)
    lines = [ProposedPayment(payee, per_day, elsewhere.get(payee.person.pk, ())) for payee in paid]
    return {
        "rate": rate,
        "whom": whom,
        "payees": paid,
        "others": [payee for payee in people if payee.why_not and payee.person.pk not in listed],
        "lines": lines,
        "proposed": sum((line.amount for line in lines), Decimal("0.00")),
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
    """Create the pay list for the ticked payees, with any corrected days."""
    desk, event = writing(request, pk)
    proposed = proposal(desk, event)
    if proposed["rate"].value is None:
        messages.error(request, "先在“设置 › 本地参数”里设定误工补贴标准（按天）。")
        return redirect("meeting-money", pk=pk)
    ticked = set(request.POST.getlist("payee"))
    days = {
        payee.person.pk: _parse_days(request.POST.get(f"days-{payee.person.pk}", ""), payee.days)
        for payee in proposed["payees"]
        if str(payee.person.pk) in ticked
    }
    money = forms.DecimalField(min_value=0, max_digits=8, decimal_places=2)
    deduction_texts = {person: request.POST.get(f"deducted-{person}") for person in days}
    try:
        deductions = {
            person: money.clean(text)
            for person, text in deduction_texts.items()
            if text is not None
        }
    except ValidationError:
        messages.error(request, "未生成：扣除的金额请填数字，不扣除的填0。")
        return redirect("meeting-money", pk=pk)
    rate = Decimal(proposed["rate"].value)
    rows = draw_up(event=event, days=days, rate=rate, deductions=deductions, by=desk.author)
    messages.success(request, f"发放表已生成，{len(rows)}人，共{total(rows):,.2f}元。")
    return redirect("meeting-money", pk=pk)


def _parse_days(text: str, default: Decimal) -> Decimal:
    """Parse a number of whole or half days; return `default` if it is invalid."""
    try:
        days = Decimal(text.strip())
    except InvalidOperation:
        return default
    return days if days.is_finite() and 0 <= days <= MAX_DAYS and days * 2 % 1 == 0 else default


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
    """Remove an unpaid row from the list, or record that the bank returned a payment."""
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
def corrected(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """Correct one payment's days, rate or deduction, with a reason."""
    desk, event = writing(request, pk)
    subsidy, form = (
        get_object_or_404(Subsidy, event=event, pk=row, standing__in=STANDS),
        PaymentForm(request.POST),
    )
    if not form.is_valid():
        messages.error(request, "未更正：天数请填整天或半天，例如1.5；标准、扣除请填金额。")
        return redirect("meeting-money", pk=pk)
    try:
        correct_payment(
            row=subsidy, **form.cleaned_data, reason=request.POST.get("reason", ""), by=desk.author
        )
    except (Refused, ValidationError) as error:
        messages.error(request, message_of(error))
    else:
        messages.success(request, "已更正，原金额留在更正记录里。")
    return redirect("meeting-money", pk=pk)


@require_POST
def cards(request: HttpRequest, pk: int) -> HttpResponse:
    """Save bank cards pasted as two columns: name and card number."""
    desk, event = writing(request, pk)
    known = known_at(desk, event)
    persons = {known.called(person): person for person in known.persons}
    saved, errors = 0, []
    for line, person, number in cards_in(request.POST.get("cards", ""), persons):
        if person is None:
            errors.append(f"“{line[:12]}”没有认出是哪位代表")
            continue
        try:
            keep_card(person=person, number=number, by=desk.author)
            saved += 1
        except ValidationError as error:
            errors += error.messages
    if saved:
        messages.success(request, f"已保存{saved}张银行卡。")
    if errors:
        messages.error(request, "；".join(errors[:5]) + "。")
    return redirect("meeting-money", pk=pk)
