"""Write subsidies (误工补贴): pay the lines of a list, decline one, handle returned payments."""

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
from daibiao.records.events.models import Event
from daibiao.records.money.models import BankCard, Bounce, Subsidy, Transfer, TransferLine
from daibiao.records.money.models.subsidies import Payer, PayLine
from daibiao.records.money.paid_lists import PaidList, PaidTransfer, cards_of
from daibiao.records.money.pay_sheets import BankFile
from daibiao.records.money.payments import (
    REPAID,
    STANDS,
    OwedLine,
    describe_payments,
    list_payments,
    shortened,
    stranded_payments,
)

VISIBLE_DIGITS = 4  # the last digits of a card number


class NothingToPay(Refused):
    """没有待发放的补贴。"""


@transaction.atomic
def pay_lines(*, lines: Sequence[OwedLine], on: date, by: Author) -> list[Subsidy]:
    """Store the lines of one town as paid, and return their payments. Raises NotAllowed."""
    cards, by = _last_digits([line.person.pk for line in lines]), by.asked_already()
    rows = [_row_of(line, Standing.CONFIRMED) for line in lines]
    for row in rows:
        row.paid_on, row.bank_last4 = on, cards.get(row.deputy_id or 0, "")
        if row.pk:
            save(row=row, township=row.township_id, by=by, verb="pay")
    if new := [row for row in rows if not row.pk]:
        save_new(rows=new, township=new[0].township_id, by=by)
    return rows


@transaction.atomic
def store_paid_list(*, paid: PaidList, by: Author) -> None:
    """Store a list whose payments are stored, with the cards that they went to.

    A card that has changed since a payment is not taken. Raises NotAllowed.
    """
    township = paid.record.township_id
    cards = cards_of([one.record.deputy_id for one in paid.transfers])
    for one in paid.transfers:
        card = cards.get(one.record.deputy_id, "")
        ends = {row.bank_last4 for row in one.payments} - {""}
        is_same = isinstance(card, ClosedNumber) or ends <= {card[-VISIBLE_DIGITS:]}
        one.record.card = card if is_same else ""
    save_new(rows=[paid.record], township=township, by=by)
    save_new(rows=[one.record for one in paid.transfers], township=township, by=by)
    TransferLine.objects.bulk_create(
        TransferLine(transfer=one.record, payment=row)
        for one in paid.transfers
        for row in one.payments
    )


def fix_cards(*, paid: PaidList, by: Author) -> None:
    """Keep the cards of the first bank file of a list that was paid before any was entered.

    Raises NotAllowed.
    """
    by.must_write(paid.record.township_id)
    records = [one.record for one in paid.transfers if one.record.pk]
    if records and not any(record.card for record in records):
        cards = cards_of([record.deputy_id for record in records])
        for record in records:
            record.card = cards.get(record.deputy_id, "")
            record.save(update_fields=["card"])


def note_bounce(*, transfer: PaidTransfer, why: str, on: date, by: Author) -> None:
    """Add a bounce of what is left of a stored transfer. Raises NotAllowed, ValidationError."""
    record = transfer.record
    bounce = Bounce(transfer=record, noted_on=on, amount=transfer.kept, why=why.strip())
    save_new(rows=[bounce], township=record.pay_list.township_id, by=by)


def store_unpaid_line(*, line: OwedLine, standing: Standing, by: Author) -> None:
    """Store a line without a day: planned for the next list, or cancelled if it is not to be paid.

    Raises NotAllowed.
    """
    row = _row_of(line, standing)
    save(row=row, township=row.township_id, by=by.asked_already())


def _row_of(line: OwedLine, standing: Standing) -> Subsidy:
    row = line.row or Subsidy(
        township_id=line.event.township_id,
        deputy=line.person,
        event=line.event,
        payer=Payer.TOWN,
        occasion="：".join(filter(None, (line.label, line.event.title)))[:100],
        rate=line.rate,
        deducted=line.deducted,
        line=PayLine.DIFFERENCE if line.is_difference else PayLine.FIRST,
    )
    row.days, row.amount, row.standing = line.days or row.days, line.amount, standing
    return row


def _last_digits(persons: Collection[int]) -> dict[int, str]:
    numbers = BankCard.objects.filter(person__in=persons).values_list("person", "number")
    return {
        person: number[-VISIBLE_DIGITS:]
        for person, number in numbers
        if not isinstance(number, ClosedNumber)
    }


@transaction.atomic
def set_allowance(*, event: Event, allowance: str, by: Author) -> None:
    """Store why nothing is owed for the event; "" takes that back. Raises NotAllowed."""
    event = Event.objects.select_for_update().get(pk=event.pk)
    if allowance:
        for row in Subsidy.objects.filter(event=event, standing=Standing.PLANNED):
            take_off_list(row=row, by=by)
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
            "请先说明这笔钱的去向，以免重复发放。"
        )


@transaction.atomic
def record_wages(*, wages: Mapping[Person, bool], by: Author) -> None:
    """Note in the roster who has a fixed wage. Raises NotAllowed."""
    for person, has_wage in wages.items():
        person.has_fixed_wage = has_wage
        save(row=person, township=person.township_id, by=by)


@transaction.atomic
def take_off_list(*, row: Subsidy, by: Author) -> None:
    """Void a line that was not paid. Raises NotAllowed."""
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
        remark=f"{REPAID}：{why.strip()}",
    )
    if excess and row.days:
        again.days, again.amount = shortened(row, excess)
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
    """Delete a card, also from the paid lists; payments keep its last digits. Raises NotAllowed."""
    by.must_write(card.person.township_id)
    _audit_card(card, "forget", card.person.township_id, by, why=reason)
    Transfer.objects.filter(deputy=card.person_id).update(card="")
    card.delete()


def log_cards_revealed(*, township: int, by: Author, unpaid: BankFile | None = None) -> None:
    """Audit the export of full card numbers for the bank. Raises NotAllowed."""
    by.must_write(township)
    change = {"opened": "银行卡号（银行代发表）", **(unpaid.as_logged if unpaid else {})}
    entry = Note(verb="show", table=Subsidy._meta.label, row=None, township=township, change=change)
    note(actor=by.user, actor_name=by.name, notes=[entry])


def _audit_card(card: BankCard, verb: str, township: int, by: Author, **more: str) -> None:
    change = {**more, "person_id": card.person_id, "number": f"尾号{card.number[-VISIBLE_DIGITS:]}"}
    entry = Note(verb=verb, table=card._meta.label, row=card.pk, township=township, change=change)
    note(actor=by.user, actor_name=by.name, notes=[entry])
