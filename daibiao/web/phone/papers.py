"""A deputy drafts, signs, cosigns and rates suggestions; ratings bypass the unit."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import timedelta

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import Count
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.entries.known import Known
from daibiao.matters.drafts import save_draft, toggle_signature
from daibiao.matters.kinds.opinion_choices import Topic
from daibiao.matters.models import Opinion, Suggestion
from daibiao.matters.rules import warn_of_several_matters
from daibiao.matters.selectors import load_rounds, opinions_of_deputy, suggestions_for_deputy
from daibiao.matters.status import status_of
from daibiao.matters.steps.step import StepGone
from daibiao.matters.steps.suggestions import (
    DISSATISFIED_STATES,
    SuggestionState,
    state_of_suggestion,
)
from daibiao.registers.standing import Standing
from daibiao.registers.status import Status
from daibiao.web.handling.forms import StepContext
from daibiao.web.handling.steps import is_taken
from daibiao.web.kept import sent_or_typed
from daibiao.web.phone.access import Seat, seat_of
from daibiao.web.phone.paper_forms import OWN_FORMS, DraftForm
from daibiao.web.phone.words import word_of

HTTP_UNPROCESSABLE = 422
MAX_OPINIONS_EXPANDED = 10
# Steps that only the lead deputy takes, and the states that allow them.
LEAD_STEPS: Mapping[str, tuple[SuggestionState, ...]] = {
    "submit": (SuggestionState.DRAFT,),
    "rate": (SuggestionState.REPLIED, SuggestionState.RATED, *DISSATISFIED_STATES),
}
STEP_NAMES = {"submit": "签名提出", "rate": "评价答复"}
SUCCESS_MESSAGES = {"submit": "建议已提出。", "rate": "评价已提交。"}
MAX_CLUES = 5
BUTTONS = {"submit": "签名提出", "rate": "提交评价"}
WAITING_LABELS = {"submit": "草稿，等您签名提出", "rate": "已有答复，请您评价"}


@dataclass(frozen=True)
class PaperLine:
    paper: Suggestion
    state: SuggestionState
    verb: str  # the step awaiting this deputy, or ""
    words: str  # the status text
    status: Status


def line_of(seat: Seat, paper: Suggestion) -> PaperLine:
    state, is_mine = state_of_suggestion(paper), paper.lead_id == seat.person.pk
    waits = {SuggestionState.DRAFT: "submit", SuggestionState.REPLIED: "rate"}
    verb = waits.get(state, "") if is_mine else ""
    status = status_of(paper, seat.terms)
    words = "，".join(filter(None, (WAITING_LABELS.get(verb, status.state), status.time_left)))
    return PaperLine(paper, state, verb, words, status)


def asked_of(seat: Seat, lines: Iterable[PaperLine]) -> list[PaperLine]:
    """Return other deputies' drafts that this one has not cosigned."""
    drafts = [line for line in lines if line.state is SuggestionState.DRAFT]
    others = [line for line in drafts if line.paper.lead_id != seat.person.pk]
    signed = set(seat.person.cosponsored.values_list("pk", flat=True)) if others else set()
    return [line for line in others if line.paper.pk not in signed]


def _topic_clues(seat: Seat) -> list[tuple[str, int]]:
    """Return the subjects that residents raised most in the past year, with their counts."""
    rows = Opinion.objects.filter(
        township=seat.town,
        standing=Standing.CONFIRMED,
        received_on__gt=seat.today - timedelta(days=365),
    ).exclude(topic__in=("", Topic.OTHER))
    counts = rows.values_list("topic").annotate(count=Count("pk")).order_by("-count", "topic")
    return [(Topic(topic).label, count) for topic, count in counts[:MAX_CLUES]]


@require_safe
def papers(request: HttpRequest) -> HttpResponse:
    seat = seat_of(request)
    lines = [line_of(seat, paper) for paper in suggestions_for_deputy(seat.person, seat.today)]
    others = asked_of(seat, lines)
    heard = [word_of(seat, opinion) for opinion in opinions_of_deputy(seat.person)]
    context = {
        "seat": seat,
        "here": seat,
        "waiting": [line for line in lines if line.verb],
        "others": others,
        "clues": _topic_clues(seat),
        "heard": heard[:MAX_OPINIONS_EXPANDED],
        "heard_before": heard[MAX_OPINIONS_EXPANDED:],
        "rest": [line for line in lines if not line.verb and line not in others],
    }
    return render(request, "phone/suggestions.html", context)


