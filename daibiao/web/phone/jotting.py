"""Record a visit, activity or opinion on the spot, online or offline."""

from __future__ import annotations

import secrets
from collections.abc import Iterator

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.files.actions import Brought
from daibiao.jottings.actions import Noted, take_down
from daibiao.lib.refusal import Refused
from daibiao.registers.rules import Doubtful, Question
from daibiao.web.kept import sent_or_typed
from daibiao.web.phone.access import seat_of
from daibiao.web.phone.jotting_forms import ActivityForm, HeardForm, VisitForm, WrittenForm

MOST_PHOTOS = 3
HTTP_UNPROCESSABLE = 422
HTTP_BAD_REQUEST = 400
INCOMPLETE_UPLOAD = "没有收全，请再送一次。"
OTHER_DEPUTY = "这一条是另一位代表在这部手机上记的，要他登录后才能送出。"


@require_http_methods(["GET", "HEAD", "POST"])
def visit(request: HttpRequest) -> HttpResponse:
    seat = seat_of(request)
    return _page(request, VisitForm(seat, sent_or_typed(request)), "记一次走访")


@require_http_methods(["GET", "HEAD", "POST"])
def activity(request: HttpRequest) -> HttpResponse:
    """Record an activity; it counts only after the clerk has reviewed it."""
    seat = seat_of(request)
    return _page(request, ActivityForm(seat, sent_or_typed(request)), "记一次活动")


@require_http_methods(["GET", "HEAD", "POST"])
def heard(request: HttpRequest) -> HttpResponse:
    """Record an opinion in the office's register; the clerk routes it."""
    seat = seat_of(request)
    return _page(request, HeardForm(seat, sent_or_typed(request)), "记一条群众意见")


def _page(request: HttpRequest, form: WrittenForm, title: str) -> HttpResponse:
    """Show or save the form; the phone's script gets JSON."""
    wrong, status = "", 200
    questions: tuple[Question, ...] = ()
    if request.method == "POST":
        try:
            wrong, status = _save(request, form)
        except Doubtful as error:
            wrong, status, questions = (
                "；".join(error.messages),
                HTTP_UNPROCESSABLE,
                error.questions,
            )
        if _wants_json(request):
            confirm = {"confirm": [question.mark for question in questions]} if questions else {}
            return JsonResponse({"wrong": wrong, **confirm}, status=status)
        if not wrong:
            messages.success(request, "已记下，交给镇人大。")
            return redirect("my-home")
    context = {
        "seat": form.seat,
        "form": form,
        "title": title,
        "on": form.on,
        "wrong": "" if form.errors or questions else wrong,
        "questions": questions,
        "confirmed": request.POST.getlist("confirmed"),
        "key": request.POST.get("key") or secrets.token_hex(16),
        "most": MOST_PHOTOS,
    }
    return render(request, "phone/quick_entry.html", context, status=status)


def _save(request: HttpRequest, form: WrittenForm) -> tuple[str, int]:
    """Save the form, and return (error message or "", HTTP status). Raises Doubtful.

    `end` is every form's last field: without it the upload was cut and a photo may be partial.
    """
    if "end" not in request.POST:
        return INCOMPLETE_UPLOAD, HTTP_BAD_REQUEST
    if request.POST.get("who", str(form.seat.person.pk)) != str(form.seat.person.pk):
        return OTHER_DEPUTY, 409
    if not form.is_valid():
        return "；".join(
            str(message) for messages in form.errors.values() for message in messages
        ), HTTP_UNPROCESSABLE
    key = request.POST.get("key", "")[:64] or secrets.token_hex(16)
    noted = Noted(person=form.seat.person, key=key, files=tuple(_files(request)), **form.noted())
    try:
        take_down(noted=noted, by=form.seat.author.confirming(request.POST.getlist("confirmed")))
    except Doubtful:
        raise
    except ValidationError as error:
        return "；".join(error.messages), HTTP_UNPROCESSABLE
    except Refused as error:
        return f"照片或录音{error}", HTTP_UNPROCESSABLE
    return "", 200


def _files(request: HttpRequest) -> Iterator[Brought]:
    for file in request.FILES.getlist("photo")[:MOST_PHOTOS] + request.FILES.getlist("voice")[:1]:
        if file.size:
            yield Brought(file.name or "", file.read())


def _wants_json(request: HttpRequest) -> bool:
    return request.get_preferred_type(["text/html", "application/json"]) == "application/json"
