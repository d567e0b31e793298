"""What the clerk chooses a value from: a register's count split by each column, or a search."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.core.places.models import ReportYear
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.codes import figure_of, filter_columns, filtered_code
from daibiao.figures.comparisons import AGAINST, GROWTH, LAST_YEAR, MORE, SHARE_OF, YEAR_COMPARISONS
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import Aggregation
from daibiao.figures.register_queries.columns import (
    SESSION,
    UNTIL,
    DayColumn,
    SessionColumn,
    parse_iso_day,
)
from daibiao.figures.register_queries.offers import OfferedColumn, RegisterOffer
from daibiao.figures.register_queries.query import Query, is_query, parse_code
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.date_text import format_month_day
from daibiao.lib.periods import Period
from daibiao.papers.reports.assistant.linking.queries import offers_of
from daibiao.papers.reports.checking.fact_index import RecordedValue
from daibiao.papers.reports.checking.linked_values import may_stand_for, operands_of, resolve
from daibiao.papers.reports.checking.paper_reader import PaperReader, ValueSpan
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.filling.paragraph_scope import ParagraphScope
from daibiao.papers.reports.filling.ranked_counts import CountRanker
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.periods import spans_of
from daibiao.papers.reports.queries import places_of
from daibiao.papers.reports.reader.figure_search import ask_figures
from daibiao.papers.reports.values import format_number
from daibiao.papers.reports.writing.facts.store import ReportFacts
from daibiao.records.catalogue import BY_SLUG

MAX_RECORDS = 6
MAX_PARTS = 30  # of one column
_NUMBERS = [figure for figure in FIGURES if figure.kind is not Kind.NAME]


@dataclass(frozen=True)
class CountedChoice:
    """A counted value in words. One that `fits` the place can be linked by its `code`."""

    code: str
    words: str
    fits: bool


@dataclass(frozen=True)
class SplitPart:
    """A count with its share of the whole, and last year's. `narrowed` is the query of its rows."""

    label: str
    count: CountedChoice | None
    share: CountedChoice | None = None
    last_year: CountedChoice | None = None
    changes: tuple[CountedChoice, ...] = ()
    narrowed: str = ""


@dataclass(frozen=True)
class ChoiceGroup:
    heading: str
    parts: Sequence[SplitPart]

    @property
    def has_shares(self) -> bool:
        return any(part.share for part in self.parts)

    @property
    def has_last_year(self) -> bool:
        return any(part.last_year for part in self.parts)


@dataclass(frozen=True)
class ChoiceTab:
    """Another register or measure to look at; `shown` is what `choices_for` takes."""

    label: str
    shown: str
    is_current: bool


@dataclass(frozen=True)
class ChooserContent:
    """`records` are single records' own values, such as the day or the roll of one meeting.

    `shown` opens the same register and narrowing again, and `offer` has that register's columns.
    """

    registers: Sequence[ChoiceTab] = ()
    measures: Sequence[ChoiceTab] = ()
    splits: Sequence[ChoiceGroup] = ()
    records: Sequence[tuple[Operand, RecordedValue]] = ()
    shown: str = ""
    offer: RegisterOffer | None = None


def find_totals(words: str, facts: ReportFacts) -> list[Figure]:
    """Return the figures that the words may mean in this paper, best first."""
    found = ask_figures(words, places_of(facts.scope.place))
    scope = ParagraphScope(facts.scope.subject)
    codes = dict.fromkeys(scope.narrow(figure.code, facts.scope.period) for figure in found)
    return [*filter(None, map(figure_of, codes))]


def choices_for(
    place: ValueSpan,
    reader: PaperReader,
    shown: str = "",
    words: str = "",
    ranker: CountRanker | None = None,
) -> ChooserContent:
    """Return what `words` find, or else the register or the query that is `shown`.

    Without either it is the register of the place's link, or else that of its likeliest count.
    All of it is counted for the rows of the place's paragraph, which `ranker` knows.
    """
    records, facts = _record_values(place, reader, words), reader.period.book.facts
    if place.mention.amount is None:
        return ChooserContent(records=records)
    ranker = ranker or CountRanker(reader, {}, {})
    counter = _Counter(place, reader, ranker.scope_at(place))
    registers = counter.registers_in_use()
    if words:
        found = ask_figures(words, places_of(facts.scope.place))
        parts = counter.parts({figure.code: figure.name for figure in found})
        return ChooserContent(
            _tabs(registers, ""), (), [ChoiceGroup(f"“{words}”", parts)] * bool(parts), records
        )
    query = parse_code(shown) if is_query(shown) and figure_of(shown) else None
    slug = query.register.register.slug if query else shown
    named = next((one for one in map(figure_of, ranker.codes_at(place)) if _slug_of(one)), None)
    if own := _slug_of(named):  # also if it is empty: any other would be the wrong one
        registers.setdefault(own, BY_SLUG[own].name)
    if slug not in registers:
        slug = next((one for one in (_slug_of(named), *registers) if one in registers), "")
    offer = next((one for one in offers_of(facts) if one.register.register.slug == slug), None)
    measures, splits = counter.of_query(offer, query, named) if offer else ([], [])
    if not (query and query.conditions):
        splits += counter.of_catalogue(slug, with_columns=offer is None)
    splits = [one for one in splits if one.parts]
    return ChooserContent(_tabs(registers, slug), measures, splits, records, shown or slug, offer)


