"""The paragraphs that pages ask about are read by the worker, while people go on writing."""

from __future__ import annotations

import logging
import time
from pathlib import Path

from django.conf import settings

from daibiao.ops.idle import activity
from daibiao.proofreading.language_model.proofreader import MODEL_FILE, ModelProofreader

SECONDS = 2.0  # between two looks for work
IDLE_SECONDS = 600  # then the memory that the model takes is given back
_AT_ONCE = 8
log = logging.getLogger(__name__)


def look_now_and_then() -> None:
    data, second, made, worked = Path(settings.CONFIGURATION.data), None, 0.0, 0.0
    while True:
        time.sleep(SECONDS)
        try:
            if second is None or made != _made(data):  # another model was installed meanwhile
                second, made = ModelProofreader(data), _made(data)
            while read_some(second):
                worked = time.monotonic()
        except Exception:  # a mistake here must not end the worker's other duties
            log.exception("second look")
            time.sleep(IDLE_SECONDS)
        if time.monotonic() - worked > IDLE_SECONDS:
            second = None


def read_some(second: ModelProofreader) -> bool:
    """Whether anything was waiting."""
    waiting = second.memory.waiting(_AT_ONCE) if second.is_ready else []
    if waiting:
        with activity.busy():
            second.read(waiting)
            activity.touch()
    return bool(waiting)


def _made(data: Path) -> float:
    file = data / MODEL_FILE
    return file.stat().st_mtime if file.is_file() else 0.0
