"""What was handed to a unit: the list, one suggestion, its steps and its letter."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from django.contrib import messages
from django.db import transaction
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.entries.known import Known
from daibiao.files.models import Attachment
from daibiao.files.queries import files_of
from daibiao.files.rules import NotTaken
from daibiao.lib.masks import mask_phones
from daibiao.matters.kinds.handlings import Part
from daibiao.matters.models import Handling, Suggestion
from daibiao.matters.queries import due_next
from daibiao.matters.selectors import load_rounds, opinions_of_unit, suggestions_of_unit
from daibiao.matters.status import Terms, status_of
from daibiao.matters.steps import WORKFLOWS
from daibiao.matters.steps.step import Actor, Step, StepGone
from daibiao.matters.steps.suggestions import IN_PROGRESS, state_of_suggestion
from daibiao.messages.queries import unread
from daibiao.places.limits import limits_of
from daibiao.registers.due import Limits
from daibiao.registers.status import Party
from daibiao.reminders.queries import clock_of, urged_lately
from daibiao.reminders.worklists import open_at_unit
from daibiao.web.attached import with_file
from daibiao.web.handling.forms import StepContext, StepForm
from daibiao.web.handling.letters import letter_of, letters_of
from daibiao.web.handling.steps import form_for, is_taken
from daibiao.web.handling.units import PATTERNS
from daibiao.web.unit.access import Bench, bench_of
from daibiao.web.unit.items import link_to
from daibiao.web.unit.photos import MOST_PHOTOS, add_photos

HTTP_UNPROCESSABLE = 422
MAX_DONE = 100
WITH_PHOTOS = frozenset({"reply", "assist"})
LEAD_VERBS = frozenset({"accept", "consult", "reply", "ask-return", "ask-longer"})
ASSISTING_VERBS = frozenset({"accept", "assist", "ask-return"})
SUGGESTIONS = "suggestions"


@dataclass(frozen=True)
class Task:
    """One suggestion as its unit sees it; `ends` is the day by which the unit itself is due."""

    paper: Suggestion
    part: str
    began: date | None
    ends: date | None
    is_open: bool


@require_safe
def tasks(request: HttpRequest) -> HttpResponse:
    bench = bench_of(request)
    statuses = open_at_unit(bench.unit, Terms.load(bench.town, bench.today))
    urged = urged_lately(bench.town, bench.today)
    dues = [(status, status.due) for status in statuses if status.due]
    dues.sort(key=lambda pair: pair[1].is_backlog)
    at_work = {(due.register, due.row) for status, due in dues if not status.item}
    papers = suggestions_of_unit(bench.unit).order_by("-handed_over_on").values_list("pk", "title")
    opinions = (
        opinions_of_unit(bench.unit).exclude(result="open").reverse().values_list("pk", "content")
    )
    context = {
        "bench": bench,
        "here": bench,
        "tasks": [
            (status, mask_phones(due.title), link_to(due, status.item), clock_of(due) in urged)
            for status, due in dues
        ],
        "asked": sum(status.is_with(Party.PRESIDIUM) for status in statuses),
        "done": [
            (pk, title) for pk, title in papers[:MAX_DONE] if (SUGGESTIONS, pk) not in at_work
        ],
        "resulted": [
            (pk, mask_phones(text))
            for pk, text in opinions[:MAX_DONE]
            if ("opinions", pk) not in at_work
        ],
        "unread": unread(bench.user),
    }
    return render(request, "unit/tasks.html", context)


def _task(bench: Bench, paper: Suggestion, limits: Limits) -> Task:
    state = state_of_suggestion(paper)
    is_lead = paper.lead_unit_id == bench.unit.pk
    handling = _current_handling(bench, paper)
    is_open = state in IN_PROGRESS and (is_lead or handling is None or handling.replied_on is None)
    due = due_next(paper, bench.today, limits) if is_open else None
    part = Part.LEAD if is_lead else Part.ASSIST
    return Task(paper, part.label, due.began if due else None, due.ends if due else None, is_open)


def _current_handling(bench: Bench, paper: Suggestion) -> Handling | None:
    """Return None if only the register names the unit, which has not acted yet."""
    return paper.handlings.filter(unit=bench.unit, ended_on=None).first()


def steps_for(bench: Bench, paper: Suggestion) -> Sequence[Step]:
    """Return the unit's next steps: the lead replies to the deputy, others to the lead."""
    verbs = LEAD_VERBS if paper.lead_unit_id == bench.unit.pk else ASSISTING_VERBS
    handling = _current_handling(bench, paper)
    done = {"accept"} if handling is not None and handling.accepted_on else set()
    steps = WORKFLOWS[SUGGESTIONS].next_steps(paper)
    return [s for s in steps if s.who is Actor.UNIT and s.verb in verbs - done]


