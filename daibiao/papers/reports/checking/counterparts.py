"""Rank the recorded values that a value of a sentence may mean, by the words around it.

This orders the suggestions, and chooses among the values of one record or of several cited ones.
The value itself has no vote: 已完工4项 means the finished projects, although 4 were chosen.
"""

from collections.abc import Hashable, Mapping, Sequence
from dataclasses import dataclass, field
from heapq import nlargest
from math import fsum, log1p

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import Fact, ValueKind
from daibiao.papers.reports.checking.agreement import are_kindred
from daibiao.papers.reports.checking.candidate_totals import NamedFigure
from daibiao.papers.reports.checking.fact_index import FactIndex, IndexedFact, RecordedValue
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.named_events import AS_OF, NamedEvent
from daibiao.papers.reports.checking.terms import SAME_CLAUSE, ReadText
from daibiao.papers.reports.facts.contents import contents

# A score in which a pair of characters that only one fact has counts about 1.
MIN_CLEAR_FIT = 3.0  # below it, the words fit nothing well enough to be offered or called wrong
MAX_FACTS_RANKED = 25
MAX_FACTS_OF_OTHER_UNITS = 5
# What the label counts for, beside the subject.
LABEL_WEIGHTS = {ValueKind.AMOUNT: 1.5, ValueKind.ALL: 1.5, ValueKind.TIME: 0.6}
NAME_LABEL_WEIGHT = 0.3
MIN_LABEL_FIT = 1.0
# Many distant words must not outweigh the few beside the value: beyond these scores, those of the
# other clauses and those of earlier sentences add less and less.
SENTENCE_KNEE = 3.0
CONTEXT_KNEE = 0.5
# Factors of a score.
CITED = 1.6
CITED_NEARBY = 1.25
MAIN_VALUE = 1.1
UNNAMED_DAY = 0.8  # a further day of a record, whose step the sentence does not name
SELDOM_TOLD = 0.75
OTHER_EXTENT = 0.7  # a total for one occasion, or one record for the whole year
OTHER_MEASURE_WORD = 0.85
OTHER_UNIT = 0.3
OTHER_STATE = 0.55
CITED_BONUS = 0.5  # a mark says something even where no word is shared
WHOLE_PERIOD = lazy_re(
    "全年|[一五]年[以下]?来|过去的?一年|这一年|今年以来|本年度|年内|任期内"
    "|(?<![公中])共(?![同建商享产])|[累合总]计|总数"
)
_NOT_YET = lazy_re("未|没|不|[正仍还尚]在|待")
_OF_ONE_OCCASION = frozenset({"day", "session", ValueKind.VILLAGE, ValueKind.PERSON})


@dataclass(frozen=True, kw_only=True)
class SentenceClues:
    """A sentence with the clues to which records and totals it is about.

    `cited` is the evidence of its citations and live values, or of the sentence that it replaced,
    and `nearby` that of its neighbours. `context` weighs the search terms of the heading and of
    earlier sentences. `figures` are the candidate statistics by the offset of a number's digits.
    `event` is the one that the paragraph named last. With `is_by_person`, the writer may know more
    than the records say.
    """

    text: ReadText
    cited: Sequence[Fact] = ()
    nearby: Sequence[Fact] = ()
    context: Mapping[str, float] = field(default_factory=dict)
    figures: Mapping[int, NamedFigure] = field(default_factory=dict)
    is_plan: bool = False
    is_by_person: bool = False
    event: NamedEvent | None = None

    @property
    def key(self) -> Hashable:
        """A cache key, equal for equal clues on the same `text`."""
        facts = (*self.cited,), (*self.nearby,), (*self.figures.items(),)
        terms = frozenset(self.context.items())
        return self.text, facts, terms, self.is_plan, self.is_by_person, self.event

    def event_of(self, mention: ValueMention, best_fit: Fact | None) -> tuple[Fact, ...] | None:
        """Return the records of the last named event if the amount belongs to it, else None."""
        if self.event is None or self.cited:
            return None
        return self.event.records if self.event.owns(mention, self.text.text, best_fit) else None

    def figure_of(self, mention: ValueMention) -> NamedFigure:
        own = (figure for at, figure in self.figures.items() if mention.start <= at < mention.end)
        return next(own, NamedFigure())

    def with_hints(self, fact: Fact, score: float) -> float:
        """Return a fact's match score, raised if this sentence or a neighbour cites the fact."""
        if fact in self.cited:
            return score * CITED + CITED_BONUS
        return score * CITED_NEARBY if fact in self.nearby else score

    def words_before(self, mention: ValueMention) -> tuple[int, int]:
        """Return the span from the last semicolon to the end of the words naming the value."""
        return self.text.text.rfind("；", 0, mention.start) + 1, self.text.label_span(mention)[1]

    def occasion_of(self, mention: ValueMention) -> list[ValueMention]:
        """Return the days, places and persons that stand before the value."""
        text, (start, end) = self.text.text, self.words_before(mention)
        start = max(start, text.rfind("全年", start, mention.start))
        before = (other for other in self.text.mentions if start <= other.start < end)
        occasion = [
            other
            for other in before
            if other.family in _OF_ONE_OCCASION
            and not (other.time and text.endswith(AS_OF, 0, other.start))
        ]
        lists = {
            self.text.list_of(other)[0] for other in occasion if other.kind is ValueKind.VILLAGE
        }
        is_of_several = len(lists) > 1 and not any(other.time for other in occasion)
        return [] if is_of_several else occasion


