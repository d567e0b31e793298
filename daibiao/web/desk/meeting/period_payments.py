"""误工补贴 for a period: show what is owed for its events, print one sheet, and record it paid."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import groupby
from operator import attrgetter
from typing import Any
from urllib.parse import urlencode

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse, QueryDict
from django.http.response import HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.figures.subperiods import Stretch, days_of, is_range_of_months
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.periods import Period
from daibiao.office.entries.meeting_subsidies import state_length
from daibiao.office.entries.period_subsidies import (
    DeputyDues,
    EventDues,
    PeriodPayList,
    by_deputy,
    count_unplaced_payments,
    draw_up_period,
    pay_period,
)
from daibiao.records.events.models import Allowance, Event, Length
from daibiao.records.money.actions import set_allowance
from daibiao.records.money.paid_lists import find_paid_lists
from daibiao.records.money.pay_sheets import PaySheet, log_sheet, outdated_print
from daibiao.records.money.payments import OwedLine, stranded_payments
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.documents.pdf import write_register
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister
from daibiao.web.desk.access import Desk, get_reporting_desk, must_write
from daibiao.web.desk.form_fields import MIN_YEAR, KeyField
from daibiao.web.desk.homes.pdf_responses import pdf_response
from daibiao.web.desk.meeting.payment_forms import PaidForm, WagesForm
from daibiao.web.desk.meeting.payments import (
    SIGNATURE_FIELDS,
    format_decimal,
    get_writable_event,
    save_ticked_wages,
    wage_groups,
)
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.rows.access import lookups_for
from daibiao.web.desk.stranded_payments import FateForm, held_events, settle_payments
from daibiao.web.form_input import (
    ListField,
    cleaned_or_refused,
    describe_errors,
    status_of,
)

WHOLE_YEAR = "1-12"
MAX_YEAR = 2200
_OFFERED_MONTHS = (
    *(Stretch.FIRST_QUARTER, Stretch.SECOND_QUARTER, Stretch.THIRD_QUARTER, Stretch.FOURTH_QUARTER),
    *(Stretch.FIRST_HALF, Stretch.SECOND_HALF),
)


class ChoiceForm(forms.Form):
    """The address says which list it is, so that the sheet and the payment are of the same."""

    of = forms.IntegerField(min_value=MIN_YEAR, max_value=MAX_YEAR, required=False)
    months = forms.CharField(max_length=5, required=False)
    switch = ListField(KeyField(), required=False)
    skip = ListField(KeyField(), required=False)
    payment = KeyField(required=False)  # asks for the sheet of the paid list that begins with it


class PeriodPaidForm(PaidForm):
    shown = forms.CharField(max_length=40, required=False, widget=forms.HiddenInput)


class AllowanceForm(forms.Form):
    allowance = forms.ChoiceField(label="误工补贴", choices=Allowance.choices, required=False)


class LengthsForm(forms.Form):
    """The length of each of the `events`; one that is not sent stays as it is."""

    def __init__(self, events: Sequence[Event], data: QueryDict) -> None:
        super().__init__(data)
        self.events = {f"length-{event.pk}": event for event in events}
        for name, event in self.events.items():
            self.fields[name] = forms.ChoiceField(
                label=event.dated_title, choices=Length.choices, required=False
            )


@dataclass(frozen=True)
class _Choice:
    year: int
    months: str
    switched: frozenset[int] = frozenset()
    skipped: frozenset[int] = frozenset()

    @property
    def period(self) -> Period:
        return days_of(self.months, Period.year(self.year))

    @property
    def query(self) -> str:
        values = {"of": self.year, "months": self.months, "switch": sorted(self.switched)}
        return urlencode(values | {"skip": sorted(self.skipped)}, doseq=True)

    @property
    def address(self) -> str:
        return f"{reverse('period-pay')}?{self.query}"

    def switching(self, dues: EventDues) -> str:
        """Return the address of the list with this event left out, or put in."""
        event = {dues.event.pk}
        if dues.is_included or event <= self.skipped:
            return replace(self, skipped=self.skipped ^ event).address
        return replace(self, switched=self.switched ^ event).address

    def draw_up(self, desk: Desk) -> PeriodPayList:
        return draw_up_period(desk.town, self.period, self.switched, self.skipped)


def _choice_of(request: HttpRequest, desk: Desk) -> _Choice:
    asked = cleaned_or_refused(ChoiceForm(request.GET))
    months = asked["months"] if is_range_of_months(asked["months"]) else WHOLE_YEAR
    year = asked["of"] or desk.year
    return _Choice(year, months, frozenset(asked["switch"]), frozenset(asked["skip"]))


@require_http_methods(["GET", "HEAD", "POST"])
def dispatch_period_payments(request: HttpRequest) -> HttpResponseBase:
    """Pass the request on to one of the four views that share this released address."""
    if request.method != "POST":
        return (download_sheet if "print" in request.GET else show_period_payments)(request)
    desk = get_reporting_desk(request)
    must_write(desk)
    is_about_wages = cleaned_or_refused(WagesForm(request.POST))["asked"]
    return (save_period_wages if is_about_wages else record_period_paid)(request, desk)


def show_period_payments(request: HttpRequest) -> HttpResponseBase:
    desk = get_reporting_desk(request)
    return _render(request, desk, _choice_of(request, desk), PeriodPaidForm(auto_id="%s"))


def download_sheet(request: HttpRequest) -> HttpResponseBase:
    """Download the signature sheet of what is owed, or of a list that was paid."""
    desk = get_reporting_desk(request)
    choice = _choice_of(request, desk)
    pay_list = choice.draw_up(desk)
    period, lines = choice.period, pay_list.lines
    if key := cleaned_or_refused(ChoiceForm(request.GET))["payment"]:
        lists = find_paid_lists(desk.town.pk, period, pay_list.payments)
        paid = next((one for one in lists if one.key == key), None)
        period, lines = (paid.period, [*paid.lines]) if paid else (period, [])
    if lines:
        try:
            sheet = write_register(_signature_sheet(desk, period, lines))
            if not key:
                printed = PaySheet(period, pay_list.digest, pay_list.words)
                log_sheet(township=desk.town.pk, sheet=printed, by=desk.author)
            return pdf_response(sheet, f"误工补贴签领表 {_days_words(period)}")
        except PdfUnavailable as error:
            messages.error(request, str(error))
    return show_period_payments(request)


def save_period_wages(request: HttpRequest, desk: Desk) -> HttpResponse:
    choice = _choice_of(request, desk)
    save_ticked_wages(request, desk, draw_up_period(desk.town, choice.period).wage_unknown)
    return redirect(choice.address)


def record_period_paid(request: HttpRequest, desk: Desk) -> HttpResponse:
    choice, form = _choice_of(request, desk), PeriodPaidForm(request.POST, auto_id="%s")
    if write_if_valid(form, lambda cleaned: _record(request, desk, choice, cleaned)):
        return redirect(_Choice(choice.year, choice.months).address)
    return _render(request, desk, choice, form)


@require_POST
def save_lengths(request: HttpRequest) -> HttpResponse:
    """Store how long the list's events lasted."""
    desk = get_reporting_desk(request)
    must_write(desk)
    choice = _choice_of(request, desk)
    form = LengthsForm([one.event for one in choice.draw_up(desk).events], request.POST)

    @transaction.atomic
    def store(cleaned: dict[str, str]) -> None:
        for name, event in form.events.items():
            if cleaned[name] and cleaned[name] != event.length:
                state_length(event=event, length=cleaned[name], by=desk.author)

    if write_if_valid(form, store):
        messages.success(request, "误工时长已保存，补贴已按它重新计算。")
    else:
        messages.error(request, describe_errors(form))
    return redirect(choice.address)


