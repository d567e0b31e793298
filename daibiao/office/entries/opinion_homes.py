"""The home (代表之家) of an opinion for which nobody named one."""

from django.db.models import Q

from daibiao.core.places.models import Home, HomeState
from daibiao.core.registers.derived_columns import Derived
from daibiao.core.registers.standing import Standing
from daibiao.records.homes.models import Reception
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Channel


def _home_of(row: Opinion) -> int | None:
    """Return the home at which its deputy received that day, or else its village's only one."""
    if row.channel == Channel.SCAN:  # without a home it is a letter to a deputy
        return None
    if row.hidden_home_id and not row.village_id:  # it has one, which secrecy has set aside
        return None
    homes = _homes_of_reception(row) or _homes_of_village(row)
    return homes.pop() if len(homes) == 1 else None


def _homes_of_reception(row: Opinion) -> set[int]:
    is_dated = row.received_on and not (row.month_only or row.year_only)
    if not (is_dated and row.deputy_id) or row.channel not in {"", Channel.RECEPTION}:
        return set()
    receptions = Reception.objects.filter(
        Q(received_by=row.deputy_id) | Q(on_duty=row.deputy_id, received_by=None),
        event__held_on=row.received_on,
        event__standing__in=(Standing.PLANNED, Standing.CONFIRMED),
    )
    return {home for home in receptions.values_list("event__home", flat=True) if home}


def _homes_of_village(row: Opinion) -> set[int]:
    if not row.village_id:
        return set()
    homes = Home.objects.filter(village=row.village_id).exclude(state=HomeState.CLOSED)
    return set(homes.exclude(standing=Standing.VOID).values_list("pk", flat=True))


# Only the column itself is a trigger: one that an import left empty stays so.
DERIVED_HOME = (
    Derived(
        "home_id",
        ("received_on", "deputy_id", "village_id", "channel"),
        _home_of,
        triggers=("home_id",),
    ),
)
