"""Pack the sets of all of a town's homes in the background, as `binding.py` binds its volume."""

from pathlib import Path

from django.tasks import task
from django.utils import timezone

from daibiao.core.places.models import HomeState, Township
from daibiao.core.registers.author import Author
from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.file_names import safe_file_name
from daibiao.office.importing.write.job_files import ProgressReporter
from daibiao.ops import packing
from daibiao.ops.packing import ArchiveStatus
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.home_set import File, set_name, write_set, zip_files
from daibiao.papers.walls.actions import Choice, print_wall
from daibiao.papers.walls.queries import open_homes
from daibiao.text.documents.board_pdf import Size

FILE = "sets"


def folder(township: Township) -> Path:
    """It lies among the town's archives, so that it is erased and expires with them."""
    return packing.archives_folder() / f"{township.pk}-homes"


def sets_status(township: Township) -> ArchiveStatus | None:
    return packing.read_status(folder(township), FILE)


def start_sets(*, township: Township, year: int, site: str, by: Author) -> None:
    """Queue the ZIP in place of the last one, unless one is in progress. Raises NotAllowed."""
    by.must_write(township.pk)
    current = sets_status(township)
    if not (current and current.is_running):
        name = set_name(f"{township}{township.wording('各代表之家')}", year)
        packing.begin_job(folder(township), name)
        pack_sets.enqueue(township.pk, year, site, by.user, by.name, by.role)


def cancel_sets(*, township: Township, by: Author) -> None:
    """Stop the ZIP in progress, or delete the finished one. Raises NotAllowed."""
    by.must_write(township.pk)
    packing.end_job(folder(township), sets_status(township))


@task()
def pack_sets(town: int, year: int, site: str, user: int | None, name: str, role: str) -> None:
    """Write a folder for each built home, or a message for the page on failure."""
    township, today = Township.objects.get(pk=town), timezone.localdate()
    by = Author(user=user, role=role, name=name, townships=frozenset({town}))
    workdir = folder(township)
    if not workdir.is_dir():
        return  # taken back before it began
    with packing.recording_failure(workdir):
        homes = [home for home in open_homes(township) if home.state != HomeState.PLANNED]
        reporter, files = ProgressReporter(str(workdir)), list[File]()
        for number, home in enumerate(homes, 1):
            reporter.done, reporter.total = number - 1, len(homes)
            reporter.report_status(home.name)
            boards = print_wall(home=home, choice=Choice(year), on=today, site=site, by=by)
            own = write_set(Scope(township, year, today, home), boards, Size.WALL)
            files += [(f"{number}-{safe_file_name(home.name)}/{path}", data) for path, data in own]
        reporter.report_status("存盘")  # a stop that was asked for during the last home
        write_atomically(workdir / FILE, zip_files(files))
