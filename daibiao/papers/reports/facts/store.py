"""Load and cache the statistics and records of one paper on first use."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from decimal import Decimal
from functools import cached_property
from typing import Any

from django.db.models import F, Q
from django.utils import timezone

from daibiao.core.audit.versions import Versions
from daibiao.core.places.models import ReportYear, Village
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import assess
from daibiao.figures.codes import figure_of, require_figure
from daibiao.figures.count import Counts, FigureResult
from daibiao.figures.leads import Leads
from daibiao.figures.needs import Cause
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.source import register_source
from daibiao.figures.subjects import SubjectKind, rows_of_subject
from daibiao.figures.written_up import WrittenUp, find_written_up
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.draft import Chip, chip
from daibiao.papers.reports.facts.citations import COUNT, Citation
from daibiao.papers.reports.facts.details import RESULT, DetailPrivacy, RecordDetail
from daibiao.papers.reports.facts.kinds import KINDS, MATTERS, sources_of, wording_of
from daibiao.papers.reports.facts.noted_stories import is_read, story_of
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.facts.queries import Rows
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.facts.time_words import scope_words
from daibiao.papers.reports.facts.typed_values import TypedFacts, stated_rows, typed_facts
from daibiao.papers.reports.models import RecordNote, StatedFact
from daibiao.papers.reports.reader.town_names import load_place_names
from daibiao.papers.reports.stories.achievements import is_only_answered, is_shown_done
from daibiao.papers.reports.stories.hints import HintKind, PrivacyHint, hints_in
from daibiao.papers.reports.stories.repeats import RepeatFinder
from daibiao.papers.reports.stories.sources import StorySource, is_result_in_doubt, result_in_remark
from daibiao.papers.reports.stories.story import WHOLE, Story, speaks_in_person
from daibiao.papers.reports.totals.count_assessment import KnownTotals, is_overtaken
from daibiao.papers.reports.totals.counting import counts_of
from daibiao.papers.reports.totals.term_totals import YearOfTotal
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.catalogue.reader import OUTSIDER, Reader
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.secrecy import NO_SUMMARY
from daibiao.records.matters.topics import propose_topic
from daibiao.text.prose.lexicon.vocabulary import Names
from daibiao.text.prose.quantities.amounts import find_amounts

MAX_CANDIDATES = 60  # the most important of a kind; examples are chosen among them
MAX_MATTERS_READ = 1000  # whether a matter was solved is read from its texts, not in a query
MAX_CASES_OF_A_THIN_YEAR = 12
QUERIES_AT_ONCE = 25  # each may take dozens of columns, and a statement can have 1,664
NOTE = "note"
STATED = "stated"
FIRST_MONTHS = timedelta(days=120)


@dataclass(frozen=True)
class CitableRecord:
    """A database row with the name of the `RecordKind` under which a paper cites it."""

    kind: str
    row: Any

    @property
    def address(self) -> tuple[str, int]:
        """The (register slug, id) of the record; the slug is "" if it is in no register."""
        if self.kind == NOTE:
            return self.row.book, self.row.row
        kind = KINDS[self.kind]
        return kind.register_slug, getattr(self.row, kind.parent)


def valid_citation(code: str) -> Citation | None:
    """Parse a live value's code as a `Citation`; None unless its record kind and field exist."""
    citation = Citation.parse(code)
    if citation is None or citation.kind not in KINDS:
        return None
    return citation if citation.detail in {COUNT, *KINDS[citation.kind].details} else None


def detail_of(code: str) -> RecordDetail | None:
    """Return the record field that a live value's code cites; None for a statistic or a count."""
    citation = valid_citation(code)
    return KINDS[citation.kind].details.get(citation.detail) if citation else None


def names_person(code: str) -> bool:
    """Whether a live value's code cites a person's name, in the roster or not."""
    detail = detail_of(code)
    return detail is not None and detail.is_person


def is_prose(code: str) -> bool:
    """Whether a live value's code cites free text rather than a number, date or name."""
    detail = detail_of(code)
    return detail is not None and detail.is_prose


