"""The township's people, places and events as one import sees them, stored or new."""

from collections import Counter, defaultdict
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from typing import Any

from django.db.models import Exists, Model, OuterRef
from django.utils import timezone

from daibiao.core.people.models import Group, HandlingUnit, Mandate, Person
from daibiao.core.people.queries import usual_level
from daibiao.core.places.models import Home, Township, Village
from daibiao.core.places.queries import period_of
from daibiao.core.registers.number_reading import Unsealer
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.models import Did, ImportedRow
from daibiao.office.parsing.lookups.events import EventLookup
from daibiao.office.parsing.lookups.groups import find_group
from daibiao.office.parsing.lookups.homes import HomeLookup
from daibiao.office.parsing.lookups.people import DeputyLookup
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.office.parsing.lookups.units import UnitLookup
from daibiao.office.parsing.lookups.villages import VillageLookup
from daibiao.records.activities.models import Activity, Training
from daibiao.records.congress.models.deputy_reports import DeputyReport
from daibiao.records.events.models import Event
from daibiao.records.households.models.households import Household
from daibiao.records.households.models.pairings import Pairing
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import Inspection

UNSAVED_UID_BASE = -1000  # keys are compared by hash, and hash(-1) equals hash(-2)


@dataclass(slots=True)
class LeaveList:
    """The people named on one event's attendance list, with their number by presence (`came`).

    `first_line` is the parsed row that gives the event's head counts.
    """

    event: Event
    first_line: Any = None
    named: list[Person] = field(default_factory=list)
    came: Counter[str] = field(default_factory=Counter)


