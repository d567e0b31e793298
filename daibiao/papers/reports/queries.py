"""Query an office's reports, and the periods, names and places that a report needs."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import cast

from django.db.models import Exists, F, Max, OuterRef, Q, QuerySet

from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.people.term_change import terms_until
from daibiao.core.places import queries as place_queries
from daibiao.core.places.models import County, Home, ReportYear, Township, Village
from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import figure_of
from daibiao.figures.comparisons import AGAINST, YEAR_COMPARISONS
from daibiao.figures.count import FigureResult
from daibiao.figures.subjects import KINDS_BY_SLUG, SubjectKind
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import CheckedSentence, ProblemCause, ValueVerdict
from daibiao.papers.reports.checking.borrowing.lookup import (
    BorrowedWords,
    find_borrowed,
    sentences_from_elsewhere,
)
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.checking.draft_check import check_draft
from daibiao.papers.reports.checking.house_style import house_style
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import MARKS, ROWS, Draft, chip
from daibiao.papers.reports.drafts.evidence.parts import all_named_parts
from daibiao.papers.reports.drafts.from_earlier import NONE_LISTED, EarlierReport
from daibiao.papers.reports.drafts.language_model import cached_model_results
from daibiao.papers.reports.drafts.review import DraftReview, review, text_to_bind
from daibiao.papers.reports.drafts.rounding import with_bare_numbers
from daibiao.papers.reports.drafts.sentence_notes import own_notes, unmarked_notes
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of
from daibiao.papers.reports.drafts.serialization import from_stored
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.papers.reports.export.templates import text_of_template
from daibiao.papers.reports.facts.counted_values import ConfirmedCodes, CountedValues
from daibiao.papers.reports.facts.name_check import resident_names, unrecorded_names
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts, is_prose
from daibiao.papers.reports.facts.town_setting import held_sessions, town_setting
from daibiao.papers.reports.links import LinkAuthor
from daibiao.papers.reports.models import Edition, KeptFinding, Report, Template, towns_of
from daibiao.papers.reports.periods import ReportSpan, last_year_span, spans_of, term_span
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.paper import codes_to_count, name_figures
from daibiao.papers.reports.reader.phrases import phrases_of
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.town_names import load_place_names
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, KnownNames
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext, last_years_code
from daibiao.papers.reports.uploads.renewing.source_town import source_town_of
from daibiao.papers.reports.values import format_value
from daibiao.papers.reports.writing.outlines.sections import outlook_start
from daibiao.papers.reports.writing.sheet.fact_book import FactBook
from daibiao.text.proofreading.facts import HouseStyle
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Names
from daibiao.text.prose.normalization.tidy import tidy_text
from daibiao.text.prose.quantities.blanks import find_name_blanks

MAX_SIGNED_TEXTS = 24
_NUMBER_BUT_YEAR = re.compile(r"\d+(?![\d年])|[两二三四五六七八九十][次件条名个项场起期]")


def load_context(
    scope: ReportScope,
    year: int,
    codes: Iterable[str] = (),
    text: str = "",
    *,
    is_past: bool = False,
) -> ReportContext:
    """Load the names and figure values that filling or checking `text` needs for a scope.

    `codes` may name filtered figures, sums and lists too. A county's are those of all its towns
    together, and are not narrowed to a village or person in the text. `is_past` means that the text
    is an earlier year's.
    """
    names = load_place_names(scope.place, scope.period) if text else {}
    return _context(scope, year, codes, text, names, is_past=is_past)


def _context(
    scope: ReportScope,
    year: int,
    codes: Iterable[str],
    given: str,
    names: Names,
    *,
    is_past: bool = False,
) -> ReportContext:
    place, period, town, towns = scope.place, scope.period, scope.town, scope.towns
    setting = town_setting(scope, names, given, is_past=is_past)
    text = tidy_text(given).text
    bindings = name_figures(text, setting)
    asked = asked_in(setting.normalize(text), setting, bindings)
    proofs = filter(None, map(last_years_code, bindings)) if is_past else ()
    needed = dict.fromkeys([*codes, *asked, *proofs])
    countable = _countable_codes(needed, towns, year)
    parts = [figure for code in countable if code not in BY_CODE and (figure := figure_of(code))]
    values = CountedValues(place, period, parts, [HOMES_FIGURE, *countable])
    homes = values.counts[HOMES_FIGURE].value
    is_of_a_home = scope.subject is not None and scope.subject.kind is SubjectKind.HOME
    known = KnownNames(
        town=place.name,
        above=scope.places_above,
        # In a paper on one home, XX代表之家 is that home and not the first of the town's.
        homes=homes if isinstance(homes, list) and not is_of_a_home else (),
        sittings=setting.sittings,
    )
    return ReportContext(
        known=known,
        year=year,
        cut_off=period.last,
        values=values,
        last_year=_last_years_text(place, year),
        lists={f.code: listed(values.counts[f.code]) for f in parts if f.read},
        confirmed=ConfirmedCodes(values),
        town=setting,
        bindings={text: bindings},
        style=house_style(town) if town else HouseStyle(),
    )


def _countable_codes(codes: Iterable[str], towns: QuerySet[Township], year: int) -> list[str]:
    """Drop comparisons with last year if none of the towns has that year."""
    comparisons = {code for code in codes if code.partition(AGAINST)[2] in YEAR_COMPARISONS}
    if comparisons and not ReportYear.objects.filter(township__in=towns, year=year - 1).exists():
        return [code for code in codes if code not in comparisons]
    return list(codes)


def asked_in(text: str, town: TownSetting, bindings: Sequence[NumberBinding]) -> Iterator[str]:
    """Yield the figure codes to count for a text: identified, suggested and filtered ones."""
    yield from codes_to_count(bindings)
    if text and town.remembered:
        for phrase in phrases_of(text, parse(text).slots):
            yield from town.remembered.get(phrase, ())
    yield from all_named_parts(text, town.names)


def listed(figure: FigureResult) -> str:
    """Return a list of names or days as the text of a chip."""
    return chip(figure.figure.code, format_value(figure.value)).text or NONE_LISTED


def _last_years_text(place: Township | County, year: int) -> str:
    """The text of last year's report as it was signed off last; empty where there is none."""
    signed = Edition.objects.filter(report__in=_reports(place), report__year=year - 1)
    stored = signed.order_by("-signed_at").values_list("paragraphs", flat=True).first()
    return from_stored(stored).text if stored else ""


