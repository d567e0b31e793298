"""Query an office's reports, and the periods, names and places that a report needs."""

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
from daibiao.papers.reports.checking.house_style import house_style
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft, chip
from daibiao.papers.reports.drafts.evidence.parts import all_named_parts
from daibiao.papers.reports.drafts.from_earlier import EarlierReport
from daibiao.papers.reports.drafts.rounding import with_bare_numbers
from daibiao.papers.reports.drafts.serialization import from_stored
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.papers.reports.facts.counted_values import ConfirmedCodes, CountedValues
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts, is_prose
from daibiao.papers.reports.facts.town_setting import held_sessions, town_setting
from daibiao.papers.reports.models import Edition, KeptFinding, Report, Template, towns_of
from daibiao.papers.reports.periods import ReportSpan, last_year_span, spans_of, term_span
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.paper import codes_to_count, name_figures
from daibiao.papers.reports.reader.phrases import phrases_of
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.town_names import load_place_names
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, KnownNames
from daibiao.papers.reports.uploads.renewing.prior_bindings import NONE_LISTED
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext, last_years_code
from daibiao.papers.reports.uploads.renewing.source_town import source_town_of
from daibiao.papers.reports.values import format_value
from daibiao.text.proofreading.facts import HouseStyle
from daibiao.text.prose.document import parse
from daibiao.text.prose.normalization.tidy import tidy_text
from daibiao.text.prose.quantities.blanks import find_name_blanks

MAX_SIGNED_TEXTS = 24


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
    place, period, town, towns = scope.place, scope.period, scope.town, scope.towns
    setting = town_setting(scope, names, text, is_past=is_past)
    text = tidy_text(text).text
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


def load_report_context(report: Report, codes: Iterable[str] = ()) -> ReportContext:
    """Load today's values of the report's chips, and of the figures `codes`."""
    facts = recent_facts(ReportScope.of_report(report))
    return load_chip_context(draft_of_report(report), facts, report.year, codes)


def load_chip_context(
    draft: Draft, facts: ReportFacts, year: int, codes: Iterable[str] = ()
) -> ReportContext:
    """Load the values that the draft's chips have in these facts, and the figures `codes`."""
    named = [*(placed.chip.code for placed in draft.chips), *codes]
    counted = load_context(facts.scope, year, named)
    return replace(
        counted,
        lists={**counted.lists, **facts.current_words(named)},
        prose=frozenset(code for code in named if is_prose(code) and not facts.cites_total(code)),
    )


def kept_of(report: Report) -> dict[str, KeptFinding]:
    """Return the dismissed findings by identity."""
    return {row.identity: row for row in KeptFinding.objects.filter(report=report)}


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
    ours = template.township.name
    writer, title = source_town_of(template.text, ours), template.text.strip().partition("\n")[0]
    return writer != ours and bool(writer or any(b.kind == "town" for b in find_name_blanks(title)))
