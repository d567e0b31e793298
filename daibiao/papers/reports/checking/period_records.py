"""Load and cache a period's records for checking texts, until a record changes."""

from functools import cached_property
from itertools import chain
from typing import NamedTuple

from daibiao.lib.cache import LruCache
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import CheckedValue, Fact
from daibiao.papers.reports.checking.candidate_totals import FigureNamer
from daibiao.papers.reports.checking.fact_index import FactIndex
from daibiao.papers.reports.checking.mentions import MentionReader
from daibiao.papers.reports.checking.named_events import NamedEvent
from daibiao.papers.reports.checking.names import NameReader
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.checking.verdicts import ComparedRecords
from daibiao.papers.reports.facts.caching import cached_on_facts
from daibiao.papers.reports.facts.contents import contents
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.period_facts import PeriodFacts
from daibiao.papers.reports.facts.store import ReportFacts

MAX_CACHED_SENTENCES = 4000
_INDEX = "fact index"
_PRIVATE_REGISTERS = frozenset({"opinions", "disputes", "visits", "households"})


class SentenceComparison(NamedTuple):
    """A sentence's verdicts, the records and totals it mentions (`told`), and its last `event`."""

    values: tuple[CheckedValue, ...]
    told: tuple[Fact, ...]
    event: NamedEvent | None


class PeriodRecords:
    """The search index and caches for checking texts against a period's records; loads lazily."""

    def __init__(self, facts: ReportFacts) -> None:
        self.book = FactBook(facts)
        self.namer = FigureNamer(self.book)
        # What was made of single sentences outlasts the edits of a paper, as these records do.
        self.readings: LruCache[ReadText] = LruCache(MAX_CACHED_SENTENCES)
        self.comparisons: LruCache[SentenceComparison] = LruCache(MAX_CACHED_SENTENCES)
        scope, self._known = facts.scope, PeriodFacts(self.book)
        index = self._new_index()
        cut_off = max(scope.period.first, scope.cut_off)
        period = Period(scope.period.first, cut_off)
        self.records = ComparedRecords(
            index, period, self.book.fact, scope.subject_name, is_of_county=scope.town is None
        )

    def _new_index(self) -> FactIndex:
        """Return a new search index, reusing the last one's entries if the names are the same."""
        facts, people = self.book.facts, self.book.facts.residents.people
        names = {*people.officials, self.book.speaker}, people.villages, people.units, people.places
        earlier_names, earlier = facts.kept.get(_INDEX, (None, None))
        if earlier_names == names:
            reader = earlier.reader
        else:
            reader, earlier = MentionReader(NameReader(*names), facts.scope.year), None
        index = FactIndex(self._known, reader, earlier, self._known.completed)
        facts.kept[_INDEX] = names, index
        return index

    @cached_property
    def is_empty(self) -> bool:
        """Whether nothing that was done in the period is recorded."""
        return not any(map(_is_work, chain(self._known.samples(), self._known)))

    def resident_spans(self, text: str) -> list[tuple[int, int]]:
        """Return the spans of residents' names; [] for outsiders, who must not probe for them."""
        facts = self.book.facts
        return [] if facts.only_confirmed else [*facts.residents.spans(text)]


@cached_on_facts
def period_records(facts: ReportFacts) -> PeriodRecords:
    return PeriodRecords(facts)


def _is_work(fact: Fact) -> bool:
    """Whether a record or total shows work done in the period; a roster or a work plan does not."""
    if fact.total:
        return bool(fact.total.value) and not fact.total.is_stock and fact.key in contents().totals
    return fact.address is not None and fact.address[0] not in {"plan-items", "industry-leaders"}


def is_private(fact: Fact) -> bool:
    """Whether the fact is a record of one resident's affair, which requests never list in bulk."""
    return fact.address is not None and fact.address[0] in _PRIVATE_REGISTERS
