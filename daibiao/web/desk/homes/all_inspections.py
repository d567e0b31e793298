"""The inspection of all homes at once, and the ZIP of all their sets."""

from django.contrib import messages
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from daibiao.ops.home_sets import FILE, cancel_sets, folder, sets_status, start_sets
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.inspection import inspect_home
from daibiao.papers.walls.editions import stale_boards
from daibiao.papers.walls.queries import open_homes
from daibiao.papers.walls.wall import Walls
from daibiao.web.desk.access import get_desk, get_reporting_desk, must_write
from daibiao.web.desk.homes.downloads import YearForm
from daibiao.web.form_input import describe_errors
from daibiao.web.site import site_url


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_inspections(request: HttpRequest) -> HttpResponse:
    """Show what each home lacks; a POST starts the ZIP."""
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
    binding = sets_status(desk.town) if desk.may_write else None
    context = {"desk": desk, "lines": lines, "binding": binding}
    return render(request, "desk/homes/all_inspections.html", context)


@never_cache
@require_safe
def show_progress(request: HttpRequest) -> HttpResponse:
    """Render the fragment that the page polls, or reload the page once the work has ended."""
    must_write(desk := get_desk(request))
    binding = sets_status(desk.town)
    if binding and not binding.made_at and not binding.failed:
        return render(request, "desk/binder/progress.html", {"binding": binding})
    return HttpResponse(headers={"HX-Refresh": "true"})


@require_POST
def end_sets(request: HttpRequest) -> HttpResponse:
    must_write(desk := get_desk(request))
    cancel_sets(township=desk.town, by=desk.author)
    return redirect("homes-inspection")


@never_cache
@require_safe
def download_sets(request: HttpRequest) -> FileResponse:
    """Raises Http404 where the ZIP is not ready."""
    must_write(desk := get_desk(request))
    status = sets_status(desk.town)
    if status is None or status.made_at is None:
        raise Http404
    ready = (folder(desk.town) / FILE).open("rb")
    return FileResponse(ready, as_attachment=True, filename=status.name)
