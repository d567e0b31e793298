"""A search index of a period's records and totals, with the numbers, dates and names in each."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from math import fsum, log

from daibiao.papers.reports.check_results import NEWS_LABEL, OTHER_WORDS, Fact, FactTotal
from daibiao.papers.reports.checking.mentions import MentionReader, ValueMention, amount_mention
from daibiao.papers.reports.checking.terms import Closeness, ReadText, Terms, strength, terms_of
from daibiao.papers.reports.facts.contents import NUMBER
from daibiao.text.prose.quantities.amounts import Amount, Bound
from daibiao.text.prose.segmentation import SENTENCE

NEWS_WEIGHT = 0.55  # a long item shares words with any sentence
COLUMN_WEIGHT = 0.8
MIN_FACTS = 100  # rarity is taken among at least so many, or nothing is rare in a small town


@dataclass(frozen=True, eq=False)
class RecordedValue:
    """A number, time or name in a record, a news item or a total; `name` is the words around it.

    `label` has the search terms of `name`, and `sentence` those of its sentence if it is in a news
    item. The fact's first value of each family `is_main`.
    """

    fact: Fact
    mention: ValueMention
    name: str
    label: Terms
    sentence: Terms = frozenset()
    is_main: bool = False


class IndexedFact:
    """A record or total in the search index: its values, and a weight (0 to 1) for each term."""

    def __init__(self, fact: Fact, reader: MentionReader) -> None:
        self.fact = fact
        self.weights: Closeness = {}
        self._texts: list[tuple[ReadText, bool]] = []
        if fact.total:
            name = fact.total.name.replace(NUMBER, fact.total.said + fact.total.per)
            self._add(" ".join((name, *fact.columns)), 1.0, reader)
            return
        line, _, news = fact.text.partition(NEWS_LABEL)
        self._add(line, 1.0, reader)
        self._add("。".join(fact.columns), COLUMN_WEIGHT, reader)
        days = (m.time.days for m in self._texts[0][0].mentions if m.time and m.time.days)
        written_in = next((period.first.year for period in days), None)
        for sentence in SENTENCE.findall(news):
            self._add(sentence, NEWS_WEIGHT, reader, written_in)

    def _add(
        self, words: str, weight: float, reader: MentionReader, year: int | None = None
    ) -> None:
        text = ReadText(words, reader.read(words, year))
        self.weights = dict.fromkeys(text.terms, weight) | self.weights
        self._texts.append((text, weight == NEWS_WEIGHT))

    @cached_property
    def values(self) -> list[RecordedValue]:
        if self.fact.total:
            return [*self._total_values(self.fact.total)]
        values: list[RecordedValue] = []
        families: set[str] = set()
        for text, is_news in self._texts:
            sentence = text.terms if is_news else frozenset()
            for mention in text.mentions:
                name = text.text[slice(*text.label_span(mention))].strip("，。；：、")
                name = name.partition(OTHER_WORDS)[0]
                label, is_main = text.label(mention), mention.family not in families
                values.append(RecordedValue(self.fact, mention, name, label, sentence, is_main))
                families.add(mention.family)
        return values

    @cached_property
    def families(self) -> frozenset[str]:
        if self.fact.total:
            return frozenset(value.mention.family for value in self.values)
        return frozenset(m.family for text, _ in self._texts for m in text.mentions)

    def column_for(self, told: RecordedValue) -> RecordedValue | None:
        """Return the value in the record's columns that matches a value of its news item.

        That is an equal one, or else one that the item gives differently; None if there is neither.
        """
        if not told.sentence:
            return None
        alike = [value for value in self.values if value.mention.family == told.mention.family]
        own, in_item = (
            [v for v in alike if bool(v.sentence) is is_news] for is_news in (False, True)
        )
        if equal := next(
            (column for column in own if column.mention.term == told.mention.term), None
        ):
            return equal
        label = {term for term in told.label if len(term) > 1}
        untold = (
            column for column in own if not any(v.mention.says(column.mention) for v in in_item)
        )
        is_only = told.mention.amount is not None and in_item == [told]
        return next((column for column in untold if is_only and label & column.label), None)

    def _total_values(self, total: FactTotal) -> Iterator[RecordedValue]:
        """Yield a total's number once for each of its names, then any village or month in it."""
        words, bound = total.said + total.per + total.unit, Bound.EXACT
        if total.is_lower_bound:
            words, bound = f"至少{words}", Bound.AT_LEAST
        mention = amount_mention(Amount(0, 0, (0, 0), total.value, total.unit, bound), words)
        shown = total.name.replace(NUMBER + total.unit, words, 1)
        for name in (total.name, *self.fact.columns):
            own = name.partition(NUMBER)[0].rpartition("，")[2].rpartition("：")[2]
            yield RecordedValue(self.fact, mention, shown, terms_of(own))
        for other in self._texts[0][0].mentions:  # the village or the months of a filtered figure
            if not other.amount:
                yield RecordedValue(self.fact, other, shown, frozenset())


