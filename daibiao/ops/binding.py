"""Bind a town's volume for an inspection in the background, as `packing.py` builds its archive."""

from collections.abc import Callable
from dataclasses import dataclass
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
from daibiao.papers.binder.assembly import Progress, volume_title
from daibiao.papers.binder.evidence import Scope, gather_evidence
from daibiao.papers.binder.output import write_volume
from daibiao.papers.binder.queries import checklists_for, items_in_force


@dataclass(frozen=True)
class BindingJob:
    """A file of which a town has one at a time, and the task that writes it.

    It lies among the town's archives, so that it is erased and expires with them.
    """

    folder_suffix: str
    result: str

    def file(self, town: Township) -> Path:
        return packing.archives_folder() / f"{town.pk}-{self.folder_suffix}" / self.result

    def status(self, town: Township) -> ArchiveStatus | None:
        """Return its state, whose `name` is that of the download."""
        return packing.read_status(self.file(town).parent, self.result)

    def begin(self, *, town: Township, name: str, by: Author) -> bool:
        """Clear the last one away; False if it is still in progress. Raises NotAllowed."""
        by.must_write(town.pk)
        current = self.status(town)
        if current and current.is_running:
            return False
        packing.begin_job(self.file(town).parent, name)
        return True

    def cancel(self, *, town: Township, by: Author) -> None:
        """Stop the one in progress, or delete the finished one. Raises NotAllowed."""
        by.must_write(town.pk)
        packing.end_job(self.file(town).parent, self.status(town))

    def run(self, town: Township, user: int | None, write: Callable[[Progress], bytes]) -> None:
        """Store what `write` returns, or a message for the page on failure."""
        workdir = self.file(town).parent
        if not workdir.is_dir():
            return  # taken back before it began
        with packing.recording_failure(workdir):
            packing.require_requester(user, town.pk)
            reporter = ProgressReporter(str(workdir))

            def report_progress(done: int, total: int, message: str) -> None:
                reporter.done, reporter.total = done, total
                reporter.report_status(message)

            content = write(report_progress)
            reporter.report_status("存盘")  # a stop that was asked for during the last step
            write_atomically(self.file(town), content)


VOLUME = BindingJob("binder", "volume")


def start_binding(*, scope: Scope, ending: str, by: Author) -> bool:
    """Queue a volume in place of the last one; False if one is in progress. Raises NotAllowed."""
    town, home = scope.township, scope.home.pk if scope.home else None
    if not VOLUME.begin(town=town, name=f"{safe_file_name(volume_title(scope))}.{ending}", by=by):
        return False
    bind.enqueue(town.pk, scope.year, home, ending, user=by.user)
    return True


@task()
def bind(town: int, year: int, home: int | None, ending: str, user: int | None = None) -> None:
    township = Township.objects.get(pk=town)

    def write(progress: Progress) -> bytes:
        chosen = Home.objects.get(pk=home, township=township) if home else None
        scope = Scope(township, year, timezone.localdate(), chosen)
        evidence = gather_evidence(scope, items_in_force(checklists_for(township), township))
        return write_volume(scope, evidence, ending, progress)

    VOLUME.run(township, user, write)
