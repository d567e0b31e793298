"""What the presidium has decided and signed on paper, written down by the office."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect

from daibiao.entries.book_row import RegisterRow
from daibiao.matters.steps.step import Step
from daibiao.registers.author import ONLY_THE_PRESIDIUM, Author
from daibiao.web.desk.access import Desk

FIELD = "decided_by"
QUERY_FLAG = "paper"
DECIDER_MISSING = "请写明批示人，例如：苏文海主席。"
MAX_NAME_LENGTH = 30


def is_on_paper(request: HttpRequest, desk: Desk, step: Step) -> bool:
    """Whether the user only writes down what the presidium has decided."""
    return step.presidium_only and not desk.decides


def deciding_author(request: HttpRequest, desk: Desk, step: Step) -> Author:
    """The author of the step, with whoever decided it on paper."""
    who = request.POST.get(FIELD, "").strip()[:MAX_NAME_LENGTH]
    if is_on_paper(request, desk, step) and who:
        return desk.author.on_paper(desk.town.pk, who)
    return desk.author


def refuse_unless_presidium(
    request: HttpRequest, desk: Desk, entry: RegisterRow, step: Step
) -> HttpResponse | None:
    """Return None if the user may take the step, else a redirect with an explanation.

    Raises PermissionDenied for a post that lacks the decider's field.
    """
    if not is_on_paper(request, desk, step) or request.POST.get(FIELD, "").strip():
        return None
    if request.method != "POST":
        if QUERY_FLAG in request.GET:
            return None
        messages.info(request, ONLY_THE_PRESIDIUM)
        return redirect("row", slug=entry.slug, pk=entry.row.pk)
    if FIELD not in request.POST:
        raise PermissionDenied(ONLY_THE_PRESIDIUM)
    messages.error(request, DECIDER_MISSING)
    return redirect(f"{request.path}?{QUERY_FLAG}=1")
