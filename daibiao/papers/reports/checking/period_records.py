"""Load what the check needs of a period's records, once for as long as they stay the same."""

from dataclasses import dataclass
from typing import NamedTuple

from daibiao.lib.cache import LruCache
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import CheckedValue, Fact
from daibiao.papers.reports.checking.fact_index import FactIndex
from daibiao.papers.reports.checking.mentions import MentionReader
from daibiao.papers.reports.checking.named_events import NamedEvent
from daibiao.papers.reports.checking.named_figures import FigureNamer
from daibiao.papers.reports.checking.names import NameReader
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.checking.verdicts import ComparedRecords
from daibiao.papers.reports.writing.facts.privacy import ResidentNames
from daibiao.papers.reports.writing.facts.store import ReportFacts
from daibiao.papers.reports.writing.sheet.contents import contents
from daibiao.papers.reports.writing.sheet.fact_book import FactBook
from daibiao.papers.reports.writing.sheet.period_facts import Lines, period_facts

MAX_CACHED_SENTENCES = 4000
_PRIVATE_REGISTERS = frozenset({"opinions", "disputes", "visits", "households"})


@dataclass(frozen=True)
class _Worded:
    """The records as worded and indexed, and what that rested on beside their own rows.

    `searched` are the texts in which the names of residents were looked for.
    """

    lines: Lines
    index: FactIndex
    speaker: str
    residents: ResidentNames
    searched: set[str]
    confidential_texts: frozenset[str]


class SentenceComparison(NamedTuple):
    """The verdicts on a sentence's `values`, the facts that it has `told`, and its last `event`."""

    values: tuple[CheckedValue, ...]
    told: tuple[Fact, ...]
    event: NamedEvent | None


def _still_worded(book: FactBook) -> _Worded | None:
    """Return what was worded before the newest records, unless they give it more to hide."""
    facts = book.facts
    earlier: _Worded | None = facts.worded
    if earlier is None or earlier.confidential_texts != facts.confidential_texts:
        return None
    has_same_names = facts.residents.finds_the_same(earlier.residents, earlier.searched)
    return earlier if has_same_names and earlier.speaker == book.speaker else None


class PeriodRecords:
    def __init__(self, facts: ReportFacts) -> None:
        self.book = FactBook(facts)
        self.namer = FigureNamer(self.book)
        # What was made of single sentences outlasts the edits of a paper, as these records do.
        self.readings: LruCache[ReadText] = LruCache(MAX_CACHED_SENTENCES)
        self.comparisons: LruCache[SentenceComparison] = LruCache(MAX_CACHED_SENTENCES)
        scope, people = facts.scope, facts.residents.people
        persons = {*people.officials, self.book.speaker}
        names = NameReader(persons, people.villages, people.units, people.places)
        earlier = _still_worded(self.book)
        lines = dict(earlier.lines) if earlier else {}
        known = [*period_facts(self.book, lines)]
        self.is_empty = not any(map(_is_work, known))
        index = FactIndex(
            known, MentionReader(names, scope.year), earlier.index if earlier else None
        )
        searched = facts.residents.searched | (earlier.searched if earlier else set())
        facts.worded = _Worded(
            lines, index, self.book.speaker, facts.residents, searched, facts.confidential_texts
        )
        cut_off = max(scope.period.first, scope.cut_off)
        period = Period(scope.period.first, cut_off)
        self.records = ComparedRecords(
            index, period, self.book.fact, scope.subject_name, is_of_county=scope.town is None
        )

    @classmethod
    def of(cls, facts: ReportFacts) -> PeriodRecords:
        """Return those that were built from these facts before, or build them."""
        if cls.__name__ not in facts.derived:
            facts.derived[cls.__name__] = cls(facts)
        built: PeriodRecords = facts.derived[cls.__name__]
        return built

    def resident_spans(self, text: str) -> list[tuple[int, int]]:
        """Return where residents are named. An outsider's text must not probe who is one."""
        facts = self.book.facts
        return [] if facts.only_confirmed else [*facts.residents.spans(text)]


def _is_work(fact: Fact) -> bool:
    """Whether it tells of something done in the period; a roster or a plan does not."""
    if fact.total:
        return bool(fact.total.value) and not fact.total.is_stock and fact.key in contents().totals
    return fact.address is not None and fact.address[0] not in {"plan-items", "industry-leaders"}


def is_private(fact: Fact) -> bool:
    """Whether it is the record of one resident's affair, of which no request lists all."""
    return fact.address is not None and fact.address[0] in _PRIVATE_REGISTERS
