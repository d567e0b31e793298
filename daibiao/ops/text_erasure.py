"""Search every text of a town for people whose data is erased, and remove what is plainly theirs.

A mention is plainly theirs in their own records, beside their telephone number, and wherever
nobody else on record has the name and it is no ordinary word. The clerk may review the other
records first; without a review, all that is doubtful is left for the clerk.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field
from functools import partial

from django.db.models import Model

from daibiao.core.people.models import ErasedName, Person
from daibiao.core.places.models import MaskAnswer, NameRuling, Township
from daibiao.core.registers.actions import ERASE, rewrite_texts
from daibiao.core.registers.author import Author
from daibiao.core.registers.number_parts import parts_with_numbers
from daibiao.core.registers.number_reading import Unsealer
from daibiao.core.registers.town_texts import find_rows, find_rows_sealing, is_frozen, texts_of
from daibiao.lib.mentions import find_phones, names_in, phones_in, remove_phones
from daibiao.lib.name_finder import MIN_NAME_LENGTH, NameFinder, Span, replace_spans, without_spaces
from daibiao.lib.nested_texts import joined_texts, map_texts
from daibiao.lib.personal_numbers import fold_digits, has_mobile
from daibiao.lib.surnames import is_named_like_them
from daibiao.office.entries.row_places import RegisterRowRef, place_of
from daibiao.papers.reports.models import Edition
from daibiao.records.catalogue.named_people import NamedPeople, name_columns
from daibiao.text.prose.name_senses import Sense, in_own_record, means_person
from daibiao.text.prose.segmentation import rarity

SOMEBODY = "某某"
EXCERPT_REACH = 15
IMPORTS = "exchange"  # its workbooks and previews are deleted whole


@dataclass(frozen=True)
class Subject:
    """One person: how texts may call them, and the places of their own records."""

    names: frozenset[str]
    phones: frozenset[str]
    long_numbers: frozenset[str]
    places: frozenset[RegisterRowRef]

    @classmethod
    def of(cls, rows: Sequence[Model], names: Iterable[str], phones: Iterable[str] = ()) -> Subject:
        """Describe the person from their rows and columns, before those are erased."""
        sealed = Unsealer().known_numbers([*rows, *parts_with_numbers(rows)])
        return cls(
            names=frozenset(name for cell in names for name in names_in(cell)),
            phones=frozenset(phone for cell in phones for phone in phones_in(cell)),
            long_numbers=frozenset(fold_digits(found.number) for found in sealed),
            places=frozenset(filter(None, map(place_of, rows))),
        )


@dataclass
class Erasure:
    """`rows` are the person's own, `rewritten` other rows, and `left` those that may be theirs."""

    rows: int = 0
    rewritten: int = 0
    left: list[Model] = field(default_factory=list)


@dataclass(frozen=True)
class Mention:
    """A row outside the person's own records that could be rewritten."""

    row: Model
    excerpts: list[str]
    is_sure: bool

    @property
    def key(self) -> str:
        return f"{self.row._meta.label}:{self.row.pk}"


@dataclass(frozen=True)
class Review:
    """The keys of the mentions that the clerk has `chosen`; None before they were shown."""

    chosen: Collection[str] | None = None


class ReviewNeeded(Exception):
    """Other records would be rewritten. Leaving its transaction undoes the whole erasure."""

    def __init__(self, mentions: list[Mention]) -> None:
        super().__init__()
        self.mentions = mentions


def erase_mentions(
    subjects: Sequence[Subject],
    township: int,
    reason: str,
    by: Author,
    review: Review | None = None,
) -> Erasure:
    """Rewrite the town's texts; call it after the subjects' own columns were erased.

    Raises ReviewNeeded if a `review` is wanted and other records are concerned.
    """
    search, outcome = _Search(subjects, township), Erasure()
    rows = [row for row in find_rows(township, search.holds) if row._meta.app_label != IMPORTS]
    mentions = {row: found for row in rows if review and (found := search.mention_in(row))}
    chosen = review.chosen if review else ()
    if mentions and chosen is None:
        raise ReviewNeeded([*mentions.values()])
    for row in rows:
        if row in mentions:
            is_chosen = mentions[row].key in (chosen or ())
            texts = search.rewrite(row, is_confirmed=True) if is_chosen else {}
        else:
            texts = {} if is_frozen(row) else search.rewrite(row)
        if texts:
            rewrite_texts(row=row, texts=texts, township=township, by=by, verb=ERASE, why=reason)
            outcome.rewritten += 1
        if search.holds(joined_texts(texts_of(row))):
            outcome.left.append(row)
    _remember_frozen_names(search, outcome, township)
    remaining = NamedPeople(Township.objects.filter(pk=township)).senses
    gone = {name for subject in subjects for name in subject.names} - remaining.keys()
    NameRuling.objects.filter(township=township, name__in=gone).delete()
    MaskAnswer.objects.filter(township=township, word__in=gone).delete()
    # A number in somebody's words may be a relative's, so its other places are only listed.
    for digits in {digits for subject in subjects for digits in subject.long_numbers}:
        outcome.left += (r for r in find_rows_sealing(township, digits) if r not in outcome.left)
    return outcome