class ImportContext:
    """The township's people, places and events, loaded once for an import to look up."""

    def __init__(self, township: Township, year: int, *, takes_names: bool = False) -> None:
        """With `takes_names`, any name is accepted as a deputy's while there is no roster."""
        self.township = township
        self.year, self.level = year, usual_level(township)
        self.takes_names = takes_names
        self.today = timezone.localdate()
        self.new_names = False  # somebody was known by the name alone
        self.period = period_of(township, year)
        in_township = {"township": township}
        villages = {v.pk: v for v in Village.objects.filter(**in_township)}
        self.villages = VillageLookup(villages.values(), township.name)
        # Stored rows are unsealed, because the workbook has the whole numbers.
        persons = [*map(Unsealer().unseal, Person.objects.filter(**in_township))]
        self._persons = {person.pk: person for person in persons}
        self._uids: dict[int, int] = {}
        self._unsaved: list[Model] = []
        for person in persons:
            person.village = villages.get(person.village_id or 0)
        self.people = DeputyLookup(persons)
        self.has_roster = any(map(_is_described, persons)) or _have_mandates(township)
        self.had_roster = self.has_roster
        self._named: list[Person] = []
        self.left: list[Person] = []
        # Primary keys of the records that rows correct, by `pairing.correction_key`.
        self.corrections: dict[tuple[Any, ...], int] = {}
        self.paired_lines: set[LineAddress] = set()
        self.is_first_pass = False
        self._opinions: set[tuple[date | None, str]] | None = None
        self._load_places()
        self._load_events()

    def _load_places(self) -> None:
        in_township = {"township": self.township}
        self.homes = HomeLookup(
            Home.objects.filter(**in_township),
            self.township.name,
            (village.name for village in self.villages.all),
        )
        self.has_homes = any(h.opened_on or h.state or h.level for h in self.homes.all)
        self._homes_named: list[Home] = []
        self.groups = {group.name: group for group in Group.objects.filter(**in_township)}
        self.units = UnitLookup(HandlingUnit.objects.filter(**in_township), self.township.name)
        self.household_sheets: dict[int, tuple[str, str]] = {}  # the first sheet that named each
        unseal = Unsealer().unseal
        households = [*map(unseal, Household.objects.filter(**in_township))]
        self.household_namesakes: dict[tuple[str, int | None], list[Household]] = defaultdict(list)
        for household in households:
            self.household_namesakes[household.head, household.village_id].append(household)
        self.households: dict[tuple[str, int | None], Household] = {
            (h.head, h.village_id): h for h in households
        }
        pairings = Pairing.objects.filter(household__township=self.township, until=None)
        self.in_charge: dict[tuple[str, int | None], Household] = {
            (unseal(p.household).head, p.deputy_id): p.household
            for p in pairings.select_related("household")
        }

    def _load_events(self) -> None:
        stored = Event.objects.filter(township=self.township).select_related("home")
        events = [*map(Unsealer().unseal, stored)]
        self.event_lookup = EventLookup(events)
        reports = DeputyReport.objects.filter(event__township=self.township)
        self.reporters: dict[int, int] = dict(reports.values_list("event", "deputy"))
        held_by = Activity.objects.filter(event__township=self.township)
        self.organisers: dict[int, str] = dict(held_by.values_list("event", "organiser"))
        self.events = {event.pk: event for event in events}
        self.leave_lists: dict[int, LeaveList] = {}
        self.stages: dict[str, dict[str, RowDraft]] = {}  # multi-sheet matters, by title
        self.roll_calls: dict[int, Any] = {}  # of sessions of the congress, by their event
        self.incomplete: set[LineAddress] = set()  # leave lists that do not add up yet
        self.seats: dict[tuple[Any, ...], tuple[Person, date | None, date | None]] = {}
        # The confirmed mandates, stored or drafted, by the person's id and the level.
        self.mandates: dict[tuple[int | None, str], list[Mandate]] = defaultdict(list)
        self.event_sheets: set[tuple[int | None, str, str]] = set()  # the sheets that gave each
        self.forgotten: dict[int, Model] = {}  # new rows that will not be written, by `id`
        self._load_seats()
        self.elected: list[tuple[RowDraft, tuple[Person, ...]]] = []  # by the district's line
        self.districts: dict[int, RowDraft] = {}  # created from a roster, by number
        self.headings: dict[str, str] = {}  # of the page being examined, by field
        self.ended: list[tuple[Person, LineAddress]] = []  # mandates that the roster says are over
        self.listed: frozenset[str] = frozenset()  # levels of which this import has a list
        self.awaited: set[str] = set()  # names on roster lines that wait for an answer

    def uid(self, row: Model | None) -> int | None:
        """Return an id for the row that is stable throughout this import, saved or not."""
        if row is None:
            return None
        if id(row) not in self._uids:
            if row.pk is not None:
                return int(row.pk)
            self._unsaved.append(row)
            self._uids[id(row)] = UNSAVED_UID_BASE - len(self._unsaved)
        return self._uids[id(row)]

    @cached_property
    def logged_events(self) -> set[int]:
        """The primary keys of training and inspection events imported from an activity log."""
        notes = ImportedRow.objects.filter(batch__township=self.township, batch__undone_at=None)
        sheet = {name: OuterRef(name) for name in ("batch", "file", "sheet", "line")}
        of_logs = notes.filter(Exists(notes.filter(table=Activity._meta.label, **sheet)))
        return {
            event
            for model in (Training, Inspection)
            for event in model.objects.filter(
                pk__in=of_logs.filter(table=model._meta.label, did=Did.ADDED).values("row")
            ).values_list("event", flat=True)
        }

    def household(
        self, head: str, village: Village | None, deputy: Person | None
    ) -> Household | None:
        """Return the household or None; without a village, the deputy decides between namesakes."""
        known = self.households.get((head, village.pk if village else None))
        if village is not None:
            linked = self.in_charge.get((head, self.uid(deputy)))
            is_namesake = linked is not None and linked.village_id == village.pk
            has_namesakes = len(self.household_namesakes.get((head, village.pk), ())) > 1
            return linked if is_namesake and has_namesakes else known
        namesakes = [row for (name, _), row in self.households.items() if name == head]
        if known is None and len(namesakes) == 1:
            return namesakes[0]
        return self.in_charge.get((head, self.uid(deputy)), known)

    def attended(self, day: date, occasion: str) -> Event | None:
        """Return the event of that day that a subsidy list refers to, or None."""
        return self.event_lookup.attended(day, occasion)

    def has_opinion(self, day: date | None, content: str) -> bool:
        """Whether an opinion with this day and content was stored before this import."""
        if self._opinions is None:
            stored = Opinion.objects.filter(township=self.township)
            rows = stored.exclude(standing=Standing.VOID)
            texts = rows.values_list("received_on", "content", "hidden_content")
            self._opinions = {(on, plain(hidden or shown)) for on, shown, hidden in texts}
        return (day, plain(content)) in self._opinions

    def knows_group(self, name: str) -> bool:
        return find_group(name, self.groups.values()) is not None

    def add_unit(self, name: str) -> HandlingUnit:
        """Return a new unit, which is written with the import."""
        unit = HandlingUnit(township=self.township, name=name)
        self.units.add(unit)
        return unit

    def by_name(self, name: str) -> Person:
        """Return the person of that name, creating a placeholder for the roster to complete."""
        known = self.people.only(name)
        self.new_names = True
        if known is not None and known.person is not None:
            return known.person
        person = Person(township=self.township, name=name)
        self.people.add(person)
        self._named.append(person)
        return person

    def former(self, name: str) -> Person:
        """Create and return a person for a deputy who left office before the roster was made."""
        person = Person(township=self.township, name=name)
        self.people.add(person)
        self._named.append(person)
        self.left.append(person)
        return person

    def new_by_name(self) -> list[Person]:
        return [person for person in self._named if person._state.adding]

    def home_by_name(self, name: str) -> Home:
        """Create a placeholder home for the register of homes to complete."""
        villages = self.villages.named_in(name)
        village = villages[0] if len(villages) == 1 else None
        home = Home(township=self.township, name=name, village=village)
        self.homes.add(home)
        self._homes_named.append(home)
        return home

    def new_homes(self) -> list[Home]:
        return [home for home in self._homes_named if home._state.adding]

    def new_units(self) -> list[HandlingUnit]:
        return [unit for unit in self.units.by_name.values() if unit._state.adding]

    def _load_seats(self) -> None:
        rows = Mandate.objects.counted().filter(person__township=self.township)
        for mandate in rows:
            mandate.person = self._persons[mandate.person_id]
            self.mandates[mandate.person_id, mandate.level].append(mandate)
            self.seat(mandate)

    def seat(self, mandate: Mandate) -> None:
        """Remember a deputy's term of office in `seats`, for looking up who served on a day.

        Only a confirmed term in the township's congress counts; for a street, in the county's.
        """
        if mandate.level == self.level and mandate.standing == Standing.CONFIRMED:
            key = (self.uid(mandate.person), mandate.started_on)
            self.seats[key] = (mandate.person, mandate.started_on, mandate.ended_on)

    def in_office(self, day: date | None) -> list[Person]:
        """Return the persons who held a mandate of the office's usual level on that day."""
        persons = {}
        for person, since, until in self.seats.values():
            begun = day is None or since is None or since <= day
            if begun and (day is None or until is None or until > day):
                persons[id(person)] = person
        return list(persons.values())

    def person(self, pk: int) -> Person:
        return self._persons[pk]

    def forget(self, row: Model) -> None:
        """Remove a new row that will not be written from every lookup."""
        self.forgotten[id(row)] = row
        for matters in self.stages.values():
            for name in [name for name, draft in matters.items() if draft.row is row]:
                del matters[name]
        if isinstance(row, Event):
            self.event_lookup.remove(row)
        elif isinstance(row, Person):
            self.people.remove(row)
        elif isinstance(row, Home):
            self.homes.remove(row)
        elif isinstance(row, Group):
            self.groups.pop(row.name, None)
        elif isinstance(row, Household):
            key = (row.head, row.village_id)
            self.households.pop(key, None)
            self.household_namesakes[key] = [
                h for h in self.household_namesakes[key] if h is not row
            ]


def _is_described(person: Person) -> bool:
    """Whether the person has a detail that a roster gives, such as a village or a phone."""
    return bool(person.village_id or person.phone or person.sex or person.birth or person.post)


def _have_mandates(township: Township) -> bool:
    return Mandate.objects.filter(person__township=township).exists()


def load_sources(table: type[Model], township: Township) -> dict[int, set[LineAddress]]:
    """Return the source lines of the table's imported rows, by primary key."""
    rows = ImportedRow.objects.filter(
        batch__township=township, batch__undone_at=None, table=table._meta.label
    )
    sources: dict[int, set[LineAddress]] = defaultdict(set)
    for pk, file, sheet, line in rows.values_list("row", "file", "sheet", "line"):
        sources[pk].add(LineAddress(file, sheet, line))
    return sources
