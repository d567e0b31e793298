"""The view (请大模型复核) that has a chat model check a report's values and sentences."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.linking.request import LinkQuestions
from daibiao.papers.reports.assistant.second_readings import request_for_links, take_answer
from daibiao.papers.reports.model_requests import request_of, start_reading
from daibiao.papers.reports.models import Report, RequestPurpose
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_writable_report
from daibiao.web.desk.report.link_forms import LinkingForm, linking_context, report_outcome
from daibiao.web.desk.report.page import render_part
from daibiao.web.form_input import describe_errors, posted_data


@require_http_methods(["GET", "HEAD", "POST"])
def read_again(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_writable_report(request, report)
    form = LinkingForm(posted_data(request))
    if form.is_valid() and not form.cleaned_data["choose"]:
        try:
            _send_or_take(request, form, row, desk)
            is_waiting = form.cleaned_data["send"] and request_of(
                row, RequestPurpose.READING, desk.author
            )
            return redirect("report-second-reading" if is_waiting else "report-page", row.pk)
        except Refused as error:
            form.add_error(None, str(error))
    context = {
        "desk": desk,
        "report": row,
        "form": form,
        "why": describe_errors(form) if form.is_bound else "",
        "model_request": request_of(row, RequestPurpose.READING, desk.author),
        "next_url": reverse("report-page", args=[row.pk]),
    }
    context |= linking_context(request_for_links(row, choice=form.choice), row.township, form)
    return render_part(request, "second_reading", context)


def _send_or_take(request: HttpRequest, form: LinkingForm, report: Report, desk: Desk) -> None:
    if form.cleaned_data["send"]:
        outgoing = form.as_read(request_for_links(report, choice=form.choice))
        start_reading(report=report, request=outgoing, by=desk.author)
        messages.success(request, "已发送复核。")
        return
    questions = form.questions
    if questions is None:
        outgoing = request_for_links(report)
        questions = outgoing.questions if outgoing else LinkQuestions()
    answer = form.cleaned_data["answer"]
    report_outcome(
        request, take_answer(report=report, questions=questions, answer=answer, by=desk.author)
    )
