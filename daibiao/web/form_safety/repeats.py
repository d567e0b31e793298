"""Decide which answers to remember, and give a repeated send the first answer."""

import json
import time
from collections.abc import Callable
from hashlib import sha256
from http import HTTPStatus
from typing import Any, cast

from django.contrib import messages
from django.db import connection, transaction
from django.http import HttpRequest, HttpResponse, HttpResponseBase, StreamingHttpResponse
from django.shortcuts import redirect

from daibiao.web.browser_drafts import discard_draft, discarded_draft
from daibiao.web.form_safety.html_forms import CSRF_FIELD
from daibiao.web.form_safety.merging import digest_sent
from daibiao.web.form_safety.message_storage import MessageStorage
from daibiao.web.form_safety.tickets import Answer
from daibiao.web.form_safety.versions import VERSION_FIELD, Digests
from daibiao.web.negotiation import expects_page
from daibiao.web.saved_input import SECRET_PREFIX, is_secret_field, referring_page

PAGE_REPEAT_SECONDS = 24 * 60 * 60
# After a download or a script's request the page stays, so a later press is meant as a new one.
BRIEF_REPEAT_SECONDS = 10
MAX_BODY_BYTES = 32 * 1024 * 1024
ALREADY_SENT = "刚才已经提交过，没有重复保存。"
_WRITING_STATEMENTS = ("INSERT", "UPDATE", "DELETE")


class WriteDetector:
    """A wrapper for `connection.execute_wrapper` that notices writes that are not rolled back."""

    def __init__(self) -> None:
        self._is_committed = False

    def __call__(self, execute: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        result = execute(sql, *arguments)
        if not self._is_committed and sql.startswith(_WRITING_STATEMENTS):
            transaction.on_commit(self._note_commit)
        return result

    def _note_commit(self) -> None:
        self._is_committed = True

    @property
    def wrote(self) -> bool:
        """True also while the write waits in a transaction that encloses the whole request."""
        waiting = (callback for _, callback, *_ in connection.run_on_commit)
        return self._is_committed or self._note_commit in waiting


def digest_request(request: HttpRequest) -> str:
    """Return a digest of the address, fields and files that were sent.

    The version is left out because Back draws the form again, and a secret ballot leaves no trace.
    """
    fields = [
        (name, values)
        for name, values in request.POST.lists()
        if name not in {CSRF_FIELD, VERSION_FIELD} and not name.startswith(SECRET_PREFIX)
    ]
    digest = sha256(json.dumps([request.get_full_path(), sorted(fields)]).encode())
    for name, files in request.FILES.lists():
        for file in files:
            digest.update(json.dumps([name, file.name, file.size]).encode())
            for chunk in file.chunks():
                digest.update(chunk)
            file.seek(0)
    return digest.hexdigest()


def digest_typed(request: HttpRequest) -> Digests:
    return digest_sent({name: v for name, v in request.POST.lists() if not is_secret_field(name)})


def queued_messages(request: HttpRequest) -> list[tuple[int, str]]:
    """Return the flash messages that this request added and has not shown."""
    return cast("MessageStorage", messages.get_messages(request)).unshown.copy()


def is_accepted(request: HttpRequest, response: HttpResponseBase, *, wrote: bool) -> bool:
    """Return whether the send took effect. A refused one may be sent again once its cause is gone.

    A redirect without a write or a warning acted outside the database, as a backup does, unless all
    that it changed is the session.
    """
    if response.status_code >= HTTPStatus.BAD_REQUEST:
        return False
    if wrote:
        return True
    is_warned = any(level >= messages.WARNING for level, _ in queued_messages(request))
    return "Location" in response.headers and not is_warned and not request.session.modified


def record_answer(
    request: HttpRequest, response: HttpResponseBase, sent: str, values: Digests
) -> Answer:
    """Return the response in a form that can be stored; a streamed one can still be sent."""
    is_brief = "Content-Disposition" in response.headers or not expects_page(request)
    body = _read_body(response)
    if body is None:
        response, body = redirect(referring_page(request) or "/"), b""
    return Answer(
        request=sent,
        values=values,
        at=time.time(),
        repeat_seconds=BRIEF_REPEAT_SECONDS if is_brief else PAGE_REPEAT_SECONDS,
        status=response.status_code,
        headers=dict(response.headers),
        messages=queued_messages(request),
        saved_draft=discarded_draft(response),
        body=body,
    )


def _read_body(response: HttpResponseBase) -> bytes | None:
    """Return the body, or None if it is too large to remember or of unknown length."""
    if not isinstance(response, StreamingHttpResponse):
        assert isinstance(response, HttpResponse)  # noqa: S101 - there is no third kind
        return response.content if len(response.content) <= MAX_BODY_BYTES else None
    if int(response.headers.get("Content-Length", MAX_BODY_BYTES + 1)) > MAX_BODY_BYTES:
        return None
    body = response.getvalue()
    response.streaming_content = [body]
    return body


def replay(request: HttpRequest, answer: Answer) -> HttpResponse:
    """Return the first answer again, with its messages: a second press makes browsers drop both."""
    if "Location" in answer.headers:
        for level, text in answer.messages:
            messages.add_message(request, level, text)
        messages.info(request, ALREADY_SENT)
    response = HttpResponse(answer.body, status=answer.status, headers=answer.headers)
    if answer.saved_draft:
        discard_draft(request, response, answer.saved_draft)
    return response
