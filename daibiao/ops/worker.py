"""The task worker of `daibiao serve`.

One worker of an installation is active, so two steps of an import never overlap. Those of further
application servers wait for its lock, and take over its tasks when it dies.
"""

import os
import socket
import threading
import time
from collections.abc import Callable
from types import FrameType
from typing import Any

from django.conf import settings
from django.db import DatabaseError, OperationalError, connection
from django_tasks_db.management.commands.db_worker import Worker
from django_tasks_db.models import DBTaskResult
from django_tasks_db.utils import is_locked_database_exception

from daibiao.office.importing.jobs.crash_recovery import resume
from daibiao.office.importing.models.jobs import OPEN, ImportJob
from daibiao.office.importing.write.job_files import ShutdownFlag
from daibiao.ops.idle import activity
from daibiao.ops.locks import exclusive
from daibiao.ops.model_proofreading import poll_queue
from daibiao.ops.parent_watch import end_with_parent

INTERVAL = 0.5  # seconds between two looks for work
IDLE_SECONDS = 30  # then the worker of an office PC ends
PREVIEW_SECONDS = 5 * 60  # it stays this much longer for the answers to an import's preview
PID_FILE = "worker.pid"
# They wait minutes for a chat model, and keep their own state and heartbeat in a ModelRequest.
WAITING_TASKS = frozenset(
    {"daibiao.core.model_service.tasks.answer", "daibiao.papers.reports.tasks.answer_reading"}
)


class QuietWorker(Worker):
    """A worker that stops promptly; an interrupted job resumes at the next start."""

    def shutdown(self, signum: int, frame: FrameType | None) -> None:
        del signum, frame
        self.running = False
        ShutdownFlag.now = True
        if not self.running_task:
            raise SystemExit(0)

    def run_task(self, db_task_result: DBTaskResult[Any, Any]) -> None:
        if db_task_result.task_path in WAITING_TASKS:
            threading.Thread(target=_run_beside, args=[db_task_result], daemon=True).start()
            db_task_result.set_successful(None)
            return
        with activity.busy():
            super().run_task(db_task_result)
            previews = ImportJob.objects.filter(task=db_task_result.id, state__in=OPEN)
            activity.touch(linger=PREVIEW_SECONDS if previews.exists() else 0)

    def retire(self) -> None:
        self.running = False


def _run_beside(queued: DBTaskResult[Any, Any]) -> None:
    """Run a task in the calling thread, while the worker goes on with imports."""
    with activity.busy():
        try:
            queued.task.call(*queued.args_kwargs["args"], **queued.args_kwargs["kwargs"])
        finally:
            connection.close()


def run_worker() -> None:
    """The whole life of a worker process."""
    worker = QuietWorker(
        queue_names=["default"],
        interval=INTERVAL,
        batch=False,
        backend_name="default",
        startup_delay=False,
        max_tasks=None,
        worker_id=f"{socket.gethostname()}:{os.getpid()}"[-64:],
        excluded_queue_names=[],
    )
    worker.configure_signals()
    end_with_parent()
    try:
        with exclusive("worker") as is_held:
            (settings.CONFIGURATION.data / PID_FILE).write_text(str(os.getpid()))
            threading.Thread(target=_exit_without_lock, args=[is_held], daemon=True).start()
            _start_side_work(worker)
            run_while_busy(worker)
    except DatabaseError as error:
        # the keeper starts another one; the sentence is for the log of the service
        raise SystemExit(f"后台连不上数据库，稍后再试：{error}") from None


def _start_side_work(worker: QuietWorker) -> None:
    threading.Thread(target=poll_queue, daemon=True).start()
    if settings.CONFIGURATION.is_office_pc:
        activity.touch()
        activity.when_idle(IDLE_SECONDS, worker.retire)
    else:
        from daibiao.ops import periodic  # noqa: PLC0415 - slow to load, and a PC's import would wait

        periodic.start()


def _exit_without_lock(is_held: Callable[[], bool]) -> None:
    while is_held():
        time.sleep(INTERVAL)
    os._exit(1)  # another worker takes over; the database rolls back what this one began


def run_while_busy(worker: Worker) -> None:
    """Run the worker; when another writer holds the database for too long, wait and go on."""
    while worker.running:
        try:
            resume()
            worker.run()
        except OperationalError as error:
            if not is_locked_database_exception(error):
                raise
            connection.close()
            time.sleep(INTERVAL)
        else:
            return
