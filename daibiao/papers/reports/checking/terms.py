"""Split a text into search terms, and weigh how close each stands to a number, date or name.

A term is a pair of characters, a single character, the meaning of an office word (办结 for 办完),
or another value. A value's label is the words that name it: 已完工 in 共4项，已完工3项.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping, Sequence
from functools import cache, cached_property

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.name_finder import NameFinder
from daibiao.papers.reports.check_results import ValueKind
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.text.prose.clauses import CLAUSE, blanked
from daibiao.text.prose.words import families

Terms = frozenset[str]
Closeness = dict[str, float]

CHARACTER_STRENGTH = 0.25
NAME_STRENGTH = 2.0
# How close words are to a value; those of its label have 1.
SAME_CLAUSE = 0.7
NEXT_CLAUSE = 0.55
FURTHER_CLAUSE = 0.85  # a factor for each
PAST_SEMICOLON = 0.5  # a factor
OF_A_RIVAL = 0.3  # a factor for the words of another value of its kind
BEFORE_A_TIME = 0.6  # a factor: a time speaks of what follows it
MIN_LABEL_CHARS = 2
_RUN = lazy_re(r"[\u4e00-\u9fff]+")
_ITEM = lazy_re(r"[^，。；：！？,;!?、]+[，。；：！？,;!?、]*|[，。；：！？,;!?、]+")
_LIST_JOINT = lazy_re("(?:代表|同志|份)?(?:[、和及与至]|以及)")
_SUBJECT = lazy_re("[^、和]+")
_OPEN_A_SENTENCE = frozenset({ValueKind.TIME, ValueKind.VILLAGE})  # 5月，… and 在柳湾村，…
_PARTICLES = frozenset("的了和及与等在是有并把也还都")


def strength(term: str) -> float:
    """Return a search term's base weight: low for one character, high for a number or name."""
    if len(term) == 1:
        return CHARACTER_STRENGTH
    return NAME_STRENGTH if ":" in term else 1.0


@cache
def _meanings() -> tuple[NameFinder, dict[str, str]]:
    meanings = families("roles/things") | families("roles/acts")
    return NameFinder(meanings), meanings


@cache
def acts() -> Terms:
    """Return the search terms that stand for actions, one for each group of synonyms."""
    return frozenset(f"={meaning}" for meaning in families("roles/acts").values())


def _word_terms(text: str) -> Iterator[tuple[int, str]]:
    for run in _RUN.finditer(text):
        words, start = run[0], run.start()
        for at, character in enumerate(words):
            if character in _PARTICLES:
                continue
            yield start + at, character
            if at + 1 < len(words) and words[at + 1] not in _PARTICLES:
                yield start + at, words[at : at + 2]
    finder, meanings = _meanings()
    for start, end in finder.spans(text):
        yield start, "=" + meanings[text[start:end]]


def terms_of(words: str) -> Terms:
    return frozenset(term for _, term in _word_terms(words))