def _tabs(labels: Mapping[str, str], current: str) -> list[ChoiceTab]:
    return [ChoiceTab(label, shown, shown == current) for shown, label in labels.items()]


def _slug_of(figure: Figure | None) -> str:
    return figure.source.register.slug if figure and figure.source.register else ""


def _record_values(
    place: ValueSpan, reader: PaperReader, words: str
) -> list[tuple[Operand, RecordedValue]]:
    """Return the values of the records that are most like the place's words, or like `words`."""
    index = reader.period.records.index
    closeness = reader.read(place.sentence).closeness(place.mention)
    if words:
        closeness = dict.fromkeys(ReadText(words, index.reader.read(words)).terms, 1.0)
    scores = index.search(closeness)
    offered: dict[Operand, RecordedValue] = {}
    for entry in sorted(scores, key=scores.__getitem__, reverse=True):
        if len(offered) >= MAX_RECORDS:
            break
        values = () if entry.fact.total else operands_of(entry.fact, index).items()
        fitting = [pair for pair in values if may_stand_for(place.mention, pair[1].mention)]
        # A record's line and its columns often give the same value twice.
        offered |= {value.mention.term: (key, value) for key, value in reversed(fitting)}.values()
    return [*offered.items()]


class _Counter:
    """Counts the parts of a register for one place, each split in one pass."""

    def __init__(self, place: ValueSpan, reader: PaperReader, scope: ParagraphScope) -> None:
        self.said, self.records = place.mention, reader.period.records
        self.facts, self.scope = reader.period.book.facts, scope

    def _narrow(self, code: str) -> str:
        """Return the code as it counts for the paragraph. Beside a session stands the town."""
        subject = self.scope.subject
        is_of_session = subject is not None and subject.kind is SubjectKind.SESSION
        if is_of_session and f"@{SESSION}=" in code:
            return code
        return self.scope.narrow(code, self.facts.scope.period) or (code if is_of_session else "")

    def registers_in_use(self) -> dict[str, str]:
        """Return the names of the registers from which something can be counted, by slug."""
        scope, period = replace(self.scope, months=""), self.facts.scope.period
        if scope.subject and scope.subject.kind is SubjectKind.SESSION:
            scope = ParagraphScope()
        codes = {one: code for one in _NUMBERS if (code := scope.narrow(one.code, period))}
        self._count(codes.values())
        slugs = {_slug_of(figure) for figure, code in codes.items() if self._value(code)}
        return {slug: register.name for slug, register in BY_SLUG.items() if slug in slugs}

    def of_query(
        self, offer: RegisterOffer, query: Query | None, named: Figure | None
    ) -> tuple[list[ChoiceTab], list[ChoiceGroup]]:
        """Return the register's measures, and the chosen one split by each column."""
        base = query or Query(offer.register, {})
        measures = {"条数": replace(base, how=Aggregation.COUNT, of="")}
        for one in offer.summed:
            measures[f"{one.heading}合计"] = replace(base, how=Aggregation.SUM, of=one.field)
        for one in offer.distinct:
            measures[f"几个{one.heading}"] = replace(base, how=Aggregation.DISTINCT, of=one.field)
        current = query or self._likeliest([*measures.values()], named)
        whole = figure_of(current.code)
        labels = {current.code: whole.name if whole else ""}
        splits = [ChoiceGroup("", self.parts(labels, with_zero=True))]
        for offered in offer.columns:
            if offered.column.key not in current.conditions:
                labels = {
                    replace(
                        current, conditions={**current.conditions, offered.column.key: [value]}
                    ).code: label
                    for value, label in self._values_of(offered, offer).items()
                }
                splits.append(ChoiceGroup(offered.column.heading, self.parts(labels, current.code)))
        return _tabs({one.code: label for label, one in measures.items()}, current.code), splits

    def _likeliest(self, measures: Sequence[Query], named: Figure | None) -> Query:
        """The measure of the named figure, or else the first whose unit is the place's."""
        unit = self.said.amount.unit if self.said.amount else ""

        def misfit(query: Query) -> tuple[bool, bool]:
            figure = figure_of(query.code)
            if figure is None:
                return True, True
            return figure.unit != unit, named is None or figure.measure != named.measure

        return min(measures, key=misfit)

    def _values_of(self, offered: OfferedColumn, offer: RegisterOffer) -> Mapping[str, str]:
        column = offered.column
        if isinstance(column, SessionColumn):
            days = {value: parse_iso_day(value) for value in offered.labels}
            return {
                value: f"{day.year}年{format_month_day(day)}" for value, day in days.items() if day
            }
        if not isinstance(column, DayColumn):
            return offered.labels
        if column.key != offer.register.source.day:
            return {}
        return {
            f"{days.first}{UNTIL}{days.last}": name
            for name, days in _parts_of(self.facts.scope.period)
        }

    def of_catalogue(self, slug: str, *, with_columns: bool) -> list[ChoiceGroup]:
        """Return the register's named figures and, `with_columns`, the first split by choices."""
        figures = [figure for figure in _NUMBERS if _slug_of(figure) == slug]
        splits = [
            ChoiceGroup("常用的数", self.parts({figure.code: figure.name for figure in figures}))
        ]
        for whole in figures[: int(with_columns)]:
            for column in (one for one in filter_columns(whole) if one.choices):
                choices = column.choices.choices if column.choices else ()
                labels = {
                    filtered_code(whole.code, {column.field: str(value)}): str(label)
                    for value, label in choices
                }
                splits.append(ChoiceGroup(column.heading, self.parts(labels, whole.code)))
        return splits

    def parts(
        self, labels: Mapping[str, str], whole: str = "", *, with_zero: bool = False
    ) -> list[SplitPart]:
        """Return a part for each code that counts something in the paper's period."""
        own = {code: self._narrow(code) for code in labels}
        self._count(own.values())
        values = {code: self._value(own[code]) for code in labels}
        counted = [code for code, value in values.items() if value or (with_zero and value == 0)]
        counted = counted[:MAX_PARTS]
        ways = [LAST_YEAR, SHARE_OF + self._narrow(whole) if whole else MORE, GROWTH]
        ways = ways[:2] if whole else ways
        derived = {code: [self._derived(own[code], way) for way in ways] for code in counted}
        self._count(one for codes in derived.values() for one in codes)
        parts = []
        for code in counted:
            last_year, *others = map(self._number, derived[code])
            part = SplitPart(labels[code], self._number(own[code]), last_year=last_year)
            if whole:
                parts.append(
                    replace(part, share=others[0], narrowed=code if is_query(code) else "")
                )
            else:
                parts.append(replace(part, changes=tuple(filter(None, others))))
        return parts

    def _derived(self, code: str, way: str) -> str:
        """An undated row of a stock counts in any year, so last year must have been kept."""
        figure = figure_of(code)
        is_stock = figure is not None and figure.kind is Kind.STOCK
        if way in YEAR_COMPARISONS and is_stock and not self._has_last_year:
            return ""
        return f"{code}{AGAINST}{way}"

    @cached_property
    def _has_last_year(self) -> bool:
        scope = self.facts.scope
        return ReportYear.objects.filter(township__in=scope.towns, year=scope.year - 1).exists()

    def _count(self, codes: Iterable[str]) -> None:
        self.facts.count_figures([code for code in codes if figure_of(code)])

    def _value(self, code: str) -> object:
        return self.facts.assessed(code).value if figure_of(code) else None

    def _number(self, code: str) -> CountedChoice | None:
        """Return None for what is not known. A lower bound is shown, but fills nothing."""
        fact = self.records.fact(code) if self._value(code) is not None else None
        if fact is None or fact.total is None:
            return None
        total = fact.total
        words = f"{'至少' * total.is_lower_bound}{format_number(total.value)}{total.unit}"
        linked = resolve(Link(LinkAuthor.CLERK, (Operand(code),)), self.said, self.records)
        return CountedChoice(code, words, fits=linked is not None and not total.is_lower_bound)


def _parts_of(period: Period) -> Iterator[tuple[str, Period]]:
    """Yield the years of a term, or else the halves and quarters of a year."""
    years = range(period.first.year, period.last.year + 1)
    if years[2:]:
        parts = [(f"{year}年", Period.year(year)) for year in years]
    else:
        spans = spans_of(years[-1], period, ())
        parts = [(span.name, span.period) for span in spans if span.key[0] in "hq"]
    for name, days in parts:
        first, last = max(days.first, period.first), min(days.last, period.last)
        if first <= last:
            yield name, Period(first, last)
