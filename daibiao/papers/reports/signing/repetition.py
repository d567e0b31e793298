"""Measure how much a paper repeats its template, last year's paper and other towns' papers."""

from dataclasses import dataclass

from django.db.models import QuerySet

from daibiao.papers.reports.checking.borrowing.source import PaperSource, prose_of
from daibiao.papers.reports.export.templates import text_of_template
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import (
    draft_of_report,
    is_borrowed,
    newest_template,
    period_of,
    reports_until,
)
from daibiao.papers.reports.signing.overlap import shared_share
from daibiao.text.prose.document import parse


@dataclass(frozen=True)
class RepeatedShare:
    """The percentage of a paper that repeats the papers which the label `against` names.

    It holds none of their text, as other towns' papers are private.
    """

    against: str
    percent: int


def repetitions_of(report: Report) -> list[RepeatedShare]:
    """Return how much a report repeats its source, last year's paper and other towns' papers."""
    text, towns = prose_of(draft_of_report(report)), _other_towns_papers(report)
    compared = {
        "去年的同类文稿": _last_years_paper(report),
        f"本县其他{len(towns)}个乡镇的同类文稿": towns,
    }
    shares = {name: shared_share(text, others) for name, others in compared.items() if others}
    if (source := PaperSource.load(report.source)).clauses:
        name = "借来的模板" if source.is_borrowed else "原稿"
        shares = {name: source.share_of(text)} | shares
    return [RepeatedShare(against, round(100 * share)) for against, share in shares.items()]


def _texts(reports: QuerySet[Report]) -> list[str]:
    return [prose_of(draft_of_report(report)) for report in reports.only("document")]


def _last_years_paper(report: Report) -> list[str]:
    """Return [text] of last year's report of the same kind, or of its uploaded template; or []."""
    earlier = reports_until(report.place, report.year - 1).filter(year=report.year - 1)
    same = [paper for paper in earlier if paper.form == report.form]
    # A paper written from an uploaded one has no form; only its period tells its kind.
    alike = [
        paper
        for paper in earlier
        if not (paper.book or report.book or (paper.form and report.form))
        and period_of(paper).is_about_as_long_as(period_of(report))
    ]
    if papers := same or alike:
        return [prose_of(draft_of_report(papers[0]))]
    uploaded = newest_template(report.township) if report.township and not report.book else None
    if uploaded is None or is_borrowed(uploaded):
        return []
    text = text_of_template(uploaded)
    return [text] if parse(text).reported_year() == report.year - 1 else []


def _other_towns_papers(report: Report) -> list[str]:
    """Return the text of each other town's last edited paper of this kind and year."""
    if report.township is None or report.township.county_id is None:
        return []
    papers = Report.objects.filter(
        township__county=report.township.county_id, year=report.year, form=report.form
    ).exclude(township=report.township)
    latest = dict(papers.order_by("edited_at", "pk").values_list("township", "pk"))
    return _texts(Report.objects.filter(pk__in=latest.values()))
