"""Store an instruction for a model to revise a report, and build its privacy-filtered request."""

from daibiao.core.registers.author import Author
from daibiao.lib.id_numbers import mask_id_numbers
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet, make_sheet
from daibiao.papers.reports.assistant.revisions.order import (
    RevisionOrder,
    RevisionRequest,
    fingerprints_of,
)
from daibiao.papers.reports.editing.storage import store_fields
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.review.stored import review_of


class OutdatedOrder(Refused):
    def __init__(self) -> None:
        super().__init__("提出要求以后，正文或台账有改动。要再发一次的，请重新提出要求。")


def last_order(report: Report) -> RevisionOrder | None:
    return RevisionOrder.model_validate(report.revision_order) if report.revision_order else None


def place_order(*, report: Report, instruction: str, part: range | None, by: Author) -> str:
    """Store an instruction to revise the report, and return the request text for a model.

    The numbered list of totals and records is brought up to date first. Raises NotAllowed, NoSheet.
    """
    report.must_be_written_by(by)
    sheet, draft, earlier = (
        CurrentFactSheet.of_report(report),
        draft_of_report(report),
        last_order(report),
    )
    make_sheet(sheet=sheet, by=by)
    order = RevisionOrder(
        instruction=mask_id_numbers(instruction),
        seen=fingerprints_of(draft),
        part=(part.start, part.stop) if part else None,
    )
    request = _request_for(report, sheet)
    text = request.text(order, sheet.form.name)
    # The answer to an earlier order may still come back.
    still_there = [words for words in earlier.hidden if words in draft.text] if earlier else []
    order.hidden = [*dict.fromkeys([*request.hidden, *still_there])]
    store_fields(report, by, "提出修改要求", revision_order=order.model_dump(mode="json"))
    return text


def request_text_of(report: Report, order: RevisionOrder) -> str:
    """Rebuild the request for a stored instruction to revise. Raises OutdatedOrder, NoSheet."""
    if not order.is_current(draft_of_report(report)):
        raise OutdatedOrder
    sheet = CurrentFactSheet.of_report(report)
    request = _request_for(report, sheet)
    text = request.text(order, sheet.form.name)
    if not set(request.hidden) <= set(order.hidden):
        raise OutdatedOrder
    return text


def _request_for(report: Report, sheet: CurrentFactSheet) -> RevisionRequest:
    offers = sheet.offers()
    if not sheet.is_current(offers):
        raise OutdatedOrder
    checked = review_of(report, sheet.paper.facts).checked
    draft = draft_of_report(report)
    outgoing = sheet.outgoing.with_draft(draft, document_of(report).notes)
    return RevisionRequest(draft, checked, sheet.numbered(offers), outgoing)
