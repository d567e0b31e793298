"""Who is in charge of a household, one deputy or several: columns of G24."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date
from typing import Any

from django.db import models
from django.db.models import F, Q
from django.utils import timezone

from daibiao.people.models import Person
from daibiao.registers.columns import Column, Kind
from daibiao.registers.joined import WriteContext, as_list
from daibiao.registers.linking import save_if_changed


class Pairing(models.Model):
    """A deputy in charge of a household, from a day until a day.

    `beside`: together with another deputy, who is named first.
    """

    household = models.ForeignKey(
        "households.Household", on_delete=models.CASCADE, related_name="pairings"
    )
    deputy = models.ForeignKey(
        Person, verbose_name="联系代表", on_delete=models.PROTECT, related_name="pairings"
    )
    beside = models.BooleanField("共同联系", default=False)
    since = models.DateField("联系时间", null=True, blank=True)
    until = models.DateField("结束时间", null=True, blank=True)

    class Meta:
        verbose_name = "结对"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                condition=Q(since__isnull=True) | Q(until__isnull=True) | Q(until__gte=F("since")),
                name="pairing_runs_forward",
                violation_error_message="结束时间不能早于联系时间",
            )
        ]

    def __str__(self) -> str:
        return f"{self.deputy}—{self.household}"


def in_charge(pairings: Iterable[Pairing]) -> list[Pairing]:
    """Those that have not ended, of all in the order of their numbers; who is named first leads.

    Of several who were noted one after the other that is the last.
    """
    now = [pairing for pairing in pairings if pairing.until is None]
    first = [pairing for pairing in now if not pairing.beside][-1:] or now[-1:]
    return first + [pairing for pairing in now if pairing not in first]


def named(pairings: Iterable[Pairing]) -> str:
    return "、".join(str(pairing.deputy) for pairing in pairings)


def tell_pairings(household: Any) -> dict[str, Any]:
    now = _stored(household)
    return {
        "deputy": now[0].deputy if now else None,
        "since": now[0].since if now else None,
        "other_deputies": [pairing.deputy for pairing in now[1:]],
    }


def write_pairings(household: Any, values: dict[str, Any], writing: WriteContext) -> None:
    if {"deputy", "since"} & values.keys():
        _write_first(household, values, writing)
    if "other_deputies" in values:
        _write_others(household, values, writing)


def _write_first(household: Any, values: dict[str, Any], writing: WriteContext) -> None:
    """Another deputy begins a pairing of their own, and the one before ends."""
    now, day = _stored(household), values.get("since")
    deputy = values.get("deputy", now[0].deputy if now else None)
    if now and now[0].deputy != deputy:
        _end(now[0], day, writing)
    if deputy is not None:
        same = (pairing for pairing in now if pairing.deputy == deputy)
        row = next(same, None) or Pairing(household=household, deputy=deputy)
        row.beside = False
        if "since" in values:
            row.since = day
        save_if_changed(row, writing.township, writing.by)


def _write_others(household: Any, values: dict[str, Any], writing: WriteContext) -> None:
    """Who is no longer named has ended; who is new began with the first, else today."""
    now, wanted = _stored(household), as_list(values["other_deputies"])
    for pairing in now[1:]:
        if pairing.deputy not in wanted:
            _end(pairing, None, writing)
    known = [pairing.deputy for pairing in now]
    since = values["since"] if "since" in values else timezone.localdate()
    for person in wanted:
        if person not in known:
            row = Pairing(household=household, deputy=person, beside=True, since=since)
            save_if_changed(row, writing.township, writing.by)


def _end(pairing: Pairing, day: date | None, writing: WriteContext) -> None:
    pairing.until = max(filter(None, (pairing.since, day or timezone.localdate())))
    save_if_changed(pairing, writing.township, writing.by)


def _stored(household: Any) -> list[Pairing]:
    if household.pk is None:
        return []
    rows = Pairing.objects.filter(household=household, until=None)
    return in_charge(rows.select_related("deputy__village").order_by("pk"))


def _first(name: str) -> Callable[[Any], Any]:
    def value_of(household: Any) -> Any:
        return next((getattr(one, name) for one in in_charge(household.pairings.all())), None)

    return value_of


def _others(household: Any) -> list[Person]:
    return [pairing.deputy for pairing in in_charge(household.pairings.all())[1:]]


def _all(household: Any) -> str:
    return named(in_charge(household.pairings.all()))


IN_CHARGE = ("deputy", "since", "other_deputies")
READ = ("pairings__deputy",)
DEPUTY = Column(
    field="deputy",
    heading="联系代表",
    kind=Kind.PERSON,
    also=("帮联代表",),
    others_in="other_deputies",
    reckon=_first("deputy"),
    listed=_all,
    reads=READ,
)
SINCE = Column(
    field="since", heading="联系时间", kind=Kind.DATE, reckon=_first("since"), reads=READ
)
OTHERS = Column(
    field="other_deputies",
    heading="共同联系代表",
    kind=Kind.PERSONS,
    also=("其他联系代表",),
    aside=True,
    reckon=_others,
    reads=READ,
    help="几位代表共同联系一户的，其他几位写在这里",
)
