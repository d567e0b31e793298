"""The pay page (误工补贴): what is owed for a period's events, and what the clerk says about it."""

from collections.abc import Sequence
from decimal import Decimal
from itertools import groupby
from operator import attrgetter
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.core.places.queries import parameter
from daibiao.core.registers.query_helpers import Keys
from daibiao.figures.subperiods import Stretch
from daibiao.office.entries.attendance_counts import main_register_slug
from daibiao.office.entries.meeting_subsidies import record_bounce, state_length
from daibiao.office.entries.period_subsidies import (
    count_unplaced_payments,
    decide_line,
    draw_up_period,
    pay_period,
    questions_on_paying,
)
from daibiao.records.catalogue import EVENT_REGISTERS
from daibiao.records.events.models import Event, Length
from daibiao.records.money.actions import record_wages, save_card, set_allowance
from daibiao.records.money.models import BankCard
from daibiao.records.money.paid_lists import find_paid_lists
from daibiao.records.money.pay_sheets import outdated_print
from daibiao.records.money.payments import (
    parse_card_list,
    shared_cards,
    stranded_payments,
    subsidy_budget,
    total_spent,
)
from daibiao.web.desk.access import Desk, get_desk, get_reporting_desk, must_write
from daibiao.web.desk.meeting.pay_downloads import chosen_list
from daibiao.web.desk.meeting.payment_forms import (
    WHOLE_YEAR,
    AllowanceForm,
    BounceForm,
    CardsForm,
    LengthsForm,
    LineForm,
    ListChoice,
    PaidForm,
    WagesForm,
    describe_days,
)
from daibiao.web.desk.rejected_forms import render_rejected, write_if_valid
from daibiao.web.desk.rows.access import lookups_for
from daibiao.web.desk.stranded_payments import FateForm, held_events, settle_payments
from daibiao.web.form_input import cleaned_or_refused, describe_errors, posted_data, status_of

MAX_CARD_ERRORS_SHOWN = 5
_QUARTERS = (
    Stretch.FIRST_QUARTER,
    Stretch.SECOND_QUARTER,
    Stretch.THIRD_QUARTER,
    Stretch.FOURTH_QUARTER,
)
_OFFERED_MONTHS = (*_QUARTERS, Stretch.FIRST_HALF, Stretch.SECOND_HALF)


@require_safe
def show_pay_page(request: HttpRequest) -> HttpResponse:
    desk = get_reporting_desk(request)
    return _render(request, desk, ListChoice.of(request, desk))


