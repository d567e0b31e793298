"""The slip page (回执): its holder follows, rates, adds to or withdraws the opinion."""

from __future__ import annotations

from collections.abc import Callable

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.consents.queries import consents_of
from daibiao.files.actions import Brought
from daibiao.files.models import Attachment
from daibiao.lib.qr import svg
from daibiao.lib.refusal import Refused
from daibiao.matters.kinds.satisfaction import Satisfaction
from daibiao.matters.models import Opinion
from daibiao.matters.status import Terms, status_of
from daibiao.matters.steps.opinions import state_of_opinion
from daibiao.registers.standing import Standing
from daibiao.slips.holder_actions import (
    ADDABLE,
    WITHDRAWABLE,
    add_details,
    rate_result,
    unpublish_opinion,
    withdraw_opinion,
)
from daibiao.slips.models import Slip
from daibiao.slips.queries import slip_of
from daibiao.slips.rules import MAX_ADDITION_LENGTH, MAX_VOICE_BYTES, find_referral, normalize_code
from daibiao.web.attached import with_file
from daibiao.web.public.progress import build_progress
from daibiao.web.public.qr_codes import public_phone_of
from daibiao.web.site import link_to

RATING_ICONS = {
    Satisfaction.SATISFIED: "smile",
    Satisfaction.BASICALLY: "plain",
    Satisfaction.DISSATISFIED: "frown",
}
BAD = 422
CONFIRMATIONS = {
    "add": "补充内容已收到，经办人会看到。",
    "rate": "评价已收到，谢谢您。",
    "withdraw": "已撤回。",
    "hide": "您说的话不再公开，别人看不到了。",
}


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
        return render(request, "public/find_receipt.html", {"typed": code}, status=404)
    if (photo := request.GET.get("photo", "")).isalnum():
        return with_file(
            request, get_object_or_404(_result_photos(slip.opinion).filter(digest=photo)[:1])
        )
    if request.method != "POST":
        return _render_slip(request, slip)
    try:
        ACTIONS.get(request.POST.get("act", ""), _rate)(slip, request)
    except Refused as error:
        return _render_slip(request, slip, str(error), BAD)
    action = request.POST.get("act", "")
    return redirect(
        f"{reverse('slip', args=[slip.code])}?done={action if action in CONFIRMATIONS else ''}"
    )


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


def _rate(slip: Slip, request: HttpRequest) -> None:
    why = request.POST.get("why", "").replace("\0", "")
    file = request.FILES.get("voice")
    voice = Brought("评价录音", file.read(MAX_VOICE_BYTES + 1)) if file and file.size else None
    rate_result(
        slip=slip,
        voice=voice,
        satisfaction=request.POST.get("rating", ""),
        why=why,
        on=timezone.localdate(),
    )


def _add(slip: Slip, request: HttpRequest) -> None:
    add_details(
        slip=slip, words=request.POST.get("words", "").replace("\0", ""), on=timezone.localdate()
    )


def _withdraw(slip: Slip, request: HttpRequest) -> None:
    del request
    withdraw_opinion(slip=slip)


def _hide(slip: Slip, request: HttpRequest) -> None:
    del request
    unpublish_opinion(slip=slip, on=timezone.localdate())


ACTIONS: dict[str, Callable[[Slip, HttpRequest], None]] = {
    "rate": _rate,
    "add": _add,
    "withdraw": _withdraw,
    "hide": _hide,
}


def _render_slip(
    request: HttpRequest, slip: Slip, error: str = "", status: int = 200
) -> HttpResponse:
    opinion = slip.opinion
    opinion.refresh_from_db()
    opinion_status = status_of(opinion, Terms.load(slip.township, timezone.localdate()))
    progress, state = build_progress(opinion, opinion_status), state_of_opinion(opinion)
    url = link_to(request, reverse("slip", args=[slip.code]))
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
        "longest": MAX_ADDITION_LENGTH,
        "typed": request.POST,
        "is_paper": "paper" in request.GET,
        "wrong": error,
        "done": CONFIRMATIONS.get(request.GET.get("done", ""), ""),
    }
    return render(request, "public/receipt.html", context, status=status)
