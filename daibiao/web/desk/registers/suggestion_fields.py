"""Confirm or change the fields (领域) of a year's suggestions on one page."""

from __future__ import annotations

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.matters.kinds.suggestions import REGISTER, Suggestion, SuggestionTopic
from daibiao.matters.topics import confirm_topics, propose_topic
from daibiao.places.models import Village
from daibiao.registers.standing import Standing
from daibiao.web.desk.access import get_desk

MAX_KEY_DIGITS = 9


@require_http_methods(["GET", "HEAD", "POST"])
def review_suggestion_topics(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    if not desk.may_write:
        raise PermissionDenied("您的账号只能看，不能登记。")
    chosen, error = _changed_topics(request), ""
    if request.method == "POST":
        try:
            changed = confirm_topics(township=desk.town, topics=chosen, by=desk.author)
        except ValidationError as invalid:
            error = "没有保存：" + "；".join(invalid.messages)
        else:
            messages.success(request, f"已保存 {changed} 件建议的领域。")
            return redirect("suggestion_fields")
    suggestions = Suggestion.objects.filter(
        township=desk.town,
        standing=Standing.CONFIRMED,
        received_on__range=(desk.period.first, desk.period.last),
    )
    villages = Village.objects.filter(township=desk.town).values_list("name", flat=True)
    places = [desk.town.name, *villages]
    rows = [
        (row, chosen.get(row.pk, row.topic or propose_topic(row.title, places)))
        for row in sorted(suggestions, key=lambda row: bool(row.topic))
    ]
    context = {
        "desk": desk,
        "book": REGISTER,
        "rows": rows,
        "unconfirmed": sum(not row.topic for row in suggestions),
        "topics": SuggestionTopic.choices,
        "error": error,
    }
    status = 422 if error else 200
    return render(request, "desk/registers/suggestion_fields.html", context, status=status)


def _changed_topics(request: HttpRequest) -> dict[int, str]:
    """Each select is named `topic-KEY-STORED`, so an untouched one undoes nobody's later edit."""
    changed = {}
    for name in request.POST:
        key, _, stored = name.removeprefix("topic-").partition("-")
        topic = request.POST.get(name, "")
        if key.isdecimal() and len(key) <= MAX_KEY_DIGITS and topic != stored:
            changed[int(key)] = topic
    return changed
