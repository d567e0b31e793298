"""What waits for a report's writer: a model's reply, or the chairperson's word."""

from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q
from django.urls import reverse

from daibiao.core.model_service.actions import unsettled_requests
from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.registers.author import Author
from daibiao.papers.reports.models import ApprovalStep, Edition, Report, RequestPurpose
from daibiao.papers.reports.signing.approval import describe_approval, open_remarks, unsigned
from daibiao.web.desk.access import Desk

MAX_REPORTS = 5
MAX_QUOTED_REMARKS = 3


@dataclass(frozen=True)
class ReportNotice:
    report: Report
    words: str
    url: str
    request: ModelRequest | None = None


def request_notices(report: Report, by: Author) -> list[ReportNotice]:
    """Return a line for each of the author's requests that runs, has failed or was not taken in."""
    notices = []
    for sent in unsettled_requests(by, report.pk):
        if sent.is_open:
            words = f"大模型正在{sent.purpose}"
        elif sent.state == State.DONE:
            words = f"大模型已{sent.purpose}好，还没有采用"
        else:
            words = f"大模型没有{sent.purpose}成"
        notices.append(ReportNotice(report, words, _page_of(sent, report), sent))
    return notices


def _page_of(sent: ModelRequest, report: Report) -> str:
    if sent.purpose == RequestPurpose.DRAFT:
        return reverse("report-sheet-reply", args=[report.pk, sent.pk])
    if sent.purpose == RequestPurpose.REVISION:
        return reverse("report-polished", args=[report.pk, sent.pk])
    return reverse("report-second-reading", args=[report.pk])


def desk_notices(desk: Desk) -> list[ReportNotice]:
    """Return what waits in any of the town's reports, with one query while nothing does."""
    if not desk.may_write:
        return []
    steps = [ApprovalStep.REMARKED, ApprovalStep.RETURNED, ApprovalStep.AGREED]
    if desk.decides:  # what was sent to them is among their decisions
        steps = []
    requests = ModelRequest.objects.filter(
        report=OuterRef("pk"), user=desk.author.user, is_settled=False
    )
    signed = Edition.objects.filter(
        report=OuterRef("pk"), version__gte=OuterRef("approval_version")
    )
    reports = Report.objects.filter(township=desk.town).annotate(is_signed=Exists(signed))
    notices = []
    for report in reports.filter(Q(Exists(requests)) | Q(approval__in=steps, is_signed=False))[
        :MAX_REPORTS
    ]:
        notices += request_notices(report, desk.author)
        if report.approval in steps and not report.is_signed:
            notices.append(_approval_notice(report))
    return notices


def _approval_notice(report: Report) -> ReportNotice:
    words, remarks = describe_approval(report), open_remarks(report)
    if remarks:
        quoted = "；".join(unsigned(note).rstrip("。") for note in remarks[:MAX_QUOTED_REMARKS])
        words += f"，{len(remarks)}条意见待处理：{quoted}"
    return ReportNotice(report, words, reverse("report-page", args=[report.pk]))
