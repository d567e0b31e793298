"""Send a report's prompts to the language model service, and look up the pending requests."""

from typing import Any

from daibiao.core.model_service.actions import (
    Subject,
    settle_request,
    start_request,
    unsettled_requests,
)
from daibiao.core.model_service.models import ModelRequest
from daibiao.core.model_service.tasks import answer
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.linking.request import LinkRequest
from daibiao.papers.reports.models import Report, RequestPurpose
from daibiao.papers.reports.tasks import answer_reading


def request_of(report: Report, purpose: RequestPurpose, by: Author) -> ModelRequest | None:
    """Return the user's model request that is running, failed or has an unused reply, or None."""
    return next((one for one in unsettled_requests(by, report.pk) if one.purpose == purpose), None)


def send_request(
    report: Report,
    purpose: RequestPurpose,
    prompt: str,
    by: Author,
    context: dict[str, Any] | None = None,
) -> ModelRequest:
    """Queue a prompt for the language model, replacing the report's last one for that purpose.

    Raises NotAllowed, or Refused if that one still runs or nothing can be sent.
    """
    report.must_be_written_by(by)
    earlier = request_of(report, purpose, by)
    if earlier and earlier.is_open:
        raise Refused(f"大模型还在{purpose}，没有再次发送。请等它答复，或者先取消。")
    task = answer_reading if purpose is RequestPurpose.READING else answer
    started = start_request(
        by, report.township, purpose, prompt, Subject(report.pk, context or {}, task)
    )
    if earlier:
        settle_request(earlier)
    return started


def start_reading(*, report: Report, request: LinkRequest | None, by: Author) -> None:
    """Queue a request for a model to review the report. Raises NotAllowed, Refused."""
    if request is None:
        raise Refused("没有要复核的句子。")
    context = request.questions.model_dump(mode="json") | {"sender": by.name}
    send_request(report, RequestPurpose.READING, request.text, by, context)
