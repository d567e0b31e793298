"""Fill in one copy of a paper for each deputy, group or home (各填一份), to view and download."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from contextvars import copy_context
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.author import Author
from daibiao.figures.subjects import KINDS_BY_SLUG, KINDS_WITH_RECORD, SubjectKind
from daibiao.lib.file_names import safe_file_name
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import note_export
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.export.masking import hide_in_draft
from daibiao.papers.reports.export.own_file import fill_own_file
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.export.word_files import (
    file_to_fill,
    layout_notice,
    require_readable,
)
from daibiao.papers.reports.filling.file_purpose import unnamed_subject_kind
from daibiao.papers.reports.filling.papers_for_each import PaperForOne, papers_of, set_for_each
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import draft_of_report, dress_of
from daibiao.text.documents import docx
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.web.desk.report.access import get_writable_report, hide_list_cells, parse_number
from daibiao.web.desk.report.draft_html import evidence_url_builder, render_copy
from daibiao.web.desk.report.page import render_part
from daibiao.web.downloads import zip_response
from daibiao.web.form_input import describe_errors, posted_data
from daibiao.web.readers import current_reader

Copies = Sequence[tuple[str, Draft]]  # each with the name of its file


class EachForm(forms.Form):
    """Chooses whether to fill one copy per deputy, group or home (`kind`); empty for no copies."""

    kind = forms.TypedChoiceField(
        choices=[(kind, kind.label) for kind in KINDS_WITH_RECORD],
        coerce=SubjectKind,
        required=False,
        empty_value=None,
    )


@require_http_methods(["GET", "HEAD", "POST"])
def choose_each(request: HttpRequest, report: int) -> HttpResponse:
    """Choose for whom a report is filled once each, and list the copies; `?row=` shows one."""
    desk, row = get_writable_report(request, report, with_records=True)
    form = EachForm(posted_data(request))
    if form.is_valid():
        try:
            set_for_each(report=row, kind=form.cleaned_data["kind"], by=desk.author)
            return redirect("report-page", row.pk)
        except Refused as error:
            form.add_error(None, str(error))
    why = describe_errors(form) if form.is_bound else ""
    likely = KINDS_BY_SLUG.get(row.book) or unnamed_subject_kind(draft_of_report(row).text)
    context = {"desk": desk, "report": row, "kinds": KINDS_WITH_RECORD, "kind": likely, "why": why}
    if row.is_for_each:
        try:
            context |= _listed(row, desk.author, parse_number(request.GET.get("row", "")))
        except Refused as error:
            context["why"] = str(error)
    return render_part(request, "papers_for_each", context)


def _listed(report: Report, by: Author, shown_row: int) -> dict[str, Any]:
    papers = papers_of(report, by)
    shown = next((paper for paper in papers if paper.subject.row == shown_row), None)
    address = evidence_url_builder(report)
    return {
        "papers": [(paper, paper.open_words(current_reader().star)) for paper in papers],
        "unfinished": sum(bool(paper.open) for paper in papers),
        "layout_notice": layout_notice(report, draft_of_report(report)),
        "signed": report.editions.filter(version=report.version).exclude(copies=[]).first(),
        "shown": shown,
        "shown_sheet": shown and render_copy(report, shown.draft, address, {}),
    }


def named_copies(papers: Sequence[PaperForOne]) -> Copies:
    """Return (numbered file name, draft) for each copy; the name counts any unfilled blanks."""
    copies = []
    for number, paper in enumerate(papers, 1):
        unfinished = f"（空{len(paper.open)}处）" if paper.open else ""
        copies.append((f"{number:02} {paper.file_name}{unfinished}", paper.draft))
    return copies


def archive_response(paper: Report | Edition, copies: Copies, by: Author) -> HttpResponseBase:
    """Return the download of a ZIP with a file for each copy, which is made as it is sent."""
    report = paper.report if isinstance(paper, Edition) else paper
    number = f"第{paper.number}版，" if isinstance(paper, Edition) else ""
    ending = f"（{number}{len(copies)}份）.zip"
    note_export(report=report, ending=ending, by=by)
    # The files are made after the view has returned, and still need its reader's masks.
    context, package = copy_context(), None
    with suppress(Refused):
        package = file_to_fill(report)

    def files() -> Iterator[tuple[str, bytes]]:
        for name, draft in copies:
            content = context.run(_word_file, paper, package, draft)
            yield f"{name}.{'xlsx' if is_workbook(content) else 'docx'}", content

    name = safe_file_name(f"{report.year}年各{KINDS_BY_SLUG[report.book].label}")
    return zip_response(name + ending, files())


def _word_file(paper: Report | Edition, package: bytes | None, draft: Draft) -> bytes:
    """Return one copy's file: the uploaded file filled in if possible, else a standard docx."""
    report = paper.report if isinstance(paper, Edition) else paper
    hide_list_cells(report, draft)
    with suppress(Refused):
        if own := package and fill_own_file(package, draft):
            require_readable(own, current_reader())
            return own
    shown = hide_in_draft(draft, current_reader().star)
    blanks = [(place.start, place.end) for place in open_places(draft)]
    return docx.write(paper_of(shown, blanks, dress_of(paper), pictures_of(report, shown)))
