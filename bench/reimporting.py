"""Measure a correction in an upload of 15 files, and a second import, in processor time.

python bench/reimporting.py [--times 3]
"""

import argparse
import sys
import time
from collections.abc import Callable
from pathlib import Path
from statistics import median

from django.db import connection, transaction
from django.db.models import Count
from django.test import Client, override_settings

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from tests.support.standalone import FOLDER
from bench.shortcuts import migrate_everything
from daibiao.core.people.models import Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Township
from daibiao.office.importing import tasks
from daibiao.office.importing.jobs import lifecycle
from tests.support import towns, truth
from tests.support.builders import an_account

TOWN = "weihe"
FILES = towns.files_of(TOWN)[:15]
# As in an installation, where a worker counts the figures after the page has answered.
QUEUED = {"default": {"BACKEND": "django.tasks.backends.dummy.DummyBackend"}}


def seconds(work: Callable[[], object]) -> float:
    start = time.process_time()
    work()
    return time.process_time() - start


def import_twice(town: Township) -> list[float]:
    with transaction.atomic():
        taken = [seconds(lambda: towns.imported(town, TOWN, FILES)) for _ in range(2)]
        transaction.set_rollback(True)
    return taken


def correct(town: Township, times: int) -> list[float]:
    """Return the seconds for the page after a row is left out, its figures, and their poll."""
    clerk, client = an_account(Role.CLERK, town), Client()
    client.force_login(clerk)
    uploads = [
        lifecycle.ImportUpload(name, path.stat().st_size, lambda path=path: [path.read_bytes()])  # type: ignore[misc]
        for name, path in FILES
    ]
    job = lifecycle.start(
        township=town, year=towns.year_of(TOWN), uploads=uploads, ticket="t", by=author_of(clerk)
    )
    tasks.look.call(job.pk)
    sheet = job.sheets.annotate(size=Count("rows")).latest("size")

    address = f"/import/{job.pk}/sheets/{sheet.pk}/grid/"

    def post() -> None:
        assert client.post(address, {"do": "skip_row", "row": 6}, follow=True).redirect_chain

    def count() -> None:
        tasks.preview_file.call(job.pk, sheet.file)

    def poll() -> None:
        assert client.get(address, {"figures": 1}).content

    post()  # loads the pages
    taken = [[seconds(step) for step in (post, count, poll)] for _ in range(times)]
    return [median(step) for step in zip(*taken, strict=True)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--times", type=int, default=3)
    times = parser.parse_args().times
    migrate_everything()
    town = truth.made(TOWN)
    import_twice(town)  # loads the vocabularies
    first, second = map(median, zip(*(import_twice(town) for _ in range(times)), strict=True))
    print(f"first import {first:.2f} s, second {second:.2f} s: {second / first:.1f}")
    page, figures, poll = correct(town, times)
    print(f"a correction: page {page:.2f} s, figures {figures:.2f} s, poll {poll:.2f} s")
    connection.close()
    FOLDER.cleanup()


if __name__ == "__main__":
    with override_settings(ALLOWED_HOSTS=["testserver"], TASKS=QUEUED):
        main()
