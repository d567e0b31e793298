"""Edit the town's basic details."""

from __future__ import annotations

from django.contrib import messages
from django.db.models import Sum
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.lib.seats import seats_of
from daibiao.people.queries import author_of
from daibiao.places.changing import change_township, has_county_alone, rename_county
from daibiao.places.models import Township, TownshipKind
from daibiao.places.queries import districts_now
from daibiao.registers.author import Author
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.settings.forms import TownForm
from daibiao.web.desk.settings.history import load_history, version_of
from daibiao.web.desk.settings.rows import must_write
from daibiao.web.desk.settings.writing import save_if_unchanged
from daibiao.web.kept import posted_or_saved


def _change(form: TownForm, by: Author) -> None:
    if "county_name" in form.cleaned_data:
        rename_county(township=form.instance, name=form.cleaned_data["county_name"].strip(), by=by)
    change_township(township=form.instance, by=by)


@require_http_methods(["GET", "HEAD", "POST"])
def edit_town(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    edited = Township.objects.get(pk=desk.town.pk)
    county = edited.county.name if edited.county else ""
    form = TownForm(posted_or_saved(request), instance=edited, initial={"county_name": county})
    if not has_county_alone(edited):
        del form.fields["county_name"]
    if request.method == "POST":
        must_write(desk)
        by = author_of(request.user)
        seen = request.POST.get("seen", "")
        if save_if_unchanged(form, seen, lambda: _change(form, by)):
            messages.success(request, f"{edited.name}的基本情况已改好。")
            return redirect("settings-town")
    stored = Township.objects.get(pk=desk.town.pk)
    district_seats = districts_now(stored).aggregate(seats=Sum("seats"))["seats"]
    context = {
        "desk": desk,
        "form": form,
        "seen": version_of(stored),
        "past": load_history(stored),
        "by_law": seats_of(stored.population) if stored.population else None,
        "drawn": district_seats,
        "is_town": stored.kind == TownshipKind.TOWN,
    }
    return render(request, "desk/settings/town.html", context)
