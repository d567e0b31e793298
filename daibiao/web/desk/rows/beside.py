"""Workflow steps that have their own form, because they need more than the register's columns."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone

from daibiao.entries.book_row import BookRow
from daibiao.matters.kinds.handlings import Request
from daibiao.matters.models import Opinion
from daibiao.matters.selectors import open_opinion_requests, open_requests
from daibiao.matters.steps import WORKFLOWS
from daibiao.matters.steps.step import Step, StepGone
from daibiao.web.desk.access import Desk
from daibiao.web.desk.rows.asking import known_to, title_of
from daibiao.web.desk.rows.on_paper import decided, is_on_paper
from daibiao.web.handling.forms import StepContext, StepForm
from daibiao.web.handling.opinions import FORMS as OF_OPINIONS
from daibiao.web.handling.opinions import HeldOpinion, OpinionForm
from daibiao.web.handling.steps import form_for, is_taken
from daibiao.web.handling.units import PATTERNS
from daibiao.web.kept import sent_or_typed

HTTP_UNPROCESSABLE = 422


def step_beside(request: HttpRequest, desk: Desk, entry: BookRow, chosen: Step) -> HttpResponse:
    known, today = known_to(desk), timezone.localdate()
    back = redirect("row", slug=entry.slug, pk=entry.row.pk)
    steps = WORKFLOWS[entry.slug].next_steps(entry.row)
    if request.method == "GET" and chosen not in steps:
        messages.info(request, StepGone.__doc__ or "")
        return back
    form: StepForm | OpinionForm
    if isinstance(entry.row, Opinion):
        held = HeldOpinion(opinion=entry.row, known=known, today=today)
        form = OF_OPINIONS[chosen.verb](sent_or_typed(request), here=held)
        requests = list[Request](open_opinion_requests(entry.row))
    else:
        step_context = StepContext(
            paper=entry.row, known=known, today=today, like=request.GET.get("like", "")
        )
        form = form_for(request, chosen.verb, step_context)
        requests = list(open_requests(entry.row))
    try:
        if is_taken(request, form, decided(request, desk, chosen)):
            messages.success(request, chosen.says_done)
            return back
    except StepGone as error:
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
        "others": [step for step in steps if step is not chosen and desk.takes(step)],
    }
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "desk/rows/handling_step.html", context, status=status)
