"""Bind a town's volume for an inspection in the background, as `packing.py` builds its archive."""

from pathlib import Path

from django.tasks import task
from django.utils import timezone

from daibiao.core.places.models import Home, Township
from daibiao.core.registers.author import Author
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.file_names import safe_file_name
from daibiao.office.importing.write.job_files import ProgressReporter
from daibiao.ops import packing
from daibiao.ops.packing import ArchiveStatus
from daibiao.papers.binder.assembly import volume_title
from daibiao.papers.binder.evidence import Scope, gather_evidence
from daibiao.papers.binder.output import write_volume
from daibiao.papers.binder.queries import checklists_for, items_in_force

FILE = "volume"


def folder(township: Township) -> Path:
    """It lies among the town's archives, so that it is erased and expires with them."""
    return packing.archives_folder() / f"{township.pk}-binder"


def binding_status(township: Township) -> ArchiveStatus | None:
    """Return the state of the town's volume, whose `name` is that of its file."""
    return packing.read_status(folder(township), FILE)


def start_binding(*, scope: Scope, ending: str, by: Author) -> bool:
    """Queue a volume in place of the last one; False if one is in progress. Raises NotAllowed."""
    town = scope.township
    by.must_write(town.pk)
    current = binding_status(town)
    if current and current.is_running:
        return False
    packing.begin_job(folder(town), f"{safe_file_name(volume_title(scope))}.{ending}")
    bind.enqueue(town.pk, scope.year, scope.home.pk if scope.home else None, ending, user=by.user)
    return True


def cancel_binding(*, township: Township, by: Author) -> None:
    """Stop the volume in progress, or delete the finished one. Raises NotAllowed."""
    by.must_write(township.pk)
    packing.end_job(folder(township), binding_status(township))


@task()
def bind(town: int, year: int, home: int | None, ending: str, user: int | None = None) -> None:
    """Write the volume, or a message for the page on failure."""
    township = Township.objects.get(pk=town)
    workdir = folder(township)
    if not workdir.is_dir():
        return  # taken back before it began
    with packing.recording_failure(workdir):
        packing.require_requester(user, town)
        reporter = ProgressReporter(str(workdir))

        def report_progress(done: int, total: int, message: str) -> None:
            reporter.done, reporter.total = done, total
            reporter.report_status(message)

        chosen = Home.objects.get(pk=home, township=township) if home else None
        scope = Scope(township, year, timezone.localdate(), chosen)
        evidence = gather_evidence(scope, items_in_force(checklists_for(township), township))
        content = write_volume(scope, evidence, ending, report_progress)
        reporter.report_status("存盘")  # a stop that was asked for during the layout
        write_atomically(workdir / FILE, content)
