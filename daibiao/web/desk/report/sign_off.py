"""定稿: list the blockers, ask for the sources of typed numbers, and freeze an edition."""

from __future__ import annotations

from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.lib.refusal import Refused
from daibiao.people.queries import author_of
from daibiao.reports.models import Report
from daibiao.reports.queries import review_of
from daibiao.reports.signing.editions import sign_off_blockers
from daibiao.reports.signing.sign_off import AlreadySigned, SignOff, sign_off
from daibiao.reports.signing.typed_numbers import numbers_needing_source
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import desk_and_report, number


@require_http_methods(["GET", "POST"])
def sign(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = desk_and_report(request, report)
    if not row.is_written_by(desk.author):
        raise PermissionDenied("您的账号只能看，不能定稿。")
    if request.method == "POST":
        return _handle_post(request, desk, row)
    return _page(request, desk, row)


def _handle_post(request: HttpRequest, desk: Desk, report: Report) -> HttpResponse:
    submission = SignOff(
        version=number(request.POST.get("version", "")),
        source=request.POST.get("source", ""),
        sources=request.POST.getlist("own"),
        why=request.POST.get("why", ""),
    )
    try:
        edition = sign_off(report=report, wish=submission, by=author_of(request.user))
    except AlreadySigned as error:
        messages.info(request, str(error))
        return redirect("report-page", report.pk)
    except Refused as error:
        return _page(request, desk, report, submission, str(error))
    messages.success(request, f"已定稿：第 {edition.number} 版。数字、依据和文字都封存了。")
    return redirect("report-edition", report.pk, edition.number)


def _page(
    request: HttpRequest,
    desk: Desk,
    report: Report,
    submission: SignOff | None = None,
    error: str = "",
) -> HttpResponse:
    reviewed = review_of(report)
    sources = list(submission.sources) if submission else []
    context: dict[str, Any] = {
        "desk": desk,
        "report": report,
        "before": report.editions.defer("paragraphs", "figures").first(),
        "reviewed": reviewed,
        "lacking": sign_off_blockers(reviewed),
        "typed": [
            (p, sources[n] if n < len(sources) else "")
            for n, p in enumerate(numbers_needing_source(reviewed))
        ],
        "wish": submission,
        "trouble": error,
    }
    return render(request, "desk/report/finalise.html", context, status=422 if error else 200)
