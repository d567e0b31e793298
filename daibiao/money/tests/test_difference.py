"""就高不就低: what is left to pay for days that another congress has paid."""

from __future__ import annotations

from decimal import Decimal

import pytest

from daibiao.entries.actions import SubmittedForm, register_row
from daibiao.entries.lookups import TownLookups
from daibiao.money.models import Subsidy
from daibiao.money.payments import Payee, ProposedPayment, paid_elsewhere
from daibiao.people.models import Person
from tests.support.builders import OPERATOR, a_deputy, a_session, a_township


@pytest.mark.parametrize(
    ("days", "paid", "left"),
    [
        (1, [], 80),
        (1, [(1, 50)], 30),
        (1, [(1, 100)], 0),
        (2, [(1, 100)], 80),
        (2, [(None, 50)], 110),
        (1, [(3, 150)], 30),
        (2, [(1, 50), (1, 50)], 80),
        (1, [(1, None)], 0),
    ],
)
def test_each_day_is_topped_up_to_the_local_rate(
    days: int, paid: list[tuple[int | None, int | None]], left: int
) -> None:
    rows = [Subsidy(days=number, amount=amount) for number, amount in paid]
    assert ProposedPayment(Payee(Person(), Decimal(days)), Decimal(80), rows).amount == left


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("occasion", "payer", "is_deducted"),
    [
        ("县人代会", "", True),
        ("人代会", "上级人大", True),
        ("参加镇人代会", "", False),
        ("上月的走访", "本乡镇", False),
    ],
)
def test_only_a_higher_congresss_payment_is_deducted(
    occasion: str, payer: str, *, is_deducted: bool
) -> None:
    town = a_township()
    event, deputy = a_session(town).event, a_deputy(town)
    day = event.held_on
    assert day is not None
    texts = {"deputy": deputy.name, "paid_on": str(day), "occasion": occasion, "payer": payer}
    form = SubmittedForm(slug="subsidies", texts=texts, today=day)
    register_row(form=form, known=TownLookups(town, day.year), by=OPERATOR)
    assert (deputy.pk in paid_elsewhere(event)) is is_deducted