def privacy_of(code: str) -> DetailPrivacy:
    """Return the privacy class of the text that a code cites; VALUE for a statistic or count."""
    detail = detail_of(code)
    return detail.privacy if detail else DetailPrivacy.VALUE


class ReportFacts:
    """Loads and caches the statistics and records from which one paper is written.

    It does not notice later changes to the registers; `recent_facts` gives a current one.
    """

    def __init__(self, scope: ReportScope, *, only_confirmed: bool = False) -> None:
        self.only_confirmed = only_confirmed
        self.scope = replace(scope)  # without what the given one has cached
        self._counts: Counts = {}
        self._totals: Counts = {}
        self.kept: dict[str, Any] = {}  # indexes that are handed on to the scope's later facts
        self.log: Versions | None = None  # the writes up to these facts, if they are shared
        self._rows: dict[str, Rows] = {}
        self._candidates: dict[str, list[CitableRecord]] = {}
        self._cited: dict[tuple[str, int], CitableRecord | None] = {}
        self._words: dict[tuple[CitableRecord, str], str] = {}
        self.withheld: dict[CitableRecord, list[str]] = {}  # details that were left out for a name
        self._fields: dict[str, str] = {}
        self._stories: dict[CitableRecord, Story] = {}
        self._done: dict[CitableRecord, bool] = {}
        self._open: dict[tuple[str, ...], set[tuple[str, ...]]] = {}

    def without_records(self) -> ReportFacts:
        """Return a copy that shares the loaded names, notes and answers, but no other cache."""
        facts = ReportFacts(self.scope, only_confirmed=self.only_confirmed)
        facts.residents, facts.public_names = self.residents, self.public_names
        facts.confidential, facts.notes, facts.stated = self.confidential, self.notes, self.stated
        return facts

    @cached_property
    def typed(self) -> TypedFacts:
        """The numbers typed into blanks of this period's papers; empty with `only_confirmed`."""
        return {} if self.only_confirmed else typed_facts(self.scope, stated_rows(self.scope))

    @cached_property
    def scope_words(self) -> dict[str, str]:
        """The words for the paper's area and period, by placeholder: `place`, `since` etc."""
        return scope_words(self.scope)

    @cached_property
    def residents(self) -> ResidentNames:
        return ResidentNames(self.scope.towns)

    @cached_property
    def outsider(self) -> Reader:
        """The access rights of a person outside the office who reads the paper."""
        return Reader(OUTSIDER, [*self.scope.towns.values_list("pk", flat=True)])

    @cached_property
    def confidential_texts(self) -> frozenset[str]:
        """The original texts and the summaries of the confidential opinions of any year."""
        opinions = Opinion.objects.filter(township__in=self.scope.towns, secret=True).order_by()
        texts = opinions.values_list("content", "hidden_content")
        return frozenset(text for pair in texts for text in pair) - {"", NO_SUMMARY}

    @cached_property
    def confidential(self) -> RepeatFinder:
        return RepeatFinder(self.confidential_texts)

    def is_confidential(self, record: CitableRecord, text: str) -> bool:
        """Whether a text of the record is a copy of a confidential opinion's words.

        An opinion of somebody else who said the same is no copy.
        """
        return record.address[0] != "opinions" and self.confidential.found_in(text)

    @cached_property
    def notes(self) -> dict[tuple[str, int], RecordNote]:
        return {(note.book, note.row): note for note in self.rows(NOTE)}

    @cached_property
    def deputy_name(self) -> str:
        """The name of the deputy whom the paper is about; "" for any other paper."""
        own = self.candidates("deputy") if self.scope.register_slug == DEPUTY else []
        return str(own[0].row.name) if own else ""

    @cached_property
    def items_on_deputy(self) -> list[RecordNote]:
        """The notes whose news text names the paper's deputy, even if no attendance list does."""
        name = self.deputy_name
        return [note for note in self.notes.values() if name and name in note.material]

    @cached_property
    def stated(self) -> dict[str, StatedFact]:
        return {fact.code: fact for fact in self.rows(STATED) if self._applies(fact)}

    @cached_property
    def confirmed_totals(self) -> set[str]:
        """The codes of the statistics whose total the clerk confirmed for exactly this period."""
        return {fact.code for fact in self._known.stated}

    def cites_total(self, code: str) -> bool:
        """Whether a live value's code cites a total that the clerk typed in for a statistic."""
        citation = valid_citation(code)
        if citation is None or citation.kind != STATED:
            return False
        return any(record.row.code in BY_CODE for record in self.cited_records(citation))

    def _applies(self, fact: StatedFact) -> bool:
        if fact.code in BY_CODE and not self.scope.takes_total(timezone.localdate(fact.stated_at)):
            return False
        return not self._is_overtaken(fact)

    def _is_overtaken(self, fact: StatedFact) -> bool:
        if fact.code not in BY_CODE:
            return False
        self.count_figures([fact.code])
        return is_overtaken(Decimal(fact.value), self._counts[fact.code], self.written_up)

    @cached_property
    def _known(self) -> KnownTotals:
        return KnownTotals(self.scope.towns, self.scope.period)

    @cached_property
    def written_up(self) -> WrittenUp:
        """The registers filled mostly from news items; none for a paper on a deputy or an event."""
        scope = self.scope
        if scope.register_slug:
            return WrittenUp()
        if scope.town:
            return self._known.written_up(scope.town.pk)
        return find_written_up(scope.towns, scope.period)

    def assessed(self, code: str) -> FigureResult:
        """Return a statistic's total, classed as exact, confirmed, a lower bound or unknown."""
        if code not in self._totals:
            self.count_figures([code])
            counted, town = self._counts[code], self.scope.town
            if code in self.stated:
                self._totals[code] = assess(counted, Decimal(self.stated[code].value))
            elif town and not self.scope.is_of_event:
                self._totals |= self._known.of_town(town.pk, {code: counted})
            else:
                self._totals[code] = assess(counted)
        return self._totals[code]

    def years_of(self, code: str) -> list[YearOfTotal]:
        """Return the years of a term of office for which a total is missing or was typed in."""
        term, town = self._known.term, self.scope.town
        return term.years_of(town.pk, require_figure(code)) if term and town else []

    def is_floor(self, code: str) -> bool:
        """Whether a statistic is only a lower bound: partly recorded, with no total confirmed."""
        return self.assessed(code).has_gap(Cause.PARTLY_RECORDED)

    def is_news(self, record: CitableRecord) -> bool:
        """Whether a town's report words an event from its news item or note, not from its title."""
        event = getattr(record.row, "event", None)
        if event is None or self.scope.town is None or self.scope.register_slug:
            return False
        return bool(
            event.is_from_news or self.passage_of(record) or self.cite_note(record, "topic")
        )

    def cite_note(self, record: CitableRecord, detail: str) -> Chip | None:
        """Return a live quotation of one field of the clerk's note on a record, or None."""
        note = self.notes.get(record.address)
        return self.cite(CitableRecord(NOTE, note), detail) if note else None

    def passage_of(self, record: CitableRecord) -> Chip | None:
        """Return a live quotation of the ready-made passage in a record's note, or None.

        A passage names no year, so a review of several years gets None.
        """
        note = self.notes.get(record.address)
        if note is None or not note.passage or self.scope.is_several_years:
            return None
        if not note.passage_for(getattr(record.row, "event", None)):
            return None
        return self.cite(CitableRecord(NOTE, note), "passage")

    @cached_property
    def villages(self) -> list[str]:
        return [
            *Village.objects.filter(township__in=self.scope.towns).values_list("name", flat=True)
        ]

    @cached_property
    def town_names(self) -> Names:
        """The names of villages, people and so on by which a text may narrow a statistic."""
        return load_place_names(self.scope.place, self.scope.period)

    @cached_property
    def public_names(self) -> dict[str, str]:
        """Map each deputy's, village's and unit's name to "person", "village" or "unit"."""
        named = self.residents.people
        return (
            dict.fromkeys(sorted(named.units), "unit")
            | dict.fromkeys(sorted(named.villages), "village")
            | dict.fromkeys(sorted(named.deputies), "person")
        )

    def hints_in(self, text: str) -> list[PrivacyHint]:
        people = self.residents.people
        known = {*self.public_names, *people.places, *people.shown_words}
        return hints_in(text, self.residents.recorded(text), known)

    @cached_property
    def has_chosen_cases(self) -> bool:
        """Whether the clerk has chosen which records this paper cites as examples."""
        return self.scope.choice_code in self.stated

    @cached_property
    def is_thin(self) -> bool:
        """Whether the period has so few citable examples that a paper has room for all of them."""
        if self.scope.town is None or self.scope.register_slug:
            return False
        kinds = ("inspection", "activity", "solved_suggestion", "closed_opinion")
        cases = sum(self.may_tell(record) for kind in kinds for record in self.candidates(kind))
        return cases <= MAX_CASES_OF_A_THIN_YEAR

    @cached_property
    def has_last_year(self) -> bool:
        scope = self.scope
        years = ReportYear.objects.filter(township=scope.town, year=scope.year - 1)
        return not scope.is_several_years and years.exists()

    def answer(self, code: str) -> str:
        return self.stated[code].value if code in self.stated else ""

    def is_comparable(self, code: str) -> bool:
        """Whether last year's statistic is complete enough to compare: it has rows from spring."""
        if not self.has_last_year or code in self.stated:
            return False
        first = self.scope.period.a_year_earlier.first
        spring = Period(first, first + FIRST_MONTHS)
        return require_figure(code).source.rows(self.scope.towns, spring).exists()

    def count_figures(self, codes: Iterable[str]) -> None:
        """Count and cache these statistics, with one query per table instead of one for each."""
        figures = [require_figure(code) for code in sorted(set(codes) - self._counts.keys())]
        queries = [figure for figure in figures if is_query(figure.code)]
        batches = [[figure for figure in figures if not is_query(figure.code)]]
        batches += (
            queries[n : n + QUERIES_AT_ONCE] for n in range(0, len(queries), QUERIES_AT_ONCE)
        )
        for batch in filter(None, batches):
            self._counts |= counts_of(self.scope.place, self.scope.period, batch)

    def counts(self, codes: Collection[str]) -> Counts:
        """Return the counts of these statistics from the registers, ignoring typed-in totals."""
        self.count_figures(codes)
        return {code: self._counts[code] for code in codes}

    def as_totals(self, counts: Counts) -> Counts:
        """Return the counts, each as exact, confirmed for this period, a lower bound or unknown."""
        town = self.scope.town
        if town is None:
            return {code: assess(counted) for code, counted in counts.items()}
        return self._known.of_town(town.pk, counts)

    @cached_property
    def leads(self) -> Leads:
        """Hints at where else the rows of a statistic that counts 0 may have been recorded."""
        return Leads(self.scope.towns, self.scope.period)

    def counted(self, code: str) -> Decimal | None:
        """Return a statistic's count from the registers, ignoring any total typed by the clerk."""
        self.count_figures([code])
        value = self._counts[code].value
        return Decimal(value) if isinstance(value, int | Decimal) else None

    def number(self, code: str) -> Decimal | None:
        """Return a statistic's total as typed by the clerk, or else as counted; None if unknown.

        It is also None if another total of the same register was typed in, and in a town's paper if
        only news items give the count; a county's paper uses that as a lower bound.
        """
        if code in self.stated:
            return Decimal(self.stated[code].value)
        figure = figure_of(code)
        stated = (other for other in self.stated if other in BY_CODE and self.number(other))
        if figure is None or figure.source in {BY_CODE[other].source for other in stated}:
            return None
        if self.scope.town and self.is_floor(code):
            return None
        value = self.assessed(code).value
        return Decimal(value) if isinstance(value, int | Decimal) else None

    def rows(self, name: str) -> Rows:
        """Return the paper's rows of the `RecordKind` with this name, the most important first."""
        if name not in self._rows:
            self._rows[name] = self._query(name)
        return self._rows[name].all()

    def _query(self, name: str) -> Rows:
        kind, scope = KINDS[name], self.scope
        rows = kind.rows(scope)
        if scope.register_slug == DEPUTY and scope.row:
            rows = rows.filter(kind.of_deputy(scope.row)) if kind.of_deputy else rows
        elif scope.subject and kind.register_slug in BY_SLUG:
            source = register_source(BY_SLUG[kind.register_slug])
            theirs = rows_of_subject(source, scope.subject) if kind.parent == "pk" else None
            if theirs:
                rows = rows.filter(theirs(scope.period))
            elif scope.subject.kind is not SubjectKind.SESSION:  # which hears of all the work
                rows = rows.none()
        elif scope.register_slug and kind.register_slug and not kind.is_related:
            is_own = kind.register_slug == scope.register_slug
            rows = rows.filter(**{kind.parent: scope.row}) if is_own else rows.none()
        links = {detail.path.rpartition("__")[0] for detail in kind.details.values()} - {""}
        order = (
            F(path[1:]).desc(nulls_last=True) if path[0] == "-" else F(path).asc(nulls_last=True)
            for path in kind.order
        )
        rows = rows.select_related(*links) if links else rows
        return rows.prefetch_related(*kind.prefetched).order_by(*order, "pk")

    def candidates(self, name: str) -> list[CitableRecord]:
        """Return the most important records of a `RecordKind`, plus all with a clerk's note."""
        if name not in self._candidates:
            is_read = KINDS[name].is_achievement and self.scope.town is not None
            records = self.first_records(name, MAX_MATTERS_READ if is_read else MAX_CANDIDATES)
            if is_read:
                records.sort(key=lambda record: not self.is_shown_done(record))
                noted = [r for r in records[MAX_CANDIDATES:] if r.address in self.notes]
                records = records[:MAX_CANDIDATES] + noted
            self._candidates[name] = records
        return self._candidates[name]

    def first_records(self, name: str, limit: int) -> list[CitableRecord]:
        """Return the `limit` most important records of a `RecordKind`, plus all with a note."""
        return [CitableRecord(name, row) for row in dict.fromkeys(self.first_rows(name, limit))]

    def first_rows(self, name: str, limit: int) -> Rows:
        """Return the query for `first_records`. It may give a row more than once."""
        kind, rows = KINDS[name], self.rows(name)[:limit]
        if noted := [row for slug, row in self.notes if slug == kind.register_slug]:
            is_noted = Q(**{f"{kind.parent}__in": noted})
            return self.rows(name).filter(Q(pk__in=rows.values("pk")) | is_noted)
        return rows

    def total(self, name: str) -> int:
        found = len(self.candidates(name))
        return found if found < MAX_CANDIDATES else self.rows(name).count()

    def is_starred(self, record: CitableRecord) -> bool:
        """Whether the clerk starred the record for reports, or the deputy chose it for this one."""
        if self.scope.register_slug == DEPUTY and self.has_chosen_cases:
            return self.case_key(record) in self.answer(self.scope.choice_code).split()
        note = self.notes.get(record.address)
        return note is not None and note.is_starred

    def has_follow_ups(self, record: CitableRecord) -> bool:
        """Whether the record has follow-up tasks that were handed over in the period."""
        return "handed" in KINDS[record.kind].details and bool(self.words(record, "handed"))

    def result_of(self, record: CitableRecord) -> Chip | None:
        """Return the result in the remark of an event or a project, if a paper may add it."""
        has_result = RESULT in KINDS[record.kind].details and not self.scope.register_slug
        return self.cite(record, RESULT) if has_result else None

    def has_remarked_result(self, record: CitableRecord) -> bool:
        """Whether the sentence on this record would quote a result from its remark column."""
        if "story_result" not in KINDS[record.kind].details:
            return self.result_of(record) is not None
        result = result_in_remark(record.row, self.scope.cut_off)
        return bool(result) and self.story(record)["result"] == result

    def _is_result_said(self, record: CitableRecord, result: str) -> bool:
        """Whether the clerk's note or the record's outcome has `result`, or all its amounts."""
        note = self.notes.get(record.address)
        told = [note.outcome, note.passage] if note else []
        account = "。".join([*told, getattr(record.row, "outcome", "")])
        amounts, said = ({(a.value, a.unit) for a in find_amounts(t)} for t in (result, account))
        return result in account or (bool(amounts) and amounts <= said)

    def case_key(self, record: CitableRecord) -> str:
        """Return a record's key (`opinions:12`), which survives a move to the county's database."""
        slug, key = record.address
        return f"{slug}:{key - self.scope.key_origin}"

    def is_shown_done(self, record: CitableRecord) -> bool:
        if record not in self._done:
            self._done[record] = is_shown_done(record.row, self.scope.cut_off)
        return self._done[record]

    def may_tell(self, record: CitableRecord) -> bool:
        """Whether a generated draft may cite the record as an example."""
        if self.is_starred(record):
            return True
        if self._is_open_again(record):
            return False
        if not KINDS[record.kind].is_achievement:
            return True
        if self.has_chosen_cases or is_only_answered(record.row, self.scope.cut_off):
            return False
        # The figure of solved suggestions has counted their class as it was on the cut-off day.
        if record.kind == "solved_suggestion" or self.is_shown_done(record):
            return True
        return record.address in self.notes and bool(self.story(record).confirmed["result"])

    def identity(self, record: CitableRecord) -> tuple[str, ...]:
        """Return the texts by which duplicate records of one matter match; () if unknown."""
        words = tuple(self.words(record, detail) for detail in KINDS[record.kind].identity)
        if not (words and words[0]):
            return ()
        is_of_county = self.scope.town is None and "town" in KINDS[record.kind].details
        return (*words, self.words(record, "town")) if is_of_county else words

    def _is_open_again(self, record: CitableRecord) -> bool:
        kinds = KINDS[record.kind].open_as
        if kinds not in self._open:
            still_open = (other for kind in kinds for other in self.candidates(kind))
            self._open[kinds] = {*filter(None, map(self.identity, still_open))}
        return bool(self._open[kinds]) and self.identity(record) in self._open[kinds]

    def field_of(self, record: CitableRecord) -> str:
        """Return a record's policy area (roads, water), stored or guessed from its title, or ""."""
        kind = KINDS[record.kind]
        if not kind.field_detail:
            return ""
        if kind.register_slug in MATTERS and record.row.topic:
            return str(record.row.topic)
        title = self.words(record, kind.field_detail)
        if title not in self._fields:
            self._fields[title] = propose_topic(title, self.villages) or ""
        return self._fields[title]

    def story(self, record: CitableRecord) -> Story:
        """Return the parts of a record's problem, action and result that a paper may quote."""
        if record not in self._stories:
            row = None if record.kind == NOTE else record.row
            story = story_of(row, self.notes.get(record.address), self.scope.cut_off)
            self._stories[record] = self.tellable(record, self.in_own_voice(record, story))
        return self._stories[record]

    def sources(self, record: CitableRecord) -> list[StorySource]:
        """Return the record's non-confidential texts from which an example may be worded."""
        sources = sources_of(record.row, self.scope.cut_off)
        return [source for source in sources if not self.is_confidential(record, source.text)]

    def offered_story(self, record: CitableRecord) -> Story:
        """Return a record's non-confidential problem, action and result, confirmed or not."""
        story = story_of(record.row, self.notes.get(record.address), self.scope.cut_off)
        return self._without_confidential(record, story)

    def _without_confidential(self, record: CitableRecord, story: Story) -> Story:
        copied = [part for part, text in story.parts.items() if self.is_confidential(record, text)]
        return story.without(copied)

    def in_own_voice(self, record: CitableRecord, story: Story) -> Story:
        """Return `story` with the ready-made sentence that suits the paper's author.

        A deputy's report uses the deputy's first-person sentence on an opinion or suggestion
        instead of the office's. A note cited by itself gets none.
        """
        if record.address[0] not in MATTERS:
            return story
        if record.kind == NOTE:
            return story.without({WHOLE})
        if self.scope.register_slug == DEPUTY:
            return story.with_whole(self.answer(self.scope.sentence_code(self.case_key(record))))
        return story

    def tellable(self, record: CitableRecord, story: Story) -> Story:
        """Return `story` without its confidential, doubtful or unsafe unconfirmed parts."""
        story = self._without_confidential(record, story)
        if is_result_in_doubt(record.row, self.scope.cut_off):
            story = story.without({"result", WHOLE})
        if record.kind == NOTE and record.row.corrections:
            cleared = {part: record.row.without_withheld(story[part]) for part in story.parts}
            struck = [part for part, text in cleared.items() if not text]
            story = replace(story, parts=cleared).without(struck)
        unseen = {part: story[part] for part in story.proposed}
        if not unseen or not self._takes_unseen_words(record):
            return story.confirmed
        hints = (hint for text in unseen.values() for hint in self.hints_in(text))
        if any(hint.kind is not HintKind.DOUBTFUL for hint in hints):
            return story.confirmed
        return story.without([part for part, text in unseen.items() if speaks_in_person(text)])

    def _takes_unseen_words(self, record: CitableRecord) -> bool:
        """Whether the paper may quote the record's unconfirmed text; never in a county's paper."""
        if self.only_confirmed or self.scope.town is None:
            return False
        if wording_of(record.address[0]).is_restricted:
            return False
        if record.kind == NOTE or self.is_starred(record):
            return True
        return not self.has_chosen_cases and self.is_shown_done(record)

    def assume_story(self, record: CitableRecord, story: Story) -> None:
        """Override a record's `Story` in memory, to preview a sentence before it is saved."""
        self._stories[record] = story
        self._words = {key: words for key, words in self._words.items() if key[0] != record}

    def unconfirmed_parts(self, chips: Iterable[Chip]) -> list[tuple[CitableRecord, str]]:
        """Return (record, part) for each unconfirmed problem, action or result quoted."""
        citations = filter(None, (valid_citation(chip.code) for chip in chips))
        return [
            (record, part)
            for citation in citations
            if citation.key is not None
            and (part := KINDS[citation.kind].details[citation.detail].part)
            for record in self.cited_records(citation)
            if part in self.story(record).proposed
        ]

    def unread_pieces(self, chips: Iterable[Chip]) -> list[tuple[CitableRecord, str]]:
        """Return (record, field name) for each quoted free text that nobody has reviewed.

        Problems, actions and results are tracked separately (`unconfirmed_parts`).
        """
        citations = filter(None, (valid_citation(chip.code) for chip in chips))
        return [
            (record, citation.detail)
            for citation in citations
            if citation.key is not None and self.scope.town is not None
            for record in self.cited_records(citation)
            if self._is_unread(record, citation.detail, self.words(record, citation.detail))
        ]

    def _is_unread(self, record: CitableRecord, name: str, words: str) -> bool:
        detail = KINDS[record.kind].details[name]
        if not words or detail.privacy is not DetailPrivacy.FREE_TEXT or detail.part:
            return False
        if not KINDS[record.kind].needs_review:
            return False
        return not is_read(self.notes.get(record.address), name, words)

    def unseen_codes(self, chips: Iterable[Chip]) -> frozenset[str]:
        """Return the codes of the live values that quote text which nobody has confirmed."""
        prose = [chip for chip in chips if is_prose(chip.code)]
        self.load_cited([*filter(None, (valid_citation(chip.code) for chip in prose))])
        return frozenset(
            chip.code
            for chip in prose
            if self.unconfirmed_parts([chip]) or self.unread_pieces([chip])
        )

    def key(self, record: CitableRecord) -> int:
        return int(record.row.pk) - self.scope.key_origin

    def words(self, record: CitableRecord, name: str) -> str:
        """Return a record's field as text; "" if unknown, confidential or naming a resident."""
        if (record, name) not in self._words:
            if name not in KINDS[record.kind].details:
                raise KeyError(
                    f"{record.kind} has no detail {name} in papers/reports/facts/wording/"
                )
            detail = KINDS[record.kind].details[name]
            source = self.story(record) if detail.part else record.row
            words = chip("", detail.write(source, self.scope)).text
            if self.is_confidential(record, words):
                words = ""
            is_private = not detail.is_person and bool(self.residents.find(words))
            if self._is_unread(record, name, words):
                is_private |= any(hint.kind is HintKind.NAME for hint in self.hints_in(words))
            if is_private and not detail.part:
                self.withheld.setdefault(record, []).append(words)
            is_said = detail.unless_in and words in self.story(record)[detail.unless_in]
            if name == RESULT and words:
                is_private |= self.only_confirmed and self._is_unread(record, name, words)
                is_said = self._is_result_said(record, words)
            self._words[record, name] = "" if is_private or is_said else words
        return self._words[record, name]

    def cite(self, record: CitableRecord, detail: str) -> Chip | None:
        words = self.words(record, detail)
        return Chip(Citation(record.kind, detail, self.key(record)).code, words) if words else None

    def cited_records(self, citation: Citation) -> list[CitableRecord]:
        """Return the records that a citation refers to; [] if the row is no longer of that kind."""
        kind = citation.kind
        if citation.key is None:
            return [CitableRecord(kind, row) for row in self.rows(kind)]
        self._load(kind, {citation.key})
        record = self._cited[kind, citation.key]
        return [record] if record else []

    def cited_addresses(self, chips: Iterable[Chip]) -> set[tuple[str, int]]:
        """Return (register slug, id) for each single record that the live values quote."""
        citations = [c for chip in chips if (c := valid_citation(chip.code)) and c.key is not None]
        self.load_cited(citations)
        return {record.address for c in citations for record in self.cited_records(c)}

    def load_cited(self, citations: Sequence[Citation]) -> None:
        """Read the records of these citations together: one query for each kind."""
        for kind in {citation.kind for citation in citations}:
            self._load(kind, {c.key for c in citations if c.kind == kind and c.key is not None})

    def remember(self, records: Iterable[CitableRecord]) -> None:
        """Cache these records, so that citations of them need no query."""
        self._cited |= {(record.kind, self.key(record)): record for record in records}

    def _load(self, kind: str, keys: set[int]) -> None:
        if all((kind, key) in self._cited for key in keys):
            return
        self._cited |= {
            (kind, self.key(record)): record for record in self._candidates.get(kind, ())
        }
        if missing := [key for key in keys if (kind, key) not in self._cited]:
            rows = self.rows(kind).in_bulk([key + self.scope.key_origin for key in missing])
            for key in missing:
                row = rows.get(key + self.scope.key_origin)
                self._cited[kind, key] = row and CitableRecord(kind, row)

    def current_words(self, codes: Iterable[str]) -> dict[str, str]:
        """Map each citation code to its current text, omitting those that no longer have any."""
        citations = [*filter(None, map(valid_citation, dict.fromkeys(codes)))]
        self.load_cited(citations)
        return {c.code: words for c in citations if (words := self._current(c))}

    def _current(self, citation: Citation) -> str:
        if citation.detail == COUNT:
            return str(self.rows(citation.kind).count() or "")
        records = self.cited_records(citation)
        if citation.kind == STATED and records and self._is_overtaken(records[0].row):
            return str(self.counted(records[0].row.code))
        return "".join(self.words(record, citation.detail) for record in records)
