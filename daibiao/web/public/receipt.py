"""The receipt page (回执): a resident follows, rates, adds to or withdraws their opinion."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from http import HTTPStatus

from django import forms
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.consents.queries import consents_of
from daibiao.files.actions import IncomingFile
from daibiao.files.models import Attachment
from daibiao.lib.date_text import format_month_day
from daibiao.lib.masks import mask_number
from daibiao.lib.qr import svg
from daibiao.lib.refusal import Refused
from daibiao.matters.feedback import STATES_WITH_RESULT
from daibiao.matters.kinds.opinion_choices import Route
from daibiao.matters.kinds.satisfaction import Satisfaction
from daibiao.matters.models import Opinion
from daibiao.matters.status import DeadlineContext, status_of
from daibiao.matters.steps.opinions import OpinionState, state_of_opinion
from daibiao.registers.standing import Standing
from daibiao.registers.status import Status
from daibiao.slips.holder_actions import (
    ADDABLE,
    WITHDRAWABLE,
    add_details,
    parse_additions,
    rate_result,
    unpublish_opinion,
    withdraw_opinion,
)
from daibiao.slips.models import Slip
from daibiao.slips.queries import slip_of
from daibiao.slips.rules import MAX_VOICE_BYTES, find_referral, normalize_code
from daibiao.web.downloads import attachment_response
from daibiao.web.form_input import cleaned_or_refused
from daibiao.web.public.forms import AdditionForm, RatingForm, SlipActionForm, error_text
from daibiao.web.public.qr_codes import public_phone_of
from daibiao.web.site import public_url

STATE_LABELS = {
    OpinionState.RECEIVED: "收到了，正在看该交给谁办",
    OpinionState.ROUTED: "已收到，即将交承办单位",
    OpinionState.HANDLED: "正在办",
    OpinionState.MERGED: "别人也说了这件事，放在一起办",
    OpinionState.RESULTED: "有结果了，请您看看",
    OpinionState.CLOSED: "办好了",
    OpinionState.EXPLAINED: "这件事办不了，原因在下面",
    OpinionState.ANSWERED: "已经答复",
    OpinionState.TO_SUGGESTION: "代表把它写成了正式建议，由政府答复",
    OpinionState.TO_TOPIC: "已列入人大议题或民生实事项目",
    OpinionState.REFERRED: "此事由其他部门受理，已转交",
}
WAITING = frozenset(
    {OpinionState.RECEIVED, OpinionState.ROUTED, OpinionState.HANDLED, OpinionState.MERGED}
)
NO_ANSWER = "答复内容没有登记，请问镇人大干事。"
WITHDRAWN_LABEL = "这条留言已撤回或未受理"
ROUTE_LABELS = {Route.VILLAGE: "村里", Route.COUNTY: "县里"}
NUMBER = re.compile(r"\d{7,}")

RATING_ICONS = {
    Satisfaction.SATISFIED: "smile",
    Satisfaction.BASICALLY: "plain",
    Satisfaction.DISSATISFIED: "frown",
}
CONFIRMATIONS = {
    "add": "补充内容已收到，经办人会看到。",
    "rate": "评价已收到，谢谢您。",
    "withdraw": "已撤回。",
    "hide": "您说的话不再公开，别人看不到了。",
}


# An opinion's progress as the resident sees it, without names or phone numbers.


@dataclass(frozen=True)
class ProgressStep:
    """One step of the timeline; `kind` is its CSS class: done, now or next."""

    name: str
    kind: str
    on: date | None = None
    text: str = ""


@dataclass(frozen=True)
class SlipProgress:
    state: str
    is_waiting: bool
    marks: tuple[ProgressStep, ...]
    may_rate: bool
    status_text: str  # the opinion's text; empty until the office has read it
    added: tuple[tuple[str, str], ...] = ()  # later additions: (date, text)


def build_progress(opinion: Opinion, status: Status) -> SlipProgress:
    """Return the state, timeline and masked text that the slip page shows."""
    if opinion.standing != Standing.CONFIRMED:
        return SlipProgress(
            WITHDRAWN_LABEL, is_waiting=False, marks=(), may_rate=False, status_text=""
        )
    state, reworks = state_of_opinion(opinion), list(opinion.reworks.all())
    last = reworks[-1] if reworks else opinion
    was_read = state is not OpinionState.RECEIVED
    is_open = bool(reworks) and not last.resulted_on
    current_state = OpinionState(status.state) if reworks and not is_open else state
    label = "您不满意，正在重新办理" if is_open else STATE_LABELS[current_state]
    return SlipProgress(
        state=label,
        is_waiting=is_open or state in WAITING,
        marks=(*_first_round_steps(opinion, state), *_rework_steps(opinion)),
        may_rate=state in STATES_WITH_RESULT and not is_open and not last.satisfaction,
        status_text=_mask_personal_data(opinion, opinion.content) if was_read else "",
        added=tuple(
            (on, _mask_personal_data(opinion, w) if was_read else "")
            for on, w in parse_additions(opinion)
        ),
    )


def _first_round_steps(opinion: Opinion, state: OpinionState) -> Iterator[ProgressStep]:
    yield ProgressStep("收到", "done", opinion.received_on)
    on_spot = state is OpinionState.ANSWERED
    if opinion.handed_over_on or (state in STATES_WITH_RESULT and not on_spot):
        handler = str(
            opinion.unit or ROUTE_LABELS.get(Route(opinion.route or Route.TOWNSHIP), "镇上")
        )
        yield ProgressStep("交给谁办", "done", opinion.handed_over_on, handler)
    elif state in WAITING:
        yield ProgressStep("交给谁办", "now")
    if state is OpinionState.TO_SUGGESTION:
        yield from _suggestion_steps(opinion)
    if opinion.resulted_on or state in STATES_WITH_RESULT:
        name = "当场答复" if on_spot else "怎么办的"
        is_due = state in STATES_WITH_RESULT and not on_spot
        words = opinion.answer or (NO_ANSWER if is_due else "")
        yield ProgressStep(name, "done", opinion.resulted_on, words)
    elif state in WAITING:
        yield ProgressStep("怎么办的", "now" if opinion.handed_over_on else "next")
    if opinion.satisfaction:
        yield ProgressStep("您来评", "done", opinion.told_on, opinion.get_satisfaction_display())
    elif state in WAITING | STATES_WITH_RESULT:
        yield ProgressStep("您来评", "now" if state in STATES_WITH_RESULT else "next")


def _suggestion_steps(opinion: Opinion) -> Iterator[ProgressStep]:
    """Yield the steps of the suggestions made from this opinion; only public replies are quoted."""
    for suggestion in opinion.suggestions.filter(standing=Standing.CONFIRMED).order_by("pk"):
        yield ProgressStep("代表写成了正式建议", "done", suggestion.received_on, suggestion.title)
        if suggestion.replied_on is None:
            yield ProgressStep("政府答复", "now", None, _describe_deadline(suggestion.due_on))
            continue
        letter = suggestion.letters.order_by("-round").first() if suggestion.published_on else None
        reply = letter.words if letter else "已经答复代表，代表会把结果告诉您"
        yield ProgressStep("政府答复", "done", suggestion.replied_on, reply)


def _rework_steps(opinion: Opinion) -> Iterator[ProgressStep]:
    for rework in opinion.reworks.all():
        yield ProgressStep("您不满意，退回重新办理", "done", rework.asked_on, rework.why)
        if rework.resulted_on:
            yield ProgressStep("重新办的结果", "done", rework.resulted_on, rework.answer)
            rated = rework.get_satisfaction_display()
            yield ProgressStep("您再评", "done" if rated else "now", rework.told_on, rated)
        else:
            yield ProgressStep("重新办的结果", "now", None, _describe_deadline(rework.due_on))


def _describe_deadline(day: date | None) -> str:
    return f"{format_month_day(day)}以前告诉您" if day else ""


def _mask_personal_data(opinion: Opinion, text: str) -> str:
    """Return `text` without the speaker's name and long numbers, or "" if it is confidential.

    A printed slip may be read by others.
    """
    if opinion.secret:
        return ""
    masked = text.replace(opinion.speaker, "本人") if opinion.speaker else text
    return NUMBER.sub(lambda match: mask_number(match.group()), masked)


# The receipt page.


@require_safe
@never_cache
def find_slip(request: HttpRequest) -> HttpResponse:
    """Ask for a slip number and redirect to its page."""
    typed = normalize_code(request.GET.get("code", ""))
    return redirect("slip", code=typed) if typed else render(request, "public/find_receipt.html")


@csrf_exempt  # the secret number is the only credential; no cookie is used
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def show_slip(request: HttpRequest, code: str) -> HttpResponse:
    """Show the slip or one of its result photos, or apply the posted action."""
    slip = slip_of(code)
    if slip is None:
        return render(
            request, "public/find_receipt.html", {"typed": code}, status=HTTPStatus.NOT_FOUND
        )
    if (photo := request.GET.get("photo", "")).isalnum():
        return attachment_response(
            request, get_object_or_404(_result_photos(slip.opinion).filter(digest=photo)[:1])
        )
    if request.method != "POST":
        return _render_slip(request, slip)
    form: forms.Form | None = None
    try:
        action = cleaned_or_refused(SlipActionForm(request.POST))["act"]
        if action == "withdraw":
            withdraw_opinion(slip=slip)
        elif action == "hide":
            unpublish_opinion(slip=slip, on=timezone.localdate())
        elif action == "add":
            form = AdditionForm(request.POST, auto_id="%s")
            _add(slip, form)
        else:
            form = RatingForm(request.POST, request.FILES, auto_id="%s")
            _rate(slip, form)
    except Refused as error:
        return _render_slip(request, slip, str(error), form)
    return redirect(f"{reverse('slip', args=[slip.code])}?done={action}")


def _result_photos(opinion: Opinion) -> QuerySet[Attachment]:
    """Return the photographs of the finished work, and nothing else that is attached."""
    rows = (
        [opinion.pk, opinion.merged_into_id or opinion.pk]
        if opinion.standing == Standing.CONFIRMED
        else []
    )
    return Attachment.objects.filter(
        table=Opinion._meta.label, row__in=rows, shows_result=True
    ).order_by("-pk")


def _rate(slip: Slip, form: RatingForm) -> None:
    """Record the rating. Raises Refused."""
    if not form.is_valid():
        raise Refused(error_text(form))
    file = next((file for file in form.cleaned_data["voice"] if file.size), None)
    rate_result(
        slip=slip,
        voice=IncomingFile("评价录音", file.read(MAX_VOICE_BYTES + 1)) if file else None,
        satisfaction=form.cleaned_data["rating"],
        why=form.cleaned_data["why"],
        on=timezone.localdate(),
    )


def _add(slip: Slip, form: AdditionForm) -> None:
    """Record the addition. Raises Refused."""
    if not form.is_valid():
        raise Refused(error_text(form))
    add_details(slip=slip, addition=form.cleaned_data["words"], on=timezone.localdate())


def _render_slip(
    request: HttpRequest, slip: Slip, error: str = "", sent: forms.Form | None = None
) -> HttpResponse:
    """Render the receipt; after an `error`, with status 422 and the input of the form `sent`."""
    opinion = slip.opinion
    opinion.refresh_from_db()
    opinion_status = status_of(opinion, DeadlineContext.load(slip.township, timezone.localdate()))
    progress, state = build_progress(opinion, opinion_status), state_of_opinion(opinion)
    url = public_url(request, reverse("slip", args=[slip.code]))
    context = {
        "slip": slip,
        "town": slip.township,
        "home": opinion.home,
        "phone": public_phone_of(opinion.home),
        "way": progress,
        "status": opinion_status,
        "answer": opinion.latest_round().answer,
        "photos": _result_photos(opinion),
        "elsewhere": find_referral(opinion.content) if progress.is_waiting else None,
        "picture": svg(url, "回执的二维码") if url else "",
        "may_add": bool(progress.marks) and state in ADDABLE,
        "is_shown": any(
            consent.withdrawn_on is None for consent in consents_of(Opinion, [opinion.pk])
        ),
        "may_withdraw": bool(progress.marks) and state in WITHDRAWABLE,
        "faces": [(value, value.label, icon) for value, icon in RATING_ICONS.items()],
        "rating": sent if isinstance(sent, RatingForm) else RatingForm(auto_id="%s"),
        "addition": sent if isinstance(sent, AdditionForm) else AdditionForm(auto_id="%s"),
        "is_paper": "paper" in request.GET,
        "wrong": error,
        "done": CONFIRMATIONS.get(request.GET.get("done", ""), ""),
    }
    status = HTTPStatus.UNPROCESSABLE_ENTITY if error else HTTPStatus.OK
    return render(request, "public/receipt.html", context, status=status)
