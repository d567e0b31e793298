"""Look up a township's persons, villages, homes, units and events for form fields."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import Model
from django.utils import timezone

from daibiao.core.people.models import Group, HandlingUnit, Nickname, Person
from daibiao.core.people.queries import group_roles_on, mandates_in_office
from daibiao.core.places.models import Home, Township, Village
from daibiao.core.registers.rules import Question
from daibiao.core.registers.standing import Standing
from daibiao.lib.names import Name
from daibiao.office.parsing.lookups.events import EventLookup
from daibiao.office.parsing.lookups.groups import find_group
from daibiao.office.parsing.lookups.homes import HomeLookup
from daibiao.office.parsing.lookups.people import DeputyLookup, PersonHints
from daibiao.office.parsing.lookups.spelling import SimilarNames, is_abbreviation, plain
from daibiao.office.parsing.lookups.units import UnitLookup
from daibiao.office.parsing.lookups.villages import VillageLookup
from daibiao.records.catalogue import REGISTERS
from daibiao.records.events.models import Event
from daibiao.records.households.models import Household

MAX_SUGGESTIONS = 4
MAX_RECALLED_VALUES = 60
NO_GROUP = "未编组"


class UnknownName(Exception):
    """A name that is not registered, or that several share.

    `near` are names that may be meant instead of `name`.
    """

    def __init__(self, message: str, near: Iterable[str] = (), text: str = "") -> None:
        super().__init__(message)
        self.message = message
        self.name = text
        self.near = tuple(dict.fromkeys(near))[:MAX_SUGGESTIONS]


@dataclass(frozen=True)
class PersonGroup:
    """A group and who may be ticked in it."""

    name: str
    persons: tuple[Person, ...]


class TownLookups:
    """Lookups by name in one township. Each list is loaded lazily, once.

    Without `confirms_every_new_unit`, a new unit is asked about only if it resembles another.
    """

    def __init__(
        self, township: Township, year: int, *, confirms_every_new_unit: bool = True
    ) -> None:
        self.township = township
        self.year = year
        self.confirms_every_new_unit = confirms_every_new_unit
        self._new_units = UnitLookup(town=township.name)
        self._other_spellings: dict[str, str] = {}  # by the name of a new unit
        self.picked_household: Household | None = None  # tells namesakes of one village apart

    @cached_property
    def persons(self) -> tuple[Person, ...]:
        rows = Person.objects.filter(township=self.township).select_related("village")
        return tuple(rows.order_by("pk"))

    @cached_property
    def in_office(self) -> frozenset[int]:
        mandates = mandates_in_office(timezone.localdate())
        rows = mandates.filter(person__township=self.township)
        return frozenset(rows.values_list("person", flat=True))

    @cached_property
    def namesakes(self) -> frozenset[str]:
        return _repeated(person.name for person in self.persons)

    @cached_property
    def nicknames(self) -> dict[str, Person]:
        persons = {person.pk: person for person in self.persons}
        rows = Nickname.objects.filter(township=self.township).values_list("name", "person")
        return {name: persons[person] for name, person in rows}

    @cached_property
    def villages(self) -> tuple[Village, ...]:
        return tuple(Village.objects.filter(township=self.township))

    @cached_property
    def homes(self) -> tuple[Home, ...]:
        rows = Home.objects.filter(township=self.township)
        return tuple(rows.exclude(standing=Standing.VOID))

    @cached_property
    def units(self) -> tuple[HandlingUnit, ...]:
        return tuple(HandlingUnit.objects.filter(township=self.township))

    @cached_property
    def groups(self) -> tuple[Group, ...]:
        rows = Group.objects.filter(township=self.township, dissolved_on=None)
        return tuple(rows.exclude(standing=Standing.VOID))

    @cached_property
    def events(self) -> tuple[Event, ...]:
        rows = Event.objects.filter(township=self.township)
        return tuple(rows.exclude(standing=Standing.VOID).order_by("-held_on", "-pk")[:300])

    @cached_property
    def teams(self) -> tuple[PersonGroup, ...]:
        """Who is in office, by group; who is in none comes last."""
        return self.teams_of(self.in_office)

    def teams_of(self, persons: frozenset[int], day: date | None = None) -> tuple[PersonGroup, ...]:
        """These persons by their groups of `day`, or of today; who is in none comes last."""
        persons_by_key = {p.pk: p for p in self.persons if p.pk in persons}
        roles = group_roles_on(day or timezone.localdate()).filter(
            group__in=self.groups, person__in=persons_by_key
        )
        by_group: dict[int, list[Person]] = {group.pk: [] for group in self.groups}
        placed = set()
        for group, person in roles.order_by("pk").values_list("group", "person"):
            if person not in placed:
                placed.add(person)
                by_group[group].append(persons_by_key[person])
        teams = [PersonGroup(g.name, tuple(by_group[g.pk])) for g in self.groups if by_group[g.pk]]
        rest = tuple(person for pk, person in persons_by_key.items() if pk not in placed)
        return tuple([*teams, PersonGroup(NO_GROUP, rest)] if rest else teams)

    def written(self, name: str) -> list[str]:
        """Return the values that the town has used in columns with this `recalled` name; one
        query.
        """
        columns = (
            (register, column)
            for register in REGISTERS
            for column in register.columns
            if column.suggestion_group == name
        )
        first, *others = (
            register.model._default_manager.filter(**{register.township: self.township})
            .exclude(**{column.field: ""})
            .order_by()
            .values_list(column.field)
            for register, column in columns
        )
        return [word for (word,) in first.union(*others).order_by()[:MAX_RECALLED_VALUES]]

    def called(self, person: Person) -> str:
        """Return the person's display name, adding the village or post for namesakes."""
        if person.name not in self.namesakes:
            return person.name
        qualifier = person.village.name if person.village else person.post or f"编号{person.pk}"
        return f"{person.name}（{qualifier}）"

    def person(self, name: Name) -> Person:
        """Return the person with this name. Raises UnknownName if there is none, or several."""
        named = [p for p in self.persons if p.name == name.text]
        if len(named) > 1:
            matching = [p for p in named if name.note and self._matches_note(p, name.note)]
            if len(matching) != 1:
                message = f"名册中有{len(named)}位“{name.text}”，请选是哪一位"
                raise UnknownName(message, map(self.called, named), name.text)
            named = matching
        if not named:
            message = f"名册中没有“{name.text}”，请核对姓名，或先登记名册"
            raise UnknownName(message, self._suggest_persons(name), name.text)
        return named[0]

    def _matches_note(self, person: Person, note: str) -> bool:
        return f"（{note}）" in self.called(person) or (
            person.village is not None and plain(note) in plain(person.village.name)
        )

    def _suggest_persons(self, name: Name) -> list[str]:
        match = DeputyLookup(self.persons).find(name.text, PersonHints())
        persons = [match.person] if match.person else list(match.several)
        near = SimilarNames(person.name for person in self.persons).to(name.text)
        persons += [person for person in self.persons if person.name in near]
        return [self.called(person) for person in persons]

    def village(self, text: str) -> Village:
        """Return the village, which its committee or a group may also name. Raises UnknownName."""
        match = VillageLookup(self.villages, self.township.name).find(text)
        if match.village is not None and not match.repaired:
            return match.village
        near = [match.village] if match.village else match.several
        raise UnknownName(
            f"没有登记过“{text}”这个村（社区）", (village.name for village in near), text
        )

    def home(self, text: str) -> Home:
        """Return the home by its full name or its distinctive part. Raises UnknownName."""
        exact = [home for home in self.homes if home.name == text]
        match = exact[0] if exact else HomeLookup(self.homes, self.township.name).named(text)
        if match is not None:
            return match
        near = HomeLookup(self.homes, self.township.name).find(text)
        message = f"没有登记过“{text}”这个代表之家"
        raise UnknownName(message, [near.name] if near else _overlapping_names(text, self.homes))

    def unit(self, text: str) -> HandlingUnit:
        """Return the named unit, or an unsaved new one; see `ask_about_unit`."""
        match = UnitLookup(self.units, self.township.name).find(text)
        if match is None and self._new_units.find(text) is None:
            self._new_units.add(HandlingUnit(name=text))
        # One form may name a new unit twice, as 水利站 and as 镇水利站.
        first = self._new_units.find(text)
        if first and first.name != text:
            self._other_spellings[first.name] = text
        return match or HandlingUnit(township=self.township, name=first.name if first else text)

    def ask_about_unit(self, unit: HandlingUnit, field: str) -> tuple[Question, ...]:
        """Return the question that a new unit in `field` raises, with the near names.

        A town's first unit cannot be a slip for another, and raises none.
        """
        if not unit.pk and (other := self._other_spellings.get(unit.name)):
            message = f"“{other}”和“{unit.name}”将记为同一个新单位；是两个单位的，请写全称"
            return (Question("new_unit", message, field),)
        if unit.pk or not self.units:
            return ()
        near = SimilarNames(other.name for other in self.units).to(unit.name)
        near += [other.name for other in self.units if _abbreviates(unit.name, other.name)]
        near = list(dict.fromkeys(near))[:MAX_SUGGESTIONS]
        if not (near or self.confirms_every_new_unit):
            return ()
        similar = f"（相近的有{'、'.join(near)}）" if near else ""
        message = f"名单里没有“{unit.name}”{similar}，登记后将作为新单位加入名单"
        instead = tuple((name, name) for name in near)
        return (Question("new_unit", message, field, instead),)

    def attended(self, day: date, occasion: str) -> Event | None:
        """Return the event of that day that a payroll's `occasion` refers to, or None."""
        same_day = Event.objects.filter(township=self.township, held_on=day)
        return EventLookup(same_day).attended(day, occasion)

    def group(self, text: str) -> Group:
        if match := find_group(text, self.groups):
            return match
        near = SimilarNames(group.name for group in self.groups).to(text)
        message = f"没有登记过“{text}”这个小组"
        raise UnknownName(message, [*near, *_overlapping_names(text, self.groups)])

    def event(self, text: str) -> Event:
        events = [event for event in self.events if str(event.pk) == text]
        if not events:
            raise UnknownName("请从列表里选一场会议或活动")
        return events[0]


class ListLookups(TownLookups):
    """For a list, which tells namesakes apart but offers no persons, and so loads only names."""

    @cached_property
    def namesakes(self) -> frozenset[str]:
        persons = Person.objects.filter(township=self.township)
        return _repeated(persons.values_list("name", flat=True))


def _repeated(names: Iterable[str]) -> frozenset[str]:
    return frozenset(name for name, number in Counter(names).items() if number > 1)


def _overlapping_names(text: str, rows: Iterable[Any]) -> list[str]:
    """The names that hold the text or lie within it."""
    bare = plain(text)
    return [str(row) for row in rows if bare in plain(str(row)) or plain(str(row)) in bare]


def _abbreviates(text: str, name: str) -> bool:
    """Whether the shorter name is the longer with characters left out: 建设办, 镇建办."""
    short, long = sorted((plain(text), plain(name)), key=len)
    return is_abbreviation(short, long)


def named(row: Model | None) -> str:
    return "" if row is None else str(row)
