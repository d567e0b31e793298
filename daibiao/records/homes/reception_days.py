"""Plan and record reception days, and swap duties."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from daibiao.core.notifications.deputy_notices import tell_deputies
from daibiao.core.people.models import Person
from daibiao.core.people.queries import is_in_office
from daibiao.core.places.models import Home, HomeState
from daibiao.core.registers.actions import save, save_new
from daibiao.core.registers.author import Author
from daibiao.core.registers.related_rows import relink
from daibiao.core.registers.row_creation import record_all
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_month_day
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.duties import load_duties
from daibiao.records.homes.models import Reception
from daibiao.records.homes.queries import taken_days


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

    A planned day with a vacancy gets the new rota instead of its old one. Raises ValidationError
    where any other day is already arranged at this home, or a deputy is out of office on theirs.
    """
    wanted = [day for day, _ in days]
    if home.state == HomeState.CLOSED and any(day >= (home.closed_on or day) for day in wanted):
        raise ValidationError(f"{home}届时已停用，不能再排接待日。")
    taken = taken_days(home, wanted)
    if clashes := [row.event.held_on for row in taken if not row.needs_refill]:
        listed = "、".join(format_month_day(day) for day in dict.fromkeys(clashes) if day)
        raise ValidationError(f"{listed}已经排过接待日，请去掉再排。")
    if len(set(wanted)) < len(wanted):
        raise ValidationError("有一天写了两次，请去掉一行。")
    vacant = {row.event.held_on: row for row in taken}
    new = []
    for day, persons in days:
        if day in vacant:
            _refill_day(vacant[day], persons, by)
        else:
            new.append((_build_planned_reception(home, day, hours), persons, ()))
    record_receptions(days=new, township=home.township_id, by=by)
    receptions = [reception for reception, _, _ in new]
    _require_deputies_in_office(receptions)
    return [*vacant.values(), *receptions]


def _refill_day(reception: Reception, persons: Sequence[Person], by: Author) -> None:
    """Make `persons` the day's rota. Raises ValidationError if one is then out of office."""
    relink(reception, "on_duty", persons, reception.event.township_id, by)
    _require_deputies_in_office([reception])


@transaction.atomic
def replace_on_duty(*, reception: Reception, former: Person, successor: Person, by: Author) -> None:
    """Put `successor` on the day's rota in place of `former`.

    Raises ValidationError if they are on it already, or out of office on that day.
    """
    _hand_over(ReceptionDuty(reception=reception, person=former), successor, by, verb="")


def _require_deputies_in_office(receptions: Sequence[Reception]) -> None:
    for reception in load_duties(receptions):
        if reception.vacated:
            duty = ReceptionDuty(reception=reception, person=reception.vacated[0])
            raise ValidationError(
                f"{_format_day(duty)}{duty.person}不在任或已请假，请另选一位代表。"
            )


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


def _hand_over(duty: ReceptionDuty, taker: Person, by: Author, verb: str = "swap") -> None:
    event = duty.reception.event
    if event.standing != Standing.PLANNED:
        raise ValidationError(f"{_format_day(duty)}已经登记过接待，不能再对调。")
    if taker in duty.reception.on_duty.all():
        raise ValidationError(f"{taker}那天（{_format_day(duty)}）本来就值班，请另选。")
    link = Reception.on_duty.through.objects.get(reception=duty.reception, person=duty.person)
    if event.held_on and not is_in_office(taker.pk, event.held_on):
        raise ValidationError(f"{_format_day(duty)}{taker}不在任，请另选。")
    link.person = taker
    save(row=link, township=event.township_id, by=by, verb=verb)
    words = f"{event.dated_title}改由{taker}代表值班，原为{duty.person}代表。"
    tell_deputies([taker.pk, duty.person.pk], event.township, words)


def _format_day(duty: ReceptionDuty) -> str:
    event = duty.reception.event
    return event.day_words if event.held_on else "未定日期"