def _rarity(term: str, texts_with_it: int, texts: int) -> float:
    size = max(MIN_FACTS, texts)
    return strength(term) * (log(1 + size / texts_with_it, size) if texts_with_it else 1)


class _Memo[Value](dict[str, Value]):
    """A dict that computes and caches a missing key's value."""

    def __init__(self, work_out: Callable[[str], Value]) -> None:
        self._work_out = work_out

    def __missing__(self, term: str) -> Value:
        value = self[term] = self._work_out(term)
        return value


class FactIndex:
    """A search index of records and totals; searching changes nothing, so requests may share it.

    The `facts` are indexed at the first search. Until then, `completed` may supply the full version
    of a single fact. Entries of an `earlier` index with the same `reader` are reused.
    """

    def __init__(
        self,
        facts: Iterable[Fact],
        reader: MentionReader,
        earlier: FactIndex | None = None,
        completed: Callable[[Fact], Fact | None] = lambda _: None,
    ) -> None:
        self.reader, self._source, self._completed = reader, facts, completed
        self.reusable: Mapping[Fact, IndexedFact] = earlier.reusable if earlier else {}
        self._single: dict[Fact, IndexedFact] = {}
        self._postings = _Memo(self._find_postings)
        self._rarities = _Memo(lambda t: _rarity(t, len(self._postings[t]), len(self._entries)))
        self._label_rarities = _Memo(self._find_label_rarity)

    @cached_property
    def facts(self) -> list[Fact]:
        return [*dict.fromkeys(self._source)]

    @cached_property
    def _entries(self) -> Mapping[Fact, IndexedFact]:
        self.reusable = {fact: self._read(fact) for fact in self.facts}
        return self.reusable

    def _read(self, fact: Fact) -> IndexedFact:
        entry = self._single.get(fact) or self.reusable.get(fact)
        is_same = entry and entry.fact.columns == fact.columns
        return entry if entry and is_same else IndexedFact(fact, self.reader)

    def entry(self, fact: Fact) -> IndexedFact:
        """Return the fact's index entry, building one if the fact is not in the index."""
        completed = None if "_entries" in vars(self) else self._completed(fact)
        if completed is None and fact in self._entries:
            return self._entries[fact]
        if fact not in self._single:
            self._single[fact] = self._read(completed or fact)
        return self._single[fact]

    def _find_postings(self, term: str) -> list[tuple[IndexedFact, float]]:
        entries = self._entries.values()
        return [(entry, entry.weights[term]) for entry in entries if term in entry.weights]

    @cached_property
    def _labels(self) -> set[Terms]:
        totals = (entry for entry in self._entries.values() if entry.fact.total)
        return {value.label for entry in totals for value in entry.values}

    @cached_property
    def _labels_with(self) -> Counter[str]:
        return Counter(term for label in self._labels for term in label)

    def _find_label_rarity(self, term: str) -> float:
        return _rarity(term, self._labels_with[term], len(self._labels))

    def facts_on(self, day: ValueMention) -> Iterator[Fact]:
        """Yield the records whose first date is this day."""
        for entry, _ in self._postings[day.term]:
            days = (value for value in entry.values if value.mention.family == "day")
            if (own := next(days, None)) and day.says(own.mention):
                yield entry.fact

    def rarity(self, term: str) -> float:
        """Return a search term's weight: about 1 for a character pair that only one entry has."""
        return self._rarities[term]

    def label_weight(self, terms: Iterable[str]) -> float:
        """Return the sum of the search terms' rarities among the names of totals.

        答复 is rare among those, though many records have it.
        """
        return fsum(map(self._label_rarities.__getitem__, terms))

    def search(
        self, closeness: Mapping[str, float], also: Iterable[Fact] = ()
    ) -> dict[IndexedFact, float]:
        """Return a score for each fact that has one of the weighted terms, or is in `also`."""
        extra = [*map(self.entry, also)]
        scores: dict[IndexedFact, float] = defaultdict(float, dict.fromkeys(extra, 0.0))
        unindexed = [entry for entry in scores if entry.fact not in self._entries]
        for term in sorted(closeness):  # ties must fall the same way in every process
            weight = closeness[term] * self.rarity(term)
            for entry, own in self._postings[term]:
                scores[entry] += weight * own
            for entry in unindexed:
                scores[entry] += weight * entry.weights.get(term, 0)
        return scores
