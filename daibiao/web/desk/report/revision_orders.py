"""The dialog (请大模型修改) that previews and sends a request to a chat model to revise a paper."""

from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.model_service.models import State
from daibiao.core.model_service.queries import configured_service
from daibiao.lib.excerpts import excerpt
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.revision_orders import (
    OutdatedOrder,
    last_order,
    place_order,
    request_text_of,
)
from daibiao.papers.reports.assistant.revisions.order import POLISH
from daibiao.papers.reports.assistant.revisions.outline import body_indexes, describe_length
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.model_requests import request_of, send_request
from daibiao.papers.reports.models import Report, RequestPurpose
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.signing.approval import WHOLE_PAPER, open_remarks, unsigned
from daibiao.web.desk.access import Desk
from daibiao.web.desk.model_requests import get_own_request
from daibiao.web.desk.report.access import get_writable_report, parse_number
from daibiao.web.desk.report.edit_forms import IncomingForm, OrderForm
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.revisions import part_choices, show_changes
from daibiao.web.form_input import describe_errors, posted_data, status_of

SHORTENED_SHARE = 0.75
MAX_QUOTE_CHARS = 16


@require_http_methods(["GET", "HEAD", "POST"])
def order_revision(request: HttpRequest, report: int) -> HttpResponse:
    """Ask a chat model to revise a report: one POST previews the request, a second sends it."""
    desk, row = get_writable_report(request, report)
    form, outgoing = OrderForm(posted_data(request)), ""
    if form.is_valid():
        try:
            if form.cleaned_data["shown"]:
                return _send(request, desk, row, form.cleaned_data["shown"])
            part = form.chosen_part(row)
            instruction = _instruction(form.cleaned_data, draft_of_report(row), part)
            outgoing = place_order(report=row, instruction=instruction, part=part, by=desk.author)
        except Refused as error:
            form.add_error(None, str(error))
    return _page(request, desk, row, form, outgoing)


def _instruction(cleaned: dict[str, Any], draft: Draft, part: range | None) -> str:
    typed: str = cleaned["instruction"].replace("\r", "")
    if cleaned["wish"] == "shorten":
        indexes = [n for n in body_indexes(draft) if part is None or n in part]
        size = sum(len(draft.paragraphs[n].text) for n in indexes) * SHORTENED_SHARE
        return f"{typed}\n压缩到{round(size, -1):.0f}字左右，保留最要紧的事。".strip()
    if cleaned["wish"] == "polish" or not (cleaned["wish"] or typed):
        return f"{typed}\n{POLISH}".strip()
    if not typed:
        raise Refused("请写明要怎样修改，或者按“润色”“缩短”。")
    return typed


def _send(request: HttpRequest, desk: Desk, report: Report, shown: str) -> HttpResponse:
    order = last_order(report)
    text = request_text_of(report, order) if order else ""
    if order is None or shown != identity_of(text):
        raise OutdatedOrder
    sent = send_request(
        report, RequestPurpose.REVISION, text, desk.author, order.model_dump(mode="json")
    )
    if sent.state == State.DONE:
        return show_changes(
            request, desk, report, IncomingForm({"text": sent.text, "sent": sent.pk})
        )
    if not sent.is_open:
        raise Refused(sent.error)
    return redirect("report-polished", report.pk, sent.pk)


@require_safe
def show_reply(request: HttpRequest, report: int, pk: int) -> HttpResponse:
    """Show the chat model's revision while it arrives, and then as changes to the report."""
    desk, row = get_writable_report(request, report)
    sent = get_own_request(desk, pk)
    if sent.report not in {row.pk, None}:
        raise Http404
    if sent.state == State.DONE:
        return show_changes(request, desk, row, IncomingForm({"text": sent.text, "sent": sent.pk}))
    return _page(request, desk, row, OrderForm(), "")


def _page(
    request: HttpRequest, desk: Desk, report: Report, form: OrderForm, outgoing: str
) -> HttpResponse:
    draft, sent = draft_of_report(report), request_of(report, RequestPurpose.REVISION, desk.author)
    parts, chosen = part_choices(draft), form["part"].value() or ""
    index = parse_number(chosen.partition("-")[0] or request.GET.get("index", ""))
    if 0 <= index < len(draft.paragraphs) and chosen not in dict(parts):
        chosen = f"{index}-{index + 1}"
        parts.insert(
            0, (chosen, f"只改这一段：{excerpt(draft.paragraphs[index].text, MAX_QUOTE_CHARS)}")
        )
    context = {
        "desk": desk,
        "report": report,
        "why": describe_errors(form) if form.is_bound else "",
        "parts": parts,
        "chosen": chosen,
        "instruction": form["instruction"].value() or ""
        if form.is_bound
        else _remarks(report, draft, index),
        "length": describe_length(draft),
        "order": last_order(report),
        "outgoing": outgoing,
        "shown": identity_of(outgoing),
        "service": configured_service(report.township),
        "model_request": sent,
        "next_url": sent and reverse("report-polished", args=[report.pk, sent.pk]),
    }
    return render_part(request, "revision_order", context, status_of(form))


def _remarks(report: Report, draft: Draft, index: int) -> str:
    """Return the open remarks on paragraph `index` (-1: all) as an instruction for a chat model."""
    lines = []
    for note in open_remarks(report):
        if note.paragraph == index or (index < 0 and note.paragraph == WHOLE_PAPER):
            lines.append(unsigned(note))
        elif index < 0:
            # A whole sentence, so that no name or quotation is cut and then missed by the masking.
            opening = draft.paragraphs[note.paragraph].text.partition("。")[0]
            lines.append(f"“{opening}”这一段：{unsigned(note)}")
    return "\n".join(lines)
