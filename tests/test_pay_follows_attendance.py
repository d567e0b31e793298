"""Generated weeks of events, corrections and payments agree with a plain count by date."""

from __future__ import annotations

import random
from dataclasses import dataclass, field
from datetime import date, timedelta

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import LocalValue
from daibiao.lib.periods import Period
from daibiao.office.entries.period_subsidies import draw_up_period, pay_period
from daibiao.records.events.actions import Mark, call_roll
from daibiao.records.events.models import Event
from daibiao.records.money.models import Subsidy
from tests.support.builders import OPERATOR, a_deputy, a_township, a_training

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-07-03")]
MONDAY = date(2025, 6, 23)
QUARTERS = (
    Period(date(2025, 4, 1), date(2025, 6, 30)),
    Period(date(2025, 7, 1), date(2025, 9, 30)),
)
RATE = 80
PARTS = {"morning": ["am"], "afternoon": ["pm"], "day": ["am", "pm"]}


@dataclass
class Held:
    """What happened at one event, kept apart from the product's tables."""

    event: Event
    days: list[date] = field(default_factory=list)
    length: str = ""
    came: list[int] = field(default_factory=list)

    def correct(self, chance: random.Random, deputies: list[int]) -> None:
        if not self.days or chance.random() < 0.6:
            first = MONDAY + timedelta(days=chance.randrange(4))
            self.days = [first + timedelta(days=n) for n in range(chance.choice([1, 1, 1, 2, 3]))]
            self.length = chance.choice([*PARTS])
            Event.objects.filter(pk=self.event.pk).update(
                held_on=first, ended_on=self.days[-1], length=self.length
            )
        if not self.came or chance.random() < 0.5:
            self.came = chance.sample(deputies, chance.randint(1, len(deputies)))
            marks = {
                one: Mark(presence="present" if one in self.came else "leave") for one in deputies
            }
            call_roll(event=Event.objects.get(pk=self.event.pk), marks=marks, by=OPERATOR)

    def half_days(self, deputy: int) -> set[tuple[date, str]]:
        parts = PARTS[self.length if len(self.days) == 1 else "day"]
        return {(day, part) for day in self.days for part in parts if deputy in self.came}


@pytest.mark.parametrize(
    "seed", [0, *(pytest.param(n, marks=pytest.mark.slow) for n in range(1, 20))]
)
def test_each_deputy_has_had_what_the_dates_give_and_no_payment_changes(seed: int) -> None:
    chance, town = random.Random(seed), a_township()  # noqa: S311 - no secret
    deputies = [a_deputy(town, name).pk for name in ("王建国", "李二梅", "赵铁柱")]
    Person.objects.update(has_fixed_wage=False)
    LocalValue.objects.create(township=town, code="subsidy.per_day", value=RATE, since=MONDAY)
    events: list[Held] = []
    for number in range(5):
        events.append(Held(a_training(town, MONDAY, f"培训{number}").event))
        for one in (events[-1], *chance.sample(events, min(len(events), 2))):
            one.correct(chance, deputies)
        before = [*Subsidy.objects.order_by("pk").values()]
        for period in chance.sample(QUARTERS, len(QUARTERS)):
            if (owed := draw_up_period(town, period)).lines:
                on, shown = date(2025, 7, 3), owed.digest
                pay_period(town=town, period=period, switched=(), shown=shown, on=on, by=OPERATOR)
        assert [*Subsidy.objects.order_by("pk").values()][: len(before)] == before
        assert not draw_up_period(town, QUARTERS[0]).lines
        for deputy in deputies:
            attended = set().union(*(one.half_days(deputy) for one in events))
            paid = Subsidy.objects.counted().filter(deputy=deputy).values_list("amount", flat=True)
            assert sum(paid) == len(attended) * RATE / 2
