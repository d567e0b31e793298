"""An advisory lock that shows who is editing a report.

It changes no register or text, so it is not audited. Concurrent writes are detected by the report's
version, not by this lock.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Q
from django.utils import timezone

from daibiao.core.registers.author import Author
from daibiao.papers.reports.models import Report

LOCK_TIMEOUT = timedelta(seconds=100)  # the page renews the lock every 40 s


@dataclass(frozen=True)
class LockHolder:
    """The user who is editing a report, and when their page last refreshed the lock."""

    name: str
    seen: datetime


def holder_of(report: Report, by: Author) -> LockHolder | None:
    """Return the other user who holds the report's editing lock, or None."""
    is_others = report.held_user is not None and report.held_user != by.user
    if report.held_at is None or not is_others or timezone.now() - report.held_at > LOCK_TIMEOUT:
        return None
    return LockHolder(report.held_by, report.held_at)


def acquire_lock(*, report: Report, by: Author, is_taken: bool = False) -> LockHolder | None:
    """Take the report's editing lock and return None, or return the user who holds it.

    With `is_taken` it is taken even from another user. Raises NotAllowed.
    """
    report.must_be_written_by(by)
    now = timezone.now()
    free = Q(held_user=None) | Q(held_user=by.user) | Q(held_at__lt=now - LOCK_TIMEOUT)
    rows = Report.objects.filter(pk=report.pk)
    rows = rows if is_taken else rows.filter(free)
    if rows.update(held_user=by.user, held_by=by.name, held_at=now):
        return None
    report.refresh_from_db(fields=["held_user", "held_by", "held_at"])
    return holder_of(report, by)


def release_lock(*, report: Report, by: Author) -> None:
    """Release the report's editing lock if this user holds it."""
    Report.objects.filter(pk=report.pk, held_user=by.user).update(held_user=None, held_at=None)
