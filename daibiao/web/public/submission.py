"""The public form (有话要说) for an opinion in text, photographs or voice. It needs no login."""

from __future__ import annotations

import json
import secrets
from collections.abc import Iterator
from http import HTTPStatus
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from daibiao.files.actions import IncomingFile
from daibiao.lib.refusal import Refused
from daibiao.places.models import Home, Village
from daibiao.slips.actions import RateLimitReached, RequestInfo, Submission, store_submission
from daibiao.slips.proof import create_challenge, verify_solution
from daibiao.slips.rules import MAX_NAME_LENGTH, MAX_PHONE_LENGTH, MAX_TEXT_LENGTH
from daibiao.web.account.client_ip import rate_limit_key
from daibiao.web.negotiation import wants_json
from daibiao.web.public.qr_codes import CodeTarget, is_closed, public_phone_of, resolve_code

MAX_REQUEST_BYTES = 25_000_000
MAX_PHOTOS = 3
CLOSED_MESSAGE = "这个代表之家已经停用。有事请找镇人大主席团。"


class TooBig(Refused):
    """照片和录音加起来太大了，请少选一张，或者录短一点。"""


STATUS_BY_ERROR: dict[type[Refused], int] = {
    TooBig: HTTPStatus.REQUEST_ENTITY_TOO_LARGE,
    RateLimitReached: HTTPStatus.TOO_MANY_REQUESTS,
}


@csrf_exempt  # there is no login whose rights a forged form could use
@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def submit_opinion(request: HttpRequest, token: str) -> HttpResponse:
    """Show the form, or store the submission and lead to its slip. Programs get JSON."""
    target = resolve_code(token)
    if is_closed(target.home):
        return _refuse(request, token, target, CLOSED_MESSAGE, HTTPStatus.GONE)
    if request.method != "POST":
        return _render_form(request, token, target)
    try:
        _check_request_size(request)
        home = target.home or Home(township=target.town)
        slip = store_submission(
            home=home, word=_parse_submission(request, target), sending=_describe_request(request)
        )
    except Refused as error:
        return _refuse(
            request,
            token,
            target,
            str(error),
            STATUS_BY_ERROR.get(type(error), HTTPStatus.UNPROCESSABLE_ENTITY),
        )
    follow = reverse("slip", args=[slip.code])
    if wants_json(request):
        return JsonResponse({"slip": slip.code, "follow": follow})
    return redirect(follow)


def _check_request_size(request: HttpRequest) -> None:
    """Raise TooBig from the declared length, before the body is read."""
    if int(request.META.get("CONTENT_LENGTH") or 0) > MAX_REQUEST_BYTES:
        raise TooBig(TooBig.__doc__)


def _parse_submission(request: HttpRequest, target: CodeTarget) -> Submission:
    return Submission(
        words=_read_field(request, "words"),
        speaker=_read_field(request, "name"),
        phone=_read_field(request, "phone"),
        secret=bool(request.POST.get("secret")),
        may_show=bool(request.POST.get("show")),
        village=_find_village(request, target),
        deputy=target.person,
        files=tuple(_read_files(request)),
    )


def _read_field(request: HttpRequest, name: str) -> str:
    """Return a posted field without NUL characters, which PostgreSQL rejects."""
    return request.POST.get(name, "").replace("\0", "").strip()


def _find_village(request: HttpRequest, target: CodeTarget) -> Village | None:
    name = _read_field(request, "village")
    return Village.objects.filter(township=target.town, name=name).first() if name else None


def _read_files(request: HttpRequest) -> Iterator[IncomingFile]:
    sent = request.FILES.getlist("photo")[:MAX_PHOTOS] + request.FILES.getlist("voice")[:1]
    for file in sent:
        if file.size:
            yield IncomingFile(file.name or "", file.read())


def _describe_request(request: HttpRequest) -> RequestInfo:
    """Return the request's time, client address, form identifier and verified proof of work."""
    return RequestInfo(
        at=timezone.now(),
        address=rate_limit_key(request),
        form=request.POST.get("form", ""),
        proof=verify_solution(request.POST.get("proof", "")),
    )


def _refuse(
    request: HttpRequest, token: str, target: CodeTarget, message: str, status: int
) -> HttpResponse:
    if wants_json(request):
        return JsonResponse({"error": message}, status=status)
    if status == HTTPStatus.GONE:
        return redirect("door", token=token)
    typed = {} if status == HTTPStatus.REQUEST_ENTITY_TOO_LARGE else request.POST
    return _render_form(request, token, target, typed=typed, wrong=message, status=status)


def _render_form(
    request: HttpRequest,
    token: str,
    target: CodeTarget,
    *,
    status: int = HTTPStatus.OK,
    **attempt: Any,
) -> HttpResponse:
    """Render the form. It keeps its identifier after an error, so that a retry is stored once."""
    typed = attempt.get("typed") or {}
    villages = Village.objects.filter(township=target.town)
    context = {
        "token": token,
        "town": target.town,
        "here": target,
        "phone": public_phone_of(target.home),
        "typed": typed,
        "wrong": attempt.get("wrong", ""),
        "number": typed.get("form") or secrets.token_urlsafe(12),
        "task": json.dumps(create_challenge(timezone.now())),
        "villages": villages,
        "village": typed.get("village", str(target.home.village or "") if target.home else ""),
        "longest": MAX_TEXT_LENGTH,
        "longest_phone": MAX_PHONE_LENGTH,
        "longest_name": MAX_NAME_LENGTH,
    }
    return render(request, "public/submit_opinion.html", context, status=status)
