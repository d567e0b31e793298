"""Who belongs to a home: the members of its groups.

Without a group, a town-level home has all deputies, and any other those of its village. An office's
only home has all deputies too, unless it is that of one village of a town.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta

from django.db.models import Count, Q

from daibiao.core.people.models import Group, GroupRole, Mandate, Person
from daibiao.core.people.models.groups import GroupPart
from daibiao.core.people.models.mandates import Level
from daibiao.core.people.queries import group_roles_on, mandates_in_office
from daibiao.core.places.models import Home, HomeLevel, TownshipKind
from daibiao.core.registers.former_values import column_on
from daibiao.lib.office_wording import COUNTY
from daibiao.lib.periods import Period
from daibiao.records.homes.models.homes import TOWN_HOME_NAME

LEVELS = (Level.PROVINCE, Level.CITY, Level.COUNTY, Level.TOWNSHIP)
ROLE_ORDER = {GroupPart.LEADER: 0, GroupPart.VICE: 1, GroupPart.MEMBER: 2}


@dataclass(frozen=True)
class Member:
    """A deputy of a home. `role` is 组长 or 副组长 of their `group`, which `meets_here` or not."""

    person: Person
    levels: tuple[str, ...]
    group: Group | None = None
    role: str = ""
    meets_here: bool = False

    @property
    def part(self) -> str:
        """Their title, if they help to lead a group."""
        return f"{self.group}{self.role}" if self.role else ""

    def mandate(self, town: str, county: str = COUNTY) -> str:
        """县、镇人大代表; the township's own level is called as the township is."""
        names = {
            Level.PROVINCE: "省",
            Level.CITY: "市",
            Level.COUNTY: county,
            Level.TOWNSHIP: town[-1:],
        }
        return f"{'、'.join(names[Level(level)] for level in self.levels)}人大代表"


def members_of(homes: Sequence[Home], on: date) -> dict[int, list[Member]]:
    """The deputies in office by home, leaders first; three queries at most, however many homes."""
    towns = {home.township_id for home in homes}
    mandates: dict[int, list[Mandate]] = defaultdict(list)
    for mandate in mandates_in_office(on).filter(person__township__in=towns).order_by("pk"):
        mandates[mandate.person_id].append(mandate)
    from_groups: dict[int | None, list[Member]] = defaultdict(list)
    for home_key, member in _group_members(towns, on, mandates):
        from_groups[home_key].append(member)
    only = _only_homes([home for home in homes if home.pk not in from_groups], on)
    grouped = _deduplicate(member for members in from_groups.values() for member in members)
    by_home = {
        home.pk: [replace(member, meets_here=True) for member in from_groups.get(home.pk, ())]
        or _default_members(home, mandates, only, grouped)
        for home in homes
    }
    return {home: _deduplicate(members) for home, members in by_home.items()}


def members_during(
    home: Home, period: Period
) -> tuple[dict[int, list[Member]], dict[int, list[Member]]]:
    """Return, by each home of this one's town, its deputies on the last day and its former ones.

    A former one belongs to no home on that day, and their work stays with the last that they had.
    """
    homes = [home, *Home.objects.counted().filter(township=home.township_id)]
    ended = Mandate.objects.counted().filter(
        person__township=home.township_id, ended_on__gt=period.first, ended_on__lte=period.last
    )
    eves = {day - timedelta(days=1) for day in ended.values_list("ended_on", flat=True) if day}
    present = members_of(homes, period.last)
    former: dict[int, list[Member]] = defaultdict(list)
    placed = {one.person for own in present.values() for one in own}
    for day in sorted({period.first, *eves}, reverse=True):
        members = members_of(homes, day)
        for key, own in members.items():
            former[key] += [one for one in own if one.person not in placed]
        placed |= {one.person for own in members.values() for one in own}
    return present, former


def _group_members(
    towns: set[int], on: date, mandates: dict[int, list[Mandate]]
) -> Iterator[tuple[int | None, Member]]:
    """Yield each deputy of a group, leaders first, after the key of the home where it meets."""
    roles = (
        group_roles_on(on)
        .filter(group__township__in=towns)
        .annotate(home_of_day=column_on(GroupRole, "group__home", on))
        .select_related("group")
    )
    for role in sorted(roles, key=lambda role: (ROLE_ORDER[GroupPart(role.part)], role.pk)):
        if held := mandates.get(role.person_id):
            title = "" if role.part == GroupPart.MEMBER else role.get_part_display()
            yield role.home_of_day, Member(held[0].person, _levels(held), role.group, title)


def is_town_level(home: Home) -> bool:
    """Whether it is the town's own home: by its type, or else by a name like 镇机关代表之家."""
    if home.level or home.village_id:
        return home.level == HomeLevel.TOWNSHIP
    return bool(TOWN_HOME_NAME.search(home.name))


def serves_whole_office(home: Home, on: date) -> bool:
    """Whether the home has all deputies as long as no group meets there."""
    return is_town_level(home) or home.pk in _only_homes([home], on)


def _only_homes(homes: Sequence[Home], on: date) -> set[int]:
    """Return the keys of the homes that serve a whole office because it has no other."""
    towns = {home.township_id for home in homes if not is_town_level(home)}
    standing = Home.objects.counted().filter(township__in=towns)
    is_for_all = Q(township__kind=TownshipKind.STREET) | (
        Q(village=None) & ~Q(level=HomeLevel.VILLAGE)
    )
    open_homes = standing.exclude(closed_on__lte=on)
    alone = open_homes.values("township").annotate(count=Count("pk")).filter(count=1)
    only = open_homes.filter(is_for_all, township__in=alone.values("township"))
    return set(only.values_list("pk", flat=True))


def _default_members(
    home: Home, mandates: dict[int, list[Mandate]], only_homes: set[int], grouped: Iterable[Member]
) -> list[Member]:
    by_person = {member.person.pk: member for member in grouped}
    members = [
        by_person.get(person) or Member(held[0].person, _levels(held))
        for person, held in mandates.items()
        if _is_served_by(home, held[0].person, only_homes)
    ]
    return sorted(members, key=lambda member: not member.role)


def _is_served_by(home: Home, person: Person, only_homes: set[int]) -> bool:
    if is_town_level(home) or home.pk in only_homes:
        return person.township_id == home.township_id
    return home.village_id is not None and person.village_id == home.village_id


def _levels(mandates: Iterable[Mandate]) -> tuple[str, ...]:
    held = {mandate.level for mandate in mandates}
    return tuple(level for level in LEVELS if level in held)


def _deduplicate(members: Iterable[Member]) -> list[Member]:
    """The members without repetition: somebody may be in two groups of one home."""
    return list({member.person.pk: member for member in reversed(list(members))}.values())[::-1]
