"""Workflow steps that have their own form, because they need more than the register's columns."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone

from daibiao.entries.book_row import RegisterRow
from daibiao.matters.kinds.handlings import Request
from daibiao.matters.models import Opinion
from daibiao.matters.selectors import open_opinion_requests, open_requests
from daibiao.matters.steps import WORKFLOWS
from daibiao.matters.steps.step import Step, StepUnavailable
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rows.asking import lookups_for, title_of
from daibiao.web.desk.rows.on_paper import deciding_author, is_on_paper
from daibiao.web.handling.forms import StepContext, StepForm
from daibiao.web.handling.opinions import FORMS as OF_OPINIONS
from daibiao.web.handling.opinions import OpinionForm, OpinionStepContext
from daibiao.web.handling.steps import build_step_form, try_step
from daibiao.web.handling.units import PATTERNS
from daibiao.web.kept import posted_or_saved

HTTP_UNPROCESSABLE = 422


def handle_custom_step(
    request: HttpRequest, desk: Desk, entry: RegisterRow, chosen: Step
) -> HttpResponse:
    known, today = lookups_for(desk), timezone.localdate()
    back = redirect("row", slug=entry.slug, pk=entry.row.pk)
    steps = WORKFLOWS[entry.slug].next_steps(entry.row)
    if request.method == "GET" and chosen not in steps:
        messages.info(request, StepUnavailable.__doc__ or "")
        return back
    form: StepForm | OpinionForm
    if isinstance(entry.row, Opinion):
        held = OpinionStepContext(opinion=entry.row, known=known, today=today)
        form = OF_OPINIONS[chosen.verb](posted_or_saved(request), here=held)
        requests = list[Request](open_opinion_requests(entry.row))
    else:
        step_context = StepContext(
            suggestion=entry.row, known=known, today=today, like=request.GET.get("like", "")
        )
        form = build_step_form(request, chosen.verb, step_context)
        requests = list(open_requests(entry.row))
    try:
        if try_step(request, form, deciding_author(request, desk, chosen)):
            messages.success(request, chosen.success_message)
            return back
    except StepUnavailable as error:
        messages.error(request, str(error))
        return back
    context = {
        "desk": desk,
        "book": entry.register,
        "row": entry.row,
        "title": title_of(entry),
        "step": chosen,
        "form": form,
        "units": known.units,
        "on_paper": is_on_paper(request, desk, chosen),
        "requests": requests,
        "patterns": PATTERNS if chosen.verb == "reply" else (),
        "others": [step for step in steps if step is not chosen and desk.may_take_step(step)],
    }
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "desk/rows/beside.html", context, status=status)
