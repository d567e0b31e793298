"""The two files of a pay list, owed or paid: one for signatures and one for the bank."""

import io
from decimal import Decimal

from django.contrib import messages
from django.http import FileResponse, HttpRequest
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.utils import timezone
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.files.rules import MEDIA, FileKind
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.sealed import ClosedNumber
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow, SheetTable, write
from daibiao.office.entries.period_subsidies import (
    PeriodPayList,
    draw_up_period,
)
from daibiao.records.money.actions import fix_cards, log_cards_revealed
from daibiao.records.money.models import Transfer
from daibiao.records.money.paid_lists import PaidList, cards_of, draw_list, find_paid_lists
from daibiao.records.money.pay_sheets import BankFile, PaySheet, log_sheet
from daibiao.records.money.payments import sharing
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.documents.pdf import write_register
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister
from daibiao.web.desk.access import Desk, get_reporting_desk, must_write
from daibiao.web.desk.homes.pdf_responses import pdf_response
from daibiao.web.desk.meeting.payment_forms import BankListForm, ListChoice, describe_days
from daibiao.web.form_input import cleaned_or_refused

SIGNATURE_FIELDS = ("审批人", "制表人", "制表日期")
BANK_COLUMNS = (
    SheetColumn(heading="序号", cell_format=CellFormat.NUMBER, width=6),
    SheetColumn(heading="户名"),
    SheetColumn(heading="账号", cell_format=CellFormat.CODE, width=26),
    SheetColumn(heading="金额", cell_format=CellFormat.MONEY),
    SheetColumn(heading="摘要", width=30),
)


def chosen_list(desk: Desk, choice: ListChoice, owed: PeriodPayList) -> PaidList | None:
    """Return the paid list that was asked for, or else what is owed; None if there is none."""
    if choice.payment:
        lists = find_paid_lists(desk.town, choice.period, owed.payments)
        return next((one for one in lists if one.key == choice.payment), None)
    today = timezone.localdate()
    return draw_list(desk.town, choice.period, owed.lines, today) if owed.lines else None


@require_safe
def download_sheet(request: HttpRequest) -> HttpResponseBase:
    desk = get_reporting_desk(request)
    choice = ListChoice.of(request, desk)
    owed = draw_up_period(desk.town, choice.period)
    chosen = chosen_list(desk, choice, owed)
    if chosen is None:
        return redirect(choice.address)
    period = chosen.record.period
    try:
        sheet = write_register(_signature_sheet(chosen))
    except PdfUnavailable as error:
        messages.error(request, str(error))
        return redirect(choice.address)
    if not choice.payment:
        printed = PaySheet(period, owed.digest, owed.words)
        log_sheet(township=desk.town.pk, sheet=printed, by=desk.author)
    return pdf_response(sheet, f"误工补贴签领表 {describe_days(period)}")


@require_POST
def download_bank_list(request: HttpRequest) -> HttpResponseBase:
    """Download the bank's list with full card numbers; the download is logged.

    A bank takes nothing back. A paid list keeps its cards, and also what has bounced.
    """
    desk = get_reporting_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.CARD_NUMBER)
    choice = ListChoice.of(request, desk)
    chosen = chosen_list(desk, choice, draw_up_period(desk.town, choice.period))
    records = [one.record for one in chosen.transfers] if chosen else []
    payees = {one.deputy_id: one for one in records if one.amount > 0}
    cards = {key: one.card for key, one in payees.items() if one.card}
    if not any(one.card for one in records):
        cards = cards_of(payees)
    is_checked = cleaned_or_refused(BankListForm(request.POST))["shared"]
    refusal = _why_no_bank_list(payees, cards, is_checked=is_checked)
    if refusal or chosen is None:
        messages.error(request, f"未导出：{refusal}")
        return redirect(choice.address)
    fix_cards(paid=chosen, by=desk.author)
    sums = {key: one.amount for key, one in payees.items()}
    unpaid = None if choice.payment else BankFile(choice.period, sums)
    log_cards_revealed(township=desk.town.pk, by=desk.author, unpaid=unpaid)
    missing = "、".join(one.name for key, one in payees.items() if key not in cards)
    listed = (one for key, one in payees.items() if key in cards)
    table = SheetTable(
        tab="银行代发",
        title=f"{chosen.record.office}误工补贴代发表",
        columns=BANK_COLUMNS,
        rows=[
            SheetRow(cells=[number, one.name, cards[one.deputy_id], one.amount, "误工补贴"])
            for number, one in enumerate(listed, 1)
        ],
        lines=(f"没有卡号、未列入本表：{missing}",) if missing else (),
    )
    name, data = f"银行代发表 {describe_days(chosen.record.period)}.xlsx", io.BytesIO(write(table))
    return FileResponse(data, as_attachment=True, filename=name, content_type=MEDIA[FileKind.SHEET])


def _why_no_bank_list(
    payees: dict[int, Transfer], cards: dict[int, str], *, is_checked: bool
) -> str:
    if not payees:
        return "这张表里没有要经银行发放的补贴。"
    if not cards:
        return "还没有银行卡号。请先在页面最下面粘贴卡号。"
    if any(isinstance(number, ClosedNumber) for number in cards.values()):
        return "银行卡号还打不开。请先在“设置 › 恢复码”里录入恢复码。"
    if not is_checked and (
        shared := sharing((payees[key].name, card) for key, card in cards.items())
    ):
        return f"{'；'.join(shared)}的卡号相同。核对无误的，请勾选后再导出。"
    return ""


def _plain(number: Decimal) -> str:
    """Format without trailing zeros: 1, 0.5, 80."""
    return f"{number.normalize():f}"


def _signature_sheet(chosen: PaidList) -> PrintedRegister:
    head = chosen.record
    return PrintedRegister(
        title="误工补贴签领表",
        lines=(
            f"单位：{head.office}",
            f"事由：{describe_days(head.period)}的{head.events}次会议、活动"
            + (f"；标准：{head.rates}" if head.rates else ""),
            chosen.words,
        ),
        columns=(
            PrintedColumn(heading="序号", is_number=True),
            PrintedColumn(heading="姓名", is_key=True),
            PrintedColumn(heading="所在村"),
            PrintedColumn(heading="参加的日期"),
            PrintedColumn(heading="误工天数", is_number=True),
            PrintedColumn(heading="金额（元）", is_number=True),
            PrintedColumn(heading="本人签字"),
            PrintedColumn(heading="备注"),
        ),
        rows=tuple(
            _sheet_row(number, one.record) for number, one in enumerate(chosen.transfers, 1)
        ),
        signed=SIGNATURE_FIELDS,
    )


def _sheet_row(number: int, transfer: Transfer) -> tuple[str, ...]:
    notes = (
        f"补差，扣除已领{_plain(transfer.deducted)}元" if transfer.deducted > 0 else "",
        f"含退票重发{_plain(transfer.repaid)}元" if transfer.repaid > 0 else "",
    )
    return (
        str(number),
        transfer.name,
        transfer.village,
        transfer.dates,
        _plain(transfer.days),
        _plain(transfer.amount),
        "　" * 8,
        "；".join(filter(None, notes)),
    )
