"""Keep residents' names out of papers, also where a clerk typed one into a title or a note."""

from collections.abc import Iterable, Iterator

from django.db.models import QuerySet

from daibiao.core.places.models import Township
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.name_finder import Span, without_spaces
from daibiao.records.catalogue.named_people import NamedPeople
from daibiao.records.catalogue.resident_finder import ResidentFinder


class ResidentNames(ResidentFinder):
    """Finds residents' names in a text, using the current records of some towns."""

    def __init__(self, towns: QuerySet[Township]) -> None:
        people = self.people = NamedPeople(towns)
        residents = people.residents | people.erased
        places = people.villages | people.units | people.places
        super().__init__(residents, people.officials, places, senses=people.senses)
        self.confidential = people.by_class[PersonalData.CONFIDENTIAL_SPEAKER]
        self.searched: set[str] = set()

    def recorded(self, text: str) -> Iterator[Span]:
        self.searched.add(text)
        return super().recorded(text)

    def finds_the_same(self, other: ResidentNames, texts: Iterable[str]) -> bool:
        """Whether this finder and `other` would find the same names in these texts.

        Both must know the same public names, and no name in which they differ may occur in the
        texts.
        """
        mine, theirs = self.people, other.people
        if _public_names(mine) != _public_names(theirs):
            return False
        changed = {name for name, _ in mine.senses.items() ^ theirs.senses.items()}
        changed |= self.confidential ^ other.confidential
        joined = without_spaces("\n".join(texts)) if changed else ""
        return not any(without_spaces(name) in joined for name in changed)

    def find(self, text: str) -> str:
        """Return a resident's name in the text, or "" if it has none."""
        return next((text[start:end] for start, end in self.spans(text)), "")

    def named_in(self, text: str) -> list[str]:
        """Return the residents' names in a text: confidential, then recorded, then guessed."""
        names = dict.fromkeys(text[start:end] for start, end in self.spans(text))
        recorded = self.people.residents | self.people.erased
        return sorted(names, key=lambda name: (name not in self.confidential, name not in recorded))

    def people_in(self, text: str) -> set[str]:
        """Return the names of residents and officials that a copy for strangers must hide."""
        return {name for name in self.people.officials if name in text} | {*self.named_in(text)}


def _public_names(people: NamedPeople) -> tuple[set[str], ...]:
    answers = people.staff, people.masked_words, people.shown_words
    return people.deputies, people.officials, people.villages, people.units, people.places, *answers
