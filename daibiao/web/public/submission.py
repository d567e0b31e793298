"""The public form (有话要说) for an opinion in text, photographs or voice. It needs no login."""

import json
import secrets
from http import HTTPStatus

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_http_methods

from daibiao.core.places.models import Home
from daibiao.lib.refusal import Refused
from daibiao.records.submissions.actions import RateLimitReached, RequestInfo, store_submission
from daibiao.records.submissions.proof import create_challenge, verify_solution
from daibiao.web.account.client_ip import rate_limit_key
from daibiao.web.form_safety.chosen_files import restore_files
from daibiao.web.negotiation import wants_json
from daibiao.web.public.forms import SubmissionForm, error_text
from daibiao.web.public.qr_codes import is_closed, public_phone_of, resolve_code

MAX_REQUEST_BYTES = 25_000_000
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
    form = SubmissionForm(target)
    if is_closed(target.home):
        return _refuse(request, token, form, CLOSED_MESSAGE, HTTPStatus.GONE)
    if request.method != "POST":
        return _render_form(request, token, form)
    try:
        _check_request_size(request)  # first, because binding the form reads the body
        restore_files(request)
        form = SubmissionForm(target, request.POST, request.FILES)
        if not form.is_valid():
            return _refuse(request, token, form, error_text(form), HTTPStatus.UNPROCESSABLE_ENTITY)
        home = target.home or Home(township=target.town)
        slip = store_submission(
            home=home, word=form.submission(), sending=_describe_request(request, form)
        )
    except Refused as error:
        status = STATUS_BY_ERROR.get(type(error), HTTPStatus.UNPROCESSABLE_ENTITY)
        return _refuse(request, token, form, str(error), status)
    follow = reverse("slip", args=[slip.code])
    if wants_json(request):
        return JsonResponse({"slip": slip.code, "follow": follow})
    return redirect(follow)


def _check_request_size(request: HttpRequest) -> None:
    """Raise TooBig from the declared length, before the body is read."""
    if int(request.META.get("CONTENT_LENGTH") or 0) > MAX_REQUEST_BYTES:
        raise TooBig(TooBig.__doc__)


def _describe_request(request: HttpRequest, form: SubmissionForm) -> RequestInfo:
    """Return the request's time, client address, form identifier and verified proof of work."""
    return RequestInfo(
        at=timezone.now(),
        address=rate_limit_key(request),
        form=form.cleaned_data["form"],
        proof=verify_solution(form.cleaned_data["proof"]),
    )


def _refuse(
    request: HttpRequest, token: str, form: SubmissionForm, message: str, status: int
) -> HttpResponse:
    if wants_json(request):
        return JsonResponse({"error": message}, status=status)
    if status == HTTPStatus.GONE:
        return redirect("door", token=token)
    return _render_form(request, token, form, message, status)


def _render_form(
    request: HttpRequest,
    token: str,
    form: SubmissionForm,
    wrong: str = "",
    status: int = HTTPStatus.OK,
) -> HttpResponse:
    """Render the form. It keeps its identifier after an error, so that a retry is stored once."""
    context = {
        "token": token,
        "town": form.target.town,
        "here": form.target,
        "phone": public_phone_of(form.target.home),
        "form": form,
        "wrong": wrong,
        "number": form["form"].value() or secrets.token_urlsafe(12),
        "task": json.dumps(create_challenge(timezone.now())),
    }
    return render(request, "public/submit_opinion.html", context, status=status)
