"""误工补贴: propose, correct and record an event's subsidy payments, and print their lists."""

from __future__ import annotations

import io
from decimal import Decimal
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import FileResponse, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.files.rules import MEDIA, FileKind
from daibiao.core.people.models import Person
from daibiao.core.places.queries import parameter
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.sealed import ClosedNumber
from daibiao.core.registers.standing import Standing
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow, SheetTable, write
from daibiao.office.dossier.records import find_register_row
from daibiao.office.entries.attended_days import is_length_assumed
from daibiao.office.entries.event_length import length_of
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.meeting_subsidies import (
    describe_differences,
    propose_payments,
    record_bounce,
)
from daibiao.papers.meetings.drafts import format_span
from daibiao.records.congress.actions import sitting_of
from daibiao.records.events.models import Event
from daibiao.records.money.actions import (
    apply_rate,
    correct_payment,
    create_payment_list,
    log_cards_revealed,
    pay,
    record_wages,
    refuse_while_stranded,
    save_card,
    take_off_list,
)
from daibiao.records.money.models import BankCard, Subsidy
from daibiao.records.money.models.subsidies import PayLine
from daibiao.records.money.payments import (
    STANDS,
    describe_payments,
    latest_batch,
    list_payments,
    parse_card_list,
    shared_cards,
    subsidy_budget,
    total,
    total_spent,
)
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.documents.pdf import write_register
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.homes.pdf_responses import pdf_response
from daibiao.web.desk.meeting.access import MEETINGS
from daibiao.web.desk.meeting.payment_forms import (
    BankListForm,
    CardsForm,
    CorrectionForm,
    PaidForm,
    PayListForm,
    PaymentRowForm,
    ReturnForm,
    WagesForm,
)
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.roll_call.access import lookups_for_event
from daibiao.web.form_input import (
    cleaned_or_refused,
    status_of,
)

MAX_CARD_ERRORS_SHOWN = 5
NO_RATE = "先在“设置 › 本地参数”里设定误工补贴标准（按天）。"

SIGNATURE_FIELDS = ("审批人", "制表人", "制表日期")


def _get_event(desk: Desk, pk: int) -> Event:
    """Return the town's event, of any kind. Raises Http404."""
    return get_object_or_404(Event.objects.select_related("township"), township=desk.town, pk=pk)


def get_writable_event(request: HttpRequest, pk: int) -> tuple[Desk, Event]:
    """Return the desk and event for a write. Raises PermissionDenied, Http404."""
    desk = get_desk(request)
    must_write(desk)
    return desk, _get_event(desk, pk)


# Proposing, correcting, signing for, paying and returning subsidies.


@require_safe
def show_payments(request: HttpRequest, pk: int) -> HttpResponse:
    desk = get_desk(request)
    event = _get_event(desk, pk)
    return _render_payments(request, desk, event)


def _render_payments(
    request: HttpRequest, desk: Desk, event: Event, rejected: forms.Form | None = None
) -> HttpResponse:
    """Render the page, with `rejected` in the place of the form that it was sent from."""

    def row_form(kind: type[PaymentRowForm], row: Subsidy, name: str) -> PaymentRowForm:
        return rejected if isinstance(rejected, kind) and rejected.row == row else kind(row, name)

    rows, known = list_payments(event), lookups_for_event(desk, event)
    proposed = propose_payments(event)
    named = [(row, known.called(row.deputy) if row.deputy else "") for row in rows]
    context = {
        "desk": desk,
        "event": event,
        "here": "money",
        "is_meeting": event.kind in MEETINGS,
        "record": None if event.kind in MEETINGS else find_register_row(event),
        "sitting": sitting_of(event),
        "rows": [
            (row, name, row_form(CorrectionForm, row, name), row_form(ReturnForm, row, name))
            for row, name in named
        ],
        "rejected": rejected,
        "list_form": rejected if isinstance(rejected, PayListForm) else PayListForm(proposed.lines),
        "paid_form": rejected if isinstance(rejected, PaidForm) else PaidForm(auto_id="%s"),
        "cards_form": rejected if isinstance(rejected, CardsForm) else CardsForm(auto_id="%s"),
        "waiting": sum(row.standing == Standing.PLANNED for row in rows),
        "total": total(rows),
        "has_shared_cards": bool(shared_cards(rows)),
        "has_other_rates": bool(_at_other_rates(rows, proposed.rate.value)),
        "wage_groups": wage_groups(proposed.wage_unknown, known),
        "warnings": _warnings(event, rows, proposed.rate.value),
        "proposed": sum((line.amount for line in proposed.lines), Decimal("0.00")),
        **vars(proposed),
        **_budget(desk, event),
    }
    return render(request, "desk/meeting/allowances.html", context, status=status_of(rejected))


