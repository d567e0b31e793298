"""Select a register's rows that concern one deputies' home, its groups or its deputies.

The town's own home also takes the rows that belong to no home.
"""

from collections.abc import Callable
from functools import cached_property

from django.db.models import Min, Q

from daibiao.core.people.models import Group
from daibiao.core.people.queries import held_on, mandates_in_office
from daibiao.core.places.models import Home
from daibiao.core.registers.former_values import had_value
from daibiao.core.registers.register import Register
from daibiao.lib.periods import Period
from daibiao.records.events.models import EventKind
from daibiao.records.homes.membership import Member, members_during, serves_whole_office
from daibiao.records.households.models import Pairing

DEPUTY_FIELDS = {"visits": "deputy", "suggestions": "lead", "deputy-reports": "deputy"}


class HomeRows:
    """Builds the filters that select a home's rows in each register for a period.

    Its groups are those of the period's last day.
    """

    def __init__(self, home: Home, period: Period) -> None:
        self.home, self.period = home, period
        self._members, self._former = members_during(home, period)
        self.members = self._members[home.pk]

    @cached_property
    def is_for_town(self) -> bool:
        return serves_whole_office(self.home, self.period.last)

    def condition(self, register: Register) -> Q:
        """Return the query filter for the register's rows that concern the home."""
        home, slug = self.home, register.slug
        groups = Group.objects.filter(had_value(Group, "home", [home.pk], self.period.last))
        if slug in DEPUTY_FIELDS:
            return self._of_deputies(DEPUTY_FIELDS[slug])
        if register.event_kind:
            is_own_kind = Q(event__kind=EventKind.ACTIVITY) if slug == "activities" else Q()
            return is_own_kind & self._held_here(Q(event__group__in=groups))
        conditions: dict[str, Callable[[], Q]] = {
            "homes": lambda: Q(pk=home.pk),
            "groups": lambda: Q(pk__in=groups),
            "deputies": self._first_seats,
            "households": self._households,
            "plan-items": lambda: Q(home=home) | Q(group__in=groups) | Q(home=None, group=None),
            "house-rules": lambda: Q(home=home) | Q(home=None),  # without a home it holds in all
        }
        if slug in conditions:
            return conditions[slug]()
        return Q(home=home) | Q(home=None) if self.is_for_town else Q(home=home)

    def _of_deputies(self, field: str) -> Q:
        """Return a filter on `field` for the home's deputies, also those who left in the period."""
        own = _keys_of(self.members, self._former[self.home.pk])
        if self.is_for_town:
            of_any_home = _keys_of(*self._members.values(), *self._former.values())
            return ~Q(**{f"{field}__in": of_any_home - own})
        return Q(**{f"{field}__in": own})

    def _households(self) -> Q:
        """Return a filter for the households paired with the home's deputies.

        Those of a deputy who has left are kept, since the book of visits cites them.
        """
        first, last = self.period.first, self.period.last
        of_former = Q(deputy__in=_keys_of(*self._former.values()))
        in_period = ~Q(since__gt=last) & ~Q(until__lte=first)
        pairings = Pairing.objects.filter(held_on(last, "deputy") | (of_former & in_period))
        return Q(pk__in=pairings.filter(self._of_deputies("deputy")).values("household"))

    def _held_here(self, of_own_group: Q) -> Q:
        if self.is_for_town:
            of_own_group |= Q(event__group__home=None)
        return Q(event__home=self.home) | (Q(event__home=None) & of_own_group)

    def _first_seats(self) -> Q:
        """Return a filter for one roster row per deputy, even if seated at two levels."""
        seats = (
            mandates_in_office(self.period.last)
            .filter(person__in=_keys_of(self.members))
            .order_by()
        )
        return Q(pk__in=seats.values("person").annotate(first=Min("pk")).values("first"))


def _keys_of(*lists: list[Member]) -> set[int]:
    return {member.person.pk for members in lists for member in members}