@require_http_methods(["GET", "HEAD", "POST"])
def write(request: HttpRequest, pk: int | None = None) -> HttpResponse:
    """Create a draft, or edit one's own while it has no cosigners."""
    seat = seat_of(request)
    row = Suggestion(township=seat.town, lead=seat.person, in_session=False)
    if pk is not None:
        row = paper_of(seat, pk)
        if not may_change(seat, row):
            raise Http404
    form = DraftForm(sent_or_typed(request), instance=row)
    if request.method == "POST" and form.is_valid():
        paper = save_draft(paper=form.instance, on=seat.today, by=seat.author)
        messages.success(request, "草稿已记下。看一遍，签名以后才算提出。")
        return redirect(f"{reverse('my-paper', args=[paper.pk])}?written={pk or 'new'}")
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    context = {
        "seat": seat,
        "here": seat,
        "form": form,
        "draft": _draft_storage_key(seat, pk or "new"),
    }
    return render(request, "phone/write_suggestion.html", context, status=status)


def _draft_storage_key(seat: Seat, which: int | str) -> str:
    """Return the key under which the phone stores unsaved input."""
    return f"{seat.user.pk}:paper:{which}"


def may_change(seat: Seat, row: Suggestion) -> bool:
    is_draft = state_of_suggestion(row) is SuggestionState.DRAFT
    return is_draft and row.lead_id == seat.person.pk and not row.cosponsors.exists()


def may_be_signed(seat: Seat, row: Suggestion) -> bool:
    """Return whether the cosigning deadline is still open."""
    return row.cosign_until is not None and row.cosign_until >= seat.today


def paper_of(seat: Seat, pk: int) -> Suggestion:
    """Raises Http404 for one that is not theirs to see."""
    return get_object_or_404(suggestions_for_deputy(seat.person, seat.today), pk=pk)


@require_safe
def paper(request: HttpRequest, pk: int) -> HttpResponse:
    seat = seat_of(request)
    paper = paper_of(seat, pk)
    line, is_mine = line_of(seat, paper), paper.lead_id == seat.person.pk
    state = line.state
    names = list(paper.cosponsors.all())
    is_open = state is SuggestionState.DRAFT and may_be_signed(seat, paper)
    written = request.GET.get("written", "")
    context = {
        "seat": seat,
        "here": seat,
        "paper": paper,
        "status": line.status,
        "names": names,
        "steps": [(v, STEP_NAMES[v]) for v, at in LEAD_STEPS.items() if is_mine and state in at],
        "has_rated": state in LEAD_STEPS["rate"][1:],
        "may_change": may_change(seat, paper),
        "may_cosign": is_open and not is_mine,
        "others_may_sign": is_open and is_mine,
        "has_signed": seat.person in names,
        "turns": load_rounds(paper),
        "written": _draft_storage_key(seat, written) if written else "",
        "warning": warn_of_several_matters(paper.title, paper.content)
        if state is SuggestionState.DRAFT
        else "",
    }
    return render(request, "phone/suggestion.html", context)


@require_POST
def cosign(request: HttpRequest, pk: int) -> HttpResponse:
    seat = seat_of(request)
    paper = paper_of(seat, pk)
    try:
        signed = toggle_signature(paper=paper, person=seat.person, on=seat.today, by=seat.author)
    except ValidationError as error:
        messages.error(request, error.messages[0])
    except StepGone as error:
        messages.error(request, str(error))
    else:
        messages.success(request, "已附议。" if signed else "已撤回附议。")
    return redirect("my-paper", pk=pk)


@require_http_methods(["GET", "HEAD", "POST"])
def step(request: HttpRequest, pk: int, verb: str) -> HttpResponse:
    """Submit or rate a suggestion; only its lead deputy may."""
    seat = seat_of(request)
    paper = paper_of(seat, pk)
    if verb not in LEAD_STEPS or paper.lead_id != seat.person.pk:
        raise Http404
    back = redirect("my-paper", pk=pk)
    if state_of_suggestion(paper) not in LEAD_STEPS[verb]:
        messages.info(request, StepGone.__doc__ or "")
        return back
    step_context = StepContext(
        paper=paper, known=Known(seat.town, seat.today.year), today=seat.today
    )
    form = OWN_FORMS[verb](sent_or_typed(request), here=step_context)
    try:
        if is_taken(request, form, seat.author):
            messages.success(request, SUCCESS_MESSAGES[verb])
            return back
    except StepGone as error:
        messages.error(request, str(error))
        return back
    context = {"seat": seat, "here": seat, "paper": paper, "name": STEP_NAMES[verb], "form": form}
    context |= {
        "answered": verb == "rate",
        "turns": load_rounds(paper)[-1:],
        "button": BUTTONS[verb],
    }
    context["others_until"] = paper.cosign_until if may_be_signed(seat, paper) else None
    status = HTTP_UNPROCESSABLE if request.method == "POST" else 200
    return render(request, "phone/step.html", context, status=status)
