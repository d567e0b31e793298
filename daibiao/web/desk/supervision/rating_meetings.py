"""述职评议: a meeting that rates several deputies, units or projects, and its papers."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.lib.date_text import format_day
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.rating_meetings import (
    DEPUTIES,
    KINDS,
    PLACE,
    UNITS,
    RatingMeeting,
    meeting_of,
    meetings_in,
    save_meeting,
    subject_name,
)
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.meetings import output
from daibiao.papers.meetings.catalogue import Content
from daibiao.papers.meetings.rating_papers import (
    Sheet,
    build_ballot,
    build_feedback_letters,
    build_tally_sheet,
)
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.editing.from_records.first_draft import draft_paper
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.writing.outlines import BY_SLUG as REPORT_FORMS
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.documents.paper import Paper, line
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.desk.report.exports import file_response
from daibiao.web.desk.rows.access import get_row, lookups_for
from daibiao.web.desk.rows.detail import row_context
from daibiao.web.desk.supervision.rating_forms import RatingForm
from daibiao.web.form_input import posted_data, status_of

PAPER_NAMES = {"drafts": "述职报告草稿", "ballot": "测评票", "tally": "计票单", "letters": "反馈函"}


def _get_meeting(desk: Desk, slug: str, pk: int | None, known: TownLookups) -> RatingMeeting:
    """Return the meeting of that row, or an empty one without a row. Raises Http404."""
    if slug not in KINDS:
        raise Http404
    if pk is None:
        return RatingMeeting(KINDS[slug], None)
    return meeting_of(get_row(desk, slug, pk), known)


def _papers_of(meeting: RatingMeeting) -> dict[str, str]:
    """Return the names of the papers that the meeting has now, by key."""
    has = {
        "drafts": meeting.kind is DEPUTIES,
        "letters": any(map(meeting.has_result, meeting.entries)),
    }
    return {
        key: name for key, name in PAPER_NAMES.items() if meeting.entries and has.get(key, True)
    }


@require_http_methods(["GET", "HEAD", "POST"])
def edit_meeting(request: HttpRequest, slug: str, pk: int | None = None) -> HttpResponse:
    """Begin a meeting, or change the one at which the row `pk` is rated."""
    desk = get_desk(request)
    known = lookups_for(desk)
    meeting = _get_meeting(desk, slug, pk, known)
    form = RatingForm(posted_data(request), meeting, known)
    if form.is_bound:
        must_write(desk)
    if form.is_valid() and form.cleaned_data["blank_sheets"]:
        return _blank_sheets(desk, form)
    saved: list[RegisterRow] = []

    def write(_: dict[str, Any]) -> None:
        change, today = form.change(), timezone.localdate()
        saved.append(
            save_meeting(meeting=meeting, change=change, known=known, today=today, by=desk.author)
        )

    if write_if_valid(form, write):
        messages.success(request, "已保存，并记入台账。")
        return redirect("rating", slug=slug, pk=saved[0].row.pk)
    context: dict[str, Any] = {
        "desk": desk,
        "meeting": meeting,
        "kind": meeting.kind,
        "kinds": KINDS.values(),
        "form": form,
        "headings": [meeting.kind.heading(column) for column in meeting.result_columns],
        "papers": _papers_of(meeting),
        "held": [
            (one, one.shared_value(PLACE), [subject_name(entry, known) for entry in one.entries])
            for one in meetings_in(meeting.kind, desk.period, known)
        ],
    }
    if meeting.kind is UNITS and pk is not None:
        context |= row_context(request, desk, get_row(desk, slug, pk))
    return render(request, "desk/supervision/rating.html", context, status=status_of(form))


def _blank_sheets(desk: Desk, form: RatingForm) -> HttpResponse:
    meeting = RatingMeeting(form.meeting.kind, form.cleaned_data["day"])
    sheet = Sheet(meeting, desk.town.name, [form.names.get(key, key) for key in form.subjects])
    data = output.render((*build_ballot(sheet), *build_tally_sheet(sheet)), "docx")
    return file_response(data, f"{meeting.kind.name} 测评票和计票单", "docx")


@require_safe
def download_paper(
    request: HttpRequest, slug: str, pk: int, paper: str, ending: str
) -> HttpResponse:
    """One paper for all who are rated at the meeting, as one Word file or PDF."""
    desk = get_desk(request)
    known = lookups_for(desk)
    meeting = _get_meeting(desk, slug, pk, known)
    if paper not in _papers_of(meeting) or ending not in output.ENDINGS:
        raise Http404
    try:
        data = output.render(_content(paper, desk, meeting, known), ending)
    except PdfUnavailable as error:
        messages.error(request, str(error))
        return redirect("rating", slug=slug, pk=pk)
    return file_response(data, f"{meeting.kind.name} {PAPER_NAMES[paper]}", ending)


def _content(paper: str, desk: Desk, meeting: RatingMeeting, known: TownLookups) -> Content | Paper:
    if paper == "drafts":
        return _bind([_draft(desk, meeting, entry) for entry in meeting.entries])
    if paper == "letters":
        letters = build_feedback_letters(meeting, known, timezone.localdate())
        return _bind([letter.paper() for letter in letters])
    sheet = Sheet(meeting, desk.town.name, [subject_name(e, known) for e in meeting.entries])
    return build_ballot(sheet) if paper == "ballot" else build_tally_sheet(sheet)


def _draft(desk: Desk, meeting: RatingMeeting, entry: RegisterRow) -> Paper:
    """Draft a deputy's report on the selected year, as far as it has run by the meeting."""
    day = meeting.day or timezone.localdate()
    period = desk.period_of(min(desk.year, day.year))
    scope = ReportScope(
        desk.town, period.until(max(day, period.first)), DEPUTY, entry.row.deputy_id
    )
    draft = draft_paper(REPORT_FORMS["deputy"], scope, is_final=True).draft
    blanks = [(place.start, place.end) for place in open_places(draft)]
    return replace(paper_of(draft, blanks), issued_on=line(format_day(day)))


def _bind(papers: Sequence[Paper]) -> Paper:
    return replace(papers[0], annexes=(*papers[0].annexes, *papers[1:]))
