"""Access checks: an import is visible only to those who may write in its township."""

from __future__ import annotations

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest

from daibiao.exchange.models import ImportBatch, ImportJob
from daibiao.people.queries import author_of
from daibiao.registers.author import Author
from daibiao.web.desk.access import Desk, get_desk

READS_ONLY = "您的账号只能看这个乡镇的台账，不能导入。"


def get_writable_desk(request: HttpRequest) -> tuple[Desk, Author]:
    """Raises NotLoggedIn, PermissionDenied."""
    desk = get_desk(request)
    if not desk.may_write:
        raise PermissionDenied(READS_ONLY)
    return desk, author_of(request.user)


def get_job(request: HttpRequest, pk: int) -> tuple[Desk, ImportJob, Author]:
    """Return the desk, the job and the author.

    Raises NotLoggedIn, PermissionDenied, or Http404 (also for another township's job).
    """
    desk, by = get_writable_desk(request)
    job = ImportJob.objects.filter(pk=pk, township=desk.town).select_related("township").first()
    if job is None:
        raise Http404
    return desk, job, by


def get_batch(request: HttpRequest, pk: int) -> tuple[Desk, ImportBatch, Author]:
    desk, by = get_writable_desk(request)
    batch = ImportBatch.objects.filter(pk=pk, township=desk.town).first()
    if batch is None:
        raise Http404
    return desk, batch, by