@dataclass(frozen=True)
class RankedCounterpart:
    """A recorded value with a score for how likely a value of the text means it.

    `label_fit` is the part of the score from the words that name the two values. A total
    `is_opposite` if it counts what is done and the text speaks of what is not, or the reverse.
    """

    value: RecordedValue
    score: float
    label_fit: float
    is_opposite: bool = False


def rank_counterparts(
    mention: ValueMention, statement: SentenceClues, index: FactIndex
) -> list[RankedCounterpart]:
    """Return the recorded values of the mention's kind, the likeliest first."""
    return _Ranking(mention, statement, index).candidates()


def _flattened(score: float, knee: float) -> float:
    return knee * log1p(score / knee)


class _Ranking:
    def __init__(self, mention: ValueMention, statement: SentenceClues, index: FactIndex) -> None:
        self._mention, self._statement, self._index = mention, statement, index
        text = statement.text
        own_kind = f"{mention.kind}:"
        own = {t: w for t, w in text.closeness(mention).items() if not t.startswith(own_kind)}
        if mention.amount:  # its day and place say more than any nearer word
            own |= {other.term: 1.0 for other in statement.occasion_of(mention)}
        context = {t: w for t, w in statement.context.items() if not t.startswith(own_kind)}
        self._closeness = context | own
        self._layers = [
            self._weighted({t: w for t, w in own.items() if w >= SAME_CLAUSE}),
            self._weighted({t: w for t, w in own.items() if w < SAME_CLAUSE}),
            self._weighted({t: w for t, w in context.items() if t not in own}),
        ]
        self._subjects: dict[tuple[IndexedFact, frozenset[str]], float] = {}
        self._label = text.label(mention)
        start, end = text.label_span(mention)
        start = max(start, text.words.rfind("等", start, mention.start))  # not in its examples
        self._is_not_yet = bool(_NOT_YET.search(text.words, start, end))
        self._has_occasion = bool(statement.occasion_of(mention))
        self._is_of_period = bool(WHOLE_PERIOD.search(text.words, 0, mention.start))

    def _weighted(self, closeness: Mapping[str, float]) -> dict[str, float]:
        return {term: weight * self._index.rarity(term) for term, weight in closeness.items()}

    def _subject_fit(self, entry: IndexedFact, sentence: frozenset[str]) -> float:
        """Return a score for the search terms that the text shares with a fact.

        Terms in `sentence`, the news sentence that has the recorded value, get full weight.
        """
        if (entry, sentence) not in self._subjects:
            near, far, context = (
                fsum(
                    layer[term] * (1 if term in sentence else entry.weights[term])
                    for term in layer.keys() & entry.weights.keys()
                )
                for layer in self._layers
            )
            if self._mention.amount:
                near = _flattened(near, SENTENCE_KNEE)  # its label decides, and counts apart
            fit = near + _flattened(far, SENTENCE_KNEE) + _flattened(context, CONTEXT_KNEE)
            self._subjects[entry, sentence] = fit
        return self._subjects[entry, sentence]

    def candidates(self) -> list[RankedCounterpart]:
        statement = self._statement
        of_event = statement.event.records if statement.event else ()
        hinted = (*statement.cited, *of_event)
        # Single characters lead to nearly every fact, so they only rank those that others found.
        telling = {term: weight for term, weight in self._closeness.items() if len(term) > 1}
        shared = self._index.search(telling, (*hinted, *statement.nearby))
        alike = [entry for entry in shared if self._mention.family in entry.families]
        entries = [
            *map(self._index.entry, hinted),
            *nlargest(MAX_FACTS_RANKED, (e for e in alike if e.fact.total), key=shared.__getitem__),
            *nlargest(MAX_FACTS_RANKED, alike, key=shared.__getitem__),
        ]
        widest = MAX_FACTS_OF_OTHER_UNITS if alike and self._mention.family else MAX_FACTS_RANKED
        if self._mention.kind is ValueKind.ALL:
            entries += (entry for entry in shared if entry.fact.key in contents().wholes)
        entries += nlargest(widest, shared, key=shared.__getitem__)
        found = [
            self._candidate(value, entry)
            for entry in dict.fromkeys(entries)
            for value in entry.values
            if self._may_mean(value)
        ]
        return sorted(found, key=lambda candidate: -candidate.score)

    def _may_mean(self, value: RecordedValue) -> bool:
        """Whether a recorded value is of the text value's kind; any unit, to catch 800吨/800米."""
        mention = self._mention
        if mention.amount or mention.family == "year":
            return value.mention.kind is mention.kind
        if mention.kind is ValueKind.ALL and value.fact.key in contents().wholes:
            return True
        return value.mention.family == mention.family

    def _candidate(self, value: RecordedValue, entry: IndexedFact) -> RankedCounterpart:
        subject = self._subject_fit(entry, value.sentence)
        label_fit = self._index.label_weight(self._label & value.label)
        score = subject + label_fit * LABEL_WEIGHTS.get(self._mention.kind, NAME_LABEL_WEIGHT)
        if value.mention.amount:
            score *= self._amount_factor(value)
        elif value.is_main:
            score *= MAIN_VALUE
        elif value.mention.time and label_fit < MIN_LABEL_FIT:
            score *= UNNAMED_DAY
        score = self._statement.with_hints(value.fact, score)
        return RankedCounterpart(value, score, label_fit, self._is_opposite(value))

    def _is_opposite(self, value: RecordedValue) -> bool:
        total = value.fact.total
        if total is None:
            return False
        return self._is_not_yet != bool(_NOT_YET.search(total.name.rpartition("，")[2]))

    def _amount_factor(self, value: RecordedValue) -> float:
        said, recorded, total = self._mention.amount, value.mention.amount, value.fact.total
        factor = self._share_named(value)
        if said and recorded and said.unit and recorded.unit and said.unit != recorded.unit:
            is_alike = said.family == recorded.family or are_kindred(self._mention, value)
            factor *= OTHER_MEASURE_WORD if is_alike else OTHER_UNIT
        if total is None:
            is_of_year = self._is_of_period and not self._has_occasion
            return factor * OTHER_EXTENT if is_of_year else factor
        if self._has_occasion and not total.is_stock:
            factor *= OTHER_EXTENT
        if self._is_opposite(value):
            factor *= OTHER_STATE
        return factor if value.fact.key in contents().totals else factor * SELDOM_TOLD

    def _share_named(self, value: RecordedValue) -> float:
        """Return a score factor: 1 if the text has all the words naming `value`, 0.5 if none.

        代表建议8件 shares as much with 重点督办代表建议 as with the whole, but lacks 重点督办.
        """
        weight = self._index.label_weight
        unsaid = weight(value.label.difference(self._closeness))
        apart = weight(value.label - self._label)
        return 1 - (unsaid + apart) / 4 / (weight(value.label) or 1)
