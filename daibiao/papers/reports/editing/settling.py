"""Record that a person has confirmed or dismissed a finding, a comment, an edit or an example."""

from collections.abc import Collection
from dataclasses import dataclass

from daibiao.core.registers.author import Author
from daibiao.core.registers.number_sealing import store_numbers, take_numbers
from daibiao.papers.reports.drafts.findings import DraftFinding
from daibiao.papers.reports.drafts.margin_notes import NoteKind
from daibiao.papers.reports.drafts.note_findings import NOT_COMPARED
from daibiao.papers.reports.editing.storage import log_report_event
from daibiao.papers.reports.facts.material import confirm_stories
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import KeptFinding, Report
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.unseen_cases import UnseenCase

MAX_FINDING_CHARS = 300
OWN_STATEMENT = "本人陈述，没有台账记录"
SETTLED: dict[str, str] = {NoteKind.OWN: "已人工核对", NoteKind.COMMENT: "批注已处理"}


@dataclass(frozen=True)
class Settled:
    """What a person confirms: sentences and comments, each with its reason, and quoted examples."""

    remarks: list[tuple[DraftFinding, str]]
    cases: list[UnseenCase]


def find_settled(review: PaperReview, identities: Collection[str]) -> Settled:
    """Return the review's comments, edited sentences and quoted examples with these identities.

    Errors cannot be confirmed this way.
    """
    ticked = (r for r in review.noted if r.identity in identities and r.finding.level != "error")
    unsourced = {
        remark.identity for sentence, remark in review.unsettled if sentence.lacks_only_source
    }
    remarks = []
    for identity, remark in {remark.identity: remark for remark in ticked}.items():
        is_own_word = identity in unsourced or remark.finding.code == NOT_COMPARED
        remarks.append((remark, OWN_STATEMENT if is_own_word else SETTLED[remark.finding.kind]))
    return Settled(remarks, [case for case in review.unseen_cases if case.identity in identities])


def settle(report: Report, settled: Settled, by: Author) -> int:
    """Store that a person confirmed these sentences, comments and examples; return how many.

    The caller holds the transaction and has checked the permission.
    """
    dismissals = [_dismissal(report, remark, reason, by) for remark, reason in settled.remarks]
    identities = [dismissal.identity for dismissal in dismissals]
    KeptFinding.objects.filter(report=report, identity__in=identities).delete()
    for dismissal in dismissals:
        take_numbers(dismissal, None)
    store_numbers(KeptFinding.objects.bulk_create(dismissals))
    if dismissals:
        log_report_event(report, "keep", by, {"did": f"确认了{len(dismissals)}处"})
    if chips := [chip for case in settled.cases for chip in case.chips]:
        confirm_stories(chips=chips, facts=ReportFacts(ReportScope.of_report(report)), by=by)
    return len(dismissals) + len(settled.cases)


def dismiss(report: Report, remark: DraftFinding, reason: str, by: Author) -> KeptFinding:
    """Store that a finding is dismissed, with the reason. Raises ValidationError without one."""
    KeptFinding.objects.filter(report=report, identity=remark.identity).delete()
    dismissal = _dismissal(report, remark, reason, by)
    dismissal.full_clean()
    dismissal.save()
    log_report_event(report, "keep", by, {"quote": dismissal.quote, "reason": dismissal.reason})
    return dismissal


def _dismissal(report: Report, remark: DraftFinding, reason: str, by: Author) -> KeptFinding:
    return KeptFinding(
        report=report,
        identity=remark.identity,
        message=remark.finding.message[:MAX_FINDING_CHARS],
        quote=remark.finding.quote[:MAX_FINDING_CHARS] or "（空）",
        reason=reason.strip(),
        kept_by=by.name,
    )