def _warnings(event: Event, rows: list[Subsidy], rate: Decimal | int | None) -> list[str]:
    rows = [row for row in rows if row.standing in STANDS]
    warnings = [f"{names}的银行卡号相同，请核对。" for names in shared_cards(rows)]
    payees = dict.fromkeys(row.deputy for row in rows)
    if missing := [str(payee) for payee in payees if not hasattr(payee, "bank_card")]:
        warnings.append(f"{len(missing)}人没有银行卡号，不列入银行代发表：{'、'.join(missing)}。")
    if differing := describe_differences(event, rows):
        is_paid = all(row.standing == Standing.CONFIRMED for row in rows)
        advice = "已发的不改，差额在“按期发放”里补发或退回" if is_paid else "需要修改的，请点“更正”"
        warnings.append(f"天数与点名不同：{differing}。{advice}。")
    if is_length_assumed(event):
        assumed = length_of(event).length.label
        warnings.append(f"这次活动没有填“误工时长”，暂按{assumed}计算，可在“按期发放”里确认。")
    if other := _at_other_rates(rows, rate):
        names = "、".join(str(row.deputy) for row in other)
        warnings.append(f"{names}不是按现行的{rate}元/天计算的。需要修改的，请点“按现行标准重算”。")
    return warnings


def _at_other_rates(rows: list[Subsidy], rate: Decimal | int | None) -> list[Subsidy]:
    unpaid = (row for row in rows if row.standing == Standing.PLANNED)
    return [] if rate is None else [row for row in unpaid if row.rate != Decimal(rate)]


def _budget(desk: Desk, event: Event) -> dict[str, Any]:
    on = event.held_on or timezone.localdate()
    line = subsidy_budget(desk.town, on.year)
    if line is None:
        line = Decimal(parameter("subsidy.per_year", desk.town, on).value or 0)
    used = total_spent(desk.town, on.year)
    left = line - used
    return {"budget": line, "spent": used, "left": left, "over": -left, "year": on.year}


@require_POST
def create_pay_list(request: HttpRequest, pk: int) -> HttpResponse:
    """Create the pay list for the ticked payees, with any corrected days."""
    desk, event = get_writable_event(request, pk)
    proposed = propose_payments(event)
    form = PayListForm(proposed.lines, request.POST)

    def create(_: object) -> None:
        if proposed.rate.value is None:
            raise Refused(NO_RATE)
        refuse_while_stranded(event.township_id, form.days.keys())
        rate = Decimal(proposed.rate.value)
        rows = create_payment_list(
            event=event, days=form.days, rate=rate, deductions=form.deductions, by=desk.author
        )
        messages.success(request, f"发放表已生成，{len(rows)}人，共{total(rows):,.2f}元。")

    if not write_if_valid(form, create):
        return _render_payments(request, desk, event, form)
    return redirect("meeting-money", pk=pk)


