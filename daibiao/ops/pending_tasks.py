"""Check for pending background work without importing the worker's modules."""

from __future__ import annotations

from pathlib import Path

from django.conf import settings
from django.db import DatabaseError, connections
from django_tasks_db.models import DBTaskResult

from daibiao.exchange.kinds.jobs import RUNNING, ImportJob
from daibiao.proofreading.language_model import CACHE_FILE


def has_pending_work(since: float) -> bool:
    """A task is queued, an import was cut off, or proofreading was asked for after `since`."""
    paragraphs: Path = settings.CONFIGURATION.data / CACHE_FILE
    try:
        return (
            DBTaskResult.objects.ready().exists()
            or ImportJob.objects.filter(state__in=RUNNING).exists()
            or (paragraphs.is_file() and paragraphs.stat().st_mtime > since)
        )
    except (DatabaseError, OSError):  # a restore is replacing the tables
        connections.close_all()
        return False
