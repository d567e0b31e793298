"""Write subsidies (误工补贴): draw up a list from attendance, pay it, handle returned payments."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal

from django.core.exceptions import ValidationError
from django.db import transaction

from daibiao.core.audit.actions import Note, note
from daibiao.core.people.models import Person
from daibiao.core.registers.actions import save, save_new
from daibiao.core.registers.author import Author
from daibiao.core.registers.sealed import ClosedNumber
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.voiding import StandingChange, set_standing
from daibiao.lib.refusal import Refused
from daibiao.records.events.actions import note_correction
from daibiao.records.events.models import Event
from daibiao.records.money.models import BankCard, Subsidy
from daibiao.records.money.models.subsidies import Payer, PayLine, amount_due
from daibiao.records.money.payments import (
    CALLED_OFF,
    STANDS,
    OwedLine,
    deduction_for,
    describe_payments,
    list_payments,
    paid_elsewhere,
    stranded_payments,
)

VISIBLE_DIGITS = 4  # the last digits of a card number


class NothingToPay(Refused):
    """没有待发放的补贴。"""


@transaction.atomic
def create_payment_list(
    *,
    event: Event,
    days: Mapping[int, Decimal],
    rate: Decimal,
    by: Author,
    deductions: Mapping[int, Decimal] | None = None,
    paid_on: date | None = None,
) -> list[Subsidy]:
    """Create one payment per person who is not yet listed: planned, unless `paid_on` is given.

    `deductions` is keyed by person; anyone with nothing left after it is omitted.
    Raises NotAllowed.
    """
    by.must_write(event.township_id)
    Event.objects.select_for_update().get(pk=event.pk)
    listed = Subsidy.objects.filter(event=event, standing__in=STANDS)
    known = set(listed.values_list("deputy", flat=True))
    cards = _last_digits(days)
    deductions = deductions or {}
    rows = [
        Subsidy(
            township=event.township,
            deputy_id=person,
            event=event,
            payer=Payer.TOWN,
            occasion=event.title[:100],
            days=number,
            rate=rate,
            amount=amount_due(number, rate, deductions.get(person)),
            deducted=deductions.get(person),
            bank_last4=cards.get(person, ""),
            line=PayLine.FIRST,
            paid_on=paid_on,
            standing=Standing.CONFIRMED if paid_on else Standing.PLANNED,
        )
        for person, number in days.items()
        if number and person not in known
    ]
    rows = [row for row in rows if row.amount or not row.deducted]
    save_new(rows=rows, township=event.township_id, by=by.asked_already())
    return rows


@transaction.atomic
def record_differences(*, lines: Sequence[OwedLine], on: date, by: Author) -> None:
    """Store what was paid on top of earlier payments, or given back, as payments of their own.

    The lines are of one town. Raises NotAllowed.
    """
    cards = _last_digits([line.person.pk for line in lines])
    rows = [
        Subsidy(
            township_id=line.event.township_id,
            deputy=line.person,
            event=line.event,
            payer=Payer.TOWN,
            occasion=f"{line.label}：{line.event.title}"[:100],
            days=line.days,
            rate=line.rate,
            amount=line.amount,
            deducted=line.deducted,
            bank_last4=cards.get(line.person.pk, ""),
            line=PayLine.DIFFERENCE,
            paid_on=on,
        )
        for line in lines
    ]
    if rows:
        save_new(rows=rows, township=rows[0].township_id, by=by.asked_already())


def _last_digits(persons: Collection[int]) -> dict[int, str]:
    numbers = BankCard.objects.filter(person__in=persons).values_list("person", "number")
    return {
        person: number[-VISIBLE_DIGITS:]
        for person, number in numbers
        if not isinstance(number, ClosedNumber)
    }


@transaction.atomic
def pay(*, event: Event, on: date, by: Author) -> int:
    """Mark all planned payments as paid and return their number.

    Raises NothingToPay, NotAllowed.
    """
    rows = list(Subsidy.objects.select_for_update().filter(event=event, standing=Standing.PLANNED))
    if not rows:
        raise NothingToPay(NothingToPay.__doc__)
    if event.standing in CALLED_OFF:
        raise Refused("这次活动已经作废或取消，不能登记发放。")
    by = by.asked_already()  # whom the local rule pays was decided when the list was drawn up
    for row in rows:
        row.standing, row.paid_on = Standing.CONFIRMED, on
        save(row=row, township=event.township_id, by=by, verb="pay")
    return len(rows)


@transaction.atomic
def correct_payment(
    *,
    row: Subsidy,
    days: Decimal,
    reason: str,
    by: Author,
    rate: Decimal | None = None,
    deducted: Decimal | None = None,
) -> None:
    """Change the days, rate or deduction of a meeting's payment; zero days void it.

    The day of payment stays. Raises MissingReason, ValidationError, NotAllowed.
    """
    if row.event is None:
        raise Refused("这笔补贴没有对应的会议，请在台账里修改。")
    old = _describe(row)
    row.days, row.rate = days, row.rate if rate is None else rate
    if row.rate is None:
        raise Refused("请填写补贴标准。")
    row.deducted = row.deducted if deducted is None else deducted
    row.amount = round(amount_due(days, row.rate, row.deducted), 2)
    row.standing = row.standing if days else Standing.VOID
    save(row=row, township=row.township_id, by=by.asked_already(), why=reason)
    note_correction(
        row.event, f"{row.deputy}的误工补贴", old=old, new=_describe(row), reason=reason, by=by
    )


@transaction.atomic
def apply_rate(*, event: Event, rate: Decimal, by: Author) -> int:
    """Recompute the unpaid lines that have another rate, and return their number.

    A deduction that was proposed from the old rate follows; one set by hand stays.
    """
    unpaid = Subsidy.objects.select_for_update().filter(event=event, standing=Standing.PLANNED)
    rows, elsewhere = (
        [row for row in unpaid if row.days and row.rate != rate],
        paid_elsewhere(event),
    )
    for row in rows:
        others, days = elsewhere.get(row.deputy_id or 0, ()), row.days or Decimal()
        was_proposed = others and row.deducted == deduction_for(others, days, row.rate or Decimal())
        deducted = deduction_for(others, days, rate) if was_proposed else None
        correct_payment(
            row=row, days=days, rate=rate, deducted=deducted, reason="按现行标准重算", by=by
        )
    return len(rows)


@transaction.atomic
def set_allowance(*, event: Event, allowance: str, by: Author) -> None:
    """Store why nothing is owed for the event; "" takes that back. Raises Refused, NotAllowed."""
    event = Event.objects.select_for_update().get(pk=event.pk)
    if allowance and Subsidy.objects.filter(event=event, standing=Standing.PLANNED).exists():
        raise Refused("这次活动有还没发放的发放表，请先在它的页面上处理。")
    event.allowance = allowance
    save(row=event, township=event.township_id, by=by.asked_already())


@transaction.atomic
def move_payments(*, event: Event, to: Event | None, by: Author) -> None:
    """Count an event's payments for another one, or for none. Raises NotAllowed."""
    for row in list_payments(event):
        if row.standing == Standing.PLANNED and to is None:
            take_off_list(row=row, by=by)
        elif row.standing in STANDS:
            row.event, row.payer = to, Payer.TOWN
            row.occasion = to.title[:100] if to else row.occasion
            why = f"原来的{event.dated_title}已作废或取消"
            save(row=row, township=row.township_id, by=by.asked_already(), why=why)


