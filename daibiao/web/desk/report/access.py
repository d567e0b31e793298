"""Look up the report of a request and check that the user may see it."""

from dataclasses import replace
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest

from daibiao.core.registers.personal_data import PersonalData
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.filling.lists.personal_cells import hidden_cells
from daibiao.papers.reports.following import (
    PREVIEW_VERSIONS,
    follow_records,
    preview_records,
    preview_version,
)
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import ReportSpan
from daibiao.papers.reports.queries import document_of, draft_of_report, spans
from daibiao.papers.reports.signing.confidential import withhold_confidential
from daibiao.web.desk.access import OTHER_TOWN, Desk, get_reporting_desk
from daibiao.web.desk.report.county_scope import get_county_desk
from daibiao.web.desk.report.editor_payload import wants_json
from daibiao.web.form_input import replace_posted
from daibiao.web.readers import current_reader, hide_cells


class ShownVersionForm(forms.Form):
    version = forms.IntegerField()


def get_desk_and_report(
    request: HttpRequest, key: int, *, with_records: bool = False
) -> tuple[Desk, Report]:
    """Return the desk, switched to the report's town, and the report as the user may see it.

    A draft's live values are updated from the current records; only a POST saves that update.
    Raises NotLoggedIn, PermissionDenied, Http404.
    """
    desk, report = _find_report(request, key)
    # The parts of an open editor name places by the text that it shows, so that text stays
    # unless the part asks to be `with_records`.
    is_part = "HX-Request" in request.headers and report.is_written_by(desk.author)
    if request.method == "POST":
        _store_what_was_shown(request, report)
    elif with_records or not is_part:
        preview_records(report)
    if not desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER):
        _withhold_confidential_words(report)
    return desk, report


def _store_what_was_shown(request: HttpRequest, report: Report) -> None:
    """Save the draft updated from the current records, if the posting page may have shown that.

    The posted version becomes the saved one, unless the records have changed again since.
    """
    form = ShownVersionForm(request.POST)
    version = form.cleaned_data["version"] if form.is_valid() else None
    is_preview = version is not None and version in PREVIEW_VERSIONS
    is_from_script = "HX-Request" in request.headers or wants_json(request)
    if is_preview or (version is None and not is_from_script):
        follow_records(report)
    if is_preview and version == preview_version(report):
        replace_posted(request, "version", str(report.version))


def _withhold_confidential_words(report: Report) -> None:
    """Remove from the loaded report, unsaved, quotations of records that are now confidential.

    Signed texts and quotations typed by an author are not updated from the records.
    """
    stored = draft_of_report(report)
    if (shown := withhold_confidential(stored, report)) != stored:
        report.document = dump_document(document_of(report).with_text(shown))


def _find_report(request: HttpRequest, key: int) -> tuple[Desk, Report]:
    desk = _desk_for_a_report(request)
    report = Report.objects.select_related("township", "county").filter(pk=key).first()
    if report is None:
        raise Http404
    if report.township is None:
        return get_county_desk(desk, report), report
    if report.township_id != desk.town.pk:
        if report.township_id not in {town.pk for town in desk.towns}:
            raise PermissionDenied(OTHER_TOWN)
        request.session["town"] = report.township.code
        desk = _desk_for_a_report(request)
    if report.lists:
        hide_list_cells(report, draft_of_report(report))
    return desk, report


def hide_list_cells(report: Report, draft: Draft) -> None:
    """Mask, for this request, the cells of the draft's lists that the user may not see."""
    hide_cells(hidden_cells(report, draft, current_reader()))


def readable_text(desk: Desk, report: Report, paragraphs: list[dict[str, Any]]) -> Draft:
    """Return stored paragraphs as a draft, without confidential words the user may not see."""
    draft = from_stored(paragraphs)
    may_see = desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER)
    return draft if may_see else withhold_confidential(draft, report)


def get_writable_report(
    request: HttpRequest, key: int, *, with_records: bool = False
) -> tuple[Desk, Report]:
    """Return the desk and the report; raises PermissionDenied unless the user may edit it."""
    desk, report = get_desk_and_report(request, key, with_records=with_records)
    require_writer(desk, report)
    return desk, report


def require_writer(desk: Desk, report: Report) -> None:
    if not report.is_written_by(desk.author):
        raise PermissionDenied("您的账号只能看，不能修改报告。")


def _desk_for_a_report(request: HttpRequest) -> Desk:
    """Return the reporting desk without its past-year notice, as a report has its own period."""
    return replace(get_reporting_desk(request), looks_back=False)


def parse_number(text: str) -> int:
    """Parse a non-negative integer of up to nine digits; return -1 for anything else."""
    return int(text) if text.isdecimal() and len(text) < 10 else -1  # noqa: PLR2004


def get_span(desk: Desk, key: str) -> ReportSpan:
    """Return the reporting period with this key in the desk's year, or else the default one."""
    offered = spans(desk.town, desk.year, desk.period)
    return next((span for span in offered if span.key == key), offered[0])