def signed_texts(place: Township | County, year: int) -> list[EarlierReport]:
    """Return the signed office-wide papers of that year and the one before, newest first."""
    reports = _reports(place).exclude(book__in=KINDS_BY_SLUG)
    signed = Edition.objects.filter(report__in=reports, report__year__in=(year - 1, year))
    stored = signed.order_by("-signed_at").values_list("paragraphs", "first", "last")
    return [
        EarlierReport(from_stored(text), Period(*days)) for text, *days in stored[:MAX_SIGNED_TEXTS]
    ]


def newest_template(township: Township) -> Template | None:
    """Return the township's most recently stored template, or None."""
    return Template.objects.filter(township=township).first()


def templates_of(township: Township) -> QuerySet[Template]:
    """Return the town's own templates, then its county's."""
    given = Q(county__isnull=False, county=township.county_id)
    templates = Template.objects.filter(Q(township=township) | given).only(
        "name", "kept_at", "county"
    )
    return templates.order_by(F("county").asc(nulls_first=True), "-pk")


def deleted_of(township: Township) -> tuple[QuerySet[Report], QuerySet[Template]]:
    """Return the town's deleted reports and templates, the latest first."""
    deleted = Q(township=township, deleted_at__isnull=False)
    return (
        Report.with_deleted.filter(deleted).only("name").order_by("-deleted_at"),
        Template.with_deleted.filter(deleted).only("name").order_by("-deleted_at"),
    )


def templates_given_by(county: County) -> QuerySet[Template]:
    return Template.objects.filter(county=county).only("name", "kept_at", "county")


def _reports(place: Township | County) -> QuerySet[Report]:
    return Report.objects.filter(**{"township" if isinstance(place, Township) else "county": place})


def reports_of(place: Township | County, year: int) -> QuerySet[Report]:
    """Return a year's reports, last edited first, with their last `edition` and no text."""
    reports = _reports(place).filter(year=year).defer("document", "pressed")
    return reports.annotate(edition=Max("editions__number")).order_by("-edited_at", "-pk")


def papers_of_town(township: Township) -> QuerySet[Report]:
    """Return a town's reports of all years, newest first, with `edition` and `is_signed`."""
    is_signed = Exists(Edition.objects.filter(report=OuterRef("pk"), version=OuterRef("version")))
    papers = _reports(township).defer("document", "pressed", "source")
    papers = papers.annotate(edition=Max("editions__number"), is_signed=is_signed)
    return papers.order_by("-year", "-edited_at", "-pk")


def reports_of_other_years(place: Township | County, year: int) -> QuerySet[Report]:
    others = _reports(place).exclude(year=year)
    return others.defer("document", "pressed").order_by("-year", "-pk")


