"""Export a report as a file, after warning of unfilled blanks, which stay highlighted in it."""

import re
from http import HTTPStatus
from urllib.parse import quote

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseNotAllowed
from django.http.response import HttpResponseBase
from django.views.decorators.http import require_http_methods

from daibiao.core.files.rules import MEDIA, FileKind
from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import NotAllowed
from daibiao.lib.id_numbers import MASK
from daibiao.lib.refusal import Refused
from daibiao.lib.text_alignment import Alignment
from daibiao.lib.word_changes import find_text_changes, follow_span
from daibiao.papers.reports.actions import note_export
from daibiao.papers.reports.assistant.returned_texts import remember_export
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.drafts.table_totals import WRONG_TOTAL
from daibiao.papers.reports.export.exporting import WRITERS
from daibiao.papers.reports.export.masking import hide_in_draft, mask_draft
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.export.word_files import filled_file, own_ending, require_readable
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.filling.commented_file import commented_file
from daibiao.papers.reports.filling.offer_marks import with_offers
from daibiao.papers.reports.filling.papers_for_each import papers_of
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import document_of, draft_of_report, dress_of, names_of
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoItem, TodoKind, list_todos
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.documents.file_changes import Spans
from daibiao.text.documents.paper import Paper
from daibiao.text.documents.reader_xlsx import is_workbook
from daibiao.web.desk.access import Desk
from daibiao.web.desk.public_numbers import hidden_numbers_of
from daibiao.web.desk.report.access import get_desk_and_report, require_writer
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.pane import list_lines
from daibiao.web.desk.report.papers_for_each import archive_response, named_copies
from daibiao.web.desk.report.public_names import PublicNamesForm, words_to_clear
from daibiao.web.readers import current_reader

TYPES = {
    "docx": MEDIA[FileKind.WORD],
    "xlsx": MEDIA[FileKind.SHEET],
    "pdf": "application/pdf",
    "html": "text/html; charset=utf-8",
    "txt": "text/plain; charset=utf-8",
}
ARCHIVE, WORKBOOK = "zip", "xlsx"
NAMES = {"docx": "Word 文档", "xlsx": "Excel 表格", "pdf": "PDF", "html": "网页", "txt": "纯文字"}
_NOT_IN_A_NAME = re.compile(r'[\\/:*?"<>|\x00-\x1f]')


@require_http_methods(["GET", "HEAD", "POST"])
def export_report(request: HttpRequest, report: int, ending: str) -> HttpResponseBase:
    """Download the report; `?copy=public` masks names and numbers and omits the letterhead.

    A report that began as a Word file is exported in that file unless `?layout=standard`.
    `?copy=commented` adds a comment at each unresolved spot. A ZIP has a copy for each deputy,
    group or home. A POST says which possible names to mask in the public copy.
    """
    is_public = request.GET.get("copy") == "public"
    if request.method == "POST" and not is_public:
        return HttpResponseNotAllowed(["GET", "HEAD"])
    desk, row = get_desk_and_report(request, report, with_records=True)
    if ending == ARCHIVE and row.is_for_each:
        return _export_copies(request, desk, row)
    if not can_export(row, ending) or (is_public and ending == WORKBOOK):
        raise Http404
    if ending == "docx" and request.GET.get("copy") == "commented":
        return _export_commented(request, desk, row)
    if is_public:
        return _export_public(request, desk, row, ending)
    return _export_text(request, desk, row, ending)


def _export_copies(request: HttpRequest, desk: Desk, report: Report) -> HttpResponseBase:
    require_writer(desk, report)
    try:
        return archive_response(report, named_copies(papers_of(report, desk.author)), desk.author)
    except Refused as error:
        return render_part(request, "export", {"desk": desk, "report": report, "why": str(error)})


def _export_commented(request: HttpRequest, desk: Desk, report: Report) -> HttpResponse:
    require_writer(desk, report)
    try:
        content = commented_file(report)
        return own_file_response(request, report, content, report.name, "（核对）")
    except Refused as error:
        return offer_standard_layout(request, desk, report, error)


def _export_public(request: HttpRequest, desk: Desk, report: Report, ending: str) -> HttpResponse:
    """Download the public copy, with names masked; first ask about any unreviewed names."""
    draft, context = draft_of_report(report), {"desk": desk, "report": report}
    text = PublicText(draft.text, ResidentNames(report.towns))
    try:
        if request.method == "POST":
            PublicNamesForm(request.POST).store(desk, report, text)
        elif "anyway" not in request.GET:
            words = words_to_clear(desk, report, text)
            if not all(word.is_answered for word in words):
                asked = {"doubtful": words, "kind": NAMES[ending]}
                return render_part(request, "export", context | asked)
        residents = ResidentNames(report.towns)  # anew, with the answers
        people = residents.people_in(draft.text) | PublicText(draft.text, residents).held_names
        paper = paper_of(mask_draft(draft, [*names_of(report.place), *people]))
        data = WRITERS[f".{ending}"](paper)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    except Refused as error:
        return render_part(request, "export", context | {"why": str(error)})
    note_export(report=report, ending=f"（公开稿）.{ending}", by=desk.author)
    return file_response(data, f"{report.year}年报告（公开稿）", ending)


