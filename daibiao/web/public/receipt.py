"""The receipt page (回执): a resident follows, rates, adds to or withdraws their opinion."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from http import HTTPStatus

from django import forms
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.consents.queries import consents_of
from daibiao.core.files.actions import IncomingFile
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.status import Party, Status
from daibiao.lib.date_text import format_month_day
from daibiao.lib.masks import mask_long_numbers
from daibiao.lib.qr import svg
from daibiao.lib.refusal import Refused
from daibiao.office.entries.decisions import SUGGESTIONS, records_of
from daibiao.records.catalogue.reader import OUTSIDER
from daibiao.records.matters.additions import parse_additions
from daibiao.records.matters.feedback import STATES_WITH_RESULT
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Result
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.matters.opinion_rounds import (
    OpinionRound,
    assignment_days,
    result_files,
    rounds_of,
)
from daibiao.records.matters.status import REJECTED_AGAIN, REOPENED, DeadlineContext, status_of
from daibiao.records.matters.steps.opinions import OpinionState, state_of_opinion
from daibiao.records.submissions.holder_actions import (
    ADDABLE,
    WITHDRAWABLE,
    add_details,
    rate_result,
    unpublish_opinion,
    withdraw_opinion,
)
from daibiao.records.submissions.models import Slip
from daibiao.records.submissions.queries import slip_of
from daibiao.records.submissions.rules import MAX_VOICE_BYTES, find_referral, normalize_code
from daibiao.web.downloads import attachment_response
from daibiao.web.form_input import cleaned_or_refused
from daibiao.web.form_safety.chosen_files import restore_files
from daibiao.web.office_wording import activate_wording
from daibiao.web.public.forms import AdditionForm, RatingForm, SlipActionForm, error_text
from daibiao.web.public.qr_codes import public_phone_of
from daibiao.web.readers import set_reader
from daibiao.web.site import public_url

STATE_LABELS: dict[str, str] = {
    OpinionState.RECEIVED: "收到了，正在看该交给谁办",
    OpinionState.ROUTED: "已收到，即将交承办单位",
    OpinionState.HANDLED: "正在办",
    OpinionState.ASKED: "正在办",
    REOPENED: "您不满意，正在重新办理",
    REJECTED_AGAIN: "正在研究交给谁再办",
    OpinionState.MERGED: "别人也说了这件事，放在一起办",
    OpinionState.RESULTED: "有结果了，请您评价",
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
RESULT = "办理结果"
NEW_RESULT = "重新办理的结果"
TO_RATE = "请您评价"
RATED = "您的评价"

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
    outlook: str = ""  # what happens next, and by when


def build_progress(
    opinion: Opinion, status: Status, rounds: Sequence[OpinionRound]
) -> SlipProgress:
    """Return the state, timeline and masked text that the slip page shows."""
    if opinion.standing != Standing.CONFIRMED:
        return SlipProgress(
            WITHDRAWN_LABEL, is_waiting=False, marks=(), may_rate=False, status_text=""
        )
    state, (first, *later), present = state_of_opinion(opinion), rounds, rounds[-1]
    was_read = state is not OpinionState.RECEIVED or bool(opinion.interim_on)
    is_open = bool(later) and not present.row.resulted_on
    may_rate = state in STATES_WITH_RESULT and not is_open and not present.row.satisfaction
    is_waiting = is_open or state in WAITING
    is_with_deputy = not later and status.is_owed_by(Party.DEPUTY, opinion.addressee_id)
    return SlipProgress(
        state="代表会答复您" if is_with_deputy else STATE_LABELS[status.state],
        is_waiting=is_waiting,
        marks=(*_first_round_steps(opinion, state, first), *_later_round_steps(opinion, later)),
        may_rate=may_rate,
        status_text=_mask_personal_data(opinion, opinion.content) if was_read else "",
        added=tuple(
            (on, _mask_personal_data(opinion, w) if was_read else "")
            for on, w in parse_additions(opinion)
        ),
        outlook=_describe_wait(opinion, status, present) if is_waiting else "",
    )


def _describe_wait(opinion: Opinion, status: Status, present: OpinionRound) -> str:
    """Say who is at work, and the date that the resident was promised if it is still ahead."""
    if status.is_owed_by(Party.DEPUTY, opinion.addressee_id):
        deputy = status.relay_to or status.holder
        if opinion.interim_on:
            return f"{deputy}{format_month_day(opinion.interim_on)}回话：{opinion.interim_reply}"
        return f"镇人大正在转告{deputy}。" if status.relay_to else f"已交给{deputy}。"
    if status.left_by:
        return f"{status.why_with_office}，由镇人大接着办理。"
    if not present.handler or not present.began_on:
        return ""
    ends = present.row.due_on
    if ends is None:
        return f"{present.handler}正在办理。"
    if ends < status.today:
        return f"{present.handler}正在办理，已过了原定的{format_month_day(ends)}。"
    return f"{present.handler}正在办理，{_describe_deadline(ends)}。"


def _first_round_steps(
    opinion: Opinion, state: OpinionState, first: OpinionRound
) -> Iterator[ProgressStep]:
    yield ProgressStep("收到", "done", opinion.received_on)
    on_spot = opinion.result == Result.ANSWERED or state is OpinionState.ANSWERED
    if opinion.handed_over_on or (state in STATES_WITH_RESULT and not on_spot):
        yield ProgressStep("交给谁办", "done", first.began_on, first.handler or "镇上")
    elif state in WAITING:
        yield ProgressStep("交给谁办", "now")
    if state is OpinionState.TO_SUGGESTION:
        yield from _suggestion_steps(opinion)
    if opinion.resulted_on or state in STATES_WITH_RESULT:
        is_due = state in STATES_WITH_RESULT and not on_spot
        words = opinion.answer or (NO_ANSWER if is_due else "")
        yield ProgressStep("答复" if on_spot else RESULT, "done", opinion.resulted_on, words)
    elif state in WAITING:
        yield ProgressStep(RESULT, "now" if opinion.handed_over_on else "next")
    if opinion.satisfaction:
        yield ProgressStep(RATED, "done", opinion.told_on, opinion.get_satisfaction_display())
    elif state in WAITING | STATES_WITH_RESULT and not opinion.related("reworks"):
        yield ProgressStep(TO_RATE, "now" if state in STATES_WITH_RESULT else "next")


def _suggestion_steps(opinion: Opinion) -> Iterator[ProgressStep]:
    """Yield the steps of the suggestions made from this opinion; only public replies are quoted."""
    for suggestion in records_of(opinion, SUGGESTIONS).filter(standing=Standing.CONFIRMED):
        yield ProgressStep("代表写成了正式建议", "done", suggestion.received_on, suggestion.title)
        if suggestion.replied_on is None:
            yield ProgressStep("政府答复", "now", None, _describe_deadline(suggestion.due_on))
            continue
        is_public = suggestion.published_on and suggestion.published_on <= timezone.localdate()
        letter = suggestion.letters.order_by("-round").first() if is_public else None
        reply = letter.words if letter else "已经答复代表，代表会把结果告诉您"
        yield ProgressStep("政府答复", "done", suggestion.replied_on, reply)


def _later_round_steps(opinion: Opinion, rounds: Sequence[OpinionRound]) -> Iterator[ProgressStep]:
    assigned = assignment_days(opinion)
    for one in rounds:
        row = one.row
        objection = "" if opinion.secret else one.objection
        yield ProgressStep("您不满意，退回重新办理", "done", one.began_on, objection)
        if one.handler:
            yield ProgressStep("交给谁办", "done", assigned[one.number], one.handler)
        else:
            yield ProgressStep("交给谁办", "now")
        if not row.resulted_on:
            yield ProgressStep(NEW_RESULT, "now" if one.handler else "next")
            continue
        yield ProgressStep(NEW_RESULT, "done", row.resulted_on, one.answer)
        if row.satisfaction:
            yield ProgressStep(RATED, "done", row.told_on, row.get_satisfaction_display())
        elif one is rounds[-1]:
            yield ProgressStep(TO_RATE, "now")


def _describe_deadline(day: date | None) -> str:
    return f"{format_month_day(day)}以前告诉您" if day else ""


def _mask_personal_data(opinion: Opinion, text: str) -> str:
    """Return `text` without the speaker's name and long numbers, or "" if it is confidential.

    A printed slip may be read by others.
    """
    if opinion.secret:
        return ""
    masked = text.replace(opinion.speaker, "本人") if opinion.speaker else text
    return mask_long_numbers(masked)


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
        return _serve_result_file(request, slip.opinion, photo)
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
            restore_files(request)
            form = RatingForm(request.POST, request.FILES, auto_id="%s")
            _rate(slip, form)
    except Refused as error:
        return _render_slip(request, slip, str(error), form)
    return redirect(f"{reverse('slip', args=[slip.code])}?done={action}")


def _serve_result_file(request: HttpRequest, opinion: Opinion, digest: str) -> HttpResponse:
    """Serve a photograph or recording of a result. Raises Http404 for anything else attached."""
    for file in result_files(opinion):
        if file.digest == digest:
            return attachment_response(request, file)
    raise Http404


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
    activate_wording(slip.township)
    set_reader(OUTSIDER, [slip.township_id])
    opinion = slip.opinion
    opinion.refresh_from_db()
    opinion_status = status_of(opinion, DeadlineContext.load(slip.township, timezone.localdate()))
    rounds = rounds_of(opinion, result_files(opinion))
    progress, state = build_progress(opinion, opinion_status, rounds), state_of_opinion(opinion)
    url = public_url(request, reverse("slip", args=[slip.code]))
    context = {
        "slip": slip,
        "town": slip.township,
        "home": opinion.own_home,
        "phone": public_phone_of(opinion.own_home),
        "way": progress,
        "status": opinion_status,
        "answer": rounds[-1].answer,
        "photos": [file for file in rounds[-1].files if file.is_picture],
        "voices": [file for file in rounds[-1].files if file.is_voice],
        "elsewhere": find_referral(opinion.own_words) if progress.is_waiting else None,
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