def reports_until(place: Township | County, year: int) -> QuerySet[Report]:
    """Return the reports up to that year: newest year first, then signed, then longest."""
    reports = _reports(place).filter(year__lte=year).defer("document", "pressed")
    days = (F("last") - F("first")).desc()
    is_signed = Exists(Edition.objects.filter(report=OuterRef("pk"), version=OuterRef("version")))
    return reports.annotate(is_signed=is_signed).order_by("-year", "-is_signed", days, "-pk")


def period_of(report: Report) -> Period:
    return Period(report.first, report.last)


def document_of(report: Report) -> Document:
    """Return the report's stored document. A request asks often, so its tree is parsed once."""
    tree, document = vars(report).get("parsed_document", (None, None))
    if tree is not report.document:
        document = load_document(report.document)
        vars(report)["parsed_document"] = report.document, document
    return cast("Document", document)


def draft_of_report(report: Report) -> Draft:
    return document_of(report).draft


def earlier_of(report: Report) -> EarlierReport:
    return EarlierReport(with_bare_numbers(draft_of_report(report)), period_of(report))


def load_report_context(
    report: Report, codes: Iterable[str] = (), facts: ReportFacts | None = None
) -> ReportContext:
    """Load the values and check results for reviewing a report, plus the figures `codes`."""
    facts = facts or recent_facts(ReportScope.of_report(report))
    checked = check_report(report, facts)
    context = load_draft_context(draft_of_report(report), facts, report.year, codes, checked)
    asked = set[str]().union(*_identities_to_check(report))
    agreeing = frozenset(
        (one.start + value.start, one.start + value.end)
        for one in (checked_sentences(report, facts) if asked else ())
        if one.identity in asked
        for value in one.values
        if value.verdict is ValueVerdict.AGREES and value.facts
    )
    unrecorded = (*context.unrecorded, *(one.finding for one in borrowed_in(report, facts)))
    return replace(
        context,
        left=document_of(report).left_spans,
        agreeing=agreeing,
        unrecorded=unrecorded,
        has_masks=bool(report.form and report.row),
    )


def borrowed_in(report: Report, facts: ReportFacts) -> list[BorrowedWords]:
    """Return the words from a template, an earlier report or a model that the records lack."""
    draft, source = draft_of_report(report), PaperSource.load(report.source)
    sentences = sentences_from_elsewhere(draft, document_of(report).notes, source)
    return find_borrowed(draft, facts, sentences, source.writer)


def check_report(report: Report, facts: ReportFacts) -> tuple[CheckedSentence, ...]:
    """Return the check results of the sentences that a person or a model wrote in a report.

    A sentence carried over from another paper is included if one of its values differs or has a
    link, or if a model remarked on it.
    """
    own, carried = _identities_to_check(report)
    checked = checked_sentences(report, facts) if own or carried else ()
    return tuple(
        one
        for one in checked
        if one.identity in own or (one.identity in carried and _needs_reading(one))
    )


def _identities_to_check(report: Report) -> tuple[set[str], set[str]]:
    """Return two sets of sentence identities: written here, and carried over with a number."""
    document = document_of(report)
    carried = _carried_sentences(document.draft, with_all_prose=bool(document.links))
    return {*own_notes(document.draft, document.notes)}, {one.identity for one in carried}


def checked_sentences(report: Report, facts: ReportFacts) -> Sequence[CheckedSentence]:
    """Return the verdicts on every sentence that the program did not write.

    The pane, each pressed sentence, the export and the sign-off all use this one check.
    """
    document, readings = document_of(report), _second_readings(report)
    inputs = (report.document, readings, facts.typed)
    known, checked = facts.derived.get("last check", (None, ()))
    if known != inputs:
        draft, notes = document.draft, document.notes
        own, unwritten = (
            own_notes(draft, notes),
            (s for s in sentences_of(draft) if not s.is_written),
        )
        carried = unmarked_notes(one for one in unwritten if one.identity not in own)
        checked = check_draft(draft, [*notes, *carried], FactBook(facts), readings, document.links)
        facts.derived["last check"] = inputs, checked
    return cast("Sequence[CheckedSentence]", checked)


def _needs_reading(carried: CheckedSentence) -> bool:
    has_remark = any(problem.cause is ProblemCause.SECOND_READER for problem in carried.problems)
    return has_remark or any(
        value.verdict is ValueVerdict.DIFFERS or value.linker is not LinkAuthor.PROGRAM
        for value in carried.values
    )


def _carried_sentences(draft: Draft, *, with_all_prose: bool) -> Iterator[DraftSentence]:
    """Yield the prose and rows that have a number outside their chips, and no review mark."""
    for sentence in sentences_of(draft):
        if sentence.is_written or MARKS.search(draft.text, sentence.start, sentence.end):
            continue
        words = "".join(piece for piece in sentence.pieces if isinstance(piece, str))
        if draft.paragraphs[sentence.paragraph].kind in ROWS:
            if any(_NUMBER_BUT_YEAR.match(cell) for cell in words.split("\t")[1:]):
                yield sentence
        elif words.endswith("。") and (with_all_prose or _NUMBER_BUT_YEAR.search(words)):
            yield sentence


