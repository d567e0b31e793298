"""The one function that gives a stored text for a reader: `Reader.clear`.

It runs before a text is rendered, put into JSON, searched, exported, sent on or published.
"""

import re
from collections.abc import Callable, Collection, Container, Iterator
from functools import cache, cached_property

from django.db.models import Q

from daibiao.core.audit.versions import versions
from daibiao.core.people.models import Identity, Role
from daibiao.core.people.visibility import may_see, may_see_numbers
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.public_numbers import is_public
from daibiao.core.registers.register import Register
from daibiao.lib.cache import LruCache
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.masks import mask_phones, star_middle
from daibiao.lib.mentions import find_cut_phones, find_phones, names_in, phones_in
from daibiao.lib.name_finder import MIN_NAME_LENGTH, Span, replace_spans
from daibiao.lib.personal_numbers import PHONE_KINDS, NumberKind, replace_numbers
from daibiao.records.catalogue.named_people import NAME_TABLES, NamedPeople
from daibiao.records.catalogue.resident_finder import ResidentFinder
from daibiao.records.elections.models import Voter
from daibiao.records.households.models import AssistancePlan, Household, Pairing, Visit

OUTSIDER = Author()  # a visitor, a model, whoever is handed a paper
OTHER_OFFICE = Author(role=Role.COUNTY)  # sees no personal data either, but no name is guessed at
MAX_CACHED = 256  # of about 100 KB for each town that a reader reads

_TABLES = frozenset({*NAME_TABLES, Pairing._meta.label})


class _Hidden:
    """The people whom a viewer may not find in the texts of some towns."""

    def __init__(self, reader: Reader) -> None:
        people = NamedPeople(Township.objects.filter(pk__in=reader.towns))
        names, columns = set(people.erased), set[str]()
        for data, of_class in people.by_class.items():
            if reader.may_see(data) and not _is_limited_to_own(reader.viewer, data):
                columns |= of_class
            else:
                names |= of_class
        confided = {} if reader.may_see(PersonalData.CONFIDENTIAL_SPEAKER) else people.confided
        names |= confided.keys()
        if reader.viewer.role == Role.DEPUTY:
            names -= _own_heads(reader.viewer)
        heads = people.by_class[PersonalData.HOUSEHOLD] - people.confidential - people.erased
        names -= {name for name in heads - confided.keys() if name in reader.handed_over}
        names -= {name for name in names if name in reader.own_text}
        officials = people.officials | people.candidates
        if reader.is_among_voters:
            officials |= names
        self.names = names
        self.phones = people.confidential_phones - set(phones_in(reader.own_text))
        places = people.villages | people.units | people.places
        self.finder = ResidentFinder(names, officials, places, columns, people.senses | confided)

    @cached_property
    def characters(self) -> frozenset[str]:
        """The characters for which a mask may stand."""
        return frozenset("".join(name[1:] for name in self.names))


_hidden: LruCache[_Hidden] = LruCache(MAX_CACHED)