@require_POST
def save_allowance(request: HttpRequest, pk: int) -> HttpResponse:
    """Store that an event was paid in another way or carries no allowance, or take that back."""
    desk, event = get_writable_event(request, pk)
    form = AllowanceForm(request.POST)
    if write_if_valid(form, lambda cleaned: set_allowance(event=event, **cleaned, by=desk.author)):
        allowance = form.cleaned_data["allowance"]
        outcome = f"记为{Allowance(allowance).label}，以后不再列入" if allowance else "重新列入发放"
        messages.success(request, f"{event.dated_title}已{outcome}。")
    else:
        messages.error(request, describe_errors(form))
    return redirect(_choice_of(request, desk).address)


@require_POST
def settle_stranded_payments(request: HttpRequest, pk: int) -> HttpResponse:
    """Record what became of the payments of an event that is void or was called off."""
    desk, event = get_writable_event(request, pk)
    if rows := list(stranded_payments(desk.town.pk).filter(event=event)):
        form = FateForm(event, rows, held_events(desk.town.pk), request.POST)
        if form.is_valid():
            fate = form.cleaned_data["payments_to"]
            messages.success(request, settle_payments(event, rows, fate, desk.author))
        else:
            messages.error(request, describe_errors(form))
    return redirect(_choice_of(request, desk).address)


