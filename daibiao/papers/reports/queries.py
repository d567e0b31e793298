"""Query an office's reports, and the periods, names and places that a report needs."""

from collections.abc import Iterable
from typing import cast

from django.db.models import Exists, F, Max, OuterRef, Q, QuerySet

from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.people.term_change import terms_until
from daibiao.core.places import queries as place_queries
from daibiao.core.places.models import County, Home, Township, Village
from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.subjects import KINDS_BY_SLUG
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.text_context import load_chip_context
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.from_earlier import EarlierReport
from daibiao.papers.reports.drafts.rounding import with_bare_numbers
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.export.letterhead import ReportLetterhead
from daibiao.papers.reports.export.templates import text_of_template
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import held_sessions
from daibiao.papers.reports.models import Edition, KeptFinding, Report, Template, towns_of
from daibiao.papers.reports.periods import ReportSpan, last_year_span, spans_of, term_span
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.uploads.renewing.source_town import source_town_of
from daibiao.text.prose.quantities.blanks import find_name_blanks

MAX_SIGNED_TEXTS = 24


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
    """Load today's values of the report's live numbers (chips), and of the statistics `codes`."""
    facts = recent_facts(ReportScope.of_report(report))
    return load_chip_context(draft_of_report(report), facts, report.year, codes)


def kept_of(report: Report) -> dict[str, KeptFinding]:
    """Return the report's dismissed findings by their identity."""
    return {row.identity: row for row in KeptFinding.objects.filter(report=report)}


def spans(township: Township, year: int, office: Period) -> list[ReportSpan]:
    """Return the periods that a report of that year can cover; the first is `office`.

    `office` is the town's own reporting period of that year.
    """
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
    """Return the names of a town's deputies' homes, villages and units; none for a county."""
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
