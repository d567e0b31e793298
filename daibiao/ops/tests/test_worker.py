"""The background worker restarts after a crash and leaves nothing half written."""

import os
import signal
import sqlite3
from contextlib import closing
from pathlib import Path
from threading import Event

import pytest

from daibiao.ops.tests.server_process import PROJECT, SILENT, daibiao, serving, status
from daibiao.ops.tests.worker_helpers import run_script, wait_until
from tests.support.chat_server import Reply, running_chat_server

pytestmark = pytest.mark.slow

ROWS = 13_000  # so many that their writing can be seen, and cut short
OPEN_OFFICE = """
import django; django.setup()
from pathlib import Path
from daibiao.office.importing.jobs.lifecycle import ImportUpload, start
from daibiao.core.people.models import Identity, Role, User
from daibiao.core.people.queries import author_of
from tests.support import desk
town = desk.office()
user = User.objects.create(username="ma", name="马晓芸")
Identity.objects.create(user=user, role=Role.CLERK, township=town)
"""
ASK_THE_MODEL = """
from daibiao.core.model_service.actions import start_request
start_request(author_of(user), town, "起草", "请写")
"""
UPLOAD = f"""
rows = [("2025.3.%d" % (n % 28 + 1), "王春生", "孙%d" % n, "东坡村", "第%d处渠道淤堵" % n)
        for n in range({ROWS})]
import tempfile
path = desk.opinions(Path(tempfile.mkdtemp()) / "意见.xlsx", *rows)
start(township=town, year=2025, ticket="t", by=author_of(user),
      uploads=[ImportUpload("意见.xlsx", path.stat().st_size, lambda: [path.read_bytes()])])
"""
ASK = """SELECT state, (SELECT COUNT(*) FROM matters_opinion), tries, folder
    FROM exchange_importjob"""
KILL_WHILE_WRITING = """
import django; django.setup()
from daibiao.office.importing.jobs.lifecycle import write
from daibiao.office.importing.models import ImportJob
from daibiao.core.people.models import User
from daibiao.core.people.queries import author_of
import os, signal, sqlite3, time
from django.conf import settings
from daibiao.office.importing.write.job_files import silent_for
books = sqlite3.connect(settings.CONFIGURATION.data / "daibiao.sqlite3", 0, isolation_level=None)
def is_written_to():
    try:
        books.executescript("BEGIN IMMEDIATE; ROLLBACK")
    except sqlite3.OperationalError:
        return True
    return False
asked = time.time()
job = write(job=ImportJob.objects.get(), by=author_of(User.objects.get()))
# notes of progress may be left out, but never the first; behind it the job holds the write lock
while silent_for(job.folder) > time.time() - asked or not is_written_to():
    assert time.time() < asked + 60
    time.sleep(0.002)
os.kill(int((settings.CONFIGURATION.data / "worker.pid").read_text()), signal.SIGKILL)
"""


@pytest.fixture
def environ(tmp_path: Path) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if name not in SILENT}
    own = {"DAIBIAO_DATA": str(tmp_path / "data"), "PYTHONPATH": str(PROJECT)}
    return {**inherited, **own, "DJANGO_SETTINGS_MODULE": "daibiao.settings"}


def asked(data: Path) -> tuple[str, int, int, str]:
    """State, opinions, tries and folder of the import: without a process that loads the program."""
    with closing(sqlite3.connect(data / "daibiao.sqlite3", timeout=20)) as database:
        ((state, rows, tries, folder),) = database.execute(ASK)
    return state, rows, tries, folder


@pytest.mark.nightly
def test_server_stops_and_restarts_cleanly_and_survives_a_killed_worker(
    environ: dict[str, str], tmp_path: Path
) -> None:
    """At the next start the worker is killed while it writes: nothing is half written."""
    with serving(environ, signal.SIGTERM) as port:
        assert status(port, "/static/tokens.css", f"localhost:{port}") == 200
        assert status(port, "/no/such/page/", f"localhost:{port}") == 404
        assert status(port, "/no/such/page/", "evil.example") == 400
        done = daibiao(environ, "serve", "--port", str(port))
        assert done.returncode == 2
        assert "已经有程序在用" in done.stderr
    with running_chat_server() as model:
        # The import is queued behind a request that the model never finishes.
        model.queue(Reply("各位代表", hold=Event()))
        environ |= model.environment
        with serving(environ, signal.SIGINT) as port:  # Ctrl-C
            assert status(port, "/static/app.css", "localhost") == 200
            kill_while_writing(environ, tmp_path / "data")
        assert model.prompts == ["请写"]


def kill_while_writing(environ: dict[str, str], data: Path) -> None:
    pid = data / "worker.pid"
    assert not pid.exists()  # no worker runs until there is work
    run_script(environ, OPEN_OFFICE + ASK_THE_MODEL + UPLOAD)
    wait_until(lambda: asked(data)[0] == "ready")
    first = int(pid.read_text())
    folder = data / "uploads/imports" / asked(data)[3]
    run_script(environ, KILL_WHILE_WRITING)
    assert asked(data)[1] in {0, ROWS}
    wait_until(lambda: asked(data)[0] == "done")
    assert asked(data)[1:3] == (ROWS, 1)
    assert int(pid.read_text()) != first
    wait_until(lambda: not folder.exists())  # right after the job is done


@pytest.mark.nightly
def test_the_worker_ends_with_its_server_even_in_the_middle_of_work(
    environ: dict[str, str], tmp_path: Path
) -> None:
    data = tmp_path / "data"
    pid = data / "worker.pid"
    with serving(environ, signal.SIGTERM):
        run_script(environ, OPEN_OFFICE + UPLOAD)
        wait_until(lambda: asked(data)[0] != "waiting")
    with pytest.raises(ProcessLookupError):
        os.kill(int(pid.read_text()), 0)
    assert asked(data)[0] in {"reading", "ready"}


BUSY = """
import django; django.setup()
import os, sqlite3, threading, time
from django.conf import settings
from django.db import connection
from daibiao.ops.worker import run_worker
connection.settings_dict["OPTIONS"]["timeout"] = 0.05
file = settings.CONFIGURATION.data / "daibiao.sqlite3"
other = sqlite3.connect(file, isolation_level=None, check_same_thread=False)
other.execute("BEGIN IMMEDIATE")
threading.Timer(3, os._exit, [0]).start()
try:
    run_worker()
finally:
    os._exit(1)
"""


def test_a_busy_database_does_not_end_the_worker(environ: dict[str, str]) -> None:
    assert daibiao(environ, "init").returncode == 0
    run_script(environ, BUSY)


LINGERING = """
from django_tasks_db.models import DBTaskResult
from daibiao.office.importing.jobs.lifecycle import write
from daibiao.office.importing.models import ImportJob
from daibiao.ops.idle import activity
from daibiao.ops.worker import QuietWorker
def may_end_after_its_tasks():
    QuietWorker(queue_names=["default"], interval=0, batch=True, backend_name="default",
        startup_delay=False, max_tasks=None, worker_id="test", excluded_queue_names=[]).run()
    return activity.retire_if_idle(0)
assert not may_end_after_its_tasks()
write(job=ImportJob.objects.get(), by=author_of(user))
assert may_end_after_its_tasks()
assert ImportJob.objects.get().state == "done"
"""


def test_the_worker_stays_for_a_preview_and_ends_after_the_import(environ: dict[str, str]) -> None:
    assert daibiao(environ, "init").returncode == 0
    run_script(environ, OPEN_OFFICE + UPLOAD.replace(str(ROWS), "3") + LINGERING)
