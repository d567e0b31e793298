"""Record that a person has read something in a draft: a finding, a note, an edit or a case."""

from collections.abc import Collection

from daibiao.core.registers.author import Author
from daibiao.core.registers.number_sealing import store_numbers, take_numbers
from daibiao.papers.reports.drafts.findings import DraftFinding
from daibiao.papers.reports.drafts.margin_notes import NoteKind
from daibiao.papers.reports.drafts.note_findings import NOT_COMPARED
from daibiao.papers.reports.drafts.review import DraftReview
from daibiao.papers.reports.editing.storage import log_report_event
from daibiao.papers.reports.facts.material import confirm_stories
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import KeptFinding, Report

MAX_FINDING_CHARS = 300
OWN_STATEMENT = "本人陈述，没有台账记录"
SETTLED: dict[str, str] = {NoteKind.OWN: "已人工核对", NoteKind.COMMENT: "批注已处理"}


def settle(report: Report, review: DraftReview, identities: Collection[str], by: Author) -> int:
    """Confirm the review's comments, edited sentences and quoted examples with these identities.

    Return how many. Errors cannot be confirmed this way. The caller holds the transaction and has
    checked the permission.
    """
    ticked = (r for r in review.noted if r.identity in identities and r.finding.level != "error")
    remarks = {remark.identity: remark for remark in ticked}
    unsourced = {remark.identity for one, remark in review.unsettled if one.lacks_only_source}
    KeptFinding.objects.filter(report=report, identity__in=remarks).delete()
    dismissals = []
    for identity, remark in remarks.items():
        is_own_word = identity in unsourced or remark.finding.code == NOT_COMPARED
        reason = OWN_STATEMENT if is_own_word else SETTLED[remark.finding.kind]
        dismissals.append(_dismissal(report, remark, reason, by))
        take_numbers(dismissals[-1], None)
    store_numbers(KeptFinding.objects.bulk_create(dismissals))
    if remarks:
        log_report_event(report, "keep", by, {"did": f"确认了{len(remarks)}处"})
    cases = [case for case in review.unseen_cases if case.identity in identities]
    if cases:
        chips = [chip for case in cases for chip in case.chips]
        confirm_stories(chips=chips, facts=ReportFacts(ReportScope.of_report(report)), by=by)
    return len(remarks) + len(cases)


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