class Reader:
    """A viewer of the texts of some towns.

    Every recorded resident whom the viewer may not see gets the same mask, so that a mask does not
    tell who has asked for secrecy. For an outsider it also covers who is only introduced as 村民.
    `is_among_voters` is for an election's lists and papers, which name every resident in their
    own right: there a name is masked only beside words such as 户主 or 举报.

    A unit sees the households that are named in what was `handed_over` to it, but no confidential
    speaker. Nobody is masked in the reader's `own_text`, or a mask would tell who is on record.

    `cells` are names and numbers that a paper's list holds in a column which this viewer may not
    see. They are masked however they look.
    """

    def __init__(
        self,
        viewer: Author,
        towns: Collection[int],
        *,
        is_among_voters: bool = False,
        handed_over: str = "",
        own_text: str = "",
        cells: Collection[str] = (),
    ) -> None:
        self.cells = frozenset(cells)
        self.handed_over, self.own_text = handed_over, own_text
        self.viewer, self.towns, self.is_among_voters = viewer, frozenset(towns), is_among_voters
        self._is_outsider = viewer == OUTSIDER
        self.sees_everything = all(map(self.may_see, PersonalData))
        self.sees_phones = self.may_see(PersonalData.CONTACT)
        self.sees_long_numbers = all(may_see_numbers(viewer, town) for town in self.towns or [0])

    def may_see(self, data: PersonalData) -> bool:
        return all(may_see(self.viewer, data, town) for town in self.towns or [0])

    def clear(self, text: str) -> str:
        """Return the text without the names and numbers that this reader may not see."""
        if self.sees_everything:
            return text
        return self._hide_numbers(self.hide_people(text))

    def _hide_numbers(self, text: str) -> str:
        if not self.sees_long_numbers:
            text = mask_id_numbers(text, is_public)
        return text if self.sees_phones else mask_phones(text)

    def hide_people(self, text: str) -> str:
        """Star the residents' names and the telephones of confidential speakers.

        The text keeps its length, so offsets into it hold and `restore_starred` can undo this.
        """
        if self.sees_everything or not self.towns:
            return text
        if len(text) < MIN_NAME_LENGTH:  # as many cells of a list are
            return text
        if names := sorted(self._names_in(text)):
            text = replace_spans(text, names, lambda name: name[0] + _stars(name[1:]))
        if self.cells:
            text = self._cell_pattern.sub(lambda cell: cell[0][0] + _stars(cell[0][1:]), text)
        phones = self._hidden.phones
        if not phones:
            return text
        numbers = sorted([*find_phones(text, phones), *find_cut_phones(text, phones)])
        return replace_spans(text, numbers, _stars)

    def star(self, text: str, kinds: Container[NumberKind] = PHONE_KINDS) -> str:
        """Like `hide_people`, and star the middle of telephones that the reader may not see."""
        text = self.hide_people(text)
        if self.sees_phones:
            return text
        return replace_numbers(text, kinds, lambda found: star_middle(found.written))

    def may_hide_part_of(self, word: str) -> bool:
        """Return False if a text that holds the word is sure to hold it for this reader too."""
        if self.sees_everything:
            return False
        return any(map(str.isdigit, word)) or not self._hidden.characters.isdisjoint(word)

    @cached_property
    def _cell_pattern(self) -> re.Pattern[str]:
        words = "|".join(map(re.escape, sorted(self.cells, key=len, reverse=True)))
        return re.compile(rf"(?:(?<!\d)|(?!\d))(?:{words})(?:(?<!\d)|(?!\d))")

    def _names_in(self, text: str) -> Iterator[Span]:
        finder = self._hidden.finder
        yield from finder.spans(text) if self._is_outsider else finder.recorded(text)
        yield from finder.cut_short(text)

    @cached_property
    def _hidden(self) -> _Hidden:
        log = versions(self.towns)
        if log is None or self.own_text:
            return _Hidden(self)
        own = self.viewer.identity if self.viewer.role == Role.DEPUTY else None
        classes = tuple(map(self.may_see, PersonalData))
        key = (log.of(_TABLES), self.towns, classes, own, self.is_among_voters, self.handed_over)
        return _hidden.get(key, lambda: _Hidden(self))


def mask_for_outside(town: Township) -> Callable[[str], str]:
    """Return the filter that a town's texts pass before they leave the office."""
    return cache(Reader(OUTSIDER, [town.pk]).clear)


def reader_of_register(viewer: Author, register: Register, township: int) -> Reader:
    is_election = register.model._meta.app_label == Voter._meta.app_label
    return Reader(viewer, [township], is_among_voters=is_election)


def _stars(text: str) -> str:
    return "*" * len(text)


def _is_limited_to_own(viewer: Author, data: PersonalData) -> bool:
    return viewer.role == Role.DEPUTY and data is PersonalData.HOUSEHOLD


def _own_heads(deputy: Author) -> set[str]:
    """Return the heads of the households that a deputy keeps in touch with or has visited."""
    person = Identity.objects.filter(pk=deputy.identity or 0).values("person")
    paired = Household.objects.filter(pairings__deputy__in=person)
    visits = Visit.objects.filter(Q(deputy__in=person) | Q(companions__in=person))
    plans = AssistancePlan.objects.filter(deputy__in=person)
    first, *others = (
        rows.order_by().values_list("head", flat=True) for rows in (paired, visits, plans)
    )
    return {name for cell in first.union(*others).order_by() for name in names_in(cell)}
