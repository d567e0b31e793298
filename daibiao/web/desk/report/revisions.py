"""Show an uploaded or pasted revision (上传修改稿) as checked changes; apply the chosen ones."""

from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_http_methods

from daibiao.core.model_service.actions import own_request, settle_request
from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import TargetGone, settle_notes
from daibiao.papers.reports.assistant.fact_sheets import PASTED
from daibiao.papers.reports.assistant.returned_texts import (
    TextOrigin,
    apply_changes,
    check_revisions,
    compare_file,
    compare_pasted,
)
from daibiao.papers.reports.assistant.revision_orders import last_order
from daibiao.papers.reports.assistant.revisions.comparison import DraftComparison
from daibiao.papers.reports.assistant.revisions.order import RevisionOrder
from daibiao.papers.reports.assistant.revisions.outline import describe_length, parts_of
from daibiao.papers.reports.assistant.revisions.revised_paragraphs import (
    RevisedParagraph,
    apply_revisions,
    relink,
)
from daibiao.papers.reports.assistant.second_readings import request_for_links
from daibiao.papers.reports.check_results import CheckedSentence, VerdictCounts
from daibiao.papers.reports.drafts.diff import compared_words
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import MarginNote
from daibiao.papers.reports.editing.storage import add_notes
from daibiao.papers.reports.model_requests import start_reading
from daibiao.papers.reports.models import Report, RequestPurpose
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.signing.approval import WHOLE_PAPER, open_remarks, unsigned
from daibiao.papers.reports.signing.caveats import missing_parts
from daibiao.text.documents.reader import MAX_FILE_BYTES
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_writable_report
from daibiao.web.desk.report.edit_forms import IncomingForm, RevisionForm
from daibiao.web.desk.report.page import render_part
from daibiao.web.form_input import posted_data


@dataclass(frozen=True)
class ShownRevision:
    """A changed paragraph to review, with its section's `heading` and unverified sentences."""

    revision: RevisedParagraph
    heading: str
    doubted: list[CheckedSentence]

    @property
    def words(self) -> Any:
        """The old and the new text, each split into shared and differing runs of words."""
        old = self.revision.old
        return compared_words(old.text if old else "", self.revision.change.text)


def part_choices(draft: Draft) -> list[tuple[str, str]]:
    """Return (paragraph range, heading) for each section of a draft, as `PartForm` choices."""
    return [
        (f"{part.paragraphs.start}-{part.paragraphs.stop}", "\u3000" * (part.level - 1) + part.name)
        for part in parts_of(draft)
    ]


@require_http_methods(["GET", "HEAD", "POST"])
def take_text(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_writable_report(request, report)
    return show_changes(request, desk, row, IncomingForm(posted_data(request)))


def show_changes(
    request: HttpRequest,
    desk: Desk,
    report: Report,
    form: IncomingForm,
    comparison: DraftComparison | None = None,
) -> HttpResponse:
    """Render the changes that the pasted text or uploaded file would make to the report.

    Pass `comparison` if the caller has already compared them.
    """
    context = {"desk": desk, "report": report, "title": "上传修改稿", "form": form}
    context["parts"] = part_choices(draft_of_report(report))
    if form.is_bound:
        try:
            context |= _preview(report, comparison or _compare(request, report, form, desk.author))
        except Refused as error:
            context["why"] = str(error)
    return render_part(request, "revision", context)


def reply_to(report: Report, key: int | None, by: Author) -> ModelRequest | None:
    """Return the user's finished chat model request with this id, if it is for this report."""
    sent = own_request(by, key) if key else None
    is_usable = sent and sent.state == State.DONE and sent.report in {report.pk, None}
    return sent if is_usable else None


def _compare(
    request: HttpRequest, report: Report, form: IncomingForm, by: Author
) -> DraftComparison:
    part, cleaned = form.chosen_part(report), form.cleaned_data
    if files := request.FILES.getlist("file"):
        comparison = compare_file(report, files[-1].read(MAX_FILE_BYTES + 1), TextOrigin(part=part))
        add_notes(report, comparison.comments, by)
        return comparison
    if not cleaned["text"]:
        raise Refused("请选择修改后的 Word 文件（.docx），或者粘贴改好的文字。")
    origin = TextOrigin(part=part)
    if sent := reply_to(report, cleaned["sent"], by):
        order = (
            RevisionOrder.model_validate(sent.context)
            if sent.purpose == RequestPurpose.REVISION
            else None
        )
        origin = TextOrigin(part=part, model=sent.model_name, order=order)
    elif cleaned["ordered"]:
        origin = TextOrigin(part=part, model=PASTED, order=last_order(report))
    return compare_pasted(report, cleaned["text"], origin)


def _preview(report: Report, comparison: DraftComparison) -> dict[str, Any]:
    draft = draft_of_report(report)
    revisions, parts = relink(draft, comparison.changes), parts_of(draft)
    checked = check_revisions(report, revisions)
    shown = []
    for revision, sentences in zip(revisions, checked, strict=True):
        index = revision.change.index - revision.change.is_new
        heading = next((part.name for part in reversed(parts) if index in part.paragraphs), "")
        doubted = [sentence for sentence in sentences if sentence.problems or sentence.uncompared]
        shown.append(
            ShownRevision(revision, heading, [] if revision.change.is_afterword else doubted)
        )
    result = apply_revisions(
        draft, [revision for revision in revisions if revision.change.is_ticked]
    )
    missing = missing_parts(report, result)
    return {
        "title": "核对改动",
        "comparison": comparison,
        "comments": [(note, draft.paragraphs[note.paragraph].text) for note in comparison.comments],
        "revisions": shown,
        "answered_remarks": _answered_remarks(report, comparison),
        "unticked": sum(not change.is_ticked for change in comparison.changes),
        "counts": VerdictCounts.of(
            sentence
            for revision, sentences in zip(revisions, checked, strict=True)
            if not revision.change.is_afterword
            for sentence in sentences
        ),
        "changed_figures": sum(len(revision.changed) for revision in revisions),
        "length_before": describe_length(draft),
        "length_after": describe_length(result),
        "missing": missing if missing != missing_parts(report, draft) else "",
    }


def _answered_remarks(report: Report, comparison: DraftComparison) -> list[MarginNote]:
    """Return the open remarks that were sent to the chat model and whose paragraph it changed."""
    order = last_order(report)
    changed = {
        change.index
        for change in comparison.changes
        if change.model and change.is_ticked and not change.is_new
    }
    if order is None or not changed:
        return []
    if comparison.is_whole:
        changed.add(WHOLE_PAPER)
    told = (note for note in open_remarks(report) if unsigned(note) in order.instruction)
    return [note for note in told if note.paragraph in changed]


def accept_revision(form: RevisionForm, report: Report, by: Author) -> str:
    version, changes = form.cleaned_data["version"], form.cleaned_data["change"]
    apply_changes(report=report, version=version, changes=changes, by=by)
    if form.cleaned_data["remark"]:
        with suppress(TargetGone):  # a colleague has dealt with them
            settle_notes(report=report, identities=form.cleaned_data["remark"], by=by)
    finish_request(report, reply_to(report, form.cleaned_data["sent"], by), by)
    return f"已采用{len(changes)}处修改。"


def finish_request(report: Report, sent: ModelRequest | None, by: Author) -> None:
    """Close a chat model request whose reply was accepted; after a draft, start its recheck."""
    if sent is None:
        return
    settle_request(sent)
    if sent.purpose == RequestPurpose.DRAFT:
        with suppress(Refused):  # the text is stored, and the sign-off offers the reading again
            start_reading(report=report, request=request_for_links(report, only_sheet=True), by=by)
