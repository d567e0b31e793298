"""回执: whoever holds its number sees where their word stands, rates, adds, withdraws."""

from __future__ import annotations

from collections.abc import Callable

from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.consents.queries import consents_of
from daibiao.lib.qr import svg
from daibiao.lib.refusal import Refused
from daibiao.matters.kinds.satisfaction import Satisfaction
from daibiao.matters.models import Opinion
from daibiao.matters.steps.opinions import state_of_opinion
from daibiao.slips.holding import ADDABLE, WITHDRAWABLE, add, hide_words, rate, withdraw
from daibiao.slips.models import Slip
from daibiao.slips.queries import slip_of
from daibiao.slips.rules import LONGEST_ADDITION, bare, elsewhere
from daibiao.web.public.homes import phone_of
from daibiao.web.public.progress import way_of

FACES = {
    Satisfaction.SATISFIED: "smile",
    Satisfaction.BASICALLY: "plain",
    Satisfaction.DISSATISFIED: "frown",
}
BAD = 422
DONE = {
    "add": "补充内容已收到，经办人会看到。",
    "rate": "评价已收到，谢谢您。",
    "withdraw": "已撤回。",
    "hide": "您说的话不再公开，别人看不到了。",
}


@require_safe
@never_cache
def find(request: HttpRequest) -> HttpResponse:
    """For who copied the number onto paper."""
    typed = bare(request.GET.get("code", ""))
    return redirect("slip", code=typed) if typed else render(request, "public/find.html")


@csrf_exempt  # who knows the number is the holder: no cookie says more
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def page(request: HttpRequest, code: str) -> HttpResponse:
    slip = slip_of(code)
    if slip is None:
        return render(request, "public/find.html", {"typed": code}, status=404)
    if request.method != "POST":
        return _page(request, slip)
    try:
        ACTS.get(request.POST.get("act", ""), _rate)(slip, request.POST)
    except Refused as error:
        return _page(request, slip, str(error), BAD)
    done = request.POST.get("act", "")
    return redirect(f"{reverse('slip', args=[slip.code])}?done={done if done in DONE else ''}")


def _rate(slip: Slip, sent: QueryDict) -> None:
    why = sent.get("why", "").replace("\0", "")
    rate(slip=slip, satisfaction=sent.get("rating", ""), why=why, on=timezone.localdate())


def _add(slip: Slip, sent: QueryDict) -> None:
    add(slip=slip, words=sent.get("words", "").replace("\0", ""), on=timezone.localdate())


def _withdraw(slip: Slip, sent: QueryDict) -> None:
    del sent
    withdraw(slip=slip)


def _hide(slip: Slip, sent: QueryDict) -> None:
    del sent
    hide_words(slip=slip, on=timezone.localdate())


ACTS: dict[str, Callable[[Slip, QueryDict], None]] = {
    "rate": _rate,
    "add": _add,
    "withdraw": _withdraw,
    "hide": _hide,
}


def _page(request: HttpRequest, slip: Slip, wrong: str = "", status: int = 200) -> HttpResponse:
    opinion = slip.opinion
    opinion.refresh_from_db()
    way, state = way_of(opinion), state_of_opinion(opinion)
    here = request.build_absolute_uri(reverse("slip", args=[slip.code]))
    context = {
        "slip": slip,
        "town": slip.township,
        "home": opinion.home,
        "phone": phone_of(opinion.home),
        "way": way,
        "elsewhere": elsewhere(opinion.content) if way.is_waiting else None,
        "picture": svg(here, "回执的二维码"),
        "may_add": bool(way.marks) and state in ADDABLE,
        "is_shown": any(
            consent.withdrawn_on is None for consent in consents_of(Opinion, [opinion.pk])
        ),
        "may_withdraw": bool(way.marks) and state in WITHDRAWABLE,
        "faces": [(value, value.label, icon) for value, icon in FACES.items()],
        "longest": LONGEST_ADDITION,
        "typed": request.POST,
        "is_paper": "paper" in request.GET,
        "wrong": wrong,
        "done": DONE.get(request.GET.get("done", ""), ""),
    }
    return render(request, "public/slip.html", context, status=status)
