"""A list's transfers add up its lines, and are read back with what has happened to them since."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.former_values import capture_value
from daibiao.lib.periods import Period
from daibiao.records.events.models import Event
from daibiao.records.money.models import BankCard, Bounce, PayList, Subsidy, TransferLine
from daibiao.records.money.paid_lists import cards_of, draw_list, find_paid_lists
from daibiao.records.money.payments import (
    NEW_RATE,
    OLD_RATE,
    REPAID,
    OwedLine,
    WageHistory,
    lines_for_new_rate,
    lines_of,
    shortened,
)
from tests.support.builders import a_deputy, a_township, a_training

pytestmark = pytest.mark.django_db
APRIL, MARCH = (Period(date(2025, month, 1), date(2025, month, 30)) for month in (4, 3))
HELD, PAID = date(2025, 4, 1), date(2025, 4, 9)
RATE = Decimal(80)


@pytest.fixture
def town() -> Township:
    town = a_township()
    for name in ("王建国", "李二梅"):
        a_deputy(town, name)
    for day in (HELD, date(2025, 4, 3)):
        a_training(town, day)
    return town


def a_payment(name: str, day: int = 1, **more: Any) -> Subsidy:
    deputy = Person.objects.get(name=name)
    values = {"days": Decimal(1), "rate": RATE, "amount": RATE, "paid_on": PAID} | more
    return Subsidy.objects.create(
        township=deputy.township, deputy=deputy, event=Event.objects.get(held_on__day=day), **values
    )


def stored_list(town: Township, period: Period, rows: Sequence[Subsidy], on: date) -> PayList:
    drawn = draw_list(town, period, lines_of(rows), on)
    drawn.record.save()
    for transfer in drawn.transfers:
        transfer.record.save()
        for row in transfer.payments:
            TransferLine.objects.create(transfer=transfer.record, payment=row)
    return drawn.record


def test_each_deputy_gets_one_transfer_of_all_their_lines(town: Township) -> None:
    rows = [
        a_payment("李二梅", rate=Decimal("62.50"), amount=Decimal("62.50")),
        a_payment("王建国", days=Decimal(2), amount=Decimal(110), deducted=Decimal(50)),
        a_payment("王建国", 3, remark=REPAID),
    ]
    drawn = draw_list(town, APRIL, lines_of(rows), PAID)
    head = drawn.record
    assert (head.township, head.office, head.period) == (town, f"{town}人大", APRIL)
    assert (head.paid_on, head.events, head.rates) == (PAID, 2, "62.5元/天、80元/天")
    assert [
        (one.deputy.name, one.name, one.dates, one.days, one.amount, one.deducted, one.repaid)
        for one in (transfer.record for transfer in drawn.transfers)
    ] == [
        ("王建国", "王建国", "4月1日、4月3日", 3, 190, 50, 80),
        ("李二梅", "李二梅", "4月1日", 1, Decimal("62.5"), 0, 0),
    ]
    assert (drawn.key, drawn.words) == ("2025-04-09", "发放2人，共252.50元")


def test_a_stored_list_tells_what_was_kept_bounced_and_given_back(town: Township) -> None:
    kept, returned = a_payment("王建国"), a_payment("王建国", 3)
    head = stored_list(town, APRIL, [kept, returned], PAID)
    Subsidy.objects.filter(pk=returned.pk).update(standing="cancelled")
    Bounce.objects.create(transfer=head.transfers.get(), noted_on=PAID, amount=30, why="卡号有误")
    (found,) = find_paid_lists(town, APRIL, [kept])
    (transfer,) = found.transfers
    assert (transfer.payments, transfer.standing_payments) == ([kept, returned], [kept])
    assert (found.key, found.kept, transfer.came_back) == (str(head.pk), 80, 50)


def test_a_periods_lists_include_those_that_hold_its_payments(town: Township) -> None:
    stored_list(town, MARCH, [a_payment("李二梅")], date(2025, 3, 30))
    held = a_payment("王建国")
    holder = stored_list(town, MARCH, [held], PAID)
    own = stored_list(town, APRIL, [a_payment("李二梅", 3)], date(2025, 4, 30))
    typed = [a_payment("王建国", day, paid_on=date(2025, 4, 5)) for day in (3, 1)]
    found = find_paid_lists(town, APRIL, [held, *typed, a_payment("李二梅", paid_on=None)])
    assert [one.key for one in found] == ["2025-04-05", str(holder.pk), str(own.pk)]
    assert (found[0].record.period, found[0].transfers[0].record.dates) == (APRIL, "4月1日、4月3日")


@pytest.mark.usefixtures("town")
def test_only_the_cards_that_are_asked_for_are_read() -> None:
    wang, li = Person.objects.order_by("pk")
    for person, number in ((wang, "6222021234567890"), (li, "6222029876543210")):
        BankCard.objects.create(person=person, number=number)
    assert cards_of([wang.pk]) == {wang.pk: "6222021234567890"}


@pytest.mark.parametrize(
    ("days", "deducted", "rate", "elsewhere", "expected"),
    [
        ("2", None, "80", None, []),
        ("0", None, "100", None, []),
        ("0.5", None, "62.5", None, [("-0.5", "-40", None), ("0.5", "31.25", None)]),
        ("1", "50", "100", None, [("-1", "-30", -50), ("1", "50", 50)]),
        ("1", "80", "100", "90", [("-1", "0", -80), ("1", "10", 90)]),
        ("1", "50", "40", None, [("-1", "-30", -50), ("1", "0", 40)]),
    ],
)
def test_a_new_rate_takes_the_days_back_and_counts_them_again(
    days: str,
    deducted: str | None,
    rate: str,
    elsewhere: str | None,
    expected: list[tuple[str, str, int | None]],
) -> None:
    paid = OwedLine(Person(), Event(), Decimal(days), Decimal(), rate=RATE)
    paid = replace(paid, deducted=Decimal(deducted) if deducted else None)
    others = [Subsidy(amount=Decimal(elsewhere), paid_on=HELD)] if elsewhere else []
    pair = [*lines_for_new_rate([paid], Decimal(rate), others)]
    assert [(line.days, line.amount, line.deducted) for line in pair] == [
        (Decimal(count), Decimal(amount), deduction) for count, amount, deduction in expected
    ]
    labels = [(OLD_RATE, RATE), (NEW_RATE, Decimal(rate))]
    assert [(line.label, line.rate) for line in pair] == labels[: len(pair)]


@pytest.mark.parametrize(
    ("line", "occasion", "days", "words"),
    [
        ("first", f"{OLD_RATE}：培训", 1, "4月1日"),
        ("difference", f"{OLD_RATE}：培训", -1, f"4月1日（{OLD_RATE}1天）"),
        ("difference", "补发：培训", 1, "4月1日（补发1天）"),
        ("difference", "培训", -1, "4月1日（退回1天）"),
    ],
)
@pytest.mark.usefixtures("town")
def test_a_stored_difference_says_what_it_is(
    line: str, occasion: str, days: int, words: str
) -> None:
    (owed,) = lines_of([a_payment("王建国", line=line, occasion=occasion, days=Decimal(days))])
    assert owed.words == words


def test_a_shortened_line_is_counted_to_the_fen() -> None:
    row = Subsidy(days=Decimal(2), amount=Decimal(115), deducted=Decimal(10))
    assert shortened(row, Decimal("0.5")) == (Decimal("1.5"), Decimal("83.75"))


@pytest.mark.parametrize(
    ("former", "day", "expected"),
    [(False, 8, False), (False, 9, True), (True, 8, True), (None, 8, True)],
)
def test_a_wage_counts_from_the_day_on_which_it_began(
    town: Township, day: int, *, former: bool | None, expected: bool
) -> None:
    person = Person.objects.get(name="王建国")
    person.has_fixed_wage = former
    capture_value(person, "has_fixed_wage", PAID).save()
    person.has_fixed_wage = former is not True
    assert WageHistory(town.pk).had_wage(person, date(2025, 4, day)) is expected
