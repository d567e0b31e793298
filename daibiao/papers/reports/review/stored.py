"""Review a stored report. The review is made again only when one of its inputs has changed."""

from daibiao.lib.cache import LruCache
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.drafts.language_model import cached_model_results
from daibiao.papers.reports.facts.caching import cached_on_facts
from daibiao.papers.reports.facts.phrase_meanings import remembered_figures
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, kept_of
from daibiao.papers.reports.review.paper_review import PaperReview

MAX_KEPT = 4  # reviews, for one town and period


def review_of(report: Report, facts: ReportFacts | None = None) -> PaperReview:
    """Return the report checked against the records (`facts`, by default today's); cached."""
    facts = facts or recent_facts(ReportScope.of_report(report))
    document = document_of(report)
    review = PaperReview(
        document,
        facts,
        report.year,
        source=PaperSource.load(report.source),
        dismissed=sorted(kept_of(report)),
        readings=_second_readings(report),
        typos=cached_model_results(document.draft.text),
        has_masks=bool(report.form and report.row),
    )
    # The facts are another object once a record has changed. These are all the other inputs.
    inputs = (
        (report.pk, report.year, report.document, report.source),
        (review.dismissed, review.readings, review.typos),
        facts.typed,
        remembered_figures(report.township) if report.township else {},
    )
    return _reviews(facts).get(repr(inputs), lambda: review)


@cached_on_facts
def _reviews(_: ReportFacts) -> LruCache[PaperReview]:
    return LruCache(MAX_KEPT)


def _second_readings(report: Report) -> dict[str, str]:
    """Return a reviewing model's latest remark on each sentence it read, by key; "" if none."""
    readings: dict[str, str] = {}
    for sentences, remarks in report.second_readings.values_list("sentences", "remarks"):
        readings = dict.fromkeys(sentences, "") | readings | remarks
    return readings