@transaction.atomic
def return_payments(*, event: Event, by: Author) -> None:
    """Record that an event's payments were given back, and drop unpaid ones. Raises NotAllowed."""
    returned = StandingChange(Standing.CANCELLED, "return", "活动已作废或取消，补贴已退回")
    for row in list_payments(event):
        if row.standing == Standing.PLANNED:
            take_off_list(row=row, by=by)
        elif row.standing == Standing.CONFIRMED:
            set_standing(row=row, move=returned, township=row.township_id, by=by)


def refuse_while_stranded(township: int, persons: Collection[int]) -> None:
    """Raise Refused if one of the persons holds a payment that may be for the same days."""
    if rows := list(stranded_payments(township).filter(deputy__in=persons)):
        raise Refused(
            f"{describe_payments(rows)}记在已作废或取消的活动上。"
            "请先在“按期发放”里说明这笔钱的去向，以免重复发放。"
        )


@transaction.atomic
def record_wages(*, wages: Mapping[Person, bool], by: Author) -> None:
    """Note in the roster who has a fixed wage. Raises NotAllowed."""
    for person, has_wage in wages.items():
        person.has_fixed_wage = has_wage
        save(row=person, township=person.township_id, by=by)


def _describe(row: Subsidy) -> str:
    parts = ((row.days, "天"), (row.amount, "元"))
    return "，".join(f"{value.normalize():f}{unit}" for value, unit in parts if value is not None)