@require_safe
def paper(request: HttpRequest, pk: int) -> HttpResponse:
    bench = bench_of(request)
    paper = get_object_or_404(suggestions_of_unit(bench.unit), pk=pk)
    context = {
        "bench": bench,
        "here": bench,
        "paper": paper,
        "task": _task(bench, paper, limits_of(bench.town, bench.today)),
        "status": status_of(paper, Terms.load(bench.town, bench.today)),
        "mine": _current_handling(bench, paper),
        "parts": paper.handlings.filter(ended_on=None).select_related("unit"),
        "steps": steps_for(bench, paper),
        "turns": load_rounds(paper),
        "files": files_of(paper),
        "letters": [(k, name) for k, name in letters_of(paper) if k == "reply"],
    }
    return render(request, "unit/suggestion.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def step(request: HttpRequest, pk: int, verb: str) -> HttpResponse:
    bench = bench_of(request)
    paper = get_object_or_404(suggestions_of_unit(bench.unit), pk=pk)
    chosen = next((step for step in WORKFLOWS[SUGGESTIONS].steps if step.verb == verb), None)
    if chosen is None or chosen.who is not Actor.UNIT:
        raise Http404
    back = redirect("unit-paper", pk=pk)
    if chosen not in steps_for(bench, paper):
        messages.info(request, StepGone.__doc__ or "")
        return back
    known = Known(bench.town, bench.today.year)
    like = request.GET.get("like", "")
    step_context = StepContext(
        paper=paper, known=known, today=bench.today, unit=bench.unit, like=like
    )
    form = form_for(request, verb, step_context)
    try:
        if _take_step(request, bench, paper, form):
            messages.success(request, chosen.says_done)
            return back
    except StepGone as error:
        messages.error(request, str(error))
        return back
    except NotTaken as error:
        form.add_error(None, str(error))
    patterns = PATTERNS if verb == "reply" else ()
    context = {
        "bench": bench,
        "here": bench,
        "paper": paper,
        "step": chosen,
        "form": form,
        "patterns": patterns,
        "most": MOST_PHOTOS if verb in WITH_PHOTOS else 0,
    }
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "unit/step.html", context, status=status)


@transaction.atomic
def _take_step(request: HttpRequest, bench: Bench, suggestion: Suggestion, form: StepForm) -> bool:
    """Save the step and its photos, or neither. Raises StepGone, NotTaken."""
    if not is_taken(request, form, bench.author):
        return False
    add_photos(request, bench, suggestion)
    return True


@require_safe
def file(request: HttpRequest, pk: int, file: int) -> HttpResponse:
    """Serve an attachment of this suggestion. Raises Http404 for any other."""
    paper = get_object_or_404(suggestions_of_unit(bench_of(request).unit), pk=pk)
    attachments = Attachment.objects.filter(table=paper._meta.label, row=paper.pk)
    return with_file(request, get_object_or_404(attachments, pk=file))


@require_safe
def letter(request: HttpRequest, pk: int) -> FileResponse:
    """The reply as a Word file, to be printed, signed and sealed."""
    bench = bench_of(request)
    paper = get_object_or_404(suggestions_of_unit(bench.unit), pk=pk)
    return letter_of(paper, "reply", bench.today)