class ReadText:
    """A text with its numbers, times and names, split into search terms and items.

    An item is a clause, or a part of one that 、 sets off. In a table's row, `headings` has the
    column heading of a value, by the value's offset.
    """

    def __init__(
        self, text: str, mentions: Sequence[ValueMention], headings: Mapping[int, str] | None = None
    ) -> None:
        self.text, self.mentions, self._headings = text, mentions, headings or {}
        self.words = blanked(text, [(mention.start, mention.end) for mention in mentions])
        values = (m for m in mentions if m.kind is not ValueKind.ALL and m.family != "year")
        placed = sorted([*_word_terms(self.words), *((m.start, m.term) for m in values)])
        self._offsets = [offset for offset, _ in placed]
        self._terms = [term for _, term in placed]
        self._items = [match.span() for match in _ITEM.finditer(text)]

    @cached_property
    def terms(self) -> Terms:
        return frozenset(self._terms)

    def terms_in(self, start: int, end: int) -> Terms:
        first, last = bisect_left(self._offsets, start), bisect_left(self._offsets, end)
        return frozenset(self._terms[first:last])

    def rivals_of(self, mention: ValueMention) -> list[ValueMention]:
        """Return all the text's values of the same kind as `mention`, including it."""
        return [other for other in self.mentions if other.kind is mention.kind]

    def list_of(self, mention: ValueMention) -> list[ValueMention]:
        """Return the values that are listed together with `mention`, as in 1月和8月."""
        members: list[ValueMention] = []
        for other in self.rivals_of(mention):
            if members and not _LIST_JOINT.fullmatch(self.text, members[-1].end, other.start):
                if mention in members:
                    break
                members = []
            members.append(other)
        return members if mention in members else [mention]  # a blank is none of the values

    def label_span(self, mention: ValueMention) -> tuple[int, int]:
        """Return the span of the words that describe a value, short of any other of its kind."""
        members = self.list_of(mention)
        rivals = [other for other in self.rivals_of(mention) if other not in members]
        first, last = self._item_at(members[0].start), self._item_at(members[-1].end - 1)
        if mention.kind is not ValueKind.VILLAGE:  # it is the attribute of one item
            while first and self._runs_on(first - 1) and not self._holds(first - 1, rivals):
                first -= 1
        if mention.kind in _OPEN_A_SENTENCE and self._is_bare(first, last):
            last = min(last + 1, len(self._items) - 1)
        if mention.kind in {ValueKind.TIME, ValueKind.PERSON}:
            while self._runs_on(last) and not self._holds(last + 1, rivals):
                last += 1
        start, end = self._items[first][0], self._items[last][1]
        for other in rivals:
            if start <= other.start < mention.start:
                # Words between two amounts may name either; others go with the value before them.
                start = other.end if mention.amount else members[0].start
            elif mention.start < other.start < end:
                end = other.start
        return start, end

    def label(self, mention: ValueMention) -> Terms:
        terms = self.terms_in(*self.label_span(mention))
        own = frozenset(term for term in terms if ":" not in term)
        return own | terms_of(self._headings.get(mention.start, ""))

    def closeness(self, mention: ValueMention) -> Closeness:
        """Return each search term of the text with its nearness to the value, from 0 to 1."""
        members, own = self.list_of(mention), self._item_at(mention.start)
        # The subject of a row of numbers is named once, so another number does not end it.
        rivals = [] if mention.amount else [m for m in self.rivals_of(mention) if m not in members]
        weighted = [(1.0, self.label_span(mention)), (OF_A_RIVAL, self._items[own])]
        for step in (-1, 1):
            weighted += self._outwards(mention, own, step, rivals)
        closeness: Closeness = {}
        for weight, span in sorted(weighted):
            closeness |= dict.fromkeys(self.terms_in(*span), weight)
        closeness |= dict.fromkeys(terms_of(self._headings.get(mention.start, "")), 1.0)
        if subjects := self.subjects_of_list(mention):
            for span in subjects:
                closeness |= dict.fromkeys(self.terms_in(*span), 0.0)
            closeness |= dict.fromkeys(self.terms_in(*subjects[members.index(mention)]), 1.0)
        return closeness

    def subjects_of_list(self, mention: ValueMention) -> list[tuple[int, int]]:
        """Return the span of what each value of a "respectively" list belongs to; else [].

        In 甲、乙分别为3件、5件 these are the spans of 甲 and 乙.
        """
        members = self.list_of(mention)
        end = self.text.rfind("分别", self.label_span(mention)[0], members[0].start)
        if end < 0 or len(members) == 1:
            return []
        for clause in reversed([*CLAUSE.finditer(self.text, 0, end)]):
            subjects = [match.span() for match in _SUBJECT.finditer(self.text, *clause.span())]
            if len(subjects) == len(members):
                return subjects
        return []

    def _outwards(
        self, mention: ValueMention, own: int, step: int, rivals: Sequence[ValueMention]
    ) -> Iterator[tuple[float, tuple[int, int]]]:
        weight, factor = SAME_CLAUSE, 1.0
        if step < 0 and mention.time:
            factor = BEFORE_A_TIME
        for index in range(own + step, len(self._items) if step > 0 else -1, step):
            stop = self.text[self._items[min(index, index - step)][1] - 1]
            if stop != "、":
                weight = min(NEXT_CLAUSE, weight * FURTHER_CLAUSE)
            if stop in "；;":
                weight *= PAST_SEMICOLON
            if self._holds(index, rivals):
                factor = OF_A_RIVAL
            yield weight * factor, self._items[index]

    def _item_at(self, offset: int) -> int:
        return bisect_right(self._items, (offset, len(self.text))) - 1

    def _runs_on(self, index: int) -> bool:
        return index + 1 < len(self._items) and self.text[self._items[index][1] - 1] == "、"

    def _holds(self, index: int, mentions: Sequence[ValueMention]) -> bool:
        start, end = self._items[index]
        return any(start <= mention.start < end for mention in mentions)

    def _is_bare(self, first: int, last: int) -> bool:
        """Whether the clauses `first` to `last` have hardly a word besides values: 5月初，"""
        words = _RUN.findall(self.words, self._items[first][0], self._items[last][1])
        return len("".join(words)) < MIN_LABEL_CHARS
