"""Answer a request in the background, and end those that no worker will answer."""

import logging
from contextlib import suppress
from datetime import timedelta

from django.db import OperationalError
from django.db.models import Q
from django.tasks import task
from django.utils import timezone

from daibiao.core.model_service.client import ask
from daibiao.core.model_service.failures import Failure, ModelFailed
from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.model_service.queries import configured_service
from daibiao.core.people.models import Identity, Role
from daibiao.core.people.queries import writing_role

MAX_SILENCE = timedelta(minutes=1)  # of a worker; the model's own silence does not count
MAX_WAIT = timedelta(hours=1)  # in the queue
HEARTBEAT = timedelta(seconds=5)
log = logging.getLogger(__name__)


@task()
def answer(request: int) -> None:
    """Send one request. It is marked first, so that it is never sent twice."""
    fail_abandoned(request)
    waiting = ModelRequest.objects.filter(pk=request, state=State.WAITING)
    if not waiting.update(state=State.RUNNING, seen_at=timezone.now()):
        return
    progress = _Progress(request)
    try:
        text = _ask(ModelRequest.objects.get(pk=request), progress)
    except ModelFailed as error:
        progress.store(state=State.FAILED, error=str(error), detail=error.detail)
    except Exception:  # the page that waits must learn of it
        log.exception("model request %s", request)
        progress.store(state=State.FAILED, error=Failure.BUG.value)
    else:
        progress.store(state=State.DONE, text=text)


def _ask(request: ModelRequest, progress: _Progress) -> str:
    service = configured_service(request.township)
    if service is None:  # switched off while the request waited
        raise ModelFailed(Failure.NOT_SET)
    if not _has_sender(request):
        raise ModelFailed(Failure.SENDER_HAS_LEFT)
    progress.store(model_name=service.model[:100])
    return ask(service, request.prompt, on_text=progress.show, is_cancelled=progress.is_cancelled)


def _has_sender(request: ModelRequest) -> bool:
    """Whether who sent it still works in its town or, for any request, above the towns."""
    if request.user is None or writing_role(request.user, request.township_id or 0):
        return True
    above = Identity.objects.filter(role__in=(Role.COUNTY, Role.SYSTEM), user__is_active=True)
    return above.filter(user=request.user).exists()


class _Progress:
    """Writes to a request only while it is running, so a cancelled one stays cancelled."""

    def __init__(self, request: int) -> None:
        self._request = request
        self._stored_at = timezone.now()

    def store(self, **values: str) -> None:
        self._stored_at = timezone.now()
        ModelRequest.objects.filter(pk=self._request, state=State.RUNNING).update(
            seen_at=self._stored_at, **values
        )

    def show(self, text: str) -> None:
        with suppress(OperationalError):  # a long write of somebody else must not lose the reply
            self.store(text=text)

    def is_cancelled(self) -> bool:
        if timezone.now() - self._stored_at >= HEARTBEAT:
            with suppress(OperationalError):
                self.store()
        return not ModelRequest.objects.filter(pk=self._request, state=State.RUNNING).exists()


def fail_abandoned(request: int) -> bool:
    """End the request if its worker died or none came; return whether that was so."""
    now = timezone.now()
    silent = Q(state=State.RUNNING, seen_at__lt=now - MAX_SILENCE)
    forgotten = Q(state=State.WAITING, seen_at__lt=now - MAX_WAIT)
    if not ModelRequest.objects.filter(silent | forgotten, pk=request).exists():
        return False  # without taking the write lock
    ModelRequest.objects.filter(silent | forgotten, pk=request).update(
        state=State.FAILED, error=Failure.ABANDONED.value
    )
    return True
