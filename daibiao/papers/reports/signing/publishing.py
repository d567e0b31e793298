"""Publish an edition, or withdraw it."""

from datetime import date

from django.db import transaction
from django.db.models import Q, QuerySet

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.papers.reports.editing.storage import log_report_event
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import Edition, Publication
from daibiao.papers.reports.signing.confidential import edition_for_others
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.text.prose.name_tagger.names import is_tagger_available


@transaction.atomic
def publish(*, edition: Edition, on: date, by: Author) -> Publication:
    """Publish an edition in place of any other. Republishing keeps the first date."""
    report = edition.report
    report.must_be_written_by(by)
    Publication.objects.filter(edition__report=report).exclude(edition=edition).delete()
    row, is_new = Publication.objects.get_or_create(edition=edition, defaults={"published_on": on})
    if is_new:
        log_report_event(report, "publish", by, {"edition": edition.number})
    return row


@transaction.atomic
def unpublish(*, edition: Edition, by: Author) -> None:
    """Remove the edition from the public pages."""
    edition.report.must_be_written_by(by)
    if Publication.objects.filter(edition=edition).delete()[0]:
        log_report_event(edition.report, "unpublish", by, {"edition": edition.number})


def published_reports(township: Township, today: date) -> QuerySet[Publication]:
    """Return the publications of a town and its county up to `today`, the newest first."""
    owned = Q(edition__report__township=township)
    if township.county_id:
        owned |= Q(edition__report__county=township.county_id)
    rows = Publication.objects.filter(owned, published_on__lte=today)
    return rows.select_related("edition__report")


def text_of_edition(edition: Edition) -> str:
    """Return all that the public is shown of an edition: its name and its text."""
    return f"{edition.name}\n{edition_for_others(edition).text}"


def public_name(edition: Edition) -> str:
    """Return an edition's name with residents masked; just 报告 if the name tagger is missing."""
    if not is_tagger_available():
        return "报告"
    return PublicText(edition.name, ResidentNames(edition.report.towns)).star(edition.name)
