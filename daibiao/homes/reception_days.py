"""Plan and record reception days, and swap duties."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from daibiao.events.models import Event, EventKind
from daibiao.homes.models import Reception
from daibiao.lib.date_text import format_month_day
from daibiao.people.models import Person
from daibiao.places.models import Home
from daibiao.registers.actions import save, save_new
from daibiao.registers.author import Author
from daibiao.registers.row_creation import record_all
from daibiao.registers.standing import Standing


@dataclass(frozen=True, kw_only=True)
class ReceptionDuty:
    """One deputy on one reception day."""

    reception: Reception
    person: Person


Day = tuple[Reception, Sequence[Person], Sequence[Person]]


@transaction.atomic
def record_receptions(*, days: Sequence[Day], township: int, by: Author) -> None:
    """Many new reception days, each with the deputies on the rota and those who came."""
    record_all(rows=[reception for reception, _, _ in days], township=township, by=by)
    _link_deputies(days, township, by)


def _link_deputies(days: Sequence[Day], township: int, by: Author) -> None:
    rota, came = Reception.on_duty.through, Reception.received_by.through
    on_rota = [rota(reception=day, person=who) for day, on_duty, _ in days for who in on_duty]
    present = [came(reception=day, person=who) for day, _, received in days for who in received]
    save_new(rows=on_rota, township=township, by=by)
    save_new(rows=present, township=township, by=by)


@transaction.atomic
def arrange_rota(
    *, home: Home, days: Sequence[tuple[date, Sequence[Person]]], hours: str, by: Author
) -> list[Reception]:
    """Reception days to come; they are counted only when they were held and written up.

    Raises ValidationError where a day is already arranged at this home.
    """
    wanted = [day for day, _ in days]
    twice = Event.objects.filter(home=home, kind=EventKind.RECEPTION, held_on__in=wanted)
    taken = twice.filter(standing__in=(Standing.CONFIRMED, Standing.PLANNED)).first()
    if taken is not None and taken.held_on:
        raise ValidationError(
            f"{format_month_day(taken.held_on)}已经排过接待日，请去掉这一天再排。"
        )
    if len(set(wanted)) < len(wanted):
        raise ValidationError("有一天写了两次，请去掉一行。")
    new = [(_build_planned_reception(home, day, hours), persons, ()) for day, persons in days]
    record_receptions(days=new, township=home.township_id, by=by)
    return [reception for reception, _, _ in new]


def _build_planned_reception(home: Home, day: date, hours: str) -> Reception:
    event = Event(
        township=home.township,
        kind=EventKind.RECEPTION,
        title=f"{home}接待日{hours}",  # the same title as an import gives
        held_on=day,
        home=home,
        place=home.address,
        standing=Standing.PLANNED,
    )
    return Reception(event=event, hours=hours)


@transaction.atomic
def swap_duty(*, first: ReceptionDuty, other: ReceptionDuty, by: Author) -> None:
    """Two deputies exchange their days; both days keep a note of it."""
    if first.reception == other.reception or first.person == other.person:
        raise ValidationError("请选两位代表的两个不同的接待日。")
    for duty, taker in ((first, other.person), (other, first.person)):
        _hand_over(duty, taker, by)
    remark = f"{first.person}与{other.person}对调（{_format_day(first)}、{_format_day(other)}）"
    for event in (first.reception.event, other.reception.event):
        event.remark = "；".join(part for part in (event.remark, remark) if part)
        save(row=event, township=event.township_id, by=by, verb="swap")


def _hand_over(duty: ReceptionDuty, taker: Person, by: Author) -> None:
    event = duty.reception.event
    if event.standing != Standing.PLANNED:
        raise ValidationError(f"{_format_day(duty)}已经登记过接待，不能再对调。")
    if taker in duty.reception.on_duty.all():
        raise ValidationError(f"{taker}那天（{_format_day(duty)}）本来就值班，请另选一天。")
    link = Reception.on_duty.through.objects.get(reception=duty.reception, person=duty.person)
    link.person = taker
    save(row=link, township=event.township_id, by=by, verb="swap")


def _format_day(duty: ReceptionDuty) -> str:
    held_on = duty.reception.event.held_on
    return format_month_day(held_on) if held_on else "未定日期"
