"""Pack the sets of all of a town's homes in the background, as `binding.py` binds its volume."""

from django.tasks import task
from django.utils import timezone

from daibiao.core.places.models import HomeState, Township
from daibiao.core.registers.author import Author
from daibiao.lib.file_names import safe_file_name
from daibiao.ops.binding import BindingJob
from daibiao.papers.binder.assembly import Progress
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.home_set import File, set_name, write_set, zip_files
from daibiao.papers.walls.actions import Choice, print_wall
from daibiao.papers.walls.queries import open_homes
from daibiao.text.documents.board_pdf import Size

SETS = BindingJob("homes", "sets")


def start_sets(*, township: Township, year: int, site: str, by: Author) -> None:
    """Queue the ZIP in place of the last one, unless one is in progress. Raises NotAllowed."""
    name = set_name(f"{township}{township.wording('各代表之家')}", year)
    if SETS.begin(town=township, name=name, by=by):
        pack_sets.enqueue(township.pk, year, site, user=by.user, name=by.name, role=by.role)


@task()
def pack_sets(town: int, year: int, site: str, user: int | None, name: str, role: str) -> None:
    """Write a ZIP with a folder for each built home."""
    township, today = Township.objects.get(pk=town), timezone.localdate()
    by = Author(user=user, role=role, name=name, townships=frozenset({town}))

    def write(progress: Progress) -> bytes:
        homes = [home for home in open_homes(township) if home.state != HomeState.PLANNED]
        files: list[File] = []
        for number, home in enumerate(homes, 1):
            progress(number - 1, len(homes), home.name)
            boards = print_wall(home=home, choice=Choice(year), on=today, site=site, by=by)
            own = write_set(Scope(township, year, today, home), boards, Size.WALL)
            files += [(f"{number}-{safe_file_name(home.name)}/{path}", data) for path, data in own]
        return zip_files(files)

    SETS.run(township, user, write)
