"""谁参加: the delegations of a session, the members of the presidium, written as lines of names."""

from __future__ import annotations

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.congress.actions import sitting_of
from daibiao.congress.dividing import divide, divided
from daibiao.entries.delegations import Unclear, as_text, first_division, left_over, read
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.meeting.asking import meeting_of, writing
from daibiao.web.desk.roll.asking import known_at

HTTP_UNPROCESSABLE = 422
MAX_TEXT_LENGTH = 20_000


@require_http_methods(["GET", "HEAD", "POST"])
def page(request: HttpRequest, pk: int) -> HttpResponse:
    """Propose a division into delegations; it is stored only when the user saves it."""
    desk = desk_of(request)
    event = meeting_of(desk, pk)
    known, error_message = known_at(desk, event), ""
    parts = divided(event)
    text = as_text(parts or first_division(event, known), known)
    if request.method == "POST":
        writing(request, pk)
        text = request.POST.get("names", "")[:MAX_TEXT_LENGTH]
        try:
            divide(event=event, parts=read(text, event, known), by=desk.author)
        except Unclear as error:
            error_message = str(error)
        else:
            messages.success(request, "名单已保存。")
            return redirect("meeting-called", pk=pk)
    context = {
        "desk": desk,
        "event": event,
        "here": "agenda",
        "sitting": sitting_of(event),
        "text": text,
        "parts": [(name, len(who)) for name, who in parts.items()],
        "left": left_over(event, known) if parts else [],
        "wrong": error_message,
    }
    return render(
        request,
        "desk/meeting/delegations.html",
        context,
        status=HTTP_UNPROCESSABLE if error_message else 200,
    )
