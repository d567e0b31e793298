"""A home's records of the year from every register, and its last activity."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.db.models import Max
from django.urls import reverse

from daibiao.catalogue import REGISTERS
from daibiao.events.models import Event
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.places.models import Home, Township
from daibiao.places.queries import parameter
from daibiao.registers.register import Register
from daibiao.registers.standing import Standing

MAX_EXPANDED = 3
MAX_LISTED = 60
IDLE_MONTHS_PARAMETER = "home.idle_months"


@dataclass(frozen=True)
class LedgerEntry:
    day: date | None
    title: str
    href: str


@dataclass(frozen=True)
class RegisterSummary:
    """What one register holds of a home in a period: all rows counted, the latest first."""

    name: str
    number: int
    latest: Sequence[LedgerEntry]
    folded: Sequence[LedgerEntry]


def summarise_registers(home: Home, period: Period) -> list[RegisterSummary]:
    """Summarise each register that names homes, with one query each."""
    return [
        _summarise(register, register.home_field, home, period)
        for register in REGISTERS
        if register.home_field
    ]


def _summarise(register: Register, path: str, home: Home, period: Period) -> RegisterSummary:
    rows = register.model._default_manager.filter(
        **{
            path: home,
            register.standing: Standing.CONFIRMED,
            f"{register.day}__range": (period.first, period.last),
        }
    ).order_by(f"-{register.day}", "-pk")
    listed = list(rows.values_list("pk", register.day, register.title))
    entries = [
        LedgerEntry(day, title, reverse("row", args=[register.slug, pk]))
        for pk, day, title in listed[:MAX_LISTED]
    ]
    return RegisterSummary(
        register.name, len(listed), entries[:MAX_EXPANDED], entries[MAX_EXPANDED:]
    )


@dataclass(frozen=True)
class IdleThreshold:
    """A home without events from `since` on is idle; `months` is None if not configured."""

    since: date
    months: int | None

    def is_idle(self, last: date | None) -> bool:
        return last is None or last < self.since


def idle_threshold(town: Township, today: date, period: Period) -> IdleThreshold:
    """Return the configured idle threshold, by default the start of the period."""
    months = parameter(IDLE_MONTHS_PARAMETER, town, today).value
    return IdleThreshold(months_after(today, -months) if months else period.first, months)


def last_activity_dates(town: Township, until: date) -> dict[int, date]:
    """When something last happened at each home; one query."""
    held = Event.objects.filter(
        township=town, home__isnull=False, standing=Standing.CONFIRMED, held_on__lte=until
    )
    return dict(held.values_list("home").annotate(last=Max("held_on")).order_by())