def _second_readings(report: Report) -> dict[str, str]:
    """Return a reviewing model's latest remark on each sentence it read, by key; "" if none."""
    readings: dict[str, str] = {}
    for sentences, remarks in report.second_readings.values_list("sentences", "remarks"):
        readings = dict.fromkeys(sentences, "") | readings | remarks
    return readings


def load_draft_context(
    draft: Draft,
    facts: ReportFacts,
    year: int,
    codes: Iterable[str] = (),
    checked: tuple[CheckedSentence, ...] = (),
) -> ReportContext:
    """Load the values and name findings needed to review a draft, stored or not."""
    counted = _with_chips(draft, facts, year, codes, text_to_bind(draft, checked))
    outlook = (*draft.starts, len(draft.text))[outlook_start(draft)]
    return replace(
        counted,
        unseen=facts.unseen_codes(placed.chip for placed in draft.chips),
        checked=checked,
        unrecorded=(
            *unrecorded_names(draft, facts, outlook),
            *resident_names(draft, facts),
        ),
    )


def chip_values_of(report: Report, facts: ReportFacts) -> ReportContext:
    """Return what the report's chips should say now, without reading its typed numbers."""
    return _with_chips(draft_of_report(report), facts, report.year, (), "")


def _with_chips(
    draft: Draft, facts: ReportFacts, year: int, codes: Iterable[str], text: str
) -> ReportContext:
    named = [*(placed.chip.code for placed in draft.chips), *codes]
    counted = _context(facts.scope, year, named, text, facts.town_names if text else {})
    return replace(
        counted,
        lists={**counted.lists, **facts.current_words(named)},
        prose=frozenset(code for code in named if is_prose(code) and not facts.cites_total(code)),
    )


def kept_of(report: Report) -> dict[str, KeptFinding]:
    """Return the dismissed findings by identity."""
    return {row.identity: row for row in KeptFinding.objects.filter(report=report)}


def review_of(report: Report, counted: ReportContext | None = None) -> DraftReview:
    """Review the stored report against the current registers."""
    draft = draft_of_report(report)
    return review(
        draft,
        counted or load_report_context(report),
        kept_of(report),
        cached_model_results(draft.text),
        document_of(report).notes,
    )


def spans(township: Township, year: int, office: Period) -> list[ReportSpan]:
    """Return the periods that a report of that year can cover, the office's own first."""
    days = (
        held_sessions(township)
        .filter(held_on__year__in=(year - 1, year))
        .values_list("held_on", "ended_on")
    )
    of_year = spans_of(year, office, [ended or first for first, ended in days if first])
    terms = [term_span(term.number, days) for term, days in terms_until(township, office.last)]
    last_year = last_year_span(year - 1, place_queries.period_of(township, year - 1))
    return [*of_year, last_year, *terms]


def names_of(place: Township | County) -> list[str]:
    """Return the names of places and people to mask in a published copy."""
    towns = towns_of(place)
    villages = Village.objects.filter(township__in=towns).values_list("name", flat=True)
    people = Person.objects.filter(township__in=towns).values_list("name", flat=True)
    county = [place.county.name] if isinstance(place, Township) and place.county else []
    mine = [place.name, *county, *towns.values_list("name", flat=True)]
    return [*dict.fromkeys(mine), *villages, *people]


def places_of(place: Township | County) -> dict[Holds, list[str]]:
    """Return a town's homes, villages and units for figure search; a county has too many."""
    town = place if isinstance(place, Township) else None
    models = ((Holds.HOME, Home), (Holds.VILLAGE, Village), (Holds.UNIT, HandlingUnit))
    return {
        kind: list(model.objects.filter(township=town).values_list("name", flat=True))
        for kind, model in models
    }


def dress_of(paper: Report | Edition) -> ReportLetterhead:
    return ReportLetterhead(**paper.dress)


def is_borrowed(template: Template) -> bool:
    """Return whether a template is another office's text.

    The clerk's statement decides. Without one, it is if it names another town as its author or has
    a blank for the town in its title. A county's template is not.
    """
    if template.is_borrowed is not None or template.township is None:
        return bool(template.is_borrowed)
    ours, text = template.township.name, text_of_template(template)
    writer, title = source_town_of(text, ours), text.strip().partition("\n")[0]
    return writer != ours and bool(writer or any(b.kind == "town" for b in find_name_blanks(title)))
