"""Keeps one worker alive beside the pages, until it is told to end."""

from __future__ import annotations

import _thread
import importlib
import multiprocessing
import os
import signal
import threading
import time
from multiprocessing.process import BaseProcess
from multiprocessing.synchronize import Event

import django

from daibiao.exchange.importing.jobfiles import stop_is_overdue

GRACE_SECONDS = 10  # of a worker that has been told to end; then it is cut, and resumed next time
STOP_SECONDS = 2  # a job that does not hear the wish to stop, deep in a large file, is cut
REST_SECONDS = 1  # before a worker that died is started again


def begin(ending: Event) -> None:
    """The first step of the new process: its tables can be imported only after Django is set up."""
    threading.Thread(target=_end_when_told, args=[ending], daemon=True).start()
    django.setup()
    importlib.import_module("daibiao.ops.working").work()


def _end_when_told(ending: Event) -> None:
    """As if SIGTERM had come: Windows has none, and would cut the import that is being written."""
    ending.wait()
    if signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:
        os._exit(0)  # it has not begun: there is nothing to finish
    _thread.interrupt_main(signal.SIGTERM)


class Keeper:
    """Keeps one worker alive until it is told to end."""

    def __init__(self) -> None:
        self._context = multiprocessing.get_context("spawn")
        self._ending = threading.Event()
        self._watch = threading.Thread(target=self._keep, daemon=True)

    def start(self) -> None:
        self._watch.start()

    def end(self) -> None:
        """Returns when the worker has ended, at the latest after its time of grace."""
        self._ending.set()
        if self._watch.is_alive():  # it begins when the first page answers
            self._watch.join(GRACE_SECONDS + REST_SECONDS + 1)

    def _keep(self) -> None:
        while not self._ending.is_set():
            stop = self._context.Event()
            worker = self._context.Process(
                target=begin, args=[stop], name="daibiao-worker", daemon=True
            )
            worker.start()
            since = time.time()
            while worker.is_alive() and not self._ending.is_set():
                worker.join(0.2)
                if stop_is_overdue(since, STOP_SECONDS):
                    worker.kill()
                    worker.join(1)
            if self._ending.is_set():
                self._finish(worker, stop)
            else:
                self._ending.wait(REST_SECONDS)

    @staticmethod
    def _finish(worker: BaseProcess, stop: Event) -> None:
        stop.set()
        worker.join(GRACE_SECONDS)
        if worker.is_alive():
            worker.kill()
            worker.join(1)
