"""A deputy corrects or withdraws an entry of their own; the history keeps what it said."""

from __future__ import annotations

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.events.models import Event
from daibiao.households.models import Visit
from daibiao.jottings.correcting import own_entries
from daibiao.matters.models import Opinion
from daibiao.registers.actions import save
from daibiao.registers.standing import Standing
from daibiao.registers.voiding import StandingChange, set_standing
from daibiao.web.days import DayField
from daibiao.web.kept import sent_or_typed
from daibiao.web.phone.access import seat_of

# The date comes first.
FIELDS = {
    Visit: ("visited_on", "head", "matter"),
    Opinion: ("received_on", "content"),
    Event: ("held_on", "title", "place"),
}


@require_http_methods(["GET", "HEAD", "POST"])
def entry(request: HttpRequest, pk: int) -> HttpResponse:
    seat = seat_of(request)
    row = own_entries(seat.person, seat.today.year).get(pk)
    if row is None:
        raise Http404
    if "withdraw" in request.POST:
        set_standing(
            row=row,
            move=StandingChange(Standing.VOID, "void", "代表本人撤回"),
            township=seat.town.pk,
            by=seat.author,
        )
        messages.success(request, "已撤回，不再计入统计。")
        return redirect("my-facts")
    fields = FIELDS[type(row)]
    form = forms.modelform_factory(type(row), fields=fields)(sent_or_typed(request), instance=row)
    form.fields[fields[0]] = DayField(label="日期")
    if request.method == "POST" and form.is_valid():
        try:
            save(row=row, township=seat.town.pk, by=seat.author, why="代表本人更正")
        except ValidationError as error:
            form.add_error(None, error.messages)
        else:
            messages.success(request, "已更正。")
            return redirect("my-facts")
    return render(
        request,
        "phone/edit_entry.html",
        {"seat": seat, "form": form},
        status=422 if form.errors else 200,
    )
