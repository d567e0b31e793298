"""等您决定: items awaiting the presidium, with one-click approval."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.db.models import Exists, OuterRef
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_POST

from daibiao.core.audit.acts import undoable
from daibiao.core.registers.author import ONLY_THE_PRESIDIUM
from daibiao.core.registers.due import Due, Urgency, shorten
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.status import describe_term
from daibiao.core.registers.workflow import Actor, StepUnavailable
from daibiao.lib.date_text import format_month_day
from daibiao.office.entries.roll_call import approve_leave
from daibiao.office.entries.upcoming_events import LEAVE
from daibiao.office.reminders.queries import Clock, clock_of
from daibiao.papers.reports.models import ApprovalStep, Edition, Report
from daibiao.records.events.models import ON_LEAVE, Attendance
from daibiao.records.homes.duties import vacated_duties
from daibiao.records.matters.extensions import grant_extension
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.matters.steps import step_of
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.desk.home.due_items import group_of
from daibiao.web.desk.row_urls import due_item_url
from daibiao.web.desk.undo_offer import confirm_step
from daibiao.web.office_wording import worded

REQUESTS = frozenset({"suggestion.request", "opinion.request"})


@dataclass(frozen=True)
class DeskDecision:
    """With `by_post` one click approves; otherwise `href` opens a form.

    `refusal` is the URL for refusing with a reason.
    """

    title: str
    detail: str
    verb: str
    href: str
    time_left: str = ""
    is_late: bool = False
    by_post: bool = False
    refusal: str = ""
    clock: Clock | None = None


def pending_decisions(desk: Desk, dues: Iterable[Due], today: date) -> list[DeskDecision]:
    """New opinions first, then by deadline; what has no day comes last."""
    pending = sorted(
        (due for due in dues if _needs_decision(due)),
        key=lambda due: (not due.is_new, due.ends or date.max),
    )
    return [*(_decision(due, today) for due in pending), *_sent_reports(desk)]


def _needs_decision(due: Due) -> bool:
    step = step_of(due.register, due.step)
    return not due.is_backlog and (
        due.is_new or due.kind == LEAVE or (step is not None and step.actor is Actor.PRESIDIUM)
    )


def _decision(due: Due, today: date) -> DeskDecision:
    href, by_post = due_item_url(due), True
    if due.kind == LEAVE:
        href = reverse("leave-approve", args=[due.row])
    elif due.kind in REQUESTS and due.step == "extend":
        href = reverse("longer-grant", args=[due.register, due.row])
    else:
        by_post = False
    refusal = ""
    if due.kind in REQUESTS:
        refusal = reverse("row-step", args=[due.register, due.row, "refuse"])
    elif due.kind == LEAVE:
        refusal = reverse("row-void", args=[due.register, due.row])
    return DeskDecision(
        title=due.title,
        detail=due.detail,
        verb="批准" if due.kind == LEAVE else due.verb,
        href=href,
        time_left=describe_term(due, today),
        is_late=group_of(due, today) is Urgency.LATE,
        by_post=by_post,
        clock=clock_of(due),
        refusal=refusal,
    )


def _sent_reports(desk: Desk) -> Iterator[DeskDecision]:
    """Yield the drafts that were sent for approval, and have not been signed since."""
    signed = Edition.objects.filter(
        report=OuterRef("pk"), version__gte=OuterRef("approval_version")
    )
    drafts = Report.objects.filter(~Exists(signed), township=desk.town, approval=ApprovalStep.ASKED)
    for report in drafts.defer("document", "pressed").order_by("-edited_at"):
        yield DeskDecision(
            title=report.name,
            detail=f"{report.approval_by}请您审阅",
            verb="审阅",
            href=reverse("report-page", args=[report.pk]),
        )


def _presidium_desk(request: HttpRequest) -> Desk:
    """Raises PermissionDenied for everybody else."""
    desk = get_desk(request)
    if not (desk.may_write and desk.decides):
        raise PermissionDenied(worded(ONLY_THE_PRESIDIUM))
    return desk


@require_POST
def grant_extension_request(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    """Grant a unit's requested extension."""
    desk = _presidium_desk(request)
    matter: Suggestion | Opinion
    if slug == "opinions":
        matter = get_object_or_404(Opinion, township=desk.town, pk=pk)
    elif slug == "suggestions":
        matter = get_object_or_404(Suggestion, township=desk.town, pk=pk)
    else:
        raise Http404
    try:
        with undoable():
            until = grant_extension(matter=matter, on=timezone.localdate(), by=desk.author)
    except StepUnavailable as gone:
        messages.info(request, str(gone))
    except ValidationError as error:
        messages.error(request, "".join(error.messages))
        return redirect("row-step", slug, pk, "extend")
    else:
        granted = f"已同意延期到{format_month_day(until)}：{shorten(str(matter)).rstrip('。')}。"
        confirm_step(request, granted, slug, pk)
    return redirect("home")


@require_POST
def approve_leave_request(request: HttpRequest, pk: int) -> HttpResponse:
    """Approve a leave request in the user's name."""
    desk = _presidium_desk(request)
    leaves = Attendance.objects.filter(event__township=desk.town, presence__in=ON_LEAVE)
    line = get_object_or_404(leaves.select_related("event", "person"), pk=pk)
    if (
        line.standing == Standing.VOID
    ):  # withdrawn, or the event was moved, since the page was drawn
        messages.info(request, f"{line.person}的请假已撤销，不用再批。")
        return redirect("home")
    with undoable():
        approve_leave(line=line, on=timezone.localdate(), by=desk.author)
    confirm_step(request, f"已批准：{line.person}请假，{line.event}。", "attendance", pk)
    if vacated_duties().filter(reception__event=line.event, person=line.person).exists():
        messages.warning(request, "这个接待日需另排代表，已列入待办；排好后请重新出公告。")
    return redirect("home")