def _remember_frozen_names(search: _Search, outcome: Erasure, township: int) -> None:
    """Keep masking the names and telephones that a signed paper holds, also the county's."""
    frozen = [row for row in outcome.left if is_frozen(row)]
    frozen += Edition.objects.filter(report__county__township=township)
    names = {name for row in frozen for name in search.names_in(joined_texts(texts_of(row)))}
    for name in sorted(names):
        ErasedName.objects.get_or_create(township_id=township, name=name)


def _excerpt(text: str, span: Span) -> str:
    start, end = span
    before = text[max(0, start - EXCERPT_REACH) : start].rpartition("\n")[2]
    after = text[end : end + EXCERPT_REACH].partition("\n")[0]
    return f"{before}【{text[start:end]}】{after}"


class _Search:
    def __init__(self, subjects: Sequence[Subject], township: int) -> None:
        people = NamedPeople(Township.objects.filter(pk=township))
        self._subjects = subjects
        self._names = {name for subject in subjects for name in subject.names}
        self._phones = {phone for subject in subjects for phone in subject.phones}
        self._senses = {name: people.sense(name) for name in self._names}
        self._on_record = people.residents | people.officials | people.villages | people.units
        self._finder = NameFinder(self._names, self._on_record, allow_spaces=True)
        roster = Person.objects.filter(township=township).values_list("phone", flat=True)
        # A landline may be a village's, and a deputy may have given their own number.
        self._own_phones = set(filter(has_mobile, self._phones)) - phones_in("\n".join(roster))

    def holds(self, text: str) -> bool:
        if any(self._finder.spans(text)):
            return True
        return bool(find_phones(text, self._phones))

    def names_in(self, text: str) -> set[str]:
        """Return the subjects' names and the digits of their telephones that the text holds."""
        phones = {phone for phone in self._phones if find_phones(text, [phone])}
        return self._finder.found_in(text) | phones

    def mention_in(self, row: Model) -> Mention | None:
        """Describe what could change in a row, unless it is frozen or one of the subjects' own."""
        place = place_of(row)
        if is_frozen(row) or any(place in subject.places for subject in self._subjects):
            return None
        changed = self.rewrite(row, is_confirmed=True)
        if not changed:
            return None
        text = joined_texts([getattr(row, name) for name in changed])
        spans = sorted([*self._spans(text, is_confirmed=True), *find_phones(text, self._phones)])
        excerpts = dict.fromkeys(_excerpt(text, span) for span in spans)
        return Mention(row, [*excerpts], is_sure=changed == self.rewrite(row))

    def rewrite(self, row: Model, *, is_confirmed: bool = False) -> dict[str, object]:
        """Return the row's texts that change, by field; doubtful places only if `is_confirmed`."""
        texts = {n: v for n, v in texts_of(row).items() if not self._is_a_column_for(row, n, v)}
        place, phones_here = place_of(row), phones_in(joined_texts(texts))
        names = set(filter(self._is_plainly_a_person, self._names - self._on_record))
        phones = set(self._own_phones)
        for subject in self._subjects:
            if (
                is_confirmed
                or place in subject.places
                or subject.phones & phones_here & self._own_phones
            ):
                names |= subject.names
                phones |= subject.phones
        remove = partial(self._remove, names=names, phones=phones, is_confirmed=is_confirmed)
        new = {name: map_texts(remove, value) for name, value in texts.items()}
        return {name: value for name, value in new.items() if value != texts[name]}

    def _is_plainly_a_person(self, name: str) -> bool:
        """Two characters may be part of other words, and a surname is the only sign of a name."""
        if len(name) <= MIN_NAME_LENGTH or self._senses[name] is not Sense.NAME:
            return False
        return is_named_like_them(name) and name not in rarity()

    def _spans(self, text: str, *, is_confirmed: bool) -> list[Span]:
        spans = []
        for start, end in self._finder.spans(text):
            sense = in_own_record(self._senses[without_spaces(text[start:end])])
            if is_confirmed and sense is not Sense.NAME:
                sense = Sense.MOSTLY_NAME
            if means_person(text, start, end, sense):
                spans.append((start, end))
        return spans

    def _remove(
        self, text: str, names: Collection[str], phones: Collection[str], *, is_confirmed: bool
    ) -> str:
        spans = self._spans(text, is_confirmed=is_confirmed)
        without_names = replace_spans(
            text, spans, lambda name: SOMEBODY if without_spaces(name) in names else name
        )
        return remove_phones(without_names, phones)

    def _is_a_column_for(self, row: Model, name: str, value: object) -> bool:
        """Whether the field says whose record this is; such a record is erased on its own page."""
        if any(register.model is type(row) and own == name for register, own in name_columns()):
            return True
        return name.endswith("phone") or (isinstance(value, str) and value in self._names)
