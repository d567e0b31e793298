"""Find adults known to the office or a residents' register who are not on the voter list."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from daibiao.elections.models import Election, Voter
from daibiao.elections.rules.days import latest_birth


@dataclass(frozen=True)
class KnownPerson:
    """A person from the register named by `source`. `born` is a day, month or year."""

    name: str
    source: str
    village: str = ""
    born: str = ""
    id_number: str = ""


def find_unlisted_adults(election: Election, known: Iterable[KnownPerson]) -> list[KnownPerson]:
    """Return the adults who have no voter row in any state, each once; two queries at most.

    A namesake of another village or year of birth is a different person.
    """
    adults = [person for person in known if may_be_adult(person.born, election.day)]
    names = {person.name for person in adults}
    listed: dict[str, list[tuple[str, date | None]]] = defaultdict(list)
    rows = (
        Voter.objects.filter(election=election, name__in=names) if names else Voter.objects.none()
    )
    for name, village, birth in rows.values_list("name", "village__name", "birth"):
        listed[name].append((village or "", birth))
    missing = {
        (person.name, person.village): person
        for person in adults
        if not any(_matches_voter(person, *other) for other in listed[person.name])
    }
    return sorted(missing.values(), key=lambda person: (person.village, person.name))


def may_be_adult(born: str, election_day: date) -> bool:
    """Return whether the person may be of age; an unknown birthday counts as yes."""
    return not born or born <= latest_birth(election_day).isoformat()[: len(born)]


def _matches_voter(known: KnownPerson, village: str, birth: date | None) -> bool:
    same_place = not known.village or not village or known.village == village
    same_birth = not known.born or birth is None or birth.isoformat().startswith(known.born)
    return same_place and same_birth
