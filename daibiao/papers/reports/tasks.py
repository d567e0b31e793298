"""Background work on reports."""

from django.tasks import task

from daibiao.core.model_service.actions import settle_request
from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.model_service.tasks import answer
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.linking.request import LinkQuestions
from daibiao.papers.reports.assistant.second_readings import take_answer
from daibiao.papers.reports.models import Report


@task()
def answer_reading(request: int) -> None:
    """Send a queued review request to the model, and store its links and remarks."""
    answer.call(request)
    answered = ModelRequest.objects.filter(pk=request, state=State.DONE, is_settled=False)
    row = answered.first()
    report = Report.objects.filter(pk=row.report or 0).first() if row else None
    if row is None or report is None:
        return
    try:
        questions = LinkQuestions.model_validate(row.context)
        by = _sender(row, report)
        take_answer(report=report, questions=questions, answer=row.text, by=by, is_unattended=True)
    except Refused as error:
        answered.update(state=State.FAILED, error=str(error))
        return
    settle_request(row)


def _sender(request: ModelRequest, report: Report) -> Author:
    """Return an Author for the request's sender, who could write the report when sending."""
    return Author(
        user=request.user,
        name=request.context.get("sender", report.edited_by),
        townships=frozenset(filter(None, [report.township_id])),
        counties=frozenset(filter(None, [report.county_id])),
    )