@require_safe
def lead_to_pay_page(request: HttpRequest, pk: int) -> HttpResponse:
    """Redirect from an event to the list of its quarter."""
    event = get_object_or_404(Event, township=get_desk(request).town, pk=pk)
    day = event.held_on or timezone.localdate()
    return redirect(ListChoice(day.year, _QUARTERS[(day.month - 1) // 3].value).address)


def _writable_list(request: HttpRequest) -> tuple[Desk, ListChoice]:
    desk = get_reporting_desk(request)
    must_write(desk)
    return desk, ListChoice.of(request, desk)


def _writable_event(request: HttpRequest, pk: int) -> tuple[Desk, Event]:
    desk = get_desk(request)
    must_write(desk)
    return desk, get_object_or_404(Event, township=desk.town, pk=pk)


@require_POST
def record_paid(request: HttpRequest) -> HttpResponse:
    desk, choice = _writable_list(request)
    form = PaidForm(request.POST, auto_id="%s")

    def record(cleaned: dict[str, Any]) -> None:
        shown, on = cleaned["shown"], cleaned["paid_on"]
        printed = outdated_print(desk.town.pk, choice.period, shown)
        by = desk.author.confirming(cleaned["confirmed"])
        paid = pay_period(town=desk.town, period=choice.period, shown=shown, on=on, by=by)
        messages.success(request, f"已登记：{paid.words}。")
        if printed:
            messages.warning(
                request, f"登记的和上次打印的签领表（{printed.words}）不同，请补打后重新签字。"
            )

    if write_if_valid(form, record):
        return redirect(choice.address)
    return _render(request, desk, choice, form)


@require_POST
def save_line_decision(request: HttpRequest, pk: int) -> HttpResponse:
    """Store that one deputy's line for the event is to be paid, or that it is not."""
    desk, event = _writable_event(request, pk)
    choice, sent = ListChoice.of(request, desk), cleaned_or_refused(LineForm(request.POST))
    if person := sent["pay"] or sent["decline"]:
        is_paid = bool(sent["pay"])
        decide_line(
            event=event, person=person, period=choice.period, is_paid=is_paid, by=desk.author
        )
        messages.success(
            request, "这一笔已列入发放表。" if is_paid else "这一笔以后不再列入发放表。"
        )
    return redirect(choice.address)


@require_http_methods(["GET", "HEAD", "POST"])
def record_bounced(request: HttpRequest) -> HttpResponse:
    """Ask why the bank bounced one deputy's transfer in one list, and record it."""
    desk, choice = _writable_list(request)
    owed = draw_up_period(desk.town, choice.period)
    paid = chosen_list(desk, choice, owed) if choice.payment else None
    own = (one for one in paid.transfers if one.record.deputy_id == choice.deputy) if paid else ()
    transfer = next(iter(own), None)
    if paid is None or transfer is None or transfer.kept <= 0:
        return redirect(choice.address)

    def record(cleaned: dict[str, Any]) -> None:
        deputy = transfer.record.deputy_id
        again = record_bounce(paid=paid, deputy=deputy, **cleaned, by=desk.author)
        outcome = f"{again:,.2f}元重新列入发放表" if again > 0 else "按点名不用再发"
        messages.success(request, f"已登记{transfer.record.name}的银行退票，{outcome}。")

    form = BounceForm(posted_data(request))
    if write_if_valid(form, record):
        return redirect(choice.address)
    return render_rejected(request, form, f"银行退票：{transfer.record}", choice.address)


@require_POST
def save_wages(request: HttpRequest) -> HttpResponse:
    """Fill the roster's empty 有无固定工资收入 from the ticks on the page."""
    desk, choice = _writable_list(request)
    sent = cleaned_or_refused(WagesForm(request.POST))
    answered = sent["asked"] if sent["rest_has_wage"] else sent["without_wage"]
    unknown = draw_up_period(desk.town, choice.period).wage_unknown
    wages = {one: one.pk not in sent["without_wage"] for one in unknown if one.pk in answered}
    record_wages(wages=wages, by=desk.author)
    with_wage = sum(wages.values())
    messages.success(
        request,
        f"已记入名册：无固定工资收入{len(wages) - with_wage}人，有固定工资收入{with_wage}人。",
    )
    return redirect(choice.address)


@require_POST
def save_bank_cards(request: HttpRequest) -> HttpResponse:
    """Save cards pasted as name and number. The lines that fail come back to be corrected."""
    desk, choice = _writable_list(request)
    form = CardsForm(request.POST, auto_id="%s")
    if not form.is_valid():
        return _render(request, desk, choice, form)
    known = lookups_for(desk)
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
        return redirect(choice.address)
    rest = CardsForm({"cards": "\n".join(failed)}, auto_id="%s")
    rest.add_error("cards", "".join([*failed.values()][:MAX_CARD_ERRORS_SHOWN]))
    return _render(request, desk, choice, rest)


@require_POST
def save_lengths(request: HttpRequest) -> HttpResponse:
    """Store how long the list's events lasted."""
    desk, choice = _writable_list(request)
    events = [one.event for one in draw_up_period(desk.town, choice.period).events]
    form = LengthsForm(events, request.POST)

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
    """Store that nothing more is paid for an event, or take that back."""
    desk, event = _writable_event(request, pk)
    form = AllowanceForm(request.POST)
    if write_if_valid(form, lambda cleaned: set_allowance(event=event, **cleaned, by=desk.author)):
        outcome = "以后不再列入发放表" if form.cleaned_data["allowance"] else "已重新列入发放表"
        messages.success(request, f"{event.dated_title}{outcome}。")
    else:
        messages.error(request, describe_errors(form))
    return redirect(ListChoice.of(request, desk).address)


@require_POST
def settle_stranded_payments(request: HttpRequest, pk: int) -> HttpResponse:
    """Record what became of the payments of an event that is void or was called off."""
    desk, event = _writable_event(request, pk)
    if rows := list(stranded_payments(desk.town.pk).filter(event=event)):
        form = FateForm(event, rows, held_events(desk.town.pk), request.POST)
        if form.is_valid():
            fate = form.cleaned_data["payments_to"]
            messages.success(request, settle_payments(event, rows, fate, desk.author))
        else:
            messages.error(request, describe_errors(form))
    return redirect(ListChoice.of(request, desk).address)


def _fate_forms(desk: Desk) -> list[FateForm]:
    rows = list(stranded_payments(desk.town.pk))
    held = held_events(desk.town.pk) if rows else []
    by_event = groupby(rows, attrgetter("event"))
    return [FateForm(event, [*own], held) for event, own in by_event]


def _render(
    request: HttpRequest, desk: Desk, choice: ListChoice, rejected: forms.Form | None = None
) -> HttpResponse:
    """Render the page, with `rejected` in the place of the form that it was sent from."""
    pay_list, known = draw_up_period(desk.town, choice.period), lookups_for(desk)
    offered = [*((one.value, one.label) for one in _OFFERED_MONTHS), (WHOLE_YEAR, "全年")]
    records = _records_of([one.event for one in pay_list.events])
    cards = {one.person_id: one for one in BankCard.objects.filter(person__township=desk.town)}
    unknown = [{"value": one.pk, "name": known.called(one)} for one in pay_list.wage_unknown]
    paid_lists = find_paid_lists(desk.town, choice.period, pay_list.payments)
    context = {
        "desk": desk,
        "choice": choice,
        "days": describe_days(choice.period),
        "periods": [(label, ListChoice(choice.year, value)) for value, label in offered],
        "other_years": [ListChoice(choice.year + step, WHOLE_YEAR) for step in (-1, 1)],
        "pay_list": pay_list,
        "questions": questions_on_paying(desk.town, choice.period, pay_list),
        "printed": outdated_print(desk.town.pk, choice.period, pay_list.digest),
        "paid_lists": paid_lists,
        "paid_total": sum(one.kept for one in paid_lists),
        "events": [(one, records.get(one.event.pk)) for one in pay_list.events],
        "deputies": [
            (one, known.called(one.person), cards.get(one.person.pk)) for one in pay_list.deputies
        ],
        "has_cards": bool(cards),
        "shared_cards": shared_cards(cards),
        "rates": [*dict.fromkeys(one.proposal.rate.words for one in pay_list.events)],
        "lacks_rate": any(one.proposal.rate.value is None for one in pay_list.events),
        "unplaced": count_unplaced_payments(desk.town, choice.period.first),
        "wage_unknown": pay_list.wage_unknown,
        "wage_groups": [{"name": "全选", "people": [one | {"here": False} for one in unknown]}],
        "rejected": rejected,
        "paid_form": rejected if isinstance(rejected, PaidForm) else PaidForm(auto_id="%s"),
        "cards_form": rejected if isinstance(rejected, CardsForm) else CardsForm(auto_id="%s"),
        "lengths": Length.choices,
        "stranded": _fate_forms(desk),
        **_budget(desk, choice),
    }
    return render(request, "desk/meeting/period_pay.html", context, status=status_of(rejected))


def _records_of(events: Sequence[Event]) -> dict[int, tuple[str, int]]:
    """Return the slug and the key of each event's row in its main register; one query."""
    links = {slug: f"{one.event_relation}__pk" for slug, one in EVENT_REGISTERS.items()}
    slugs = {event.pk: main_register_slug(event) for event in events}
    rows = Event.objects.filter(pk__in=Keys([*slugs])).values("pk", *links.values())
    found = ((row["pk"], slugs[row["pk"]], row) for row in rows)
    return {key: (slug, row[links[slug]]) for key, slug, row in found if slug and row[links[slug]]}


def _budget(desk: Desk, choice: ListChoice) -> dict[str, Decimal]:
    budget = subsidy_budget(desk.town, choice.year)
    if budget is None:
        budget = Decimal(parameter("subsidy.per_year", desk.town, choice.period.last).value or 0)
    spent = total_spent(desk.town, choice.year) if budget else Decimal()
    return {"budget": budget, "spent": spent, "over": max(spent - budget, Decimal())}
