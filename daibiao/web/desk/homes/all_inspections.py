"""The inspection of all homes at once, and the ZIP of all their sets."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.ops.home_sets import SETS, start_sets
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.inspection import inspect_home
from daibiao.papers.walls.editions import stale_boards
from daibiao.papers.walls.queries import open_homes
from daibiao.papers.walls.wall import Walls
from daibiao.web.desk.access import get_reporting_desk, must_write
from daibiao.web.desk.homes.downloads import YearForm
from daibiao.web.form_input import describe_errors
from daibiao.web.site import site_url


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_inspections(request: HttpRequest) -> HttpResponse:
    """Show what each deputies' home lacks for an inspection; a POST starts a ZIP of all files."""
    desk, today, site = get_reporting_desk(request), timezone.localdate(), site_url(request)
    if request.method == "POST":
        must_write(desk)
        if (form := YearForm(request.POST)).is_valid():
            year = form.cleaned_data["year"] or desk.year
            start_sets(township=desk.town, year=year, site=site, by=desk.author)
        else:
            messages.error(request, describe_errors(form))
        return redirect("homes-inspection")
    homes, lines = open_homes(desk.town), []
    if homes:
        walls, stale = Walls(homes, today, site), stale_boards(desk.town, today, site)
        lines = [
            (
                inspect_home(Scope(desk.town, desk.year, today, home), walls),
                [one for one in stale if one.home == home],
            )
            for home in homes
        ]
    binding = SETS.status(desk.town) if desk.may_write else None
    context = {"desk": desk, "lines": lines, "binding": binding}
    return render(request, "desk/homes/all_inspections.html", context)
