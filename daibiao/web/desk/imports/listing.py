"""Open, written and abandoned imports, as shown in the list."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from django.utils import timezone

from daibiao.catalogue import BY_SLUG
from daibiao.exchange.kinds.jobs import OPEN
from daibiao.exchange.models import ImportBatch, ImportJob, JobState
from daibiao.places.models import Township

UNDO_DAYS = 7
SETTLED_SHOWN = 5
TOO_LATE = f"已过 {UNDO_DAYS} 天，不能在这里撤销"


@dataclass(frozen=True)
class WrittenBatch:
    """`registers` are (slug, name, new, changed) of what was written."""

    batch: ImportBatch
    files: list[str]
    registers: list[tuple[str, str, int, int]]
    until: datetime

    @property
    def new(self) -> int:
        return int(self.batch.told.get("counts", {}).get("new", 0))

    @property
    def changed(self) -> int:
        return int(self.batch.told.get("counts", {}).get("changed", 0))

    @property
    def same(self) -> int:
        return int(self.batch.told.get("counts", {}).get("same", 0))

    @property
    def may_undo(self) -> bool:
        return self.batch.undone_at is None and timezone.now() < self.until

    @property
    def name(self) -> str:
        return "、".join(self.files[:2]) + (f" 等 {len(self.files)} 个" if self.files[2:] else "")


def summarise_batch(batch: ImportBatch) -> WrittenBatch:
    """Summarise a batch's files, counts per register and undo deadline."""
    summary: dict[str, Any] = batch.told or {}
    registers = [
        (slug, BY_SLUG[slug].name, counts.get("new", 0), counts.get("changed", 0))
        for slug, counts in summary.get("registers", {}).items()
        if slug in BY_SLUG and (counts.get("new") or counts.get("changed"))
    ]
    until = batch.made_at + timedelta(days=UNDO_DAYS)
    return WrittenBatch(batch, list(summary.get("files", [])), registers, until)


def open_jobs(town: Township) -> list[ImportJob]:
    return list(ImportJob.objects.filter(township=town, state__in=OPEN))


def abandoned_jobs(town: Township) -> list[ImportJob]:
    ended = (JobState.CANCELLED, JobState.FAILED)
    return list(ImportJob.objects.filter(township=town, state__in=ended)[:SETTLED_SHOWN])
