"""Events that are no meetings have the pay list too, and it follows their roll."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from django.test import Client

from daibiao.core.places.models import Township
from daibiao.core.places.parameter_values import ParameterInput, set_parameter
from daibiao.core.registers.standing import Standing
from daibiao.office.entries.meeting_subsidies import days_attended
from daibiao.office.entries.roll import presences
from daibiao.office.entries.roll_call import SubmittedRoll, save_roll
from daibiao.records.events.actions import Mark
from daibiao.records.events.models import Event, Presence
from daibiao.records.homes.reception_days import arrange_rota
from daibiao.records.money.models import Subsidy
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_session,
    a_training,
)
from tests.support.file_texts import text_of
from tests.support.five_roles import read
from tests.support.forms import open_form

pytestmark = pytest.mark.django_db
PRESENT = Mark(presence=Presence.PRESENT)


def call(event: Event, marks: dict[int, Mark | None]) -> None:
    save_roll(event=event, roll=SubmittedRoll(marks=marks, seen=presences(event)), by=OPERATOR)


@pytest.mark.slow
def test_a_training_is_paid_by_its_roll(clerk: Client, town: Township) -> None:
    rate = ParameterInput(code="subsidy.per_day", value=80, source="主席团", since=date(2025, 1, 1))
    set_parameter(place=town, wanted=rate, by=OPERATOR)
    training = a_training(town, title="养殖技术")
    event, page = training.event, f"/registers/trainings/{training.pk}/"
    keys = [a_deputy(town, name).pk for name in ("王建国", "李秀英", "赵德明")]
    call(event, dict.fromkeys(keys, PRESENT))
    money = f"/meetings/{event.pk}/money/"
    assert money in read(clerk, page)
    assert "会前准备" not in read(clerk, money)

    open_form(clerk, money, "payee").send(clerk)
    assert "不是按现行的" not in read(clerk, money)
    set_parameter(place=town, wanted=replace(rate, value=100), by=OPERATOR)
    assert "不是按现行的100元/天计算的" in read(clerk, money)
    call(event, {keys[0]: None})
    open_form(clerk, money, "paid_on").send(clerk, paid_on="今天")

    printed = text_of(clerk.post("/registers/subsidies/print/", {"as": "docx"}).getvalue())
    assert "合计160.00元" in printed
    assert "本人签字" in printed
    open_form(clerk, f"{page}roll/", "here").send(clerk, here=[keys[2]])
    assert "误工补贴的天数与点名不同：李秀英（点名0天）" in read(clerk, page)
    assert Subsidy.objects.get(deputy=keys[1]).standing == Standing.CONFIRMED


def test_a_session_that_was_only_registered_is_paid_by_its_roll(town: Township) -> None:
    person, event = a_deputy(town), a_session(town, date(2025, 1, 20)).event
    call(event, {person.pk: PRESENT})
    days = days_attended(event)[person.pk]
    row = Subsidy.objects.create(
        township=town, event=event, deputy=person, days=days, rate=80, standing=Standing.PLANNED
    )
    call(event, {person.pk: Mark(presence=Presence.LEAVE)})
    row.refresh_from_db()
    assert (row.days, row.standing) == (0, Standing.VOID)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("hours", "days"),
    [
        ("9:00—11:30", 0.5),
        ("上午", 0.5),
        ("下午两点半", 0.5),
        ("上午9点", 0.5),
        ("9:00-16:00", 1),
        ("", 1),
    ],
)
def test_a_reception_day_is_paid_for_its_hours(town: Township, hours: str, days: float) -> None:
    person = a_deputy(town)
    rota = [(date(2025, 11, 20), [person])]
    (day,) = arrange_rota(home=a_home(town), days=rota, hours=hours, by=OPERATOR)
    call(day.event, {person.pk: PRESENT})
    assert days_attended(day.event) == {person.pk: Decimal(days)}