def _export_text(request: HttpRequest, desk: Desk, row: Report, ending: str) -> HttpResponse:
    draft = draft_of_report(row)
    places = open_places(draft, document_of(row).left_spans)
    masks, differing = MASK.findall(draft.text), _differing_values(row)
    if (places or masks or differing) and "anyway" not in request.GET:
        context = {
            "desk": desk,
            "report": row,
            "places": places,
            "differing": list_lines(differing, draft),
            "kind": NAMES[ending],
            "hidden_numbers": hidden_numbers_of(row, masks, author_of(request.user)),
            "is_standard": wants_standard_layout(request),
        }
        return render_part(request, "export", context)
    marked, offered = with_offers(draft, review_of(row).blank_rows if places else ())
    wrong = [span for item in differing for span in item.spans]
    if wants_own_file(request, row, ending):
        changes = [*find_text_changes(draft.text, marked.text)] if wrong else []
        yellow = [*offered, *(follow_span(start, end, changes) for start, end in wrong)]
        try:
            if own := filled_file(row, marked, yellow):
                return own_file_response(request, row, own, row.name)
        except Refused as error:
            return offer_standard_layout(request, desk, row, error)
    paper = _typeset(row, draft, marked, [*((place.start, place.end) for place in places), *wrong])
    try:
        data = WRITERS[f".{ending}"](paper)
    except PdfUnavailable as error:
        context = {"desk": desk, "report": row, "why": str(error)}
        return render_part(request, "export", context)
    if ending == "docx":
        remember_export(row, data)
    note_export(report=row, ending=f".{ending}", by=desk.author)
    return file_response(data, row.name, ending)


def _typeset(report: Report, draft: Draft, marked: Draft, open_spans: Spans) -> Paper:
    """Lay out `marked`, the draft with suggested values, and highlight its unresolved spans."""
    alignment = Alignment(draft.text, marked.text)
    spans = [alignment.span(*span) for span in (*open_spans, *_unsettled(report))]
    shown = hide_in_draft(marked, current_reader().star)
    return paper_of(shown, spans, dress_of(report), pictures_of(report, draft))


def can_export(paper: Report | Edition, ending: str) -> bool:
    """Return whether the report exports to this extension; xlsx only if it began as Excel."""
    return ending in TYPES and (ending != WORKBOOK or own_ending(paper) == WORKBOOK)


def export_kinds(paper: Report | Edition) -> list[tuple[str, str]]:
    """Return (file extension, label) for each format that the report exports to, xlsx first."""
    kinds = ((ending, name) for ending, name in NAMES.items() if can_export(paper, ending))
    return sorted(kinds, key=lambda kind: kind[0] != WORKBOOK)


def wants_own_file(request: HttpRequest, paper: Report | Edition, ending: str) -> bool:
    is_standard = ending != WORKBOOK and wants_standard_layout(request)
    return ending == own_ending(paper) and not is_standard


def wants_standard_layout(request: HttpRequest) -> bool:
    return request.GET.get("layout") == "standard"


def own_file_response(
    request: HttpRequest, report: Report, content: bytes, name: str, edition: str = ""
) -> HttpResponse:
    """Return a download of the filled-in Word or Excel upload. Raises NotForThisReader."""
    require_readable(content, current_reader())
    ending = WORKBOOK if is_workbook(content) else "docx"
    if ending != WORKBOOK:
        remember_export(report, content)
    note_export(report=report, ending=f"{edition}.{ending}", by=author_of(request.user))
    return file_response(content, name + edition, ending)


def offer_standard_layout(
    request: HttpRequest, desk: Desk, report: Report, reason: Refused
) -> HttpResponse:
    is_word = not request.path.endswith(f"/{WORKBOOK}/")  # a workbook has no other layout
    context = {"desk": desk, "report": report, "why": str(reason), "offers_standard": is_word}
    return render_part(request, "export", context, HTTPStatus.OK)


def _differing_values(report: Report) -> list[TodoItem]:
    """Return the to-do items for values that differ from the records or from a column's sum."""
    if report.editions.filter(version=report.version).exists():
        return []
    errors = (item for item in list_todos(review_of(report)) if item.kind is TodoKind.ERROR)
    return [
        item
        for item in errors
        if item.row
        or item.chip
        or any(remark.finding.kind == WRONG_TOTAL for remark in item.remarks)
    ]


def _unsettled(report: Report) -> list[tuple[int, int]]:
    """Return the text spans of sentences with open problems and of unconfirmed example cases."""
    review = review_of(report)
    spans = [
        (sentence.start, sentence.end) for sentence, _ in review.unsettled if sentence.problems
    ]
    return spans + [(case.sentence.start, case.sentence.end) for case in review.unseen_cases]


def file_response(data: bytes, name: str, ending: str) -> HttpResponse:
    """Return a download called `name`, without the characters that file names forbid."""
    stem = _NOT_IN_A_NAME.sub("", name).strip(". ") or "报告"
    response = HttpResponse(data, content_type=TYPES[ending])
    # The ASCII name is a fallback for old clients.
    response["Content-Disposition"] = (
        f"attachment; filename=\"report.{ending}\"; filename*=UTF-8''{quote(f'{stem}.{ending}')}"
    )
    return response
