"""List a town's papers (文稿), and start a new one from a file, a text or the records."""

from http import HTTPStatus

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import NotAllowed
from daibiao.figures.subjects import KINDS_BY_SLUG
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, form_of, make_sheet
from daibiao.papers.reports.creation import start_report
from daibiao.papers.reports.editing.from_records.case_choice import likely_cases, takes_cases
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.file_purpose import unnamed_subject_kind
from daibiao.papers.reports.filling.papers_for_each import set_for_each
from daibiao.papers.reports.filling.verification import verify_upload
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import describe_period
from daibiao.papers.reports.queries import (
    deleted_of,
    draft_of_report,
    papers_of_town,
    period_of,
    templates_of,
)
from daibiao.papers.reports.writing.outlines import BY_SLUG, FORMS, main_form
from daibiao.papers.reports.writing.outlines.described import OTHER
from daibiao.papers.reports.writing.sheet.past_report import choice_of
from daibiao.web.desk.access import Desk, get_reporting_desk
from daibiao.web.desk.budget_review import offer_budget_review
from daibiao.web.desk.report.exports import file_response
from daibiao.web.desk.report.forms import NewReportForm
from daibiao.web.desk.report.paper_scope import lacks_scope
from daibiao.web.desk.report_notices import desk_notices
from daibiao.web.form_input import describe_errors, posted_data, status_of
from daibiao.web.past_report_messages import add_past_report_messages
from daibiao.web.readers import show_own_text

MAX_LISTED = 200
USUAL_FORMS = ("briefing", "half-year")  # offered beside the office's yearly report


@require_safe
def list_reports(request: HttpRequest) -> HttpResponse:
    return _render_list(request, get_reporting_desk(request))


def _render_list(
    request: HttpRequest, desk: Desk, refused: NewReportForm | None = None
) -> HttpResponse:
    """Render the list of reports; `refused` is a rejected upload form whose errors are shown."""
    reports, templates = deleted_of(desk.town)
    deleted = {"report-delete": reports, "report-template-delete": templates}
    usual = (BY_SLUG[slug] for slug in (main_form(desk.town), *USUAL_FORMS))
    papers = papers_of_town(desk.town)[:MAX_LISTED]
    context = {
        "desk": desk,
        "reports": [(report, describe_period(period_of(report))) for report in papers],
        "templates": templates_of(desk.town)[:MAX_LISTED],
        "deleted": [(route, row) for route, rows in deleted.items() for row in rows[:MAX_LISTED]],
        "report_notices": desk_notices(desk),
        "usual_forms": [form for form in usual if form.is_for(desk.town)],
        "budget_review": offer_budget_review(desk.town),
        "why": describe_errors(refused) if refused else "",
        "pasted": refused["text"].value() or "" if refused else "",
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if refused else HTTPStatus.OK
    return render(request, "desk/report/list.html", context, status=status)


@require_http_methods(["GET", "HEAD", "POST"])
def create_report(request: HttpRequest) -> HttpResponse:
    """Start a paper from a file, a text or the records. A GET shows the choices for the records."""
    desk = get_reporting_desk(request)
    templates = list(templates_of(desk.town)[:MAX_LISTED])
    form = NewReportForm(
        posted_data(request),
        request.FILES or None,
        desk=desk,
        templates=templates,
        asked=request.GET.get("source", ""),
    )
    if form.is_bound:
        if not (desk.may_write or form.is_upload):
            raise PermissionDenied("您的账号只能看，不能起草报告。")
        try:
            if form.is_valid():
                return _start(request, form) if desk.may_write else _commented_copy(form)
        except NotAllowed:
            raise
        except Refused as error:
            form.add_error(
                "about" if form.cleaned_data["source"] == OTHER.slug else None, str(error)
            )
        if form.is_upload:
            return _render_list(request, desk, form)
    context = {
        "desk": desk,
        "form": form,
        "templates": templates,
        "budget_review": offer_budget_review(desk.town),
        "kinds": [
            kind
            for kind in FORMS
            if (kind.scope == "town" or kind.slug == "bulletin") and kind.is_for(desk.town)
        ],
    }
    return render(request, "desk/report/new.html", context, status=status_of(form))


def _start(request: HttpRequest, form: NewReportForm) -> HttpResponse:
    """Create the report and redirect to its first page. Raises Refused, NotAllowed."""
    by = form.desk.author
    start = form.start(by)
    report = start_report(start=start, by=by)
    if form.cleaned_data["by_model"] and form_of(report):
        sheet = CurrentFactSheet.of_report(report)
        choice = choice_of(form.past_text, is_borrowed=start.is_borrowed)
        sheet.stored.past_report = choice if form.past_text else {}
        make_sheet(sheet=sheet, by=by, length=start.length)
        return redirect("report-sheet", report.pk)
    if start.earlier and start.earlier.is_for_each:
        set_for_each(report=report, kind=KINDS_BY_SLUG[report.book], by=by)
    for notice in form.notices:
        messages.warning(request, notice)
    if not start.written:
        add_past_report_messages(request, start, form.past)
    return redirect(_first_step(report, form), report.pk)


def _first_step(report: Report, form: NewReportForm) -> str:
    """Return the route to open for a new report: a dialog if it needs a choice, else its page."""
    if report.form:
        wants_cases = form.cleaned_data["choose_cases"] and takes_cases(report)
        has_cases = wants_cases and likely_cases(recent_facts(ReportScope.of_report(report)))
        return "report-cases" if has_cases else "report-page"
    if not report.book and unnamed_subject_kind(draft_of_report(report).text):
        return "report-each"
    return "report-scope" if lacks_scope(report) else "report-page"


def _commented_copy(form: NewReportForm) -> HttpResponse:
    """Check an upload for a read-only user and return it as Word with comments; store nothing.

    It is compared only with texts that the town has confirmed. Raises Refused.
    """
    with snapshot():
        facts = ReportFacts(form.scope_of(form.past.text), only_confirmed=True)
        paper = verify_upload(form.as_written(), facts)
        show_own_text(paper.draft.text)
        return file_response(paper.word_file(), f"{form.upload_name}（核对）", "docx")
