"""Add a late voter by hand, or correct one."""

from __future__ import annotations

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.elections.models import Voter
from daibiao.elections.registering import save_voter
from daibiao.web.desk.elections.access import get_writable_election
from daibiao.web.desk.elections.forms import build_form, layout_fields, limit_choices
from daibiao.web.desk.settings.history import version_of
from daibiao.web.desk.settings.writing import save_if_unchanged
from daibiao.web.kept import posted_or_saved

HTTP_UNPROCESSABLE = 422
FIELD_WIDTHS = {
    "contest": "c4",
    "name": "c4",
    "number": "c4",
    "sex": "c4",
    "birth": "c4",
    "id_number": "c4",
    "village": "c6",
    "group": "c6",
    "household_at": "c6",
    "living_at": "c6",
    "ground": "c4",
    "proof": "c4",
    "proof_on": "c4",
    "phone": "c4",
    "way": "c4",
    "is_away": "c4",
    "called_on": "c4",
    "called_by": "c4",
    "is_reached": "c4",
    "state": "c4",
    "reason": "c4",
    "evidence": "c4",
}
HELPS = {
    "number": "不填的，接着本选区最后一号编",
    "proof": "户籍在外地的：哪个选区开的证明",
    "reason": "只在除名、不列入时填，不公布",
    "phone": "只供联系，不公布",
}


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_voter(request: HttpRequest, election: int, pk: int | None = None) -> HttpResponse:
    """`?name=` and `?village=` prefill a person whom the list page flagged as missing."""
    access = get_writable_election(request, election)
    if not access.election.by_name:
        raise Http404
    voters = Voter.objects.filter(election=access.election)
    row = get_object_or_404(voters, pk=pk) if pk else Voter(election=access.election)
    villages = access.desk.town.village_set.filter(name=request.GET.get("village", ""))
    initial = {"name": request.GET.get("name", ""), "village": villages.first()} if not pk else {}
    form = build_form(row, FIELD_WIDTHS, posted_or_saved(request), HELPS, initial)
    limit_choices(form, access.election)

    def write() -> None:
        save_voter(voter=form.instance, by=access.desk.author)

    if request.method == "POST" and save_if_unchanged(form, request.POST.get("seen", ""), write):
        messages.success(request, f"选民名单：{form.instance}已保存。")
        return redirect("election-voters", election)
    context = {
        "desk": access.desk,
        "election": access.election,
        "form": form,
        "fields": layout_fields(form, FIELD_WIDTHS),
        "row": voters.filter(pk=pk).first() if pk else None,
        "seen": version_of(row) if pk else 0,
    }
    status = HTTP_UNPROCESSABLE if form.errors else 200
    return render(request, "desk/elections/voter.html", context, status=status)