@require_POST
def save_wages(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = get_writable_event(request, pk)
    save_ticked_wages(request, desk, propose_payments(event).wage_unknown)
    return redirect("meeting-money", pk=pk)


def wage_groups(unknown: list[Person], known: TownLookups) -> list[dict[str, Any]]:
    """Return the ticks that ask who of these has no fixed wage."""
    people = [{"value": one.pk, "name": known.called(one), "here": False} for one in unknown]
    return [{"name": "全选", "people": people}]


def save_ticked_wages(request: HttpRequest, desk: Desk, unknown: list[Person]) -> None:
    """Fill the roster's empty 有无固定工资收入 from the ticks on a pay list."""
    sent = cleaned_or_refused(WagesForm(request.POST))
    answered = sent["asked"] if sent["rest_has_wage"] else sent["without_wage"]
    wages = {one: one.pk not in sent["without_wage"] for one in unknown if one.pk in answered}
    record_wages(wages=wages, by=desk.author)
    with_wage = sum(wages.values())
    messages.success(
        request,
        f"已记入名册：无固定工资收入{len(wages) - with_wage}人，有固定工资收入{with_wage}人。",
    )


@require_POST
def apply_present_rate(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = get_writable_event(request, pk)
    rate = propose_payments(event).rate.value
    if rate is None:
        messages.error(request, NO_RATE)
    else:
        count = apply_rate(event=event, rate=Decimal(rate), by=desk.author)
        messages.success(request, f"已按{rate}元/天重算{count}笔，已发放的不变。")
    return redirect("meeting-money", pk=pk)


@require_POST
def record_paid(request: HttpRequest, pk: int) -> HttpResponse:
    desk, event = get_writable_event(request, pk)
    form = PaidForm(request.POST, auto_id="%s")

    def record(cleaned: dict[str, Any]) -> None:
        count = pay(event=event, on=cleaned["paid_on"], by=desk.author)
        messages.success(request, f"已登记发放{count}笔，计入误工补贴台账。")

    if not write_if_valid(form, record):
        return _render_payments(request, desk, event, form)
    return redirect("meeting-money", pk=pk)


@require_POST
def record_returned(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """Remove an unpaid row from the list, or record that the bank bounced a payment."""
    desk, event = get_writable_event(request, pk)
    subsidy = get_object_or_404(Subsidy, event=event, pk=row)
    if subsidy.standing == Standing.PLANNED:
        take_off_list(row=subsidy, by=desk.author)
    elif subsidy.standing == Standing.CONFIRMED:
        form = ReturnForm(subsidy, str(subsidy.deputy or ""), request.POST)

        def record(cleaned: dict[str, Any]) -> None:
            again = record_bounce(row=subsidy, **cleaned, by=desk.author)
            outcome = f"{describe_payments([again])}重新列入待发放" if again else "按点名不用再发"
            messages.success(request, f"已登记银行退票，{outcome}。")

        if not write_if_valid(form, record):
            return _render_payments(request, desk, event, form)
    return redirect("meeting-money", pk=pk)


@require_POST
def edit_payment(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """Correct one payment's days, rate or deduction, with a reason."""
    desk, event = get_writable_event(request, pk)
    subsidy = get_object_or_404(Subsidy, event=event, pk=row, standing__in=STANDS)
    form = CorrectionForm(subsidy, str(subsidy.deputy or ""), request.POST)
    if not write_if_valid(
        form, lambda cleaned: correct_payment(row=subsidy, **cleaned, by=desk.author)
    ):
        return _render_payments(request, desk, event, form)
    messages.success(request, "已更正，原金额留在更正记录里。")
    return redirect("meeting-money", pk=pk)


@require_POST
def save_bank_cards(request: HttpRequest, pk: int) -> HttpResponse:
    """Save cards pasted as name and number. The lines that fail come back to be corrected."""
    desk, event = get_writable_event(request, pk)
    form = CardsForm(request.POST, auto_id="%s")
    if not form.is_valid():
        return _render_payments(request, desk, event, form)
    known = lookups_for_event(desk, event)
    persons = {known.called(person): person for person in known.persons}
    saved, failed = 0, {}
    for line, person, number in parse_card_list(form.cleaned_data["cards"], persons):
        if person is None:
            failed[line] = f"“{line[:12]}”没有认出是哪位代表。"
            continue
        try:
            save_card(person=person, number=number, by=desk.author)
            saved += 1
        except ValidationError as error:
            failed[line] = "".join(error.messages).removesuffix("。") + "。"
    if saved:
        messages.success(request, f"已保存{saved}张银行卡。")
    if not failed:
        return redirect("meeting-money", pk=pk)
    rest = CardsForm({"cards": "\n".join(failed)}, auto_id="%s")
    rest.add_error("cards", "".join([*failed.values()][:MAX_CARD_ERRORS_SHOWN]))
    return _render_payments(request, desk, event, rest)


# The subsidy lists of an event: one for signatures and one for the bank.


def format_decimal(number: Decimal | None) -> str:
    """Format without trailing zeros: 1, 0.5, 80."""
    if number is None:
        return ""
    return f"{number.normalize():f}"


@require_safe
def download_signature_list(request: HttpRequest, pk: int) -> HttpResponseBase:
    desk = get_desk(request)
    event = _get_event(desk, pk)
    rows = [row for row in list_payments(event) if row.standing in STANDS]
    printout = PrintedRegister(
        title="误工补贴签领表",
        lines=(
            f"单位：{desk.town}人大",
            f"事由：{event.title}（{format_span(event.held_on, event.ended_on)}）",
            f"共{len({row.deputy_id for row in rows})}人，合计{total(rows):,.2f}元",
        ),
        columns=(
            PrintedColumn(heading="序号", is_number=True),
            PrintedColumn(heading="姓名", is_key=True),
            PrintedColumn(heading="所在村"),
            PrintedColumn(heading="误工天数", is_number=True),
            PrintedColumn(heading="标准（元/天）", is_number=True),
            PrintedColumn(heading="金额（元）", is_number=True),
            PrintedColumn(heading="本人签字"),
            PrintedColumn(heading="备注"),
        ),
        rows=tuple(_signature_row(number, row) for number, row in enumerate(rows, 1)),
        signed=SIGNATURE_FIELDS,
    )
    try:
        return pdf_response(
            write_register(printout), f"误工补贴签领表 {event.title}".replace("/", "、")
        )
    except PdfUnavailable as error:
        messages.error(request, str(error))
        return redirect("meeting-money", pk=pk)


def _signature_row(number: int, row: Subsidy) -> tuple[str, ...]:
    village = str(row.deputy.village or "") if row.deputy else ""
    numbers = (format_decimal(row.days), format_decimal(row.rate), format_decimal(row.amount))
    difference = row.get_line_display() if row.line == PayLine.DIFFERENCE else ""
    remark = "；".join(filter(None, (difference, row.deduction_note, row.remark)))
    return (str(number), str(row.deputy or ""), village, *numbers, "　" * 8, remark)


@require_POST
def download_bank_list(request: HttpRequest, pk: int) -> HttpResponseBase:
    """Download the bank list with full card numbers; the download is logged."""
    desk, event = get_writable_event(request, pk)
    desk.must_see(PersonalData.CARD_NUMBER)
    payments = [row for row in list_payments(event) if row.standing in STANDS]
    rows = latest_batch(payments)
    cards = {card.person_id: card for card in BankCard.objects.filter(person__subsidies__in=rows)}
    if any(isinstance(card.number, ClosedNumber) for card in cards.values()):
        messages.error(request, "未导出：银行卡号还打不开。请先在“设置 › 恢复码”里录入恢复码。")
        return redirect("meeting-money", pk=pk)
    confirmed = cleaned_or_refused(BankListForm(request.POST))
    missing = [str(row.deputy) for row in rows if row.deputy_id not in cards]
    if missing and not cards and not confirmed["anyway"]:
        messages.error(request, f"还没有银行卡号：{'、'.join(missing[:10])}。先在下面粘贴卡号。")
        return redirect("meeting-money", pk=pk)
    if (shared := shared_cards(rows)) and not (confirmed["anyway"] or confirmed["shared"]):
        messages.error(
            request, f"未导出：{'；'.join(shared)}的卡号相同。核对无误的，请勾选后再导出。"
        )
        return redirect("meeting-money", pk=pk)
    earlier = [row for row in payments if row not in rows]
    notes = [f"此前已结算、未列入本表：{describe_payments(earlier)}"] if earlier else []
    if missing and not confirmed["anyway"]:
        rows = [row for row in rows if row.deputy_id in cards]
        notes.append(f"没有卡号、未列入本表：{'、'.join(missing)}")
    log_cards_revealed(event=event, by=desk.author)
    columns = (
        SheetColumn(heading="序号", cell_format=CellFormat.NUMBER, width=6),
        SheetColumn(heading="户名"),
        SheetColumn(heading="账号", cell_format=CellFormat.CODE, width=26),
        SheetColumn(heading="金额", cell_format=CellFormat.MONEY),
        SheetColumn(heading="摘要", width=30),
    )
    lines = [
        SheetRow(cells=[number, str(row.deputy), _card(cards, row), row.amount, "误工补贴"])
        for number, row in enumerate(rows, 1)
    ]
    table = SheetTable(
        tab="银行代发",
        title=f"{desk.town}人大误工补贴代发表",
        columns=columns,
        rows=lines,
        lines=tuple(notes),
    )
    name = f"银行代发表 {event.title}.xlsx".replace("/", "、")
    data = io.BytesIO(write(table))
    return FileResponse(data, as_attachment=True, filename=name, content_type=MEDIA[FileKind.SHEET])


def _card(cards: dict[int, BankCard], row: Subsidy) -> str:
    card = cards.get(row.deputy_id or 0)
    return card.number if card else ""