@transaction.atomic
def take_off_list(*, row: Subsidy, by: Author) -> None:
    """Void a planned payment. Raises NotAllowed."""
    move = StandingChange(Standing.VOID, "void", "不在本次发放")
    set_standing(row=row, move=move, township=row.township_id, by=by)


@transaction.atomic
def replace_returned_payment(
    *, row: Subsidy, why: str, by: Author, excess: Decimal = Decimal()
) -> Subsidy | None:
    """Cancel a payment that the bank bounced, and return its planned replacement.

    That is for `excess` days less, and None if nothing is left. Raises NeedsReason, NotAllowed.
    """
    set_standing(
        row=row,
        move=StandingChange(Standing.CANCELLED, "return", why),
        township=row.township_id,
        by=by,
    )
    again = Subsidy(
        township=row.township,
        deputy=row.deputy,
        event=row.event,
        payer=row.payer,
        occasion=row.occasion,
        days=row.days,
        rate=row.rate,
        amount=row.amount,
        deducted=row.deducted,
        line=row.line,
        standing=Standing.PLANNED,
        remark=f"退票重发：{why.strip()}",
    )
    if excess and row.days:
        rate = row.rate or ((row.amount or 0) + (row.deducted or 0)) / row.days
        again.days = max(row.days - excess, Decimal())
        again.amount = round(amount_due(again.days, rate, row.deducted), 2)
        if not again.amount:
            return None
    save(row=again, township=row.township_id, by=by.asked_already())
    return again


@transaction.atomic
def save_card(*, person: Person, number: str, by: Author) -> BankCard:
    """Save a card number, logging only its last digits. Raises ValidationError, NotAllowed."""
    by.must_write(person.township_id)
    card = BankCard.objects.filter(person=person).first() or BankCard(person=person)
    card.number = number
    try:
        card.full_clean()
    except ValidationError as error:
        raise ValidationError(f"{person}：{'；'.join(error.messages)}") from error
    card.save()
    _audit_card(card, "change", person.township_id, by)
    return card


@transaction.atomic
def delete_card(*, card: BankCard, reason: str, by: Author) -> None:
    """Delete a card; payments keep its last digits. Raises NotAllowed."""
    by.must_write(card.person.township_id)
    _audit_card(card, "forget", card.person.township_id, by, why=reason)
    card.delete()


def log_cards_revealed(*, event: Event, by: Author) -> None:
    """Audit the export of full card numbers for the bank. Raises NotAllowed."""
    by.must_write(event.township_id)
    entry = Note(
        verb="show",
        table=Event._meta.label,
        row=event.pk,
        township=event.township_id,
        change={"opened": "银行卡号（银行代发表）"},
    )
    note(actor=by.user, actor_name=by.name, notes=[entry])


def _audit_card(card: BankCard, verb: str, township: int, by: Author, **more: str) -> None:
    change = {**more, "person_id": card.person_id, "number": f"尾号{card.number[-VISIBLE_DIGITS:]}"}
    entry = Note(verb=verb, table=card._meta.label, row=card.pk, township=township, change=change)
    note(actor=by.user, actor_name=by.name, notes=[entry])
