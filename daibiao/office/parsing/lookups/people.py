"""Find the deputy that a name refers to."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from daibiao.core.people.models import Person
from daibiao.core.places.models import Village
from daibiao.office.parsing.lookups.spelling import SimilarNames, plain


@dataclass(frozen=True, slots=True)
class PersonHints:
    """Other details in the line that may identify a person.

    `own` are villages given as the person's. `near` merely occur in the line (a venue, the
    speaker's village): evidence, but not proof.
    """

    own: tuple[Village, ...] = ()
    near: tuple[Village, ...] = ()
    phone: str = ""
    group: str = ""
    sex: str = ""


NO_HINTS = PersonHints()


@dataclass(frozen=True, slots=True)
class FoundPerson:
    """One person; or ``several`` of that name, with ``likely`` where the line holds evidence."""

    person: Person | None = None
    repaired: bool = False
    several: tuple[Person, ...] = ()
    likely: Person | None = None


NOBODY = FoundPerson()


def _are_different(a: Person, b: Person) -> bool:
    """Return whether two of one name are two people, by month of birth or sex."""
    births = (
        a.birth and b.birth and not (a.birth.startswith(b.birth) or b.birth.startswith(a.birth))
    )
    return bool(births or (a.sex and b.sex and a.sex != b.sex))


def _is_namesake(a: Person, b: Person) -> bool:
    """Return whether birth year and also sex or phone differ: more than one corrected cell."""
    pairs = ((a.birth[:4], b.birth[:4]), (a.sex, b.sex), (plain(a.phone), plain(b.phone)))
    birth, sex, phone = (bool(one and other and one != other) for one, other in pairs)
    return birth and (sex or phone)


class DeputyLookup:
    """The deputies of one township, new ones of this import included."""

    def __init__(self, persons: Iterable[Person] = ()) -> None:
        self._by_name: dict[str, list[Person]] = defaultdict(list)
        self._by_id_number: dict[str, Person] = {}
        self._near = SimilarNames()
        self.groups: dict[int, set[str]] = defaultdict(set)
        for person in persons:
            self.add(person)

    def __bool__(self) -> bool:
        return any(self._by_name.values())

    def add(self, person: Person) -> None:
        self._by_name[person.name].append(person)
        self._near.add(person.name)
        if person.id_number:
            self._by_id_number[person.id_number] = person

    def add_alias(self, name: str, person: Person) -> None:
        """Find the person under another spelling too."""
        if person not in self._by_name[name]:
            self._by_name[name].append(person)

    def candidates(self, text: str) -> list[Person]:
        """Return the deputies whose name occurs in a longer text, or contains a shorter one."""
        names = [
            n for n in self._by_name if len(text) > 1 and len(n) > 1 and (n in text or text in n)
        ]
        return [person for name in names for person in self._by_name[name]]

    def remove(self, person: Person) -> None:
        self._by_name[person.name] = [p for p in self._by_name[person.name] if p is not person]

    def join(self, person: Person, group: str) -> None:
        """Remember that the roster puts the person into that group."""
        if group:
            self.groups[id(person)].add(plain(group))

    def is_known(self, name: str) -> bool:
        return bool(self._by_name.get(name))

    def has_namesakes(self, name: str) -> bool:
        return len(self._by_name.get(name, ())) > 1

    def same(self, name: str, village: Village | None, phone: str, id_number: str) -> Person | None:
        """Return the known person who matches these details, or None."""
        described = Person(name=name, village=village, phone=phone, id_number=id_number)
        return next(iter(self.meant_by(described)), None)

    def meant_by(self, described: Person) -> tuple[Person, ...]:
        """Return the people that a roster line may describe; several if namesakes remain."""
        if described.id_number and described.id_number in self._by_id_number:
            return (self._by_id_number[described.id_number],)
        named = self._by_name.get(described.name, ())
        named = [p for p in named if not (described.id_number and p.id_number)]
        named = [p for p in named if not _is_namesake(described, p)]
        for matches in (
            [p for p in named if described.phone and described.phone == p.phone],
            [p for p in named if described.village and described.village == p.village],
        ):
            if matches:
                return (matches[0],)
        compatible = [p for p in named if described.village is None or p.village is None]
        return tuple(p for p in compatible if not _are_different(described, p))

    def resembling(self, described: Person) -> list[Person]:
        """Return the people of that name or nearly so, whose birth and sex do not differ."""
        names = dict.fromkeys((described.name, *self._near.to(described.name)))
        persons = (person for name in names for person in self._by_name.get(name, ()))
        return [p for p in persons if p is not described and not _are_different(described, p)]

    def only(self, name: str) -> FoundPerson | None:
        """Return the one person of exactly that name, without looking any further."""
        named = self._by_name.get(name)
        return FoundPerson(named[0]) if named and len(named) == 1 else None

    def find(self, name: str, hints: PersonHints = NO_HINTS) -> FoundPerson:
        named = self._by_name.get(name, [])
        if len(named) == 1:
            return FoundPerson(named[0])
        if named:
            return self._disambiguate(named, hints)
        near = self._near.to(name)
        persons = [person for other in near for person in self._by_name[other]]
        if len(persons) == 1:
            return FoundPerson(persons[0], repaired=True)
        if not persons:
            return NOBODY
        nearest = self._disambiguate(persons, hints)
        best = nearest.person or nearest.likely
        return FoundPerson(best, repaired=True) if best else nearest

    def _disambiguate(self, persons: list[Person], hints: PersonHints) -> FoundPerson:
        group = plain(hints.group)
        for matches in (
            [p for p in persons if p.village in hints.own],
            [p for p in persons if hints.phone and p.phone == hints.phone],
            [p for p in persons if group and group in self.groups[id(p)]],
            [p for p in persons if hints.sex and p.sex == hints.sex],
        ):
            if len(matches) == 1:
                return FoundPerson(matches[0])
        near = [p for p in persons if p.village in hints.near]
        return FoundPerson(several=tuple(persons), likely=near[0] if len(near) == 1 else None)
