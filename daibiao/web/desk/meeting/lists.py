"""The subsidy lists of a meeting: one for signatures and one for the bank."""

from __future__ import annotations

import io
from decimal import Decimal

from django.contrib import messages
from django.http import FileResponse, HttpRequest
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.views.decorators.http import require_POST, require_safe

from daibiao.documents.book import PrintedColumn, PrintedRegister
from daibiao.documents.pdf import NoChineseFont, write_register
from daibiao.files.rules import MEDIA, FileKind
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow, SheetTable, write
from daibiao.money.actions import log_cards_revealed
from daibiao.money.models import BankCard, Subsidy
from daibiao.money.payments import STANDS, list_payments, shared_cards, total
from daibiao.registers.sealed import ClosedNumber
from daibiao.session_papers.drafts import format_span
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.homes.files import pdf_response
from daibiao.web.desk.meeting.asking import get_meeting, get_writable_meeting

SIGNATURE_FIELDS = ("审批人", "制表人", "制表日期")


def _format_decimal(number: Decimal | None) -> str:
    """Format without trailing zeros: 1, 0.5, 80."""
    if number is None:
        return ""
    return f"{number.normalize():f}"


@require_safe
def download_signature_list(request: HttpRequest, pk: int) -> HttpResponseBase:
    desk = get_desk(request)
    event = get_meeting(desk, pk)
    rows = [row for row in list_payments(event) if row.standing in STANDS]
    printout = PrintedRegister(
        title="误工补贴签领表",
        lines=(
            f"单位：{desk.town}人大",
            f"事由：{event.title}（{format_span(event.held_on, event.ended_on)}）",
            f"共{len(rows)}人，合计{total(rows):,.2f}元",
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
    except NoChineseFont as error:
        messages.error(request, str(error))
        return redirect("meeting-money", pk=pk)


def _signature_row(number: int, row: Subsidy) -> tuple[str, ...]:
    village = str(row.deputy.village or "") if row.deputy else ""
    numbers = (_format_decimal(row.days), _format_decimal(row.rate), _format_decimal(row.amount))
    remark = "；".join(filter(None, (row.deduction_note, row.remark)))
    return (str(number), str(row.deputy or ""), village, *numbers, "　" * 8, remark)


@require_POST
def download_bank_list(request: HttpRequest, pk: int) -> HttpResponseBase:
    """Download the bank list with full card numbers; for writers only, and logged."""
    desk, event = get_writable_meeting(request, pk)
    rows = [row for row in list_payments(event) if row.standing in STANDS]
    cards = {card.person_id: card for card in BankCard.objects.filter(person__subsidies__in=rows)}
    if any(isinstance(card.number, ClosedNumber) for card in cards.values()):
        messages.error(request, "未导出：银行卡号还打不开。请先在“设置 › 恢复码”里录入恢复码。")
        return redirect("meeting-money", pk=pk)
    missing = [str(row.deputy) for row in rows if row.deputy_id not in cards]
    if missing and not cards and "anyway" not in request.POST:
        messages.error(request, f"还没有银行卡号：{'、'.join(missing[:10])}。先在下面粘贴卡号。")
        return redirect("meeting-money", pk=pk)
    if (shared := shared_cards(rows)) and not {"anyway", "shared"} & request.POST.keys():
        messages.error(
            request, f"未导出：{'；'.join(shared)}的卡号相同。核对无误的，请勾选后再导出。"
        )
        return redirect("meeting-money", pk=pk)
    notes = []
    if missing and "anyway" not in request.POST:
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
