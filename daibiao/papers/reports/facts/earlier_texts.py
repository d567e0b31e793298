"""List the texts of a town's templates and earlier reports, and hash one to refer to it."""

from collections.abc import Iterator
from hashlib import sha256

from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report, Template


def earlier_texts(scope: ReportScope) -> Iterator[tuple[str, int | None]]:
    """Yield the text of each template, then of each report with its year, the newest first."""
    town = scope.town
    if town is None:
        return
    templates = Template.objects.filter(township=town)
    if town.county_id:
        templates |= Template.objects.filter(county=town.county_id)
    for tree in templates.values_list("document", flat=True).iterator():
        yield load_document(tree).draft.text, None
    reports = Report.objects.filter(township=town, book="", year__lte=scope.year).order_by("-pk")
    for tree, year in reports.values_list("document", "year").iterator():
        yield load_document(tree).draft.text, year


def digest_of(text: str) -> str:
    """Return the SHA-256 hash by which a stored paper refers to a template or earlier report."""
    return sha256(text.encode()).hexdigest()