def _fate_forms(desk: Desk) -> list[FateForm]:
    rows = list(stranded_payments(desk.town.pk))
    held = held_events(desk.town.pk) if rows else []
    by_event = groupby(rows, attrgetter("event"))
    return [FateForm(event, [*own], held) for event, own in by_event]


def _record(request: HttpRequest, desk: Desk, choice: _Choice, cleaned: dict[str, Any]) -> None:
    printed = outdated_print(desk.town.pk, choice.period, cleaned["shown"])
    paid = pay_period(
        town=desk.town,
        period=choice.period,
        switched=choice.switched,
        skipped=choice.skipped,
        shown=cleaned["shown"],
        on=cleaned["paid_on"],
        by=desk.author,
    )
    messages.success(request, f"已登记发放：{paid.words}。")
    if printed:
        messages.warning(
            request, f"登记的和上次打印的签领表（{printed.words}）不同，请补打后重新签字。"
        )


def _render(
    request: HttpRequest, desk: Desk, choice: _Choice, form: PeriodPaidForm
) -> HttpResponse:
    pay_list = choice.draw_up(desk)
    known = lookups_for(desk)
    offered = [*((one.value, one.label) for one in _OFFERED_MONTHS), (WHOLE_YEAR, "全年")]
    context = {
        "desk": desk,
        "choice": choice,
        "days": _days_words(choice.period),
        "periods": [(label, _Choice(choice.year, value)) for value, label in offered],
        "other_years": [_Choice(choice.year + step, WHOLE_YEAR) for step in (-1, 1)],
        "pay_list": pay_list,
        "printed": outdated_print(desk.town.pk, choice.period, pay_list.digest),
        "paid_lists": find_paid_lists(desk.town.pk, choice.period, pay_list.payments),
        "events": [(one, choice.switching(one)) for one in pay_list.events],
        "deputies": [(one, known.called(one.person)) for one in pay_list.deputies],
        "lacks_rate": any(one.proposal.rate.value is None for one in pay_list.events),
        "unplaced": count_unplaced_payments(desk.town, choice.period.first),
        "wage_unknown": pay_list.wage_unknown,
        "wage_groups": wage_groups(pay_list.wage_unknown, known),
        "form": form,
        "lengths": Length.choices,
        "stranded": _fate_forms(desk),
    }
    return render(request, "desk/meeting/period_pay.html", context, status=status_of(form))


def _days_words(period: Period) -> str:
    return f"{format_day(period.first)}至{format_month_day(period.last)}"


def _signature_sheet(desk: Desk, period: Period, lines: Sequence[OwedLine]) -> PrintedRegister:
    deputies = by_deputy(lines)
    events = {line.event.pk or line.event.title for line in lines}
    rates = sorted({line.rate for line in lines if line.rate})
    standard = "、".join(f"{format_decimal(rate)}元/天" for rate in rates)
    return PrintedRegister(
        title="误工补贴签领表",
        lines=(
            f"单位：{desk.town}人大",
            f"事由：{_days_words(period)}的{len(events)}次会议、活动"
            + (f"；标准：{standard}" if rates else ""),
            f"共{len(deputies)}人，合计{sum(one.amount for one in deputies):,.2f}元",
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
        rows=tuple(_sheet_row(number, one) for number, one in enumerate(deputies, 1)),
        signed=SIGNATURE_FIELDS,
    )


def _sheet_row(number: int, dues: DeputyDues) -> tuple[str, ...]:
    days = (line.words for line in dues.lines)
    deducted = sum((line.deducted for line in dues.lines if line.deducted), Decimal())
    return (
        str(number),
        dues.person.name,
        str(dues.person.village or ""),
        "、".join(days),
        format_decimal(dues.days),
        format_decimal(dues.amount),
        "　" * 8,
        f"补差，扣除已领{format_decimal(deducted)}元" if deducted > 0 else "",
    )
